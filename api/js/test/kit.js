// What the kit promises, the same in every surrounding. This file uses nothing but the language; all
// else comes in `world`: a real node, a till, the operator's back end, random bytes and a transport.

function check(holds, sentence) {
  if (!holds) throw new Error(sentence);
}

async function refusalOf(work, sentence) {
  try {
    await work();
  } catch (refusal) {
    return refusal;
  }
  throw new Error(`${sentence}: nothing was refused`);
}

async function until(holds, sentence) {
  for (let tries = 0; tries < 600; tries += 1) {
    if (await holds()) return;
    await world.sleep(50);
  }
  throw new Error(`waited in vain: ${sentence}`);
}

const memory = (text = null) => ({ get: () => text, set: (next) => void (text = next) });

let world;
let kit;
let surroundings;
const openWith = (store, more = {}) => kit.open({ ...surroundings, store, ...more });

// --- proofs ---

// Whether a verdict shows nothing but what the good one shows. It may show less, if the name of a
// member was changed.
const isWithin = (verdict, good) =>
  verdict.receipts.every(({ leaf, parts }, i) => {
    const { leaf: provenLeaf, parts: provenParts } = good.receipts[i];
    const isSame = (a, b) => JSON.stringify(a) === JSON.stringify(b);
    return isSame(leaf, provenLeaf) && (!parts.length || isSame(parts, provenParts));
  });

