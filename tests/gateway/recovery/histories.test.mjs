// A seeded random history through real gateways, against independent books (histories/books.mjs). Each episode saves a
// gateway or the ledger, goes on for a day, and loses that day. A night passes unattended, and staff then follow the manual:
// they repeat files and requests in any order, and answer what the gateway asks.
//
// TANJI_SEED chooses the history. To shrink a failure, TANJI_WITHOUT=shiftFile,successor,… leaves out actions and episodes.
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { books, dueBalance, duePayments, isOfNumberedTrip } from './histories/books.mjs';
import { oneIn, pick, seed, shuffled } from './histories/chance.mjs';
import { consentActions, consentAgain, dropUnsentRides, linkAgain, liveLinkOf, signUp } from './histories/consents.mjs';
import { journal, ledger, note, sentGrants, story } from './histories/journal.mjs';
import { addRelay, killDuringAcceptance, killDuringJobs, sometimesKilling } from './histories/kills.mjs';
import { payments } from './histories/payments.mjs';
import { pointActions } from './histories/points.mjs';
import { dropNewerFile, providerActions, regulars, revokeRide, runJobs, stateNewest, watchWithdrawals } from './histories/rides.mjs';
import { advance, alarms, at, backUpNode, batches, cafe, certco, forgetAlarms, found, gateways, jobs, metro, night, ok, successor, wallet } from './world.mjs';

const without = (process.env.TANJI_WITHOUT ?? '').split(',');

// --- ordinary days ---

const actions = { ...providerActions, ...pointActions, ...consentActions, revokeRide, send: () => runJobs(metro, pick([certco, wallet, cafe])) };
const ofRides = [...Object.keys(providerActions), 'shiftFile', 'withdrawOrAccept', 'signUpAndCorrect'];
const ofPoints = [...Object.keys(pointActions), 'grant', 'signUpAndCorrect'];
// No gateway can repeat these if the ledger loses them.
const unrepeatable = ['erase', 'revokeOnLedger'];

/** Half of the actions are among those `favoured`. */
async function act(count, favoured = Object.keys(actions), skipped = []) {
  for (let step = 0; step < count; ++step) {
    const name = pick(oneIn(2) ? favoured : Object.keys(actions));
    if (without.includes(name) || skipped.includes(name)) continue;
    await (name in providerActions ? sometimesKilling([metro], actions[name]) : actions[name]());
  }
}

async function liveADay(favoured, skipped) {
  await act(6, favoured, skipped);
  if (!oneIn(5)) {
    note('the daily runs');
    await killDuringJobs(metro, () => at(4.1), pick([metro, metro, ledger]));
    await runJobs(metro, wallet, cafe);
    if (!oneIn(4)) await runJobs(certco);
  }
  await act(7, favoured, skipped);
  if (oneIn(2)) await runJobs(metro);
}

// --- checks ---

const textsOf = (paid) => paid.map(({ text }) => text);
const countingTexts = async () => textsOf((await payments()).filter(({ isCapped }) => !isCapped));

/** The ledger may only have moved from the payments `before` towards the books. */
async function checkNothingWrongIsPaid(before, isChecked = () => true) {
  // `before` has a ride twice if its file was replaced and accepted again while its correction waited for a verdict.
  const paid = textsOf(before);
  const allowed = [...paid, ...duePayments().filter((text) => !paid.includes(text))];
  const take = (text) => allowed.includes(text) && allowed.splice(allowed.indexOf(text), 1);
  const wrong = (await countingTexts()).filter((text) => isChecked(text) && !take(text));
  assert.deepEqual(wrong, [], 'paid twice, or paid although it is not due');
}

async function checkNothingDueIsTaken(before, isChecked = () => true) {
  const [due, paid] = [duePayments().filter(isChecked), textsOf(await payments())];
  assert.deepEqual(textsOf(before).filter((text) => due.includes(text) && !paid.includes(text)), [], 'taken back although it is due');
}

/** Runs the jobs until they send nothing more: a cap's room is refilled by one batch per run. */
async function sendAll() {
  const entryCount = async () => (await batches()).flatMap(({ leaves }) => leaves).length;
  for (let round = 0, before = -1; before !== (before = await entryCount()); ++round) {
    assert.ok(round < 20, 'the provider keeps sending');
    assert.deepEqual(await jobs(metro, certco), []);
  }
}

