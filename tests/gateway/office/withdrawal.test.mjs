// Withdrawing consents and leaving: what a freeze refuses, what staff can do, and what a closure leaves in files.
// It moves the clock by over a week, so it runs last.
import assert from 'node:assert/strict';
import fs from 'node:fs';
import { describe, test } from 'node:test';
import { city, fresh, gateways, metro, policyText, sdk, sha256, until, wallet, weChat } from '../city.mjs';
import { freshCard, overHttp, phone, report, ride, settle, ticketFor } from '../people.mjs';
import { daysAgo, indexOf, issue, localTime } from '../providing.mjs';
import { approvedTicket, hire, refusal, staffOf } from './office.mjs';
import { freshNumber, personWithPhone, prove } from './phones.mjs';

/** The SDK logs in with the phone's key. */
function sessionOf(me) {
  const gateway = sdk.openGateway(me.wallet, { url: wallet.url, request: overHttp, patienceMs: 0 });
  return { gateway, app: sdk.openApp(me.wallet, gateway) };
}
const proofOf = (openid) => ({ login: 'wechat', code: weChat.code(openid) });
const newGroup = (name) => ({ new_group: { name, kind: 'family' }, share_grams: true });

/** The bytes of each file at or below the path. The servers delete some meanwhile. */
function contentsOf(path) {
  try {
    const entry = fs.statSync(path);
    if (entry.isDirectory()) return fs.readdirSync(path).flatMap((name) => contentsOf(`${path}/${name}`));
    return entry.isFile() ? [fs.readFileSync(path)] : [];
  } catch (fault) {
    if (fault.code !== 'ENOENT') throw fault;
    return [];
  }
}

/** The names of the texts that a gateway or the node has in a file. Of PostgreSQL, only the tables count. */
async function stillStored(planted) {
  const folders = [`${city.folder}/ledger/metro/data`, ...Object.values(gateways).map(({ folder }) => folder)];
  const contents = [...folders, `${city.folder}/node.log`].flatMap(contentsOf);
  if (city.isPostgres) contents.push(await wallet.dump(), await metro.dump(), await gateways.verifier.dump());
  return Object.keys(planted).filter((name) => contents.some((content) => content.includes(planted[name])));
}

