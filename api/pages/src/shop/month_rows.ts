// The rows of a clearing month, added up in this browser: nobody signs what a node only claims.
import { fromHex } from '../../../js/src/bytes.js';
import type { ClearingMonth, ClearingRow, Member } from '../../../js/src/contract.js';
import { sha256Hex } from '../../../js/src/hash.js';
import { Refused } from '../node.js';
import { read } from '../parts/client.js';
import { type Bilingual, say } from '../text.js';
import { type Till, numberOf, readList } from './till.js';

export interface MonthRow {
  time: number;
  leaf: number;
  redemption: string;
  isRefund: boolean;
  title: Bilingual | null;
  offer: string;
  quantity: number;
  /** Negative for a refund. */
  points: bigint;
  value: bigint;
  /** The points of the same sale or refund that other sponsors fund. */
  otherPoints: bigint;
  debtor: string;
  creditor: string;
  payer: string;
  invoice: string;
  /** The shop, and the key that signed. */
  shop: string;
  key: string;
}

/** The text that the digest covers. */
interface Stated {
  time: number;
  leaf: number;
  redemption: string;
  kind: 'sale' | 'refund';
  offer: string;
  quantity: number;
  debtor: string;
  creditor: string;
  points: string;
  value: string;
}

function rowOf({ row, payer, title, invoice, till, sale }: ClearingRow): MonthRow {
  const { time, leaf, redemption, kind, offer, quantity, debtor, creditor, points, value } =
    JSON.parse(row) as Stated;
  const isRefund = kind === 'refund';
  return {
    ...{ time, leaf, redemption, isRefund, title, offer, quantity, debtor, creditor, payer },
    points: isRefund ? -BigInt(points) : BigInt(points),
    value: BigInt(value),
    otherPoints: BigInt(sale?.points ?? points) - BigInt(points),
    ...{ invoice: invoice ?? '', shop: isRefund ? debtor : creditor, key: till ?? '' },
  };
}

/** Throws if the rows do not have the number, digest and sums of the month. */
export async function readRows(till: Till, month: ClearingMonth): Promise<MonthRow[]> {
  const { programme, month: name, members, owes, rows: number, digest } = month;
  const path = `/v1/clearing/rows?programme=${programme}&month=${name}&first=${members[0]}&second=${members[1]}`;
  // More can be sold meanwhile, if the month is not over.
  const entries = (await readList<ClearingRow>(till, path, number || 1)).slice(0, number);
  const found = entries.reduce(
    (last, { row }) => sha256Hex(fromHex(last) ?? [], row),
    '0'.repeat(64),
  );
  const rows = entries.map(rowOf);
  const owedBy = (payer: string): string => {
    const its = rows.filter((row) => row.payer === payer);
    const size = (points: bigint): bigint => (points < 0n ? -points : points);
    return `${its.reduce((sum, { points }) => sum + size(points), 0n)} ${its.reduce((sum, { value }) => sum + value, 0n)}`;
  };
  const isRight = members.every(
    (member, i) => owedBy(member) === `${owes[i]?.points} ${owes[i]?.value}`,
  );
  if (rows.length === number && found === digest && isRight) return rows;
  throw new Refused({
    ...{ status: 400, code: 'rows' },
    detail: say(
      '节点给出的明细与合计不符。请不要签署，改用另一家单位的节点。',
      'The transactions on this node do not match its totals. Do not sign; use another member’s node.',
    ),
  });
}

export interface MonthRows {
  rows: MonthRow[];
  /** The number of the till that signed. Null for another key. */
  tillOf: (row: MonthRow) => number | null;
}

export async function readMonth(till: Till, month: ClearingMonth): Promise<MonthRows> {
  const rows = await readRows(till, month);
  const named = [...new Set(rows.filter(({ key }) => key).map(({ shop }) => shop))];
  const shops = await Promise.all(named.map((shop) => read<Member>(`/v1/members/${shop}`)));
  const numbers = new Map(
    shops.flatMap((shop) => shop.keys.map(({ keyid }) => [keyid, numberOf(keyid, shop)])),
  );
  return { rows, tillOf: ({ key }) => numbers.get(key) ?? null };
}
