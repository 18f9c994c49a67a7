// Pins the ledger before a member's key first signs in this browser. From then on all keys here sign for that ledger
// alone, and only somebody who enters another ID or file can change it (parts/pinning.ts).
import type { Refusal } from '../../../js/src/client.js';
import type { Ledger, Membership } from '../../../js/src/contract.js';
import { type Pin, followsFrom, pinOfGenesis } from '../../../js/src/proof/pin.js';
import { askText } from '../node.js';
import { secondNode } from '../shop/second_node.js';
import { say } from '../text.js';
import { type StoredPin, keepPin, recallPin, versionOf } from './pin.js';
import { withSignatures } from './signature.js';
import { fail, failAsUnendorsed, trust } from './trust.js';

/** All programs that can run these rules make hand-over certificates. */
const rulesWithCertificates = 6;

interface Founded {
  rules?: number;
  before?: Founded;
}

const foundingRules = ({ rules = 0, before }: Founded): number =>
  before ? foundingRules(before) : rules;

/**
 * People compare the ID, so a node must not show the right one with voters of its own choice. Only on a ledger that
 * is older than hand-over certificates, the nodes' word has to do for later voters, and the pin says so.
 */
async function checkedPin({ ledger, policy }: Pin): Promise<StoredPin> {
  const genesis = await askText('v1/genesis');
  const founding = pinOfGenesis(genesis);
  if (founding.ledger !== ledger) failAsUnendorsed();
  if (await followsFrom(founding, policy, askText, withSignatures)) return { ledger, policy };
  const mayLackCertificates = foundingRules(JSON.parse(genesis) as Founded) < rulesWithCertificates;
  if (!mayLackCertificates || versionOf(policy) === 1) failAsUnendorsed();
  return { ledger, policy, isUnconfirmed: true };
}

/** A second node that does not answer has no say. */
async function secondNodeAgrees({ ledger, policy }: Pin): Promise<boolean> {
  const second = secondNode();
  if (!second) return true;
  try {
    const [root, membership] = await Promise.all([
      second.call<Ledger>('/v1/ledger'),
      second.call<Membership>(`/v1/memberships/${versionOf(policy)}`),
    ]);
    return root.ledger === ledger && membership.policy === policy;
  } catch (fault) {
    return (fault as Refusal).problem.retryable === true;
  }
}

async function pinAtFirstUse(): Promise<Pin> {
  const pin = await checkedPin(await trust());
  if (!(await secondNodeAgrees(pin)))
    fail(
      'pin',
      say(
        '两个节点的账本或签名密钥不一致。请向其他成员单位索取账本编号，手动锁定。',
        'The two nodes disagree about the ledger or its keys. Get the ledger ID from another member, and pin it.',
      ),
    );
  keepPin(pin);
  return pin;
}

/** The ledger to sign for. Without a pin so far, it rejects with Distrust or Refused if it cannot make one. */
export const pinned = async (): Promise<Pin> => recallPin() ?? pinAtFirstUse();
