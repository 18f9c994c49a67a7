// The values that a proposed document, programme or scheme changes, as `tanji proposal show` lists
// them. The previous version is the node's, and is not proven.
import type { Proposal } from '../../../js/src/contract.js';
import { askJson } from '../node.js';
import { say } from '../text.js';
import { ProgrammeWarnings } from './programme_warnings.js';
import { type View, html, useAnswer } from '../view.js';

type Fields = Record<string, unknown>;

const isObject = (value: unknown): value is Fields =>
  typeof value === 'object' && value !== null && !Array.isArray(value);

/** JSON in which invisible characters and changes of the writing direction are escaped. */
const textOf = (value: unknown): string =>
  value === undefined
    ? '–'
    : JSON.stringify(value).replace(
        /[\u007f-\u009f\u200b-\u200f\u2028-\u202e\u2060-\u206f\ufeff]/g,
        (found) => `\\u${found.charCodeAt(0).toString(16).padStart(4, '0')}`,
      );

const rowNames = 'row member vector input factor parameter key quality group name source'.split(
  ' ',
);

/** The field whose text tells the rows of each list apart. */
function namingField(lists: unknown[][]): string | undefined {
  const names = (rows: unknown[], field: string) =>
    rows.map((row) => isObject(row) && row[field]).filter((name) => typeof name === 'string');
  return rowNames.find((field) =>
    lists.every((rows) => new Set(names(rows, field)).size === rows.length),
  );
}

/** The fields of two objects, or the named rows of two lists. */
function partsOf(both: unknown[]): Map<string, unknown>[] {
  if (both.every(isObject)) return both.map((each) => new Map(Object.entries(each)));
  const lists = both as Fields[][];
  const field = both.every(Array.isArray) && namingField(lists);
  return field ? lists.map((rows) => new Map(rows.map((row) => [String(row[field]), row]))) : [];
}

/** JSON that does not depend on the order of an object's members. */
const canonical = (value: unknown): string =>
  JSON.stringify(value, (_, each: unknown) =>
    isObject(each)
      ? Object.fromEntries(
          Object.keys(each)
            .sort()
            .map((name) => [name, each[name]]),
        )
      : each,
  );

const wholeChange = (path: string, before: unknown, after: unknown): string[][] =>
  canonical(before) === canonical(after) ? [] : [[path, textOf(before), textOf(after)]];

/** A factor's value with its unit. */
const valueText = (row: Map<string, unknown>): string =>
  `${textOf(row.get('value'))} ${textOf(row.get('unit')).slice(1, -1)}`;

/** Path, old value and new value. A new order of rows is a change, and nothing is shortened. */
function changesOf(path: string, before: unknown, after: unknown): string[][] {
  const [old, next] = partsOf([before, after]);
  const isList = Array.isArray(after);
  if (!old || !next) return wholeChange(path, before, after);
  const changes = [...new Set([...next.keys(), ...old.keys()])].flatMap((name) => {
    const step = /^[a-z0-9_-]+$/.test(name) ? name : textOf(name);
    const inner = isList ? `${path}[${step}]` : path ? `${path}.${step}` : step;
    const found = changesOf(inner, old.get(name), next.get(name));
    const isFactor =
      name === 'value' && [old, next].every((row) => typeof row.get('unit') === 'string');
    return isFactor && found.length ? [[inner, valueText(old), valueText(next)]] : found;
  });
  const order = (rows: typeof old) => [...rows.keys()].filter((at) => old.has(at) && next.has(at));
  return isList
    ? [...changes, ...wholeChange(`${path} (order)`, order(old), order(next))]
    : changes;
}

function previousRef(ref: unknown): string | null {
  const [, slug, version] = /^([a-z0-9-]+)@(\d+)$/.exec(String(ref)) ?? [];
  return slug && Number(version) > 1 ? `${slug}@${Number(version) - 1}` : null;
}

async function listed(path: string, field: string, name: unknown): Promise<Fields | undefined> {
  const { data } = await askJson<{ data: Fields[] }>(`${path}?limit=500`);
  return data.find((each) => each[field] === name);
}

/** Null if there is no previous version. */
async function compare({ action: { type, body: given }, state }: Proposal) {
  const body = given as unknown as Fields;
  const since = (shown: Fields, after = body) => {
    const fields: Fields = {};
    for (const name of Object.keys(shown)) if (name in body) fields[name] = shown[name];
    return changesOf('', fields, after);
  };
  if (type === 'scheme.publish') {
    const scheme = state === 'open' && (await listed('v1/schemes', 'scheme', body.scheme));
    return scheme ? since({ ...scheme, issues: scheme.grants ? 'grants' : scheme.issues }) : null;
  }
  if (type === 'programme.publish') {
    const ref = previousRef(`${String(body.slug)}@${String(body.version)}`);
    if (!ref) return null;
    const shown = await askJson<Fields>(`v1/programmes/${ref}`);
    const from = body.earns_from ? shown.earns_from : null;
    return since({ budgets: [], ...shown, earns_from: from ?? null });
  }
  if (type !== 'factors.publish' && type !== 'methodology.publish') return null;
  const document = JSON.parse(String(body.document)) as Fields;
  const path = type === 'factors.publish' ? 'v1/factors' : 'v1/methodologies';
  const ref = previousRef(type === 'factors.publish' ? document.set : document.methodology);
  if (!ref) return null;
  const before = { ...(await listed(path, 'ref', ref)), document: await askJson(`${path}/${ref}`) };
  return since(before, { ...body, document });
}

/** Nothing if the versions cannot be compared: the page has the full text too. */
export function ProposedChanges({ proposal }: { proposal: Proposal }): View {
  const { value: changes } = useAnswer(proposal.id, () => compare(proposal));
  if (!changes) return null;
  return html`<section data-changes>
    <h2>${say('与上一版本相比的变更', 'Changes from the previous version')}</h2>
    ${changes.length === 0 && html`<p>${say('无变更。', 'Nothing changes.')}</p>`}
    ${proposal.action.type === 'programme.publish' && html`<${ProgrammeWarnings}
      proposal=${proposal}
    />`}
    <dl class="facts">
      ${changes.map(
        ([path, before, after]) => html`<div>
          <dt><code>${path}</code></dt>
          <dd dir="ltr"><code><bdi>${before}</bdi> → <bdi>${after}</bdi></code></dd>
        </div>`,
      )}
    </dl>
  </section>`;
}
