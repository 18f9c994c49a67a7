// What people and shops were told, kept without any amount from a server, and the same facts as the ledger has them.
import { sum } from '../books.mjs';
import { world } from './servers.mjs';

const { addToken, hooks, node, ok, request } = world;
/** In millionths of a yuan. */
const pointValue = 100;

/** Each has `earned` points, all from one `sponsor`, who therefore owes what the person spends. */
export const customers = [];
/** Each has id, customer, shop, points and refunded. A coupon has `isCoupon`. */
export const purchases = [];

const netPoints = (some) => sum(some.map(({ points, refunded }) => points - refunded));
const pairs = () => new Set(purchases.map(({ customer, shop }) => `${customer.sponsor} owes ${shop}`));

/** By the name of each fact. */
export function factsInBooks() {
  const facts = {};
  for (const me of customers) facts[`points of ${me.account}`] = me.earned - netPoints(purchases.filter(({ customer }) => customer === me));
  for (const { id, points, refunded, isCoupon } of purchases) {
    facts[`order ${id}`] = { points, refunded, isDelivered: true };
    if (isCoupon) facts[`orders with the code of ${id}`] = 1;
  }
  for (const pair of pairs()) {
    facts[pair] = pointValue * netPoints(purchases.filter(({ customer, shop }) => pair === `${customer.sponsor} owes ${shop}`));
  }
  return facts;
}

async function ordersOf(me, cursor) {
  const { data, next } = ok(await me.read(`/v1/redemptions?account=${me.account}&limit=100${cursor ? `&cursor=${cursor}` : ''}`));
  return next ? [...data, ...(await ordersOf(me, next))] : data;
}

const tokens = {};
async function debt(sponsor, shop) {
  tokens[shop] ??= await addToken(shop, 'read');
  const headers = { authorization: `Bearer ${tokens[shop]}`, 'tanji-purpose': 'test' };
  const { positions } = ok(await request(`${node}/v1/clearing?programme=city-points&member=${shop}`, { headers }));
  const valueWith = (side) => sum(positions.filter((each) => each[side] === sponsor).map(({ value }) => Number(value)));
  return valueWith('debtor') - valueWith('creditor');
}

/** A coupon is delivered with its code, and a sale with its webhook. */
export async function factsInLedger() {
  const [facts, orders] = [{}, []];
  for (const me of customers) {
    facts[`points of ${me.account}`] = await me.points();
    orders.push(...(await ordersOf(me)));
  }
  const announced = new Set(world.gateways.flatMap(({ member }) => hooks.of(member, 'sale.created')).map(({ data }) => data.redemption));
  for (const { id, confirmed, refunded, voucher } of orders) {
    const isDelivered = voucher ? voucher.release === 'released' : announced.has(id);
    facts[`order ${id}`] = { points: Number(confirmed), refunded: Number(refunded), isDelivered };
    if (voucher) facts[`orders with the code of ${id}`] = orders.filter((each) => each.voucher?.commitment === voucher.commitment).length;
  }
  for (const pair of pairs()) facts[pair] = await debt(...pair.split(' owes '));
  return facts;
}
