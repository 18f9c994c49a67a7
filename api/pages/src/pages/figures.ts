// All figures as a file: what was saved in each month of activity, by methodology and district. They are this
// browser's own sums, or for a long log those that the members have signed.
import { wayOf } from '../activities.js';
import { publishedCells } from '../first/story.js';
import { monthWords } from '../first/words.js';
import { nodeAddress } from '../node.js';
import { FailedCheck, Mark, Waiting } from '../parts/marks.js';
import { useSums } from '../parts/sums.js';
import { type Field, saveCsv } from '../parts/tables.js';
import { type Books, cellsOf } from '../proof/books.js';
import { type Cell, signedCells } from '../proof/savings.js';
import { trust } from '../proof/trust.js';
import { regionName } from '../regions.js';
import { mass, massWithin, say, sum, titleOf } from '../text.js';
import { type View, html, useAnswer } from '../view.js';

interface Table {
  cells: Cell[];
  titles: Books['titles'];
}

async function signedTable(): Promise<Table | null> {
  const sums = await signedCells(await trust(), '2000-01', null);
  if (!sums?.isSigned) return null;
  return {
    cells: sums.cells,
    titles: Object.fromEntries(
      sums.methodologies.map(({ methodology, title }) => [methodology, title]),
    ),
  };
}

const fields = (monthName: string, titles: Table['titles']): Field<Cell>[] => [
  { name: monthName, plain: ({ month }) => month ?? '' },
  { name: say('方法学', 'Methodology'), plain: ({ methodology }) => methodology },
  {
    name: say('方式', 'How'),
    plain: ({ methodology }) =>
      methodology ? titleOf(titles[methodology], methodology) : say('更正', 'Corrections'),
  },
  { name: say('地区代码', 'Region code'), plain: ({ region }) => region ?? '' },
  { name: say('地区', 'Region'), plain: ({ region }) => (region ? regionName(region) : '') },
  { name: say('减排年份', 'Year of the activity'), plain: ({ year }) => year },
  { name: say('减排量（克二氧化碳）', 'Saved (g of CO₂)'), plain: ({ grams }) => grams },
  { name: say('机制', 'Scheme'), plain: ({ scheme }) => scheme },
];

function Months({ cells, titles }: Table): View {
  const names = [...new Set(cells.map(({ month }) => month ?? ''))].sort().reverse();
  const months = names.map((name) => {
    const own = cells.filter(({ month }) => (month ?? '') === name);
    return {
      name,
      grams: sum(own.map(({ grams }) => grams)),
      ways: [...new Set(own.map(({ methodology }) => wayOf(methodology, titles[methodology])))],
    };
  });
  const most = months.reduce((largest, { grams }) => (grams > largest ? grams : largest), 0n);
  return html`<ol class="tally">
    ${months.map(
      ({ name, grams, ways }) => html`<li data-fact data-mark="checked">
        <h2>${name ? monthWords(name, '') : say('未划分到月', 'No month')}</h2>
        <b class="amount">${massWithin(grams, most)} ${mass(most)[1]}</b>
        <p class="soft">${ways.join(say('、', ', '))}</p>
      </li>`,
    )}
  </ol>`;
}

export default function Figures(): View {
  const { books, hint, failed, left, isPruned } = useSums();
  const needsSigned = left > 0 || isPruned;
  const { value: signed, check } = useAnswer(`signed ${needsSigned}`, async () =>
    needsSigned ? signedTable() : null,
  );
  const table = books ? { cells: cellsOf(books), titles: books.titles } : signed;
  return html`<article>
    <section>
      <h1>${say('数据下载', 'Data downloads')}</h1>
      <p>
        ${say(
          '已公布的减排量，按行为发生月份、场景和地区统计，已扣除公布的更正。无法划分到月或区的部分单独列出。',
          'Published reductions by month of activity, methodology and district, net of published corrections. Amounts without a month or district have their own rows.',
        )}
      </p>
      ${check ? html`<${FailedCheck} check=${check} />` : hint}
      ${!books && !failed && !hint && Waiting()}
      ${table && html`
        <p>
          <button
            onClick=${() =>
              saveCsv(
                'tanji-by-activity',
                fields(say('行为发生月份', 'Month of activity'), table.titles),
                table.cells,
              )}
          >
            ${say('下载 CSV', 'Download CSV')}
          </button>
          ${' '}
          <${Mark} is="checked" full />
        </p>
        <${Months} ...${table} />
      `}
      ${books && html`<p>
        <button
          onClick=${() =>
            saveCsv('tanji', fields(say('月份', 'Month'), books.titles), publishedCells(books))}
        >
          ${say('按公布月份导出', 'Export by month of publication')}
        </button>
      </p>`}
    </section>
    <section>
      <h2>${say('数据接口', 'API')}</h2>
      <p>
        ${say('JSON 格式：', 'The same figures as JSON: ')}
        <a href="${nodeAddress()}log/savings/2?from=2000-01">log/savings/2</a>
        ${say('。', '. ')}
        ${say('按公布月份统计：', 'By month of publication: ')}
        <a href="${nodeAddress()}v1/savings">v1/savings</a>
        ${say('。', '. ')}
        ${say('规则 4 起的公布数：', 'Only the figures of rules 4: ')}
        <a href="${nodeAddress()}v1/figures">v1/figures</a>
        ${say('。所有接口见 ', '. All others are in ')}
        <a href="${nodeAddress()}v1/openapi.json"><code>openapi.json</code></a>
        ${say('。', '.')}
      </p>
    </section>
  </article>`;
}