describe('withdrawing and leaving', () => {
  test('a freeze holds for open sessions, and only the first login withdraws a consent', async () => {
    const me = await personWithPhone({ points: 100 });
    const { gateway, app } = sessionOf(me);
    const { offer } = await app.pooling();
    await app.startPooling(offer);
    const [group] = (await gateway.me(newGroup('Family'))).groups;
    const terms = await gateway.preview(await ticketFor('metro', freshCard()));
    await me.wallet.freeze();
    for (const attempt of [
      () => gateway.consent(terms),
      () => gateway.unlink(me.links.metro),
      () => gateway.me(newGroup('Thieves')),
      () => gateway.me({ leave_group: group.id }),
      () => gateway.me({ policy: sha256(policyText) }),
      () => gateway.setPhone({ ...proofOf(me.openid), phone_code: weChat.phoneCode(me.openid, freshNumber()) }),
      () => app.startPooling(offer),
      () => app.stopPooling(),
    ]) {
      await assert.rejects(attempt, { code: 'account_frozen' }, `${attempt}`);
    }
    const thief = sessionOf(me).gateway;
    await thief.login(proofOf(`o${fresh()}`));
    await assert.rejects(thief.login(), { code: 'account_frozen' });
    await assert.rejects(app.closeAccount(), { code: 'forbidden' });

    assert.ok((await app.pooling()).since);
    await assert.rejects(gateway.ask('/support-code', {}), { code: 'account_frozen' });
    assert.equal((await gateway.unlinkByLogin(me.links.metro, proofOf(me.openid))).reason, 'user');
    assert.equal((await me.ask('/pooling/end', {})).body.since, null);
    assert.deepEqual((await me.ask('', { leave_group: group.id })).body.groups, []);
  });

  test('staff find a person by OpenID, and record each withdrawal once', async () => {
    const [clerk, manager] = [await hire(wallet, 'clerk'), await staffOf(wallet, 'manager')];
    const me = await prove(Object.assign(await phone(), { openid: `oA_b-${fresh().slice(0, 23)}` }), freshNumber());
    await me.create();
    for (const provider of ['metro', 'bike']) await me.link(provider);
    const { app } = sessionOf(me);
    await app.startPooling((await app.pooling()).offer);
    await me.wallet.freeze();
    assert.equal((await clerk.ok('/v1/people/find', { query: ` ${me.openid} ` })).account, me.account);
    const withdraw = (consent, link) => clerk.ok(`/v1/people/${me.account}/withdrawal`, { consent, link });
    const linked = async () => (await me.ask()).body.links.filter(({ ended }) => !ended).map(({ provider }) => provider).sort();

    await manager.approve(await withdraw('phone'));
    for (const consent of ['phone', 'pooling', 'pooling']) assert.deepEqual(await withdraw(consent), {});
    assert.deepEqual([(await me.ask()).body.phone, (await app.pooling()).since], [null, null]);
    await assert.rejects(personWithPhone({ number: me.number }), /phone_held/);
    const request = await withdraw('links', me.links.bike);
    assert.deepEqual(await linked(), ['bike', 'metro']);
    await manager.approve(request);
    assert.deepEqual(await linked(), ['metro']);
    await manager.approve(await withdraw('links'));
    assert.deepEqual([await linked(), await withdraw('links')], [[], {}]);
    assert.deepEqual((await me.ask('/messages')).body.data.map(({ kind }) => kind), Array(4).fill('withdrawn'));

    assert.equal(refusal(await manager.get(`/v1/people/${me.account}/closure`)), '409 account_has_keys');
    const { account } = await wallet.ok('/v1/users', { user: fresh(), policy: sha256(policyText), over_14: true, id_seen: true });
    assert.deepEqual(await manager.ok(`/v1/people/${account}/closure`), { points: 0, credits: [], has_orders: false });
  });

  test("a clerk's spare ticket ends when the card is linked", async () => {
    const me = await personWithPhone({ cards: [] });
    const numbers = { card: freshCard(), wallet: me.account };
    const [handed, spare] = [await approvedTicket(metro, numbers), await approvedTicket(metro, numbers)];
    const { gateway } = sessionOf(me);
    await gateway.preview(spare.ticket);
    await gateway.consent(await gateway.preview(handed.ticket));
    await assert.rejects(gateway.preview(spare.ticket), { code: 'ticket_unknown' });
  });

  test('an interrupted closure resumes, and leaves no planted text in any file', async () => {
    const [me, byCommand] = [await personWithPhone({ cards: [] }), await personWithPhone({ cards: [] })];
    const trips = [];
    for (const each of [me, byCommand]) {
      await each.link('metro', freshCard(), { first_day: localTime(daysAgo(3)).slice(0, 10) });
      trips.push(ride(each.cards.metro, 17_345, daysAgo(1)));
    }
    await report('metro', trips);
    await gateways.verifier.stop();
    await issue();
    const batch = { id: (await me.wallet.internal.mine('/records')).data[0].batch };
    await gateways.verifier.restart();
    await settle();
    const index = await indexOf(batch, trips[0]);
    const receipt = await city.get(`/v1/records/${batch.id}/${index}`, 'metro');
    const [, salt] = /salt\W+(\w{32})/.exec(JSON.stringify(receipt));
    const stored = { openid: me.openid, ride: trips[0].number, otherRide: trips[1].number, group: fresh(), note: fresh(), statement: fresh(), salt: Buffer.from(salt, 'hex') };
    const planted = { ...stored, card: me.cards.metro, number: me.number };
    const { gateway, app } = sessionOf(me);
    await gateway.me(newGroup(planted.group));
    await gateway.ask(`/links/${me.links.metro}/dispute`, { day: localTime(daysAgo(1)).slice(0, 10), note: planted.note });
    await me.buy();
    // Only the node has the statement, and a flush may compress it before the scan.
    let found = [];
    for (let attempt = 0; attempt < 5 && !found.includes('statement'); attempt += 1) {
      await me.wallet.retire('100', { statement: planted.statement });
      found = await stillStored(planted);
    }
    assert.deepEqual(found, Object.keys(stored));

    for (const step of ['retire', 'erase', 'close']) {
      const failing = sdk.openApp({ ...me.wallet, [step]: () => Promise.reject(new Error('offline')) }, gateway);
      await assert.rejects(failing.closeAccount(), /offline/);
      assert.equal((await app.overview()).isClosureUnfinished, true);
    }
    await assert.rejects(sdk.openApp({ ...me.wallet, unanswered: () => 1 }, gateway).keepAccount(), /Being sent/);
    const isClosing = async () => (await me.wallet.home()).warnings.length > 0;
    const eraseUntilClosing = async () => ((await isClosing()) ? Promise.reject(new Error('offline')) : me.wallet.erase());
    await assert.rejects(sdk.openApp({ ...me.wallet, erase: eraseUntilClosing }, gateway).closeAccount(), /offline/);
    const entries = async () => (await city.advance(0), (await me.wallet.history()).data.length);
    assert.ok((await isClosing()) && (await entries()) > 0, 'the forfeited points have an entry');
    await app.overview();
    await until(async () => (await entries()) === 0, 'the next overview erases the entry for the forfeited points');
    await app.closeAccount();
    const { isClosureUnfinished, closesAt, givableGrams } = await app.overview();
    assert.deepEqual([isClosureUnfinished, closesAt > Date.now(), givableGrams, await me.points()], [false, true, 0, 0]);
    const kindsOf = async (each) => (await wallet.runJobs('notices'), await each.ask('/messages')).body.data.map(({ kind }) => kind).sort();
    await until(async () => `${await kindsOf(me)}` === 'erased,unlinked', 'the last erasure keeps the message that the cards are unlinked');
    await byCommand.wallet.retire((await byCommand.wallet.home()).grams);
    await byCommand.wallet.close({ forfeit: true });

    for (let day = 0; day < 8; day += 1) await city.advance(86_400);
    await wallet.runJobs();
    const isForgotten = async () => (await metro.sql(`SELECT erased FROM links WHERE id = '${byCommand.links.metro}'`))[0].erased;
    await until(isForgotten, 'the provider learns of the closure');
    assert.deepEqual(await wallet.sql(`SELECT kind FROM messages WHERE account = '${byCommand.account}'`), []);
    await settle();
    // A node drops old blocks with its daily snapshots, so the clock keeps moving.
    const isClean = async () => (await city.advance(6 * 3600), (await stillStored(planted)).length === 0);
    await until(isClean).catch(async () => assert.fail(`files still have: ${await stillStored(planted)}`));

    // As release 0.4.0 leaves a closed account.
    await wallet.sql(`UPDATE user_links SET erased = NULL WHERE account = '${byCommand.account}'`);
    await metro.sql(`UPDATE links SET erased = NULL WHERE account = '${byCommand.account}'`);
    await wallet.runJobs('leftovers');
    await until(isForgotten, 'the provider learns of an earlier closure');
  });
});
