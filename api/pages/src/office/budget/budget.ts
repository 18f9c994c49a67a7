// The cost of points: a month's total, its chart by day, and who pays. The list of campaigns is below them.
import { dayText, rateText } from '../../../../js/src/app/points.js';
import type { Money, MoneyProgramme } from '../../../../js/src/contract.js';
import type { Refused } from '../../node.js';
import {
  type Book,
  type Cents,
  columnsOf,
  figuresIn,
  inCents,
  kindNames,
  knownSum,
  paymentLines,
  priceNote,
  sumNote,
  valueOf,
} from '../../parts/booked.js';
import { centsText, money, moneyText } from '../../parts/money.js';
import { saveXlsx } from '../../parts/save.js';
import { moneySheets, notForPublication } from '../../report/money.js';
import { roundedMoneyText } from '../../report/rounding.js';
import { count, monthName, roundTo, say, sum, time, titleOf } from '../../text.js';
import { type View, html, useState } from '../../view.js';
import { localTime } from '../../zone.js';
import { useGet, useLoaded } from '../api.js';
import { Campaigns, unavailableNote } from './campaigns.js';
import {
  type DatedRate,
  costOn,
  forecastOf,
  pointsPerGram,
  readRates,
  roughly,
} from './forecast.js';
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
  /** With the ride counts of this month's latest night. */
  costs: Costs & { rides: Rides[] };
  month: string;
  countedAt: number;
}

const monthsOf = ({ all, sponsors }: MoneyProgramme): Book['booked']['months'] =>
  (all ?? sponsors[0])?.booked.months ?? [];

const priceIn = (programme: MoneyProgramme, month: string): string =>
  monthsOf(programme).find((each) => each.month === month)?.micro_per_point ??
  programme.micro_per_point;

interface Line {
  name: string;
  cents: Cents;
  rides: Rides[];
}

/** A line for each sponsor, and last the total if the reader sees all. */
function linesOf({ programme: { all, sponsors }, costs, month }: BudgetMonth): Line[] {
  const lines = sponsors.map((each) => ({
    name: titleOf(each.name, each.sponsor),
    cents: inCents(figuresIn(each, month)),
    rides: costs.rides.filter(({ sponsor }) => sponsor === each.sponsor),
  }));
  if (!all) return lines;
  const cents = inCents(
    figuresIn(all, month),
    lines.map((line) => line.cents),
  );
  return [...lines, { name: say('合计', 'Total'), cents, rides: costs.rides }];
}

/** The average cost of a ride. It has three decimals, because a ride costs only a few cents. */
function perRide(rides: Rides[]): bigint | null {
  if (!rides.length) return null;
  const total = sum(rides.map((each) => each.value));
  return roundTo(total / sum(rides.map((each) => each.rides)), 1_000n);
}

type Stat = [name: string, value: bigint | string | null, show?: typeof centsText];

function Headline(selected: BudgetMonth): View {
  const { programme, costs, month } = selected;
  const { currency, all } = programme;
  const price = priceIn(programme, month);
  const cents = linesOf(selected).at(-1)?.cents ?? inCents(undefined);
  const text = (value: bigint | string | null): string =>
    value === null ? '—' : centsText(value, currency);
  const exact = monthsOf(programme).find((each) => each.month === month)?.figures;
  const awarded = valueOf(exact, 'awarded');
  const issued = knownSum([awarded, valueOf(exact, 'granted')]);
  const withGrants = awarded && issued && (BigInt(costs.per_tonne) * issued) / awarded;
  const days = costs.week?.days ?? 7;
  const isRunning = month === programme.running_month;
  const ofToday: Stat[] = [
    [say('每吨减排（现行比例）', 'Per tonne, at the current rate'), costs.per_tonne],
    [say('每吨，含赠送', 'Per tonne, with grants'), withGrants || null],
    [
      say(`近 ${days} 天发放`, days === 1 ? 'Last day' : `Last ${days} days`),
      costs.week?.value ?? null,
    ],
  ];
  const stats: Stat[] = [
    [kindNames().revoked, cents.revoked || null],
    [
      isRunning
        ? say('用户手中未兑换', 'Not yet spent')
        : say('月末未兑换', 'Unspent at month end'),
      cents.outstanding,
    ],
    [say('每条记录', 'Per record'), perRide(costs.rides), moneyText],
    ...(isRunning ? ofToday : []),
  ];
  return html`<div>
    <small>
      ${say(
        `${monthName(month)}${all ? '' : '本单位出资'}发放的积分，每积分 ${moneyText(price, currency)}`,
        `Points issued in ${monthName(month)}${all ? '' : ' at your cost'}, at ${moneyText(price, currency)} each`,
      )}
    </small>
    <div class="budget-total" data-issued>${text(knownSum([cents.awarded, cents.granted]))}</div>
    <dl class="budget-stats">
      ${stats.map(
        ([name, value, show = centsText]) =>
          value !== null && html`<div><dt>${name}</dt><dd>${show(value, currency)}</dd></div>`,
      )}
    </dl>
  </div>`;
}

