// How files reach a provider: patterns, sub-folders, markers, archives and several scenes. What their rows mean is in
// rides.test.mjs.
import assert from 'node:assert/strict';
import { execFileSync } from 'node:child_process';
import { createHash } from 'node:crypto';
import fs from 'node:fs';
import path from 'node:path';
import { afterEach, describe, test } from 'node:test';
import { gzipSync } from 'node:zlib';
import { chat, city, fresh, metro, run, sha256 } from './city.mjs';
import { longRideMs, ride } from './people.mjs';
import { columns, csvOf, daysAgo, deliver, hears, inbox, localTime, newCard, riders, useMap, withKm } from './providing.mjs';

const files = ['*.csv', '*.gz', '*.zip'];
const md5 = (text) => createHash('md5').update(text).digest('hex');
const listed = () => fs.readdirSync(inbox, { recursive: true }).filter((name) => !fs.lstatSync(`${inbox}/${name}`).isDirectory());
const left = () => listed().map((name) => name.replace(/\d{10}-\w{4}-/, '')).sort();
const read = async () => assert.deepEqual(await metro.runJobs('rides_inbox', 'rides_old_files'), [], metro.log().slice(-2000));

function put(all) {
  for (const [name, text] of Object.entries(all)) {
    fs.mkdirSync(path.dirname(`${inbox}/${name}`), { recursive: true });
    deliver(text, name);
  }
}

function zipOf(members) {
  const file = `${city.folder}/${fresh()}.zip`;
  const script = 'import json, sys, zipfile\nwith zipfile.ZipFile(sys.argv[1], "w", 8) as z:\n for n, t in json.load(sys.stdin.buffer).items(): z.writestr(n, t)';
  execFileSync('python3', ['-c', script, file], { input: JSON.stringify(members) });
  return fs.readFileSync(file);
}

async function afterDays(days) {
  await read();
  const [{ value }] = await metro.sql("SELECT value FROM marks WHERE name = 'rides.uploads'");
  await metro.sql(`UPDATE marks SET value = '${value.replace(/ (\d+)/g, (_, since) => ` ${since - days * 86_400}`)}' WHERE name = 'rides.uploads'`);
  await read();
}

/** A row with the numbers of two scenes. It is so short that its two rides do not count as overlapping. */
const inTwoScenes = (me) => ({ ...ride(me.cards.metro, 10_000, daysAgo(1)), trip: 'T1' });

/** Restarts the provider, and links a card. `taken` lists the deliveries since then. */
async function begin(rides) {
  await metro.restart({ rides });
  const [me] = await riders(1);
  await metro.sql('DELETE FROM unmatched_cards'); // other suites link cards of other shapes
  let hours = 0;
  me.trip = (km) => ride(me.cards.metro, km * 1000, daysAgo(2) + hours++ * 3_600_000, longRideMs);
  const [{ last }] = await metro.sql('SELECT COALESCE(MAX(id), 0) AS last FROM deliveries');
  const heard = chat.of('metro').length;
  const since = (what) => metro.sql(`SELECT ${what} FROM deliveries WHERE id > ${last} ORDER BY name, id`);
  cards.push(me.cards.metro);
  return {
    me,
    since,
    csv: (count = 1) => csvOf(Array.from({ length: count }, () => me.trip(10))),
    taken: async () => (await since('name, scene, state')).map((row) => `${row.name} ${row.scene} ${row.state}`.replace('  ', ' ')),
    alarms: () => chat.of('metro').slice(heard).filter((line) => line.includes('⚠')),
  };
}
const cards = [];

