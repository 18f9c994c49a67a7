// A founded city lives for 26 months, with an end date on everything that can have one. Each month, Today and the
// doctor list exactly what ends within 30 days. Everything works until its date, and stops after it.
import assert from 'node:assert/strict';
import fs from 'node:fs';
import { after, before, test } from 'node:test';
import { createServer } from 'node:tls';
import { env, root } from '../machine.mjs';
import {
  DAY, HOUR, advance, batches, cafe, certco, chat, csv, dayOf, deliver, folder, found, fresh, hire, memberKey, metro, node, now, ok,
  person, port, read, report, request, ride, run, send, sha256, tanji, taps, until, wallet, write,
} from './world.mjs';

const year = new Date().getUTCFullYear();
/** The start of the nth month after the founding, which is on 10 June. */
const month = (n) => Date.UTC(year, 5 + n) - 8 * HOUR;
const daysTo = (time) => Math.ceil((time - now()) / DAY);
const keyOf = (member) => `${member}/member/${member}.key`;
const decide = (words) => tanji(`${words} --key ${['city', 'metro', 'certco'].map(keyOf).join(' --also-key ')}`);
const get = async (path, token) => ok(await request(node + path, token && { headers: { authorization: `Bearer ${token}` } }));
const succeeds = (attempt) => attempt.then(() => true, () => false);
const said = (member, ...words) => chat.of(member).filter((line) => words.every((word) => line.includes(word)));
const heard = (member, ...words) => until(() => said(member, ...words).length, `${member} hears ${words}`);

const managers = new Map();
const securePort = port();
let me, secure, cityToken;

async function todayAt(gateway, kind) {
  assert.deepEqual(await gateway.jobs(...(gateway === metro ? ['rides_summary'] : []), 'today_peers', 'today_ledger', 'today_deadlines'), []);
  return ok(await managers.get(gateway).call('/v1/today')).items.filter((item) => item.kind === kind);
}

async function newToken(member, days) {
  return /^\S{32,}$/m.exec(await run('tanjid', `token add --member ${member} --scope read --days ${days} --data-dir city/data`))[0];
}

async function publish(kind, pack, change, options = '') {
  const document = JSON.parse(fs.readFileSync(`${root}/packs/${pack}.json`));
  write('document.json', JSON.stringify({ ...document, ...change(document) }));
  await decide(`publish ${kind} document.json${options}`);
}

const publishFactors = (version, valid_to) =>
  publish('factors', 'factors-4', ({ rows }) => ({
    set: `public-factors-core@${version}`,
    rows: rows.map((row) => (row.row === 'sz-metro-2022' ? { ...row, valid_to } : row)),
  }));

async function rideEarns() {
  await advance(HOUR);
  const earlier = await me.points();
  await metro.call('/v1/rides', { rides: [ride(me, 10, now() - 60_000)] });
  await metro.jobs('rides_send');
  await certco.jobs('verdicts');
  return (await me.points()) > earlier;
}

async function reportSamples() {
  await certco.jobs();
  const present = dayOf(now()).slice(0, 7);
  for (const open of ok(await certco.call(`/v1/samples/${present}`)).open_months) {
    if (open < present) ok(await certco.call(`/v1/samples/${open}`, { wrong: [], unchecked: [], report: sha256(open) }));
  }
}

// Each function gives something an end date. `works` tries it, and `renew` follows the advice afterwards.
// `at` is the gateway that shows it, and `isLocal` says that the node does not know it.

