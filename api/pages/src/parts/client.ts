// Asks the node that serves the page. On a bad line, a question without an answer is asked again soon.
import { type Refusal, connect } from '../../../js/src/client.js';
import { overFetch } from '../../../js/src/transport.js';
import { Refused, nodeAddress } from '../node.js';
import { say } from '../text.js';
import { reasonText } from './refusals.js';

const answerWithinMs = 8_000;
const patienceMs = 10_000;

const request = overFetch((url, options) =>
  fetch(url, { ...options, cache: 'no-store', signal: AbortSignal.timeout(answerWithinMs) }),
);

export const clientOf = (url: string): ReturnType<typeof connect> =>
  connect([url.replace(/\/$/, '')], request, patienceMs);
export const client = clientOf(nodeAddress());

/** Reads an answer. A refusal is thrown in the form that the views know. */
export async function read<T>(path: string, headers = {}, node = client): Promise<T> {
  try {
    return await node.call<T>(path, headers);
  } catch (fault) {
    const { problem } = fault as Refusal;
    const { status = 0, code = 'no_answer' } = problem;
    const detail =
      code === 'pruned'
        ? say('所选时段有明细已超出保留期，无法完整列出。', reasonText(problem))
        : reasonText(problem);
    throw new Refused({ status, code, detail });
  }
}
