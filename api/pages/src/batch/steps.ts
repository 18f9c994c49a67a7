// The story of a batch as a sum: what was issued, and what each correction took back.
import type { Activity, ActivityRevoke, ActivitySubmit, Counts } from '../../../js/src/contract.js';
import type { ProvenLeaf } from '../proof/leaf.js';
import type { SignedVerdict } from './looked.js';

/** What the signed entries of a batch say. Empty until they are proven. */
export interface Signed {
  submit: ProvenLeaf | undefined;
  header: Partial<ActivitySubmit>;
  attest: ProvenLeaf | undefined;
  verdict: SignedVerdict;
  issued: { grams?: string; reserved?: string; points?: string; first?: string; last?: string };
  /** How many people got something, or would get it. 0 if no entry says so. */
  people: number;
  revocations: Revocation[];
  /** After the newest of these entries. */
  state: string | undefined;
}

export interface Revocation {
  time: number;
  signers: string[];
  reason: string;
  /** Null for all that were left. */
  records: number | null;
  /** Null if it is published later, together with other corrections. */
  grams: bigint | null;
}

interface Effects {
  batch?: Signed['issued'] & { id: string; state: string };
  allocations?: { count: number };
  credits?: { amount: string }[];
  obligation?: object;
  counted_ug?: string;
  accounts?: number;
  booked?: Booked;
}

/** Corrections that were published together. */
export interface Booked {
  batches: number;
  grams: string;
}

const effectsOf = ({ leaf }: ProvenLeaf): Effects => leaf.effects as Effects;

function takenBack({ credits, obligation, booked }: Effects, isPrivate: boolean): bigint | null {
  if (booked) return booked.batches === 1 ? BigInt(booked.grams) : null;
  if (isPrivate && !credits && !obligation) return null;
  return (credits ?? []).reduce((sum, { amount }) => sum + BigInt(amount), 0n);
}

function revocation(entry: ProvenLeaf, isPrivate: boolean): Revocation {
  const { reason, records } = entry.body as unknown as ActivityRevoke;
  return {
    time: entry.leaf.time,
    signers: entry.leaf.signers ?? [],
    reason,
    records: records && records.reduce((sum, [first = 0, last = 0]) => sum + last - first + 1, 0),
    grams: takenBack(effectsOf(entry), isPrivate),
  };
}

/** Entries of other batches say nothing about this one. */
export function signedOf(leaves: ProvenLeaf[], id: string): Signed {
  const own = leaves.filter((each) => effectsOf(each).batch?.id === id && each.leaf.outcome === 'applied');
  const submit = own.find(({ leaf }) => leaf.type === 'activity.submit' && leaf.id === id);
  const attest = own.find(({ leaf }) => leaf.type === 'activity.attest');
  const [reported, given] = [submit && effectsOf(submit), attest && effectsOf(attest)];
  // From rules 3 on, a submission does not say how much was counted.
  const isPrivate = reported !== undefined && reported.counted_ug === undefined;
  const [newest] = [...own].sort((a, b) => b.index - a.index);
  return {
    submit,
    header: (submit?.leaf.public ?? submit?.body ?? {}) as Partial<ActivitySubmit>,
    attest,
    verdict: (attest?.body ?? {}) as SignedVerdict,
    issued: given?.batch ?? {},
    people: given?.allocations?.count ?? reported?.accounts ?? 0,
    revocations: own.filter(({ leaf }) => leaf.type === 'activity.revoke').map((each) => revocation(each, isPrivate)),
    state: newest && effectsOf(newest).batch?.state,
  };
}

/** The grams that still count. Nodes of earlier releases say only what was taken from accounts. */
export const gramsLeft = ({ grams, live_grams: left, corrections }: Activity & { live_grams?: string }): bigint =>
  left === undefined ? BigInt(grams) - BigInt(corrections?.reversed ?? 0) : BigInt(left);

/** Records that were not counted in full, by what became of them. */
export const lessCounted = (counts: Counts): [keyof Counts, number][] =>
  (Object.entries(counts) as [keyof Counts, number][]).filter(([name, number]) => name !== 'counted' && number > 0);