async function ledgerEndings() {
  const token = await newToken('metro', daysTo(month(3)));
  write('metro.token', token);
  const [{ expires_at }] = (await get('/v1/ledger', token)).tokens.filter(({ id }) => token.includes(id));
  await tanji('key new --out dated.key');
  await tanji(`key request dated.key --member cafe --purpose command --ends ${dayOf(month(4))} --out dated.json`);
  await decide('key add dated.json');
  const offer = (member, key) => succeeds(tanji(`offer publish ${member}.tea --title Tea --price 1 --key ${key} --dry-run`));
  await decide(`role grant metro merchant --ends ${dayOf(month(5))}`);
  const today = dayOf(now());
  const filed = { replaces: null, instruction: null, title: 'Town hall' };
  const { command: declaration } = ok(await send(memberKey('city'), 'declaration.file', {
    ...{ ...filed, owner: 'city', kind: 'algorithm', subject: 'hall', note: null, digest: sha256('plan'), media_type: 'application/pdf' },
    ...{ figures: [], from: today, until: dayOf(month(6) - 1), about: null, signers: [{ member: 'city', role: null }], withdrawn: false, definition: null },
  }));
  const { command: inventory } = ok(await send(memberKey('city'), 'inventory.file', {
    ...{ ...filed, account: 'city', kind: 'place', region: '440300', from: today, to: today, people: null, boundary: 'All', left_out: null },
    ...{ lines: [{ source: 'goods', what: 'Paper', unit: 'g', amount: '9', factor: '1000000', from: 'Invented' }], cuts: [], verifier: null, report: null },
  }));
  return [
    { kind: 'token', due: expires_at, works: () => succeeds(get('/v1/clearing/months', token)) },
    { kind: 'key', due: month(4), works: () => offer('cafe', 'dated.key') },
    { kind: 'role', due: month(5), works: () => offer('metro', keyOf('metro')) },
    { kind: 'declaration', due: month(6), works: async () => (await get(`/v1/declarations/${declaration}`)).state === 'valid' },
    { kind: 'inventory', due: Date.parse(`${(await get(`/v1/inventories/${inventory}`)).due}T24:00+08:00`) },
    { kind: 'offer', due: (await get('/v1/offers/cafe.coffee')).closes_at, works: () => succeeds(me.reserve()) },
  ];
}

async function rideEndings() {
  await publishFactors(5, dayOf(month(14)));
  await publish('methodology', 'metro-shenzhen-2', () => ({ methodology: 'metro-shenzhen@3', valid_to: dayOf(month(26)) }), ' --scheme sz-ph');
  await decide(`methodology withdraw metro-shenzhen@2 --from ${dayOf(month(22))} --reason replaced`);
  const unpin = () => (metro.edit((text) => text.replaceAll('metro-shenzhen@2', 'metro-shenzhen')), metro.restart());
  const known = (await get('/v1/event-keys')).data.map((key) => key.year);
  const eventKeys = [year + 1, year + 2].filter((each) => !known.includes(each)).map((each) => ({
    ...{ kind: 'event_key', due: Date.UTC(each, 0) - 8 * HOUR, works: rideEarns },
    renew: () => decide(`event-key add --year ${each} --file metro/gateway/event-keys/event-${each}.hex`),
  }));
  assert.ok(eventKeys.length > 0);
  return [
    ...eventKeys,
    { kind: 'factor', due: month(14), works: rideEarns, renew: () => publishFactors(6, null) },
    { kind: 'pin', due: month(22), works: rideEarns, renew: unpin, at: metro, isLocal: true },
    { kind: 'methodology', due: month(26), works: rideEarns },
  ];
}

