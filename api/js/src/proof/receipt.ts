// Receipts: what the ledger holds, proven without asking it (docs/formats.md §7).
import { fromBase64, fromHex, hasLength, isEqual, textOf, toHex } from '../bytes.js';
import {
  commandType,
  commit,
  groupText,
  groupType,
  keyId,
  sha256Hex,
  signedBytes,
} from '../hash.js';
import { type Check, Report, must } from './check.js';
import { type Checkpoint, type VerifySignature, checkNote } from './checkpoint.js';
import type { Policy } from './policy.js';
import { groupLeaf, leafHash, rootOf } from './tree.js';

export type Json = null | boolean | number | string | Json[] | { [name: string]: Json };

/** What somebody knows before he verifies. */
export interface Trust {
  policies: Policy[];
  /** Empty if the policy file does not state it. */
  ledger: string;
  /** Known public keys, by their ids. Signatures of other keys on commands are not checked. */
  keys: Map<string, Uint8Array>;
  verifySignature: VerifySignature;
}

interface CountRoot {
  count: number;
  root: string;
}

/** Where a command is in a group that has one signature for all. */
interface GroupPlace {
  index: number;
  count: number;
  path: string[];
}

/** A leaf of the log, with the members that a verification reads. */
export interface Leaf {
  leaf: number;
  class: 'open' | 'sealed' | 'system';
  block: number;
  time: number;
  type: string;
  id: string;
  digest: string;
  signers: string[];
  payload: string;
  signatures: string[];
  groups?: (GroupPlace | null)[];
  public: { [name: string]: Json };
  outcome: string;
  /** Why the command was refused. */
  code: string | null;
  effects: {
    batch?: { id: string };
    redemption?: { id: string; until?: number };
    offer?: { id: string; revision: number };
    points?: { unit: string; from: string; to: string; amount: string }[];
    policy?: { version: number; digest: string };
    retirement?: { first: string; last: string };
    inventory?: { title: string };
    results_root?: string;
    accounts?: number;
    conflicts?: CountRoot;
    allocations?: CountRoot;
    lines?: CountRoot;
  };
}

export interface Part {
  kind: string;
  n: number;
  text?: string;
  hash?: string;
  siblings: string[];
  of: number;
  entry: string;
  envelope: {
    payloadType: string;
    payload: string;
    signatures: { keyid: string; sig: string; group?: GroupPlace }[];
  };
  salt: string;
  account: string;
}

export type ProvenPart = Pick<Part, 'kind'> & Partial<Part>;

export interface Receipt {
  receipt: number;
  ledger?: string;
  leaf_index: number;
  leaf: string;
  proof: string;
  parts?: Part[];
}

/** What a receipt proves. Without a checkpoint or a leaf, that part is not proven. */
export interface Proven {
  /** Empty if neither the policy file nor the leaf names it. */
  ledger: string;
  checkpoint: Checkpoint | null;
  index: number;
  leaf: Leaf | null;
  /** What is proven of the parts, in their order. Of a command, also the signatures by known keys. */
  parts: ProvenPart[];
}

const hash32 = (text: string): Uint8Array => {
  const bytes = fromBase64(text);
  must(hasLength(bytes, 32), 'a hash does not have 32 bytes');
  return bytes;
};

const hashesOf = (texts: string[]): Uint8Array[] => {
  must(texts.length <= 63, 'the path is too long');
  return texts.map(hash32);
};

/** Splits a tlog-proof into the lines before its checkpoint, and the checkpoint. */
export function splitProof(proof: string): [string[], string] {
  const end = proof.indexOf('\n\n');
  const lines = proof.slice(0, Math.max(end, 0)).split('\n');
  must(lines.shift() === 'c2sp.org/tlog-proof@v1', 'it is not a proof');
  return [lines, proof.slice(end + 2)];
}

const newestLeaf = 3;

const members = {
  open: 'id,digest,signers,payload,signatures',
  sealed: 'id,digest,signers,public',
  system: 'public',
};

/** Accepts a value only as the ledger writes it: no fractions, no control characters. */
function requirePlain(_name: string, value: unknown): unknown {
  const isPlain =
    typeof value === 'string'
      ? // eslint-disable-next-line no-control-regex
        !/[\0-\x08\x0b\x0c\x0e-\x1f\x7f]/.test(value)
      : typeof value !== 'number' || (Number.isSafeInteger(value) && value >= 0);
  must(isPlain, 'the leaf is not in canonical form');
  return value;
}

