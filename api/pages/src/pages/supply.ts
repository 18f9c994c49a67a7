// Where every gram and every point is. The parts have to add up to what was issued.
import type { CreditClass, ProgrammeView } from '../../../js/src/contract.js';
import { wayOf } from '../activities.js';
import type { Page as ListPage } from '../node.js';
import { Instead, Mark, type Standing } from '../parts/marks.js';
import { type Sums, useSums } from '../parts/sums.js';
import { Nothing } from '../parts/tables.js';
import { gramPlaces, pointPlaces } from '../places.js';
import type { Places } from '../proof/books.js';
import { regionName } from '../regions.js';
import { type Place, to } from '../route.js';
import { count, say, sum, titleOf } from '../text.js';
import { type View, html, useJson } from '../view.js';
import { batchesOf } from './batches.js';

interface Shown {
  /** The name of the total: `issued` or `awarded`. */
  begin: string;
  places: [string, string][];
  told: { [place: string]: unknown };
  /** As added up here. Undefined while it is not. */
  own: Places | undefined;
}

/** The parts, and below them their total. What this browser has added up comes before what the node says. */
function Sum({ begin, places, told, own }: Shown): View {
  const amountOf = (name: string): string => (own ? (own[name] ?? '0') : String(told[name] ?? '0'));
  const parts = places.map(([name, title]) => ({ title, amount: amountOf(name) }));
  const whole = amountOf(begin);
  const holds = sum(parts.map(({ amount }) => amount)) === BigInt(whole);
  const is: Standing = own ? 'checked' : 'told';
  return html`<div data-fact data-mark=${is}>
    <dl class="parts">
      ${parts.filter(({ amount }) => amount !== '0').map(({ title, amount }) => html`<div><dt>${title}</dt><dd>${count(amount)}</dd></div>`)}
      <div class="total"><dt>${say('一共', 'In all')} <${Mark} is=${is} /></dt><dd>${count(whole)}</dd></div>
    </dl>
    ${!holds && html`<p class="alarm" role="alert"><strong>${say('各部分加起来不等于总数。', 'The parts do not add up to the total.')}</strong></p>`}
  </div>`;
}

const placesOf = (row: CreditClass): Places =>
  Object.fromEntries(['issued', ...gramPlaces().map(([name]) => name)].map((name) => [name, String(row[name as keyof CreditClass])]));

/** The places of several classes together. */
function together(all: Places[]): Places {
  const names = new Set(all.flatMap((each) => Object.keys(each)));
  return Object.fromEntries([...names].map((name) => [name, String(sum(all.map((each) => each[name] ?? 0)))]));
}

const methodOf = (creditClass: string): string => creditClass.split(':')[1] ?? '';

/** The sum of the wanted classes in this browser's books. The node's list chooses none, because it could leave one out. */
function ownSum(books: Sums['books'], isWanted: (creditClass: string) => boolean): Places | undefined {
  const found = Object.entries(books?.credits ?? {}).filter(([creditClass]) => isWanted(creditClass));
  return found.length ? together(found.map(([, places]) => places)) : undefined;
}

function Classes({ title, rows, own, link }: { title: string; rows: CreditClass[]; own: Places | undefined; link: string }): View {
  return html`<section>
    <h2>${title}</h2>
    <${Sum} begin="issued" places=${gramPlaces()} told=${together(rows.map(placesOf))} own=${own} />
    <p><a href=${link}>${say('这些减排量的来历', 'Where these grams come from')}</a></p>
  </section>`;
}

/** All regions and years of a way of saving together, because a city has dozens of classes. */
function Ways({ rows, books }: { rows: CreditClass[]; books: Sums['books'] }): View {
  const refs = [...new Set(rows.map((row) => methodOf(row.class)))];
  return html`<div class="columns">
    ${refs.map((ref) => html`<${Classes}
      title=${wayOf(ref)}
      rows=${rows.filter((row) => methodOf(row.class) === ref)}
      own=${ownSum(books, (creditClass) => methodOf(creditClass) === ref)}
      link="${to('batches')}?methodology=${encodeURIComponent(ref)}"
    />`)}
  </div>`;
}

function OneClass({ row, books }: { row: CreditClass; books: Sums['books'] }): View {
  const [, method = '', region = '', year = ''] = row.class.split(':');
  const title = [wayOf(method), regionName(region), year].join(say('，', ', '));
  return html`<${Classes} title=${title} rows=${[row]} own=${books?.credits[row.class]} link=${batchesOf(row.class)} />`;
}

function Programme({ row, books }: { row: ProgrammeView; books: Sums['books'] }): View {
  const { supply, slug, title, rate } = row;
  return html`<section>
    <h2>${titleOf(title, slug)}</h2>
    <p class="soft">
      ${say(`少排 ${count(rate.grams)} 克得 ${count(rate.points)} 分。`, `${count(rate.grams)} g give ${count(rate.points)} ${rate.points === '1' ? 'point' : 'points'}.`)}
    </p>
    <${Sum} begin="awarded" places=${pointPlaces()} told=${supply} own=${books?.points[slug]} />
    <p><a href="${to('offers')}?programme=${slug}">${say('这些积分能换什么', 'What they buy')}</a></p>
  </section>`;
}

export default function Supply({ rest: [wanted] }: Place): View {
  const classes = useJson<ListPage<CreditClass>>('v1/classes?limit=500');
  const programmes = useJson<ListPage<ProgrammeView>>('v1/programmes?limit=500');
  const { books, hint } = useSums();
  if (!classes.value) return Instead(classes);
  if (!programmes.value) return Instead(programmes);
  const rows = classes.value.data.filter((row) => !wanted || row.class === wanted);
  return html`<article>
    <h1>${say('每一克现在在哪里', 'Where every gram is')}</h1>
    <p class="soft">${say('单位是克。各部分加起来，正好是发放过的总数。', 'In grams. The parts add up to all that was ever issued.')}</p>
    ${hint}
    ${!rows.length && html`<${Nothing} />`}
    ${wanted ? rows.map((row) => html`<${OneClass} row=${row} books=${books} />`) : html`<${Ways} rows=${rows} books=${books} />`}
    ${!wanted &&
    html`<h1>${say('每一个积分在哪里', 'Where every point is')}</h1>
      <div class="columns">${programmes.value.data.map((row) => html`<${Programme} row=${row} books=${books} />`)}</div>`}
  </article>`;
}
