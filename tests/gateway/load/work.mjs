// What the city does meanwhile. Commuters earn from the metro's files, and volunteers from the operator's grants and
// its check-in. Both queue at two shops. Requests are repeated as the manual says, and any other refusal is a failure.
import assert from 'node:assert/strict';
import { generateKeyPairSync } from 'node:crypto';
import { setTimeout as sleep } from 'node:timers/promises';
import { base64 } from '../machine.mjs';
import { customers, purchases } from './books.mjs';
import { chance, draw, pick } from './dice.mjs';
import { world } from './servers.mjs';

const { DAY, HOUR, dayOf, fresh, now, ok, wallet } = world;
const points = { tenKm: world.coffeePrice, checkIn: 5, tea: 4, cinema: 15 };
const midnight = Date.parse(`${dayOf(now())}T00:00+08:00`);

export const shops = world.gateways.filter(({ member }) => ['cafe', 'books'].includes(member));
/** A customer is at one till at a time, so the balance that was read still holds for the order. */
const queue = [];

// --- earning ---

async function admit(sponsor) {
  // A login code works once, so somebody whose answer was lost gives up, before anything is earned.
  const me = await world.person(sponsor === 'city' ? { card: '' } : {}).catch((error) => console.log(`a sign-up failed: ${error.message}`));
  if (!me) return;
  customers.push(Object.assign(me, { sponsor, earned: 0 }));
  queue.push(me);
  if (sponsor === 'city') await Promise.all([checkIn(me), reward(me)]);
}

/** With a double tap. */
async function checkIn(me) {
  const tap = async () => {
    const reply = await me.ask('/v1/me/check-in', {});
    return reply.status === 401 ? tap() : ok(reply); // the login's answer was lost
  };
  await Promise.all([tap(), tap()]);
  me.earned += points.checkIn;
}

async function reward(me = pick(customers.filter(({ sponsor }) => sponsor === 'city'))) {
  const amount = 100 + draw(200);
  assert.match(`${await world.give(world.grant(me, fresh(), amount, 'other'))}`, /^(accepted|known)$/);
  me.earned += amount;
}

/** Three rides of 20 km stay below a day's cap. */
const rideEnds = [8, 13, 18].flatMap((hour) => Array.from({ length: 14 }, (_, n) => midnight - (n + 1) * DAY + hour * HOUR));
const exported = [];

function newExport() {
  const end = rideEnds[exported.length];
  const commuters = customers.filter(({ sponsor }) => sponsor === 'metro');
  for (const me of commuters) me.earned += points.tenKm;
  exported.push(commuters.map((me, n) => ({ me, ride: world.ride(me, 10, end + 1000 * n) })));
  return exported.at(-1);
}

/** An earlier export again, in which some rides turn out twice as long. */
function revisedExport() {
  const rows = pick(exported);
  for (const { me, ride } of rows.filter((row) => row.ride.distance_m === 10_000 && chance(0.4))) {
    ride.distance_m = 20_000;
    me.earned += points.tenKm;
  }
  return rows;
}

let filesDropped = 0;
async function dropRides() {
  const isRevision = filesDropped++ % 3 === 2 || exported.length === rideEnds.length;
  const rows = isRevision ? revisedExport() : newExport();
  world.drop(`export-${filesDropped}.csv`, rows.map(({ ride }) => ride));
}

// --- spending ---

async function buyTea(customer, shop) {
  const cups = 1 + draw(4);
  const purchase = { customer, shop: shop.member, points: cups * points.tea, refunded: 0 };
  const { id, code } = await customer.reserve(cups, { offer: `${shop.member}.tea`, points: `${purchase.points}` });
  const tills = chance(0.2) ? ['front', 'back'] : ['front'];
  const scans = await Promise.all(tills.map(() => shop.call('/v1/redemptions/confirm', { code })));
  assert.equal(scans.filter(({ status }) => status === 200).length, 1, `one till serves ${id}: ${scans.map(({ text }) => text)}`);
  purchases.push(Object.assign(purchase, { id, servedAt: performance.now() }));
  if (chance(0.3)) {
    const spilt = points.tea * (1 + draw(cups));
    ok(await shop.call(`/v1/redemptions/${id}/refund`, { points: spilt }));
    purchase.refunded = spilt;
  }
}

const boxKey = () => base64(Buffer.from(generateKeyPairSync('x25519').publicKey.export({ format: 'jwk' }).x, 'base64url'));

/** The shop's gateway finds the order and sends a code by itself. */
async function buyCoupon(customer, shop) {
  const { id } = await customer.reserve(1, { offer: `${shop.member}.cinema`, points: `${points.cinema}`, pickup: null, box: boxKey() });
  purchases.push({ id, customer, shop: shop.member, points: points.cinema, refunded: 0, isCoupon: true });
}

async function serveNext(shop) {
  const customer = queue.shift();
  if ((await customer.points()) >= 4 * points.tea) await (chance(0.1) ? buyCoupon : buyTea)(customer, shop);
  queue.push(customer);
}

// --- the day ---

async function stock(shop) {
  ok(await shop.call('/v1/offers', { offer: 'tea', title: { zh: '茶', en: 'Tea' }, price: points.tea, quantity_max: 4, refund_days: 7 }));
  ok(await shop.call('/v1/offers', { offer: 'cinema', title: { zh: '电影票', en: 'Cinema' }, price: points.cinema, stock: 0, pickup: false, quantity_max: 1 }));
  ok(await shop.call('/v1/offers/cinema/codes', { codes: Array.from({ length: 800 }, (_, n) => `${shop.member}-seat-${n}`) }));
}

async function beginCheckIns() {
  const terms = { name: 'Check in', trigger: 'check-in', points: points.checkIn, budget: 50_000, first_day: dayOf(now()), last_day: dayOf(now() + 7 * DAY) };
  const asked = ok(await (await world.hire(wallet, 'finance')).call('/v1/campaigns', terms));
  await (await world.hire(wallet, 'manager')).approve(asked);
}

/** Starts the work. Returns the function that ends it, once every request has its answer. */
export async function beginWork() {
  await Promise.all([...shops.map(stock), beginCheckIns()]);
  for (let n = 0; n < 6; n++) await Promise.all([admit('metro'), admit('city')]);
  let isClosed = false;
  async function every(seconds, act) {
    while (!isClosed) await Promise.all([act(), sleep(1000 * seconds)]);
  }
  const counters = shops.flatMap((shop) => [shop, shop].map(() => every(1, () => serveNext(shop))));
  const all = [...counters, every(10, () => admit(pick(['metro', 'city']))), every(4, reward), every(15, dropRides)];
  return () => {
    isClosed = true;
    return Promise.all(all);
  };
}
