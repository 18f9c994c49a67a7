// Commands that change members, keys and terms, for random tests. They concern a spare member, a
// spare shop and a fresh account, so that the alliance goes on working whatever is applied.
import { Key, hex, sha256 } from './alliance.mjs';

const name = { zh: '合成', en: 'SYNTHETIC' };
const terms = { role: 'acquirer', scope: [], rank: null, until: null };
const reason = 'random';
const day = 86_400_000;

async function submit(alliance, type, body, keys) {
  const payload = alliance.payload(type, body);
  const response = await fetch(`${alliance.url}/v1/commands`, {
    method: 'POST',
    headers: { 'Content-Type': 'application/json' },
    body: alliance.envelope(payload, keys),
  });
  if (response.status !== 200) throw new Error(`${type}: ${await response.text()}`);
  return { id: JSON.parse(payload).id, digest: sha256(payload).toString('hex') };
}

// Makes what the commands need.
export async function prepareDecisions(alliance, governors) {
  const decide = (type, body) => submit(alliance, type, body, governors);
  const [spare, entry] = alliance.newKey('spare', ['command']);
  const region = '440300';
  await decide('member.admit', { member: 'spare', name, region, keys: [entry], roles: [terms] });
  await submit(alliance, 'shop.enrol', { shop: 'stall', name, region, keys: [] }, [spare]);
  const action = { type: 'member.suspend', v: 1, body: { member: 'spare', reason } };
  const open = { action, expires_at: Date.now() + day };
  const proposal = await submit(alliance, 'proposal.open', open, governors.slice(0, 1));
  const holder = Key.fresh();
  const account = hex(16);
  const keys = [holder.public.toString('base64')];
  const wallet = alliance.key('wallet');
  await submit(alliance, 'account.open', { account, kind: 'user', keys, owner: null }, [
    wallet,
    holder,
  ]);
  return { spare, proposal, open, holder, account, wallet };
}

// A body of each type, and who has to sign it.
export function decidingCommands(alliance, governors, prepared) {
  const { spare, proposal, open, holder, account, wallet } = prepared;
  const [first, second] = governors;
  const region = '440300';
  const own = { account, instruction: null };
  const fresh = Key.fresh();
  const keys = [fresh.public.toString('base64')];
  const evidence = hex(32);
  const newKey = (member) => alliance.newKey(member, ['till'], '5')[1];
  const scheme = {
    scheme: 'spare-scheme',
    title: name,
    authority: 'SYNTHETIC',
    issues: 'credits',
    accepts: ['verified'],
    reserve_ppm: 0,
    correction_days: 1,
    obligation_days: 1,
    registrar: null,
    recovery_days: 7,
  };
  return {
    'account.close': [{ ...own, forfeit: true }, holder],
    'account.freeze': [own, holder],
    'account.object': [{ account }, holder],
    'account.recover': [{ account, keys, evidence }, wallet, fresh],
    'account.rekey': [{ ...own, add: keys, remove: [] }, holder, fresh],
    'account.settle': [{ account, recover: false, evidence }, alliance.key('registry')],
    'account.thaw': [{ account, evidence }, wallet],
    'event_key.add': [{ year: 2099, from: null, digest: hex(32) }, ...governors],
    'key.add': [{ member: 'stall', key: newKey('stall') }, spare],
    'key.revoke': [{ key: spare.id, reason: 'lost' }, spare],
    'member.admit': [
      { member: 'other', name, region, keys: [newKey('other')], roles: [] },
      ...governors,
    ],
    'member.remove': [{ member: 'stall', successor: null, reason }, spare],
    'member.restore': [{ member: 'stall' }, spare],
    'member.suspend': [{ member: 'stall', reason }, spare],
    'methodology.withdraw': [
      { methodology: 'nothing@1', from: Math.floor(Date.now() / 1000) + 9_999, reason },
      ...governors,
    ],
    'node.move': [{ node: 99, address: 'node.example:8461' }, spare],
    'proposal.open': [open, first],
    'proposal.vote': [{ proposal: proposal.id, digest: proposal.digest, approve: false }, second],
    'proposal.withdraw': [{ proposal: proposal.id }, first],
    'role.end': [{ member: 'spare', role: 'acquirer', scope: [] }, ...governors],
    'role.grant': [{ member: 'spare', ...terms, role: 'merchant' }, ...governors],
    'rules.activate': [{ rules: 2, block: null }, ...governors],
    'scheme.publish': [scheme, ...governors],
    'shop.enrol': [{ shop: 'booth', name, region, keys: [] }, spare],
    'threshold.set': [{ action: 'role', threshold: 'majority' }, ...governors],
  };
}
