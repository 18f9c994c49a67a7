// Grants through an operator's gateway. The tests move the clock by more than a year, and build on each other's ledger.
// TANJI_GRANTS sets the length of the list that is sent twice across crashes.
import assert from 'node:assert/strict';
import fs from 'node:fs';
import { afterEach, describe, test } from 'node:test';
import { chat, city, fresh, policyText, request, sha256, shop, until, wallet, weChat } from './city.mjs';
import { addGrantKey, addGrantRole, addGrantScheme, addGrantSection, changeProgramme, governors, setBudget, setReview } from './granting.mjs';
import { person } from './people.mjs';

const [day, plenty] = [86_400, 100_000_000];
const timeOf = (ms) => new Date(ms).toISOString().replace(/\.\d+/, '');
const grant = (account, points, more) => ({ id: fresh(), account, points, reason: 'campaign', time: timeOf(Date.now()), ...more });
const post = (body, options) => wallet.post('/v1/grants', body, { as: 'grants', ...options });
const give = async (...grants) => (await wallet.ok('/v1/grants', { grants }, { as: 'grants' })).results;
const revoke = (...grants) => give(...grants.map(({ id, account }) => ({ id, account, revoked: true })));
const show = ({ id, account }) => wallet.get(`/v1/grants?id=${encodeURIComponent(id)}&account=${account}`, { as: 'grants' });
const states = (...grants) => Promise.all(grants.map(async (each) => (await show(each)).body.state));
const pay = async () => assert.deepEqual(await wallet.runJobs('grants'), [], wallet.log().slice(-2000));
const refusal = ({ status, body }) => `${status} ${body.code}`;
const alarms = (kind) => wallet.log().split('\n').filter((line) => line.includes(`alarm ${kind}:`));
const isUpload = ({ path }) => path.startsWith('/v1/activities');
const atCounter = async (user = `u${fresh()}`) => wallet.ok('/v1/users', { user, policy: sha256(policyText), over_14: true, id_seen: true });
const close = (account, key = city.key('wallet'), instruction = sha256('form')) => city.apply('account.close', { account, forfeit: true, instruction }, key);

/** An account of which the gateway has no user. */
async function open() {
  const account = fresh();
  await city.apply('account.open', { account, kind: 'user', keys: [], owner: null }, city.key('wallet'));
  return account;
}

const pointsOf = async (account) => Number((await city.get(`/v1/accounts/${account}`, 'wallet')).points[0]?.available ?? 0);

async function decide(batch, verdict) {
  const body = { batch, verdict, except: [], method: 'all', draw: null, level: 'limited', statement: 'Checked', report: sha256('') };
  await city.apply('activity.attest', body, city.key('wallet'), 3);
}

async function newDay(budget = plenty, month = plenty) {
  await setBudget(budget, month);
  await city.advance(day);
  await pay();
}

