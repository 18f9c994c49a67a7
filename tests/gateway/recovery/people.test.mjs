// Links, logins, consents and staff, after a gateway's database or the ledger went back.
import assert from 'node:assert/strict';
import fs from 'node:fs';
import { test } from 'node:test';
import { keyIn, launch } from '../machine.mjs';
import {
  Citizen, DAY, HOUR, advance, alarms, backUpNode, batches, certco, dayOf, deliver, folder, found, fresh, gateways, hire, hooks, jobs, metro,
  night, node, now, ok, people, person, read, recordOf, report, request, ride, send, sha256, staffAt, successor, tanji, taps,
  until, wallet, write,
} from './world.mjs';

await found();

const refusal = ({ status, body }) => `${status} ${body.code}`;
const profile = async (me) => ok(await me.ask('/v1/me'));
const reasons = async (me) => (await profile(me)).links.map(({ reason }) => reason ?? 'live').sort();
const messages = async (me) => ok(await me.ask('/v1/me/messages')).data.map(({ kind }) => kind);
const unlink = async (me) => ok(await me.ask(`/v1/me/links/${me.linkId}/end`, {}));
const pointsOf = (...all) => Promise.all(all.map((me) => me.points()));
const compare = async () => assert.deepEqual([...(await wallet.jobs('notices', 'reviews', 'endings')), ...(await metro.jobs('endings'))], []);

async function restore(gateway, backup) {
  await gateway.restore(backup);
  await compare();
  await gateway.finish();
  await compare();
}

for (const restored of [wallet, metro]) {
  test(`a rehearsed backup of ${restored.member} ends no link, and a finished recovery ends those that it lacks`, async () => {
    const backup = await restored.backup();
    const me = await person();
    const [other, table] = restored === wallet ? [metro, 'links'] : [wallet, 'user_links'];
    const reason = async () => (await other.sql(`SELECT reason FROM ${table} WHERE id = '${me.linkId}'`))[0].reason;
    await restored.restore(backup);
    await compare();
    if (restored === metro) assert.equal(ok(await me.ask(`/v1/me/links/${me.linkId}`)).rides, null);
    assert.match(JSON.stringify(await restored.recover()), /at least 1 links .* which this database has lost/);
    assert.equal(await reason(), null);
    await restored.finish();
    await until(async () => (await reason()) === 'lost');
  });

  test(`after a restore of ${restored.member}, only the same account resumes a lost link, and loses no ride`, async () => {
    const [renewer, seller] = await people(2);
    const backup = await restored.backup();
    await advance(HOUR);
    const [dated, undated, leaver, robbed] = await people(4);
    const buyer = await person({ card: seller.card, days: 0 });
    ok(await renewer.link(renewer.card));
    await advance(2 * HOUR);
    const holders = [dated, undated, renewer, buyer];
    const all = [...holders, leaver, robbed];
    const paid = all.map((me) => ride(me, 10, now() - HOUR));
    await report(...paid);
    await night();
    const [name, unsent] = [`${fresh()}.csv`, all.map((me) => taps(me, 10, now() - HOUR))];
    await deliver(name, unsent);
    await unlink(leaver);
    await compare();

    await restore(restored, backup);
    assert.deepEqual([await reasons(dated), await messages(dated)], [['lost'], ['link_lost']]);
    assert.deepEqual([await reasons(leaver), await messages(leaver)], [['user'], []]);
    const between = all.map((me) => ride(me, 10, now() - 60_000));
    assert.deepEqual(new Set(await report(...between)), new Set(['not_linked']));

    const stranger = await person({ card: '' });
    if (restored === wallet) assert.equal(refusal(await stranger.link(robbed.card, 5)), '409 first_day_taken');
    ok(await stranger.link(robbed.card));
    ok(await dated.link(dated.card, 26));
    const { since } = (await profile(undated)).links[0];
    const { ticket } = ok(await metro.call('/v1/link-tickets', { card: undated.card }));
    assert.equal(ok(await undated.ask('/v1/me/links/preview', { ticket })).resumes_from, dayOf(since * 1000));
    const again = ok(await undated.link(undated.card));
    for (const me of [renewer, buyer, leaver]) ok(await me.link(me.card));
    assert.deepEqual([again.since, await reasons(undated)], [since, ['live', 'renewed']]);
    const hook = await until(() => hooks.of('metro', 'link.created').find(({ data }) => data.link === again.id));
    assert.equal(hook.data.first_day, dayOf(since * 1000));
    await until(() => alarms('metro').some((line) => line.includes(`rides since ${hook.data.first_day} again`)));

    await report(...paid, ...between);
    await deliver(name, unsent);
    assert.deepEqual(await night(), []);
    assert.deepEqual(await pointsOf(...holders), Array(4).fill(3 * 467));
    assert.deepEqual(await pointsOf(leaver, robbed, stranger, seller), [467, 467, 0, 0]);
  });

  test(`after a restore of ${restored.member}, resuming a link brings back no erased or withdrawn ride`, async () => {
    const backup = await restored.backup();
    const [shy, leaver] = await people(2);
    const trips = [ride(shy, 10), ride(leaver, 10)];
    await report(...trips);
    await shy.erase();
    await compare();
    await restore(restored, backup);
    await unlink(leaver);
    await compare();
    ok(await shy.link(shy.card, 25));
    ok(await leaver.link(leaver.card));
    assert.deepEqual(await report(...trips), [restored === metro ? 'not_linked' : 'erased', 'not_linked']);
  });
}

