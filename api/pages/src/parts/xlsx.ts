// Writes XLSX workbooks. Numbers and times stay numbers, and text stays text: no spreadsheet takes it for a formula
// or a date. Rows are compressed as they are written, and the same sheets always give the same bytes. Pages call
// `saveXlsx` in save.ts, which loads this module on demand.
import { Zip, ZipDeflate } from 'fflate';
import { say } from '../text.js';
import { dayMs } from '../zone.js';

/**
 * A bigint is a whole number, and a number shows two decimals. `micro` is millionths, such as money or tonnes, and
 * shows two to six decimals. `time` is a local time such as `2026-12-20T10:42:08`.
 */
export type Cell = string | number | bigint | { micro: bigint } | { time: string } | null;

export interface Sheet {
  /** Unique within its first 31 characters. */
  name: string;
  /** The first row is the header, which stays in view. */
  rows: Cell[][];
  /** Bold rows at the end. */
  totals?: Cell[][];
  /** Of the columns, in characters. */
  widths?: number[];
}

const office = 'http://schemas.openxmlformats.org';
const main = `xmlns="${office}/spreadsheetml/2006/main"`;
const relations = `${office}/officeDocument/2006/relationships`;
const kind = 'application/vnd.openxmlformats-officedocument.spreadsheetml';
// More digits than a spreadsheet can hold in a number.
const digitsMost = 15;
const cellMost = 32_767;
const rowsMost = 1_048_576;
const rowsAtOnce = 500;
const defaultWidth = 24;

// IDs of number formats; those below 164 are built in. Each has two styles, plain and bold.
const formats = { text: 49, whole: 3, decimals: 4, micro: 164, time: 165 };
const formatIds = Object.values(formats);

const names: { [letter: string]: string } = {
  '&': '&amp;',
  '<': '&lt;',
  '>': '&gt;',
  '"': '&quot;',
};