describe('grants', () => {
  afterEach(() => city.reset());

  test('check names each missing piece, the route refuses, and the wallet works meanwhile', async () => {
    assert.equal((await post({})).status, 404);
    addGrantSection(wallet);
    wallet.defaults.round_ms = 3_600_000; // jobs run at the start, and when a test asks
    await wallet.restart();
    const pieces = [/no budget for wallet/, /no scheme that issues grants/, /pack grant@1/, /lacks the role provider/, /may not sign activity.attest/];
    const warned = await wallet.run('check');
    const refused = await post({ grants: [grant((await atCounter()).account, 1)] });
    assert.equal(refusal(refused), '409 grants_unavailable');
    for (const piece of pieces) for (const text of [warned, refused.body.detail]) assert.match(text, piece);

    await addGrantScheme();
    await addGrantRole('wallet');
    await setBudget(plenty, plenty);
    await addGrantKey(wallet);
    await wallet.restart();
    assert.match(await wallet.run('check'), /^note: [^\n]*\n[^\n]*each batch waits for a person[^\n]*\n[^\n]*not ready for users\n$/);
    await setReview(0);
    assert.match(await wallet.run('check'), /ready to run/);

    wallet.node.intercept = async (asked, forward) => {
      const reply = await forward();
      return asked.path === '/v1/ledger' ? { ...reply, body: { ...reply.body, rules: 4 } } : reply;
    };
    await city.advance(11); // each instance keeps the terms for ten seconds
    assert.equal((await post({ grants: [grant(fresh(), 1)] })).body.detail, 'grants need rules 5, but the ledger has rules 4');
    wallet.node.intercept = null;
    await city.advance(11);
  });

  test('init writes the section and its secret for a grantor, and no second secret', async () => {
    const out = `${city.folder}/${fresh()}`;
    const read = (name) => fs.readFileSync(`${out}/${name}`, 'utf8');
    await wallet.run(`init --member wallet --out ${out}`);
    assert.deepEqual(read('gateway.toml').match(/^\[\w+\]/gm).sort(), ['[grants]', '[wallet]']);
    assert.match(read('grant.secret'), /^[0-9a-f]{64}\n$/);
    fs.rmSync(`${out}/grant.secret`);
    // In the genesis file the member is no provider yet.
    await wallet.run(`init --member wallet --out ${out} --key second.key --genesis ${city.folder}/ledger/genesis.json`);
    assert.deepEqual(JSON.parse(read('second.request.json')).key.types.slice(-3), ['activity.attest', 'activity.revoke', 'activity.submit']);
    assert.equal(fs.existsSync(`${out}/grant.secret`), false);
    assert.match((await wallet.refusal({ grants: { secret: 'gateway.secret' } })).output, /made with another `grants.secret`/);
  });

  test("init names the ledger's only programme", async () => {
    const out = `${city.folder}/${fresh()}`;
    wallet.node.intercept = async (asked, forward) => {
      const reply = await forward();
      return asked.path.startsWith('/v1/programmes') ? { ...reply, body: JSON.parse(JSON.stringify(reply.body).replaceAll('green-points', 'city-points')) } : reply;
    };
    await wallet.run(`init --member wallet --out ${out} --node ${wallet.node.url}`);
    wallet.node.intercept = null;
    assert.match(fs.readFileSync(`${out}/gateway.toml`, 'utf8'), /^programme = "city-points"/m);
  });

  test("a list that is sent twice, across crashes and a lost database, pays once at the grantor's cost", async () => {
    await changeProgramme({ sponsor: 'metro' });
    const buyer = await atCounter();
    const accounts = [buyer.account, ...(await Promise.all(Array.from({ length: 9 }, open)))];
    const list = Array.from({ length: Number(process.env.TANJI_GRANTS ?? 300) }, (_, n) => grant(accounts[n % 10], 10 + (n % 7)));
    async function sendAll() {
      const results = [];
      for (let n = 0; n < list.length; n += 1000) results.push(...(await give(...list.slice(n, n + 1000))));
      return results;
    }
    async function assertPaidOnce() {
      for (const account of accounts) {
        const due = list.filter((each) => each.account === account).reduce((sum, { points }) => sum + points, 0);
        assert.equal(await pointsOf(account), due - (account === buyer.account ? 200 : 0));
      }
    }
    const both = (await Promise.all([sendAll(), sendAll()])).flat();
    assert.deepEqual(['accepted', 'known'].map((word) => both.filter((each) => each === word).length), [list.length, list.length]);
    for (const [when, matches] of [['after', isUpload], ['after', (asked) => !isUpload(asked)]]) {
      const dead = wallet.crash(when, matches);
      await wallet.start();
      await Promise.all([dead, wallet.post('/v1/jobs', { jobs: ['grants'] })]);
    }
    await wallet.start();
    assert.deepEqual(new Set(await sendAll()), new Set(['known']));
    await pay();

    const { code } = await wallet.ok('/v1/redemptions', { user: buyer.user, offer: 'shop.coffee', order: '1' });
    const sale = await shop.ok('/v1/redemptions/confirm', { code });
    const { result } = shop.node.seen.findLast(({ answer }) => answer?.command === sale.command).answer;
    assert.deepEqual(result.clearing.map(({ debtor }) => debtor), ['wallet']);
    await assertPaidOnce();
    assert.deepEqual([alarms('grants_foreign'), alarms('grants_restored')], [[], []]);

    await wallet.loseDatabase();
    await wallet.finishRecovery();
    assert.deepEqual(await give({ ...list[1], points: 500 }), ['conflict']);
    assert.deepEqual(new Set(await sendAll()), new Set(['known']));
    await pay();
    await assertPaidOnce();
    // `recover` may be the process that copies them, so the gateway's log need not have the alarm.
    const heard = (text) => chat.of('wallet').filter((line) => line.includes(text)).length;
    await until(() => heard('the database lacked grants'));
    assert.deepEqual([heard('did not send the batch of grants'), heard('the database lacked grants')], [0, 1]);
    const before = await pointsOf(list[1].account);
    assert.deepEqual([await states(list[1]), await revoke(list[1])], [['issued'], ['revoking']]);
    await pay();
    assert.equal(await pointsOf(list[1].account), before - list[1].points);
  });

  test('a restored backup pays no grant again, also not a revoked one', async () => {
    const account = await open();
    const [kept, taken] = [grant(account, 20), grant(account, 300)];
    await give(kept, taken);
    const backup = await wallet.backup();
    await pay();
    await revoke(taken);
    await pay();
    await wallet.restore(backup);
    await pay();
    assert.deepEqual([await states(kept, taken), await pointsOf(account)], [['issued', 'revoked'], 20]);
  });

  test('one point over budget waits, also after a revocation, which leaves the other grant', async () => {
    await newDay(1000);
    const account = await open();
    const [first, second, extra, withdrawn] = [600, 400, 1, 5].map((points) => grant(account, points));
    assert.deepEqual(await give(first, second, grant(account, 1001)), ['accepted', 'accepted', 'too_large']);
    await pay();
    assert.deepEqual(alarms('grants_over_budget'), []);
    await give(extra, withdrawn);
    assert.deepEqual(await give({ ...second, points: 40, revoked: true }), ['conflict']);
    assert.equal(refusal(await post({ grants: [{ ...second, points: 0, revoked: true }] })), '400 fields_invalid');
    const late = grant(account, 500);
    assert.deepEqual(await give({ ...late, points: 100, revoked: true }), ['conflict']);
    assert.deepEqual([await give(late), await give({ ...late, revoked: true })], [['accepted'], ['revoked']]);
    assert.deepEqual(await revoke(first, withdrawn, grant(account, 1)), ['revoking', 'revoked', 'not_found']);
    assert.deepEqual(await give(first), ['revoked']);
    const leaves = await city.leaves();
    await pay();
    await pay();
    assert.deepEqual([await states(first, second, extra), await pointsOf(account)], [['revoked', 'issued', 'waiting'], 400]);
    assert.equal(await city.leaves(), leaves + 1);
    assert.ok(chat.of('wallet').some((line) => /1 grants with 1 points wait .* 1000 points a day/.test(line)));
    assert.deepEqual([await give(first, withdrawn), await revoke(first)], [['revoked', 'revoked'], ['revoked']]);
    await newDay(1000);
    assert.equal(await pointsOf(account), 401);
  });

  test('a list is cut to the budget, and an apology goes before the rest', async () => {
    await newDay(1000);
    const [many, one] = [await open(), await open()];
    await give(...Array.from({ length: 25 }, () => grant(many, 100)));
    await pay();
    await give(grant(one, 150, { reason: 'goodwill' }));
    const paid = [];
    for (let n = 0; n < 3; n++) {
      paid.push([await pointsOf(many), await pointsOf(one)]);
      await newDay(1000);
    }
    assert.deepEqual(paid, [[1000, 0], [1800, 150], [2500, 150]]);
  });

  test('a batch that a lowered budget no longer covers is cut again', async () => {
    await newDay(1000);
    const account = await open();
    await give(grant(account, 300), grant(account, 300));
    wallet.node.intercept = async (asked, forward) => {
      if (asked.method === 'POST' && isUpload(asked) && !asked.path.includes('dry_run')) {
        wallet.node.intercept = null;
        await setBudget(400, plenty);
      }
      return forward();
    };
    await pay();
    await pay();
    assert.equal(await pointsOf(account), 300);
    await newDay();
    assert.equal(await pointsOf(account), 600);
  });

  test('single grants leave once a minute, and lists once an hour', async () => {
    await city.advance(3600);
    await wallet.restart({ grants: { single_seconds: undefined, list_seconds: undefined } });
    await pay();
    const account = await open();
    const paid = [];
    for (const pause of [0, 61, 61, 3600]) {
      await give(grant(account, 1));
      await give(grant(account, 50), grant(account, 50));
      await city.advance(pause);
      await pay();
      paid.push(await pointsOf(account));
    }
    assert.deepEqual(paid, [0, 202, 203, 404]);
  });

  test('every row has an outcome, and a settled grant keeps neither account nor reason', async () => {
    const [account, closed, { user }] = [await open(), await open(), await atCounter()];
    await close(closed);
    const rows = [grant(fresh(), 1), grant(account, 2, { id: "a/b &'中" }), grant(closed, 4), grant(fresh(), 8), grant(account, 16, { time: timeOf(Date.now() - 31 * day * 1000) })];
    const named = grant(undefined, 7, { user });
    const refused = [
      grant(account, 1, { time: timeOf(Date.now() - 32 * day * 1000) }),
      grant(account, 1, { time: timeOf(Date.now() + 3_600_000) }),
      grant(account, 1_000_000),
      grant('0'.repeat(32), 1),
      grant(undefined, 1, { user: 'nobody' }),
      { ...rows[1], points: 3 },
    ];
    assert.deepEqual(await give(...rows, named, ...refused), [...Array(6).fill('accepted'), 'too_late', 'in_future', 'too_large', 'account_unknown', 'account_unknown', 'conflict']);
    await pay();
    assert.deepEqual(await states(...rows), ['account_unknown', 'issued', 'account_closed', 'account_unknown', 'issued']);
    assert.equal((await wallet.ok(`/v1/grants?id=${named.id}&user=${user}`, undefined, { as: 'grants' })).state, 'issued');
    assert.deepEqual([await pointsOf(account), alarms('grants_unpaid').length, refusal(await show(refused[0]))], [18, 1, '404 not_found']);
    const alone = grant(closed, 1);
    await give(alone);
    await pay();
    assert.deepEqual(await states(alone), ['account_closed']);
    assert.deepEqual(await wallet.sql('SELECT tag FROM grants WHERE account IS NOT NULL OR reason IS NOT NULL'), []);
  });

  test('the right is checked before the body, and a bad body stores nothing', async () => {
    const good = grant(await open(), 1);
    for (const [as, expected] of [[null, '401 api_key_invalid'], ['users', '403 scope_missing']]) {
      assert.deepEqual([await post('{', { as }), await wallet.get('/v1/grants', { as })].map(refusal), [expected, expected]);
    }
    const changes = [{ points: 0 }, { points: -1 }, { points: 1.5 }, { points: '1' }, { reason: 'bribe' }, { time: '2027-06-10 08:00' }, { id: 'x'.repeat(129) }, { id: 'a\0' }, { account: 'shop' }, { user: 'both' }];
    const lists = [[], {}, [good, null], Array(1001).fill(good), ...changes.map((change) => [good, { ...good, ...change }])];
    for (const grants of lists) assert.equal((await post({ grants })).status, 400, JSON.stringify(grants).slice(0, 400));
    assert.equal(refusal(await post(`{"grants":${'['.repeat(100_000)}`)), '400 json_invalid');
    assert.equal((await post('{}', { headers: { 'content-length': 2_000_000 }, instance: 0 })).status, 413);
    assert.equal(refusal(await wallet.get('/v1/grants?id=1', { as: 'grants' })), '400 fields_invalid');
    assert.equal((await show(good)).status, 404);
  });

  test('where the scheme demands a person, the batch waits for one', async () => {
    await setReview(1);
    const account = await open();
    const [good, bad] = [grant(account, 30), grant(account, 500)];
    for (const [each, verdict] of [[good, 'accept'], [bad, 'reject']]) {
      await give(each);
      await pay();
      const { state, batch } = (await show(each)).body;
      assert.equal(state, 'sent');
      assert.ok(chat.of('wallet').some((line) => line.includes(`tanji attest ${batch} --accept --method all`)));
      await decide(batch, verdict);
    }
    await setReview(0);
    await pay();
    assert.deepEqual([await states(good, bad), await pointsOf(account)], [['issued', 'revoked'], 30]);
  });

  test('a rejection by staff survives a restore', async () => {
    await setReview(1);
    const bad = grant(await open(), 500);
    await give(bad);
    const backup = await wallet.backup();
    await pay();
    await decide((await show(bad)).body.batch, 'reject');
    await setReview(0);
    await wallet.restore(backup);
    await pay();
    assert.deepEqual([await states(bad), await pointsOf(bad.account)], [['revoked'], 0]);
  });

  test('a paid grant that is erased before the gateway sees the verdict is `issued`', async () => {
    await setReview(1);
    const [paid, unpaid] = [grant(await open(), 3), grant(await open(), 4)];
    await close(unpaid.account);
    await give(paid, unpaid);
    await pay();
    const { batch } = (await show(paid)).body;
    await decide(batch, 'accept');
    await city.apply('account.erase', { account: paid.account, instruction: sha256('request') }, city.key('wallet'));
    await setReview(0);
    assert.equal((await city.get(`/v1/activities/${batch}`, 'wallet')).erased.length, 1);
    await pay();
    assert.deepEqual(await states(paid, unpaid), ['issued', 'account_closed']);
  });

  test('a batch that the node lacks stops no other grant, and is not given up', async () => {
    await setReview(1);
    const account = await open();
    const hidden = grant(account, 10);
    await give(hidden);
    await pay();
    await setReview(0);
    const { batch } = (await show(hidden)).body;
    wallet.node.intercept = async ({ path }, forward) => {
      if (path.includes(batch)) return { status: 404, body: { status: 404, code: 'not_found', detail: '' } };
      const reply = await forward();
      return reply.body?.data ? { ...reply, body: { ...reply.body, data: reply.body.data.filter(({ id }) => id !== batch) } } : reply;
    };
    await give(grant(account, 1));
    assert.deepEqual(await wallet.runJobs('grants_reconciliation', 'grants'), []);
    assert.deepEqual([await states(hidden), await pointsOf(account), alarms('grants_missing').length], [['sent'], 1, 1]);
    wallet.node.intercept = null;
    await pay();
    assert.equal(await pointsOf(account), 11);
  });

  test("a thief's batch raises an alarm, and the gateway does not attest it", async () => {
    const account = await open();
    const sent = grant(account, 1);
    await give(sent);
    await pay();
    const { header, id } = await city.get(`/v1/activities/${(await show(sent)).body.batch}`);
    const { record } = await city.get(`/v1/activities/${id}/records`, 'wallet'); // one line of NDJSON
    const line = JSON.stringify({ ...record, tag: sha256(fresh()), inputs: ['9000'] });
    const command = city.command('activity.submit', { ...header, records_root: sha256(`\0${line}`) }, wallet.key, 2);
    const headers = { 'content-type': 'application/x-ndjson' };
    const { body: stolen } = await request(`${city.url}/v1/activities`, { headers, body: `${JSON.stringify(command)}\n${line}` });
    assert.equal(stolen.outcome, 'applied', JSON.stringify(stolen));
    await pay();
    await pay();
    assert.equal(chat.of('wallet').filter((text) => text.includes(`did not send the batch of grants ${stolen.command}`)).length, 1);
    assert.deepEqual([alarms('grants_foreign').length, await pointsOf(account)], [1, 1]);
  });

  test('a revocation that overtakes its grant still stops it', async () => {
    const late = grant(await open(), 5);
    assert.deepEqual([await revoke(late), await give(late), await states(late)], [['not_found'], ['revoked'], ['revoked']]);
  });

  test("a month's budget may wait, and the grants of a removed API key are held", async () => {
    await newDay(1000, 3000);
    await city.advance(11);
    const account = await open();
    const rows = [1, 2, 3, 4].map(() => grant(account, 1000));
    assert.deepEqual(await give(...rows), ['accepted', 'accepted', 'accepted', 'queue_full']);
    assert.deepEqual([await give(grant(account, 1), rows[0]), await give(grant(account, 7))], [['queue_full', 'known'], ['accepted']]);
    await wallet.restart({ api_key: wallet.defaults.api_key.map((key) => (key.name === 'grants' ? { ...key, name: 'successor' } : key)) });
    await newDay();
    assert.deepEqual([await states(...rows.slice(0, 3)), await pointsOf(account)], [['held', 'held', 'held'], 0]);
    assert.match(alarms('grants_held')[0], /4 grants with 3007 points are held, because no API key named grants /);
    assert.deepEqual(await give(rows[0]), ['known']);
    await pay();
    assert.equal(await pointsOf(account), 1000);
    await wallet.restart();
    await pay();
    assert.equal(await pointsOf(account), 3007);
  });

  const welcome = async ({ account }) => (await give(grant(account, 100, { reason: 'welcome' })))[0];
  let returned;

  test('a welcome that staff revoke a day later is free again', async () => {
    const user = await atCounter();
    const wrong = grant(user.account, 5000, { reason: 'welcome' });
    await give(wrong);
    await pay();
    await newDay();
    await city.tanji(`revoke ${(await show(wrong)).body.batch} --reason other`, { by: 'wallet' });
    await wallet.runJobs('grants_reconciliation');
    assert.deepEqual([await states(wrong), await welcome(user)], [['revoked'], 'accepted']);
  });

  test('a login gets one welcome, also with a new account', async () => {
    const openid = `o${fresh()}`;
    weChat.unionids.set(openid, fresh());
    const [first, counter] = [await person({ cards: [], openid }), await atCounter()];
    const mistake = grant(first.account, 1, { reason: 'welcome' });
    assert.deepEqual([await give(mistake), await give(mistake), await revoke(mistake)], [['accepted'], ['known'], ['revoked']]);
    assert.deepEqual([await welcome(first), await welcome(first), await welcome(counter)], ['accepted', 'already_welcomed', 'accepted']);
    await pay();
    await wallet.restart({ wallet: { login: { phone: false } } }); // or number and name would be held
    await close(first.account, first.key, null);
    await close(counter.account);
    await wallet.runJobs('notices', 'reviews');
    assert.deepEqual(await give(grant(first.account, 1)), ['account_closed']);
    await city.advance(day + 60);
    await wallet.runJobs('reviews');
    const kept = JSON.stringify(await wallet.sql('SELECT * FROM grant_welcomes'));
    for (const secret of [first.account, openid, counter.user]) assert.ok(!kept.includes(secret));
    returned = await person({ cards: [], openid });
    assert.deepEqual([await welcome(returned), await welcome(await atCounter(counter.user))], ['already_welcomed', 'already_welcomed']);
  });

  test("grants wait for the month's budget beyond the reporting period and over New Year", async () => {
    const newYear = Date.parse(`${new Date().getUTCFullYear() + 1}-01-01T00:00:00+08:00`);
    await city.advance((newYear - Date.now()) / 1000 - 3 * day);
    await newDay(1000, 3000);
    const account = await open();
    const rows = [1, 2, 3].map(() => grant(account, 1000, { time: timeOf(Date.now() - 30 * day * 1000) }));
    await give(...rows);
    await setBudget(1000, 1000);
    const paid = [];
    for (const days of [0, 1, 1, 1, 31]) {
      await city.advance(days * day);
      await pay();
      paid.push(await pointsOf(account));
    }
    assert.deepEqual(paid, [1000, 1000, 2000, 2000, 3000]);

    await city.advance(92 * day);
    assert.deepEqual(await revoke(rows[0]), ['too_late']);
    await wallet.runJobs('grants_retention');
    assert.deepEqual([await wallet.sql('SELECT tag FROM grants'), await give(rows[0])], [[], ['too_late']]);
  });

  test('a welcome is forgotten a year after the closure', async () => {
    assert.equal(await welcome(returned), 'already_welcomed');
    await city.advance(60 * day);
    await wallet.runJobs('grants_retention');
    assert.equal(await welcome(returned), 'accepted');
  });

  test("a registrar's gateway grants without the right to revoke, and asks its staff", async () => {
    await city.apply('role.grant', { member: 'wallet', role: 'registrar', scope: ['sz-ph'], rank: null, until: null }, governors);
    assert.match(await wallet.run('check'), /wallet is a registrar/);
    const out = `${city.folder}/${fresh()}`;
    fs.mkdirSync(out);
    fs.copyFileSync(`${wallet.folder}/granting.key`, `${out}/old.key`);
    fs.writeFileSync(`${out}/gateway.toml`, 'key = "old.key"\n[grants]\n');
    await wallet.run(`init --member wallet --out ${out}`);
    const { types } = JSON.parse(fs.readFileSync(`${out}/gateway.request.json`)).key;
    assert.deepEqual(types.filter((type) => type.startsWith('activity.')), ['activity.attest', 'activity.submit']);
    wallet.key = await city.addServiceKey('wallet', `${wallet.folder}/narrow.key`, types);
    wallet.defaults.key = 'narrow.key';
    await wallet.restart();
    assert.match(await wallet.run('check'), /ready to run/);

    const account = await open();
    const [kept, taken, forgotten, alone] = [1, 2, 3, 4].map((points) => grant(account, points));
    for (const batch of [[kept, taken, forgotten], [alone]]) {
      await give(...batch);
      await pay();
    }
    await revoke(taken, alone);
    await pay();
    assert.deepEqual(await states(taken, alone), ['revoking', 'revoking']);
    for (const line of alarms('grants_need_person').slice(-2)) await city.tanji(line.match(/tanji (revoke .*) --key FILE/)[1], { by: 'wallet' });
    await pay();
    assert.deepEqual(await states(kept, taken, alone), ['issued', 'revoked', 'revoked']);
    await revoke(forgotten);
    await city.advance(91 * day);
    await pay();
    assert.match(alarms('grants_need_person').at(-1), /stay paid/);
    assert.deepEqual(await states(forgotten), ['issued']);
  });
});
