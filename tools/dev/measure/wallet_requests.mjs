// Opens a wallet with the SDK, making the calls of the page's home screen, and prints the requests that the SDK sent.
// It fails unless the SDK shows a last ride and verifies the newest month.
//
//     node wallet_requests.mjs SDK_BUNDLE NODE_URL CLOCK_OFFSET_MS STORE_FILE
//
// It prints `opening` and `refresh`, which are lists of requests, the number of `receipts`, the path of the `poll`,
// and the phone's new `store`.
import { randomBytes } from 'node:crypto';
import { readFileSync } from 'node:fs';
import { pathToFileURL } from 'node:url';

const [bundle, node, offsetMs, storeFile] = process.argv.slice(2);
const realNow = Date.now;
Date.now = () => realNow() + Number(offsetMs);
const { open, openApp, overFetch } = await import(pathToFileURL(bundle));

const sent = [];
let receipts = 0;
const { promise: polled, resolve: onPoll } = Promise.withResolvers();

/** A long poll is sent without its wait, and never returns to the SDK. */
async function request(method, url, headers, body) {
  const asked = url.slice(node.length);
  const path = asked.replace(/&wait=\d+/, '');
  const answer = await overFetch(fetch)(method, node + path, headers, body);
  if (answer.status >= 400) return answer;
  sent.push({ path, headers });
  const { expanded } = path.includes('/home?') ? JSON.parse(answer.body) : {};
  receipts += path.includes('/receipt') ? 1 : (expanded?.receipts?.length ?? 0);
  if (path === asked) return answer;
  onPoll(asked);
  return new Promise(() => {});
}

let stored = readFileSync(storeFile, 'utf8');
const store = { get: () => stored, set: (text) => void (stored = text) };
const policy = await (await fetch(`${node}/log/policy`)).text();
const wallet = await open({ nodes: [node], policy, request, random: randomBytes, store });
const app = openApp(wallet);

/** What the page does at first, after each event and once a minute. Up to 0.3.0 it verifies all months. */
async function refresh() {
  await (app.opening?.(undefined, ['receipts', 'last_batch', 'featured']) ?? app.overview());
  await app.unsent();
  const { verification, months: [newest = verification] = [] } = await (app.verifyMonth ?? app.verify)();
  if (newest.state !== 'verified' || !newest.provenGrams) throw new Error(`not verified: ${JSON.stringify(verification)}`);
}

await refresh();
if (!(await (app.lastRides ?? app.rides)()).data.length) throw new Error('the wallet shows no ride');
await app.featured({ storedDetails: true });
wallet.follow(() => {}, { checkpoints: false });
setTimeout(() => {
  throw new Error('the node accepts no long poll');
}, 60_000);
const poll = await polled;
const opening = sent.splice(0);
await refresh();
process.stdout.write(JSON.stringify({ opening, refresh: sent, receipts, poll, store: stored }), () => process.exit(0));
