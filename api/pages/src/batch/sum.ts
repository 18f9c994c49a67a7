// The sum on the page of a batch: each step says who did what and when. Amounts stand where grams were issued or
// taken back: those of single steps before would tell on single people.
import type { Activity, Member } from '../../../js/src/contract.js';
import { countOf } from '../activities.js';
import type { Methodology } from '../formula.js';
import { type Signed, gramsLeft, issuedGrams } from '../parts/batch_steps.js';
import {
  bufferText,
  checkedText,
  computedText,
  correctedText,
  issuedText,
  publicMass,
  unpublishedText,
} from '../parts/batch_words.js';
import { type Proof, standingOf } from '../parts/facts.js';
import { Mark, type Standing } from '../parts/marks.js';
import { ownerOf } from '../parts/signers.js';
import { to } from '../route.js';
import { type Amount, count, dayName, massText, say } from '../text.js';
import { type View, html, useAll } from '../view.js';
import { dayMs } from '../zone.js';

const gramsText = (grams: Amount): string => `${count(grams)} ${say('克', 'g')}`;

export interface Shown {
  batch: Activity;
  signed: Signed;
  nameOf: (member: string | null) => string;
  method: Methodology | null;
}

interface Step {
  title: string;
  /** Null as long as it has not happened. */
  time: number | null;
  amount?: string;
  is: Standing;
  /** Names of members are beside what is proven: of later members, only the node knows them. */
  children?: View;
}

const Step = ({ title, time, amount = '', is, children }: Step): View => html`<li
  class=${time === null ? 'coming' : ''}
>
  <h2>${title} <small>${time && dayName(time)}</small></h2>
  <b class="amount" data-fact data-mark=${is}>${amount}</b>
  <div>${children}</div>
</li>`;

function Reported({ batch, nameOf }: Shown): View {
  const [who, what] = [nameOf(batch.provider), countOf(batch.methodology, batch.count)];
  const corrects = batch.header?.corrects;
  const link = batch.corrects
    ? say('查看被更正的批次', 'View the corrected batch')
    : say('查看被替换的批次', 'View the replaced batch');
  return html`<p>
    ${say(`${who}报送 ${what}。`, `${who} reported ${what}.`)}
    ${corrects && html` <a href=${to('batches', corrects)}>${link}</a>`}
  </p>`;
}

function Corrections({ batch, signed, nameOf, whole }: Shown & { whole: Standing }): View {
  const { revocations } = signed;
  const members = useAll<Member>('v1/members').value ?? [];
  const hasFigures = batch.exact !== undefined;
  let left = BigInt(batch.grams ?? 0);
  const later = hasFigures
    ? say(
        '为保护隐私，减排量的变化不单独公布，和其他批次合并公布。',
        'For privacy, the change in grams is published only together with other batches.',
      )
    : say(
        '为保护隐私，扣回的数量将与其他撤销、更正合并公布。',
        'For privacy, the amount will be published together with other corrections.',
      );
  return revocations.map((each, i) => {
    const before = left;
    // What could not be taken back from anybody is owed by the provider, and counts no more either.
    left =
      i === revocations.length - 1 && !hasFigures
        ? (gramsLeft(batch) ?? 0n)
        : before - (each.grams ?? 0n);
    const taken = before - left;
    const who = nameOf(ownerOf(each.signers[0] ?? '', members)?.member ?? batch.provider);
    const amount = taken
      ? `−${gramsText(taken)}`
      : each.grams === null
        ? '–'
        : say('无变化', 'no change');
    const is = taken === each.grams ? 'checked' : whole;
    return html`<${Step}
      title=${say('更正', 'Corrected')}
      time=${each.time}
      amount=${amount}
      is=${is}
    >
      <p>
        ${correctedText(batch, each, who)}
        ${each.replacedBy && html` <a href=${to('batches', each.replacedBy)}>
            ${say('查看更正', 'Show the correction')}
          </a>
        `}
      </p>
      ${!taken && each.grams === null && html`<p>${later}</p>`}
    <//>`;
  }) as View;
}

/** When it has to be checked at the latest. Null if the methodology is not known yet. */
const dueAt = ({ submitted_at: at }: Activity, method: Methodology | null): number | null =>
  method && at ? at + method.handling.attest_within_days * dayMs : null;

function Waits({ batch, method }: Shown): View {
  const due = dueAt(batch, method);
  const day = due ? dayName(due) : '';
  return html`
    <${Step} title=${say('核查', 'Verified')} time=${null} amount="–" is="told">
      <p>${day && say(`待核证，截止 ${day}。`, `Pending, due by ${day}.`)}</p>
    <//>
    <${Step} title=${say('发放', 'Issued')} time=${null} amount="–" is="told">
      <p>${say('核查通过后发放。', 'Credits are issued after verification.')}</p>
    <//>
  `;
}

/** All steps below each other. Steps that have not happened are grey, with their last day. */
export function Sum({ proof, whole, ...shown }: Shown & { proof: Proof; whole: Standing }): View {
  const { batch, signed, nameOf, method } = shown;
  const isIssued = batch.grams !== '0';
  const reported = standingOf({ told: batch.count, proven: signed.header.count }, proof);
  const issued = standingOf(issuedGrams(batch, signed, isIssued ? undefined : '0'), proof);
  const counts =
    reported === 'checked' && issued === 'checked' ? whole : proof.isDone ? 'told' : 'waiting';
  const left = gramsLeft(batch);
  // With corrections the column is a subtraction, which rounded figures could break.
  const amountText = signed.revocations.length ? gramsText : massText;
  return html`<ol class="tally">
    <${Step} title=${say('报送', 'Reported')} time=${batch.submitted_at} is=${reported}>
      <${Reported} ...${shown} />
    <//>
    <${Step} title=${say('计算', 'Calculated')} time=${batch.submitted_at} is=${reported}>
      <p>${computedText(batch)}</p>
    <//>
    ${batch.state === 'submitted'
      ? html`<${Waits} ...${shown} />`
      : html`<${Step}
          title=${say('核查', 'Verified')}
          time=${signed.attest?.leaf.time ?? batch.issued_at ?? dueAt(batch, method)}
          is=${signed.attest ? 'checked' : 'told'}
        >
          <p>${checkedText(batch, signed, nameOf(batch.verifier), proof.isDone)}</p>
        <//>`}
    ${isIssued && html`
      <${Step}
        title=${say('发放', 'Issued')}
        time=${batch.issued_at}
        amount=${batch.grams === null ? '–' : amountText(batch.grams)}
        is=${issued}
      >
        <p>${issuedText(signed)} ${bufferText(batch)}</p>
        ${batch.grams === null && html`<p>${unpublishedText(signed)}</p>`}
      <//>
      ${signed.revocations.length > 0 && html`<${Corrections} ...${shown} whole=${whole} />`}
    `}
    <li class="total">
      <h2>${say('当前有效', 'Currently valid')}</h2>
      <b class="amount" data-fact data-mark=${counts}>
        ${left === null ? publicMass(left) : amountText(left)}
      </b>
      <div>
        ${batch.corrections && isIssued && html`<p>
          ${say(
            `${countOf(batch.methodology, batch.corrections.live)}。`,
            `${countOf(batch.methodology, batch.corrections.live)}.`,
          )}
        </p>`}
        <p><${Mark} is=${counts} full /></p>
      </div>
    </li>
  </ol>`;
}
