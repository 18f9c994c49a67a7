// Commands that pass their dry run and are then refused use up no daily limit that others share.
import assert from 'node:assert/strict';
import { afterEach, describe, test } from 'node:test';
import { base64, city, fresh, policyText, sha256, shop, wallet } from './city.mjs';
import { people, person, phone } from './people.mjs';

const accepted = { policy: sha256(policyText), over_14: true };

async function used(gateway, pattern) {
  const rows = await gateway.sql(`SELECT n FROM counters WHERE name LIKE '${pattern}'`);
  return rows.reduce((sum, { n }) => sum + Number(n), 0);
}

/** As when concurrent requests make their dry runs before the first command is applied. */
function passDryRuns(gateway) {
  gateway.node.intercept = (asked, forward) => (asked.path.includes('dry_run') ? { status: 200, body: {} } : forward());
}

describe('daily limits', () => {
  afterEach(() => city.reset());

  test('recoveries and freezes count accounts, and an account has its own limit', async () => {
    const [owner, other] = await people(2, { cards: [] });
    async function reportLost(me) {
      const { key } = await phone();
      const { account, evidence } = (await me.logIn()).body;
      const envelope = city.command('account.recover', { account, keys: [base64(key.publicKey)], evidence }, key);
      return (await me.ask('/cosign', { envelope, lost: true })).body.code;
    }
    const shared = async () => [await used(wallet, 'recoveries'), await used(wallet, 'freezes')];
    const before = await shared();
    passDryRuns(wallet);
    for (let phones = 0; phones < 3; ++phones) assert.equal(await reportLost(owner), undefined);
    assert.deepEqual(await shared(), before.map((n) => n + 1));

    await wallet.sql("UPDATE counters SET n = 100 WHERE name LIKE 'own_recoveries:%' AND n = 3");
    assert.deepEqual([await reportLost(owner), await reportLost(other)], ['daily_limit_reached', undefined]);
    assert.deepEqual(await shared(), before.map((n) => n + 2));
  });

  test('a refused opening counts neither for the city nor for its address', async () => {
    await wallet.restart({ wallet: { login: { phone: false } } }); // a sign-up with a number does not count for its address
    const [owner, me] = [await person({ cards: [] }), await phone()];
    await me.logIn();
    async function open(account) {
      const envelope = city.command('account.open', { account, kind: 'user', keys: [base64(me.key.publicKey)], owner: null }, me.key);
      return (await me.ask('/cosign', { envelope, ...accepted })).body.code;
    }
    const shared = async () => [await used(wallet, 'signups'), await used(wallet, 'signups_of_address:%')];
    const before = await shared();
    passDryRuns(wallet);
    assert.equal(await open(owner.account), 'account_exists');
    assert.deepEqual(await shared(), before);
    assert.equal(await open(fresh()), undefined);
    assert.deepEqual(await shared(), before.map((n) => n + 1));
  });

  test("refused refunds and reservations leave the API key's points", async () => {
    const buyer = await person({ cards: [], points: 200 });
    const { redemption } = await shop.ok('/v1/redemptions/confirm', { code: (await buyer.buy()).code });
    const { user } = await wallet.ok('/v1/users', { user: fresh(), ...accepted, id_seen: true });
    const charged = async () => [await used(shop, 'points:all'), await used(wallet, 'points:all')];
    const before = await charged();
    for (const gateway of [shop, wallet]) passDryRuns(gateway);
    const refund = () => shop.post(`/v1/redemptions/${redemption}/refund`, { points: 150, units: 0 });
    const replies = [await refund(), await refund(), await wallet.post('/v1/redemptions', { user, offer: 'shop.coffee', order: 'one' })];
    assert.deepEqual(replies.map(({ status }) => status), [200, 409, 409], replies.map(({ text }) => text).join());
    assert.deepEqual(await charged(), [before[0] + 150, before[1]]);
  });
});