/** The part of this and the last month's points that savings earned. */
function awardShareOf(programme: MoneyProgramme): number {
  const recent = monthsOf(programme).slice(-2);
  const total = (kind: 'awarded' | 'granted'): number =>
    Number(sum(recent.map(({ figures }) => figures[kind]?.points ?? 0)));
  return total('awarded') / (total('awarded') + total('granted') || 1);
}

function rateChanges(rates: DatedRate[], today: string): View[] {
  const changes = new Map<string, string>();
  for (const { earns_from: day = '', rate } of rates) {
    if (day <= today || changes.has(day)) continue;
    if (pointsPerGram(rates, day) === pointsPerGram(rates, day, -1)) continue;
    const [from, then] = [dayText(day), rateText(rate)];
    changes.set(
      day,
      say(`${from.zh}起调整为${then.zh}。`, `New rate from ${from.en}: ${then.en}. `),
    );
  }
  return [...changes.values()].reverse();
}

/** A bar for each night, and for the days to come if there is a forecast. */
function MonthChart({ programme, costs, month, countedAt }: BudgetMonth): View {
  const price = BigInt(priceIn(programme, month));
  const days = new Date(
    Date.UTC(Number(month.slice(0, 4)), Number(month.slice(5)), 0),
  ).getUTCDate();
  // All months have this one's price here, because the forecast compares them with the nights.
  const months = monthsOf(programme).map(({ month: at, figures: { awarded, granted } }) => ({
    at,
    value: sum([awarded?.points ?? 0, granted?.points ?? 0]) * price,
  }));
  const nights = costs.nights.map(({ day, points }) => ({
    at: day,
    value: BigInt(points) * price,
  }));
  const bars = new Map(
    nights
      .filter(({ at }) => at.startsWith(month))
      .map(({ at, value }) => [Number(at.slice(8)), value]),
  );
  const date = localTime(countedAt).slice(0, 10);
  const today = month === programme.running_month ? Number(date.slice(8)) : days;
  const issued = months.find(({ at }) => at === month)?.value ?? 0n;
  bars.set(today, issued);
  const forecast = forecastOf(nights, months, date, days - today);
  const slug = programme.programme;
  const { value: rates, error } = useLoaded(`${slug} ${date}`, () => readRates(slug, date));
  const terms = { rates: rates ?? [], awardShare: awardShareOf(programme) };
  for (let day = today + 1; forecast && day <= days; day += 1)
    bars.set(day, (bars.get(day - 1) ?? 0n) + costOn(forecast, terms, date, day - today));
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
  const end = roundedMoneyText(roughly(bars.get(days) ?? 0n), programme.currency);
  const title = say('累计发放（每晚记录）', 'Running total, noted each night');
  return html`<figure class="budget-course">
    <figcaption>
      <span>${title}</span>
      ${forecast && (rates ?? error) && html`<b class="coming">
        ${say(
          `照近 ${forecast.basis} 天的速度，月底约 ${end}`,
          `About ${end} by month end, at the pace of the last ${forecast.basis} days`,
        )}
      </b>`}
      ${!forecast && today < days && html`<small>
        ${say('记录的天数不足，暂不预测', 'Too few days are recorded for a forecast')}
      </small>`}
    </figcaption>
    <svg viewBox="0 0 ${days * 16 - 3} 120" role="img" aria-label=${title}>
      ${[...bars].map(bar)}
    </svg>
    <div class="row apart">
      ${[1, days].map((day) => html`<small>${day}${say('日', '')}</small>`)}
    </div>
    ${month === programme.running_month && html`<small data-rates>
      ${error
        ? say(
            '无法读取积分比例，预测未考虑其调整。',
            'The rates cannot be read, so the forecast ignores their changes.',
          )
        : rateChanges(terms.rates, date)}
    </small>`}
  </figure>`;
}

const amountColumn = <T>(title: string, amountOf: (row: T) => bigint | null): Column<T> => ({
  title,
  isNumber: true,
  cell: (row) => {
    const amount = amountOf(row);
    return amount === null ? '—' : money(amount);
  },
});

const unitOf = (currency: string): string => (currency === 'CNY' ? say('元', 'yuan') : currency);

function Sponsors(selected: BudgetMonth): View {
  const lines = linesOf(selected);
  const columns: Column<Line>[] = [
    { title: say('出资方', 'Sponsor'), cell: ({ name }) => html`<b>${name}</b>` },
    ...columnsOf(lines.map(({ cents }) => cents)).map((kind) =>
      amountColumn<Line>(kindNames()[kind], ({ cents }) => cents[kind]),
    ),
    amountColumn(say('每条记录', 'Per record'), ({ rides }) => perRide(rides)),
  ];
  const unit = unitOf(selected.programme.currency);
  return html`<section data-sponsors>
    <div class="row">
      <h2>${say('谁出钱', 'Who pays')}</h2>
      <small>${say(`单位：${unit}。`, `In ${unit}. `) + sumNote()}</small>
    </div>
    <div class="budget-wide" tabindex="0">
      ${table(columns, lines, say('还没有发放过积分。', 'No points have been issued yet.'))}
    </div>
  </section>`;
}

