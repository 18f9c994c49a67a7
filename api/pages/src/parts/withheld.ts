// What readers see beside the `***` of a withheld entry.
import { withheldKind } from '../proof/mask.js';
import { to } from '../route.js';
import { say } from '../text.js';
import { type View, html, useJson } from '../view.js';
import { type Proof, useProof } from './facts.js';

/** An order stores its reason in the signer's language. */
export const orderReasons: [zh: string, en: string][] = [
  ['含有个人信息', 'Personal data'],
  ['违法或不良信息', 'Unlawful content'],
  ['有关机关要求', 'Order of an authority'],
];

/** `order` is the ID of its declaration. Without one, the link leads to all orders. */
export const Withheld = ({ order }: { order?: string }): View => html`<p class="note" data-withheld>
  ${say(
    '登记机构已屏蔽相关文字，以 *** 显示。',
    'A registrar has withheld the text, which appears as ***. ',
  )}
  ${order && say('其余内容依据屏蔽决定验证。', 'The rest is checked against that order. ')}
  <a href=${order ? to('declarations', order) : `${to('declarations')}?kind=${withheldKind}`}>
    ${say('查看屏蔽决定', order ? 'View the order' : 'View the orders')}
  </a>
</p>`;

/** Null unless one of the proven entries is masked. */
export function withheldIn({ leaves }: Proof): View {
  const order = leaves.find((each) => each.order)?.order;
  return order ? html`<${Withheld} order=${order} />` : null;
}

/** In place of a certificate, which would prove the true text. */
export function WithheldCertificate({ id }: { id: string }): View {
  const index = useJson<{ leaf_index: number }>(`v1/commands/${id}`).value?.leaf_index;
  const proof = useProof(index === undefined ? [] : [index]);
  return html`<article>
    <h1>${say('证书已屏蔽', 'This certificate is withheld')}</h1>
    <${Withheld} order=${proof.leaves[0]?.order} />
    <p>
      ${say(
        '这笔注销仍然有效，此前保存的证书仍可验真。',
        'The retirement still counts, and a certificate that was saved earlier still verifies. ',
      )}
      ${index && html`<a href=${to('leaf', `${index}`)}>${say('查看日志条目', 'Log entry')}</a>`}
    </p>
  </article>`;
}
