// The values in which two JSON documents differ, as `tanji proposal show` lists them.

export type Fields = Record<string, unknown>;

const isObject = (value: unknown): value is Fields =>
  typeof value === 'object' && value !== null && !Array.isArray(value);

/** Escapes invisible characters and changes of the writing direction. */
export const visible = (text: string): string =>
  text.replace(
    /[\u007f-\u009f\u200b-\u200f\u2028-\u202e\u2060-\u206f\ufeff]/g,
    (found) => `\\u${found.charCodeAt(0).toString(16).padStart(4, '0')}`,
  );

const textOf = (value: unknown): string =>
  value === undefined ? '–' : visible(JSON.stringify(value));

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
export const canonical = (value: unknown): string =>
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
export function changesOf(path: string, before: unknown, after: unknown): string[][] {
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

export const without = (fields: object, ...names: string[]): Fields =>
  Object.fromEntries(Object.entries(fields).filter(([name]) => !names.includes(name)));
