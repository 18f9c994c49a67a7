// The text in the QR code of a retirement certificate (docs/formats.md §7.5).
import { fromHex, join, textOf, toBase64, toHex, utf8 } from './bytes.js';
import { commandType, commit, sha256Hex, signedBytes } from './hash.js';
import { unpackText } from './packed.js';
import { type Check, Report, must } from './proof/check.js';
import { type Policy, ledgerOf, readPolicies } from './proof/policy.js';
import { leafHash, rootOf } from './proof/tree.js';
import { type Json, type Verdict, type VerifySignature, verifyFile } from './proof/verify.js';

const head = 'TJC1:';
// The second version has the whole text of the leaf.
const head2 = 'TJC2:';
const textMax = 4296;
const nameBytesMax = 256;
const digits = '0123456789ABCDEFGHIJKLMNOPQRSTUVWXYZ+-./:';
const notReadable = 'the text is damaged';

interface Signed {
  /** The key id in a signed note, in hex. */
  key: string;
  /** Unix seconds. */
  time: number;
  signature: Uint8Array;
}

/** What the text says. Nothing of it is proven yet. */
interface Compact {
  leaf: string;
  index: number;
  size: number;
  path: Uint8Array[];
  log: Signed;
  cosignatures: Signed[];
  /** The name behind the commitment in the leaf, with its salt. Empty if it is not shown. */
  name: string;
  salt: string;
}

export interface CompactVerdict extends Verdict {
  /** The proven name of the person for whom the grams were retired, if the code shows it. */
  name: string;
}

/** Two bytes in three digits of base 41, the last one alone in two. */
function toDigits(bytes: Uint8Array): string {
  let text = '';
  for (let i = 0; i < bytes.length; i += 2) {
    const [a = 0, b] = bytes.subarray(i, i + 2);
    const value = b === undefined ? a : 256 * a + b;
    if (b !== undefined) text += digits.charAt(Math.floor(value / 1681));
    text += digits.charAt(Math.floor(value / 41) % 41) + digits.charAt(value % 41);
  }
  return text;
}

function fromDigits(text: string): Uint8Array {
  const bytes: number[] = [];
  for (const group of text.match(/.{1,3}/g) ?? []) {
    const value = group.split('').reduce((sum, digit) => 41 * sum + digits.indexOf(digit), 0);
    if (group.length === 3) bytes.push(value >> 8);
    bytes.push(value & 255);
  }
  const read = Uint8Array.from(bytes);
  must(toDigits(read) === text, notReadable);
  return read;
}

class Reader {
  bytes: Uint8Array;
  at = 0;

  constructor(bytes: Uint8Array) {
    this.bytes = bytes;
  }

  take(length: number): Uint8Array {
    must(this.at + length <= this.bytes.length, notReadable);
    this.at += length;
    return this.bytes.subarray(this.at - length, this.at);
  }
  byte = (): number => this.take(1)[0] ?? 0;
  hex = (length: number): string => toHex(this.take(length));
  text = (): string => textOf(this.take(this.number()));

  /** Decimal digits, two in each byte. */
  amount(): string {
    let text = '';
    let byte = 128;
    while (byte >= 128) {
      byte = this.byte();
      text += (100 + (byte % 128)).toString().slice(1);
      must(byte !== 128 || text !== '00', notReadable); // a leading zero
      must(byte % 128 < 100 && text.length <= 18, notReadable);
    }
    return text.replace(/^0(?=.)/, '');
  }
  number(): number {
    const value = Number(this.amount());
    must(Number.isSafeInteger(value), notReadable);
    return value;
  }
  /** A count, and then as many things. */
  list<Thing>(read: () => Thing): Thing[] {
    return Array.from({ length: this.byte() }, read);
  }
  signed(hasTime: boolean): Signed {
    const key = this.hex(4);
    return { key, time: hasTime ? this.number() : 0, signature: this.take(64) };
  }
}

type Members = { [name: string]: Json };

