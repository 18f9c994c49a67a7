// One batch: how many people saved something and how much, and what happened until it counted.
import type { Activity } from '../../../js/src/contract.js';
import { countOf, wayOf } from '../activities.js';
import { factsOf } from '../batch/facts.js';
import { Grants } from '../batch/grants.js';
import { type Shown, Sum } from '../batch/sum.js';
import type { FactorSet, Methodology } from '../formula.js';
import { type Signed, gramsLeft, issuedGrams, signedOf } from '../parts/batch_steps.js';
import { daysOf, peopleText } from '../parts/batch_words.js';
import { Formula, useDocument } from '../parts/documents.js';
import {
  Contradiction,
  FactList,
  type Proof,
  Sources,
  doubted,
  standingOf,
  useProof,
} from '../parts/facts.js';
import { Lamps } from '../parts/lamps.js';
import { FailedCheck, Instead, type Standing } from '../parts/marks.js';
import { useMembers } from '../parts/names.js';
import { Objections } from '../parts/related_declarations.js';
import { type Sums, useSums } from '../parts/sums.js';
import { regionName } from '../regions.js';
import { to } from '../route.js';
import { type Bilingual, mass, say, titleOf } from '../text.js';
import { type View, html, useJson } from '../view.js';

const entriesShown = 12;

interface Told {
  batch: Activity;
  /** `Metro`. */
  way: string;
  people: number;
  is: Standing;
}

/** The finding: how many people saved something, where and when, and how much that is. */
function Finding({ batch, way, people, is }: Told): View {
  const place = regionName(batch.header?.region ?? '');
  const where = [way, place, daysOf(batch)].filter(Boolean).join(say('，', ', '));
  if (batch.state === 'submitted') {
    const what = people ? peopleText(people) : countOf(batch.methodology, batch.count);
    return html`<h1 data-fact data-mark=${is}>
      ${say(`${where}：`, `${where}: `)}
      <wbr />
      ${say(`${what}，待核证。`, `${what}. Awaiting verification.`)}
    </h1>`;
  }
  const left = gramsLeft(batch);
  if (left === null) {
    const valid = batch.corrections?.live ?? batch.count;
    const what = people ? peopleText(people) : countOf(batch.methodology, valid);
    return html`<h1 data-fact data-mark=${is}>
      ${say(`${where}：`, `${where}: `)}
      <wbr />
      ${say(`${what}，已核查并入账。`, `${what}, verified and credited.`)}
    </h1>`;
  }
  if (!left && batch.corrected_by?.length) {
    return html`<h1 data-fact data-mark=${is}>
      ${say(`${where}：`, `${where}. `)}
      ${say(
        '这一批已被更正，请以更正后的记录为准。',
        'It was corrected, and the new records count in its place.',
      )}
    </h1>`;
  }
  if (!left) {
    const causes: { [state: string]: string } = {
      revoked: say('已全部撤销。', 'All of it was revoked.'),
      rejected: say('核查未通过。', 'The verifier rejected it.'),
      lapsed: say('逾期未核查。', 'It was not verified in time.'),
    };
    return html`<h1 data-fact data-mark=${is}>
      ${say(`${where}：`, `${where}. `)}
      ${causes[batch.state]} ${say('当前无有效减排量。', 'It has no valid credits.')}
    </h1>`;
  }
  const [figure, unit] = mass(left);
  const who = people ? peopleText(people) : '';
  return html`<h1 class="finding" data-fact data-mark=${is}>
    ${say(`${where}：`, `${where}: `)}
    <wbr />
    ${say(`${who}少排了`, `${who} saved`)}
    <br />
    <b>${figure}<span>${unit}</span></b> ${say('二氧化碳', 'of CO₂')}
  </h1>`;
}

/** Whether it is all that is left. A node could hide a later correction, so only the whole log shows that. */
function wholeOf(
  { books, left: unread, failed, problem }: Sums,
  batch: Activity,
  { revocations, state }: Signed,
): Standing {
  if (!books) return unread || failed || problem ? 'told' : 'waiting';
  const taken = BigInt(books.taken[batch.id] ?? 0);
  const isChanged = batch.id in books.taken;
  if (isChanged && !revocations.length) return 'wrong';
  const isHidden = batch.grams === null || (isChanged && batch.exact !== undefined);
  const left = batch.state === 'revoked' ? 0n : isHidden ? null : BigInt(batch.grams ?? 0) - taken;
  return batch.state === state && gramsLeft(batch) === left ? 'checked' : 'told';
}

