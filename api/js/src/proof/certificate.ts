// What a file says beside its receipts, compared with what they prove (docs/formats.md §7.2, §7.4).
import { commit, sha256Hex } from '../hash.js';
import { Report, must } from './check.js';
import { type Json, type Leaf, type Proven, bodyOf } from './receipt.js';

type Members = { [name: string]: Json };
type Range = [number, number];

const isIn = (ranges: Range[], n: number): boolean =>
  ranges.some(([first, last]) => first <= n && n <= last);

/** Whether the leaf takes the record away from its batch. */
function removes(leaf: Leaf, batch: string, record: number): boolean {
  if (leaf.outcome !== 'applied' || { ...leaf.effects.batch }.id !== batch) return false;
  const body = bodyOf(leaf) as { verdict?: string; except?: Range[]; records?: Range[] | null };
  if (leaf.type === 'activity.attest') {
    return body.verdict === 'reject' || isIn(body.except || [], record);
  }
  return leaf.type === 'activity.revoke' && (!body.records || isIn(body.records, record));
}

/** The entry of the first part of a kind, with its place among such entries. */
function entryOf(proven: Proven, kind: string): { n: number; entry: Members } {
  const part = proven.parts.find((each) => each.kind === kind && each.text);
  must(part && part.text, `there is no ${kind}`);
  return { n: part.n as number, entry: JSON.parse(part.text) as Members };
}

/** Checks that the second receipt is the attestation of the batch in the first, for its account. */
export function checkPair(submitted: Proven, attested: Proven, report: Report): void {
  report.step('pair', '', () => {
    const { leaf: submit } = submitted;
    const { leaf: attest } = attested;
    must(submit && attest, 'a receipt is not proven');
    must(
      submit.type === 'activity.submit' &&
        attest.type === 'activity.attest' &&
        { ...attest.effects.batch }.id === submit.id,
      'the attestation is for another batch',
    );
    const record = entryOf(submitted, 'record');
    must(!removes(attest, submit.id, record.n), 'the attestation excludes this record');
    const { account } = entryOf(attested, 'allocation').entry;
    must(record.entry.account === account, 'record and allocation belong to different accounts');
  });
}

/** A valid revocation fails the file: what it shows no longer counts. */
export function checkRevocation(submitted: Proven, revoking: Proven, report: Report): void {
  report.step('revocation', '', () => {
    const { leaf: submit, parts } = submitted;
    const { leaf } = revoking;
    must(submit && leaf, 'a receipt is not proven');
    const isAbout = parts.some(
      ({ kind, n }) => kind === 'record' && removes(leaf, submit.id, n as number),
    );
    must(isAbout, 'it does not revoke this record');
    must(false, `the record was revoked: ${bodyOf(leaf).reason}`);
  });
}

/** The leaf has to name the digest of each document that the file shows. */
export function checkDocuments(documents: string[], { leaf }: Proven, report: Report): void {
  for (const document of documents) {
    report.step('document', '', () => {
      const isNamed = leaf && JSON.stringify(leaf).includes(sha256Hex(document));
      must(isNamed, 'the leaf names another document');
    });
  }
}

/** What the leaf of a retirement proves, in the words of a certificate. */
function retirementIn({ ledger, leaf, index, checkpoint }: Proven): Members {
  must(leaf && checkpoint, 'the receipt is not proven');
  const { retirement, inventory } = leaf.effects;
  must(leaf.type === 'credit.retire' && retirement, 'its leaf is not a retirement');
  const isSealed = leaf.class === 'sealed';
  const { account, purpose, beneficiary, commitment, statement, ...request } = isSealed
    ? leaf.public
    : bodyOf(leaf);
  const grams = request.amount as string;
  const [whole, rest] = [grams.slice(0, -6) || '0', grams.padStart(7, '0').slice(-6)];
  return {
    ...(ledger ? { ledger } : {}),
    ...{ origin: checkpoint.origin, id: leaf.id, account: account as Json },
    account_is: isSealed ? 'commitment' : 'account',
    ...{ purpose: purpose as Json, beneficiary: inventory ? inventory.title : beneficiary || null },
    commitment: /^0*$/.test((commitment as string | null) || '') ? null : (commitment as Json),
    ...(isSealed ? {} : { statement: statement || null }),
    ...{ class: request.class as Json, grams, first: retirement.first, last: retirement.last },
    ...{ leaf_index: index, time: leaf.time, tonnes: Number(whole) },
    tonnes_exact: `${whole}.${rest}`.replace(/\.?0*$/, ''),
    methodology: { ref: (request.class as string).split(':')[1] || '' },
  };
}

const isObject = (value: Json | undefined): value is Members =>
  typeof value === 'object' && value !== null && !Array.isArray(value);

/** Compares figures, and returns the pointers of those that the leaf does not prove. */
function compare(shown: Members, proven: Members, at: string, report: Report): string[] {
  const names = Object.keys(proven);
  const unproven = Object.keys(shown).filter((n) => !names.includes(n) && shown[n] !== null);
  const deeper = names.map((name) => {
    const [said, held] = [shown[name], proven[name]];
    if (isObject(said) && isObject(held)) return compare(said, held, `${at}/${name}`, report);
    if (said === undefined && name === 'tonnes_exact') return []; // older ones do not have it
    report.step('figure', `${at}/${name}`, () => {
      const [shownText, provenText] = [JSON.stringify(said), JSON.stringify(held)];
      must(shownText === provenText, `the file says ${shownText}, the ledger ${provenText}`);
    });
    report.sound = true; // figures do not build on each other
    return [];
  });
  return unproven.map((name) => `${at}/${name}`).concat(...deeper);
}

/** Compares the certificate of a retirement with its receipt. */
export function checkRetirement(file: Members, proven: Proven, report: Report): string[] {
  const figures = report.step('figure', '', () => retirementIn(proven));
  if (!figures) return [];
  const unproven = compare(file, figures, '', report);
  if (file.opening) {
    report.step('figure', '/opening', () => {
      const { name, salt } = file.opening as { name: string; salt: string };
      const isRight = commit('beneficiary', salt, name) === figures.commitment;
      must(isRight, 'the name is not the one that was committed to');
    });
  }
  return unproven.filter((name) => !/^.(certificate|receipt|unproven|opening)$/.test(name));
}