async function gatewayEndings() {
  const plan = { name: 'Spring', trigger: 'check-in', points: 5, budget: 50, first_day: dayOf(now()), last_day: dayOf(month(9) - 1) };
  const finance = await hire(wallet, 'finance');
  await managers.get(wallet).approve(ok(await finance.call('/v1/campaigns', plan)));

  await run('openssl', `req -x509 -newkey ed25519 -nodes -days ${daysTo(month(10))} -subj /CN=office -addext subjectAltName=IP:127.0.0.1 -keyout tls.key -out tls.pem`);
  secure = createServer({ key: read('tls.key'), cert: read('tls.pem') }, (socket) => socket.on('error', () => socket.destroy()).end());
  secure.listen(securePort, '127.0.0.1');
  env.SSL_CERT_FILE = `${folder}/tls.pem`;
  const certificateEnd = Date.parse((await run('openssl', 'x509 -in tls.pem -noout -enddate')).split('=')[1]);

  const secret = fresh() + fresh();
  const apiKey = `[[api_key]]\nname = "app"\nsha256 = "${sha256(secret)}"\nscopes = ["jobs"]\nexpires = "${dayOf(month(8) - 1)}"\n`;
  wallet.edit((text) => `${text.replace(/^node = .*/m, '').replace(/^\[office].*/m, `$&\nnode = "https://127.0.0.1:${securePort}"`)}\n${apiKey}`);
  await wallet.restart();
  const call = () => request(`${wallet.url}/v1/jobs`, { body: { jobs: ['clock'] }, headers: { authorization: `Bearer ${secret}` } });
  return [
    { kind: 'api_key', due: month(8), works: async () => (await call()).status !== 401 },
    { kind: 'campaign', due: month(9), works: async () => ok(await finance.call('/v1/campaigns')).data[0].state !== 'over' },
    { kind: 'certificate', due: certificateEnd },
  ].map((each) => ({ ...each, isLocal: true }));
}

async function expectAnnounced(near) {
  for (const gateway of new Set([wallet, ...near.map(({ at = wallet }) => at)])) {
    const items = await todayAt(gateway, 'deadline');
    const expected = near.filter(({ at = wallet }) => at === gateway).map(({ kind, due }) => `${kind} ${Math.floor(due / 1000)}`);
    assert.deepEqual(items.map(({ causes, due }) => `${causes} ${due}`).sort(), expected.sort(), dayOf(now()));
    for (const { title, advice, due, waits_for } of items) {
      await heard(gateway.member, title.en, dayOf(due * 1000), advice.en, waits_for.join(', '));
      assert.match(advice.zh, /请|可/);
    }
  }
  const known = near.filter(({ isLocal }) => !isLocal).map(({ kind }) => kind);
  if (!known.length) return;
  const { findings } = JSON.parse(await run('tanji', `doctor --json${known.includes('token') ? ' --token-file metro.token' : ''}`, { status: null }));
  assert.deepEqual(findings.flatMap(({ code }) => /^event_key$|.*(?=_deadline)/.exec(code) ?? []).filter((kind) => kind !== 'event_key' || known.includes(kind)).sort(), known.sort());
}

/** From the 2nd to the 19th, with last month's sample open. */
async function expectSampleReminders() {
  for (const days of [0, 13, 4]) await advance(days * DAY).then(() => certco.jobs('today_deadlines'));
  await until(() => said('certco', 'Monthly sample is due', dayOf(now() + DAY), 'stops signing').length === 3, 'three reminders');
}

before(async () => {
  await found({ before: () => metro.edit((text) => text.replace(/^follow_versions.*/gm, '').replace(/^methodology = .*/gm, 'methodology = "metro-shenzhen@2"\nfollow_versions = false')) });
  for (const gateway of [wallet, metro]) managers.set(gateway, await hire(gateway, 'manager'));
  me = await person();
  cityToken = await newToken('city', 365);
});
after(() => secure?.close());

test("a member learns only of its own tokens, and the node's member of all", async () => {
  const holders = async (token) => [...new Set((await get('/v1/ledger', token)).tokens?.map(({ member }) => member))];
  assert.deepEqual([await holders(await newToken('cafe', 1)), await holders()], [['cafe'], []]);
  assert.ok((await holders(cityToken)).includes('cafe'));
  await cafe.jobs('today_deadlines');
  await heard('cafe', 'Read token ends: cafe');
  assert.deepEqual(await todayAt(metro, 'deadline'), []);
});