/** Staff state only the held rides again, so an outdated one that is not held stays wrong. Returns whether there were any. */
async function answerQuestions() {
  const held = await metro.sql("SELECT ended FROM rides WHERE state = 'new' OR tag IN (SELECT tag FROM ride_holds WHERE is_contested = 1)");
  if (!held.length || !(await metro.recover()).deliveries.length) return false;
  for (const trip of books.trips) if (held.some(({ ended }) => ended * 1000 === trip.end)) await stateNewest(trip);
  for (let { deliveries } = await metro.recover(); deliveries.length; ) {
    note(`recover --delivery ${deliveries[0]}`);
    ({ deliveries } = await metro.recover(`--delivery ${deliveries[0]} --yes`));
  }
  return true;
}

async function settle() {
  await advance(200_000);
  assert.deepEqual(await jobs(wallet, cafe), []);
  await sendAll();
  if (await answerQuestions()) await sendAll();
  assert.deepEqual(await jobs(wallet), []);
}

async function checkAccountsEqualBooks() {
  await settle();
  const paid = await payments();
  assert.deepEqual(textsOf(paid.filter(({ isIssued }) => !isIssued)), [], 'left for a person to attest');
  await checkNothingWrongIsPaid([]);
  assert.deepEqual(duePayments().filter((text) => !textsOf(paid).includes(text)), [], 'due, but not paid');
  for (const me of books.people) {
    const balance = { grams: ok(await me.ask('/v1/me')).lifetime_grams, points: await me.points() };
    const due = dueBalance(me);
    assert.deepEqual(balance, me.hasErased ? { ...balance, points: due.points } : due, `the account of ${me.name}`);
    if (me.hasWithdrawn) assert.equal(await liveLinkOf(me), undefined, `the consent of ${me.name} is back`);
  }
}

// --- the manual's steps ---

async function repeat(steps, ...lost) {
  for (const { text, step } of steps.filter(({ keepers }) => lost.some((each) => keepers.includes(each)))) {
    note(`repeat: ${text}`);
    await step();
    if (oneIn(8)) await runJobs(metro);
  }
}

const reordered = (steps) => [...shuffled(steps.filter(({ inAnyOrder }) => inAnyOrder)), ...steps.filter(({ inAnyOrder }) => !inAnyOrder)];

async function finishRecovery(gateway) {
  note(`${gateway.member} finishes: ${JSON.stringify((await gateway.finish()).waiting)}`);
}

// --- losses ---

/** Each saves a gateway, and returns the function that takes it back there. */
const ways = {
  backup: (gateway) => gateway.backup().then((saved) => () => gateway.restore(saved)),
  snapshot: (gateway) => gateway.snapshot().then((saved) => () => gateway.revert(saved)),
  failover: (gateway) => gateway.standby().then((saved) => () => gateway.failOver(saved)),
};

/** The gateways go back together, each in another way. Three seeds in a row have all combinations. */
async function loseDatabases(some, firstWay) {
  const favoured = some.includes(metro) ? ofRides : ofPoints;
  await act(4, favoured);
  const losses = [];
  for (const gateway of some) {
    const way = Object.keys(ways)[(firstWay + losses.length) % 3];
    note(`=== ${gateway.member} is saved for a ${way}`);
    losses.push({ gateway, way, goBack: await ways[way](gateway), sent: (await batches(gateway.member)).length });
  }
  const [firstStep, unorderedTrips] = [journal.length, watchWithdrawals()];
  await liveADay(favoured);
  // A failover that loses no write is no loss.
  await (some.includes(metro) ? actions.request() : runJobs(losses.find(({ way }) => way === 'failover').gateway));
  const before = await payments();

  let readNewerFile;
  for (const loss of losses) {
    const { gateway, way, goBack, sent } = loss;
    if (gateway === metro && way === 'backup') {
      await metro.stop();
      await advance(60_000);
      readNewerFile = dropNewerFile();
    }
    loss.isDetectable = way !== 'snapshot' || (await batches(gateway.member)).length > sent;
    note(`=== ${gateway.member} goes back${loss.isDetectable ? '' : ', and cannot tell'}`);
    await (oneIn(3) ? goBack() : killDuringJobs(gateway, goBack));
  }
  await night();
  const checkUnharmed = async (isChecked) => {
    if (losses.some(({ gateway, isDetectable }) => !isDetectable && gateway !== certco)) return;
    await checkNothingWrongIsPaid(before, isChecked);
    await checkNothingDueIsTaken(before, isChecked);
  };
  await checkUnharmed();

  for (const { gateway, isDetectable } of losses) {
    assert.ok((await gateway.recover(isDetectable ? '' : '--begin')).database, `${gateway.member} did not notice the loss`);
  }
  if (some.includes(metro)) await (readNewerFile ?? dropNewerFile())();
  await repeat(reordered(journal.slice(firstStep)), ...some);
  await checkUnharmed();
  for (const gateway of some) await finishRecovery(gateway);
  // Lost links end only now.
  for (const gateway of [wallet, metro]) assert.deepEqual(await gateway.jobs('endings'), []);
  if (some.includes(metro)) {
    // No question is answered yet. A held gate ride may still have the record of the one that it repairs.
    await runJobs(metro);
    await checkUnharmed(isOfNumberedTrip);
    for (const trip of unorderedTrips()) await stateNewest(trip);
  }
  await repeat(reordered(journal), ...(await linkAgain()));
}

