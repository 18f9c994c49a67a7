// The holder's trips by day, trips that await verification, and one trip with its arithmetic, settlement and proof.
import type { Proof, Ride, RideDay, RideDetail } from '../../../js/src/app.js';
import { type MonthEmissions, rideStatus, rideTexts, usedWh } from '../../../js/src/service.js';
import { AnchorNote } from '../parts/anchor.js';
import { iconFor, picture, pictureFor } from '../parts/icons.js';
import { Waiting, troubleOf } from '../parts/marks.js';
import { useQuestion } from '../parts/question.js';
import { saveProof } from '../parts/save.js';
import { told } from '../parts/work.js';
import { regionName } from '../regions.js';
import { to } from '../route.js';
import { count, decimal, massText, say, time, titleOf } from '../text.js';
import { type View, html, useAnswer, useLast, useState } from '../view.js';
import { localTime } from '../zone.js';
import { plainly, sayPlainly } from './elder.js';
import { WaitingRides, WaitingRow, failedProof } from './home.js';
import {
  Row,
  Screen,
  Sheet,
  aside,
  disc,
  fact,
  figure,
  head,
  more,
  point,
  stacked,
  ticked,
} from './layout.js';
import { Lines } from './lists.js';
import { serviceOf } from './service.js';
import type { Shown } from './session.js';
import { dayName, gramsText, isMeterDay, kwhText, modeName, parts, signedGrams } from './words.js';

const clock = (ms: number): string => localTime(ms).slice(11, 16);

/** A ride is listed under the day on which it ends. */
const startOf = ({ start, day }: Ride): string =>
  localTime(start).startsWith(day) ? clock(start) : time(start);

const statusOf = (ride: Ride): string => plainly(titleOf(rideStatus(ride)));

function usageOf(ride: Ride): string {
  const wh = usedWh(ride);
  return wh === null ? '' : say(`用电 ${kwhText(wh)}`, `${kwhText(wh)} used`);
}

function emissionRow({ title, usage, emittedGrams, savedGrams }: MonthEmissions['rows'][0]): View {
  const [emitted, saved] = [massText(emittedGrams), massText(savedGrams)];
  return html`<${Row}
    title=${titleOf(title)}
    detail=${titleOf(usage)}
    end=${html`
      <b>${say(`排放 ${emitted}`, `${emitted} emitted`)}</b>
      <small>${say(`减排 ${saved}`, `${saved} saved`)}</small>
    `}
  />`;
}

type Loaded = Shown & { days: RideDay[]; hasMore: boolean };

/** The months that belong above `day`. */
function Emitted({ day, days, hasMore, ...shown }: Loaded & { day: string }): View {
  const answer = useAnswer(
    JSON.stringify([days, hasMore]),
    () => told(serviceOf(shown).emissions(days, hasMore)),
    shown.version,
  );
  const months = useLast(day, answer.value)?.filter((month) => month.day === day);
  if (!months || answer.problem) return day === days[0]?.day ? troubleOf(answer) : null;
  return months.map(
    (month) => html`<div class="w-aside w-emitted">
      <h2>${titleOf(month.title)}</h2>
      ${month.rows.map(emissionRow)}
      <small>${titleOf(month.coverage)}</small>
    </div>`,
  );
}

