// The alliance changes: members, keys and terms, by votes or by one envelope. A shop is
// enrolled, and a person's keys are replaced.
import { Key, hex } from './alliance.mjs';

const day = 86_400_000;
const commands = '/v1/commands';
const done = { status: 200 };
const name = { zh: '合成', en: 'SYNTHETIC' };
const names = ['ev', 'metro', 'registry', 'shop', 'verico', 'wallet'];
const terms = { role: 'acquirer', scope: [], rank: null, until: null };

// The alliance has the newest rules from its genesis on, and no release knows rules 99.
async function askForNewerRules({ refuse }) {
  await refuse('rules.activate', { rules: 2, block: null }, 409, 'rules_not_next');
  await refuse('rules.activate', { rules: 99, block: null }, 409, 'rules_not_known');
}

async function admitMembers({ stage, apply, refuse }) {
  const { alliance } = stage;
  const [bank, entry] = alliance.newKey('bank', ['governor', 'command']);
  const body = { member: 'bank', name, region: '440300', keys: [entry], roles: [terms] };
  await refuse('member.admit', { ...body, member: 'other' }, 422, 'key_not_proven');
  await apply('member.admit', body);
  await refuse('member.admit', body, 409, 'member_exists');
  const reason = 'audit';
  await apply('member.suspend', { member: 'bank', reason });
  await refuse('member.suspend', { member: 'bank', reason }, 409, 'member_state');
  await refuse('proposal.withdraw', { proposal: hex(16) }, 403, 'member_suspended', [bank]);
  await apply('member.restore', { member: 'bank' });
  await apply('role.grant', { member: 'bank', ...terms, role: 'merchant' });
  await apply('role.end', { member: 'bank', role: 'merchant', scope: [] });
  await refuse('role.end', { member: 'bank', role: 'merchant', scope: [] }, 404, 'role_unknown');
  const leave = { member: 'registry', successor: null, reason };
  await refuse('member.remove', leave, 409, 'member_in_use');
  return bank;
}

// The governors vote until the proposal is executed.
async function vote({ stage, governors, apply, refuse }) {
  const action = { type: 'threshold.set', v: 1, body: { action: 'scheme', threshold: 'majority' } };
  const open = { action, expires_at: Date.now() + day };
  const [first, second, ...others] = governors;
  await refuse('proposal.open', { ...open, expires_at: 1 }, 422, 'time_invalid', [first]);
  const wrong = { ...open, action: { ...action, type: 'offer.close' } };
  await refuse('proposal.open', wrong, 422, 'action_invalid', [first]);
  const { id } = await stage.send('/v1/proposals', 'proposal.open', open, [first]);
  await stage.get('/v1/proposals?state=open');
  const { digest } = (await stage.get(`/v1/proposals/${id}`)).json;
  const ballot = { proposal: id, digest, approve: true };
  const path = `/v1/proposals/${id}/vote`;
  await stage.send(path, 'proposal.vote', ballot, [second], done);
  await refuse('proposal.vote', { ...ballot, digest: hex(32) }, 422, 'digest_mismatch', [second]);
  await refuse('proposal.vote', { ...ballot, proposal: hex(16) }, 404, 'proposal_unknown', [
    second,
  ]);
  for (const governor of others) {
    const { state } = (await stage.get(`/v1/proposals/${id}`)).json;
    if (state !== 'open') break;
    await apply('proposal.vote', ballot, [governor]);
  }
  const { state } = (await stage.get(`/v1/proposals/${id}`)).json;
  if (state !== 'executed') stage.complaints.add('a proposal', `is ${state} after all votes`);
  await refuse('proposal.vote', ballot, 409, 'proposal_closed', [second]);
  const dropped = await apply('proposal.open', open, [first]);
  await apply('proposal.withdraw', { proposal: dropped.id }, [first]);
  await stage.get('/v1/proposals');
}

