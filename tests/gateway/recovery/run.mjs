// Runs test files of this folder in one process and on one city, or one script (tests/end_to_end/gateway_recovery.sh).
import { isPostgres, stopAll } from '../machine.mjs';

const names = process.argv.slice(2);

if (names[0].endsWith('.mjs')) {
  await import(`./${names[0]}`);
  await stopAll();
  process.exit();
}

const { after, describe } = await import('node:test');
describe(`recovery on ${isPostgres ? 'PostgreSQL' : 'SQLite'}: ${names.join(', ')}`, async () => {
  after(stopAll);
  for (const name of names) await import(`./${name}.test.mjs`);
});
