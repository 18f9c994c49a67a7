// How an activity becomes grams, and everything that was calculated in this way.
import type { Document, Scheme } from '../../../js/src/contract.js';
import { wayOf } from '../activities.js';
import type { FactorSet, Methodology, VectorRecord } from '../formula.js';
import { readAll } from '../node.js';
import { BatchList } from '../parts/batch_list.js';
import { aboutGrants } from '../parts/batch_words.js';
import { Calculator, rateOf } from '../parts/calculator.js';
import { Text, readDocument, statusName, useDocument, usePublication } from '../parts/documents.js';
import { type Fact, FactList, Sources, fromEntry } from '../parts/facts.js';
import { Instead, Mark } from '../parts/marks.js';
import { Entry, Nothing } from '../parts/tables.js';
import { regionName } from '../regions.js';
import { type Place, to } from '../route.js';
import { type Bilingual, count, decimal, say, time, titleOf } from '../text.js';
import { namedInWords, translated } from '../translations.js';
import { amountText } from '../units.js';
import { type View, html, useAll, useAnswer } from '../view.js';

type Rates = Map<string, string>;

/** What a kilometre or a kWh saves, where it can be said so simply. */
async function readRates(documents: Document[]): Promise<Rates> {
  const data = await readAll<Document>('v1/factors');
  const current = data.filter(({ superseded }) => !superseded);
  const sets = await Promise.all(current.map(({ ref }) => readDocument<FactorSet>('factors', ref)));
  const rates: Rates = new Map();
  await Promise.all(
    documents.map(async ({ ref }) => {
      const { json: method } = await readDocument<Methodology>('methodologies', ref);
      for (const { json: set } of sets) {
        const rate = rateIn(method, set);
        if (rate) rates.set(ref, rate);
      }
    }),
  );
  return rates;
}

/** Null also if the set lacks a factor of the methodology. */
function rateIn(method: Methodology, set: FactorSet): string | null {
  try {
    return rateOf(method, set);
  } catch {
    return null;
  }
}

function Listed({ documents }: { documents: Document[] }): View {
  const { value: rates } = useAnswer(`rates ${documents.map(({ ref }) => ref)}`, () =>
    readRates(documents),
  );
  return html`<ol class="entries">
    ${documents.map(({ ref, title, status, superseded }) => {
      const name = title as Bilingual | null;
      const notes = [
        titleOf(name, ref),
        statusName(status),
        ...(superseded ? [say('已有新版本', 'replaced')] : []),
      ];
      return html`<${Entry}
        link=${to('methodologies', ref)}
        title=${wayOf(ref, name)}
        amount=${rates?.get(ref)}
        below=${notes.join(' · ')}
        isOff=${Boolean(superseded)}
      />`;
    })}
  </ol>`;
}

/** Tells whether a methodology belongs to a scheme of grants, and so calculates no saving. */
function useIsForGrants(): (document: Document | null) => boolean {
  const { value } = useAll<Scheme>('v1/schemes');
  return (document) =>
    Boolean(value?.some(({ scheme, grants }) => grants && scheme === document?.scheme));
}

function Methodologies(): View {
  const { value, check, problem } = useAll<Document>('v1/methodologies');
  const isForGrants = useIsForGrants();
  if (!value) return Instead({ check, problem });
  const documents = value.filter((each) => !isForGrants(each));
  return html`<article>
    <h1>${say('减排量核算方法', 'How savings are calculated')}</h1>
    <p class="soft">
      ${say(
        '每种低碳行为都有公开的方法学，发布后不可修改。点击可试算您的减排量。',
        'Each activity has a public methodology, which cannot change once published. Open one to calculate your own savings.',
      )}
    </p>
    ${documents.length ? html`<${Listed} documents=${documents} />` : html`<${Nothing} />`}
  </article>`;
}