async function changeTerms({ stage, apply, refuse }) {
  const scheme = (await stage.get('/v1/schemes')).json.data[0];
  delete scheme.reviewers; // scheme.review sets it
  await apply('scheme.publish', { ...scheme, recovery_days: 1 });
  const other = { ...scheme, recovery_days: 1, issues: 'points-only' };
  await refuse('scheme.publish', other, 422, 'scheme_invalid');
  const soon = Math.floor(Date.now() / 1000) + 3600;
  const withdrawal = { methodology: 'metro-shenzhen@2', from: soon, reason: 'SYNTHETIC' };
  await apply('methodology.withdraw', withdrawal);
  await refuse('methodology.withdraw', withdrawal, 409, 'version_withdrawn');
  const key = { year: 2090, from: null, digest: hex(32) };
  await apply('event_key.add', key);
  await refuse('event_key.add', key, 409, 'event_key_exists');
  await stage.get('/v1/event-keys');
  const memberships = (await stage.get('/v1/memberships?limit=500')).json.data;
  const { node, member, address } = memberships.at(-1).voters[0];
  await apply('node.move', { node, address }, [stage.alliance.key(member)]);
  await refuse('node.move', { node: 99, address }, 404, 'node_unknown');
}

async function enrolShop({ stage, apply, refuse }, acquirer) {
  const { alliance } = stage;
  const [till, entry] = alliance.newKey('noodles', ['till'], '40');
  const [reader, reading] = alliance.newKey('noodles', ['reader']);
  const body = { shop: 'noodles', name, region: '440300', keys: [entry] };
  await refuse('shop.enrol', body, 403, 'role_missing', [stage.keys.verico]);
  await apply('shop.enrol', body, [acquirer]);
  await apply('key.add', { member: 'noodles', key: reading }, [acquirer]);
  await stage.get('/v1/members?acquirer=bank');
  await stage.get('/v1/members/noodles');
  const bearer = alliance.grant('noodles', reader);
  await stage.get('/v1/redemptions?merchant=noodles', { bearer });
  await stage.get('/v1/clearing', { bearer });
  await stage.get('/v1/accounts/noodles', { bearer });
  await apply('key.revoke', { key: till.id, reason: 'sold' }, [till]);
  const again = { key: till.id, reason: 'sold' };
  await refuse('key.revoke', again, 403, 'key_revoked', [acquirer]);
  await refuse('key.revoke', { ...again, key: hex(16) }, 404, 'key_not_found', [acquirer]);
  await stage.get(`/v1/keys/${till.id}`);
  await stage.get(`/v1/keys/${till.id}/commands?limit=5`);
}

async function changePersonalKeys({ stage, apply, refuse }) {
  const account = hex(16);
  const [phone, tablet, stolen] = [Key.fresh(), Key.fresh(), Key.fresh()];
  const keys = [stolen.public.toString('base64')];
  const { wallet } = stage.keys;
  await apply('account.open', { account, kind: 'user', keys, owner: null }, [wallet, stolen]);
  const own = { account, instruction: null };
  const evidence = hex(32);
  const added = { ...own, add: [tablet.public.toString('base64')], remove: [] };
  await apply('account.rekey', added, [stolen, tablet]);
  await apply('account.freeze', own, [tablet]);
  await refuse('account.freeze', own, 409, 'account_frozen', [tablet]);
  await apply('account.thaw', { account, evidence }, [wallet]);
  const recovery = { account, keys: [phone.public.toString('base64')], evidence };
  await apply('account.recover', recovery, [wallet, phone]);
  await apply('account.object', { account }, [stolen]);
  const bearer = stage.alliance.grant(account, tablet);
  await stage.get(`/v1/accounts/${account}`, { bearer });
  await stage.get(`/v1/accounts/${account}/home`, { bearer });
  await refuse('account.thaw', { account, evidence }, 409, 'change_open', [wallet]);
  const settlement = { account, recover: true, evidence };
  await refuse('account.settle', settlement, 403, 'signatures_insufficient', [wallet]);
  await apply('account.settle', settlement, [stage.alliance.key('registry')]);
  await apply('account.close', { ...own, forfeit: false }, [phone]);
  await stage.get(`/v1/accounts/${account}`, { bearer: stage.alliance.grant(account, phone) });
}

export async function decide(stage) {
  const governors = names.map((each) => stage.alliance.key(each));
  const story = {
    stage,
    governors,
    apply: (type, body, keys = governors) => stage.send(commands, type, body, keys, done),
    refuse: (type, body, status, code, keys = governors) =>
      stage.refuse(commands, type, body, keys, status, code),
  };
  await askForNewerRules(story);
  const bank = await admitMembers(story);
  governors.push(bank);
  await vote(story);
  await changeTerms(story);
  await enrolShop(story, bank);
  await changePersonalKeys(story);
  await stage.get('/v1/decisions?from=1&limit=100');
}
