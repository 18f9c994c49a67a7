// Gate files for the metro's gateway. Neighbouring stations are 10 km apart.
import assert from 'node:assert/strict';
import fs from 'node:fs';
import { city, metro } from './city.mjs';
import { daysAgo, deliver, localTime } from './providing.mjs';

export const dayOf = (ago) => localTime(daysAgo(ago)).slice(0, 10);
export const writeStations = () => fs.writeFileSync(`${metro.folder}/metro-distances.csv`, 'from,to,km\n罗湖,国贸,10\n国贸,老街,10\n老街,晒布,10\n');
export const enters = (me, time, day = dayOf(2)) => `${me.cards.metro},${day} ${time}:00,地铁入站,罗湖`;
export const leaves = (me, time, km, day = dayOf(2)) => `${me.cards.metro},${day} ${time}:00,地铁出站,${{ 10: '国贸', 20: '老街', 30: '晒布' }[km]}`;
export const gateRide = (me, hour, km, day) => [enters(me, `${hour}:00`, day), leaves(me, `${hour}:40`, km, day)];
export const gateFile = (...rows) => `card_no,deal_date,deal_type,station\n${rows.flat().join('\n')}\n`;

export async function readFile(text, name) {
  deliver(text, name);
  assert.deepEqual(await metro.runJobs('rides_inbox'), [], metro.log().slice(-2000));
}

export const lastDelivery = async () => (await metro.ok('/v1/deliveries')).data[0];

/** The rows of the tables of facts that have this person's account. */
export async function factsOf(me) {
  const account = city.isPostgres ? `'\\x${me.account}'` : `x'${me.account}'`;
  return metro.sql(['fact_days', 'fact_days_due', 'delivery_days'].map((table) => `SELECT day FROM ${table} WHERE account = ${account}`).join(' UNION ALL '));
}
