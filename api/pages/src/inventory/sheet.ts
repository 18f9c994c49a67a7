// The sheet at the door, on one page of A4. Its QR code proves without a network how the inventory stands.
import { type CompactVerdict, verifyCompact } from '../../../js/src/compact.js';
import type { Inventory, InventoryFile, RetirementCertificate } from '../../../js/src/contract.js';
import { publicPages, textForCode } from '../code_address.js';
import { Refused, ask, askJson, nodeAddress } from '../node.js';
import { Code } from '../parts/code.js';
import { FailedCheck, Problems, Waiting } from '../parts/marks.js';
import { useFounders } from '../parts/names.js';
import { useSynthetic } from '../parts/synthetic.js';
import { proveLeaf } from '../proof/leaf.js';
import { withSignatures } from '../proof/signature.js';
import { fail, mustHold, trust } from '../proof/trust.js';
import { to } from '../route.js';
import { say } from '../text.js';
import { type View, html, useAnswer } from '../view.js';
import { Correction } from './corrected.js';
import { DoorSheet, type Shown, inventoryIn } from './paper.js';

interface Printable {
  text: string;
  shown: Shown;
  /** Null if only this machine can open the node. */
  pages: string | null;
  place: string;
}

/** The node says where everybody finds it in the link of a certificate. */
async function pagesOf({ leaf }: CompactVerdict): Promise<string | null> {
  const isRetirement = leaf?.type === 'credit.retire';
  const path = `v1/retirements/${leaf?.id}/certificate`;
  const verify = isRetirement ? (await askJson<RetirementCertificate>(path)).verify : '';
  return publicPages(verify, nodeAddress());
}

async function read(id: string): Promise<Printable | 'no_code'> {
  const { policy } = await trust();
  const path = `v1/inventories/${encodeURIComponent(id)}`;
  const { leaf_index: index, own_saving: ownSaving } = await askJson<Inventory>(path);
  const answer = await ask(`${path}/code`, 'text/plain').catch((error: unknown) => {
    if (error instanceof Refused && error.problem.code === 'not_found') return null; // although the inventory exists
    throw error;
  });
  if (!answer) return 'no_code';
  const text = (await answer.text()).trim();
  const verdict = await withSignatures((isSigned) => verifyCompact(text, policy, isSigned));
  mustHold(verdict);
  const shown = inventoryIn(verdict);
  if (shown?.id !== id) return fail('leaf', 'the code is for another inventory');
  const { leaf: first, body } = await proveLeaf(index);
  if (first.id !== id) fail('leaf', 'another entry has filed this inventory');
  const place = `${verdict.receipts[0]?.checkpoint?.origin} ${verdict.index}`;
  return {
    text,
    shown: { ...shown, ownSaving, filed: first.time, said: body as unknown as InventoryFile },
    pages: await pagesOf(verdict),
    place,
  };
}

const Check = ({ text, pages, place, shown }: Printable): View => html`<figure>
  <${Code} text=${textForCode(text, pages)} title=${say('证明的二维码', 'QR code of this sheet')} />
  <figcaption>
    ${pages
      ? html`
          <span lang="zh">手机扫码验真，离线也可验证。</span> <span lang="en">
            Scan it to see whether this is genuine, even without a network.
          </span>
        `
      : html`
          <span lang="zh">在任一记账单位网站的“证书验真”页面扫码，离线也可验证。</span>
          <span lang="en">
            Scan it on the page “Verify a certificate” of any member, even without a network.
          </span>
        `}
    ${' '}
    <code>${place} ${shown.id}</code>
  </figcaption>
</figure>`;

const NoCode = ({ id }: { id: string }): View => html`<div class="note" role="status">
  <p><b>${say('暂无可打印的证明', 'There is no sheet to print yet')}</b></p>
  <p>
    ${say(
      '最近一条抵消记录超出二维码容量（如一次提交了大量绿证）。再注销一笔减排量后即可打印。',
      'The latest offset entry is too large for a QR code, for example because it lists many green certificates. The sheet becomes available after the next retirement.',
    )}
  </p>
  <p><a href=${to('inventory', id)}>${say('查看清单', 'View the inventory')}</a></p>
</div>`;

export function PrintedSheet({ id }: { id: string }): View {
  const names = useFounders();
  const isSynthetic = useSynthetic();
  const { value, check, problem } = useAnswer(`door ${id}`, () => read(id));
  if (!value && !check && !problem) return Waiting();
  if (value === 'no_code') return html`<article><${NoCode} id=${id} /></article>`;
  return html`<article>
    ${check && html`<${FailedCheck} check=${check} />`}
    ${problem && html`<${Problems} problem=${problem} />`}
    ${value && html`
      <${Correction} id=${id} />
      <${DoorSheet} of=${value.shown} names=${names} isSynthetic=${isSynthetic} onPaper>
        <${Check} ...${value} />
      <//>
    `}
    ${value && html`<p class="below">
      <button onClick=${() => print()}>${say('打印', 'Print')}</button>
    </p>`}
  </article>`;
}
