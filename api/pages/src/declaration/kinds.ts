// Kinds of declarations, and what they find in a declaration and its file (docs/declarations.md). A kind is data:
// labels, the roles that should sign, and JSON Pointers to the figures. Findings are warnings. Decimals are compared
// as text, never as floats.
import algorithm from '../../../../packs/declarations/algorithm.json';
import answer from '../../../../packs/declarations/answer.json';
import dataOwnership from '../../../../packs/declarations/data-ownership.json';
import epd from '../../../../packs/declarations/epd.json';
import lowCarbonPlace from '../../../../packs/declarations/low-carbon-place.json';
import monthlyReport from '../../../../packs/declarations/monthly-report.json';
import objection from '../../../../packs/declarations/objection.json';
import offered from '../../../../packs/declarations/offered.json';
import productFootprint from '../../../../packs/declarations/product-footprint.json';
import target from '../../../../packs/declarations/target.json';
import wanted from '../../../../packs/declarations/wanted.json';
import type { DeclarationKind as Kind } from '../../../js/src/contract.js';
import { recallJson, remember } from '../memory.js';
import { type Page, askJson, listPath, nodeAddress } from '../node.js';
import { say, titleOf } from '../text.js';
import { digestOf } from '../verifier/files.js';
import { useAnswer } from '../view.js';
import type { Body, Declaration, Figure } from './records.js';

export type { Kind };

const shipped: Kind[] = [algorithm, answer, dataOwnership, epd, lowCarbonPlace, monthlyReport, objection, offered, productFootprint, target, wanted];
const jsonBytesMax = 4 << 20;
const decimalLengthMax = 40;

const cacheName = (): string => `declaration kinds ${nodeAddress()}`;

async function readKinds(): Promise<Kind[] | null> {
  if (!nodeAddress()) return null;
  const kinds: Kind[] = [];
  let cursor: string | null = null;
  do {
    const page: Page<Kind> = await askJson(listPath('v1/declaration-kinds', { cursor }));
    kinds.push(...page.data);
    cursor = page.next;
  } while (cursor);
  remember(cacheName(), JSON.stringify(kinds));
  return kinds;
}

/** The node's kinds. Offline, those of the last visit, or else the shipped ones. */
export function useKinds(): Map<string, Kind> {
  const kinds = useAnswer('kinds', readKinds).value ?? recallJson<Kind[]>(cacheName()) ?? shipped;
  return new Map(kinds.map((kind) => [kind.kind, kind]));
}

export const figureLabel = (kind: Kind | undefined, name: string): string =>
  titleOf(kind?.figures?.find((figure) => figure.name === name)?.label, name);

export const fieldLabels = (kind?: Kind): Record<'subject' | 'note' | 'file' | 'about' | 'until', string> => ({
  subject: titleOf(kind?.subject, say('声明对象', 'Subject')),
  note: titleOf(kind?.note, say('说明', 'Note')),
  file: say('文件', 'File'),
  about: say('相关记录', 'Related entry'),
  until: say('有效期至', 'Valid until'),
});

const roles: Record<string, [string, string]> = {
  acquirer: ['收单机构', 'acquirer'],
  member: ['其他成员', 'other member'],
  merchant: ['商户', 'merchant'],
  operator: ['记账单位', 'node operator'],
  programme: ['积分运营方', 'points programme'],
  provider: ['数据报送方', 'provider'],
  registrar: ['登记机构', 'registrar'],
  verifier: ['核查机构', 'verifier'],
};

export const roleName = (role: string): string => say(...(roles[role] ?? [role, role]));

/** What the kind expects and the declaration lacks. */
export function findings(body: Body | Declaration, kind: Kind | undefined): string[] {
  if (!kind) return [say('未知的声明类型，未核对签署方和数据是否齐全。', 'This kind is unknown here, so nothing checked for missing signers or figures.')];
  const hasSigned = (role: string): boolean =>
    body.signers.some((signer) => (role === 'member' ? signer.member !== body.owner : signer.role === role));
  const given: Record<string, unknown> = { ...body, file: body.digest };
  const fields = Object.entries(fieldLabels(kind)).filter(([name]) => kind.requires?.includes(name) && given[name] === null);
  const figures = (kind.figures ?? []).filter(({ name, optional }) => !optional && !body.figures.some((each) => each.name === name));
  const missing = [...fields.map(([, label]) => label), ...figures.map(({ name }) => figureLabel(kind, name))];
  return [
    ...(kind.roles ?? []).filter((role) => !hasSigned(role)).map(roleName).map((role) => say(`未经${role}签署。`, `No ${role} signed.`)),
    ...missing.map((label) => say(`缺少：${label}`, `Missing: ${label}`)),
  ];
}

