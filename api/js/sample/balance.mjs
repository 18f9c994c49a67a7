#!/usr/bin/env node
// Shows a balance. The first time, it opens an account.
//     balance.mjs NODE POLICY WALLET_FILE BACKEND
import { randomBytes } from 'node:crypto';
import { existsSync, readFileSync, renameSync, writeFileSync } from 'node:fs';
import { open, overFetch } from 'tanji-kit';

const [node, policy, file, backend] = process.argv.slice(2);
const wallet = await open({
  nodes: [node],
  policy: readFileSync(policy, 'utf8'),
  request: overFetch(fetch),
  random: randomBytes,
  store: {
    get: () => (existsSync(file) ? readFileSync(file, 'utf8') : null),
    // The text contains the private key, so a crash must not leave half a file.
    set: (text) => {
      writeFileSync(`${file}.new`, text, { mode: 0o600, flush: true });
      renameSync(`${file}.new`, file);
    },
  },
});
if (!wallet.account()) {
  await wallet.create(async (body) => (await fetch(backend, { method: 'POST', body })).text());
}
const { points, grams } = await wallet.home();
for (const { title, available } of points) console.log(`${title.zh}: ${available}`);
console.log(`${grams} g`);
