// Marks say whether this browser has checked a figure, or only repeats what the node says.
import { createContext } from 'preact';
import { useContext } from 'preact/hooks';
import type { Check } from '../../../js/src/proof/verify.js';
import type { Problem } from '../node.js';
import { checkName, checkReason } from '../proof/checks.js';
import { forgetLedger } from '../proof/trust.js';
import { say } from '../text.js';
import { type View, html, useEffect, useState } from '../view.js';
import { reasonText } from './refusals.js';

export type Standing = 'checked' | 'told' | 'wrong' | 'waiting';

const shapes: { [standing in Standing]: string } = {
  checked: 'M3 8.5l3.5 3.5L13 4.5',
  told: 'M5 8h6',
  wrong: 'M4 4l8 8M12 4l-8 8',
  waiting: 'M4 8h.01M8 8h.01M12 8h.01',
};

export function markText(standing: Standing): string {
  if (standing === 'checked') return say('本机已验证', 'checked by your device');
  if (standing === 'wrong') return say('核对未通过', 'the check failed');
  if (standing === 'waiting') return say('正在核对', 'being checked');
  return say('未经验证', 'unverified');
}

/** A small sign behind a figure. With `full`, the words are visible. */
export function Mark({ is, full }: { is: Standing; full?: boolean }): View {
  const words = markText(is);
  return html`<span class="mark ${is}" title=${words}>
    <svg viewBox="0 0 16 16" aria-hidden="true"><path d=${shapes[is]} /></svg>
    <span class=${full ? '' : 'unseen'}>${words}</span>
  </span>`;
}

/** After a change that only the members can confirm. A liar would say the same. */
function Unconfirmed({ kind, why }: Check): View {
  return html`<div class="alarm" role="alert" data-failed=${kind}>
    <strong>
      ${kind === 'lost'
        ? say('账本已从较早的状态恢复', 'The ledger was restarted from an earlier state')
        : say('账本的签名方已变更', 'The ledger has other signers now')}
    </strong>
    <p>${why}</p>
    <p>
      ${say(
        '请先向您信任的成员单位核实。继续后，本浏览器将清除此前的验证记录，钱包和密钥不受影响。',
        'Confirm this with a member that you trust. If you continue, this browser clears the history it saw, and keeps your wallet and keys.',
      )}
    </p>
    <button onClick=${forgetLedger}>
      ${say('成员已确认，继续', 'A member has confirmed it: continue')}
    </button>
  </div>`;
}

/** The address serves a ledger with another id. */
function Replaced({ why }: Check): View {
  return html`<div class="alarm" role="alert" data-failed="replaced">
    <strong>${say('此网址的账本已更换', 'This address has another ledger now')}</strong>
    <p>${why}</p>
    <p>
      ${say(
        '如果是重新启动了演示或测试账本，可以继续。正式账本不会更换编号：请先向您信任的成员单位核实。继续后，本浏览器会忘记原来的账本，钱包和密钥仍会保留。',
        'Continue if a demo or test ledger was started again. A production ledger keeps its id, so ask a member that you trust first. This browser then forgets the earlier ledger, and keeps your wallet and keys.',
      )}
    </p>
    <button onClick=${forgetLedger}>
      ${say('使用新账本继续', 'Continue with the new ledger')}
    </button>
  </div>`;
}

/** Says which check failed. */
export function FailedCheck({ check }: { check: Check }): View {
  if (check.kind === 'lost' || check.kind === 'signers')
    return html`<${Unconfirmed} ...${check} />`;
  if (check.kind === 'replaced') return html`<${Replaced} ...${check} />`;
  return html`<div class="alarm" role="alert" data-failed=${check.kind}>
    <strong>
      ${say(`“${checkName(check)}”核对未通过`, `The check “${checkName(check)}” failed`)}
    </strong>
    <p>${checkReason(check)}</p>
    <p>
      ${say(
        '请勿采信本页未打勾的内容，建议到其他成员单位的网站核对。',
        "Do not rely on unticked items. Compare with another member's site.",
      )}
    </p>
  </div>`;
}

const isMissing = ({ status }: Problem): boolean => status === 400 || status === 404;

