// The visible sheets of an XLSX workbook. They are read in pieces, because they can be larger than the memory.
import { say } from '../text.js';
import { type Archive, damaged, openArchive } from './zip.js';

export interface TableRow {
  /** In the file, from 1. */
  line: number;
  cells: string[];
}

export interface Sheet {
  name: string;
  /** Quick, because it parses nothing. It may miss rows, and it stops above `max`. */
  estimateRows: (max: number) => Promise<number>;
  rows: (isWanted: (line: number, text: string) => boolean) => AsyncGenerator<TableRow>;
}

const lineMax = 1_000_000;

async function* textsOf(
  bytes: ReadableStream<Uint8Array<ArrayBuffer>>,
  encoding: string,
): AsyncGenerator<string> {
  const [reader, decoder] = [bytes.getReader(), new TextDecoder(encoding)];
  for (let piece = await reader.read(); !piece.done; piece = await reader.read())
    yield decoder.decode(piece.value, { stream: true });
  yield decoder.decode();
}

/** The text of a stream, cut at each `end`. */
export async function* linesOf(
  bytes: ReadableStream<Uint8Array<ArrayBuffer>>,
  end: RegExp,
  encoding = 'utf-8',
): AsyncGenerator<string> {
  let rest = '';
  for await (const text of textsOf(bytes, encoding)) {
    const lines = (rest + text).split(end);
    rest = lines.pop() ?? '';
    if (rest.length > lineMax)
      throw new Error(
        say(
          '文件中有一行超过 100 万个字符。',
          'A row of the file has more than a million characters.',
        ),
      );
    yield* lines;
  }
  if (rest) yield rest;
}

/** How often `pattern` occurs in a stream, counted until that exceeds `max`. */
export async function countIn(
  bytes: ReadableStream<Uint8Array<ArrayBuffer>> | null | undefined,
  pattern: RegExp,
  max: number,
  encoding = 'utf-8',
): Promise<number> {
  let [found, tail] = [0, '\n']; // a match can begin in the previous piece
  for await (const text of bytes ? textsOf(bytes, encoding) : []) {
    found += (tail + text).split(pattern).length - tail.split(pattern).length;
    if (found > max) break;
    tail = (tail + text).slice(-200);
  }
  return found;
}

/** What stands between the starts of these elements, without prefixes of namespaces. */
async function* elementsOf(archive: Archive, part: string, names: string): AsyncGenerator<string> {
  const stream = await archive(part);
  if (!stream) return;
  for await (const xml of linesOf(stream, RegExp(`<(?:\\w+:)?(?=(?:${names})[\\s/>])`)))
    yield xml.replace(/<\w+:/g, '<');
}

const entities: { [name: string]: string } = { amp: '&', lt: '<', gt: '>', quot: '"', apos: "'" };
const plain = (xml: string): string =>
  xml.replace(
    /&#(x[\da-f]{1,5}|\d{1,6});|&(amp|lt|gt|quot|apos);/gi,
    (all, code?: string, name: string = '') =>
      code ? String.fromCodePoint(Number(`0${code}`)) : (entities[name] ?? all),
  );

/** The words of a string, without the readings above Chinese characters. */
const wordsIn = (xml: string): string =>
  [...(xml.split('<rPh')[0] ?? '').matchAll(/<t\b[^<>]*>([^<]*)/g)]
    .map(([, text = '']) => plain(text))
    .join('');

const patterns: { [name: string]: RegExp } = {};
const attribute = (xml: string, name: string): string =>
  plain((patterns[name] ??= RegExp(`^[^>]*?[\\s:]${name}=(["'])(.*?)\\1`)).exec(xml)?.[2] ?? '');

/** `AB12` is column 27, counted from 0. */
const columnOf = (place: string): number =>
  [...(/^[A-Z]{1,3}/.exec(place)?.[0] ?? '')].reduce(
    (column, letter) => column * 26 + letter.charCodeAt(0) - 64,
    0,
  ) - 1;

