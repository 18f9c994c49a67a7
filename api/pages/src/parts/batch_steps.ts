// The story of a batch as a sum: what was issued, and what each correction took back.
import type {
  Activity,
  ActivityRevoke,
  ActivitySubmit,
  Counts,
  Figure,
} from '../../../js/src/contract.js';
import type { ProvenLeaf } from '../proof/leaf.js';
import type { SignedVerdict } from './batch_looked.js';

/** What the signed entries of a batch say. Empty until they are proven. */
export interface Signed {
  submit: ProvenLeaf | undefined;
  header: Partial<ActivitySubmit>;
  attest: ProvenLeaf | undefined;
  verdict: SignedVerdict;
  issued: { grams?: string; reserved?: string; points?: string; first?: string; last?: string };
  /** From rules 4 on: what the verdict published for the district and month. It can include earlier batches. */
  figure: Figure | undefined;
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
  /** The correction that replaced the records, from rules 4 on. */
  replacedBy?: string;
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
  figures?: Figure[];
  replaced?: { batch: string; records: number; state: string };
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

/** From rules 4 on, only these figures are about one batch alone. */
function takenByFigure({ figures = [] }: Effects): bigint | null {
  const own = figures.find(({ basis }) => basis === 'whole' || basis === 'venues');
  return own ? -BigInt(own.grams) : null;
}

function revocation(entry: ProvenLeaf, isPrivate: boolean, hasFigures: boolean): Revocation {
  const effects = effectsOf(entry);
  const { time, signers = [] } = entry.leaf;
  if (effects.replaced) {
    return {
      time,
      signers,
      reason: '',
      replacedBy: effects.batch?.id ?? '',
      records: effects.replaced.records,
      grams: takenByFigure(effects),
    };
  }
  const { reason, records } = entry.body as unknown as ActivityRevoke;
  return {
    ...{ time, signers, reason },
    records: records && records.reduce((sum, [first = 0, last = 0]) => sum + last - first + 1, 0),
    grams:
      hasFigures && !effects.credits && !effects.booked
        ? takenByFigure(effects)
        : takenBack(effects, isPrivate),
  };
}

/** Entries of other batches say nothing about this one. */
export function signedOf(leaves: ProvenLeaf[], { id, exact }: Activity): Signed {
  const own = leaves.filter(
    (each) => effectsOf(each).batch?.id === id && each.leaf.outcome === 'applied',
  );
  const submit = own.find(({ leaf }) => leaf.type === 'activity.submit' && leaf.id === id);
  const attest = own.find(({ leaf }) => leaf.type === 'activity.attest');
  const [reported, given] = [submit && effectsOf(submit), attest && effectsOf(attest)];
  // From rules 3 on, a submission does not say how much was counted.
  const isPrivate = reported !== undefined && reported.counted_ug === undefined;
  const replacing = leaves.filter((each) => effectsOf(each).replaced?.batch === id);
  const changes = [...own.filter(({ leaf }) => leaf.type === 'activity.revoke'), ...replacing].sort(
    (a, b) => a.index - b.index,
  );
  const [newest] = [...own, ...replacing].sort((a, b) => b.index - a.index).map(effectsOf);
  const figure = given?.figures?.filter(({ basis }) => basis !== 'tonnes').pop();
  return {
    submit,
    header: (submit?.leaf.public ?? submit?.body ?? {}) as Partial<ActivitySubmit>,
    attest,
    verdict: (attest?.body ?? {}) as SignedVerdict,
    issued: { ...(figure && { grams: figure.grams }), ...given?.batch },
    figure,
    people: given?.allocations?.count ?? reported?.accounts ?? 0,
    revocations: changes.map((each) => revocation(each, isPrivate, exact !== undefined)),
    state: newest?.replaced?.batch === id ? newest.replaced.state : newest?.batch?.state,
  };
}

/** The grams that still count. Null if that is not public. */
export const gramsLeft = ({ live_grams: left }: Activity): bigint | null =>
  left ? BigInt(left) : null;

/** The grams as the node tells them and as the verdict proves them. A node may hide them only if the verdict has none. */
export function issuedGrams(
  { grams }: Activity,
  { attest, issued, figure }: Signed,
  otherwise?: string,
): { told: unknown; proven: unknown } {
  const isHidden = grams === null && attest && (figure || issued.grams === undefined);
  return { told: grams, proven: isHidden ? null : (issued.grams ?? otherwise) };
}

/** Records that were not counted in full, by what became of them. */
export const lessCounted = (counts: Counts): [keyof Counts, number][] =>
  (Object.entries(counts) as [keyof Counts, number][]).filter(
    ([name, number]) => name !== 'counted' && number > 0,
  );