function readGrams(from: Reader): Members {
  const grams = { class: from.text(), amount: from.amount(), purpose: from.text() };
  const isPublic = from.byte();
  must(isPublic < 2, notReadable);
  return isPublic
    ? { ...grams, beneficiary: from.text(), commitment: null }
    : { ...grams, beneficiary: null, commitment: from.hex(32) };
}

/** The payload as most programs write it, from its values. */
function payloadOf(command: Members, body: Members): string {
  const { ledger, id, not_after, salt } = command;
  const { account, class: unit, amount, purpose, beneficiary, commitment, statement } = body;
  const rest = { beneficiary, commitment, statement, inventory: null, instruction: null };
  return JSON.stringify({
    ...{ type: 'credit.retire', v: 1, ledger, id, not_after, salt },
    body: { account, class: unit, amount, purpose, ...rest },
  });
}

function readPayload(from: Reader, isText: boolean): string {
  if (isText) {
    const payload = from.text();
    const command = JSON.parse(payload) as Members;
    must(payloadOf(command, command.body as Members) !== payload, notReadable);
    return payload;
  }
  const command = { ledger: from.hex(32), id: from.hex(16), not_after: from.number() };
  const salt = from.hex(16);
  const account = from.text();
  const grams = readGrams(from);
  return payloadOf({ ...command, salt }, { account, ...grams, statement: from.text() });
}

/** The members of the leaf between `type` and `outcome`, and what was retired. */
function readRequest(from: Reader): { id: Json; grams: Members; members: Members } {
  const form = from.byte();
  must(form < 3, notReadable);
  if (!form) {
    const [id, digest, account] = [from.hex(16), from.hex(32), from.hex(32)];
    const grams = readGrams(from);
    const signers = from.list(() => from.hex(from.number()));
    return { id, grams, members: { id, digest, signers, public: { account, ...grams } } };
  }
  const payload = readPayload(from, form === 2);
  const { id = null, body } = JSON.parse(payload) as Members;
  const digest = sha256Hex(signedBytes(commandType, payload));
  const signed = from.list(() => [from.hex(16), toBase64(from.take(64))] as const);
  const signers = signed.map(([signer]) => signer);
  const signatures = signed.map(([, signature]) => signature);
  return { id, grams: body as Members, members: { id, digest, signers, payload, signatures } };
}

function readLeaf(from: Reader): string {
  const { id, grams, members } = readRequest(from);
  const [block, pos, time] = [from.number(), from.number(), from.number()];
  const retirement = { id, first: from.amount(), last: from.amount() };
  const { class: unit = null, amount = null } = grams;
  const credits = [{ unit, from: 'held', to: 'retired', amount }];
  const effects = { retirement, credits, lines: { count: 1, root: from.hex(32) } };
  const type = 'credit.retire';
  const kind = members.payload === undefined ? 'sealed' : 'open';
  const outcome = { outcome: 'applied', code: null, reason: null, index: null, effects };
  return JSON.stringify({ leaf: 1, class: kind, block, pos, time, type, ...members, ...outcome });
}

function readPackedLeaf(from: Reader): string {
  const text = unpackText(from.take(from.number()));
  const { type, effects, groups } = JSON.parse(text) as {
    type: Json;
    effects: Members;
    groups?: Json;
  };
  must(type !== 'credit.retire' || effects.inventory !== undefined || groups, notReadable); // it has the first version
  return text;
}

function readCompact(text: string): Compact {
  const solid = text.replace(/[ \t\r\n]/g, '');
  must(solid.length <= textMax && isCompact(solid), 'it is not the code of a certificate');
  const isPacked = solid.startsWith(head2);
  must(isPacked || solid.startsWith(head), 'its version is unknown');
  const from = new Reader(fromDigits(solid.slice(head.length)));
  const leaf = isPacked ? readPackedLeaf(from) : readLeaf(from);
  const [index, size] = [from.number(), from.number()];
  const path = from.list(() => from.take(32));
  const log = from.signed(false);
  const cosignatures = from.list(() => from.signed(true));
  const keys = cosignatures.map(({ key }) => key);
  must(keys.join() === [...new Set(keys)].sort().join(), notReadable);
  const isNamed = from.at < from.bytes.length;
  const salt = isNamed ? from.hex(16) : '';
  const rest = from.take(from.bytes.length - from.at);
  const name = textOf(rest);
  // eslint-disable-next-line no-control-regex
  const isName = rest.length > 0 && rest.length <= nameBytesMax && !/[\0-\x1f\x7f]/.test(name);
  must(isName || !isNamed, notReadable);
  return { leaf, index, size, path, log, cosignatures, name, salt };
}

