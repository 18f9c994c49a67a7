// Facts go 90 days after their ride, but a batch can be corrected for 90 days after its issue.
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { city, metro } from './city.mjs';
import { dayOf, enters, factsOf, gateFile, gateRide, lastDelivery, leaves, readFile, writeStations } from './gates.mjs';
import { havePoints, issue, riders } from './providing.mjs';

const restart = () => metro.restart({ rides: { map: 'metro-gates' } });
const days = async (me) => [...new Set((await factsOf(me)).map((row) => row.day))].length;

test('old facts go, and their rides stay as they are until they are corrected', async () => {
  await city.tanji('scheme publish sz-ph --set correction_days=90', { by: 'all' });
  writeStations();
  await restart();
  const all = await riders(4, { days: 5 });
  const [ann, bo, cy, di] = all;
  const [early, edge] = [dayOf(3), dayOf(2)];
  const overnight = (me) => [enters(me, '23:40', early), leaves(me, '00:20', 20, edge)];
  await readFile(gateFile(overnight(ann), overnight(bo), gateRide(cy, 10, 20, early), gateRide(di, 10, 20, early), 'x,soon,地铁出站,罗湖'));
  await issue();
  await havePoints(all, 20, 20, 20, 20);

  await city.advance(88 * 86_400);
  await issue();
  assert.deepEqual(await Promise.all(all.map(days)), [1, 1, 0, 0]);
  await readFile(gateFile(overnight(ann)[1]));
  assert.deepEqual(await issue(), []);
  await havePoints(all, 20, 20, 20, 20);

  await readFile(gateFile(gateRide(cy, 10, 10, early), gateRide(di, 10, 30, early)));
  const wanted = async () => (await metro.sql(`SELECT wanted FROM rides WHERE link IN ('${cy.links.metro}', '${di.links.metro}')`)).map((row) => row.wanted.split(' ')[5]).sort();
  assert.deepEqual(await wanted(), ['10000', '30000']);
  const { delivery } = await lastDelivery();
  await metro.ok(`/v1/deliveries/${delivery}/withdraw`, {});
  assert.deepEqual(await wanted(), ['20000', '20000']);
  await metro.ok(`/v1/deliveries/${delivery}/accept`, {});
  await issue();
  await havePoints(all, 20, 20, 10, 30);

  // A longer period brings no entry back.
  await city.tanji('scheme publish sz-ph --set correction_days=100', { by: 'all' });
  await restart();
  await issue();
  await readFile(gateFile(overnight(bo)[1]));
  await issue();
  await havePoints(all, 20, 20, 10, 30);

  await city.advance(102 * 86_400);
  await issue();
  for (const table of ['rides', 'fact_days', 'fact_days_due', 'deliveries', 'delivery_days', 'delivery_counts', 'delivery_lines']) {
    assert.deepEqual(await metro.sql(`SELECT * FROM ${table}`), [], table);
  }
});
