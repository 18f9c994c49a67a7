// Writes an XLSX workbook as spreadsheets save it: shared texts, and times as numbers of days.
import { execFileSync } from 'node:child_process';
import { mkdirSync, mkdtempSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';

const office = 'http://schemas.openxmlformats.org';
const main = `xmlns="${office}/spreadsheetml/2006/main"`;
const part = `${office}/officeDocument/2006/relationships`;
const relation = (id, type, target) => `<Relationship Id="${id}" Type="${part}/${type}" Target="${target}"/>`;
const relations = (...all) => `<Relationships xmlns="${office}/package/2006/relationships">${all.join('')}</Relationships>`;
const type = (name, kind) =>
  `<Override PartName="${name}" ContentType="application/vnd.openxmlformats-officedocument.spreadsheetml.${kind}+xml"/>`;

const escaped = (text) => text.replace(/&/g, '&amp;').replace(/</g, '&lt;');
const dayNumber = (moment) => (Date.parse(`${moment.replace(' ', 'T')}Z`) - Date.UTC(1899, 11, 30)) / 86_400_000;

/** Cells that look like `2026-12-07 08:22:30` become dates, numbers stay numbers. */
export const writeWorkbook = (file, rows) => writeSheets(file, [{ name: '1', rows }]);

export const hiddenRow = (cells) => Object.assign([...cells], { isHidden: true });

/** Each sheet has a name, rows, and perhaps the state `hidden`. A row can be `hiddenRow(cells)`. */
export function writeSheets(file, sheets) {
  const texts = [];
  const cell = (value, place) => {
    if (/^\d{4}-\d\d-\d\d \d\d:\d\d:\d\d$/.test(value)) return `<c r="${place}" s="1"><v>${dayNumber(value)}</v></c>`;
    if (/^\d+\.\d+$/.test(value)) return `<c r="${place}"><v>${value}</v></c>`;
    return `<c r="${place}" t="s"><v>${texts.push(value) - 1}</v></c>`;
  };
  const rowOf = (cells, i) => {
    const made = cells.map((value, n) => cell(value, `${String.fromCharCode(65 + n)}${i + 1}`));
    return `<row r="${i + 1}"${cells.isHidden ? ' hidden="1"' : ''}>${made.join('')}</row>`;
  };
  const each = (write) => sheets.map((sheet, n) => write(sheet, n + 1));
  const folder = mkdtempSync(join(tmpdir(), 'workbook-'));
  const files = {
    '[Content_Types].xml':
      `<Types xmlns="${office}/package/2006/content-types"><Default Extension="rels" ContentType="application/vnd.openxmlformats-package.relationships+xml"/>` +
      `${type('/xl/workbook.xml', 'sheet.main')}${each((_, n) => type(`/xl/worksheets/sheet${n}.xml`, 'worksheet')).join('')}` +
      `${type('/xl/styles.xml', 'styles')}${type('/xl/sharedStrings.xml', 'sharedStrings')}</Types>`,
    '_rels/.rels': relations(relation('rId1', 'officeDocument', 'xl/workbook.xml')),
    'xl/workbook.xml':
      `<workbook ${main} xmlns:r="${part}"><sheets>` +
      `${each(({ name, state = 'visible' }, n) => `<sheet name="${name}" sheetId="${n}" state="${state}" r:id="s${n}"/>`).join('')}</sheets></workbook>`,
    'xl/_rels/workbook.xml.rels': relations(
      ...each((_, n) => relation(`s${n}`, 'worksheet', `worksheets/sheet${n}.xml`)),
      relation('rId2', 'styles', 'styles.xml'),
      relation('rId3', 'sharedStrings', 'sharedStrings.xml'),
    ),
    ...Object.fromEntries(each(({ rows }, n) => [`xl/worksheets/sheet${n}.xml`, `<worksheet ${main}><sheetData>${rows.map(rowOf).join('')}</sheetData></worksheet>`])),
    'xl/styles.xml': `<styleSheet ${main}><cellXfs count="2"><xf numFmtId="0"/><xf numFmtId="22"/></cellXfs></styleSheet>`,
    'xl/sharedStrings.xml': `<sst ${main}>${texts.map((text) => `<si><t>${escaped(text)}</t></si>`).join('')}</sst>`,
  };
  for (const [name, text] of Object.entries(files)) {
    mkdirSync(dirname(join(folder, name)), { recursive: true });
    writeFileSync(join(folder, name), `<?xml version="1.0" encoding="UTF-8"?>\n${text}`);
  }
  execFileSync('python3', ['-m', 'zipfile', '-c', file, '[Content_Types].xml', '_rels', 'xl'], { cwd: folder });
}
