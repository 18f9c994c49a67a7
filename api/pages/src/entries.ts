// What happened, in words that everybody understands.
import type { Event, Figure } from '../../js/src/contract.js';
import { to } from './route.js';
import { say } from './text.js';

type EntryType = Event['type'] | 'ledger.continues';

// Each type has a name here, or the compiler complains.
const titles: { [type in EntryType]: [string, string] } = {
  'account.close': ['一个账户关闭了', 'An account was closed'],
  'account.erase': ['有人删除了自己的行为数据', 'Somebody had erased what they did'],
  'account.freeze': ['一个账户冻结了', 'An account was frozen'],
  'account.object': ['有人反对更换账户的密钥', 'Somebody objected to new keys of an account'],
  'account.open': ['开了一个账户', 'An account was opened'],
  'account.recover': ['一个账户在找回', 'An account gets new keys'],
  'account.rekey': ['一个账户换了手机或密钥', 'An account changed its phones or keys'],
  'account.settle': ['一个账户结清了', 'An account was settled'],
  'account.thaw': ['一个账户解冻了', 'An account was thawed'],
  'account.vouch': ['登记方核实了一个账户的密钥', 'A registrar vouched for a key of an account'],
  'activity.attest': ['核查了一批', 'A verifier decided on a batch'],
  'activity.lapse': ['有的批次到期没有核查', 'Batches were not checked in time'],
  'activity.revoke': ['收回了算错的', 'What was wrong was taken back'],
  'activity.submit': ['报来了一批', 'A batch was reported'],
  'backlog.book': ['规则升级前等待入账的更正已入账', 'Corrections from before the new rules were booked'],
  'chain.observe': ['记下了公共区块链的一个区块', 'A block of a public chain was noted'],
  'checkpoint.certified': ['各单位签了名', 'The members signed'],
  'clearing.close': ['两家单位对完了一个月的账', 'Two members closed a month'],
  'clearing.paid': ['一个月的账付清了', 'A month was paid'],
  'credit.assign': ['把减排量交给了别人', 'Grams were given'],
  'credit.cancel': ['取消了减排量', 'Grams were cancelled'],
  'credit.retire': ['用减排量抵消了排放', 'Grams were retired'],
  'credit.transfer': ['转让了减排量', 'Grams were transferred'],
  'draw_key.add': ['核查方加了抽样用的密钥', 'A verifier got a key for drawing samples'],
  'event_key.add': ['加了一把防止重复计算的密钥', 'A key against double counting was added'],
  'factors.publish': ['公布了排放因子', 'Emission factors were published'],
  'inventory.file': ['提交了排放清单', 'An inventory of emissions was filed'],
  'inventory.green': ['用绿证或外部碳信用抵消了排放', 'Green certificates or outside credits covered emissions'],
  'key.add': ['一家单位加了密钥', 'A member got a key'],
  'key.revoke': ['一家单位的密钥作废了', 'A key of a member was revoked'],
  'ledger.continues': ['这本账接着上一本', 'This ledger goes on with an earlier one'],
  'ledger.genesis': ['账本开张', 'The ledger was founded'],
  'member.admit': ['来了一家新单位', 'A member was admitted'],
  'member.remove': ['一家单位退出了', 'A member was removed'],
  'member.rename': ['一家单位更名了', 'A member was renamed'],
  'member.restore': ['一家单位恢复参加', 'A member was restored'],
  'member.suspend': ['一家单位暂停参加', 'A member was suspended'],
  'membership.abandon': ['放弃更换节点', 'A change of nodes was given up'],
  'membership.change': ['换了记账的节点', 'The nodes changed'],
  'membership.decide': ['决定更换节点', 'A change of nodes was decided'],
  'methodology.publish': ['公布了一种算法', 'A methodology was published'],
  'methodology.withdraw': ['停用了一种算法', 'A methodology was withdrawn'],
  'node.move': ['一个节点换了地址', 'A node has a new address'],
  'offer.close': ['一样权益下架了', 'An offer was closed'],
  'offer.publish': ['积分能换新的东西了', 'An offer was published'],
  'offer.restock': ['一样权益补了货', 'An offer was restocked'],
  'offer.revise': ['一样权益改了', 'An offer was revised'],
  'points.expire': ['有积分到期了', 'Points expired'],
  'points.mature': ['有积分可以用了', 'Points became available'],
  'programme.publish': ['公布了积分规则', 'The rules of points were published'],
  'proposal.expire': ['一个提案过期了', 'A proposal expired'],
  'proposal.open': ['有了一个提案', 'A proposal was opened'],
  'proposal.vote': ['有单位投了票', 'A member voted'],
  'proposal.withdraw': ['一个提案撤回了', 'A proposal was withdrawn'],
  'redemption.confirm': ['用积分换了东西', 'Points were spent'],
  'redemption.expire': ['有预留没人来取', 'Reservations expired'],
  'redemption.refund': ['退了积分', 'Points were refunded'],
  'redemption.release': ['取消了一次兑换', 'A reservation was cancelled'],
  'redemption.reserve': ['预留了一样东西', 'Something was reserved for points'],
  'redemption.unpaid': ['一次离线兑换没有付成', 'A sale without a network was not paid'],
  'role.end': ['一家单位不再做某件事', 'A role ended'],
  'role.grant': ['一家单位可以做一件新的事', 'A member got a role'],
  'role.limit': ['限制了托管成员每天能代办多少', 'What a custodian does alone was limited'],
  'rules.activate': ['决定用新的规则', 'New rules were decided'],
  'scheme.publish': ['公布了一套碳普惠规则', 'A scheme was published'],
  'scheme.review': ['定了核查结论要几个人签署', 'It was decided how many people sign a verdict'],
  'shop.enrol': ['来了一家商户', 'A shop was enrolled'],
  'threshold.set': ['改了表决需要的票数', 'The votes that a decision needs have changed'],
  'voucher.ask': ['有人要一张兑换券', 'Somebody asked for a voucher'],
  'voucher.send': ['送出了一张兑换券', 'A voucher was sent'],
  'voucher.use': ['用了一张兑换券', 'A voucher was used'],
};