/** What to do about it. */
function advice(problem: Problem): string {
  if (problem.sentence === 'no_gateway') return reasonText(problem);
  if (isMissing(problem))
    return say(
      '编号可能有误，或不属于本账本。',
      'The ID may be wrong, or belong to another ledger.',
    );
  if (problem.status === 0)
    return say(
      '请检查网络，或访问其他成员单位的网站。',
      "Check your connection, or try another member's site.",
    );
  if (problem.code === 'pruned')
    return say('本节点不再保存这么早的明细。', 'This node no longer keeps details that old.');
  if (problem.code === 'withheld')
    return say(
      '其中含有被屏蔽的文字，因此不再提供。屏蔽决定见“声明公示”。',
      'It is not served, because it has withheld text. The order is under Declarations.',
    );
  return reasonText(problem);
}

function problemTitle(problem: Problem): string {
  if (isMissing(problem)) return say('未找到', 'Not found');
  if (problem.code === 'pruned') return say('已超出保留期', 'Past the retention period');
  if (problem.code === 'withheld') return say('登记机构已屏蔽', 'Withheld by a registrar');
  if (problem.status >= 400 && problem.status < 500) return say('无法显示', 'Cannot be shown');
  return problem.status === 0 && !problem.sentence
    ? say('无法连接服务器', 'The node does not answer')
    : say('服务器无响应', 'No answer');
}

const Advice = ({ problem }: { problem: Problem }): View => html`
  <p>${advice(problem)}</p>
  ${(problem.status === 400 || (problem.code === 'no_answer' && problem.status !== 0)) && html`<p
    class="soft"
  >
    ${reasonText(problem)}
  </p>`}
`;

/** In place of a part of a page. */
export const Problems = ({ problem }: { problem: Problem }): View => html`<div
  class="note"
  role="status"
>
  <strong>${problemTitle(problem)}</strong>
  <${Advice} problem=${problem} />
</div>`;

/** What went wrong with an answer for a part of a page. Null if nothing did. */
export const troubleOf = ({
  check,
  problem,
}: {
  check: Check | null;
  problem: Problem | null;
}): View =>
  check
    ? html`<${FailedCheck} check=${check} />`
    : problem && html`<${Problems} problem=${problem} />`;

/** In place of a whole page. */
export const NoPage = ({ problem }: { problem: Problem }): View => html`<article>
  <div role="status"><h1>${problemTitle(problem)}</h1><${Advice} problem=${problem} /></div>
</article>`;

/** True below a page that has found the network or its node to be away. */
export const Offline = createContext(false);
export const useOffline = (): boolean => useContext(Offline);

const silentAfterMs = 8_000;

/** The request stays open, because the line may only be slow. The reader need not wait for its timeout. */
function Loading(): View {
  const [isLate, setLate] = useState(false);
  useEffect(() => {
    const timer = setTimeout(() => setLate(true), silentAfterMs);
    return () => clearTimeout(timer);
  }, []);
  if (useOffline())
    return html`<p class="waiting" role="status" data-unsaved>
      ${say(
        '本机没有保存这部分数据，恢复连接后将自动显示。',
        'This is not saved on your phone. It appears when the connection is back.',
      )}
    </p>`;
  const late = say(
    '比平时慢，可能是网站没有响应。可以继续等待，或打开另一家单位的网页。',
    ' This takes longer than usual, and the node may be down. Wait, or open the page of another organisation.',
  );
  return html`<p class="waiting" role="status">${say('加载中…', 'Loading…')}${isLate && late}</p>`;
}

export const Waiting = (): View => html`<${Loading} />`;

/** What stands in place of a page whose answer has not come, or cannot be used. */
export function Instead({
  check,
  problem,
}: {
  check: Check | null;
  problem: Problem | null;
}): View {
  if (check) return html`<${FailedCheck} check=${check} />`;
  return problem ? html`<${NoPage} problem=${problem} />` : Waiting();
}

/** Every step of a proof, with a tick or a cross. */
export function CheckList({ checks }: { checks: Check[] }): View {
  return html`<ul class="checks">
    ${checks.map(
      (check) => html`<li data-fact data-mark=${check.ok ? 'checked' : 'wrong'}>
        <${Mark} is=${check.ok ? 'checked' : 'wrong'} />
        <span>${checkName(check)}${check.ok ? '' : html` <em>${checkReason(check)}</em>`}</span>
      </li>`,
    )}
  </ul>`;
}
