// Under rules before 7, the gateway keeps a freeze from running out. Each test builds on those before it.
import assert from 'node:assert/strict';
import { describe, test } from 'node:test';

process.env.TANJI_FOUNDING_RULES = '5';
const { city, sha256, until, wallet } = await import('./city.mjs');
const { people, phone } = await import('./people.mjs');

const dayS = 86_400;
const viewOf = ({ account }) => city.get(`/v1/accounts/${account}`, 'wallet');
const statesOf = (...all) => Promise.all(all.map(async (me) => (await viewOf(me)).state));
const catchUp = async () => assert.deepEqual(await wallet.runJobs('notices', 'reviews'), []);

async function recover(me) {
  const other = await phone();
  await other.logIn(me.openid);
  await other.wallet.recover(me.account, other.login.evidence, (envelope) => other.cosign(envelope));
  return other;
}

describe('a freeze under older rules', () => {
  let robbed;

  test('begins with a dispute, and is renewed unless a thaw or a recovery has ended it', async () => {
    const [frozen, disputed, thawed, recovered] = await people(4, { points: 1000 });
    robbed = frozen;
    for (const me of [frozen, thawed, recovered]) await me.wallet.freeze();
    await recover(disputed);
    await disputed.wallet.object();
    await catchUp();
    assert.deepEqual(await statesOf(disputed), ['frozen']);
    await city.apply('account.thaw', { account: thawed.account, evidence: sha256('passport') }, city.key('wallet'));
    await recover(recovered);
    await catchUp();
    await city.advance(30 * dayS + 60);
    await catchUp();
    assert.deepEqual(await statesOf(frozen, disputed, thawed, recovered), ['frozen', 'frozen', 'open', 'open']);
  });

  test('under rules 6, leaves no moment to spend, and its bridge is no sanction', async () => {
    await city.tanji('rules activate 6', { by: 'all' });
    await until(async () => (await city.advance(1), (await city.get('/v1/ledger')).rules === 6));
    await wallet.restart();
    const { frozen_until: end } = await viewOf(robbed);
    await city.advance(Math.round((end - Date.now()) / 1000) - 1800);
    await catchUp();
    await catchUp(); // reads the notice of the suspension
    const { suspension, links } = (await robbed.ask()).body;
    assert.deepEqual([suspension, links.map(({ reason }) => reason)], [null, [null]]);

    await wallet.stop();
    await city.advance(1800 + 60);
    await assert.rejects(robbed.buy(), { code: 'account_frozen' });
    await wallet.start();
    await catchUp();
    assert.ok((await viewOf(robbed)).frozen_until > end + 29 * dayS * 1000);

    const holder = await recover(robbed);
    await catchUp();
    await city.advance(dayS + 60);
    await catchUp();
    await holder.buy();
  });
});
