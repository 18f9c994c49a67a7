#!/usr/bin/env node
// The story of an account, its points and a shop, told over HTTP through prism, which holds
// requests and replies against openapi.json. What prism would spoil or answer itself (detached
// signatures, uploads, tiles, streams, wrong credentials) goes to the node directly; there, as
// everywhere, the oracle holds the replies.
// With --examples, its requests and replies become the examples of openapi.json.
//     story.mjs PROGRAMS FOLDER [--examples]
import { decide } from './chapter_deciding.mjs';
import { earnPoints } from './chapter_earning.mjs';
import { govern } from './chapter_governing.mjs';
import { readInPublic } from './chapter_public.mjs';
import { goShopping } from './chapter_shopping.mjs';
import { verify } from './receipt.mjs';
import { Stage, contractFile } from './stage.mjs';

// Every command's status and receipt; all of them are certified by now, and verify offline.
async function checkReceipts(stage) {
  const leaf = (await stage.get(`/v1/commands/${stage.applied[0]}`)).json.leaf_index;
  for (const path of [`?from=${leaf}&limit=2`, `/${leaf}`, `/${leaf}/receipt`]) {
    await stage.get(`/v1/leaves${path}`);
  }
  await stage.get(`/v1/leaves/${leaf}/original`, { bearer: stage.alliance.token('verico') });
  for (const id of stage.applied) {
    await stage.get(`/v1/commands/${id}`);
    const path = `/v1/commands/${id}/receipt`;
    const receipt = (await stage.get(`${path}?until=certified&wait=10`)).json;
    try {
      verify(receipt, stage.policy);
    } catch (fault) {
      stage.complaints.add(path, fault.message);
    }
  }
}

// What the wallet's operator tells his users.
async function readNotices(stage) {
  const bearer = stage.alliance.grant('wallet', stage.keys.wallet, ['account']);
  const { next } = (await stage.get('/v1/notices?days=90', { bearer })).json;
  await stage.get(`/v1/notices?limit=5&after=${next}`, { bearer });
  await stage.get(`/v1/accounts/${stage.holder.account}/earned`, { bearer: stage.grant(['history']) });
  const expand = 'earned,receipts,last_batch,newest_line,featured,methodologies,schemes,programmes';
  await stage.get(`/v1/accounts/${stage.holder.account}/home?expand=${expand}&batches_from=2020-01`, { bearer: stage.grant(['account', 'history', 'records']) });
  const direct = { caller: stage.node, bearer };
  await stage.get('/v1/notices', { caller: stage.node, status: 401 });
  await stage.get('/v1/notices?include=earned', { ...direct, status: 403, code: 'forbidden' });
  await stage.get('/v1/notices?after=5.0', { ...direct, status: 400, code: 'query_invalid' });
}

// Pages to the end, the account's own events, and the beginning of a stream.
async function readEvents(stage) {
  let after = '';
  let count = 0;
  for (;;) {
    const page = (await stage.get(`/v1/events?limit=500${after}`)).json;
    count += page.events.length;
    after = `&after=${page.next}`;
    if (page.caught_up) break;
  }
  await stage.get(`/v1/events?wait=1${after}`);
  await stage.get('/v1/events?types=redemption.confirm,checkpoint.certified');
  await stage.get(`/v1/events?account=${stage.holder.account}`, { bearer: stage.grant() });
  const direct = { caller: stage.node };
  await stage.get(`/v1/events?account=${stage.holder.account}`, { ...direct, status: 401 });
  await stage.get('/v1/events?types=nothing', { ...direct, status: 400, code: 'query_invalid' });
  await readNotices(stage);
  const cut = new AbortController();
  const stream = await fetch(`${stage.node.url}/v1/events`, {
    headers: { Accept: 'text/event-stream' },
    signal: cut.signal,
  });
  let told = '';
  for await (const piece of stream.body) {
    told += Buffer.from(piece).toString();
    if (told.split('\nid: ').length > count || told.includes('event: checkpoint.certified')) break;
  }
  cut.abort();
  const ids = told.match(/^id: /gm)?.length ?? 0;
  if (ids < count) {
    stage.complaints.add('GET /v1/events', `a stream told ${ids} events, pages told ${count}`);
  }
}

// The members sign the sums of each 20 seconds, once these are certified.
async function readSignedSums(stage) {
  while ((await fetch(`${stage.node.url}/log/savings`)).status === 404) {
    await new Promise((resolve) => setTimeout(resolve, 500));
  }
  await stage.get('/log/savings');
  await stage.get('/log/savings/2');
}

// Evidence of a fork cannot be had from an honest node, nor an anchor from one without outsiders. neutral.py reads
// inventories, and kit.sh sends groups.
const unseen = new Set([
  ...['getEvidence', 'getAnchor'],
  ...['getInventory', 'coveringRetirements', 'inventoryCode', 'submitGroup'],
  ...['getDeclaration', 'declarationCode'], // tests/end_to_end/declarations
]);

function checkCoverage(stage) {
  for (const [operation, statuses] of stage.oracle.seen) {
    if (!unseen.has(operation) && ![...statuses].some((status) => status < 300)) {
      stage.complaints.add(operation, 'was never done');
    }
  }
}

const stage = await Stage.set(...process.argv.slice(2));
try {
  await readInPublic(stage);
  await earnPoints(stage);
  await goShopping(stage);
  await govern(stage);
  await decide(stage);
  await checkReceipts(stage);
  await readEvents(stage);
  await readSignedSums(stage);
  checkCoverage(stage);
} finally {
  await stage.end();
}
const isClean = stage.complaints.tell('story');
if (isClean && process.argv.includes('--examples')) {
  stage.oracle.examples.write(stage.oracle.contract, contractFile);
}
const { proxy, node, oracle } = stage;
console.log(
  `story: ${isClean ? 'ok' : 'FAILED'}, ${proxy.requests} requests through prism, ` +
    `${node.requests} direct, ${oracle.seen.size} operations, ${oracle.codes.size} codes`,
);
process.exitCode = isClean ? 0 : 1;
