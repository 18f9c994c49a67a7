// What an organisation emitted in a year, and what covers it.
import type { Member } from '../../../js/src/contract.js';
import { wayOf } from '../activities.js';
import { SourceBars } from '../inventory/bars.js';
import { entriesOf, factsOf } from '../inventory/proven.js';
import { massParts, tonnesText } from '../inventory/sums.js';
import { amountShown } from '../inventory/units.js';
import { coveredText, ownSavingText, periodName } from '../inventory/words.js';
import {
  type CompanyYear,
  change,
  greenShare,
  perPerson,
  readYear,
  repeatedIn,
} from '../inventory/year.js';
import { yearSheets } from '../inventory/year_book.js';
import { Contradiction, standingOf, useProof } from '../parts/facts.js';
import { withheldIn } from '../parts/withheld.js';
import { Instead, Mark } from '../parts/marks.js';
import { Targets } from '../parts/related_declarations.js';
import { saveXlsx } from '../parts/save.js';
import { Entry, Nothing } from '../parts/tables.js';
import { type Place, to } from '../route.js';
import { count, dayName, say, titleOf } from '../text.js';
import { type View, html, useAnswer, useJson } from '../view.js';

// With more inventories, each page proves its own.
const provenMost = 20;

function figuresOf({ now, before }: CompanyYear): [name: string, shown: string][] {
  const [each, green, more] = [
    perPerson(now),
    greenShare(now),
    change(now.emitted, before.emitted),
  ];
  const than =
    more === null
      ? ''
      : say(
          `（本年同比${more < 0 ? '少' : '多'} ${Math.abs(more)}%）`,
          ` (this year is ${Math.abs(more)} % ${more < 0 ? 'lower' : 'higher'})`,
        );
  return [
    ...(each === null
      ? []
      : [
          [
            say('人均', 'Per person'),
            say(
              `${tonnesText(each)}（${count(now.people ?? 0)} 人）`,
              `${tonnesText(each)} (${count(now.people ?? 0)} people)`,
            ),
          ] as [string, string],
        ]),
    ...(green === null
      ? []
      : [[say('绿电占比', 'Green electricity share'), `${green}%`] as [string, string]]),
    [
      say('上一年', 'Previous year'),
      before.inventories.length
        ? `${tonnesText(before.emitted)}${than}`
        : say('没有清单', 'no inventory'),
    ],
    [
      say('绿证', 'Green certificates'),
      say(
        `${count(now.certificates)} 张，抵消 ${tonnesText(now.green)}`,
        `${count(now.certificates)}, for ${tonnesText(now.green)}`,
      ),
    ],
    ...(now.outside === 0n
      ? []
      : [[say('外部碳信用', 'External credits'), tonnesText(now.outside)] as [string, string]]),
    [say('注销的减排量', 'Retired credits'), tonnesText(now.retired)],
    ...(now.givers === null
      ? []
      : [[say('捐赠人数', 'Donors'), count(now.givers)] as [string, string]]),
  ];
}

function Certificates({ retirements }: CompanyYear): View {
  if (!retirements.length) return null;
  return html`<section>
    <h2>${say('注销证书', 'Retirement certificates')}</h2>
    <ol class="entries">
      ${retirements.map(
        ({ inventory, retirement: { id, grams, time, class: unit } }) => html`<${Entry}
          link=${to('retirements', id)}
          title=${html`<bdi>${inventory}</bdi>`}
          amount=${tonnesText(grams)}
          below=${`${dayName(time)} · ${wayOf(unit.split(':')[1] ?? '')}`}
        />`,
      )}
    </ol>
  </section>`;
}

/** The year adds up its inventories, so what stands in two of them counts twice. */
const Repeated = ({ now }: CompanyYear): View =>
  repeatedIn(now.inventories).map(
    ({ line, titles }) => html`<p class="note" role="status" data-repeated>
      ${say('可能重复计算了：', 'This may count twice: ')}
      <bdi>${line.what}</bdi> ${amountShown(line.amount, line.unit)}
      ${say('，同时在', ', in ')}
      ${titles.map((title, n) => html`${n > 0 && say('、', ', ')}<bdi>${title}</bdi>`)}
      ${say('里。', '.')}
    </p>`,
  );

function Year({ name, year, all }: { name: string; year: string; all: CompanyYear }): View {
  const { now } = all;
  const [figure, unit] = massParts(now.emitted);
  const isShort = now.inventories.length <= provenMost;
  const proof = useProof(isShort ? entriesOf(now.inventories) : []);
  const facts = now.inventories.flatMap((each) => factsOf(each, proof.leaves));
  const is =
    facts.map((fact) => standingOf(fact, proof)).find((each) => each !== 'checked') ?? 'checked';
  const store = (): Promise<void> => saveXlsx(`${name} ${year}`, yearSheets(name, year, all));
  return html`<div>
    <${Contradiction} facts=${facts} proof=${proof} />
    ${withheldIn(proof)}
    <section>
      <p class="finding" data-fact data-mark=${is} title="${count(now.emitted)} g">
        <b>${figure}<span>${unit}</span></b> <span>${say('二氧化碳排放', 'of CO₂ emitted')}</span>
      </p>
      <p class="big">${coveredText(now)} <${Mark} is=${is} /></p>
      ${now.inventories.map(
        ({ title, own_saving: grams }) =>
          grams && html`<p data-own-saving><bdi>${title}</bdi> · ${ownSavingText(grams)}</p>`,
      )}
      <p class="below"><button onClick=${store}>${say('导出 Excel', 'Save as XLSX')}</button></p>
    </section>
    <${Repeated} ...${all} />
    <section>
      <h2>${say('排放构成', 'Emissions by source')}</h2>
      <${SourceBars} sources=${now.sources} />
    </section>
    <section>
      <h2>${say('年度概览', 'Annual summary')}</h2>
      <dl class="facts">
        ${figuresOf(all).map(([fact, shown]) => html`<div><dt>${fact}</dt><dd>${shown}</dd></div>`)}
      </dl>
    </section>
    <section>
      <h2>${say('包含的清单', 'Inventories included')}</h2>
      <ol class="entries">
        ${now.inventories.map(
          (each) => html`<${Entry}
            link=${to('inventory', each.id)}
            title=${html`<bdi>${each.title}</bdi>`}
            amount=${tonnesText(each.emitted)}
            below=${periodName(each.from, each.to)}
          />`,
        )}
      </ol>
    </section>
    <${Certificates} ...${all} />
  </div>`;
}

export default function Company({ rest: [account = '', given] }: Place): View {
  const year = /^\d{4}$/.test(given ?? '') ? `${given}` : `${new Date().getFullYear() - 1}`;
  const { value: member } = useJson<Member>(`v1/members/${encodeURIComponent(account)}`);
  const { value, check, problem } = useAnswer(`year ${account} ${year}`, () =>
    readYear(account, year),
  );
  if (!value) return Instead({ check, problem });
  const name = titleOf(member?.name, account);
  const others = value.years.filter((each) => each !== year);
  return html`<article class="inventory">
    <h1>${say(`${name}，${year} 年`, `${name}, ${year}`)}</h1>
    ${value.now.inventories.length
      ? html`<${Year} name=${name} year=${year} all=${value} />`
      : html`<${Nothing}>
          ${say('这一年没有排放清单。', 'There is no inventory for this year.')}
        <//>`}
    <${Targets} owner=${account} />
    ${others.length > 0 && html`<p>
      ${say('其他年份：', 'Other years: ')}
      ${others.map((each) => html`<a href=${to('company', account, each)}>${each}</a> `)}
    </p>`}
  </article>`;
}
