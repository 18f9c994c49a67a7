// Tells voided bills from valid ones. A cell that says so plainly voids its row, and any other hint gives a warning.
import { say } from '../text.js';
import type { Column, Row } from './table_parts.js';

const voidWords =
  '作废|作廢|废票|红冲|冲红|冲销|冲正|撤销|取消|无效|失效|删除|' +
  '\\b(void(ed)?|cancell?ed|reversed|invalid|superseded|withdrawn|deleted)\\b';
const mentionsVoid = new RegExp(voidWords, 'i');
/** The whole cell, or its end in brackets: `已作废`, `3月(作废)`. */
const saysVoid = new RegExp(
  `(^|[(【[])(账单|发票)?已?被?(全额)?(${voidWords})(账单|发票|-全额)?[)】\\]]?$`,
  'i',
);
/** Names a row that reverses another. Some exports give it a positive amount, and leave the other unmarked. */
const reversal = /^(红冲|冲红|冲销|冲正)|红字|\b(cancel(lation)?|reversal|credit ?(note|memo))\b/i;
const paymentName = /支付|代扣|扣款|\bpayment\b/i;
const statusName = /状态|\bstatus\b/i;
const validName = /是否有效|未作废|有效标[志识记]|^(is )?valid\??$/i;
const yes = /^(是|y|yes|true|1|x|√|✓)$/i;
const no = /^(否|n|no|false|0)$/i;
/** An unpaid bill counts too: the energy was used. */
const usual =
  /^(-?|正常|有效|欠费|未(作废|红冲)|(交易|支付|缴费)?成功|[已未待]([缴交][费清]?|支付|结清|结算|出账|开票)|(un)?paid|(over)?due|valid|normal|ok|actual|issued)$/i;

/** Splits a database's `is_void` and `IsVoid` into words. */
const wordsOf = (name: string): string => name.replace(/_|([a-z])(?=[A-Z])/g, '$1 ');

export const isStatusColumn = (name: string): boolean =>
  [statusName, validName, mentionsVoid].some((each) => each.test(wordsOf(name))) &&
  !/不含|扣除|\bexcl/i.test(name);

/** A word among amounts may be about its column, so it voids no row. Nor does a cancelled payment. */
export const isVoided = (cells: string[], columns: Column[]): boolean =>
  columns.some(({ at, name, role }) => {
    const [cell, words] = [cells[at] ?? '', wordsOf(name)];
    if (role !== 'text' && role !== 'aside') return false;
    if (paymentName.test(words) || reversal.test(cell)) return false;
    if (yes.test(cell)) return mentionsVoid.test(words) && !validName.test(words);
    return no.test(cell) ? validName.test(words) : saysVoid.test(cell);
  });

/** Warns of rows with an unknown status, or with a remark on voiding. */
export function statusNote(rows: Row[], columns: Column[]): string | false {
  const statuses = new Map(
    columns.filter(({ name }) => isStatusColumn(name)).map(({ at, name }) => [at, wordsOf(name)]),
  );
  const isUnclear = (cell: string, at: number): boolean => {
    const name = statuses.get(at);
    if (usual.test(cell)) return false;
    if (!name) return mentionsVoid.test(cell) || reversal.test(cell);
    return statusName.test(name) || !(yes.test(cell) || no.test(cell));
  };
  const unclear = new Set(rows.flatMap(({ cells }) => cells.filter(isUnclear)));
  const quoted = [...unclear].slice(0, 6).map((cell) => `“${cell}”`);
  const list = quoted.join(say('、', ', ')) + (unclear.size > quoted.length ? ' …' : '');
  return (
    unclear.size > 0 &&
    say(
      `表中有${list}，无法判断这些账单是否有效。已作废的账单及其冲销行，请取消勾选。`,
      `The table says ${list}. Untick any voided bill, and the row that reverses it.`,
    )
  );
}
