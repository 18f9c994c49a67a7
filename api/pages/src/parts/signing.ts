// Shows a command in words before it is signed, and sends it.
import type { Refusal } from '../../../js/src/client.js';
import type { Outcome } from '../../../js/src/contract.js';
import { pinned } from '../proof/first_use.js';
import { requireApplied } from '../proof/outcome.js';
import { say } from '../text.js';
import { type View, html, useEffect, useState } from '../view.js';
import { client } from './client.js';
import { useWork } from './work.js';

const json = { 'Content-Type': 'application/json' };

/**
 * Sends a signed command. A refusal would stay public for ever, so the node tries the command out first. The same
 * bytes again do nothing twice.
 */
export async function sendSigned(envelope: string): Promise<Outcome> {
  await client.call('/v1/commands?dry_run=true', json, envelope);
  return client
    .call<Outcome>('/v1/commands?until=certified&wait=5', json, envelope)
    .catch((fault: Refusal) => {
      if (!fault.problem.retryable) throw fault;
      throw new Error(
        say(
          '请求超时，操作可能已生效。请再次点击“签署并提交”，不会重复执行。',
          'The request timed out, and may have succeeded. Choose “Sign and submit” again: nothing is done twice.',
        ),
      );
    });
}

/** Also requires the receipt that proves that the ledger applied the command. */
export async function sendProven(envelope: string): Promise<void> {
  await pinned(); // nothing is sent whose receipt could not be verified
  await requireApplied(envelope, await sendSigned(envelope));
}

interface Signing {
  says: string[];
  /** What is signed, word for word. */
  text: string;
  sign: () => Promise<unknown>;
  /** Of the button, if signing alone does not put it into effect. */
  label?: string;
  done: () => void;
  back: () => void;
}

export function Signing({
  says,
  text,
  sign,
  done,
  back,
  label = say('签署并提交', 'Sign and submit'),
}: Signing): View {
  const { isBusy, run, fault } = useWork();
  const [place, setPlace] = useState<HTMLElement | null>(null);
  useEffect(() => place?.focus(), [place]); // the keyboard was in the form
  const [first, ...rest] = says;
  const start = (): void =>
    run(async () => {
      await sign();
      done();
    });
  return html`<div
    class="preview"
    role="group"
    tabindex="-1"
    ref=${setPlace}
    aria-label=${say('请核对', 'Before you sign')}
  >
    <p class="big">${first}</p>
    ${rest.map((sentence) => html`<p>${sentence}</p>`)}
    <p class="buttons">
      <button class="primary" data-sign disabled=${isBusy} onClick=${start}>
        ${isBusy ? say('正在发送…', 'Sending…') : label}
      </button>
      <button class="quiet" disabled=${isBusy} onClick=${back}>${say('返回修改', 'Back')}</button>
    </p>
    ${fault}
    <details>
      <summary>${say('查看原文', 'View the raw command')}</summary>
      <pre>${JSON.stringify(JSON.parse(text), null, 1)}</pre>
    </details>
  </div>`;
}