/** The ledger that the leaf itself names. Empty if it names none. */
function ledgerIn(leaf: Leaf): string {
  if (leaf.type === 'ledger.genesis') return sha256Hex(leaf.public.genesis as string);
  return leaf.class === 'open' ? (JSON.parse(leaf.payload) as { ledger: string }).ledger : '';
}

function readLeaf(text: string, trust: Trust): Leaf {
  const leaf = JSON.parse(text, requirePlain) as Leaf;
  must(!(leaf.leaf > newestLeaf), 'its leaf is newer than this program');
  const groups = leaf.groups && leaf.class === 'open' ? ',groups' : '';
  const names = `leaf,class,block,pos,time,type,${members[leaf.class]}${groups},outcome,code,reason,index,effects`;
  must(
    JSON.stringify(leaf) === text && Object.keys(leaf).join() === names,
    'the leaf is not in canonical form',
  );
  if (leaf.class === 'open') {
    const message = signedBytes(commandType, leaf.payload);
    const command = JSON.parse(leaf.payload) as { [name: string]: Json };
    must(sha256Hex(message) === leaf.digest, 'the command does not match its digest');
    const isIts = command.id === leaf.id && command.type === leaf.type;
    must(isIts, 'the leaf has the command of another one');
    leaf.signers.forEach((signer, i) =>
      isSigner(
        trust,
        signer,
        inGroup(leaf.payload, (leaf.groups || [])[i]) || message,
        leaf.signatures[i],
      ),
    );
  }
  return leaf;
}

/** What the signature of the command's group signs. Nothing if it was signed alone. */
const inGroup = (
  payload: string | Uint8Array,
  place?: GroupPlace | null,
): Uint8Array | null | undefined =>
  place &&
  signedBytes(
    groupType,
    groupText(
      place.count,
      rootOf(place.index, place.count, groupLeaf(payload), hashesOf(place.path)),
    ),
  );

/** Whether a known key made the signature. Of an unknown key, nobody can say it. */
function isSigner(trust: Trust, signer: string, message: Uint8Array, base64 = ''): boolean {
  const key = trust.keys.get(signer);
  const signature = fromBase64(base64);
  must(hasLength(signature, 64), 'a signature does not have 64 bytes');
  must(
    !key || trust.verifySignature(message, signature, key),
    `${signer} did not sign the command`,
  );
  return Boolean(key);
}

/** The body of the command in an open leaf. */
export const bodyOf = (leaf: Leaf): { [name: string]: Json } =>
  (JSON.parse(leaf.payload) as { body: { [name: string]: Json } }).body;

function entryHash({ text, hash }: Part): Uint8Array {
  const made = text === undefined ? fromHex(hash || '') : leafHash(text);
  must(hasLength(made, 32) && toHex(made) === (hash || toHex(made)), 'its hash does not match');
  return made;
}

/** The tree in which the part's entry stands. The leaf states its root, never the part. */
function treeOf(part: Part, leaf: Leaf): CountRoot | undefined {
  const { effects } = leaf;
  if (part.kind === 'conflict') return effects.conflicts;
  if (part.kind === 'allocation') return effects.allocations;
  if (part.kind === 'line') return effects.lines;
  if (leaf.type !== 'activity.submit') return undefined;
  const header = leaf.class === 'sealed' ? leaf.public : bodyOf(leaf);
  const { count, records_root } = header as { count: number; records_root: string };
  const root = part.kind === 'record' ? records_root : effects.results_root;
  return root === undefined ? undefined : { count, root };
}

function checkPlace(part: Part, tree: CountRoot | null | undefined, hash: Uint8Array): void {
  must(tree, 'the leaf has no such entries');
  must(
    Number.isSafeInteger(part.n) &&
      toHex(rootOf(part.n, tree.count, hash, hashesOf(part.siblings))) === tree.root,
    'the path does not lead to the root in the leaf',
  );
}

function checkCommand({ kind, envelope }: Part, leaf: Leaf, trust: Trust): ProvenPart {
  const { payloadType, payload, signatures } = envelope;
  const digits = payload.replace(/-/g, '+').replace(/_/g, '/').replace(/=+$/, '');
  const bytes = fromBase64(digits + '==='.slice((digits.length + 3) % 4));
  must(bytes, 'the command is not base64');
  const message = signedBytes(payloadType, bytes);
  must(sha256Hex(message) === leaf.digest, 'the command does not match the leaf');
  const checked = signatures.filter(({ keyid, sig, group }) =>
    isSigner(trust, keyid, inGroup(bytes, group) || message, sig),
  );
  return { kind, envelope: { payloadType, payload, signatures: checked } };
}

