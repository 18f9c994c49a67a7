// Suspends an account, renews that or lifts it. A manager approves each.
import { suspensionReasons } from '../../../../js/src/app/suspension.js';
import type { Suspension } from '../../../../js/src/gateway.js';
import { day, say, titleOf } from '../../text.js';
import { type View, html } from '../../view.js';
import { post } from '../api.js';
import { select } from '../decisions/parts.js';
import { Action, type RequestKind, facts, textOf } from '../parts.js';

const reasonName = (reason: string): string => titleOf(suspensionReasons[reason], reason);

const effects = (): View => html`<p>
  ${say(
    '自申请之日起 365 天内，该账户不能获得或使用积分，不参加排名和评奖，也不能找回。所有绑定随即解除，其创建的小组名称显示为 ***。已有积分不扣除，封禁前已报送的记录仍照常计分。用户会看到原因。',
    'For 365 days from the request, the account cannot earn, spend, rank, win prizes or be recovered. Its links end, and the groups that it founded show ***. No points are taken, and records already reported still earn theirs. The person sees the reason.',
  )}
</p>`;

const afterLifting = (): View => html`<p>
  ${say(
    '账户恢复使用，小组名称恢复显示。用户须重新绑卡。另有冻结的，冻结不受影响。',
    'The account works again, and its groups show their names. The person must link their cards again. A freeze stays.',
  )}
</p>`;

interface Preview {
  account?: string;
  reason: string | null;
  /** The present one. */
  suspension?: Suspension | null;
}

/** A request of an earlier release names no account. Approving it gives the whole preview. */
function previewFacts({ account, reason, suspension }: Preview): View {
  const pairs: [string, View][] = reason ? [[say('原因', 'Reason'), reasonName(reason)]] : [];
  if (!account) return facts(pairs);
  const until = suspension && day(suspension.until * 1000);
  const state = suspension
    ? say(`已封禁至 ${until}`, `Suspended until ${until}`) + ` · ${reasonName(suspension.reason)}`
    : say('未封禁', 'Not suspended');
  return facts([
    [say('账户', 'Account'), html`<code>${account}</code>`],
    [say('批准前的状态', 'Before the approval'), state],
    ...pairs,
  ]);
}

export const suspensionRequests = (): Record<string, RequestKind> => ({
  suspension: {
    title: say('封禁或延长封禁', 'Suspension or its renewal'),
    preview: (preview: Preview) => html`
      <h3>
        ${preview.suspension
          ? say('延长封禁', 'Renew a suspension')
          : say('封禁账户', 'Suspend an account')}
      </h3>
      ${previewFacts(preview)}
      ${effects()}
    `,
  },
  reinstatement: {
    title: say('解除封禁', 'Lift a suspension'),
    preview: (preview: Preview) => html`${previewFacts(preview)}${afterLifting()}`,
  },
});

/** `path` is that of the person. */
export function suspensionButtons(path: string, suspension?: Suspension | null): View {
  const button = say('提交复核', 'Request approval');
  const reasons = Object.keys(suspensionReasons).map((each): [string, string] => [
    each,
    reasonName(each),
  ]);
  return html`
    <${Action}
      label=${suspension
        ? say('延长封禁', 'Renew the suspension')
        : say('封禁账户', 'Suspend the account')}
      button=${button}
      isDangerous
      act=${(data: FormData) => post(`${path}/suspension`, { reason: textOf(data, 'reason') })}
    >
      ${effects()}
      ${select(say('原因', 'Reason'), 'reason', reasons, { defaultValue: suspension?.reason })}
    <//>
    ${suspension && html`<${Action}
      label=${say('解除封禁', 'Lift the suspension')}
      button=${button}
      act=${() => post(`${path}/suspension/lift`)}
    >
      ${afterLifting()}
    <//>`}
  `;
}

export const suspensionNote = ({ reason, until }: Suspension): View => html`<p
  class="note"
  role="status"
>
  <b>${say(`已封禁至 ${day(until * 1000)}。`, `Suspended until ${day(until * 1000)}. `)}</b>
  ${say(
    `原因：${reasonName(reason)}。找回账户或解冻不会解除封禁。`,
    `Reason: ${reasonName(reason)}. Neither a recovery nor a thaw ends it.`,
  )}
</p>`;
