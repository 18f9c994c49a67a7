import type { Sheet } from './xlsx.js';

/** Offers a text or bytes as a file. */
export function save(name: string, type: string, content: BlobPart): void {
  const link = document.createElement('a');
  link.href = URL.createObjectURL(new Blob([content], { type }));
  link.download = name;
  link.click();
  setTimeout(() => URL.revokeObjectURL(link.href), 1000);
}

/** Offers a proof as `name.json`, in ASCII, which survives an editor's conversion to a Windows code page. */
export function saveProof(name: string, json: string): void {
  const escape = (unit: string): string => `\\u${unit.charCodeAt(0).toString(16).padStart(4, '0')}`;
  save(`${name}.json`, 'application/json', json.replace(/[\u0080-\uffff]/g, escape));
}

/** Offers the sheets as `name.xlsx`. */
export async function saveXlsx(name: string, sheets: Sheet[]): Promise<void> {
  const file = (await import('./xlsx.js')).workbook(sheets);
  save(`${name}.xlsx`, file.type, file);
}
