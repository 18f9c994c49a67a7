// What needs all five gateways at once: points of two companies buy one coffee, and the consortium contains
// a stolen gateway.
import assert from 'node:assert/strict';
import { afterEach, describe, test } from 'node:test';
import { city, fresh, gateways, hooks, lacks, launch, metro, policyText, sha256, shop, until, wallet } from './city.mjs';
import { freshCard, person, phone, report, ride, settle, ticketFor } from './people.mjs';
import { csvOf, deliver } from './providing.mjs';
import { members } from './settings.mjs';

/** Restarts a gateway with a new service key, which the test may revoke. */
async function withSpareKey(gateway) {
  const file = `${gateway.folder}/${fresh()}.key`;
  const { id } = await city.addServiceKey(gateway.member, file, members[gateway.member].types);
  await gateway.restart({ key: file });
  return () => city.tanji(`key revoke ${id} --reason stolen`, { by: gateway.member });
}

describe('story', () => {
  afterEach(() => city.reset());

  test("150 points from the metro's file and 150 from a bicycle buy a coffee for 200", async () => {
    await shop.start();
    const li = await person({ cards: ['metro', 'bike'] });
    deliver(csvOf([ride(li.cards.metro, 3213)]));
    assert.deepEqual(await metro.runJobs('rides_inbox'), []);
    await settle('metro');
    assert.equal(await li.points(), 150);
    await assert.rejects(li.buy(), { code: 'insufficient_points' });
    await report('bike', [ride(li.cards.bike, 1575)]);
    await settle('bike');
    assert.equal(await li.points(), 300);

    const purchase = await li.buy();
    const sale = await shop.ok('/v1/redemptions/confirm', { code: purchase.code }, { as: 'sell' });
    assert.deepEqual([sale.offer, sale.points, (await purchase.done()).state, await li.points()], ['shop.coffee', 200, 'confirmed', 100]);
    await until(() => hooks.of('shop', 'sale.created').some(({ data }) => data.redemption === sale.redemption));
    assert.equal((await li.ask()).body.lifetime_grams, 300);

    // Both companies pay the shop, and no other party has learnt a card.
    const { result } = shop.node.seen.findLast(({ answer }) => answer?.command === sale.command).answer;
    assert.deepEqual(result.clearing.map(({ debtor }) => debtor).sort(), ['bike', 'metro']);
    for (const gateway of Object.values(gateways)) {
      const kept = gateway.log() + (await gateway.dump());
      for (const card of Object.values(li.cards)) assert.ok(!kept.includes(card), gateway.member);
    }
  });

  test("a person without a phone earns and buys at a counter, within the governors' limit", async () => {
    const [user, card] = [`u${fresh()}`, freshCard()];
    await wallet.ok('/v1/users', { user, policy: sha256(policyText), over_14: true, id_seen: true });
    const ticket = await ticketFor('metro', card);
    const { terms } = await wallet.ok(`/v1/users/${user}/links/preview`, { ticket });
    await wallet.ok(`/v1/users/${user}/links`, { ticket, terms, paper: sha256('form 17') });
    await report('metro', [ride(card, 12_000)]);
    await settle('metro');
    const reserve = () => wallet.post('/v1/redemptions', { user, offer: 'shop.coffee', order: 'counter 3' });
    const limit = (points) => {
      const body = { member: 'wallet', per_account: { points, grams: null }, in_all: { points: '10000000', grams: '150000000' } };
      return city.apply('role.limit', body, ['registry', ...Object.keys(gateways)].map(city.key));
    };
    await limit('300');
    try {
      assert.equal((await shop.ok('/v1/redemptions/confirm', { code: (await reserve()).body.code })).state, 'confirmed');
      assert.equal((await reserve()).body.code, 'custodian_limit_reached');
    } finally {
      await limit(null);
    }
  });

  test("a phone's owner buys while the operator's gateway is down, and no API key spends their points", async () => {
    const user = `u${fresh()}`;
    await wallet.ok('/v1/users', { user, policy: sha256(policyText), over_14: true, id_seen: true });
    const { code } = await wallet.ok('/v1/claim-codes', { user });
    const wang = await phone();
    await wang.logIn();
    const { account, evidence } = (await wang.ask('/claim', { code })).body;
    await wang.wallet.recover(account, evidence, (envelope) => wang.cosign(envelope, { claim: code, policy: sha256(policyText), over_14: true }));
    await wang.link('metro');
    await report('metro', [ride(wang.cards.metro, 12_000)]);
    await settle('metro');
    const taken = await wallet.post('/v1/redemptions', { user, offer: 'shop.coffee', order: 'not asked for' });
    assert.deepEqual([taken.status >= 400 && taken.status < 500, await wang.points()], [true, 560], taken.text);
    await wallet.stop();
    assert.equal((await shop.ok('/v1/redemptions/confirm', { code: (await wang.buy()).code })).points, 200);
  });

  test("a gateway sells and sends webhooks under its systemd unit's limits", { skip: lacks('systemd-analyze', 'seccomp') }, async () => {
    const buyer = await person({ cards: [], points: 200 });
    await shop.start();
    await shop.stop();
    const words = [`${city.root}/docs/systemd/tanji-gateway.service`, city.gatewayProgram, 'run', '-c', 'gateway.toml'];
    const env = { ...city.env, LSAN_OPTIONS: 'detect_leaks=0' }; // the unit forbids ptrace, which that check needs
    const service = launch(`${city.root}/tests/end_to_end/under_unit.py`, words, { cwd: shop.folder, env });
    try {
      await until(() => service.output.includes('listening on') || service.exitCode !== null);
      const { redemption } = await shop.ok('/v1/redemptions/confirm', { code: (await buyer.buy()).code }, { instance: 0 });
      await until(() => hooks.of('shop').some(({ data }) => data.redemption === redemption));
    } finally {
      service.kill();
      assert.equal(await service.ended, 0, service.output);
    }
  });

  test("a shop's revoked key refunds nothing, and a new key takes over", async () => {
    const buyer = await person({ cards: [], points: 200 });
    const revoke = await withSpareKey(shop);
    const sale = await shop.ok('/v1/redemptions/confirm', { code: (await buyer.buy()).code });
    await revoke();
    const [leaves, key] = [await city.leaves(), { idempotencyKey: fresh() }];
    const refund = () => shop.post(`/v1/redemptions/${sale.redemption}/refund`, { points: 10 }, key);
    assert.ok((await refund()).status >= 400);
    assert.equal(await city.leaves(), leaves);
    await shop.restart();
    assert.equal((await refund()).body.points, 10);
  });

  test("a recovery ends with the operator's revoked key", async () => {
    const owner = await person({ cards: [] });
    const revoke = await withSpareKey(wallet);
    const thief = await phone();
    const { account, evidence } = (await thief.logIn(owner.openid)).body;
    await thief.wallet.recover(account, evidence, thief.cosign);
    assert.equal((await owner.wallet.home()).warnings.length, 1);
    await revoke();
    assert.equal((await owner.wallet.home()).warnings.length, 0);
  });
});
