// A pin: a ledger's ID, and the newest policy that is known to follow from it. A new policy counts only if a log entry
// states it, under a checkpoint for which the known voters vouch (signers.ts). A successor needs a new pin.
import type { Membership } from '../contract.js';
import { sha256Hex } from '../hash.js';
import type { Page } from '../types.js';
import type { VerifySignature } from './checkpoint.js';
import { ledgerOf, readPolicies } from './policy.js';
import type { Leaf } from './receipt.js';
import {
  type Founding,
  type LeafProof,
  minCosigners,
  placeOf,
  policyOfVoters,
  vouchFor,
} from './signers.js';

export interface Pin {
  ledger: string;
  policy: string;
}

/** Gets a node's answer at a path such as `v1/genesis`, byte for byte. */
export type AskText = (path: string) => Promise<string>;
/** Runs a check with a function that verifies signatures. */
type WithSignatures = (check: (isSigned: VerifySignature) => boolean) => boolean | Promise<boolean>;

export const originOf = (policy: string): string => /^log ([^+]+)\+/m.exec(policy)?.[1] ?? '';

/** The policy that follows from a genesis file or a successor's file (docs/formats.md, "Checkpoint"). */
export function policyOfGenesis(text: string): string {
  const genesis = JSON.parse(text) as Founding;
  const voters = genesis.plan?.nodes ?? (genesis.nodes ?? []).filter(({ voter }) => voter);
  return `# tanji policy 1 from size 0\n# ledger ${sha256Hex(text)}\n${policyOfVoters(voters, minCosigners(genesis))}`;
}

export const pinOfGenesis = (text: string): Pin => ({
  ledger: sha256Hex(text),
  policy: policyOfGenesis(text).replace(/^# ledger .*\n/m, ''),
});

/** The last of a file's policies, because retired voters could sign anything. */
export const newestPolicy = (text: string): string =>
  text.slice(Math.max(0, text.lastIndexOf('# tanji policy ')));

/** From a genesis file, a successor's file, or the policies of `tanji trust update`, of which the last counts. */
export function pinOfFile(text: string): Pin | null {
  if (/"tanji": ?"(genesis|successor)\/1"/.test(text)) return pinOfGenesis(text);
  const ledger = ledgerOf(text);
  return ledger && text.includes('# tanji policy ') ? { ledger, policy: newestPolicy(text) } : null;
}

async function readMemberships(ask: AskText): Promise<Membership[]> {
  const all: Membership[] = [];
  for (let cursor: string | null = ''; cursor !== null;) {
    const text = await ask(`v1/memberships?limit=500${cursor && `&cursor=${cursor}`}`);
    const page = JSON.parse(text) as Page<Membership>;
    all.push(...page.data);
    cursor = page.next;
  }
  return all;
}

/** Whether the policy follows from the pin. An earlier one does not. */
export async function followsFrom(
  pin: Pin,
  policy: string,
  ask: AskText,
  withSignatures: WithSignatures,
): Promise<boolean> {
  if (policy === pin.policy) return true;
  const [voters] = readPolicies(pin.policy);
  const memberships = await readMemberships(ask);
  const newest = memberships.find((each) => each.policy === policy);
  if (!voters || !newest || originOf(policy) !== voters.origin) return false;
  const receipt = JSON.parse(await ask(`v1/leaves/${newest.leaf_index}/receipt`)) as LeafProof;
  const [place, genesis] = [placeOf(receipt, voters), await ask('v1/genesis')];
  if (!place || sha256Hex(genesis) !== pin.ledger) return false;
  const least = minCosigners(JSON.parse(genesis) as Founding);
  const handovers = memberships.map(({ handover }) => handover).filter(Boolean) as LeafProof[];
  const isVouched = await withSignatures((isSigned) =>
    vouchFor(voters, least, handovers, place.note, isSigned),
  );
  return (
    isVouched && (JSON.parse(receipt.leaf) as Leaf).effects.policy?.digest === sha256Hex(policy)
  );
}