test('rejected, held and unverified rides show their deadlines, and are counted once they are lost', async () => {
  await certco.stop();
  const due = Date.parse(`${dayOf(now() + 30 * DAY)}T00:00+08:00`) / 1000;
  const [entry, exit] = taps(me, 10);
  await deliver('new-station.csv', [entry, { ...exit, station: '新站' }, ...taps(me, 10, now() - DAY - HOUR)]);
  const [path, file] = [`/v1/uploads/${fresh()}`, csv(taps(me, 20, now() - DAY - 2 * HOUR))];
  const headers = { authorization: `Bearer ${read('metro/member/api-key').trim()}`, 'content-type': 'application/octet-stream' };
  ok(await request(`${metro.url}${path}?offset=0`, { method: 'PUT', body: file, headers }));
  ok(await metro.call(path, { name: 'held.csv', sha256: sha256(file), hold: true }));
  await report(ride(me, 10, now() - 5 * DAY));
  assert.deepEqual((await todayAt(metro, 'deadline')).map((item) => [item.causes, item.due]), [[['unsent'], due - 4 * 86_400]]);
  await metro.jobs('rides_send');
  assert.deepEqual(await todayAt(metro, 'deadline'), []);
  for (const kind of ['rides_rejected', 'deliveries_held']) assert.equal((await todayAt(wallet, kind))[0].due, due);
  await heard('metro', 'closes for held files', dayOf(due * 1000));

  for (const days of [10, 14, 5]) await advance(days * DAY).then(() => metro.jobs('today_deadlines'));
  await until(() => said('metro', 'closes for rejected rows').length === 3, 'a line at once, in the last week and on the last day');
  const lost = async () => (await metro.jobs(), await metro.jobs(), (await todayAt(wallet, 'rides_lost')).map(({ count }) => count));
  assert.deepEqual(await lost(), []);
  await advance(3 * DAY);
  assert.deepEqual([await lost(), await todayAt(wallet, 'rides_rejected')], [[1], []]);
  await heard('metro', `are lost: 1, from ${dayOf(due * 1000 - 31 * DAY)} on`);

  const lapse = (await batches())[0].submitted_at + 60 * DAY;
  assert.equal((await todayAt(metro, 'batches_waiting'))[0].due, Math.floor(lapse / 1000));
  await heard('metro', 'Unverified batch lapses', dayOf(lapse), 'certco');
  await advance(lapse + HOUR - now());
  assert.deepEqual(await lost(), [3]);
  await certco.start();
});

test('nothing stops without its announcement in 26 months', async () => {
  for (const { id } of (await get('/v1/ledger', cityToken)).tokens) await run('tanjid', `token revoke ${id} --data-dir city/data`);
  let pending = [...(await ledgerEndings()), ...(await rideEndings()), ...(await gatewayEndings())];
  await reportSamples();
  for (let n = 3; pending.length; n += 1) {
    assert.ok(await rideEarns(), `a ride on ${dayOf(now())}`);
    const near = pending.filter(({ due }) => due - now() <= 30 * DAY);
    await expectAnnounced(near);
    for (const { due } of near.filter(({ kind }) => kind === 'event_key')) {
      const own = (await todayAt(metro, 'deadline')).find(({ causes }) => causes[0] === 'event_key_file');
      assert.equal(own.due * 1000, due);
    }
    for (const { kind, works } of near) assert.notEqual(await works?.(), false, `${kind} still works`);

    await advance(month(n) + 38 * HOUR - now());
    if (n === 3) await expectSampleReminders();
    await reportSamples();
    for (const ended of pending.filter(({ due }) => due <= now())) {
      assert.ok(near.includes(ended), `${ended.kind} was announced`);
      assert.notEqual(await ended.works?.(), true, `${ended.kind} has stopped`);
      await ended.renew?.();
    }
    pending = pending.filter(({ due }) => due > now());
  }
  assert.ok(now() > month(26));
});

