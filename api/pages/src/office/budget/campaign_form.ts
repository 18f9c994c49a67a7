// Requesting a campaign: its form, and the preview that author and approving manager both read.
import { centsText } from '../../parts/money.js';
import { count, day, dayNames, monthName, say } from '../../text.js';
import { type View, html, useState } from '../../view.js';
import { localTime, startOfDay } from '../../zone.js';
import { post } from '../api.js';
import { ListField, type ListColumn } from './campaign_list.js';
import { type RequestKind, Dialog, Form, chips, facts, field, textOf } from '../parts.js';
import { sayRides } from '../wording.js';

export type Trigger = 'sign-up' | 'check-in' | 'list' | 'prize';
export type Outcomes = Record<'paid' | 'repeated' | 'unknown' | 'closing' | 'invalid', number> & {
  already_paid?: number;
  /** Part of `paid`. */
  paid_again?: number;
  /** The last day of an earlier round that has paid somebody on this list. */
  last_round?: string;
  /** Only of prizes. */
  month?: string;
  places?: number;
};

export interface Terms {
  currency: string;
  micro_per_point: string;
  day_budget: number;
  month_budget: number;
  points_max?: number;
}

interface Preview extends Terms {
  name: string;
  trigger: Trigger;
  points: number;
  budget: number;
  first_day: string | null;
  last_day: string | null;
  rows: Outcomes | null;
  cost_max: string;
}

export const worthOf = (points: number, terms: Terms): bigint =>
  BigInt(points) * BigInt(terms.micro_per_point);

export const triggerRules = (): Record<Trigger, string> => ({
  'sign-up': sayRides(
    '首次出行到账后发放，每人一次',
    'Once per person, after the first ride is issued',
  ),
  'check-in': say('在钱包里点一下，每天一次', 'One tap in the wallet, once a day'),
  list: say('按上传的名单发放，每人一次', 'Once to each person on an uploaded list'),
  prize: say(
    '奖励月榜前几名，并列者均获奖，每月只发一次',
    'Once for a month, to the first places of its board, including all ties',
  ),
});

export function outcomesText(rows: Outcomes): string {
  if (rows.month) {
    const [month, places, paid] = [
      monthName(rows.month),
      count(rows.places ?? 0),
      count(rows.paid),
    ];
    return say(
      `${month}前 ${places} 名：${paid} 人可领`,
      `Top ${places} of ${month}: ${paid} to pay`,
    );
  }
  const words: [number, string][] = [
    [rows.already_paid ?? 0, say('人此前已领', 'already paid')],
    [rows.repeated, say('行重复', 'repeated')],
    [rows.unknown, say('行没有对应账户', 'without an account')],
    [rows.closing, say('行已封禁或正在注销', 'suspended or being closed')],
    [rows.invalid, say('行无法识别', 'unreadable')],
  ];
  const all = count(words.reduce((total, [n]) => total + n, rows.paid));
  const parts = [[rows.paid, say('人可领', 'to pay')] as const, ...words.filter(([n]) => n > 0)];
  return (
    say(`名单 ${all} 行：`, `List of ${all}: `) +
    parts.map(([n, word]) => `${count(n)} ${word}`).join(say('，', ', '))
  );
}

/** Says who was paid before, so that neither a repeat nor a skipped round passes unnoticed. */
function repeatsView({
  already_paid: skipped,
  paid_again: again,
  last_round: last,
}: Outcomes): View {
  const lastDay = last && day(startOfDay(last));
  return html`
    ${again && html`<p class="note" data-paid-again>
      ${say(
        `这是新一期：其中 ${count(again)} 人已从同名名单领过同样的积分` +
          `（最近一次在${lastDay}），将再领一次。`,
        `This is a new round. It pays again ${count(again)} whom a list of this name paid the same points, last on ${lastDay}.`,
      )}
    </p>`}
    ${skipped && html`<p class="note">
      ${say(
        '“此前已领”的人在 60 天内已从同名名单（或数据恢复时丢失的名单）获得同样的积分，' +
          '本次不发放。',
        'Those already paid got the same points within 60 days, from a list of this name or one that a restore has lost. ' +
          'They get nothing now. ',
      )}
      ${last && !again
        ? say(
            `上一期在${lastDay}发放。如需再发一期，须在提交时选择“新一期”。`,
            `The last round was on ${lastDay}. To pay them again, the list must be requested as a new round.`,
          )
        : say(
            '如果这是另一项奖励，请换一个活动名称。数据恢复之后，须先批准本名单，再换名上传。',
            'If this is another reward, give it another name. After a restore, have this list approved first.',
          )}
    </p>`}
  `;
}

