// The cost of points: a month's total, its chart by day, and who pays. The list of campaigns is below them.
import type {
  Money,
  MoneyMonth,
  MoneyProgramme,
  MoneySponsor,
} from '../../../../js/src/contract.js';
import type { Refused } from '../../node.js';
import { cent, centsNote, centsText, money, moneyText } from '../../parts/money.js';
import { saveXlsx } from '../../parts/save.js';
import { moneySheets, notForPublication } from '../../report/money.js';
import { monthName, roundTo, say, sum, time, titleOf } from '../../text.js';
import { type View, html, useState } from '../../view.js';
import { localTime } from '../../zone.js';
import { useGet } from '../api.js';
import { Campaigns, unavailableNote } from './campaigns.js';
import { type Column, type OfficeContext, table, tag, whenLoaded } from '../parts.js';

export { campaignRequests } from './campaign_form.js';

interface Costs {
  programme: string;
  per_tonne: string;
  week: { days: number; points: number; value: string } | null;
  nights: { day: string; points: number; rides: Rides[] }[];
}

interface Rides {
  sponsor: string;
  rides: number;
  value: string;
}

interface BudgetResponse {
  money: Money;
  costs: Costs[];
}

/** One month of one programme. */
interface BudgetMonth {
  programme: MoneyProgramme;
  /** The nightly totals of this month, and the ride counts of the latest of those nights. */
  costs: Costs & { rides: Rides[] };
  month: string;
  countedAt: number;
}

type Book = Pick<MoneySponsor, 'months'>;
type Kind = Exclude<keyof MoneyMonth, 'month'>;

const widestBook = ({ all, sponsors }: MoneyProgramme): Book =>
  all ?? sponsors[0] ?? { months: [] };

/**
 * The money value of these kinds of points in a month, or null if the node withholds one of them. A month without
 * figures precedes the sponsor's first one, so it counts as zero.
 */
function worth(book: Book, month: string, ...kinds: Kind[]): bigint | null {
  const figures = book.months.find((each) => each.month === month);
  const values = kinds.map((kind) => (figures ? figures[kind]?.value : '0'));
  return values.includes(undefined) ? null : sum(values as string[]);
}

function openingOf(book: Book, month: string): bigint | null {
  const before = book.months.filter((each) => each.month < month).pop();
  return before ? worth(book, before.month, 'outstanding') : 0n;
}

/** The average cost of a ride. It has three decimals, because a ride costs only a few cents. */
function perRide(rides: Rides[]): bigint | null {
  if (!rides.length) return null;
  const total = sum(rides.map((each) => each.value));
  return roundTo(total / sum(rides.map((each) => each.rides)), 1_000n);
}

function Headline({ programme, costs, month }: BudgetMonth): View {
  const { currency, all, micro_per_point: price } = programme;
  const book = widestBook(programme);
  const text = (value: bigint | string | null): string =>
    value === null ? '—' : centsText(value, currency);
  const [awarded, issued] = [
    worth(book, month, 'awarded'),
    worth(book, month, 'awarded', 'granted'),
  ];
  const withGrants = awarded && issued && (BigInt(costs.per_tonne) * issued) / awarded;
  const { week } = costs;
  const days = week?.days ?? 7;
  const stats: [string, bigint | string | null, typeof centsText?][] = [
    [say('用户手中未兑换', 'Not yet spent'), worth(book, month, 'outstanding')],
    [say('每条记录', 'Per record'), perRide(costs.rides), moneyText],
    [say('每吨减排（现行比例）', 'Per tonne, at the current rate'), costs.per_tonne],
    [say('每吨，含赠送', 'Per tonne, with grants'), withGrants || null],
    [say(`近 ${days} 天发放`, days === 1 ? 'Last day' : `Last ${days} days`), week?.value ?? null],
  ];
  return html`<div>
    <small>
      ${say(
        `${monthName(month)}${all ? '' : '本单位出资'}已发放（含以往月份的行为），每积分 ${moneyText(price, currency)}`,
        `Issued in ${monthName(month)}${all ? '' : ' at your cost'}, including earlier months’ activity, at ${moneyText(price, currency)} a point`,
      )}
    </small>
    <div class="budget-total" data-issued>${text(issued)}</div>
    <small>
      ${say(
        '未减去扣回的积分：记录撤销后重新报送的（如撤回文件后再次采纳），会计入两次。',
        'Before take-backs: a record that was revoked and sent again, as when a withdrawn file is accepted again, is included twice.',
      )}
    </small>
    <dl class="budget-stats">
      ${stats.map(
        ([name, value, show = centsText]) =>
          value !== null && html`<div><dt>${name}</dt><dd>${show(value, currency)}</dd></div>`,
      )}
    </dl>
  </div>`;
}

