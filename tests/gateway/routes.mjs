// Every route of the gateway's specification has succeeded in some test. ctest runs this after the test files, each of
// which has written its routes to the file TANJI_ROUTES (specification.mjs). And every route that writes has a row in
// repeat_table.mjs.
//
//     node routes.mjs FILE…
import assert from 'node:assert/strict';
import fs from 'node:fs';
import { repeatTable } from './repeat_table.mjs';

const { paths } = JSON.parse(fs.readFileSync(new URL('../../tools/gateway/openapi.json', import.meta.url), 'utf8'));
const routes = Object.values(paths).flatMap(Object.values).map((each) => each.operationId).filter(Boolean);
const writing = Object.values(paths).flatMap(({ get, ...others }) => Object.values(others)).map((each) => each.operationId);
assert.deepEqual(Object.keys(repeatTable).sort(), writing.filter(Boolean).sort(), 'repeat_table.mjs needs a row for each route that writes');
const files = process.argv.slice(2).filter((file) => fs.existsSync(file));
const succeeded = new Set(files.flatMap((file) => JSON.parse(fs.readFileSync(file, 'utf8'))));
// The demo's test has the first, and only a browser gets the page.
const elsewhere = ['enterDemo', 'getOfficePage'];
assert.deepEqual(routes.filter((id) => !succeeded.has(id) && !elsewhere.includes(id)), [], 'no test has succeeded with these routes');
console.log(`${succeeded.size} of ${routes.length} routes succeeded in ${files.length} test files`);
