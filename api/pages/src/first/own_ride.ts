// What somebody's own ride saves, by the methodology that most people use. It is read after everything else.
import { byWay, wayOf } from '../activities.js';
import type { Methodology } from '../formula.js';
import type { Document } from '../../../js/src/contract.js';
import { readAll } from '../node.js';
import { readDocument } from '../parts/documents.js';
import {
  type DigestOf,
  type Factors,
  micrograms,
  microgramsPerUnit,
  newestFactors,
  provenDigest,
  today,
} from '../parts/estimate.js';
import { Strip, lampsText, oneLampText, scaleFor, windowText, windowsOf } from '../parts/lamps.js';
import type { Power } from '../parts/power.js';
import type { Books } from '../proof/books.js';
import { to } from '../route.js';
import { type Bilingual, count, decimal, massText, say } from '../text.js';
import { amountFrom } from '../units.js';
import { type View, html, useAnswer, useState } from '../view.js';

/** From the sums over the log, if they are there. */
type Documents = Books['documents'] | null;

interface Ride {
  method: Methodology;
  factors: Factors;
  isProven: boolean;
  /** Micrograms that a kilometre saves. */
  perKm: bigint;
}

const usualKm = '12';
const kmMost = 200;
/** There and back on five days a week. */
const ridesPerYear = 520n;
/** Windows of a strip over the whole width, so that a short way has a short one. */
const stripMost = 56;

async function read(document: Document, digestOf: DigestOf): Promise<Ride | null> {
  const { ref } = document;
  const digest = await digestOf(document);
  const { json: method } = await readDocument<Methodology>('methodologies', ref, digest);
  const factors = method.inputs[0]?.unit === 'm' ? await newestFactors(method, digestOf) : null;
  const perKm = factors && microgramsPerUnit(method, factors.set);
  return factors && perKm
    ? { method, factors, perKm, isProven: Boolean(digest) && factors.isProven }
    : null;
}

/** The methodology with which the most was saved of those that count kilometres. */
async function find(ways: string[], documents: Documents): Promise<{ ride: Ride | null }> {
  const digestOf: DigestOf = documents ? async ({ ref }) => documents[ref] ?? '' : provenDigest;
  const data = await readAll<Document>('v1/methodologies');
  const placeOf = ({ ref }: Document): number =>
    ways.includes(ref) ? ways.indexOf(ref) : ways.length;
  const current = data
    .filter(({ superseded }) => !superseded)
    .sort((a, b) => placeOf(a) - placeOf(b));
  for (const each of current) {
    const ride = await read(each, digestOf);
    if (ride) return { ride };
  }
  return { ride: null };
}

const savedBy = ({ method, factors }: Ride, metres: string): bigint =>
  micrograms(method, today(method, { [method.inputs[0]?.input ?? '']: metres }), factors.set);

/** Goes on with what an amount is like, if that is known. */
const linked = (like: string): string => (like ? say('，', '. ') : say('。', '.')) + like;

function Result({ ride, km, power }: { ride: Ride; km: string; power: Power | null }): View {
  const metres = amountFrom(km.normalize('NFKC').replace(',', '.'), 'm');
  const limit = Math.min(kmMost, Number(ride.method.inputs[0]?.max) / 1000);
  if (metres === null || Number(metres) < 1 || Number(metres) > limit * 1000) {
    return html`<p>
      ${say(`请输入 ${limit} 以内的公里数。`, `Enter a number of kilometres, up to ${limit}.`)}
    </p>`;
  }
  const grams = savedBy(ride, metres) / 1_000_000n;
  const yearly = grams * ridesPerYear;
  const scale = scaleFor(yearly, power, 1); // compares a year's rides with a year of lamps
  const lit = windowsOf(yearly, scale);
  return html`
    <p>
      ${say('一次少排', 'One ride saves')} <b>${count(grams)} ${say('克', 'g')}</b>
      ${linked(power ? oneLampText(grams, power) : '')}
    </p>
    <p>
      ${say(
        `每周五天来回，一年 ${massText(yearly)}`,
        `There and back on five days a week, that is ${massText(yearly)} a year`,
      )}
      ${linked(lampsText(yearly, scale))}
    </p>
    ${lit > 0 && html`<div class="lit">
      <${Strip} lit=${lit} longest=${Math.max(lit, stripMost)} />
      <small>${windowText(scale)}</small>
    </div>`}
  `;
}

interface Shown {
  /** Methodologies of the month, the most used first. */
  ways: string[];
  power: Power | null;
  documents: Documents;
}

export function OwnRide({ ways, power, documents }: Shown): View {
  const [km, setKm] = useState(usualKm);
  const { value, check, problem } = useAnswer('own ride', () => find(ways, documents));
  if (!value && !check && !problem) return html`<span class="waiting" hidden></span>`;
  if (!value?.ride) return null;
  const { ride } = value;
  const { methodology, title } = ride.method;
  const perKm = decimal(ride.perKm, 6, 1);
  const how =
    byWay(methodology) ??
    say(wayOf(methodology, title as Bilingual), `of ${wayOf(methodology, title as Bilingual)}`);
  const change = (event: Event): void => setKm((event.currentTarget as HTMLInputElement).value);
  return html`<section class="own-ride">
    <h2 data-fact data-mark=${ride.isProven ? 'checked' : 'told'}>
      ${say(`${how}一公里`, `A kilometre ${how} `)}
      <wbr />
      ${say(`少排 ${perKm} 克`, `saves ${perKm} g`)}
    </h2>
    <label>
      ${say('您的路程', 'Your trip')}
      <input
        inputmode="decimal"
        autocomplete="off"
        maxlength="6"
        value=${km}
        onInput=${change}
      /> ${say('公里', 'km')}
    </label>
    <div role="status"><${Result} ride=${ride} km=${km} power=${power} /></div>
    <small>
      ${say('方法学：', 'Methodology: ')}
      <a href=${to('methodologies', methodology)}>${say(title.zh, title.en)}</a>
    </small>
  </section>`;
}