/** XML has no control characters, and spreadsheets read `_x0041_` as a letter. */
const escaped = (text: string): string =>
  text
    .slice(0, cellMost)
    // eslint-disable-next-line no-control-regex
    .replace(/[\0-\x08\x0b\x0c\x0e-\x1f\ufffe\uffff]/g, '')
    .replace(/_(?=x[0-9a-f]{4}_)/gi, '_x005F_')
    .replace(/[&<>"]/g, (letter) => names[letter] ?? '');

const columnName = (n: number): string =>
  (n < 26 ? '' : columnName(Math.floor(n / 26) - 1)) + String.fromCharCode(65 + (n % 26));

/** A number that a spreadsheet cannot hold exactly becomes text. */
function contentOf(cell: NonNullable<Cell>): [format: number, value: string] {
  if (typeof cell === 'string') return [formats.text, cell];
  if (typeof cell === 'number')
    return [Number.isFinite(cell) ? formats.decimals : formats.text, `${cell}`];
  if (typeof cell === 'bigint')
    return [`${cell}`.length <= digitsMost ? formats.whole : formats.text, `${cell}`];
  if ('time' in cell)
    return [formats.time, `${(Date.parse(`${cell.time}Z`) - Date.UTC(1899, 11, 30)) / dayMs}`];
  const digits = `${cell.micro}`.replace('-', '').padStart(7, '0');
  const isExact = digits.replace(/0+$/, '').length <= digitsMost;
  return [
    isExact ? formats.micro : formats.text,
    `${cell.micro < 0n ? '-' : ''}${digits.slice(0, -6)}.${digits.slice(-6)}`,
  ];
}

function cellText(cell: Cell, place: string, isBold: boolean): string {
  if (cell === null || cell === '') return '';
  const [format, value] = contentOf(cell);
  const start = `<c r="${place}" s="${1 + 2 * formatIds.indexOf(format) + Number(isBold)}"`;
  return format === formats.text
    ? `${start} t="inlineStr"><is><t xml:space="preserve">${escaped(value)}</t></is></c>`
    : `${start}><v>${value}</v></c>`;
}

function* sheetText({ name, rows, totals = [], widths = [] }: Sheet): Generator<string> {
  const all = rows.concat(totals);
  if (all.length > rowsMost)
    throw new Error(
      say(`“${name}”超过了 Excel 的行数上限。`, `“${name}” has more rows than Excel can open.`),
    );
  const length = all.reduce((most, row) => Math.max(most, row.length), 1);
  const columns = Array.from(
    { length },
    (_, n) =>
      `<col min="${n + 1}" max="${n + 1}" width="${widths[n] ?? defaultWidth}" customWidth="1"/>`,
  );
  const pane = '<pane ySplit="1" topLeftCell="A2" activePane="bottomLeft" state="frozen"/>';
  const rowText = (row: Cell[], line: number): string =>
    `<row r="${line}">${row.map((cell, n) => cellText(cell, columnName(n) + line, line === 1 || line > rows.length)).join('')}</row>`;
  yield `<worksheet ${main}><sheetViews><sheetView workbookViewId="0">${pane}</sheetView></sheetViews><cols>${columns.join('')}</cols><sheetData>`;
  for (let first = 0; first < all.length; first += rowsAtOnce) {
    yield all
      .slice(first, first + rowsAtOnce)
      .map((row, n) => rowText(row, first + n + 1))
      .join('');
  }
  yield '</sheetData></worksheet>';
}

// The first style is that of empty cells, in which users type their own formulas.
const styles = ['<xf numFmtId="0"/>'].concat(
  formatIds.flatMap((id) =>
    [0, 1].map(
      (font) => `<xf numFmtId="${id}" fontId="${font}" applyNumberFormat="1" applyFont="1"/>`,
    ),
  ),
);
const stylesText = `<styleSheet ${main}>
<numFmts count="2"><numFmt numFmtId="${formats.micro}" formatCode="#,##0.00####"/><numFmt numFmtId="${formats.time}" formatCode="yyyy-mm-dd hh:mm:ss"/></numFmts>
<fonts count="2"><font><sz val="11"/><name val="Calibri"/></font><font><b/><sz val="11"/><name val="Calibri"/></font></fonts>
<fills count="2"><fill><patternFill patternType="none"/></fill><fill><patternFill patternType="gray125"/></fill></fills>
<borders count="1"><border/></borders><cellStyleXfs count="1"><xf/></cellStyleXfs>
<cellXfs count="${styles.length}">${styles.join('')}</cellXfs></styleSheet>`;

const part = (path: string, type: string): string =>
  `<Override PartName="/${path}" ContentType="${kind}.${type}+xml"/>`;
const relation = (id: string, type: string, target: string): string =>
  `<Relationship Id="${id}" Type="${relations}/${type}" Target="${target}"/>`;
const relationsOf = (all: string[]): string =>
  `<Relationships xmlns="${office}/package/2006/relationships">${all.join('')}</Relationships>`;

/** Names of sheets have at most 31 letters, and some letters cannot be in them. */
const nameOf = (name: string): string => escaped(name.replace(/[[\]:*?/\\']/g, ' ').slice(0, 31));

type Entry = [path: string, text: string | Generator<string>];

function filesOf(sheets: Sheet[]): Entry[] {
  const paths = sheets.map((_, n) => `worksheets/sheet${n + 1}.xml`);
  return [
    [
      '[Content_Types].xml',
      `<Types xmlns="${office}/package/2006/content-types"><Default Extension="rels" ContentType="application/vnd.openxmlformats-package.relationships+xml"/>${part('xl/workbook.xml', 'sheet.main')}${part('xl/styles.xml', 'styles')}${paths.map((path) => part(`xl/${path}`, 'worksheet')).join('')}</Types>`,
    ],
    ['_rels/.rels', relationsOf([relation('rId1', 'officeDocument', 'xl/workbook.xml')])],
    [
      'xl/workbook.xml',
      `<workbook ${main} xmlns:r="${relations}"><bookViews><workbookView/></bookViews><sheets>${sheets.map(({ name }, n) => `<sheet name="${nameOf(name)}" sheetId="${n + 1}" r:id="rId${n + 1}"/>`).join('')}</sheets></workbook>`,
    ],
    [
      'xl/_rels/workbook.xml.rels',
      relationsOf([
        ...paths.map((path, n) => relation(`rId${n + 1}`, 'worksheet', path)),
        relation('styles', 'styles', 'styles.xml'),
      ]),
    ],
    ['xl/styles.xml', stylesText],
    ...sheets.map((sheet, n): Entry => [`xl/${paths[n]}`, sheetText(sheet)]),
  ];
}

export function workbook(sheets: Sheet[]): Blob {
  const chunks: BlobPart[] = [];
  const encoder = new TextEncoder();
  const zip = new Zip((error, chunk) => {
    if (error) throw error;
    chunks.push(chunk.slice());
  });
  for (const [path, text] of filesOf(sheets)) {
    const file = new ZipDeflate(path, { level: 1 });
    file.mtime = new Date(1980, 0, 1);
    zip.add(file);
    file.push(encoder.encode('<?xml version="1.0" encoding="UTF-8"?>\n'));
    for (const piece of typeof text === 'string' ? [text] : text) file.push(encoder.encode(piece));
    file.push(new Uint8Array(), true);
  }
  zip.end();
  return new Blob(chunks, { type: `${kind}.sheet` });
}
