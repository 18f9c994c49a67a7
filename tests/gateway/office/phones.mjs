// People with a phone number that the test knows.
import assert from 'node:assert/strict';
import { randomInt } from 'node:crypto';
import { wallet, weChat } from '../city.mjs';
import { grantPoints, phone } from '../people.mjs';

export const freshNumber = () => `13${randomInt(10_000_000, 100_000_000)}7`;

/** Logs in by WeChat, and shares the number. */
export async function prove(me, number, countryCode) {
  const proof = { login: 'wechat', code: weChat.code(me.openid), phone_code: weChat.phoneCode(me.openid, number, countryCode) };
  const reply = await wallet.post('/v1/logins', proof, { as: null });
  assert.equal(reply.status, 200, reply.text);
  return Object.assign(me, { number, sharesNumber: false, login: reply.body, token: reply.body.token });
}

/** Like `person` of people.mjs, with `number`. */
export async function personWithPhone({ number = freshNumber(), openid, cards = ['metro'], points = 0 } = {}) {
  const me = await prove(Object.assign(await phone(), openid && { openid }), number);
  await me.create().catch((refusal) => assert.fail(`${refusal.message}: ${me.answer?.text}`));
  for (const provider of cards) assert.equal((await me.link(provider)).status, 200);
  if (points) await grantPoints([me.account], points);
  return me;
}