export function Rides(shown: Shown): View {
  const { app, overview, version } = shown;
  const row = (ride: Ride): View => html`<${Row}
    data-trip=${ride.mode}
    lead=${disc(iconFor(ride.title))}
    href=${to('wallet', 'ride', ride.batch, `${ride.index}`)}
    title="${modeName(ride)} ${ride.metres === null
      ? ''
      : `${decimal(Math.round(ride.metres / 100), 1, 1)} ${say('公里', 'km')}`}"
    detail=${parts(
      !ride.energy && !isMeterDay(ride) && startOf(ride),
      usageOf(ride),
      statusOf(ride),
    )}
    end=${html`<b>${signedGrams(ride.grams)}</b>`}
  />`;
  const group = ({ day, grams, rides, isComplete }: RideDay): View => html`<div>
    ${head(
      day === overview.today ? say('今天', 'Today') : dayName(day),
      isComplete
        ? html`<small>
            ${sayPlainly(`已核证 ${gramsText(grams)}`, `${gramsText(grams)} verified`)}
          </small>`
        : null,
    )}
    ${rides.map(row)}
  </div>`;
  const groups = (days: RideDay[], hasMore: boolean): View[] =>
    days.map((each, n) => {
      if (days[n - 1]?.day.slice(0, 7) === each.day.slice(0, 7)) return group(each);
      return html`<${Emitted} ...${shown} ...${{ days, hasMore }} day=${each.day} />${group(each)}`;
    });
  return html`
    ${overview.waiting.length > 0 && head(say('尚未到账', 'Not credited yet'))}
    <${WaitingRides} ...${shown} />
    <${Lines}
      name="wallet rides"
      read=${app.rides}
      version=${version}
      rows=${groups}
      empty=${sayPlainly('暂无已核证的记录', 'No verified records yet')}
    />
  `;
}

export function PendingRide(shown: Shown): View {
  const [batch = ''] = shown.rest;
  const answer = useAnswer(
    'pending',
    () => told(serviceOf(shown).pending(batch, dayName)),
    shown.version,
  );
  const pending = useLast('pending', answer.value);
  const waiting = shown.overview.waiting.find((each) => each.batch === batch);
  return html`<${Screen} back="history" heading=${say('记录详情', 'Record')}>
    <div data-pending>
      ${pending
        ? html`
            <h2>${plainly(titleOf(pending.headline))}</h2>
            ${waiting && pending.isWaiting && html`<${WaitingRow}
              waiting=${waiting}
              today=${shown.overview.today}
            />`}
            <div class="w-steps">
              ${pending.steps.map(({ icon, title, text }) =>
                // A title can begin with the provider's name.
                point(icon, titleOf(title).replace(/\S+$/, plainly), plainly(titleOf(text))),
              )}
            </div>
          `
        : (troubleOf(answer) ?? Waiting())}
    </div>
    <div class="w-actions">
      <a class="button quiet" href=${to('wallet', 'history')}>${say('全部明细', 'All activity')}</a>
    </div>
  <//>`;
}

function Arithmetic(ride: RideDetail): View {
  const { arithmetic, explanation, methodology } = ride;
  const { emissions, cap } = rideTexts(ride);
  const term = (value: number, digits: number, unit: string): View => html`<span>
    <b>${value.toLocaleString('en', { maximumFractionDigits: digits })}</b>
    <small>${unit}</small>
  </span>`;
  return html`
    ${head(
      say('怎么算的', 'How it is worked out'),
      more(sayPlainly('方法学来源', 'Source'), to('methodologies', methodology)),
    )}
    ${arithmetic
      ? html`<p class="w-times">
          ${term(arithmetic.km, 3, say('公里', 'km'))}×${term(
            arithmetic.gramsPerKm,
            3,
            say('克/公里', 'g/km'),
          )}=${term(arithmetic.grams, 1, say('克', 'g'))}
        </p>`
      : explanation &&
        html`<dl class="w-sum">
          ${emissions.map(({ title, value }) => fact(titleOf(title), titleOf(value)))}
        </dl>`}
    ${cap && html`<p class="w-aside" data-cap>${plainly(titleOf(cap))}</p>`}
  `;
}

function Settlement(ride: RideDetail): View {
  const { settlement } = rideTexts(ride);
  if (!settlement) return null;
  const { together, figures, buffer } = settlement;
  return html`
    ${head(say('怎么到账的', 'How it was credited'))}
    ${together && html`<small>${titleOf(together)}</small>`}
    <div class="w-ruled" data-settlement>
      ${figures.map(
        ({ title, value, notes }) => html`<${Row}
          title=${titleOf(title)}
          end=${html`<b>+${titleOf(value)}</b>`}
          detail=${notes.length > 0 && stacked(...notes.map((note) => titleOf(note)))}
        />`,
      )}
    </div>
    ${buffer && aside(titleOf(buffer.title), titleOf(buffer.text))}
  `;
}

