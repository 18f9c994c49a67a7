// Puts a page that reads from a node into the office's frame, with the node's alarms and signatures.
import type { Root } from '../../../js/src/contract.js';
import { askRoot } from '../node.js';
import { languageButton } from './window.js';
import { Workplace, brand } from './workplace.js';
import { to } from '../route.js';
import { useStaffStyle } from '../staff_style.js';
import { say, titleOf } from '../text.js';
import { type View, html, useAnswer } from '../view.js';
import { Guarded } from './guarded.js';
import { pageSource, siteLinks } from './site_links.js';
import { TrustAlarm, TrustBar } from './trust_bar.js';

interface Props {
  name: string;
  product: string;
  /** Whose key is open. Without one, the frame names the ledger. */
  owner?: string;
  links: View;
  /** The children lose their state when this changes. */
  path: string[];
  children: View;
}

export function StaffFrame({ name, product, owner, links, path, children }: Props): View {
  useStaffStyle();
  const { value: root } = useAnswer('root', askRoot<Root>);
  const ledger = titleOf(root?.name, say('碳迹', 'Tanji'));
  const menu = html`
    ${brand(owner ?? ledger, product)}
    ${links}
    <div class="me language">${languageButton()}</div>
  `;
  const foot = html`
    <${Guarded}><${TrustBar} /><//>
    <p><a href=${to('')}>${ledger}</a>${' · '}${pageSource()}</p>
    ${siteLinks(root?.footer)}
  `;
  return html`<${Workplace} menu=${menu} name=${name} foot=${foot}>
    <${TrustAlarm} />
    <${Guarded} key=${path.join('/')}>${children}<//>
  <//>`;
}
