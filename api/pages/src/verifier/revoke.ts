// Takes back what was issued for a batch, or for some of its records. It shows in words what will happen, and signs
// only after somebody has typed how many records that is.
import { countOf } from '../activities.js';
import { daysOf } from '../parts/batch_words.js';
import { type Proof, useProof } from '../parts/facts.js';
import { useMembers } from '../parts/names.js';
import { reasonText } from '../parts/taken_back.js';
import { useWork } from '../parts/work.js';
import { count, massText, say, titleOf } from '../text.js';
import { type View, html, useEffect, useState } from '../view.js';
import { countingIn, numberCounting } from './chosen.js';
import type { Review } from './review.js';
import { RevokeForm, Rides, type Tried, gramsOf } from './revoke_form.js';
import type { Verifier } from './session.js';

interface Revoking {
  verifier: Verifier;
  review: Review;
}

/** What the accounts lose, and what the provider owes. Under rules 3 the ledger may say it only later. */
function effectOf(tried: Tried, provider: string): string[] {
  const { reversed, points_revoked: points, owed } = tried.result;
  const taken =
    reversed === undefined
      ? say(`这些记录一共 ${gramsOf(tried)}。`, `These records gave ${gramsOf(tried)} in all.`)
      : say(
          `从持有人和缓冲储备中扣回 ${massText(reversed)}${points && points !== '0' ? ` 和 ${count(points)} 积分` : ''}。`,
          `${massText(reversed)}${points && points !== '0' ? ` and ${count(points)} points` : ''} are taken from holders and the buffer.`,
        );
  const debt =
    owed && owed !== '0'
      ? say(
          `持有人已经用掉了一部分，因此${provider}欠 ${massText(owed)}。`,
          `Holders have spent some of it, so ${provider} then owes ${massText(owed)}.`,
        )
      : '';
  return [taken, debt].filter(Boolean);
}

function Preview({
  verifier,
  review,
  tried,
  done,
  back,
}: Revoking & { tried: Tried; done: (text: string) => void; back: () => void }): View {
  const { isBusy, run, fault } = useWork();
  const [typed, setTyped] = useState('');
  const [place, setPlace] = useState<HTMLElement | null>(null);
  useEffect(() => place?.focus(), [place]); // the keyboard was in the form
  const { batch, method } = review;
  const { command, records, number, isAll, reason, isFree } = tried;
  const provider = titleOf(useMembers().get(batch.provider), batch.provider);
  const what = countOf(batch.methodology, number);
  const sign = (): void =>
    run(async () => {
      const { result } = await verifier.send<'activity.revoke'>(verifier.sign(command));
      done(
        [
          say(`已撤销 ${what}。`, `Revoked: ${what}.`),
          ...effectOf({ ...tried, result }, provider),
        ].join(say('', ' ')),
      );
    });
  return html`<div
    class="preview danger"
    role="group"
    tabindex="-1"
    ref=${setPlace}
    aria-label=${say('将要撤销的内容', 'Revocation summary')}
  >
    <h3>
      ${isAll
        ? say(`撤销整批：${what}`, `Revoke the whole batch: ${what}`)
        : say(`撤销 ${what}`, `Revoke ${what}`)}
    </h3>
    <p>${titleOf(method.title)} · ${daysOf(batch)} · ${provider}</p>
    <${Rides} review=${review} records=${records} />
    ${effectOf(tried, provider).map((text) => html`<p>${text}</p>`)}
    <p>
      ${say(`公开的理由：${reasonText(reason)}。`, `The public reason: ${reasonText(reason)}.`)}
      ${' '}
      ${isFree
        ? say(
            '更正后的批次可以重新报送这些出行。',
            'A corrected batch can report these rides again.',
          )
        : say('这些出行不能重新报送。', 'Nobody can report these rides again.')}
    </p>
    <p>
      <b>
        ${say('撤销后不能恢复，并永久公开。', 'This cannot be undone, and is permanently public.')}
      </b>
    </p>
    <label>
      ${say(
        `请输入要撤销的条数（${number}）以确认`,
        `To confirm, type how many records that is: ${number}`,
      )}
      ${' '}
      <input
        name="confirm"
        inputmode="numeric"
        autocomplete="off"
        value=${typed}
        onInput=${(event: Event) => setTyped((event.currentTarget as HTMLInputElement).value)}
      />
    </label>
    <details>
      <summary>${say('查看原文', 'View raw text')}</summary>
      <pre>${JSON.stringify(JSON.parse(command.text), null, 1)}</pre>
    </details>
    <p class="buttons">
      <button
        class="primary"
        data-revoke
        onClick=${sign}
        disabled=${isBusy || typed.trim() !== `${number}`}
      >
        ${isBusy ? say('正在发送…', 'Sending…') : say('签署并撤销', 'Sign and revoke')}
      </button>
      <button onClick=${back} disabled=${isBusy}>${say('返回修改', 'Edit')}</button>
    </p>
    ${fault}
  </div>`;
}

/** Closed until somebody wants it, because it is rare. */
function Open({
  proof,
  done,
  ...revoking
}: Revoking & { proof: Proof; done: (text: string) => void }): View {
  const [isOpen, setOpen] = useState(false);
  const [tried, setTried] = useState<Tried | null>(null);
  const counting = countingIn(revoking.review, proof.leaves);
  const end = (text: string): void => {
    setTried(null);
    setOpen(false);
    done(text);
  };
  if (!numberCounting(revoking.review, counting)) return null;
  if (!isOpen) {
    return html`
      <p>
        ${say(
          '签发后发现错误？可以撤销整批，或其中一部分记录。',
          'Found an error after issuance? You can revoke the whole batch, or some of its records.',
        )}
      </p>
      <button data-open-revoke onClick=${() => setOpen(true)}>
        ${say('撤销记录…', 'Revoke records…')}
      </button>
    `;
  }
  // The form stays, so that its fields keep what was chosen.
  return html`<div>
    ${tried && html`<${Preview}
      ...${revoking}
      tried=${tried}
      done=${end}
      back=${() => setTried(null)}
    />`}
    <div hidden=${tried !== null}>
      <${RevokeForm}
        ...${revoking}
        counting=${counting}
        tried=${setTried}
        cancel=${() => setOpen(false)}
      />
    </div>
  </div>`;
}

export function Revoke({ signed, ...revoking }: Revoking & { signed: () => void }): View {
  const {
    verifier,
    review: { batch },
  } = revoking;
  const [result, setResult] = useState('');
  const proof = useProof(batch.leaves);
  const members = useMembers();
  if (batch.state !== 'issued' && batch.state !== 'revoked') return null;
  const done = (text: string): void => {
    setResult(text);
    signed();
  };
  const nameOf = (member: string | null): string =>
    titleOf(members.get(member ?? ''), member ?? '');
  const [own, provider] = [nameOf(batch.verifier), nameOf(batch.provider)];
  const isOwn = batch.verifier === verifier.member;
  return html`<section>
    <h2>${say('撤销', 'Revoke')}</h2>
    ${result && html`<p class="note good" role="status" data-revoked>${result}</p>`}
    ${isOwn && proof.isDone && html`<${Open} ...${revoking} proof=${proof} done=${done} />`}
    ${!isOwn && html`<p>
      ${say(
        `只有${own}、${provider}和登记机构可以撤销本批次。`,
        `Only ${own}, ${provider} and the registrar can revoke this batch.`,
      )}
    </p>`}
  </section>`;
}
