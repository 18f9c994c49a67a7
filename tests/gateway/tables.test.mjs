// A provider's table of distances that cannot be read is named by `check` and by the alarm.
import assert from 'node:assert/strict';
import fs from 'node:fs';
import { after, describe, test } from 'node:test';
import { chat, city, metro, until } from './city.mjs';

describe('tables', () => {
  after(() => city.reset());

  test('check and the alarm name a faulty table of distances and its cause', async () => {
    const table = `${metro.folder}/metro-distances.csv`;
    const cause = /metro-distances\.csv, line 3: far is not a distance/;
    fs.writeFileSync(table, 'from,to,km\nA,B,10\nB,C,far\n');
    await metro.restart({ rides: { map: 'metro-gates' } });
    const said = await metro.run('check');
    for (const part of [cause, /not ready for users/]) assert.match(said, part);
    fs.writeFileSync(`${metro.folder}/inbox/.upload`, 'card_no,deal_date,deal_type,station\n880011,2027-06-09 08:00:00,地铁入站,A\n');
    fs.renameSync(`${metro.folder}/inbox/.upload`, `${metro.folder}/inbox/gates.csv`);
    await until(() => chat.of('metro').some((line) => line.includes('"gates.csv"') && cause.test(line)));
    fs.rmSync(`${metro.folder}/inbox/gates.csv`);
    fs.writeFileSync(table, 'from,to,km\nA,B,10\n');
    assert.match(await metro.run('check'), /ready to run/);
  });
});
