// Run by tests/end_to_end/public_text.sh: node public_text.mjs PROGRAMS FOLDER
import assert from 'node:assert/strict';
import { spawnSync } from 'node:child_process';
import { mkdirSync } from 'node:fs';
import { setTimeout as sleep } from 'node:timers/promises';
import { Alliance, Key, hex, sha256, startProgram, stopProgram } from './alliance.mjs';

const [programs, folder] = process.argv.slice(2);
const words = 'any-words';
const inventedClass = `${words}:${words}@1:440300:2026`;
// Once this node leads, it waits for a stalled follower instead of stepping down, and so refuses that one its vote.
const leading = ['consensus.election_ticks=1000', 'consensus.tick_ms=200'];
const groupType = 'application/vnd.tanji.command-group+json';

async function post(url, body) {
  for (;;) {
    const reply = await fetch(url, { method: 'POST', headers: { 'Content-Type': 'application/json' }, body });
    const answer = await reply.json();
    if (!(answer.answers?.[0].body ?? answer).retryable) {
      return answer;
    }
    await sleep(100);
  }
}

// Runs `story` with an empty demo whose nodes have these settings.
async function withNodes(rules, settings, story) {
  mkdirSync(`${folder}/${rules}`);
  const options = ['--empty', '--nodes', `${settings.length}`, ...(rules === 'latest' ? [] : ['--rules', rules])];
  const alliance = await Alliance.start(programs, `${folder}/${rules}`, ...options);
  await alliance.stop();
  const nodes = [];
  try {
    for (const [n, sets] of settings.entries()) {
      const file = `${alliance.folder}/node-${n + 1}/node.toml`;
      const line = [`${programs}/tanjid`, 'start', '-c', file, ...sets.flatMap((each) => ['--set', each])];
      const isUp = () => fetch(`${alliance.facts.nodes[n].api}/livez`).then(Boolean, () => false);
      nodes.push(await startProgram(line, `${file}.log`, isUp));
    }
    await story(alliance, alliance.facts.nodes.map(({ api }) => api));
  } finally {
    await Promise.all(nodes.map(stopProgram));
  }
}

// The commands in which a person's key can name something, with the code of their refusal.
function attempts(account, rules) {
  const grams = { account, class: inventedClass, amount: '900000000', instruction: null };
  const retire = { ...grams, purpose: 'voluntary', beneficiary: null, commitment: hex(32), statement: '', inventory: null };
  const assign = { ...grams, to: 'metro', purpose: 'assign', consent: null, consideration: null };
  const reserve = { account, offer: `shop.${words}`, quantity: 1, points: '1', hold_s: 900, instruction: null };
  return [
    ['credit.retire', { ...retire, beneficiary: words, commitment: null }, 'forbidden'],
    ['credit.retire', { ...retire, account: hex(16), beneficiary: words, commitment: null }, 'forbidden'],
    ['credit.retire', retire, 'class_unknown'],
    ['credit.retire', { ...retire, account: words }, 'signatures_insufficient'],
    ['credit.assign', assign, 'class_unknown'],
    ['credit.assign', { ...assign, to: words }, 'account_unknown'],
    ['credit.assign', { ...assign, account: words, to: account }, 'account_unknown'],
    ['credit.transfer', { ...grams, account: 'metro', to: 'ev', memo: words }, 'signatures_insufficient'],
    ['redemption.reserve', reserve, 'offer_unknown', rules !== '1'],
    ['redemption.reserve', { ...reserve, account: words }, 'account_unknown', rules !== '1'],
    // These leaves show nothing of the body.
    ['credit.transfer', { ...grams, to: words, memo: words }, 'account_unknown', true],
    ['credit.cancel', { ...grams, reason: 'obligation' }, 'class_unknown', true],
  ];
}

async function personsWords(alliance, urls, rules) {
  const [key, account] = [Key.fresh(), hex(16)];
  const send = (url, type, body, keys) => post(`${url}/v1/commands?until=certified`, alliance.envelope(alliance.payload(type, body), keys));
  const opening = { account, kind: 'user', keys: [key.public.toString('base64')], owner: null };
  assert.equal((await send(urls[0], 'account.open', opening, [alliance.key('wallet'), key])).outcome, 'applied');
  for (const url of urls) {
    for (const [type, body, code, recorded = false] of attempts(account, rules)) {
      const answer = await send(url, type, body, [key]);
      assert.deepEqual([answer.code, answer.recorded], [code, recorded], `${url} ${type} ${JSON.stringify(answer)}`);
      assert.ok(code !== 'forbidden' || answer.detail_zh.includes('姓名'), 'the remedy is named in Chinese too');
    }
  }
  return { key, account, send };
}

async function publicLog(url) {
  const { size } = await (await fetch(`${url}/v1/ledger`)).json();
  const leaves = Array.from({ length: size }, (_, n) => fetch(`${url}/v1/leaves/${n}`).then((reply) => reply.text()));
  return (await Promise.all(leaves)).join('\n');
}