test('after the last methodology, nobody is asked for rides', async () => {
  await advance(4 * DAY);
  const alarms = () => metro.log().split('alarm no_rides').length;
  const earlier = alarms();
  await advance(DAY);
  assert.deepEqual(await metro.jobs('rides_check'), []);
  assert.deepEqual([await todayAt(metro, 'no_rides'), await todayAt(metro, 'deadline'), alarms()], [[], [], earlier]);
});

// A real debt needs a tonne of rides, so the node's answer is replaced.
test('a debt appears 30 days before it blocks, and stays while it does', async () => {
  const proxy = await metro.proxy();
  const { obligation_days: days } = (await get('/v1/schemes')).data.find(({ scheme }) => scheme === 'sz-ph');
  for (const left of [31, 29, -5]) {
    const due = now() + left * DAY;
    const body = JSON.stringify({ data: [{ member: 'metro', scheme: 'sz-ph', owed: '1000000', since: due - days * DAY }], next: null });
    proxy.intercept = (asked, forward) => (asked.path.startsWith('/v1/obligations') ? { status: 200, headers: { 'content-type': 'application/json' }, body } : forward());
    const debts = (await todayAt(metro, 'deadline')).filter(({ causes }) => causes[0] === 'debt');
    assert.deepEqual(debts.map((item) => item.due), left > 30 ? [] : [Math.floor(due / 1000)]);
  }
});

test('a successor closes a month, and removed members leave Today with their months, offers and alarms', async () => {
  await tanji(`offer publish cafe.tea --title Tea --price 467 --until ${dayOf(now() + 50 * DAY)} --key ${keyOf('cafe')}`);
  await tanji(`confirm ${(await me.reserve(1, { offer: 'cafe.tea' })).code} --key ${keyOf('cafe')}`);
  const sold = dayOf(now()).slice(0, 7);
  await certco.stop();
  await advance(40 * DAY);
  const theirs = async () => {
    await wallet.jobs();
    const { items } = ok(await managers.get(wallet).call('/v1/today'));
    return items.filter(({ member }) => ['cafe', 'certco'].includes(member)).map(({ kind }) => kind);
  };
  const kinds = await theirs();
  for (const kind of ['month_unclosed', 'deadline', 'peer_silent']) assert.ok(kinds.includes(kind), `${kind} in ${kinds}`);
  await cafe.jobs('today_deadlines');
  await Promise.all([heard('cafe', 'Offer ends: Tea.'), heard(wallet.member, 'Offer ends: cafe.tea.')]);

  const asSuccessor = (words) => tanji(`clearing ${words} --with metro --key ${keyOf('certco')}`);
  await assert.rejects(asSuccessor(`--month ${sold}`), /nothing was owed/);
  await decide('member remove cafe --successor certco --reason left');
  await assert.rejects(asSuccessor(`close ${sold}`), /add --member cafe/);
  await advance(30 * DAY);
  await asSuccessor(`close ${sold} --member cafe`);
  await wallet.jobs();
  assert.deepEqual((await todayAt(wallet, 'month_unpaid')).map(({ member, payer, payee }) => [member, payer, payee]), [['certco', 'metro', 'cafe']]);

  // The provider stops early and leaves no successor: its alarm ends, and its debt stays.
  const isAlarmed = async () => (await wallet.jobs(), JSON.stringify(await todayAt(wallet, 'alarms')).includes('endings_unknown'));
  await metro.stop();
  await wallet.jobs();
  await advance(HOUR);
  await until(isAlarmed, 'the alarm');
  await decide('member remove metro --reason left');
  await advance(HOUR);
  await until(async () => !(await isAlarmed()), 'the end of the alarm');
  assert.deepEqual((await todayAt(wallet, 'month_unpaid')).map(({ payer, waits_for }) => [payer, waits_for]), [['metro', ['certco']]]);
  await tanji(`member remove certco --reason left --key ${keyOf('city')} --also-key ${keyOf('certco')}`);
  assert.deepEqual(await theirs(), []);
});