test('a backup that starts with another settings file runs no job and sends nothing, until the loss is confirmed', async () => {
  const backup = await metro.backup();
  const me = await person();
  await metro.load(backup);
  const inbox = `${folder}/metro/inbox`;
  write('metro/inbox/real.csv', 'card_no,deal_date,deal_type,station\n');
  write(`${metro.folder}/copy.toml`, read(`${metro.folder}/gateway.toml`));
  const copy = launch('tanji-gateway', ['run', '-c', `${metro.folder}/copy.toml`]);
  await until(() => copy.output.includes('listening on'));
  assert.match(await metro.tool('recover -c copy.toml'), /backup of a gateway on another machine or in another folder/);
  assert.equal(refusal(await metro.call('/v1/jobs', {}, fresh(), { instance: 0 })), '409 recovery_open');
  assert.match(await metro.tool(`backup -c copy.toml --to ${folder}/real-backups`, { status: 2 }), /recover --begin/);
  const unsent = () => metro.sql("SELECT id FROM outbox WHERE status IS NULL AND id LIKE '%database_went_back%'");
  assert.deepEqual([(await unsent()).length, fs.existsSync(`${inbox}/real.csv`)], [1, true]);

  await metro.tool('recover -c copy.toml --begin');
  await until(async () => (await unsent()).length === 0 && !fs.existsSync(`${inbox}/real.csv`));
  copy.kill('SIGKILL');
  await copy.ended;
  await metro.start();
  await metro.finish();
  await compare();
  assert.deepEqual(await reasons(me), ['lost']);
});

test('erasures of people whom the operator no longer knows reach the provider', async () => {
  const backup = await wallet.backup();
  const [early, late, unlinked, other] = await people(4);
  const trips = [early, late, unlinked, other].map((me) => ride(me, 10));
  await report(...trips);
  await night();
  await unlink(unlinked);
  await compare();
  await wallet.kill();
  await early.erase();
  await unlinked.erase();
  await restore(wallet, backup);
  await late.erase();
  await compare();
  assert.deepEqual((await Promise.all(trips.map(recordOf))).map(Boolean), [false, false, false, true]);
  const { logins, logins_wanted, restored_at, lifetime_grams } = await profile(other);
  assert.deepEqual([logins, logins_wanted, restored_at > 0, lifetime_grams], [[], ['wechat'], true, 467]);
  await advance(2000);
  assert.equal((await profile(await person({ card: '' }))).restored_at, null);
});