await withNodes('1', [[]], async (alliance, urls) => {
  await personsWords(alliance, urls, '1');
  const log = await publicLog(urls[0]);
  assert.ok(log.includes('credit.cancel') && !log.includes(words), log);
});

async function makeFirstNodeLead({ facts: { nodes: [first, second] } }) {
  const tanjid = (...line) => spawnSync(`${programs}/tanjid`, line, { encoding: 'utf8' }).stdout;
  for (const end = Date.now() + 600_000; !/^node .*, leader of term/m.test(tanjid('status', '--admin', first.admin)); await sleep(300)) {
    assert.ok(Date.now() < end, 'the first node never leads');
    tanjid('transfer', '--admin', second.admin);
  }
}

// A settings file may still have the retired keys, which turn nothing off.
const retired = ['api.public_text=anyone', 'api.strict_text=false'];

await withNodes('latest', [leading, retired], async (alliance, [leader, follower]) => {
  await makeFirstNodeLead(alliance);
  const { key, account, send } = await personsWords(alliance, [leader, follower], 'latest');
  const settings = await Promise.all([leader, follower].map(async (url) => (await (await fetch(`${url}/v1`)).json()).public_text));
  assert.deepEqual(settings, ['organisations', 'organisations']);

  const [[type, body]] = attempts(account);
  for (const url of [leader, follower]) {
    const payload = alliance.payload(type, body);
    const root = sha256(Buffer.of(0), 'tanji/group@v1\n', payload).toString('hex');
    const sig = key.sign(groupType, JSON.stringify({ count: 1, root })).toString('base64');
    const group = { signatures: [{ keyid: key.id, sig }], commands: [{ payload: Buffer.from(payload).toString('base64') }] };
    const { answers } = await post(`${url}/v1/groups`, JSON.stringify(group));
    assert.equal(answers[0].body.code, 'forbidden');
  }

  // A member publishes, even in a refused command, until its key is revoked or it is suspended.
  const memo = (member, text, keys) =>
    send(leader, 'credit.transfer', { account: member, to: 'metro', class: 'a1:b1@1:440300:2026', amount: '1', memo: text, instruction: null }, keys);
  const governors = ['metro', 'ev', 'wallet', 'registry'].map((member) => alliance.key(member));
  const [added, entry] = alliance.newKey('shop', ['command']);
  const decide = async (...command) => assert.equal((await send(leader, ...command, [...governors, alliance.key('shop')])).outcome, 'applied', command[0]);
  await decide('key.add', { member: 'shop', key: entry });
  assert.equal((await memo('shop', 'words-of-a-member', [added])).recorded, true);
  await decide('key.revoke', { key: added.id, reason: 'lost' });
  const revoked = await memo('shop', words, [added, key]);
  assert.deepEqual([revoked.code, revoked.recorded], ['key_revoked', false]);

  // A till's key publishes nothing but its own revocation, in fixed words.
  const [till, tillEntry] = alliance.newKey('shop', ['till'], '0');
  await decide('key.add', { member: 'shop', key: tillEntry });
  for (const [keys, ...command] of [
    [[till], 'factors.publish', { document: words }],
    [[till, added, key], 'factors.publish', { document: words }],
    [[till], 'key.revoke', { key: alliance.key('shop').id, reason: 'lost' }],
    [[till], 'key.revoke', { key: till.id, reason: words }],
  ]) {
    for (const url of [leader, follower]) assert.equal((await send(url, ...command, keys)).recorded, false, command[0]);
  }
  assert.equal((await send(leader, 'key.revoke', { key: till.id, reason: 'stolen or lost' }, [till])).outcome, 'applied');

  await decide('member.suspend', { member: 'shop', reason: 'audit' });
  const suspended = await memo('shop', words, [alliance.key('shop')]);
  assert.deepEqual([suspended.code, suspended.recorded], ['member_suspended', false]);

  const log = await publicLog(leader);
  assert.ok(log.includes('words-of-a-member') && !log.includes(words), log);
});

for (const [footer, fault] of [
  ['"text"', /must be a list of up to 8/],
  [`[${Array(9).fill('{text = "a"}')}]`, /must be a list of up to 8/],
  ['["a"]', /element 1 must have `text`/],
  ['[{text = "a"}, {text = "a", link = "https://a.example"}]', /element 2 must have `text`/],
  ['[{text = " "}]', /`text` must be one line/],
  ['[{text = "a\\nb"}]', /`text` must be one line/],
  [`[{text = "${'a'.repeat(201)}"}]`, /`text` must be one line/],
  ['[{text = "a", url = "javascript:void(0)"}]', /`url` must be an http or https URL/],
  [`[{text = "a", url = "https://${'a'.repeat(500)}"}]`, /`url` must be an http or https URL/],
]) {
  const line = ['config', 'check', '--file-only', '-c', `${folder}/1/demo/node-1/node.toml`, '--set', `api.footer=${footer}`];
  const { status, stderr } = spawnSync(`${programs}/tanjid`, line, { encoding: 'utf8' });
  assert.equal(status, 78, footer);
  assert.match(stderr, fault);
}
console.log('public text: ok');