/** The receipt in its long form, with the names of the policy. */
function receiptOf(compact: Compact, policies: Policy[], ledger: string): string {
  const { leaf, index, size, path, log, cosignatures } = compact;
  const policy = policies.filter(({ from }) => from <= size).pop() ?? policies[0];
  const root = toBase64(rootOf(index, size, leafHash(leaf), path));
  const line = ({ key, time, signature }: Signed, isWitness: boolean): string => {
    const known = policy?.keys.find(
      (one) => one.line.endsWith(` ${key}`) && !one.witness === !isWitness,
    );
    must(known, 'it was signed with a key that the policy does not contain');
    const seconds = isWitness ? time.toString(16).padStart(16, '0') : '';
    const bytes = join(fromHex(key + seconds) ?? [], signature);
    return `\u2014 ${known.line.slice(0, -9)} ${toBase64(bytes)}\n`;
  };
  const note = [
    `${policy?.origin}\n${size}\n${root}\n\n`,
    line(log, false),
    ...cosignatures.map((made) => line(made, true)),
  ].join('');
  const hashes = path.map((hash) => `${toBase64(hash)}\n`).join('');
  const proof = `c2sp.org/tlog-proof@v1\nindex ${index}\n${hashes}\n${note}`;
  const named = ledger ? { ledger } : {};
  return JSON.stringify({ receipt: 1, ...named, leaf_index: index, leaf, proof, parts: [] });
}

/** The hidden name in the leaf of a retirement, as its commitment. */
function commitmentIn(text: string): Json | undefined {
  const leaf = JSON.parse(text) as { public?: Members; payload: string };
  return (leaf.public ?? (JSON.parse(leaf.payload) as { body: Members }).body).commitment;
}

/** Whether a scanned text claims to be the code of a certificate, of any version. */
export const isCompact = (text: string): boolean => /^\s*TJC.:/.test(text);

/**
 * Verifies the text of a certificate's QR code, offline. It proves the same as the certificate
 * itself. Never throws for bad input: the verdict says what failed.
 */
export function verifyCompact(
  text: string,
  policy: string,
  verifySignature: VerifySignature,
  keys: readonly Uint8Array[] = [],
): CompactVerdict {
  const checks: Check[] = [];
  const report = new Report(checks);
  const policies = report.step('policy', '', () => readPolicies(policy));
  const read = report.step('file', '', () => {
    const compact = readCompact(text);
    return { compact, receipt: receiptOf(compact, policies ?? [], ledgerOf(policy)) };
  });
  const verdict = verifyFile(read?.receipt ?? '', policy, verifySignature, keys);
  if (!read) return { ...verdict, checks, name: '' };
  const { leaf, name, salt } = read.compact;
  if (!name) return { ...verdict, name };
  const isRight = commitmentIn(leaf) === commit('beneficiary', salt, name);
  const why = isRight ? '' : 'the name is not the one that was committed to';
  verdict.checks.push({ kind: 'figure', name: '/opening', ok: isRight, why });
  return isRight ? { ...verdict, name } : { ...verdict, ok: false, standing: 'invalid', name: '' };
}

/**
 * Adds the name of a person to a code that a node made, as its holder does before printing. `salt`
 * has 32 hexadecimal digits. Throws if the text is no such code or has a name already.
 */
export function withName(text: string, name: string, salt: string): string {
  must(!readCompact(text).name, 'it shows a name already');
  const bytes = fromDigits(text.trim().slice(head.length));
  const named =
    text.trim().slice(0, head.length) + toDigits(join(bytes, fromHex(salt) ?? [], utf8(name)));
  must(readCompact(named).name === name, 'the name or its salt cannot be used');
  return named;
}
