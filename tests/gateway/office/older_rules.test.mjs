// On a ledger with rules 6, gateways ask for the vote that protects the holders of stolen phones.
import assert from 'node:assert/strict';
import { test } from 'node:test';

process.env.TANJI_FOUNDING_RULES = '6';
const { chat, city, until, wallet } = await import('../city.mjs');
const { staffOf } = await import('./office.mjs');

test('an alarm says what rules 7 protect, and ends with the vote', async () => {
  const manager = await staffOf(wallet, 'manager');
  async function isOpen() {
    for (const job of ['votes', 'alarms']) assert.deepEqual(await wallet.runJobs(job), []);
    return (await manager.ok('/v1/cases?source=alarm')).data.some(({ kind }) => kind === 'rules_outdated');
  }
  assert.ok(await isOpen());
  const line = await until(() => chat.of('wallet').find((each) => each.includes('under rules 6')));
  const [, words] = /a stolen phone can wait.* each governor runs: tanji (.*) --key/.exec(line);
  await city.tanji(words, { by: 'all' });
  await until(async () => (await city.advance(1), (await city.get('/v1/ledger')).rules === 7));
  assert.ok(!(await isOpen()));
});