async function loseLedger() {
  await act(4);
  note('=== the node is backed up');
  await backUpNode();
  const saved = { steps: journal.length, payments: await payments(), people: books.people.length, sales: books.sales.length };
  await liveADay(undefined, unrepeatable);
  // A verifier's revocation that the provider has not seen would stay lost.
  await runJobs(metro);

  const restart = oneIn(2);
  note(`=== a successor starts, and the gateways ${restart ? 'restart' : 'keep running'}`);
  const victim = pick([metro, metro, wallet]);
  await successor({ restart, accepting: gateways.filter((each) => each !== victim) });
  await killDuringAcceptance(victim);
  // What the manual says stays lost: sales without their reservations, and rides without consent.
  books.sales.length = saved.sales;
  for (const me of books.people.filter(({ hasWithdrawn }) => hasWithdrawn)) dropUnsentRides(me, saved.payments);
  await night();
  await checkNothingWrongIsPaid(saved.payments);

  for (const gateway of gateways) assert.ok((await gateway.recover()).ledger, `${gateway.member} did not notice the loss`);
  const lostPeople = books.people.slice(saved.people);
  for (const me of lostPeople) ok(await me.open());
  await linkAgain();
  // A grant that was requested before the lost period may have been sent in it.
  await repeat(journal.slice(0, saved.steps), sentGrants);
  await repeat(journal.slice(saved.steps), ledger, ...lostPeople);
  for (const gateway of gateways) await finishRecovery(gateway);
}

const episodes = [
  ['provider', () => loseDatabases([metro], seed)],
  ['provider', () => loseDatabases([metro], seed + 1)],
  ['others', () => loseDatabases([wallet, certco, cafe], seed)],
  ['successor', loseLedger],
];

async function playHistory() {
  while (regulars.length < 3) regulars.push(await signUp());
  for (const name of ['signUp', 'file', 'gateFile', 'gateFile']) await actions[name]();
  await runJobs(metro, certco);
  for (const [name, play] of shuffled(episodes)) {
    if (without.includes(name)) continue;
    forgetAlarms();
    await consentAgain(pick(regulars));
    await play();
    await checkAccountsEqualBooks();
  }
  // What the last recovery has left must still be correctable.
  await act(8, ofRides);
  await checkAccountsEqualBooks();
  for (const gateway of gateways) assert.equal((await gateway.recover()).database, null, `${gateway.member} reports a loss that it did not have`);
}

await found({
  async before() {
    for (const gateway of gateways) {
      gateway.set({ webhook: undefined });
      await addRelay(gateway);
    }
  },
});

test(`through restores, failovers and a successor, every account equals the books (TANJI_SEED=${seed})`, async (t) => {
  await playHistory().catch((fault) => {
    console.log([...story, ...alarms(), ...gateways.map((each) => `--- ${each.member}\n${each.log().slice(-1000)}`)].join('\n'));
    throw fault;
  });
  const counts = Object.entries(books).map(([name, list]) => `${list.length} ${name}`);
  t.diagnostic(`${counts.join(', ')}, ${(await batches()).length} batches, ${story.filter((line) => line.includes('kill of')).length} kills`);
});