function about(method: Methodology, row: Document | null, isProven: boolean): Fact[] {
  const caps = method.caps.map(({ per, window, records, micrograms }) => {
    const who =
      per === 'account'
        ? say('每个账户', 'per account')
        : say('每个人或每台设备', 'per person or device');
    const when = window === 'day' ? say('每天', 'a day') : say('每月', 'a month');
    const most =
      records === null
        ? `${decimal(micrograms ?? 0, 6, 0)} ${say('克', 'g')}`
        : `${records} ${say('次', 'times')}`;
    return html`<div>${say(`${who}${when}最多 ${most}`, `at most ${most} ${when} ${who}`)}</div>`;
  });
  const proven = isProven ? fromEntry : {};
  return [
    {
      name: say('适用地区', 'Applies in'),
      shown: method.regions.map(regionName).join(say('、', ', ')),
      ...proven,
    },
    { name: say('上限', 'Caps'), shown: caps.length ? caps : say('无', 'none'), ...proven },
    {
      name: say('依据', 'Based on'),
      shown: method.sources.map(
        ({ title, locator }) => html`<div>
          <${Text} of=${title} />
          ${say('，', ', ')}
          <${Text} of=${locator} />
        </div>`,
      ),
      ...proven,
    },
    { name: say('说明', 'Notes'), shown: html`<${Text} of=${method.note} />`, ...proven },
    { name: say('公布时间', 'Published'), shown: row && time(row.time) },
    { name: say('编号', 'Id'), shown: html`<code>${method.methodology}</code>`, ...proven },
  ];
}

/** `12.34 km`, or each input with its name. */
function measured({ inputs: units }: Methodology, { inputs }: VectorRecord): string {
  const nameOf = (input: string, meaning: string): string =>
    namedInWords(input) === input ? translated(meaning) : namedInWords(input);
  return units
    .map(({ input, unit, meaning }) => {
      const amount = amountText(inputs[input] ?? '0', unit);
      return units.length > 1 ? `${nameOf(input, meaning)} ${amount}` : amount;
    })
    .join(say('，', ', '));
}

/** What the records of one account give together: `2 times 12.34 km give 1,152 g`. */
function sentence(method: Methodology, records: VectorRecord[], grams: string): string {
  const each = records.map((record) => measured(method, record));
  const isSame = each.length > 1 && new Set(each).size === 1;
  const what = isSame
    ? say(`${each.length} 次 ${each[0]}`, `${each.length} times ${each[0]}`)
    : each.join(say('，加上 ', ' and '));
  return say(
    `${what}，得 ${count(grams)} 克`,
    `${what} ${each.length > 1 ? 'give' : 'gives'} ${count(grams)} g`,
  );
}

const Examples = (method: Methodology): View => html`<ul>
  ${method.vectors.map(
    ({ vector, records, grams }) => html`<li>
      <${Text} of=${vector} />
      ${say('：', ': ')}
      ${Object.entries(grams)
        .map(([who, amount]) =>
          sentence(
            method,
            records.filter(({ account }) => account === who),
            amount,
          ),
        )
        .join(say('；', '; '))}
    </li>`,
  )}
</ul>`;

function Method({ id }: { id: string }): View {
  const { row, proof, digest } = usePublication('methodologies', id);
  const { value, check, problem } = useDocument<Methodology>('methodologies', id, digest);
  const isForGrants = useIsForGrants()(row);
  if (!value) return Instead({ check, problem });
  const method = value.json;
  const is = digest ? 'checked' : 'told';
  return html`<article>
    <section>
      <h1 data-fact data-mark=${is}>${titleOf(method.title)}</h1>
      <p class="soft">${statusName(method.status)} <${Mark} is=${is} full /></p>
      ${isForGrants
        ? html`<p>${aboutGrants()}</p>`
        : html`<${Calculator} method=${method} isProven=${Boolean(digest)} />`}
    </section>
    ${!isForGrants && html`<section>
      <h2>${say('算例', 'Examples')}</h2>
      <div data-fact data-mark=${is}><${Examples} ...${method} /></div>
    </section>`}
    <section>
      <h2>${say('依据和说明', 'Sources and notes')}</h2>
      <${FactList} facts=${about(method, row, Boolean(digest))} proof=${proof} />
      <details class="opens">
        <summary>${say('签名信息', 'Signatures')}</summary>
        <${Sources} proof=${proof} indexes=${row ? [row.leaf_index] : []} />
      </details>
    </section>
    <section>
      <h2>${say('相关批次', 'Batches that use it')}</h2>
      <${BatchList} filters=${{ methodology: id }} least=${10} />
    </section>
  </article>`;
}

export default function Page({ rest: [ref] }: Place): View {
  return ref ? html`<${Method} id=${ref} />` : html`<${Methodologies} />`;
}
