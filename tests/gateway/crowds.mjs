// Many riders and sales without phones. The operator holds the accounts, and the provider's links are written by SQL.
import { createHmac } from 'node:crypto';
import fs from 'node:fs';
import { city, fresh, metro, sha256 } from './city.mjs';
import { freshCard, grantPoints } from './people.mjs';

async function openAccounts(count) {
  const accounts = Array.from({ length: count }, fresh);
  const open = (account) => city.apply('account.open', { account, kind: 'user', keys: [], owner: null }, city.key('wallet'));
  for (let at = 0; at < count; at += 200) await Promise.all(accounts.slice(at, at + 200).map(open));
  return accounts;
}

/** Each has an `account`, a `card` and a `link` at the metro's gateway. */
export async function crowd(count) {
  const secret = Buffer.from(fs.readFileSync(`${metro.folder}/gateway.secret`, 'utf8'), 'hex');
  const word = (text) => `${'\0'.repeat(7)}${String.fromCharCode(text.length)}${text}`;
  const digest = (card) => createHmac('sha256', secret).update(word('card') + word(card)).digest('hex');
  const all = (await openAccounts(count)).map((account) => ({ account, card: freshCard(), link: fresh() }));
  for (let at = 0; at < count; at += 500) {
    const rows = all.slice(at, at + 500).map((me) => `('${me.link}', 'crowd', '${me.account}', '${digest(me.card)}', '', 0, '', '')`);
    await metro.sql(`INSERT INTO links (id, peer, account, card, hint, since, terms, consent) VALUES ${rows}`);
  }
  return all;
}

/** Returns a function that reserves and confirms one purchase, and waits until both are certified. */
export async function till(sales) {
  const [account] = await openAccounts(1);
  await grantPoints([account], sales);
  const offer = `shop.s${fresh().slice(0, 8)}`;
  const terms = {
    ...{ offer, programme: 'green-points', title: { zh: '糖果', en: 'Sweet' }, price: '1', stock: `${sales}`, limit: null, cooldown_s: 0 },
    ...{ opens_at: Date.now() - 60_000, closes_at: Date.now() + 86_400_000, quantity_max: 1, hold_s_max: 3600, refund_days: 14 },
  };
  await city.apply('offer.publish', { ...terms, terms: sha256('One sweet'), pickup: false }, city.key('shop'), 2);
  return async () => {
    const order = { account, offer, quantity: 1, points: '1', hold_s: 3600, instruction: sha256(''), box: null, pickup: null };
    const { command } = await city.apply('redemption.reserve', order, city.key('wallet'), 2);
    const sale = { redemption: command, points: '1', pickup: null, voucher: null, sealed: null, invoice: null };
    await city.apply('redemption.confirm', sale, city.key('shop'), 2);
  };
}
