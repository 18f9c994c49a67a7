// Withheld entries (docs/formats.md, "Masked entries"), as in ledger/log/mask.cpp. The masked form of an entry has no
// free text. A registrar's order names the digest of that form, and the hash that the entry has in the tree.
import type { BodyOf } from '../../../js/src/contract.js';
import { type Json, type Leaf, bodyOf } from '../../../js/src/proof/receipt.js';

export const withheldKind = 'withheld';
export const maskedText = '***';

/** The commands that can be masked although they were applied, and the paths to their free texts. */
const freeTexts = new Map([
  ['credit.assign', ['consideration']],
  ['credit.retire', ['beneficiary', 'statement']],
  ['credit.transfer', ['memo']],
  ['declaration.file', ['subject', 'title', 'note', 'media_type', 'figures/unit']],
  [
    'inventory.file',
    ['title', 'boundary', 'left_out', 'lines/what', 'lines/unit', 'lines/from', 'cuts/what'],
  ],
  ['inventory.green', []],
  ['offer.close', []],
  ['offer.publish', ['title/zh', 'title/en']],
  ['offer.restock', []],
  ['offer.revise', ['title/zh', 'title/en']],
]);

export interface Masked {
  leaf: Leaf;
  text: string;
  /** The free texts that were replaced. */
  hidden: Set<string>;
}

/** A line of power must keep its unit to be valid, and a declaration's tonnes to be counted. */
const keptTexts = ['', maskedText, 'Wh', 't', 'tCO2', 'tCO2e'];

/** An array passes the path to each element. */
function maskAt(value: Json, path: string[], hidden: Set<string>): Json {
  if (Array.isArray(value)) return value.map((each) => maskAt(each, path, hidden));
  if (typeof value === 'string' && !keptTexts.includes(value)) {
    hidden.add(value);
    return maskedText;
  }
  const [name = '', ...rest] = path;
  if (!value || typeof value !== 'object' || !(name in value)) return value;
  return { ...value, [name]: maskAt(value[name] ?? null, rest, hidden) };
}

type Order = BodyOf<'declaration.file'>;

/** The body of an applied order that its owner has signed as a registrar. */
export function orderIn(leaf: Leaf): Order | null {
  if (leaf.type !== 'declaration.file' || leaf.outcome !== 'applied' || !leaf.payload) return null;
  const body = bodyOf(leaf) as unknown as Order;
  const isOrder =
    body.kind === withheldKind &&
    !body.withdrawn &&
    body.about !== null &&
    [body.subject, body.digest].every((hash) => /^[0-9a-f]{64}$/.test(hash ?? '')) &&
    body.signers.some(({ member, role }) => member === body.owner && role === 'registrar');
  return isOrder ? body : null;
}

/** Null for an entry that programs must be able to hash, such as an applied decision, a batch or an order. */
export function maskEntry(text: string): Masked | null {
  const leaf = JSON.parse(text) as Leaf;
  const [isOpen, isApplied] = [leaf.class === 'open', leaf.outcome === 'applied'];
  const paths = freeTexts.get(leaf.type);
  if (!paths && (!isOpen || isApplied)) return null;
  const hidden = new Set<string>();
  const mask = <T>(value: T, path: string): T =>
    maskAt(value as Json, path.split('/'), hidden) as T;
  if (isOpen) {
    const command = JSON.parse(leaf.payload) as { body: { definition?: string } };
    if (isApplied && (command.body.definition || orderIn(leaf))) return null;
    const body = isApplied ? paths?.reduce(mask, command.body) : {};
    leaf.payload = JSON.stringify({ ...command, salt: '0'.repeat(32), body });
  } else {
    leaf.digest = '0'.repeat(64); // it serves as the salt of a sealed entry
    leaf.public = mask(leaf.public, 'beneficiary');
  }
  leaf.effects = mask(leaf.effects, 'inventory/title');
  return { leaf, text: JSON.stringify(leaf), hidden };
}
