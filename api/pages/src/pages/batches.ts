// What people did, batch by batch, the newest first.
import type { Activity } from '../../../js/src/contract.js';
import { wayOf } from '../activities.js';
import { BatchList, activityDays, batchStates } from '../parts/batch_list.js';
import { type Filter, Filters } from '../parts/filters.js';
import { options, useMembers, useMethodologies } from '../parts/names.js';
import { addMonths, thisMonth } from '../parts/period.js';
import { isWithin, regionName } from '../regions.js';
import { readSums } from '../report/sources.js';
import { type Place, to } from '../route.js';
import { monthName, say } from '../text.js';
import { type View, html, useAnswer } from '../view.js';
import { dayMs, startOfDay } from '../zone.js';
import { Batch } from './batch.js';

/** The page with all batches from which grams of a class were issued. */
export const batchesOf = (unit: string): string =>
  `${to('batches')}?class=${encodeURIComponent(unit)}`;

function OfClass({ unit }: { unit: string }): View {
  const [, methodology = '', region = '', year = ''] = unit.split(':');
  return html`<article>
    <h1>${regionName(region)}${say('，', ', ')}${wayOf(methodology)}${say('，', ', ')}${year}</h1>
    <p><a href=${to('batches')}>${say('查看全部', 'Show all')}</a></p>
    <${BatchList} filters=${{ methodology }} keep=${(row: Activity) => row.class === unit} />
  </article>`;
}

/** Offers the months and districts that have published reductions, and those in the address. */
function usePlaceFilters(month: string, region: string): Filter[] {
  const cells = useAnswer('cells', readSums).value?.cells ?? [];
  const distinct = (all: (string | null)[]): string[] =>
    [...new Set(all)].flatMap((each) => each || []).sort();
  const months = distinct([
    month,
    thisMonth(),
    addMonths(thisMonth(), -1),
    ...cells.map((cell) => cell.month),
  ]).reverse();
  const regions = distinct([region, ...cells.map((cell) => cell.region)]);
  return [
    {
      name: 'month',
      title: say('行为发生月份', 'Month of activity'),
      options: months.map((each) => [each, monthName(each)]),
    },
    {
      name: 'region',
      title: say('行政区', 'District'),
      options: regions.map((each) => [each, regionName(each)]),
    },
  ];
}

function Batches({ query }: Place): View {
  const filters = [
    { name: 'provider', title: say('报送单位', 'Reported by'), options: options(useMembers()) },
    {
      name: 'methodology',
      title: say('减排场景', 'Activity'),
      options: options(useMethodologies()),
    },
    { name: 'state', title: say('状态', 'State'), options: batchStates() },
  ];
  const wanted = Object.fromEntries(filters.map(({ name }) => [name, query.get(name)]));
  const [month = ''] = /^20\d\d-(0[1-9]|1[0-2])$/.exec(query.get('month') ?? '') ?? [];
  const region = query.get('region') ?? '';
  const places = usePlaceFilters(month, region);
  const keep = (batch: Activity): boolean => {
    const [first, last] = activityDays(batch);
    return (
      (!month || (first.slice(0, 7) <= month && month <= last)) &&
      (!region || isWithin(batch.header?.region ?? '', region))
    );
  };
  // A batch is submitted after its activity. The extra day allows for clock skew.
  const from = month ? startOfDay(`${month}-01`) - dayMs : 0;
  return html`<article>
    <h1>${say('减排批次', 'Batches')}</h1>
    <p class="soft">
      ${say(
        '每个批次由一家单位报送，经另一家机构核查后生效。',
        'One organisation submits each batch, and another verifies it before credits are issued.',
      )}
    </p>
    <${Filters} filters=${[...places, ...filters]} query=${query} />
    <${BatchList} key=${`${query}`} filters=${wanted} from=${from} keep=${keep} />
  </article>`;
}

export default function Page(place: Place): View {
  const [id] = place.rest;
  const unit = place.query.get('class');
  if (id) return html`<${Batch} id=${id} />`;
  return unit ? html`<${OfClass} unit=${unit} />` : html`<${Batches} ...${place} />`;
}
