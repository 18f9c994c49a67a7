// Every row of repeat_table.mjs was tried, unless it is exempt. `tools/test --long repeats` runs this after the suites.
//
//     node repeated_routes.mjs FILE
import assert from 'node:assert/strict';
import fs from 'node:fs';
import { repeatTable } from './repeat_table.mjs';

const tried = new Set(fs.readFileSync(process.argv[2], 'utf8').match(/^\w+/gm));
const untried = Object.keys(repeatTable).filter((route) => !repeatTable[route].exempt && !tried.has(route));
assert.deepEqual(untried, [], 'no suite has repeated these routes');
console.log(`${tried.size} routes take effect once`);