/** The ledger's form of a decimal: `1.50E+2` gives `150`. Null if it is no number, or too long. */
export function canonicalDecimal(text: string): string | null {
  const [, sign, whole = '', fraction = '', exponent = '0'] = /^([+-]?)(\d{0,200})(?:\.(\d{0,200}))?(?:e([+-]?\d{1,3}))?$/i.exec(text) ?? [];
  if (!whole && !fraction) return null;
  const point = whole.length + Number(exponent);
  const digits = '0'.repeat(Math.max(0, -point)) + (whole + fraction).padEnd(point, '0');
  const before = digits.slice(0, Math.max(0, point)).replace(/^0+/, '') || '0';
  const after = digits.slice(Math.max(0, point)).replace(/0+$/, '');
  const magnitude = after ? `${before}.${after}` : before;
  const value = sign === '-' && magnitude !== '0' ? `-${magnitude}` : magnitude;
  return value.length <= decimalLengthMax ? value : null;
}

/** Parses JSON with every number as a string, so that no digit is lost. Throws for malformed JSON. */
function parseExactly(text: string): unknown {
  JSON.parse(text); // quoting would hide a malformed number
  let isInString = false;
  const quoted = text.replace(/\\.|"|-?\d[\d.eE+-]*/g, (token) => {
    if (token === '"') isInString = !isInString;
    return isInString || token === '"' ? token : `"${token}"`;
  });
  return JSON.parse(quoted);
}

/** RFC 6901, where the segment `*` matches every member or element. */
function select(root: unknown, pointer: string): unknown[] {
  const children = (parent: unknown, name: string): unknown[] => {
    if (typeof parent !== 'object' || parent === null) return [];
    if (name === '*') return Object.values(parent);
    return Object.prototype.propertyIsEnumerable.call(parent, name) ? [Reflect.get(parent, name)] : [];
  };
  const names = pointer.split('/').slice(1).map((name) => name.replaceAll('~1', '/').replaceAll('~0', '~'));
  return names.reduce((found, name) => found.flatMap((parent) => children(parent, name)), [root]);
}

/** The numbers and non-empty strings at the first pointer that has any. */
const scalarsAt = (root: unknown, pointers: string[] = []): string[] | undefined =>
  pointers.map((pointer) => select(root, pointer).filter((value) => typeof value === 'string' && value !== '').map(String)).find(({ length }) => length);

/** The part of the file at which the kind's pointers start. Throws a message for the reader. */
async function readRoot(file: Blob, { within }: Kind): Promise<unknown> {
  if (file.size > jsonBytesMax) throw new Error(say('文件超过 4 MiB。', 'It is larger than 4 MiB.'));
  const whole = await file.text().then(parseExactly).catch(() => {
    throw new Error(say('文件不是有效的 JSON。', 'It is not valid JSON.'));
  });
  const [inner] = within ? select(whole, within) : [];
  if (!Array.isArray(inner)) return inner ?? whole;
  if (inner.length !== 1) throw new Error(say(`${within} 应有 1 项，实有 ${inner.length} 项。`, `${within} has ${inner.length} elements instead of one.`));
  return inner[0];
}

export interface Comparison {
  /** `same`: the digest matches, and no figure could be looked up. `agrees`: the figures in `details` match too. */
  result: 'same' | 'agrees' | 'changed' | 'differs' | 'outlasts' | 'subject' | 'unreadable';
  details: string[];
}

export async function compareFile(file: Blob, body: Body, kind: Kind | undefined): Promise<Comparison> {
  if ((await digestOf(file)) !== body.digest) return { result: 'changed', details: [] };
  const ruleOf = ({ name }: Figure) => kind?.figures?.find((rule) => rule.name === name);
  const figures = body.figures.filter((figure) => ruleOf(figure)?.value_at?.length);
  if (!kind || !(figures.length || kind.read) || !/^application\/json$|\+json$/.test(body.media_type ?? '')) return { result: 'same', details: [] };
  let root: unknown;
  try {
    root = await readRoot(file, kind);
  } catch (fault) {
    return { result: 'unreadable', details: [(fault as Error).message] };
  }
  const details = figures.flatMap((figure) => {
    const rule = ruleOf(figure);
    const values = scalarsAt(root, rule?.value_at) ?? [];
    const units = scalarsAt(root, rule?.unit_at) ?? [rule?.unit ?? ''];
    if (values.some((value) => canonicalDecimal(value) === figure.value) && units.every((unit) => unit === figure.unit)) return [];
    const [label, declared] = [figureLabel(kind, figure.name), `${figure.value} ${figure.unit}`.trim()];
    const found = values.length ? `${values[0]} ${[...new Set(units)].join(', ')}`.slice(0, 80) : say('空', 'nothing');
    return [say(`${label}：声明为 ${declared}，文件中为 ${found}`, `${label}: declared ${declared}, the file has ${found}`)];
  });
  const end = scalarsAt(root, kind.read?.until)?.sort().at(-1)?.match(/^\d{4}-\d\d-\d\d/)?.[0];
  const result = details.length ? 'differs' : 'outlasts';
  if (end && (!body.until || end < body.until)) details.push(say(`文件的有效期仅至 ${end}`, `The file expires earlier, on ${end}`));
  if (details.length) return { result, details };
  const subjects = scalarsAt(root, kind.read?.subject);
  if (subjects && !subjects.includes(body.subject)) return { result: 'subject', details: [subjects.join(', ').slice(0, 128)] };
  return { result: figures.length ? 'agrees' : 'same', details: figures.map(({ name }) => figureLabel(kind, name)) };
}