/** Returns what is proven of the part. */
function checkPart(part: Part, parts: Part[], leaf: Leaf, trust: Trust): ProvenPart {
  const { kind, n, text, of, account } = part;
  if (kind === 'command') return checkCommand(part, leaf, trust);
  if (kind === 'opening') {
    const opened = commit('account', part.salt, fromHex(account) || []);
    must(leaf.class === 'sealed' && opened === leaf.public.account, 'the account does not match');
    return { kind, account };
  }
  if (kind === 'reading') {
    const record = parts[of];
    must(record && record.kind === 'record' && record.text, 'the record of the reading is missing');
    const { readings } = JSON.parse(record.text) as { readings: CountRoot | null };
    const entry = fromHex(part.entry);
    must(hasLength(entry, 20), 'a reading has 20 bytes');
    checkPlace(part, readings, leafHash(entry));
    return { kind, of, n, entry: part.entry };
  }
  must(/^(record|result|conflict|allocation|line)$/.test(kind), 'its kind is unknown');
  const hash = entryHash(part);
  checkPlace(part, treeOf(part, leaf), hash);
  if (kind === 'result') checkResult(part, parts);
  return { kind, n, ...(text === undefined ? { hash: toHex(hash) } : { text }) };
}

function checkResult(part: Part, parts: Part[]): void {
  const { record } = JSON.parse(part.text || '') as { record: string };
  const shown = parts.filter(({ kind, n }) => kind === 'record' && n === part.n);
  must(
    shown.every((other) => toHex(entryHash(other)) === record),
    'the result belongs to another record',
  );
}

/** Reads the form of a receipt, before anything in it is proven. */
function readReceipt(receipt: Receipt, known: string) {
  must(receipt.receipt === 1, 'it is not a receipt that this program knows');
  const { leaf_index: index, ledger, parts = [] } = receipt;
  const [lines, note] = splitProof(receipt.proof);
  if (/^extra /.test(`${lines[0]}`)) lines.shift();
  const isFor = Number.isSafeInteger(index) && lines.shift() === `index ${index}`;
  must(isFor, 'the proof is for another leaf');
  must(!ledger || !known || ledger === known, 'it belongs to another ledger');
  must(parts.length <= 1024 && parts.every(({ kind }) => kind), 'its parts cannot be read');
  return { index, path: hashesOf(lines), note, parts };
}

/** Checks one receipt. Adds a check for each signature, step and part. */
export function verifyReceipt(receipt: Receipt, trust: Trust, checks: Check[]): Proven {
  const report = new Report(checks);
  const proven: Proven = { ledger: '', checkpoint: null, index: 0, leaf: null, parts: [] };
  const read = report.step('receipt', '', () => readReceipt(receipt, trust.ledger));
  if (!read) return proven;
  const { index, path, note, parts } = read;
  const checkpoint = checkNote(note, trust.policies, trust.verifySignature, report);
  if (!checkpoint) return proven;
  Object.assign(proven, { checkpoint, index });
  report.step('path', `${index}`, () => {
    const root = rootOf(index, checkpoint.size, leafHash(receipt.leaf), path);
    must(isEqual(root, hash32(checkpoint.root)), 'the path does not lead to the root');
  });
  proven.leaf = report.step('leaf', `${index}`, () => {
    const leaf = readLeaf(receipt.leaf, trust);
    const ledger = ledgerIn(leaf);
    proven.ledger = trust.ledger || ledger;
    must(
      !ledger || ledger === (trust.ledger || receipt.ledger || ledger),
      'it belongs to another ledger',
    );
    return leaf;
  });
  for (const part of parts) {
    report.step('part', part.kind, () => {
      must(proven.leaf, 'its leaf is not proven');
      proven.parts.push(checkPart(part, parts, proven.leaf, trust));
    });
  }
  return proven;
}

/** The public keys by their ids. */
export const keysById = (keys: readonly Uint8Array[]): Map<string, Uint8Array> =>
  new Map(keys.map((key) => [keyId(key), key]));

/** Reads a `.tlog-proof` file, which has the leaf and the parts in its extra line. */
export function readSavedProof(text: string): Receipt {
  const [[extra = '', index = '', ...path], note] = splitProof(text);
  const bytes = extra.startsWith('extra ') && fromBase64(extra.slice(6));
  must(bytes, 'the proof has no extra line with the leaf');
  const { leaf, parts } = JSON.parse(textOf(bytes)) as Receipt;
  const proof = ['c2sp.org/tlog-proof@v1', index, ...path, '', note].join('\n');
  return { receipt: 1, leaf_index: Number(index.slice(6)), leaf, proof, parts };
}