test('a running provider that went back sends nothing until the operator has reported its endings', async () => {
  const me = await person();
  await compare();
  await report(ride(me, 10));
  await wallet.kill();
  await metro.recover('--begin');
  await metro.finish();
  const before = (await batches()).length;
  assert.deepEqual([await metro.jobs('rides_send'), (await batches()).length], [['rides_send'], before]);
  await wallet.start();
  await night();
  assert.equal(await me.points(), 467);
});

test('logins, invitations, approvals and rebindings of a backup wait, and its assignments are deleted', async () => {
  const [manager, finance, dismissed] = [await hire(wallet, 'manager'), await hire(wallet, 'finance'), await hire(wallet, 'clerk')];
  const invitation = await wallet.tool('staff invite newcomer --name Li --role clerk');
  const today = dayOf(now());
  const { approval } = ok(await finance.call('/v1/campaigns', { name: 'typo', trigger: 'check-in', points: 5, budget: 50, first_day: today, last_day: today }));
  const me = await person({ card: '' });
  const tomorrow = Math.floor((now() + DAY) / 1000);
  await wallet.sql(`INSERT INTO rebindings VALUES ('${me.account}', 'wechat other login', 'waiting', 0, ${tomorrow})`);
  await wallet.sql(`INSERT INTO pool_commands (id, account, grams, expires, envelope, is_answered) VALUES ('${fresh()}', '${me.account}', 5, ${tomorrow}, '{}', 0)`);
  assert.equal(ok(await me.ask('/v1/me/pooling')).waiting_grams, 5);
  await wallet.restore(await wallet.backup());

  assert.equal(ok(await me.ask('/v1/me/pooling')).waiting_grams, 0);
  assert.equal(refusal(await dismissed.call('/v1/session')), '401 session_invalid');
  assert.equal(refusal(await dismissed.logIn()), '409 recovery_open');
  assert.equal(refusal(await staffAt(wallet, dismissed.login).logIn()), '401 login_refused');
  assert.equal(refusal(await staffAt(wallet).enrol(invitation)), '409 recovery_open');
  const admitted = await hire(wallet, 'manager', manager.login);
  await assert.rejects(admitted.approve({ approval }), /recovery_open/);
  ok(await admitted.call(`/v1/staff/${dismissed.number}/disable`, {}));
  const said = JSON.stringify(await wallet.recover());
  assert.deepEqual([finance.login, 'newcomer', dismissed.login, manager.login].map((login) => said.includes(login)), [true, true, false, false]);

  assert.ok((await profile(me)).rebinds_at > tomorrow + 86_400, 'the wait begins again');
  await wallet.sql('UPDATE rebindings SET at = 1');
  await wallet.jobs('notices');
  assert.equal((await me.logIn()).account, me.account);
  await wallet.finish();
  await wallet.jobs('notices');
  assert.equal((await me.logIn()).account, null);
  assert.deepEqual([(await finance.logIn()).status, refusal(await dismissed.logIn())], [200, '401 login_refused']);
});

test('a restore revives no login or claim code that a clerk had ended, and leaves the other logins', async () => {
  const all = await people(5);
  const [early, late, thawed, suspended] = all;
  const staff = keyIn(`${folder}/city/member/city.key`);
  const counter = { user: fresh(), policy: sha256(read('city/gateway/privacy-policy.txt')), over_14: true, id_seen: true };
  const { account } = ok(await wallet.call('/v1/users', counter));
  for (const each of [early, { account }]) ok(await send(staff, 'account.freeze', { account: each.account, instruction: sha256('call') }));
  const { code } = ok(await wallet.call('/v1/claim-codes', { account }));
  await compare();
  await advance(HOUR);
  const clerk = await hire(wallet, 'clerk');
  const backup = await wallet.backup();
  const { token } = await early.logIn();
  for (const each of [early, late, thawed, { account }]) ok(await clerk.call(`/v1/people/${each.account}/freeze`, { login_stolen: true }));
  ok(await send(staff, 'account.thaw', { account: thawed.account, evidence: sha256('ID') }));
  ok(await send(staff, 'account.freeze', { account: suspended.account, instruction: sha256('order'), until: now() + DAY }, { v: 2 }));
  const opening = () => Promise.all(all.map(async (me) => (await me.logIn()).account === me.account));

  await wallet.restore(backup);
  assert.equal(refusal(await early.ask('/v1/me', undefined, token)), '404 account_unknown');
  assert.deepEqual(await opening(), [false, false, false, true, true]);
  await wallet.finish();
  await compare();
  assert.deepEqual(await opening(), [false, false, false, true, true]);
  assert.equal(refusal(await late.ask('/v1/me/claim', { code }, (await late.logIn()).token)), '404 claim_unknown');
  assert.deepEqual([(await profile(thawed)).logins_wanted, await messages(thawed)], [['wechat'], ['login_ended']]);
});

