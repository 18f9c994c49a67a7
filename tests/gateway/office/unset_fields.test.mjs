// Requests as generated Java clients write them, with null or [] in each unset field.
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { city, fresh, metro, shop, wallet } from '../city.mjs';
import { freshCard, person, report, ride } from '../people.mjs';
import { refusal, staffOf } from './office.mjs';

process.env.TANJI_UNSET_FIELDS = '1';

const limit = { units: 1, window: 'offer' };
const forCoupons = { stock: 0, pickup: false, quantity_max: 1 };
const pointers = ({ body }) => body.errors?.map(({ pointer }) => pointer) ?? [];
const publish = async (terms) => `/v1/offers/${(await shop.ok('/v1/offers', { offer: `o${fresh().slice(0, 8)}`, title: { zh: '茶' }, price: 10, ...terms })).offer}`;

test('a person signs up, links a card, rides, buys and unlinks', async () => {
  const me = await person({ points: 200 });
  assert.deepEqual((await report('metro', [ride(me.cards.metro, 5000)])).results, ['accepted']);
  const { redemption } = await shop.ok('/v1/redemptions/confirm', { code: (await me.buy()).code });
  assert.equal((await me.ask('/cases', { kind: 'no_goods', order: redemption })).status, 200);
  await shop.ok(`/v1/redemptions/${redemption}/refund`, { points: 50 });
  await metro.ok('/v1/links/end', { link: me.links.metro, withdraw: true });
});

test("another variant's fields may be unset, but not set", async () => {
  const [{ account }, manager] = [await person({ cards: [] }), await staffOf(wallet, 'manager')];
  const campaign = { name: 'June', points: 10, dry_run: true };
  const today = new Date(Date.now() + 8 * 3_600_000).toISOString().slice(0, 10);
  const requests = [
    [wallet, '/v1/claim-codes', { account }, { user: 'somebody' }],
    [metro, '/v1/link-tickets', { meter: freshCard() }, { card: freshCard() }],
    [manager, '/v1/campaigns', { ...campaign, trigger: 'list', entries: [account] }, { budget: 100 }],
    [manager, '/v1/campaigns', { ...campaign, trigger: 'sign-up', budget: 100, first_day: today, last_day: today }, { entries: [account] }],
  ];
  for (const [caller, path, body, other] of requests) {
    const unknown = async (fields) => pointers(await caller.post(path, fields)).filter((pointer) => !(pointer.slice(1) in body));
    assert.deepEqual(await unknown(body), [], path);
    assert.deepEqual(await unknown({ ...body, ...other }), [`/${Object.keys(other)}`], path);
  }
});

test('neither an empty list nor a misspelt null withdraws all coupons', async () => {
  const path = `${await publish(forCoupons)}/codes/withdraw`;
  assert.deepEqual(pointers(await shop.post(path, { codes: [] })), ['/codes']);
  assert.deepEqual(pointers(await shop.post(path, { code: null })), ['/code']);
});

test('a refusal quotes no overlong name', async () => {
  const name = '长'.repeat(5000);
  assert.equal((await shop.post('/v1/jobs', { jobs: [name] })).body.detail, 'this gateway has no job …');
  assert.deepEqual(pointers(await shop.post('/v1/jobs', { ['长'.repeat(400)]: null })), ['/…']);
});

test('only a lone null removes a limit, and data staff cannot', async () => {
  const [path, staff] = [await publish({ ...forCoupons, limit }), await staffOf(shop, 'data')];
  const changeAsStaff = (body) => staff.post(path, body, { 'idempotency-key': fresh() });
  for (const change of [{ price: 9 }, { restock: 1 }]) await shop.ok(path, { ...change, limit: null });
  assert.equal((await changeAsStaff({ price: 8, limit: null })).status, 200);
  assert.equal(refusal(await shop.post(path, { limit: null })), '400 fields_invalid');
  assert.deepEqual((await city.get(path)).limit, limit);

  delete process.env.TANJI_UNSET_FIELDS;
  assert.equal(refusal(await changeAsStaff({ price: 7, limit: null })), '403 role_missing');
  await shop.ok(path, { price: 7, limit: null });
  assert.equal((await city.get(path)).limit, null);
});