/** A bar for each night, and for the days to come at the pace of the last week. */
function MonthChart({ programme, costs, month, countedAt }: BudgetMonth): View {
  const price = BigInt(programme.micro_per_point);
  const days = new Date(
    Date.UTC(Number(month.slice(0, 4)), Number(month.slice(5)), 0),
  ).getUTCDate();
  const bars = new Map(
    costs.nights.map((each) => [Number(each.day.slice(8)), BigInt(each.points) * price]),
  );
  const isRunning = month === programme.running_month;
  const today = isRunning ? Number(localTime(countedAt).slice(8, 10)) : days;
  const issued = worth(widestBook(programme), month, 'awarded', 'granted') ?? 0n;
  bars.set(today, issued);
  const { week } = costs;
  for (let day = today + 1; week && day <= days; day += 1)
    bars.set(day, issued + (BigInt(week.value) * BigInt(day - today)) / BigInt(week.days));
  const top = Math.max(1, ...[...bars.values()].map(Number));
  const bar = ([day, value]: [number, bigint]): View => {
    const height = Math.max(1, (120 * Number(value)) / top);
    return html`<rect
      class=${day > today ? 'coming' : ''}
      x=${(day - 1) * 16}
      y=${120 - height}
      width="13"
      height=${height}
      rx="2"
    />`;
  };
  const end = week && today < days && centsText(bars.get(days) ?? 0n, programme.currency);
  const title = say('累计发放（每晚记录）', 'Issued so far, noted each night');
  return html`<figure class="budget-course">
    <figcaption>
      <span>${title}</span>
      ${end && html`<b class="coming">
        ${say(`照近期的速度，月底约 ${end}`, `At the recent pace, about ${end} by month end`)}
      </b>`}
    </figcaption>
    <svg viewBox="0 0 ${days * 16 - 3} 120" role="img" aria-label=${title}>
      ${[...bars].map(bar)}
    </svg>
    <div class="row apart">
      ${[1, days].map((day) => html`<small>${day}${say('日', '')}</small>`)}
    </div>
  </figure>`;
}

function Sponsors({ programme, costs, month }: BudgetMonth): View {
  interface Line {
    name: string;
    book: Book;
    rides: Rides[];
  }
  const { all, sponsors, currency } = programme;
  const lines: Line[] = sponsors.map((each) => ({
    name: titleOf(each.name, each.sponsor),
    book: each,
    rides: costs.rides.filter(({ sponsor }) => sponsor === each.sponsor),
  }));
  if (all) lines.push({ name: say('合计', 'Total'), book: all, rides: costs.rides });
  const column = (
    title: string,
    valueOf: (line: Line) => bigint | null,
    step = cent,
  ): Column<Line> => ({
    title,
    isNumber: true,
    cell: (line) => {
      const value = valueOf(line);
      return value === null ? '—' : money(roundTo(value, step));
    },
  });
  const of =
    (...kinds: Kind[]) =>
    ({ book }: Line): bigint | null =>
      worth(book, month, ...kinds);
  const columns: Column<Line>[] = [
    { title: say('出资方', 'Sponsor'), cell: ({ name }) => html`<b>${name}</b>` },
    column(say('月初未兑', 'Opening'), ({ book }) => openingOf(book, month)),
    column(say('行为发放', 'Awarded'), of('awarded')),
    column(say('赠送', 'Granted'), of('granted')),
    column(say('兑换', 'Spent'), of('spent')),
    column(say('过期与扣回', 'Expired or taken back'), of('expired', 'taken')),
    column(say('未兑换', 'Not yet spent'), of('outstanding')),
    column(say('每条记录', 'Per record'), ({ rides }) => perRide(rides), 1n),
  ];
  const unit = currency === 'CNY' ? say('元', 'yuan') : currency;
  return html`<section data-sponsors>
    <div class="row">
      <h2>${say('谁出钱', 'Who pays')}</h2>
      <small>
        ${say(
          `单位：${unit}。月初未兑 + 行为发放 + 赠送 − 兑换 − 过期与扣回 = 未兑换`,
          `In ${unit}. Opening + awarded + granted − spent − expired or taken back = not yet spent`,
        )}
      </small>
    </div>
    ${table(columns, lines, say('还没有发放过积分。', 'No points have been issued yet.'))}
    <p>
      <small>
        ${say(
          '记录撤销时，账本从用户最晚到期的积分扣起（待到账的优先），不论由谁出资，所以扣回可能记在另一家出资方名下。差额见导出文件的“垫付”，由出资方之间另行结算。',
          'For a revoked record, the ledger takes pending points first, then the points that expire last, of any sponsor. So a take-back can appear under another sponsor. The export has the difference as “Carried”, which sponsors settle by invoice.',
        )}
      </small>
    </p>
  </section>`;
}

