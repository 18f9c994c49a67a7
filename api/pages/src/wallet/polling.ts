// A browser opens at most six HTTP/1.1 connections to a node, and each long poll holds one. So a hidden tab asks for
// events at intervals instead. It keeps its cursor, and so misses none.
import { within } from '../../../js/src/client.js';
import { fetchDespiteHalt } from '../halt.js';
import { nodeAddress } from '../node.js';

const longPoll = /(\/v1\/events\?.*\bwait=)\d+/;
const hiddenPollMs = 10_000;

/** Ends early when the tab is shown. */
const pause = (): Promise<null> =>
  new Promise((resolve) => {
    const end = (): void => {
      clearTimeout(timer);
      document.removeEventListener('visibilitychange', end);
      resolve(null);
    };
    const timer = setTimeout(end, hiddenPollMs);
    document.addEventListener('visibilitychange', end);
  });

/** Null if the tab was hidden before the answer came. */
async function untilHidden(url: string, options: RequestInit): Promise<Response | null> {
  const controller = new AbortController();
  const abort = (): void => controller.abort();
  document.addEventListener('visibilitychange', abort);
  options.signal?.addEventListener('abort', abort);
  try {
    return await fetch(url, { ...options, signal: controller.signal });
  } catch (fault) {
    if (controller.signal.aborted) return null;
    throw fault;
  } finally {
    document.removeEventListener('visibilitychange', abort);
  }
}

const silenceMs = 4000;

/** A long poll cannot tell a quiet account from a node that hangs. This read also starts the notice of a halt. */
export function isNodeAnswering(): Promise<boolean> {
  const node = nodeAddress();
  const asked = fetchDespiteHalt(node, `${node}v1/schemes`, { cache: 'no-store' }).then((answer) =>
    answer.text().then(() => answer.status < 500),
  );
  return within(
    asked.catch(() => false),
    silenceMs,
    false,
  );
}

/** Like `fetch`, but only a visible tab holds a long poll open. */
export async function fetchSparingly(url: string, options: RequestInit): Promise<Response> {
  if (!longPoll.test(url)) return fetchDespiteHalt(nodeAddress(), url, options);
  const answer = await (document.hidden ? pause() : untilHidden(url, options));
  return (
    answer ??
    fetch(
      url.replace(longPoll, (_, start: string) => `${start}0`),
      options,
    )
  );
}