test('a restore revives no stolen login of an account that 0.7.0 had seen frozen', async () => {
  const robbed = await person({ card: '' });
  ok(await send(robbed.key, 'account.freeze', { account: robbed.account, instruction: null }));
  await compare();
  await advance(HOUR);
  const clerk = await hire(wallet, 'clerk');
  await wallet.stop();
  await wallet.sql(`UPDATE users SET review_at = NULL WHERE account = '${robbed.account}'`);
  await wallet.sql("DELETE FROM marks WHERE name = 'older freezes reviewed'");
  const backup = await wallet.backup();
  await wallet.start();
  ok(await clerk.call(`/v1/people/${robbed.account}/freeze`, { login_stolen: true }));

  await wallet.restore(backup);
  assert.notEqual((await robbed.logIn()).account, robbed.account);
  await wallet.finish();
});

test('after a successor, lost accounts open again, and known freezes, erasures, closures and withdrawals stay', async () => {
  const [shy, later, closer, leaver, rider, robbed, careful] = await people(7);
  const freeze = async ({ key, account }) => ok(await send(key, 'account.freeze', { account, instruction: null }));
  const old = [ride(shy, 10), ride(later, 10)];
  await report(...old);
  await night();
  await freeze(careful);
  await backUpNode();
  await freeze(robbed);
  const [quick, slow] = await people(2);
  const atCounter = { user: fresh(), policy: sha256(read('city/gateway/privacy-policy.txt')), over_14: true, id_seen: true };
  const { account } = ok(await wallet.call('/v1/users', atCounter));
  const lost = [slow, quick, rider, leaver, shy].map((me) => ride(me, 10, now() - HOUR));
  await report(...lost);
  await jobs(metro, certco, metro);
  await shy.erase();
  ok(await send(closer.key, 'account.close', { account: closer.account, forfeit: true, instruction: null }));
  await unlink(leaver);
  await compare();
  await successor();

  await later.erase();
  await compare();
  const stateOf = async (me) => ok(await me.read(`/v1/accounts/${me.account}`)).state;
  await until(async () => (await stateOf(robbed)) === 'frozen', 'the lost freeze is sent again');
  await compare();
  for (const { account } of [robbed, careful]) await tanji(`account thaw ${account} --evidence ${sha256('ID')} --key city/member/city.key`);
  await compare();
  assert.deepEqual([(await slow.logIn()).account_lost, (await rider.logIn()).account_lost], [true, false]);
  const thief = Object.assign(new Citizen(), { account: slow.account });
  assert.equal(refusal(await thief.open()), '403 not_signed');
  assert.equal(ok(await wallet.call('/v1/users', atCounter)).account, account);
  ok(await wallet.call('/v1/claim-codes', { account }));
  ok(await quick.open());
  await night();
  ok(await slow.open());
  assert.equal(refusal(await slow.open()), '409 account_exists');
  for (const me of [slow, quick]) ok(await me.link(me.card));
  await report(...lost);
  assert.deepEqual(await night(), []);

  assert.deepEqual([await stateOf(robbed), await stateOf(careful)], ['open', 'open']);
  assert.deepEqual(await pointsOf(slow, quick, rider, leaver, shy), [467, 467, 467, 0, 467]);
  for (const me of [slow, quick, rider]) assert.equal((await profile(me)).lifetime_grams, 467);
  assert.deepEqual(await Promise.all(old.map(recordOf)), [undefined, undefined]);
  assert.deepEqual([(await profile(shy)).months, await messages(shy)], [[], ['request_lost', 'erased']]);
  assert.deepEqual([await reasons(closer), await messages(closer)], [['closed'], ['request_lost', 'unlinked']]);
  await until(() => hooks.of('city', 'notice.erased').some(({ data }) => data.account === later.account));
  assert.match(JSON.stringify(await wallet.recover()), /repeat in their wallets .*freezing/);
  for (const gateway of gateways) await gateway.finish();
});