/** Which styles of cells show dates. The built-in formats from 27 and from 50 are Chinese dates. */
async function dateStyles(archive: Archive): Promise<boolean[]> {
  const own = new Map<number, boolean>();
  let styles: boolean[] = [];
  for await (const xml of elementsOf(archive, 'xl/styles.xml', 'numFmt|cellXfs|xf|dxf')) {
    const id = Number(attribute(xml, 'numFmtId'));
    if (xml.startsWith('numFmt'))
      own.set(
        id,
        /[ymdhs]/i.test(
          attribute(xml, 'formatCode')
            .slice(0, 255)
            .replace(/".*?"|\[.*?\]|[\\_]./g, ''),
        ),
      );
    if (xml.startsWith('cellXfs')) styles = [];
    if (xml.startsWith('xf'))
      styles.push(
        own.get(id) ??
          [
            [14, 22],
            [27, 36],
            [45, 47],
            [50, 58],
          ].some(([from = 0, to = 0]) => id >= from && id <= to),
      );
  }
  return styles;
}

/** Days since 1899-12-30, rounded to the second, as people write them. */
export function dateText(days: number): string {
  const seconds = Math.round(days * 86_400);
  const text = (new Date(Date.UTC(1899, 11, 30) + seconds * 1000).toJSON() ?? '')
    .slice(0, 19)
    .replace('T', ' ');
  return seconds < 86_400 ? text.slice(11) : text.replace(' 00:00:00', '');
}

async function* sheetRows(
  archive: Archive,
  part: string,
  dayZero: number,
  isWanted: (line: number, text: string) => boolean,
): AsyncGenerator<TableRow> {
  const isDate = await dateStyles(archive);
  /** A number stands for a shared string. */
  const rows: { line: number; cells: [column: number, value: string | number][] }[] = [];
  const shared = new Map<number, string>();
  const valueOf = (xml: string): string | number => {
    const [type, written] = [attribute(xml, 't') || 'n', /<v\b[^<>]*>([^<]+)/.exec(xml)?.[1]];
    if (!written) return wordsIn(xml);
    if (type === 's') return shared.set(Number(written), '') && Number(written);
    return type === 'n' && isDate[Number(attribute(xml, 's'))]
      ? dateText(Number(written) + (Number(written) < 1 ? 0 : dayZero))
      : plain(written);
  };
  let [line, seen] = [0, 0];
  for await (const row of elementsOf(archive, part, 'row|mergeCell')) {
    if (++seen > 2 ** 21) throw damaged(); // a sheet has 2 ** 20 rows
    if (row.startsWith('row')) line = Number(attribute(row, 'r')) || line + 1;
    if (!/<(v|is)\b/.test(row) || !isWanted(line, row)) continue;
    rows.push({
      line,
      cells: row
        .split(/<c(?=[\s/>])/)
        .slice(1)
        .map((xml, i) => [attribute(xml, 'r') ? columnOf(attribute(xml, 'r')) : i, valueOf(xml)]),
    });
  }
  let n = 0;
  for await (const xml of elementsOf(archive, 'xl/sharedStrings.xml', 'si'))
    if (xml.startsWith('si') && shared.has(n++)) shared.set(n - 1, wordsIn(xml));
  for (const row of rows) {
    const cells: string[] = [];
    for (const [column, value] of row.cells)
      cells[column] = typeof value === 'number' ? (shared.get(value) ?? '') : value;
    yield { line: row.line, cells: Array.from(cells, (text) => text ?? '') };
  }
}

export async function workbookSheets(file: Blob, unpackedMax: number): Promise<Sheet[]> {
  const archive = await openArchive(file, unpackedMax);
  const [parts, sheets] = [new Map<string, string>(), new Map<string, Sheet>()];
  for await (const xml of elementsOf(archive, 'xl/_rels/workbook.xml.rels', 'Relationship'))
    parts.set(attribute(xml, 'Id'), attribute(xml, 'Target').replace(/^(\/xl\/)?/, 'xl/'));
  let dayZero = 0;
  for await (const xml of elementsOf(archive, 'xl/workbook.xml', 'workbookPr|sheet|definedName')) {
    if (/1|true/.test(attribute(xml, 'date1904'))) dayZero = 1462;
    const part =
      xml.startsWith('sheet') &&
      !/hidden/i.test(attribute(xml, 'state')) &&
      parts.get(attribute(xml, 'id'));
    if (!part) continue;
    const estimateRows = async (max: number): Promise<number> =>
      countIn(await archive(part), /<\/(?:v|is)><\/c>(?:<c [^<>]*\/>)*<\/row>/, max);
    sheets.set(part, {
      name: attribute(xml, 'name'),
      estimateRows,
      rows: (isWanted) => sheetRows(archive, part, dayZero, isWanted),
    });
  }
  if (!sheets.size) throw damaged();
  return [...sheets.values()];
}