function Payments({ programme, month }: BudgetMonth): View {
  const { sponsors, currency, reimbursements } = programme;
  const rows = sponsors.map((each) => ({
    name: titleOf(each.name, each.sponsor),
    lines: paymentLines(programme, each, month),
    shortfall: valueOf(figuresIn(each, month), 'shortfall'),
  }));
  if (!rows[0]) return null;
  type Row = (typeof rows)[number];
  const columns: Column<Row>[] = [
    { title: say('出资方', 'Sponsor'), cell: ({ name }) => html`<b>${name}</b>` },
    ...rows[0].lines.map(([title], n) =>
      amountColumn<Row>(title, ({ lines }) => lines[n]?.[1] ?? null),
    ),
  ];
  if (rows.some(({ shortfall }) => shortfall))
    columns.push(amountColumn(kindNames().shortfall, ({ shortfall }) => shortfall));
  const sentence = (row: (typeof reimbursements)[number]): View => {
    const [debtor, creditor] = [
      titleOf(row.debtor_name, row.debtor),
      titleOf(row.creditor_name, row.creditor),
    ];
    const [amount, points] = [moneyText(row.value, currency), count(row.points)];
    return html`<p>
      ${say(
        `“${debtor}”应向“${creditor}”支付补偿款 ${amount}（因撤销而扣回的 ${points} 积分）。`,
        `${debtor} owes ${creditor} ${amount}, for ${points} points that revocations took back.`,
      )}
    </p>`;
  };
  const unit = unitOf(currency);
  return html`<section data-payments>
    <div class="row">
      <h2>${say('应付多少', 'What is payable')}</h2>
      <small>
        ${say(
          `单位：${unit}，精确值，负数为应收。兑换净额 − 自有销售 = 对账单净应付，加补偿款、每笔舍去不足一分的部分后为应付合计`,
          `In ${unit}, exact, and negative if receivable. Net spent − own sales = statements; with reimbursements, each rounded down = payable`,
        )}
      </small>
    </div>
    <div class="budget-wide" tabindex="0">${table(columns, rows, '')}</div>
    ${reimbursements.filter((row) => row.month === month).map(sentence)}
  </section>`;
}

function Notes({ programme, countedAt }: BudgetMonth): View {
  const notes = [
    say(
      '当月发放含以往月份的行为，未减去扣回：记录撤销后重新报送的（如撤回文件后再次采纳），会计入两次。',
      'Issued points include those for the activity of earlier months. Take-backs are not subtracted: a record that was revoked and sent again, as when a withdrawn file is accepted again, is included twice.',
    ),
    say(
      '记录撤销时，账本也可能扣回用户持有的其他出资方的积分，这笔扣回就记在那家出资方名下。月份结束后，被扣回的一方向记录的出资方支付补偿款。用户已花掉、尚未补足的积分另列，不计入补偿款。',
      'For a revoked record, the ledger may take back points of any sponsor, so a take-back can appear under another sponsor. After the month, that sponsor reimburses the sponsor of the record. Points that users have spent and not yet made good are listed apart, as their shortfall.',
    ),
    priceNote(),
    say(
      '自有销售是出资方及其下属门店的销售额，不论积分由谁出资。导出文件为精确值。',
      'Own sales are those of the sponsor and its shops, for points of any sponsor. The export is exact.',
    ),
    say(
      '金额每小时至多更新一次，“每条记录”每晚更新。',
      'Amounts are counted at most once an hour, and the cost per record each night.',
    ),
    !programme.all &&
      say(
        '过期、扣回和未兑换在月份结束前显示为“—”：逐小时的变化可能暴露某一位用户的情况。',
        'Expired, taken back and unspent points show “—” until the month has ended, because their hourly changes could reveal one person’s points.',
      ),
  ];
  return html`<details class="budget-notes">
    <summary>
      ${say(
        `统计口径（统计于 ${time(countedAt)}）`,
        `How these figures were counted, at ${time(countedAt)}`,
      )}
    </summary>
    ${notes.map((note) => note && html`<p>${note}</p>`)}
  </details>`;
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
  const rides = costs.nights.filter(({ day }) => day.startsWith(month)).at(-1)?.rides ?? [];
  return {
    programme,
    costs: { ...costs, rides },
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
    const months = monthsOf(programme)
      .map((each): [string, string] => [each.month, monthName(each.month)])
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
      <div class="columns budget-top">${Headline(selected)}<${MonthChart} ...${selected} /></div>
      ${Sponsors(selected)}
      ${Payments(selected)}
      ${Notes(selected)}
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