// Changes one bit in the middle of every part of the file, or of `most` of them. What is still said to
// be proven has to be what was proven before.
function flip(name, text, policy, most) {
  const good = kit.verifyFile(text, policy, world.verifySignature);
  const failed = good.checks.filter(({ ok }) => !ok).map(({ kind, why }) => `${kind}: ${why}`);
  check(good.ok && good.leaf, `${name} is not proven: ${failed}`);
  const parts = [];
  text.replace(/[^\s"\\,:{}[\]]+/g, (part, at) => parts.push(at + (part.length >> 1)));
  const count = Math.min(parts.length, most);
  let refused = 0;
  for (let i = 0; i < count; i += 1) {
    const at = parts[Math.floor(((i + 0.5) * parts.length) / count)];
    const changed = String.fromCharCode(text.charCodeAt(at) ^ 1);
    const forged = text.slice(0, at) + changed + text.slice(at + 1);
    const verdict = kit.verifyFile(forged, policy, world.verifySignature);
    if (verdict.ok) {
      const place = JSON.stringify(text.slice(at - 20, at + 5));
      check(isWithin(verdict, good), `${name} was forged at ${place}`);
    } else {
      const [first] = verdict.checks.filter(({ ok }) => !ok);
      check(first.why, 'a failed check does not say why');
      const chinese = world.inChinese ? world.inChinese(first.why) : '有';
      check(/[\u4e00-\u9fff]/.test(chinese), `there is no Chinese for “${first.why}”`);
      refused += 1;
    }
  }
  check(refused > count / 2, `${name}: only ${refused} of ${count} changes were noticed`);
}

function proofs() {
  for (const { name, text, policy } of world.files) {
    flip(name, text, policy, world.flips);
    const { checks, ok } = kit.verifyFile(text, policy, kit.verifySignature);
    check(ok, `${name} is not proven with the signatures of the kit`);
    const kinds = checks.map(({ kind }) => kind);
    for (const kind of ['log', 'cosignature', 'quorum', 'path', 'leaf', 'part']) {
      check(kinds.includes(kind), `${name} has no check of its ${kind}`);
    }
  }
  for (const text of ['', 'null', '[]', '{}', '{"receipt":1}', '{"certificate":1,"receipts":[null]}']) {
    check(!kit.verifyFile(text, world.policy, kit.verifySignature).ok, `${text} was proven`);
  }
  check(!kit.verifyFile('{}', 'log x', kit.verifySignature).ok, 'a policy that is none was used');
}

// --- the wallet ---

async function phones(old) {
  const store = memory();
  const young = await openWith(store, { phone: 'Mi 14' });
  const code = await young.join(old.account());
  const other = code.replace(/^./, (digit) => (digit === '0' ? '1' : '0'));
  await refusalOf(() => old.addPhone(other), 'the code of another command');
  await old.addPhone(code);
  check((await young.home()).grams === (await old.home()).grams, 'two phones, two accounts');
  const [first, second] = (await old.phones()).sort((a, b) => Number(b.isThis) - Number(a.isThis));
  check(first.isThis && second.name === 'Mi 14', `the new phone is called ${second.name}`);
  await old.removePhone(young.keyId);
  const removed = (await old.phones()).find(({ keyid }) => keyid === young.keyId);
  check(removed && removed.until, 'the removed phone has no last day');
  const [warning] = (await young.home()).warnings;
  check(warning.kind === 'removal' && warning.text.zh, 'nothing warns of a change of keys');
  await young.object();
  check((await young.home()).warnings.length === 0, 'the change of keys goes on');
  return { young, store };
}

const pointsOf = async (wallet, offer) => {
  const { points } = await wallet.home();
  return Number(points.find(({ programme }) => programme === offer.programme).available);
};

// The till has looked at the purchase, and nobody else who is no holder.
async function readers(wallet, purchase) {
  const { data, since, missing } = await wallet.reads();
  const read = data.find(({ redemption }) => redemption === purchase.redemption);
  check(read && read.task === 'merchant' && read.what === 'purchase', 'nobody knows that the shop has read the purchase');
  check(read.node_member && read.member_name.zh, 'the reader has no name');
  check(since <= read.time && Array.isArray(missing), 'the list does not say how complete it is');
  const older = await wallet.reads({ before: `${read.time}` });
  check(!older.data.some(({ time }) => time >= read.time), 'older reads are not older');
}

async function shopping(wallet, otherPhone) {
  const offers = await wallet.offers({ affordable: true });
  const coffee = offers.find(({ offer }) => offer === 'shop.coffee');
  const before = await pointsOf(wallet, coffee);
  const purchase = await wallet.buy(coffee);
  check(/^TJ[A-Z2-7]{42}$/.test(purchase.code), `${purchase.code} is no pickup code`);
  check(purchase.until > Date.now() - 3_600_000, 'the reservation has no end');
  const verdict = wallet.verify(purchase.receipt);
  check(verdict.ok && verdict.leaf.id === purchase.redemption, 'the purchase is not proven');
  check(await wallet.hasCode(purchase.redemption), 'the phone does not know its own code');
  check(!(await otherPhone.hasCode(purchase.redemption)), 'another phone takes the code for its own');
  const done = purchase.done();
  await world.till(purchase.code);
  check((await done).state === 'confirmed', 'the till took the code, but nothing was bought');
  await readers(wallet, purchase);
  const [order] = (await wallet.orders()).data;
  check(order.redemption === purchase.redemption, 'the newest order is not the newest');
  const voucher = wallet.voucher(order);
  check(/^(\w{4}-){2}\w{4}$/.test(voucher), 'the voucher cannot be read');
  check(otherPhone.voucher(order) === null, 'another phone reads the voucher');
  await otherPhone.askVoucher(order.redemption);
  await world.sendVoucher(order.redemption);
  const [sent] = (await otherPhone.orders()).data;
  check(otherPhone.voucher(sent) === voucher, 'the voucher was not sent again');

  const second = await wallet.buy(coffee, 2);
  await second.cancel();
  check((await second.done()).state === 'released', 'a cancelled purchase is still held');
  const price = Number(coffee.price);
  check((await pointsOf(wallet, coffee)) === before - price, 'the points do not add up');

  const refusal = await refusalOf(() => wallet.buy({ ...coffee, price: '1' }), 'a wrong price');
  check(refusal.code === 'price_changed' && refusal.problem.detail_zh, `refused as ${refusal.code}`);
  return coffee;
}

// Lets the first `lost` commands through to the node, and loses the answers.
function losing(lost) {
  const bodies = [];
  const request = async (method, url, headers, body) => {
    const answer = await surroundings.request(method, url, headers, body);
    if (method === 'POST') bodies.push(body);
    if (method === 'POST' && bodies.length <= lost) throw new Error('the line was cut');
    return answer;
  };
  return { request, bodies };
}

async function lostAnswers(store, coffee) {
  const cut = losing(1);
  const wallet = await openWith(store, cut);
  const before = await pointsOf(wallet, coffee);
  const once = await wallet.buy(coffee);
  check(cut.bodies.length === 2 && cut.bodies[0] === cut.bodies[1], 'other bytes were sent again');
  await once.cancel();

  const dead = await openWith(store, { ...losing(1000), patienceMs: 0 });
  const refusal = await refusalOf(() => dead.buy(coffee), 'a dead line');
  check(refusal.code === 'unreachable' && dead.unanswered() === 1, 'the command was forgotten');
  const restarted = await openWith(store);
  await until(() => restarted.unanswered() === 0, 'the command is sent again after a restart');
  const [order] = (await restarted.orders()).data;
  check(order.state === 'reserved', 'the command that was stored is not in the ledger');
  const price = Number(coffee.price);
  check((await pointsOf(restarted, coffee)) === before - price, 'one purchase was booked twice');
  await restarted.cancel(order.redemption);
}

// A second tap, a lost answer and a phone without a network: one purchase, and its code is always there.
async function buyingOnce(store, coffee) {
  const wallet = await openWith(store);
  await wallet.home();
  const both = await Promise.all([1, 2].map(() => wallet.buy(coffee).catch((refusal) => refusal)));
  const [[purchase], [refusal]] = [both.filter(({ code }) => /^TJ/.test(code)), both.filter(({ isPending }) => isPending)];
  check(purchase && refusal && refusal.problem.detail_zh, 'two taps bought twice');
  const codes = () => wallet.codes().map(({ redemption, code, isAnswered }) => `${redemption} ${code} ${isAnswered}`).join();
  const expected = `${purchase.redemption} ${purchase.code} true`;
  check(codes() === expected, `${codes()} is shown for ${expected}`);
  await wallet.home();
  check(codes() === expected, `after a look at the ledger ${codes()} is shown for ${expected}`);

  const offline = { request: () => Promise.reject(new Error('no network')), patienceMs: 0 };
  const lost = await openWith(store, offline);
  check(lost.codes()[0].code === purchase.code && lost.last().grams, 'without a network the phone shows nothing');
  const nothing = await refusalOf(() => lost.buy(coffee), 'no network');
  check(nothing.code === 'unreachable' && !nothing.isPending, 'it says that it buys, and has sent nothing');
  const bad = (method, ...rest) =>
    method === 'POST' ? Promise.reject(new Error('no answer')) : surroundings.request(method, ...rest);
  const slow = await openWith(store, { request: bad, patienceMs: 0 });
  const pending = await refusalOf(() => slow.buy({ ...coffee, offer: 'shop.other' }), 'no answer');
  check(pending.isPending && slow.codes().some(({ isAnswered }) => !isAnswered), 'it does not say that it still buys');
  const back = await openWith(store);
  await until(() => back.unanswered() === 0, 'the purchase is sent when the network is back');
  check(back.codes().length === 1, 'a refused purchase is still shown');
  await back.cancel(purchase.redemption);
  await back.home();
  check(back.codes().length === 0, 'a cancelled purchase is still shown');
}

// Every refusal has a name, a code and a sentence in both languages.
async function refusals(young) {
  const empty = await openWith(memory());
  const page = (status) => ({ request: async () => ({ status, body: '<html>Bad gateway</html>' }), patienceMs: 0 });
  const known = memory(JSON.stringify({ seed: '11'.repeat(32), account: '1'.repeat(32), ledger: '2'.repeat(64), outbox: [] }));
  const stranger = await openWith(memory(JSON.stringify({ ...JSON.parse(known.get()), ledger: '' })));
  const all = {
    account_unknown: () => empty.home(),
    signature_missing: () => empty.create(() => '<html>Bad gateway</html>'),
    unreachable: async () => (await openWith(known, page(502))).home(),
    grant_invalid: () => stranger.home(),
    not_found: () => young.certificate('1'.repeat(32)),
    key_not_proven: () => young.addPhone('https://example.org'),
    insufficient_credits: () => young.retire('999999999999'),
  };
  for (const [code, work] of Object.entries(all)) {
    const refusal = await refusalOf(work, code);
    const { name, message, problem } = refusal;
    check(name === 'Refusal' && refusal.code === code, `${code}: refused as ${name} ${refusal.code}`);
    check(/^[\x20-\x7f]+$/.test(message) && /[\u4e00-\u9fff]/.test(problem.detail_zh), `${code}: ${message} ${problem.detail_zh}`);
  }
}

async function retiring(wallet) {
  check(kit.roundGrams('1287') === '1200' && kit.roundGrams('99') === null, 'the proposed grams are not round');
  const grams = Number((await wallet.home()).grams);
  const { retirement, file, verdict } = await wallet.retire('10', { name: '王小明' });
  check(file.includes(wallet.nameSalt(retirement)), 'the salt is not that of the certificate');
  check(verdict.ok && file.includes('王小明'), 'the certificate is not proven');
  check(!JSON.stringify(verdict.leaf).includes('王小明'), 'the name was published');
  check(!wallet.verify(file.replace('王小明', '王大明')).ok, 'another name was proven');
  check(!wallet.verify(file.replace('"grams":"10"', '"grams":"90"')).ok, 'other grams were proven');
  check(Number((await wallet.home()).grams) === grams - 10, 'the grams do not add up');
  const [line] = (await wallet.history({ limit: 1 })).data;
  check(line.source.kind === 'certificate', 'the newest line is not the retirement');
  flip('the certificate', file, surroundings.policy, world.flips);
}

// Nobody can undo a retirement, so a lost answer must not lead to a second one.
async function retiringOnce(store) {
  const dead = await openWith(store, { ...losing(1000), patienceMs: 0 });
  const grams = Number((await dead.home()).grams);
  for (const sentence of ['a lost answer', 'a second tap']) {
    const refusal = await refusalOf(() => dead.retire('1'), sentence);
    check(refusal.isPending, `${sentence}: ${refusal.message}`);
  }
  const back = await openWith(store);
  await until(() => back.unanswered() === 0, 'the retirement is sent again');
  const left = Number((await back.home()).grams);
  check(left === grams - 1, `of ${grams} g, ${left} are left after one retirement`);

  await back.retire('1');
  const bare = (method, url, ...rest) =>
    /certificate$/.test(url) ? Promise.reject(new Error('no answer')) : surroundings.request(method, url, ...rest);
  const half = await openWith(store, { request: bare, patienceMs: 0 });
  const { isPending, message } = await refusalOf(() => half.retire('1'), 'no certificate');
  check(isPending, `only the certificate is missing: ${message}`);
  await back.retire('1');
  check(Number((await back.home()).grams) === grams - 2, 'a repeat has retired again');
}

// Once an attempt may have reached the ledger, only a receipt settles the command.
async function retiringAtLyingNode(store) {
  const lie = { status: 403, body: JSON.stringify({ code: 'key_unknown', detail: 'a lie', retryable: false }) };
  let lies = 0;
  const lying = async (method, ...rest) => {
    if (method !== 'POST' || /dry_run/.test(rest[0])) return surroundings.request(method, ...rest);
    if (lies++) return lie;
    await surroundings.request(method, ...rest);
    throw new Error('no answer');
  };
  const misled = await openWith(store, { request: lying, patienceMs: 0 });
  const grams = Number((await misled.home()).grams);
  await refusalOf(() => misled.retire('1'), 'a lost answer');
  await until(async () => (await misled.home()) && (lies > 2 || !misled.unanswered()), 'the node lies twice');
  check(misled.unanswered() === 1, 'a refusal without proof has settled the retirement');
  const kept = JSON.parse(store.get());
  const back = await openWith(store);
  await until(() => back.unanswered() === 0, 'an honest node settles it');
  await back.retire('1');
  check(Number((await back.home()).grams) === grams - 1, 'one retirement did not count once');

  // After its expiry it blocks nothing, but the next tap is warned.
  const payload = 'eyJub3RfYWZ0ZXIiOjF9'; // {"not_after":1}
  const outbox = [{ ...kept.outbox[0], body: JSON.stringify({ payload }) }];
  const late = await openWith(memory(JSON.stringify({ ...kept, outbox })), { request: lying, patienceMs: 0 });
  await until(() => late.unanswered() === 0, 'the expired command is given up');
  for (const code of ['outcome_unknown', 'key_unknown']) {
    const refusal = await refusalOf(() => late.retire('1'), code);
    check(refusal.code === code && !refusal.isPending, `${refusal.code} in place of ${code}`);
  }
}

export async function testKit(tested, around) {
  [kit, world] = [tested, around];
  const { nodes, policy, random, vouchers, request } = world;
  surroundings = { nodes, policy, random, vouchers, request };
  const { now } = Date;
  Date.now = () => now.call(Date) + world.clockOffMs;
  try {
    proofs();
    world.say('proofs');

    const { seed, account } = world.holder;
    const old = await openWith(memory(JSON.stringify({ seed, account, ledger: '', outbox: [] })));
    check(Number((await old.home()).grams) > 10, 'the holder of the demo has nothing');
    const types = [];
    const stop = old.follow(({ type }) => types.push(type));
    const { young, store } = await phones(old);
    world.say('phones');
    const coffee = await shopping(young, old);
    world.say('shopping');
    await lostAnswers(store, coffee);
    await buyingOnce(store, coffee);
    world.say('lost answers');
    await refusals(young);
    world.say('refusals');
    await retiring(young);
    await retiringOnce(store);
    await retiringAtLyingNode(store);
    await until(() => types.includes('credit.retire'), 'the other phone hears of the retirement');
    stop();
    world.say('retirement');

    await young.stopPhone(old.keyId);
    const [frozen] = (await old.home()).warnings;
    check(frozen.kind === 'frozen', 'the account of a stolen phone is not frozen');
    const stopped = await refusalOf(() => old.buy(coffee), 'the thief buys');
    check(stopped.code === 'account_frozen', `the thief is refused as ${stopped.code}`);
    world.say('stolen phone');

    const newcomer = await openWith(memory());
    await newcomer.create(world.cosign);
    const home = await newcomer.home();
    check(home.account === newcomer.account() && home.grams === '0', 'no new account');
    world.say('new account');
  } finally {
    Date.now = now;
  }
}
