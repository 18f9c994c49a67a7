// This month's cost of points, for those who may open the budget.
import type { Money, MoneyProgramme } from '../../../../js/src/contract.js';
import { centsText } from '../../parts/money.js';
import { clock, monthName, say, sum, titleOf } from '../../text.js';
import { type View, html } from '../../view.js';
import { useGet } from '../api.js';
import { whenLoaded } from '../parts.js';

interface Budget {
  money: Money | null;
  costs: { programme: string; week: { days: number; value: string } | null }[];
}

function cost(programme: MoneyProgramme, { costs }: Budget): View {
  const { all, sponsors, running_month: running, currency } = programme;
  const text = (value: bigint): string => centsText(value, currency);
  const months = (all ? [all] : sponsors).map(({ months }) =>
    months.find(({ month }) => month === running),
  );
  const issued = sum(
    months.flatMap((each) => [each?.awarded?.value ?? 0, each?.granted?.value ?? 0]),
  );
  const week = costs.find((each) => each.programme === programme.programme)?.week;
  return html`
    <p class="figure">${text(issued)}</p>
    <small>
      ${titleOf(programme.title)} · ${monthName(running)}
      ${week &&
        say(
          `。近 ${week.days} 天发放 ${text(BigInt(week.value))}`,
          `. ${text(BigInt(week.value))} in the last ${week.days === 1 ? 'day' : `${week.days} days`}`,
        )}
    </small>
  `;
}

function costs(budget: Budget): View {
  const { money } = budget;
  if (money?.programmes.length)
    return html`
      ${money.programmes.map((each) => cost(each, budget))}
      <p>
        <small>
          ${say(
            `统计于 ${clock(money.counted_at)}，每小时至多更新一次`,
            `As of ${clock(money.counted_at)}; updated at most once an hour`,
          )}
        </small>
      </p>
    `;
  return html`<small>
    ${say(
      '截至上次统计，本单位还没有出资发放过积分。每小时至多统计一次。',
      'You had not sponsored any points at the last count, which is at most hourly.',
    )}
  </small>`;
}

export function BudgetBox(): View {
  const budget = useGet<Budget>('v1/budget');
  const unavailable = say(
    '暂时无法显示金额，原因见“查看预算”。',
    'The amount is unavailable. Budget says why.',
  );
  return html`<section>
    <div class="row apart">
      <h2>${say('本月已发放', 'Issued this month')}</h2>
      <a class="soft" href="#/budget">${say('查看预算', 'Budget')}</a>
    </div>
    ${budget.error ? html`<small>${unavailable}</small>` : whenLoaded(budget, costs)}
  </section>`;
}