function ProofSheet({
  ride,
  proof,
  close,
}: {
  ride: RideDetail;
  proof: Proof;
  close: () => void;
}): View {
  const grams = gramsText(ride.grams);
  const { steps, caveat } = rideTexts(ride);
  return html`<${Sheet}
    title=${say(`这 ${grams}，有据可查`, `These ${grams} can be traced`)}
    close=${close}
  >
    <div class="w-steps">
      ${steps.map((step) =>
        point(
          'tick',
          titleOf(step.title),
          parts(step.time ? time(step.time) : '', titleOf(step.text)),
        ),
      )}
    </div>
    <${AnchorNote}
      look="w-aside"
      entry=${Math.max(...proof.verdict.receipts.map(({ index }) => index))}
    />
    ${aside(titleOf(caveat.title), titleOf(caveat.text))}
    <div class="w-actions">
      <a class="button quiet" href=${to('batches', ride.batch)}>
        ${say('查看这一批', 'See the batch')}
      </a>
      <button onClick=${() => saveProof(`trip-${ride.day}-${ride.index}`, proof.file)}>
        ${say('保存凭证', 'Save the proof')}
      </button>
    </div>
  <//>`;
}

function Dispute({ app, ride }: Shown & { ride: RideDetail }): View {
  const { ask, asked } = useQuestion();
  const [isSent, setSent] = useState(false);
  const provider = titleOf(ride.providerName);
  const { dispute } = rideTexts(ride);
  const title = titleOf(dispute.title);
  const question = {
    title,
    text: titleOf(dispute.text),
    button: say('提交反馈', 'Report it'),
    act: () =>
      told(app.dispute(ride))
        .then(() => setSent(true))
        .then(() => ''),
  };
  if (isSent)
    return html`<small role="status" data-disputed>
      ${say(`已反馈给${provider}`, `Reported to ${provider}`)}
    </small>`;
  return html`
    <button class="plain" data-dispute onClick=${() => ask(question)}>${title}</button>
    ${asked}
  `;
}

export function OneRide(shown: Shown): View {
  const [batch = '', index] = shown.rest;
  const answer = useAnswer('ride', () => told(shown.app.ride(batch, Number(index))));
  const [isProofOpen, setProofOpen] = useState(false);
  const [ride, heading] = [answer.value, say('记录详情', 'Record')];
  if (!ride)
    return html`<${Screen} back="history" heading=${heading}>${troubleOf(answer) ?? Waiting()}<//>`;
  const { proof } = ride;
  const sky = html`<div class="w-trip">
    <p>
      ${parts(modeName(ride), say(isMeterDay(ride) ? '当天减排' : '本次减排', 'CO₂ saved'))}
      <b class="w-figure">${figure([count(ride.grams), say('克', 'g')])}</b>
    </p>
    ${picture(pictureFor(ride.title))}
    <small>
      ${parts(
        isMeterDay(ride)
          ? dayName(ride.day)
          : time(ride.start) + (ride.metres === null ? '' : `–${clock(ride.end)}`),
        regionName(ride.region),
        statusOf(ride),
      )}
    </small>
  </div>`;
  const foot = html`
    ${proof?.ok && html`<button class="quiet" data-proof onClick=${() => setProofOpen(true)}>
      ${ticked(sayPlainly('已验真，查看凭证', 'Checked: see the proof'))}
    </button>`}
    ${!proof && html`<small>
      ${say(
        '这条记录未计入或已归档，暂无凭证',
        'No proof: this record does not count, or is archived',
      )}
    </small>`}
    ${ride.canDispute && html`<${Dispute} ...${shown} ride=${ride} />`}
  `;
  return html`<${Screen} back="history" heading=${heading} sky=${sky} foot=${foot}>
    ${proof && !proof.ok && html`<p>${failedProof(proof.reason)}</p>`}
    <${Arithmetic} ...${ride} />
    <div data-advanced><${Settlement} ...${ride} /></div>
    ${isProofOpen && html`<${ProofSheet}
      ride=${ride}
      proof=${proof}
      close=${() => setProofOpen(false)}
    />`}
  <//>`;
}