const hidden = {
  kind: 'revocation',
  name: '',
  ok: false,
  why: 'the node hides that something of this batch was taken back',
};

function Story({ batch, proof }: { batch: Activity; proof: Proof }): View {
  const members = useMembers();
  const sums = useSums();
  const signed = signedOf(proof.leaves, batch);
  const { methodology_digest: methodDigest, factors_digest: factorsDigest } = signed.header;
  const when = (ref: string): string | null => (proof.isDone ? ref : null);
  const method = useDocument<Methodology>('methodologies', when(batch.methodology), methodDigest);
  const factors = useDocument<FactorSet>('factors', when(batch.factors), factorsDigest);
  const failed = method.check ?? factors.check;
  const facts = factsOf(batch, signed);
  const shown: Shown = {
    ...{ batch, signed, method: method.value?.json ?? null },
    nameOf: (member) => (member ? titleOf(members.get(member), member) : ''),
  };
  const believed = failed ? { ...proof, leaves: [] } : doubted(facts, proof);
  const left = gramsLeft(batch);
  const whole = proof.leaves.length
    ? wholeOf(sums, batch, signed)
    : proof.isDone
      ? 'told'
      : 'waiting';
  const issued = standingOf(issuedGrams(batch, signed, signed.attest && '0'), believed);
  const is = issued === 'checked' ? whole : issued;
  return html`<article>
    <${Contradiction} facts=${facts} proof=${proof} />
    ${failed && html`<${FailedCheck} check=${failed} />`}
    ${proof.failed && html`<${FailedCheck} check=${proof.failed} />`}
    ${whole === 'wrong' && html`<${FailedCheck} check=${hidden} />`}
    <div class="story">
      <div>
        <${Finding}
          batch=${batch}
          way=${wayOf(batch.methodology, shown.method?.title as Bilingual)}
          people=${signed.people}
          is=${is}
        />
        ${left !== null && left > 0n && html`<${Lamps}
          grams=${left}
          region=${batch.header?.region ?? ''}
          is=${is}
        />`}
      </div>
      <${Sum} ...${shown} proof=${believed} whole=${whole} />
    </div>
    ${sums.hint}
    <${Objections} batch=${batch} />
    <section>
      ${shown.method && html`<details class="opens">
        <summary>${say('计算方法', 'How it is calculated')}</summary>
        <${Formula} method=${shown.method} factors=${factors.value?.json ?? null} />
        <p>
          <a href=${to('methodologies', batch.methodology)}>
            ${say('方法学全文及算例', 'Full methodology and examples')}
          </a>
        </p>
      </details>`}
      <details class="opens">
        <summary>${say('详细数据', 'All figures')}</summary>
        <${FactList} facts=${facts} proof=${proof} />
      </details>
      <details class="opens">
        <summary>${say('签名信息', 'Signatures')}</summary>
        <${Sources} proof=${proof} indexes=${batch.leaves.slice(0, entriesShown)} />
      </details>
      <p class="soft">${say('编号', 'ID')} <code>${batch.id}</code></p>
      ${batch.state === 'submitted' && html`<p class="below">
        <a href=${to('verifier', batch.id)}>
          ${say('核查机构：开始核查', 'For verifiers: review this batch')}
        </a>
        <a href=${to('declarations', 'new', 'objection', batch.id)}>
          ${say('提出异议', 'File an objection')}
        </a>
      </p>`}
    </section>
  </article>`;
}

export function Batch({ id }: { id: string }): View {
  const {
    value: batch,
    check,
    problem,
  } = useJson<Activity>(`v1/activities/${encodeURIComponent(id)}`);
  const entries = batch?.leaves.slice(0, entriesShown) ?? [];
  const proof = useProof(entries);
  if (batch?.grants) return html`<${Grants} batch=${batch} proof=${proof} entries=${entries} />`;
  return batch ? html`<${Story} batch=${batch} proof=${proof} />` : Instead({ check, problem });
}
