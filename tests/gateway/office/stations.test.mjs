// Staff add stations to the line 罗湖, 国贸, 老街, 晒布, whose neighbours are 10 km apart.
import assert from 'node:assert/strict';
import fs from 'node:fs';
import { after, before, describe, test } from 'node:test';
import { city, metro, verifier } from '../city.mjs';
import { gateFile, gateRide, readFile, writeStations } from '../gates.mjs';
import { havePoints, issue, riders } from '../providing.mjs';
import { look, openOffice, press, skip, textIn } from './browser.mjs';
import { refusal, staffOf } from './office.mjs';

function trip(me, from, to, hour = '08') {
  const [entry, exit] = gateRide(me, hour, 10);
  return [entry.replace('罗湖', from), exit.replace('国贸', to)];
}

describe('new stations', () => {
  let data, manager, scene;
  const station = (name, km = {}) => ({ scene, name, neighbours: Object.entries(km).map(([station, n]) => ({ station, metres: n * 1000 })) });
  const set = async (name, km) => manager.approve(await data.ok('/v1/stations', station(name, km)));
  before(async () => {
    writeStations();
    await verifier.stop();
    await metro.restart({ rides: { map: 'metro-gates' } });
    [data, manager] = [await staffOf(metro, 'data'), await staffOf(metro, 'manager')];
    [{ scene }] = (await data.ok('/v1/stations')).data;
  });
  after(() => city.reset());

  test('waiting rides count after the approval, and no other distance changes', async () => {
    const all = await riders(4);
    const [ann, bo, cy, di] = all;
    await readFile(gateFile(trip(ann, '国贸', '翠竹'), trip(bo, '田贝', '老街'), trip(cy, '翠竹', '田贝'), trip(di, '翠竹', '翠竹')));
    for (const wrong of [station('国贸', { 罗湖: 1 }), station('翠竹', { 田贝: 1 }), station('翠竹', { 晒布: 0 }), station(' ', { 晒布: 1 })]) {
      assert.equal(refusal(await data.post('/v1/stations', wrong)), '400 fields_invalid');
    }
    assert.equal(refusal(await data.post('/v1/stations', { scene: 'ferry', name: '翠竹' })), '404 scene_unknown');
    const asked = await data.ok('/v1/stations', station('翠竹', { 晒布: 10 }));
    await issue();
    await havePoints(all, 0, 0, 0, 0);
    await manager.approve(asked);
    await set('田贝', { 翠竹: 10 });
    await issue();
    await havePoints(all, 30, 30, 10, 0);

    await set('翠竹', { 晒布: 1, 罗湖: 1 });
    fs.appendFileSync(`${metro.folder}/metro-distances.csv`, '罗湖,田贝,20\n'); // the file wins
    await readFile(gateFile(trip(di, '罗湖', '晒布', '10'), trip(cy, '罗湖', '田贝', '10')));
    for (const name of ['翠竹', '田贝']) await set(name);
    assert.deepEqual((await data.ok('/v1/stations')).data[0].added, []);
    await issue();
    await havePoints(all, 30, 30, 30, 30);
  });

  test('data staff propose it beside its rejected rides, also for a table of all pairs', { skip }, async (test) => {
    const rows = Array.from({ length: 13 }, (_, n) => `罗湖,${n}号,10\n`);
    fs.writeFileSync(`${metro.folder}/metro-distances.csv`, `from,to,km\n${rows.join('')}`);
    const all = await riders(1);
    await readFile(gateFile(trip(all[0], '罗湖', '水贝')));
    const window = await openOffice(test, data, '#/deliveries');
    await press(window, 'It is a new station', window.page.locator('.reject', { hasText: '水贝' }));
    await window.page.getByLabel('Neighbour 1').fill('7号');
    await window.page.getByLabel('Distance (metres)').first().fill('10000');
    await look(window, 'station');
    await press(window, 'Request approval');
    const approving = await openOffice(test, manager, await window.page.getAttribute('dialog [role=status] a', 'href'));
    assert.match(await textIn(approving, '[data-preview]'), /水贝.*None.*7号 10,000 m/s);
    await press(approving, 'Approve');
    await issue();
    await havePoints(all, 20);
  });
});
