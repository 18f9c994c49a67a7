// The sums that the members have added up and signed. They stand in for the browser's own where a log has more
// entries than a phone should read (docs/formats.md §21). Version 1 counts by month of publication, version 2 by month
// and district of the activities.
import { fromBase64, utf8 } from '../../../js/src/bytes.js';
import type { SignedSavings, SignedSavings2 } from '../../../js/src/contract.js';
import { sha256Hex, signedBytes } from '../../../js/src/hash.js';
import { isMet, readPolicies } from '../../../js/src/proof/policy.js';
import { Refused, askJson, listPath } from '../node.js';
import type { Bilingual } from '../text.js';
import { membersOf } from './pin.js';
import { withSignatures } from './signature.js';
import { type Trust, fail } from './trust.js';

interface Parts {
  month: string;
  methodologies: { methodology: string; grams: string }[];
  regions: { region: string; grams: string }[];
  days: { day: string; grams: string }[];
}

export interface SignedSums {
  /** The version. */
  savings: number;
  ledger: string;
  /** So many entries were added up. */
  size: number;
  /** When the last of them was made. */
  time: number;
  methodologies: { methodology: string; title: Bilingual; grams: string }[];
  months: { month: string; grams: string; digest: string }[];
  /** The parts of the month that was asked for. Null if nothing was saved in it. */
  parts: Parts | null;
  /** Who has signed. */
  signers: string[];
}

/** Month and region are null if the log does not show them. */
export interface Cell {
  month: string | null;
  scheme: string;
  methodology: string;
  year: string;
  region: string | null;
  grams: string;
}

export interface Cells extends Omit<SignedSums, 'parts' | 'signers'> {
  /** Those of the requested months, and all without a month. */
  cells: Cell[];
}

export interface SignedCells extends Cells {
  /** Whether a quorum has signed them lately. */
  isSigned: boolean;
  signers: string[];
}

type Signed = Pick<SignedSavings, 'savings' | 'signatures'>;

const payloadType = 'application/vnd.tanji.savings+json';
/** Members sign three times a minute, so nobody has to believe older sums. */
const oldAfterMs = 3_600_000;

async function ask<T>(path: string): Promise<T | null> {
  try {
    return await askJson<T>(path);
  } catch (error) {
    // A new ledger has no signatures yet.
    if (error instanceof Refused && error.problem.status === 404) return null;
    throw error;
  }
}

/** Those whose signature under the text is good, and whether they are enough. */
async function signersOf(
  { savings, signatures }: Signed,
  size: number,
  file: string,
): Promise<[string[], boolean]> {
  const policies = readPolicies(file);
  const policy = policies.filter(({ from }) => from <= size).pop() ?? policies[0];
  if (!policy) return [[], false];
  const message = signedBytes(payloadType, utf8(savings));
  const good = await withSignatures((isSigned) =>
    policy.keys.filter(({ witness, key }) => {
      const line = signatures.find(({ cosigner }) => witness && cosigner === witness);
      const signature = line && fromBase64(line.signature);
      return signature?.length === 64 && isSigned(message, signature, key);
    }),
  );
  const signers = good.map(({ witness }) => witness);
  return [membersOf(signers), isMet(policy, new Set(signers))];
}

const isCurrent = (sums: Cells | SignedSums, { ledger, checkpoint }: Trust): boolean =>
  sums.ledger === ledger &&
  (sums.size >= checkpoint.size || sums.time > Date.parse(checkpoint.time) - oldAfterMs);

/**
 * Null if there are none, or if too few members have signed them lately. Rejects with Distrust if the node shows
 * other parts of a month than those that were signed.
 */
export async function signedSums(known: Trust, month: string | null): Promise<SignedSums | null> {
  const answer = await ask<SignedSavings>(listPath('log/savings', { month }));
  if (!answer) return null;
  const sums = JSON.parse(answer.savings) as SignedSums;
  const [signers, isSigned] = await signersOf(answer, sums.size, known.policy);
  if (!isSigned || sums.savings !== 1 || !isCurrent(sums, known)) return null;
  const parts = answer.month === null ? null : (JSON.parse(answer.month) as Parts);
  const stated = sums.months.find((each) => each.month === parts?.month);
  if (answer.month !== null && sha256Hex(answer.month) !== stated?.digest) {
    fail('total', 'the parts of the month are not those that the members signed');
  }
  return { ...sums, parts, signers };
}

const askCells = (from: string | null, to: string | null): Promise<SignedSavings2 | null> =>
  ask((from ?? to) ? listPath('log/savings/2', { from, to }) : 'log/savings/2');

function readCells({ savings, parts }: SignedSavings2): Cells {
  const { undated = [], ...sums } = JSON.parse(savings) as Cells & { undated?: Cell[] };
  const months = [
    ...parts.map((text) => JSON.parse(text) as { month: string; cells: Cell[] }),
    { month: null, cells: undated },
  ];
  return {
    ...sums,
    cells: months.flatMap(({ month, cells }) => cells.map((cell) => ({ ...cell, month }))),
  };
}

/** One month of version 2, by default the newest, without any check. Null if the node has none. */
export async function unverifiedCells(month: string | null): Promise<Cells | null> {
  const answer = await askCells(month, month);
  return answer && readCells(answer);
}

/**
 * Version 2. `to` defaults to the newest month, and `from` to `to`. Null if the node has none. Rejects with Distrust
 * if the node changes, adds or omits a month.
 */
export async function signedCells(
  known: Trust,
  from: string | null,
  to: string | null,
): Promise<SignedCells | null> {
  const answer = await askCells(from, to);
  if (!answer) return null;
  const sums = readCells({ ...answer, parts: [] });
  const last = to ?? sums.months.at(-1)?.month ?? '';
  const digests = sums.months
    .filter(({ month }) => month >= (from ?? last) && month <= last)
    .map(({ digest }) => digest);
  if (sums.savings !== 2 || answer.parts.map((text) => sha256Hex(text)).join() !== digests.join()) {
    fail('total', 'the parts of the month are not those that the members signed');
  }
  const [signers, hasQuorum] = await signersOf(answer, sums.size, known.policy);
  return { ...readCells(answer), signers, isSigned: hasQuorum && isCurrent(sums, known) };
}
