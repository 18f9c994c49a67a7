#!/usr/bin/env node
// The pages' rule for paused offers, on the cases that the C++ rule passes too.
//
//     node test/offer_pauses.mjs FOLDER
import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import process from 'node:process';
import { URL } from 'node:url';
import { loadParts } from './parts.mjs';

const { openingFor, pauseOf } = await loadParts("export * from './src/parts/offer_pause.ts';", join(process.argv[2], 'offer_pause.mjs'));
for (const line of readFileSync(new URL('../../../tests/gateway_tables/offer_pauses.txt', import.meta.url), 'utf8').match(/^\d.*/gm)) {
  const [now, opens_at, closes_at, pause, end, opening] = line.split(/ +/).map((word) => Number(word) || word);
  assert.equal(pauseOf({ opens_at, closes_at }, now), pause, line);
  assert.equal(openingFor(end, { opens_at, closes_at }, now), opening, line);
  assert.equal(pauseOf({ opens_at: opening, closes_at: end }, now), pause, line);
}
