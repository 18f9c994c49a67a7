// Runs one test file or one script, and then ends the city that it founded (tests/end_to_end/gateway.sh).
//
//     node run.mjs FILE.test.mjs
//     node run.mjs SCRIPT.mjs [ARGUMENT…]
import path from 'node:path';
import { pathToFileURL } from 'node:url';
import { ending, isPostgres, isSanitized, root } from './machine.mjs';

const file = path.resolve(`${root}/tests/gateway`, process.argv[2]);

if (!file.endsWith('.test.mjs')) {
  await import(pathToFileURL(file));
  await ending.stop();
  process.exit();
}

const { after, describe, test } = await import('node:test');
describe(`${path.relative(root, file)} on ${isPostgres ? 'PostgreSQL' : 'SQLite'}${isSanitized ? ', under sanitizers' : ''}`, async () => {
  after(() => ending.stop());
  await import(pathToFileURL(file));
  if (ending.audit) test('the public audit of the ledger passes', ending.audit);
});