function Footnote({ programme, countedAt }: BudgetMonth): View {
  return html`<p>
    <small>
      ${centsNote()}
      ${say('导出文件为精确值。', ' The export is exact. ')}
      ${say(
        `统计于 ${time(countedAt)}，每小时至多更新一次；“每条记录”每晚更新。`,
        `Counted at ${time(countedAt)}, and at most once an hour; the cost per record each night. `,
      )}
      ${!programme.all &&
        say(
          '过期、扣回和未兑换在月份结束前显示为“—”：逐小时的变化可能暴露某一位用户的情况。',
          'Expired, taken back and unspent points show “—” until the month has ended, because their hourly changes could reveal one person’s points.',
        )}
    </small>
  </p>`;
}

function choice(
  label: string,
  options: [string, string][],
  chosen: string,
  choose: (value: string) => void,
): View {
  return html`<select
    aria-label=${label}
    onChange=${(event: Event) => choose((event.target as HTMLSelectElement).value)}
  >
    ${options.map(
      ([value, title]) => html`<option value=${value} selected=${value === chosen}>
        ${title}
      </option>`,
    )}
  </select>`;
}

function budgetMonthOf(
  answer: BudgetResponse | null,
  slug: string,
  chosen: string,
): BudgetMonth | null {
  const programmes = answer?.money.programmes ?? [];
  const programme = programmes.find((each) => each.programme === slug) ?? programmes[0];
  const costs = answer?.costs.find((each) => each.programme === programme?.programme);
  if (!answer || !programme || !costs) return null;
  const month = chosen || programme.running_month;
  const nights = costs.nights.filter(({ day }) => day.startsWith(month));
  const rides = nights.at(-1)?.rides ?? [];
  return {
    programme,
    costs: { ...costs, nights, rides },
    month,
    countedAt: answer.money.counted_at,
  };
}

export function Budget(context: OfficeContext): View {
  const [{ slug, month }, choose] = useState({ slug: '', month: '' });
  const loaded = useGet<BudgetResponse>('v1/budget');
  const problem = (loaded.error as Refused | null)?.problem;
  const selected = budgetMonthOf(loaded.value, slug, month);
  const controls = (all: Money, { programme, month: chosen }: BudgetMonth): View => {
    const programmes = all.programmes.map((each): [string, string] => [
      each.programme,
      titleOf(each.title, each.programme),
    ]);
    const months = widestBook(programme)
      .months.map((each): [string, string] => [each.month, monthName(each.month)])
      .reverse();
    const save = (): Promise<void> =>
      saveXlsx(
        say('积分成本（不得公开发布）', 'Cost of points (not for publication)'),
        moneySheets(all, context.memberName(context.about.member)),
      );
    return html`<div class="row">
      ${programmes.length > 1 &&
        choice(say('积分计划', 'Programme'), programmes, programme.programme, (next) =>
          choose({ slug: next, month: '' }),
        )}
      ${choice(say('月份', 'Month'), months, chosen, (next) => choose({ slug, month: next }))}
      <button onClick=${save}>${say('导出 Excel', 'Export to Excel')}</button>
    </div>`;
  };
  const figures = (): View => {
    if (!selected)
      return html`<p class="soft">
        ${say(
          '截至上次统计，本单位还没有出资发放过积分。每小时至多统计一次。',
          'You had not sponsored any points at the last count, which is at most hourly.',
        )}
      </p>`;
    return html`
      <div class="columns budget-top">${Headline(selected)}${MonthChart(selected)}</div>
      ${Sponsors(selected)}
      ${Footnote(selected)}
    `;
  };
  return html`<div class="budget">
    <div class="row apart">
      <h1>${say('预算与活动', 'Budget and campaigns')} ${tag(notForPublication())}</h1>
      ${loaded.value && selected && controls(loaded.value.money, selected)}
    </div>
    ${problem?.status === 409
      ? unavailableNote(say('暂时无法显示金额。', 'The amounts are unavailable. '), problem)
      : whenLoaded(loaded, figures)}
    <${Campaigns} ...${context} />
  </div>`;
}