describe('inbox', () => {
  afterEach(async () => {
    for (const name of fs.readdirSync(inbox)) fs.rmSync(`${inbox}/${name}`, { recursive: true });
    for (const card of cards.splice(0)) await metro.ok('/v1/links/end', { card, withdraw: true });
    await metro.sql("UPDATE deliveries SET state = 'withdrawn' WHERE state = 'held'");
    await metro.sql("DELETE FROM outbox WHERE id LIKE '% inbox_unread %'"); // it comes once a day for each cause
    await city.reset();
  });

  test('patterns reach into sub-folders but not through links, and what stays for a day is an alarm', async () => {
    const { csv, taken, alarms } = await begin({ files });
    const outside = `${city.folder}/${fresh()}`;
    fs.mkdirSync(outside);
    fs.writeFileSync(`${outside}/1-old.csv`, csv());
    fs.symlinkSync(outside, `${inbox}/unreadable`);
    fs.symlinkSync(`${outside}/1-old.csv`, `${inbox}/link.csv`);
    const waiting = { 'a.csv.upload': csv(), 'b.tmp/b.csv': csv(), 'c.dat': csv(), '.uploads/d.csv': csv() };
    put({ 'line/A.CSV': csv(), 'line/x/a.csv': csv(), ...waiting });
    await afterDays(0.9);
    assert.deepEqual([(await taken()).sort(), alarms()], [['line/A.CSV live', 'line/x/a.csv live'], []]);
    await afterDays(0.1);
    for (const cause of [/symbolic link/, /upload is not finished/, /"c.dat" .* no pattern/]) await hears(cause);
    fs.mkdirSync(`${city.folder}/20200102`);
    for (const each of [`${inbox}/line`, `${city.folder}/20200102`]) fs.utimesSync(each, 0, 0);
    fs.renameSync(`${city.folder}/20200102`, `${inbox}/20200102`);
    await afterDays(6);
    await hears(/unfinished upload "a.csv.upload" did not change/);
    assert.deepEqual(fs.readdirSync(inbox).sort(), ['.uploads', 'b.tmp', 'c.dat', 'line', 'link.csv', 'unreadable']);
    assert.deepEqual([fs.readdirSync(outside), fs.readdirSync(`${inbox}/.uploads`)], [['1-old.csv'], ['d.csv']]);
  });

  test('without patterns every name is read, and sub-folders are only reported', async () => {
    const { csv, taken } = await begin({});
    put({ 'a.dat': csv(), 'renamed.ok': csv(), 'own/a.csv': csv(), 'own/b.tmp': csv(), 'lone.md5': '' });
    await afterDays(7);
    await hears(/"own\/a.csv" has been unread.* sub-folders are read only/);
    assert.deepEqual([await taken(), left()], [['a.dat live', 'renamed.ok live'], ['own/a.csv', 'own/b.tmp']]);
  });

  test('a stamp in the name is the export time, and a date alone is the start of its day', async () => {
    const { csv, since } = await begin({ files: ['a_{YYYY-MM-DD_hhmm}*.csv', '{YYYYMMDD}/*.csv'] });
    const day = localTime(daysAgo(1)).slice(0, 10);
    put({ [`${day.replaceAll('-', '')}/b.csv`]: csv(), [`a_${day}_0830_2.csv`]: csv(), [`a_${day}_2530.csv`]: csv() });
    await read();
    const [midnight, morning] = (await since('as_of')).map((row) => Number(row.as_of));
    const start = Date.parse(`${day}T00:00:00+08:00`);
    assert.equal(Math.round((morning / midnight - 1) * start / 60_000), 8 * 60 + 30);
    assert.deepEqual(left(), [`a_${day}_2530.csv`]);
    for (const wrong of [[], ['*.{csv,tsv}'], ['{YYYYMMDD.csv'], ['{YYYYMMDD}{hh}']]) {
      assert.match((await metro.refusal({ rides: { files: wrong } })).output, /rides.files.* must list patterns/);
    }
  });

  test('checksums and counts go with their file, and hold it if they disagree', async () => {
    const { csv, taken } = await begin({ files, marker: '.ok' });
    const [a, b, c, d] = [csv(2), csv(2), csv(2), csv(2)];
    put({ 'a.csv': a, 'a.csv.md5': `${md5(a)}  a.csv\n`, 'a.sha256': sha256(a).toUpperCase(), 'a.OK': '2\n' });
    put({ 'b.csv': b, 'b.csv.md5': `MD5 (b.csv) = ${md5(a)}\n`, 'b.csv.ok': '' });
    put({ 'c.csv': c, 'c.csv.ok': '记录数：3' });
    put({ 'd.csv.sha256': sha256(d), 'd.csv.ok': '20270601' });
    await read();
    put({ 'd.csv': d.slice(0, -3), 'e.csv': csv() });
    await read();
    assert.deepEqual(await taken(), ['a.csv live', 'b.csv held', 'c.csv held']);
    await hears(/"b.csv": the checksum beside it does not match/);
    await hears(/"c.csv": its marker states 3 rows, but it has 2/);
    fs.appendFileSync(`${inbox}/d.csv`, d.slice(-3));
    await afterDays(1);
    await hears(/"e.csv" .* its marker .ok has not arrived/);
    assert.deepEqual([(await taken()).at(-1), left()], ['d.csv live', ['e.csv']]);
  });

  test('a checksum file agrees or holds its file, and a late one is an alarm', async () => {
    const { csv, taken, alarms } = await begin({ files });
    const forms = {
      openssl: (text) => `SHA2-256(openssl.csv)= ${sha256(text)}\n`,
      certutil: (text) => `SHA256 hash of file:\r\n${sha256(text).replace(/../g, '$& ')}\r\nCertUtil: completed.\r\n`,
      empty: () => '',
      cut: (text) => sha256(text).slice(0, 40),
    };
    const expected = [];
    for (const [name, form] of Object.entries(forms)) {
      const [good, bad] = [csv(), csv()];
      put({ [`${name}.csv`]: good, [`${name}.csv.sha256`]: form(good), [`${name}2.csv`]: bad, [`${name}2.sha256`]: form(good) });
      expected.push(`${name}.csv ${['empty', 'cut'].includes(name) ? 'held' : 'live'}`, `${name}2.csv held`);
    }
    const [a, late] = [csv(), csv()];
    put({ 'x/a.csv': a, 'x/b.csv': csv(), 'x.md5': `${md5(a)}  x/a.csv\n${md5('')}  x/b.csv\n`, 'y.csv': late });
    await read();
    assert.deepEqual((await taken()).sort(), [...expected, 'x/a.csv live', 'x/b.csv held', 'y.csv live'].sort());
    await hears(/"cut.csv": its checksum file is empty, is cut off/);
    put({ 'y.csv.md5': md5(late), 'y.ok': '', 'early.csv.md5': md5(a) });
    await read();
    await hears(/"y.csv.md5" arrived after its file was read/);
    assert.equal(alarms().filter((line) => line.includes('arrived after')).length, 1);
  });

  test('a readme and an empty part of a Spark job are quiet, but an empty job is not', async () => {
    const { csv, taken } = await begin({ files: [...files, '*.txt'] });
    put({ 'a/part-0.csv': csv(), 'a/part-1.csv': '', 'a/_SUCCESS': '', 'b/part-0.csv': '', 'b/_SUCCESS': '', 'README.txt': 'Hello' });
    await read();
    assert.deepEqual([await taken(), left()], [['a/part-0.csv live'], ['unreadable/b/part-0.csv']]);
  });

  test('a folder waits for its own marker', async () => {
    const { csv, taken, alarms } = await begin({ files, marker: '_SUCCESS' });
    put({ 'a/1.csv': csv(), 'a/line/2.csv': csv(), 'b/1.csv': csv(), 'a/_SUCCESS': '' });
    await read();
    assert.deepEqual([await taken(), left(), alarms()], [['a/1.csv live', 'a/line/2.csv live'], ['b/1.csv'], []]);
  });

  test('gzip and the members of a zip are read, unless they are cut off or past a limit', async () => {
    const { csv, taken } = await begin({ files });
    const damaged = zipOf({ 'a.csv': csv(), 'b.csv': csv() });
    damaged[damaged.indexOf('b.csv') + 20] ^= 0x55;
    const [head, row] = csv().split('\n');
    fs.writeFileSync(`${city.folder}/in-tar.csv`, csv());
    const bad = {
      'bomb.gz': Buffer.concat(Array(260).fill(gzipSync(Buffer.alloc(1e6)))),
      'cut.csv.gz': gzipSync(csv()).subarray(0, -4),
      'cut.zip': zipOf({ 'a.csv': csv(), 'b.csv': csv() }).subarray(0, -30),
      'damaged.zip': damaged,
      'joined.zip': Buffer.concat([zipOf({ 'a.csv': csv() }), zipOf({ 'b.csv': csv() })]),
      'many.zip': zipOf(Object.fromEntries(Array.from({ length: 1001 }, (_, n) => [`${n}.csv`, '']))),
      'mixed.zip': zipOf({ 'a.csv': csv(), 'b.txt': 'other,columns\n1,2\n' }),
      'notes.zip': zipOf({ 'readme.txt': 'Hello' }),
      'padded.gz': Buffer.concat([gzipSync(csv()), Buffer.alloc(512), gzipSync(row)]),
      'rows.gz': Buffer.concat([gzipSync(csv()), Buffer.from(row)]),
      'second.gz': Buffer.concat([gzipSync(csv()), Buffer.from([0x1f])]),
      'tar.gz': execFileSync('tar', ['-cz', '-C', city.folder, 'in-tar.csv']),
    };
    put({ ...bad, 'a.csv.gz': Buffer.concat([gzipSync(`${head}\n`), gzipSync(`${row}\n`), Buffer.alloc(9)]), 'one.zip': zipOf({ a: csv() }) });
    put({ 'two.zip': zipOf({ 'a.csv': csv(), 'x/b.csv': csv(2), 'README.txt': 'Hello', 'a.csv.md5': '' }), 'two.ok': 'rows=3' });
    await read();
    assert.deepEqual(await taken(), ['a.csv.gz', 'mixed.zip/a.csv', 'one.zip/a', 'two.zip/a.csv', 'two.zip/x/b.csv'].map((name) => `${name} live`));
    assert.deepEqual(left(), Object.keys(bad).map((name) => `unreadable/${name}`));
    for (const cause of [/"bomb.gz" .* more than 256 MB/, /"cut.csv.gz" .* cut off/, /"many.zip" .* more than 1000 files/]) await hears(cause);
    for (const cause of [/"rows.gz" .* more data follows/, /"joined.zip" .* more data follows/]) await hears(cause);
    await hears(/"mixed.zip" .* "b.txt": there is no column card/);
  });

  test('a small file that would take gigabytes is set aside with an alarm, and the next one is read', async () => {
    const { csv, taken } = await begin({ files: ['*.xlsx', '*.csv'] });
    const heavy = zipOf({
      'xl/workbook.xml': '<workbook><sheets><sheet name="1" r:id="r"/></sheets></workbook>',
      'xl/_rels/workbook.xml.rels': '<Relationships><Relationship Id="r" Target="sheet.xml"/></Relationships>',
      'xl/sharedStrings.xml': `<sst><si><t>${'x'.repeat(8e6)}</t></si></sst>`,
      'xl/sheet.xml': `<worksheet><row>${'<c t="s"><v>0</v></c>'.repeat(250)}</row></worksheet>`,
    });
    put({ 'heavy.xlsx': heavy, 'next.csv': csv() });
    await read();
    assert.deepEqual([await taken(), left()], [['next.csv live'], ['unreadable/heavy.xlsx']]);
    await hears(/"heavy.xlsx" .* reading it takes more than .* the limit for its size/);
  });

  test('names in GBK are readable, cards with letters are masked, and tar and Deflate64 are named', async () => {
    const { csv, taken } = await begin({ files });
    const [rides, note] = ['\xb3\xcb\xb3\xb5', '\xcb\xb5\xc3\xf7']; // 乘车, 说明
    const bytes = (text) => Buffer.from(text, 'latin1');
    const windows = zipOf({ 'RIDE.csv': csv(), 'NOTE.txt': 'daily\n' }).toString('latin1').replaceAll('RIDE', rides).replaceAll('NOTE', note);
    const large = zipOf({ 'a.csv': csv() });
    large[8] = large[large.lastIndexOf('PK\x01\x02') + 10] = 9; // the method
    const tar = execFileSync('tar', ['-czC', metro.folder, '-f-', 'map.toml']);
    put({ 'w.zip': bytes(windows), 'large.zip': large, 'a.tar.gz': tar, 'm-FHDEIHCCB-04a3f2bc.csv': csv(), '.plain': csv() });
    fs.renameSync(`${inbox}/.plain`, Buffer.concat([Buffer.from(inbox), bytes(`/x${rides}.csv`)]));
    await read();
    assert.deepEqual(await taken(), ['m-*********-********.csv live', 'w.zip/乘车.csv live', 'x乘车.csv live']);
    assert.deepEqual(left(), ['unreadable/a.tar.gz', 'unreadable/large.zip']);
    for (const cause of [/"large.zip" .* Deflate64/, /"a.tar.gz" .* without tar/]) await hears(cause);
  });

  test('one row in GBK is read rightly, or waits until the map states its encoding', async () => {
    const { me, since } = await begin({ files });
    const noted = (hex) => Buffer.from(csvOf([{ ...me.trip(10), note: Buffer.from(hex, 'hex').toString('latin1') }], [...columns, 'note']), 'latin1');
    const encodings = async () => (await since('name, encoding')).map(({ name, encoding }) => `${name} ${encoding}`);
    put({ 'clear.csv': noted('c9eedbdacde5bfdab0b6'), 'unclear.csv': noted('b6a9b5a5bac5') }); // 深圳湾口岸, 订单号
    await read();
    assert.deepEqual([await encodings(), left()], [['clear.csv GB18030'], ['unreadable/unclear.csv']]);
    assert.equal((await metro.ok('/v1/deliveries')).data[0].encoding, 'GB18030');
    await hears(/"unclear.csv" .* the encoding is unclear: .* such as GB18030, in the map/);
    await useMap((map) => `encoding = "GBK"\n${map}`, { files });
    await read();
    assert.deepEqual([await encodings(), left()], [['clear.csv GB18030', 'unclear.csv GBK'], []]);
  });

  test('a file and an upload wait while the machine cannot unpack them, and a later correction stands', async () => {
    const [usual, folder] = [city.env.TMPDIR, `${city.folder}/${fresh()}`];
    city.env.TMPDIR = folder;
    const { me, csv, taken } = await begin({ files }).finally(() => (city.env.TMPDIR = usual));
    const [upload, zip] = [`/v1/uploads/${fresh()}`, zipOf({ 'b.csv': csv(), 'readme.txt': 'daily\n' })];
    const finish = () => metro.post(upload, { name: 'b.zip', sha256: sha256(zip) });
    await metro.call('PUT', `${upload}?offset=0`, zip, { headers: { 'content-type': 'application/octet-stream' } });
    const trip = me.trip(10);
    put({ 'a.csv.gz': gzipSync(csvOf([trip])) });
    await read();
    put({ 'c.csv': csvOf([withKm(trip, 20)]) });
    await city.advance(11);
    await read();
    await hears(/"a.csv.gz" waits.*: cannot make a temporary file/);
    assert.deepEqual([(await finish()).body.code, await taken()], ['upload_failed', ['c.csv live']]);
    fs.mkdirSync(folder);
    await city.advance(11);
    await read();
    const [{ wanted }] = await metro.sql(`SELECT wanted FROM rides WHERE link = '${me.links.metro}'`);
    assert.match(wanted, / 20000\b/);
    assert.equal((await finish()).body.detail, null, 'the note is skipped');
    assert.deepEqual([await taken(), fs.readdirSync(folder)], [['a.csv.gz live', 'b.zip/b.csv live', 'c.csv live'], []]);
  });

  test('a file goes to every scene whose columns it has, and a kept one is read again with a new map', async () => {
    const map = fs.readFileSync(`${metro.folder}/map.toml`, 'utf8').replace('SZMC', 'TRAM');
    const useColumn = (name) => fs.writeFileSync(`${metro.folder}/tram.toml`, map.replace('"number"', `"${name}"`));
    useColumn('trip');
    const { me, csv, taken } = await begin({ files, scene: [{ name: 'tram', map: 'tram.toml' }] });
    const names = ['card', 'number', 'trip', 'start', 'end', 'distance_m'];
    put({ 'a.csv': csv(), 'b.csv': csvOf([inTwoScenes(me)], names), 'x/c.csv': csv().replace('number', 'order') });
    put({ 'd.csv': csvOf([ride(newCard(), 10_000)]), 'e.csv': 'other,columns\n1,2\n' });
    await read();
    assert.deepEqual(await taken(), ['a.csv live', 'b.csv live', 'b.csv tram live', 'd.csv live']);
    assert.deepEqual(left(), ['unreadable/d.csv', 'unreadable/e.csv', 'unreadable/x/c.csv']);
    const kept = listed().filter((name) => !name.endsWith('c.csv'));

    fs.writeFileSync(`${metro.folder}/tram.toml`, 'no map');
    await city.advance(11);
    put({ 'ea.csv': csv().replace('number', 'order'), 'f.csv': csv() });
    await read();
    await city.advance(11); // a round may have come before the files
    await read();
    await hears(/"ea.csv" and later files of its scene wait: tram.toml/);
    assert.deepEqual([left()[0], (await taken()).slice(4)], ['ea.csv', ['f.csv live']]);
    await metro.kill();
    put({ 'g.csv': csv() });
    await metro.start();
    await read();
    assert.deepEqual([left()[0], (await taken()).at(-1)], ['ea.csv', 'g.csv live'], 'also after a restart');
    assert.match(await run(city.gatewayProgram, ['check'], { cwd: metro.folder, status: 2 }), /tram.toml/);
    useColumn('order');
    await city.advance(11);
    await read();
    assert.deepEqual([(await taken()).slice(4), listed()], [['ea.csv tram live', 'f.csv live', 'g.csv live', 'x/c.csv tram live'], kept]);
  });

  test('a kept file whose new map comes before its event key is read with that key', async () => {
    const [keys, map] = [`${metro.folder}/keys-${fresh()}`, fs.readFileSync(`${metro.folder}/map.toml`, 'utf8')];
    fs.mkdirSync(keys);
    fs.writeFileSync(`${keys}/unknown.hex`, fresh(), { mode: 0o600 });
    fs.writeFileSync(`${metro.folder}/late.toml`, map);
    const { csv } = await begin({ files, map: 'late.toml', event_keys: keys });
    async function leftAfter(change) {
      change();
      await city.advance(11);
      await read();
      return left();
    }
    assert.deepEqual(await leftAfter(() => put({ 'a.csv': csv().replace('number', 'order') })), ['unreadable/a.csv']);
    assert.deepEqual(await leftAfter(() => fs.writeFileSync(`${metro.folder}/late.toml`, map.replace('"number"', '"order"'))), ['unreadable/a.csv']);
    assert.deepEqual(await leftAfter(() => fs.cpSync(city.eventKeys, keys, { recursive: true })), []);
    assert.deepEqual((await metro.ok('/v1/deliveries')).data[0].balance, { ride: 1 });
  });

  test('a map that never loaded stops only its scene, which gets its files later', async () => {
    fs.writeFileSync(`${metro.folder}/ferry.toml`, 'no map');
    const rides = { files, scene: [{ name: 'ferry', map: 'ferry.toml' }] };
    const { me, csv, taken } = await begin(rides);
    put({ 'a.csv': csvOf([inTwoScenes(me)], [...columns, 'trip']), 'b.csv': csv().replace('number', 'trip') });
    await read();
    await hears(/"b.csv" and later files of its scene wait: ferry.toml.*restart/);
    assert.deepEqual([await taken(), left()], [['a.csv live'], ['b.csv', 'unreadable/a.csv']]);
    assert.ok((await metro.post('/v1/rides', { scene: 'ferry', rides: [me.trip(10)] })).status >= 500);
    assert.match(await run(city.gatewayProgram, ['check'], { cwd: metro.folder, status: 2 }), /ferry.toml/);
    await metro.runJobs('rides_send');
    assert.deepEqual(await metro.sql(`SELECT state FROM rides WHERE link = '${me.links.metro}'`), [{ state: 'sent' }]);

    const map = fs.readFileSync(`${metro.folder}/map.toml`, 'utf8');
    fs.writeFileSync(`${metro.folder}/ferry.toml`, map.replace('SZMC', 'FERRY').replace('"number"', '"trip"'));
    await metro.restart({ rides });
    await read();
    assert.deepEqual(await taken(), ['a.csv live', 'a.csv ferry live', 'b.csv ferry live']);
    assert.equal((await metro.sql("SELECT tag FROM rides WHERE scene = 'ferry'")).length, 2);
    await metro.restart({ rides: { scene: [{ name: 'ferry', map: 'mistyped.toml' }] } });
  });

  test('a kept file that is read again undoes neither a correction nor a withdrawal', async () => {
    const map = fs.readFileSync(`${metro.folder}/map.toml`, 'utf8');
    fs.writeFileSync(`${metro.folder}/other.toml`, map);
    const { me, since, taken } = await begin({ map: 'other.toml' });
    const trip = me.trip(10);
    put({ 'a.csv': csvOf([trip]).replace('card', 'holder') });
    put({ 'b.csv': csvOf([{ ...me.trip(30), holder: me.cards.metro, card: newCard() }], [...columns, 'holder']) });
    await read();
    put({ 'c.csv': csvOf([withKm(trip, 20)]) });
    await read();
    await metro.ok(`/v1/deliveries/${(await since('id'))[0].id}/withdraw`, {});
    fs.writeFileSync(`${metro.folder}/other.toml`, map.replace('"card"', '"holder"'));
    await city.advance(11);
    await read();
    assert.deepEqual([await taken(), left()], [['a.csv live', 'b.csv withdrawn', 'b.csv held', 'c.csv live'], []]);
    const rides = await metro.sql(`SELECT wanted FROM rides WHERE link = '${me.links.metro}'`);
    assert.deepEqual(rides.map((row) => row.wanted.trim().split(' ').at(-1)), ['20000']);
  });
});
