#!/usr/bin/env node
// The operator's back end tells its users what happens to their accounts. A line here is a push message.
//     notices.mjs KEY.pem MEMBER PLACE_FILE NODE…
import { existsSync, readFileSync, renameSync, writeFileSync } from 'node:fs';
import { setTimeout as sleep } from 'node:timers/promises';
import { keyOf, readGrant } from 'tanji-kit';

const [file, member, placeFile, ...nodes] = process.argv.slice(2);
const pem = readFileSync(file, 'utf8').replace(/-----.*-----/g, '');
const key = keyOf(new Uint8Array(Buffer.from(pem, 'base64').subarray(-32)));
let after = existsSync(placeFile) ? readFileSync(placeFile, 'utf8') : 'now';

async function ask(node) {
  const { ledger } = await (await fetch(`${node}/v1/ledger`, { signal: AbortSignal.timeout(10_000) })).json();
  const grant = readGrant(key, ledger, member, Date.now() + 600_000);
  const headers = { Authorization: `Bearer ${grant}` };
  const wait = after === 'now' ? 0 : 30; // the first answer only says where to begin
  const signal = AbortSignal.timeout((wait + 10) * 1000); // a frozen node says nothing
  const answer = await fetch(`${node}/v1/notices?wait=${wait}&after=${after}`, { headers, signal });
  const page = await answer.json();
  if (!answer.ok) throw new Error(`${page.code}: ${page.detail}`);
  return page;
}

for (let n = 0; ; ) {
  try {
    const { notices, next } = await ask(nodes[n % nodes.length]);
    for (const { id, account, text } of notices) console.log(id, account, text.zh, text.en);
    after = next;
    // Only now: what was not sent comes again, with the same id. The rename keeps a crash from emptying the file.
    writeFileSync(`${placeFile}.new`, next, { flush: true });
    renameSync(`${placeFile}.new`, placeFile);
  } catch (fault) {
    console.error(`${fault}`);
    n += 1; // all nodes tell the same
    await sleep(1000);
  }
}
