// The rows and columns of a table of bills, with what their words and dates suggest.
import type { TableRow } from '../parts/workbook.js';
import type { Span, Unit } from './quantities.js';

/** A row or a column. */
export interface Part {
  name: string;
  sources: string[];
  units: Unit[];
  span: Span | null;
}
export type Row = Part & TableRow & { isVoided: boolean };
/** `opening` is a meter's reading at the start of a row's period. */
export type Column = Part & {
  at: number;
  role: 'text' | 'aside' | 'opening' | 'reading' | 'amount' | 'computed';
};
