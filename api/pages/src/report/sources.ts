// Reads the report's two sources: the sums that members signed, and the node's own counts.
import type { Report } from '../../../js/src/contract.js';
import { ask, listPath } from '../node.js';
import { type SignedCells, signedCells } from '../proof/savings.js';
import { trust } from '../proof/trust.js';

/** Of all months. Null in a node's first seconds. */
export const readSums = async (): Promise<SignedCells | null> =>
  signedCells(await trust(), '2000-01', '2099-12');

/** Without a token, the public parts. */
export async function readReport(
  period: string,
  scheme: string | null,
  token = '',
): Promise<Report> {
  const headers = token ? { Authorization: `Bearer ${token}`, 'Tanji-Purpose': 'report' } : {};
  return (
    await ask(listPath('v1/report', { period, scheme }), 'application/json', headers)
  ).json() as Promise<Report>;
}