test('only the freezes that a successor lacks come back, also after their recovery and an early finish', async () => {
  const all = await people(5);
  const [kept, robbed, recovered, suspended, disputed] = all;
  const freeze = async ({ key, account }) => ok(await send(key, 'account.freeze', { account, instruction: null }));
  const stateOf = async (me) => ok(await me.read(`/v1/accounts/${me.account}`)).state;
  const staff = keyIn(`${folder}/city/member/city.key`);
  await freeze(kept);
  await compare();
  await backUpNode();
  for (const me of [robbed, recovered]) await freeze(me);
  for (const { account } of [recovered, disputed]) {
    const { key } = new Citizen();
    ok(await send([staff, key], 'account.recover', { account, keys: [Buffer.from(key.publicKey).toString('base64')], evidence: sha256('ID') }));
  }
  ok(await send(disputed.key, 'account.object', { account: disputed.account }));
  ok(await send(staff, 'account.freeze', { account: suspended.account, instruction: sha256('order'), until: now() + 9 * DAY }, { v: 2 }));
  await advance(DAY + HOUR);
  await compare();
  await successor({ accepting: gateways.filter((each) => each !== wallet) });
  ok(await send(staff, 'account.thaw', { account: kept.account, evidence: sha256('ID') }));
  await wallet.recover(`--ledger ${ok(await request(`${node}/v1/ledger`)).ledger}`);
  for (const gateway of gateways) await gateway.finish();

  const told = () => Promise.all(all.map(messages)).catch(() => []); // logins fail until the gateway has followed
  await until(async () => (await told()).flat().length === 4, 'the holders are told');
  await compare();
  assert.deepEqual(await Promise.all(all.map(stateOf)), ['open', 'frozen', 'frozen', 'open', 'frozen']);
  assert.deepEqual(await Promise.all(all.map(messages)), [[], ['request_lost'], ['request_lost'], [], ['request_lost', 'objected']]);
  assert.equal((await disputed.logIn()).account, disputed.account);
});

test('no phone acts on a successor until `recover --ledger` has repeated the lost freezes, even while no gateway runs', async () => {
  const [robbed, spared] = [await person({ card: '' }), await person({ card: '' })];
  await backUpNode();
  ok(await send(robbed.key, 'account.freeze', { account: robbed.account, instruction: null }));
  await compare();
  await Promise.all(gateways.map((each) => each.stop()));
  await successor({ accepting: [] });
  const stateOf = async () => ok(await robbed.read(`/v1/accounts/${robbed.account}`)).state;
  assert.equal(await stateOf(), 'open');
  const erase = ({ key, account }) => send(key, 'account.erase', { account, instruction: null });
  // A citizen's account under the ID of the all-clear neither gives it nor blocks it.
  const named = /tanji open (\w+)/.exec((await erase(robbed)).body.detail)[1];
  ok(await send(keyIn(`${folder}/city/member/city.key`), 'account.open', { account: named, kind: 'user', keys: [], owner: null }));
  for (const me of [robbed, spared]) assert.equal(refusal(await erase(me)), '503 left_out');
  const ledger = `--ledger ${ok(await request(`${node}/v1/ledger`)).ledger}`;
  const said = JSON.stringify(await wallet.recover(ledger));
  assert.equal(await stateOf(), 'frozen');
  assert.match(said, /lost freezes .* in force again/);
  ok(await erase(spared));
  await Promise.all(gateways.filter((each) => each !== wallet).map((each) => each.recover(ledger)));
  await Promise.all(gateways.map((each) => each.start()));
  for (const gateway of gateways) await gateway.finish();
});