/** The form cannot be sent until the author has chosen. */
function roundField(choose: (isNew: boolean) => void): View {
  const option = (isNew: boolean, text: string): View => html`<p>
    <label class="check">
      <input type="radio" name="round" required onChange=${() => choose(isNew)} /> ${text}
    </label>
  </p>`;
  return html`<fieldset class="field">
    <legend>
      ${say('同名名单已经发放过。本次是：', 'A list of this name was paid before. This one is:')}
    </legend>
    ${option(
      false,
      say('补发：只发给还没领过的人', 'The same round: pay only those who were left out'),
    )}
    ${option(
      true,
      say('新一期：往期领过的人再领一次', 'A new round: also pay those of earlier rounds'),
    )}
  </fieldset>`;
}

function previewView(preview: Preview): View {
  const { name, points, budget, rows, currency, first_day: first, last_day: last } = preview;
  const text = (amount: number): string => centsText(worthOf(amount, preview), currency);
  const pairs: [string, View][] = [
    [say('活动', 'Campaign'), name],
    [say('规则', 'Rule'), triggerRules()[preview.trigger]],
    rows
      ? [say('对象', 'Who'), outcomesText(rows)]
      : [say('日期', 'Days'), dayNames(startOfDay(first ?? ''), startOfDay(last ?? ''))],
    [
      say('每次', 'Each grant'),
      say(
        `${count(points)} 积分，合 ${text(points)}`,
        `${count(points)} points, worth ${text(points)}`,
      ),
    ],
    [say('最多人次', 'Grants at most'), count(Math.floor(budget / points))],
    [say('最多花费', 'Costs at most'), html`<b>${centsText(preview.cost_max, currency)}</b>`],
  ];
  const mayWait =
    budget > (rows ? Math.min(preview.day_budget, preview.month_budget) : preview.month_budget);
  const [daily, monthly] = [text(preview.day_budget), text(preview.month_budget)];
  return html`
    ${facts(pairs)}
    ${rows && repeatsView(rows)}
    ${mayWait && html`<p class="note">
      ${say(
        `本单位的赠送额度为每日 ${daily}、每月 ${monthly}，超出的部分要等到次日或次月才到账。`,
        `You may grant ${daily} a day and ${monthly} a month. What exceeds that waits for the next day or month.`,
      )}
    </p>`}
    ${rows && rows.unknown > 0 && html`<p>
      <small>
        ${say(
          '手机号须经用户在钱包中验证，或已在柜台登记，才能对应到账户。',
          'A phone number has an account only if it was verified in the wallet or entered at the counter.',
        )}
      </small>
    </p>`}
  `;
}

export const campaignRequests = (): Record<string, RequestKind> => ({
  campaign: { title: say('新建活动', 'New campaign'), preview: previewView },
});

/** The budget is typed as money, unless points are worth nothing. */
function budgetPoints(typed: string, { micro_per_point: price }: Terms): number {
  return price === '0'
    ? Number(typed)
    : Number((BigInt(Math.round(Number(typed) * 100)) * 10_000n) / BigInt(price));
}

const today = (): string => localTime(Date.now()).slice(0, 10);

function periodFields(terms: Terms): View {
  const money = terms.currency === 'CNY' ? say('元', 'yuan') : terms.currency;
  const unit = terms.micro_per_point === '0' ? say('积分', 'points') : money;
  return html`
    ${field(say(`总预算（${unit}）`, `Budget (${unit})`), 'budget', {
      type: 'number',
      min: 0.01,
      max: 1e9,
      step: 0.01,
    })}
    ${field(say('开始日期', 'First day'), 'first_day', {
      type: 'date',
      min: today(),
      defaultValue: today(),
    })}
    ${field(say('结束日期', 'Last day'), 'last_day', { type: 'date', min: today() })}
  `;
}

function prizeFields(): View {
  const [year = 0, month = 0] = localTime(Date.now()).split('-').map(Number);
  const finished = [1, 2].map((ago) =>
    new Date(Date.UTC(year, month - 1 - ago)).toISOString().slice(0, 7),
  );
  return html`
    <label class="field">
      <span>${say('月份', 'Month')}</span>
      <select name="month">
        ${finished.map((each) => html`<option value=${each}>${monthName(each)}</option>`)}
      </select>
    </label>
    ${field(say('奖励前几名', 'Winning places'), 'places', { type: 'number', min: 1, max: 1000 })}
    <p class="note">
      ${say(
        '请等该月的记录全部核证后再发放。获奖者以复核通过时的减排量为准，此后的补报和更正不再改变结果。',
        "Wait until the month's last records are verified. The totals at the approval decide, and later files or corrections change no prize.",
      )}
    </p>
  `;
}

