// The cells of every CSV file that the kit and the pages write. csv_field() in tools/lib/table does the same.

/** An apostrophe precedes what a spreadsheet would take for a formula, and control characters other than LF become spaces. */
export function csvCell(value: string | number | null | undefined): string {
  const text = `${value ?? ''}`.replace(/[^\n -~\u00a0-\uffff]/g, ' ');
  const isFormula = /^\s*[=+\-@＝＋－＠]/.test(text) && !/^-[\d.]+$/.test(text);
  const safe = isFormula ? `'${text}` : text;
  return /[",;\n]/.test(safe) ? `"${safe.replace(/"/g, '""')}"` : safe;
}
