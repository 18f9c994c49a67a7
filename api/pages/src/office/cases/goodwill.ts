// The answer to a citizen, with or without goodwill, and the request that large goodwill needs.
import { centsText } from '../../parts/money.js';
import { count, say } from '../../text.js';
import { type View, html, useState } from '../../view.js';
import { isPendingApproval, post } from '../api.js';
import type { CaseProps, Goodwill, PointValue } from './words.js';
import { type RequestKind, Form, facts } from '../parts.js';

const worth = (points: number, { micro_per_point, currency }: PointValue): string =>
  centsText(BigInt(points) * BigInt(micro_per_point), currency);

interface GoodwillPreview extends PointValue {
  case: number;
  text: string;
  points: number;
  points_this_month: number;
  limit: 'account' | 'clerk' | 'restore';
}

function goodwillPreview(request: GoodwillPreview): View {
  const amount = (points: number): string =>
    `${count(points)} ${say('积分', 'points')} · ${worth(points, request)}`;
  return facts([
    [
      say('用户反馈', 'The user’s case'),
      html`<a href="#/cases/citizen/${request.case}">${say('工单', 'Case')} ${request.case}</a>`,
    ],
    [say('补偿', 'Goodwill'), amount(request.points)],
    [say('该用户本月已获补偿', 'Earlier this month'), amount(request.points_this_month)],
    [
      say('需要复核的原因', 'Why it needs approval'),
      {
        account: say('超过每个账户的每月限额', 'It exceeds an account’s monthly limit'),
        clerk: say('超过该客服的每日限额', 'It exceeds the clerk’s daily limit'),
        restore: say(
          '该用户得到过补偿，但其工单已在数据恢复时丢失。如果是同一件事，请驳回',
          'This user got goodwill for a case that a restore has lost. Reject this if it is the same complaint',
        ),
      }[request.limit],
    ],
    [say('答复', 'Answer'), html`<span class="written">${request.text}</span>`],
  ]);
}

export const goodwillRequests = (): Record<string, RequestKind> => ({
  goodwill: { title: say('补偿用户', 'Goodwill for a user'), preview: goodwillPreview },
});

const templates = (): [title: string, text: string][] => [
  [
    say('致歉并补偿', 'Apologise'),
    say(
      '很抱歉给您带来不便。我们已核实情况，并为您补偿了积分。',
      'We are sorry for the trouble. We have checked what happened, and added points to your account.',
    ),
  ],
  [
    say('已解决', 'Solved'),
    say(
      '您反馈的问题已处理，请在钱包中查看。',
      'The problem is solved. Please look in your wallet.',
    ),
  ],
  [
    say('不予支持', 'Decline'),
    say(
      '经核实，相关记录无误，因此无法调整。感谢您的理解。',
      'We have checked the records and found them correct, so we cannot change them.',
    ),
  ],
];

function flawNote({ flaw, flaw_zh, flaw_code }: Goodwill): View {
  if (!flaw) return null;
  const why = say(flaw_zh ?? flaw, flaw);
  if (flaw_code?.startsWith('account_')) return html`<p class="note">${why}${say('。', '.')}</p>`;
  return html`<p class="soft">
    ${say(
      `暂时无法补偿：${why}。请让技术人员按手册“赠送积分”一页开通。`,
      `Goodwill is unavailable: ${why}. Ask your technician to follow the manual’s page “Granting points”.`,
    )}
  </p>`;
}

export function AnswerForm({ theCase, changed }: CaseProps): View {
  const { goodwill, purchase } = theCase;
  const isRebinding = theCase.kind === 'rebind';
  const mayPay = !isRebinding && !goodwill?.flaw;
  const [text, setText] = useState('');
  const [pays, setPays] = useState(false);
  const [typed, setTyped] = useState(
    purchase ? `${purchase.confirmed - purchase.refunded || ''}` : '',
  );
  const points = pays && /^\d{1,9}$/.test(typed) ? Number(typed) : 0;
  const onInput = (set: (value: string) => void) => (event: Event) =>
    set((event.target as HTMLInputElement).value);
  const answer = async (): Promise<unknown> => {
    const body = { text: text.trim(), points: pays ? Number(typed) : null };
    const result = await post(`v1/cases/${theCase.case}/answer`, body);
    changed();
    return isPendingApproval(result) ? null : result; // the reloaded case already links to the approval
  };
  const choose = (index: number, template: string): void => {
    setText(template);
    setPays(index === 0);
  };
  const payment = html`<div class="row payment">
    <label>
      <input
        type="checkbox"
        checked=${pays}
        disabled=${!mayPay && !pays}
        onChange=${() => setPays(!pays)}
      />
      ${' '}
      ${say('同时补偿', 'Add goodwill')}
    </label>
    ${pays && html`
      <label class="field">
        <span class="unseen">${say('积分', 'Points')}</span>
        <input
          name="points"
          type="number"
          min="1"
          step="1"
          required
          value=${typed}
          onInput=${onInput(setTyped)}
        />
      </label>
      <span>${say('积分', 'points')}</span>
      <small>
        ${goodwill && worth(points, goodwill)}
        ${say('，计入赠送额度', ', from the grant budget')}
      </small>
    `}
  </div>`;
  return html`<section class="answer">
    <${Form}
      button=${isRebinding
        ? say('答复并拒绝换绑', 'Answer and refuse')
        : say('答复并办结', 'Answer and close')}
      act=${answer}
    >
      <div class="row apart">
        <h2>${say('答复用户', 'Answer the user')}</h2>
        ${!isRebinding && html`<div class="chips">
          ${templates().map(
            ([title, template], index) =>
              (index > 0 || mayPay) &&
              html`<button
                type="button"
                aria-pressed=${text === template}
                onClick=${() => choose(index, template)}
              >
                ${title}
              </button>`,
          )}
        </div>`}
      </div>
      <label class="field">
        <span class="unseen">${say('答复', 'Answer')}</span>
        <textarea
          name="text"
          rows="4"
          maxlength="1000"
          required
          value=${text}
          onInput=${onInput(setText)}
        />
      </label>
      ${!isRebinding && payment}
      ${!isRebinding && goodwill && flawNote(goodwill)}
      ${!isRebinding && goodwill?.approval && html`<p class="note" role="status">
        ${say(
          '给该用户的补偿正等待主管复核，批准后自动发放并答复：',
          'Goodwill for this user waits for a manager. It is paid, and its answer sent, after approval: ',
        )}
        <a href="#/cases/request/${goodwill.approval}">
          ${say('工单', 'case')} ${goodwill.approval}
        </a>
      </p>`}
    <//>
    <div class="panel">
      <small>${say('用户将在钱包里看到', 'The user will see')}</small>
      <div class="bubble">
        <div class="row apart">
          <b>${say('反馈已答复', 'Your request was answered')}</b>
          ${points > 0 && html`<b>+${count(points)}</b>`}
        </div>
        <p class="written soft">${text || '…'}</p>
      </div>
    </div>
  </section>`;
}