test('a recovery whose objection a successor lacks leaves its login nothing to recover', async () => {
  const robbed = await person({ card: '' });
  const [staff, { key }] = [keyIn(`${folder}/city/member/city.key`), new Citizen()];
  const keys = [Buffer.from(key.publicKey).toString('base64')];
  ok(await send([staff, key], 'account.recover', { account: robbed.account, keys, evidence: sha256('ID') }));
  await backUpNode();
  ok(await send(robbed.key, 'account.object', { account: robbed.account }));
  await compare();
  await advance(DAY + HOUR);
  await successor({ accepting: gateways.filter((each) => each !== wallet) });
  const said = await wallet.recover(`--ledger ${ok(await request(`${node}/v1/ledger`)).ledger}`);
  assert.match(JSON.stringify(said), /a recovery that had been stopped took effect/);
  for (const gateway of gateways) await gateway.finish();
  const other = await until(() => person({ card: '' }).catch(() => null), 'the gateway has followed');
  assert.deepEqual([(await robbed.logIn()).account === robbed.account, (await other.logIn()).account === other.account], [false, true]);
});

test('a recount pays the sign-up bonus of a pruned notice, also if the account was unreadable at first', async () => {
  const [first, veteran] = await people(2);
  await report(ride(veteran, 10));
  await night();
  const plan = { name: 'welcome', trigger: 'sign-up', points: 1000, budget: 9000, first_day: dayOf(now()), last_day: dayOf(now() + DAY) };
  await (await hire(wallet, 'manager')).approve(ok(await (await hire(wallet, 'finance')).call('/v1/campaigns', plan)));
  const proxy = await wallet.proxy();
  proxy.intercept = ({ path }, forward) => (path.startsWith('/v1/notices') ? { status: 400, body: { code: 'query_invalid' } } : forward());
  await report(ride(first, 10), ride(veteran, 10));
  await night();
  assert.equal(await first.points(), 467);
  const [{ value: cursor }] = await wallet.sql("SELECT value FROM marks WHERE name = 'notices'");
  proxy.intercept = ({ path }, forward) => {
    if (path.includes(first.account)) return { status: 403, body: { code: 'forbidden' } };
    return path.includes(`after=${cursor}`) ? { status: 410, body: { code: 'pruned' } } : forward();
  };
  await compare();
  proxy.intercept = null;
  assert.equal((await profile(first)).counting, true);
  await night();
  await night();
  assert.deepEqual([await pointsOf(first, veteran), (await profile(first)).lifetime_grams], [[1467, 934], 467]);
});

// From here on, the verifier waits for the result of a monthly sample.
test('a backup older than 30 days revives no withdrawn link', async () => {
  const me = await person();
  const backup = await metro.backup();
  await unlink(me);
  await compare();
  await advance(32 * DAY);
  await restore(metro, backup);
  assert.deepEqual(await report(ride(me, 10)), ['not_linked']);
});

test('a new database refuses sign-ups and first invitations, and ends no link, until the loss is confirmed', async () => {
  const me = await person();
  await advance(40 * DAY);
  await wallet.loseDatabase();
  for (const name of ['gateway', 'second']) fs.rmSync(`${folder}/${wallet.folder}/${name}.counters`, { force: true });
  await wallet.start();
  await compare();
  const enrolFounder = () => staffAt(wallet).enrol(/http\S+enrol\S+/.exec(wallet.approved)[0], { login: 'founder', name: 'Li' });
  assert.equal(refusal(await new Citizen(me.openid).open()), '409 recovery_open');
  assert.equal(refusal(await enrolFounder()), '404 invitation_unknown');
  assert.deepEqual(await report(ride(me, 10)), ['accepted']);
  await wallet.finish();
  await compare();
  assert.deepEqual(await reasons(me), ['lost']);
  assert.equal(refusal(await enrolFounder()), '404 invitation_unknown');
  await person();
});
