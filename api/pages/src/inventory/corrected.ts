// A sheet at a door can be older than a correction.
import type { Inventory } from '../../../js/src/contract.js';
import { nodeAddress } from '../node.js';
import { to } from '../route.js';
import { say } from '../text.js';
import { type View, html, useJson } from '../view.js';

export const CorrectedBy = ({ id }: { id: string }): View => html`<p
  class="note"
  role="status"
  data-corrected
>
  ${say('此清单有误，已被更正。', 'This inventory was wrong and has been corrected.')}
  ${' '}
  <a href=${to('inventory', id)}>${say('查看更正后的清单', 'View the corrected inventory')}</a>
</p>`;

/** For the sheet, whose page asks the node about this inventory anyway. */
export function Correction({ id }: { id: string }): View {
  const { value } = useJson<Inventory>(`v1/inventories/${id}`);
  return value?.replaced_by ? html`<${CorrectedBy} id=${value.replaced_by} />` : null;
}

/** Only a reader who wants to know tells the node at which door they are. */
export const Today = ({ id }: { id: string }): View =>
  nodeAddress()
    ? html`<p>
        ${say(
          '本证明打印后，清单可能已更正。二维码不显示抵消量是否含本单位自身的减排。',
          'It may have been corrected since the sheet was printed. The code does not say whether the offsets include the owner’s own saving.',
        )}
        ${' '}
        <a href=${to('inventory', id)}>${say('查看最新状态', 'View current status')}</a>
      </p>`
    : null;