/** A later release may have more types. */
export function entryTitle(type: string): string {
  const title = (titles as { [type: string]: [string, string] })[type];
  return title ? say(...title) : say('新的一类记录', 'An entry of a new kind');
}

/** What was refused did not happen, so nothing of it is named. */
export const titleOfEntry = (type: string, outcome: string | undefined): string =>
  outcome === 'refused' ? say('一条没有执行的指令', 'A command that was refused') : entryTitle(type);

export interface Effects {
  batch?: { id: string; state: string; grams?: string };
  figures?: Figure[];
  replaced?: { batch: string; records: number };
  retirement?: { id: string };
  offer?: { id: string };
  document?: { ref: string };
  proposal?: { id: string };
  redemption?: { id: string; state: string };
  credits?: { unit: string; from: string; to: string; amount: string }[];
  points?: { unit: string; from: string; to: string; amount: string }[];
}

/** The pages of what an entry is about. */
export function subjects(type: string, effects: Effects): [string, string][] {
  const { batch, replaced, retirement, offer, document, proposal } = effects;
  const found: [string, string][] = [];
  if (batch) found.push([say('这一批的来历', 'The story of this batch'), to('batches', batch.id)]);
  if (replaced) found.push([say('被更正的批次', 'The batch that it corrects'), to('batches', replaced.batch)]);
  if (retirement) found.push([say('证书', 'The certificate'), to('retirements', retirement.id)]);
  if (offer) found.push([say('这样权益', 'The offer'), to('offers', offer.id)]);
  if (proposal) found.push([say('提案', 'The proposal'), to('proposals', proposal.id)]);
  if (document) {
    const page = type === 'factors.publish' ? 'factors' : 'methodologies';
    found.push([document.ref, to(page, document.ref)]);
  }
  return found;
}