interface Props {
  terms: Terms;
  hasUsers: boolean;
  /** Sign-up needs a verified phone number. */
  needsPhone: boolean;
}

interface Draft {
  body: object;
  preview: Preview;
}

const draftOf = async (body: object): Promise<Draft> => ({
  body,
  preview: await post('v1/campaigns', { ...body, dry_run: true }),
});

function Steps({ terms, hasUsers, needsPhone, close }: Props & { close: () => void }): View {
  const [trigger, setTrigger] = useState<Trigger>(hasUsers ? 'sign-up' : 'list');
  const [column, setColumn] = useState<ListColumn | null>(null);
  const [drafts, setDrafts] = useState<Draft[]>([]); // the second is a new round of the first
  const [isNewRound, setNewRound] = useState(false);
  const draft = drafts[Number(isNewRound)];
  const hasDays = trigger === 'sign-up' || trigger === 'check-in';
  const loadPreview = async (data: FormData): Promise<void> => {
    const points = Number(textOf(data, 'points'));
    const budget = budgetPoints(textOf(data, 'budget'), terms);
    if (hasDays && budget < points)
      throw new Error(say('总预算不够发放一次。', 'The budget does not cover one grant.'));
    const triggerFields = hasDays
      ? { budget, first_day: textOf(data, 'first_day'), last_day: textOf(data, 'last_day') }
      : trigger === 'list'
        ? { entries: column?.entries ?? [] }
        : { month: textOf(data, 'month'), places: Number(textOf(data, 'places')) };
    const body = { name: textOf(data, 'name'), trigger, points, ...triggerFields };
    const plain = await draftOf(body);
    const hasRounds = plain.preview.rows?.last_round;
    setDrafts(hasRounds ? [plain, await draftOf({ ...body, round_start: today() })] : [plain]);
    setNewRound(false);
  };
  const triggers: [Trigger, string][] = [
    ['sign-up', say('新人礼', 'Sign-up bonus')],
    ['check-in', say('每日签到', 'Check-in')],
    ['list', say('名单发放', 'List')],
    ['prize', say('月榜奖励', 'Board prizes')],
  ];
  const closeButton = html`<button type="button" onClick=${close}>${say('关闭', 'Close')}</button>`;
  const backButton = html`<button type="button" onClick=${() => setDrafts([])}>
    ${say('返回修改', 'Back')}
  </button>`;
  return html`
    <div hidden=${drafts.length > 0}>
      ${hasUsers && chips(triggers, trigger, setTrigger)}
      <p class="soft">${triggerRules()[trigger]}</p>
      ${hasDays && !needsPhone && html`<p class="note">
        ${say(
          '当前注册无需验证手机号，同一人可用多个账号、同一张卡重复领取，直至预算用完。如需限制，请运维人员在 [wallet.login] 中设置 phone = true。',
          'Sign-up needs no verified phone number, so one person with one card can collect this under several logins, until the budget is spent. To limit that, ask your IT staff to set phone = true under [wallet.login].',
        )}
      </p>`}
      <${Form} button=${say('预览', 'Preview')} act=${loadPreview} beside=${closeButton}>
        ${field(say('活动名称', 'Name'), 'name', { maxLength: 40 })}
        ${field(say('每次积分', 'Points each'), 'points', {
          type: 'number',
          min: 1,
          max: terms.points_max,
        })}
        ${hasDays && periodFields(terms)}
        ${trigger === 'list' && html`<${ListField} chosen=${column} choose=${setColumn} />`}
        ${trigger === 'prize' && prizeFields()}
      <//>
    </div>
    ${draft && html`<${Form}
      button=${say('提交复核', 'Request approval')}
      act=${() => post('v1/campaigns', draft.body)}
      beside=${html`${backButton}${closeButton}`}
    >
      ${drafts.length > 1 && roundField(setNewRound)}
      ${previewView(draft.preview)}
    <//>`}
  `;
}

export function NewCampaign({ closed, ...props }: Props & { closed: () => void }): View {
  const [isOpen, setOpen] = useState(false);
  const close = (): void => {
    setOpen(false);
    closed();
  };
  const title = say('新建活动', 'New campaign');
  return html`
    <button class="small primary" onClick=${() => setOpen(true)}>${title}</button>
    ${isOpen && html`<${Dialog} title=${title} close=${close}>
      <${Steps} ...${props} close=${close} />
    <//>`}
  `;
}
