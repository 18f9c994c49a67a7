// Counts a bank payment once. The ledger does not compare references, so a confirmation's ID derives from the payment,
// as in `tanji clearing paid`. Of two people who confirm it at the same time, for any closings, the ledger then takes the first.
import type { ClearingMonth } from '../../../js/src/contract.js';
import { sha256Hex } from '../../../js/src/hash.js';
import { read } from '../parts/client.js';
import { say } from '../text.js';

interface Payment {
  value: string;
  reference: string;
}

/** Without the blanks and invisible characters that come along when a reference is pasted. */
const keyOf = (reference: string): string =>
  reference
    .normalize('NFKC')
    .replace(/\s/g, '')
    .replace(/^[\u200b\u200e\u200f]+|[\u200b\u200e\u200f]+$/g, '')
    .replace(/[A-Z]/g, (letter) => letter.toLowerCase());

const partiesOf = ({ payer, payee, currency }: ClearingMonth): string =>
  `${payer} ${payee} ${currency}`;

/**
 * Whether one of `months`, or several together, have got such a payment from the payer of `month`. A closing knows only
 * its share of a transfer, so a transfer is any run of consecutive shares in which no closing occurs twice.
 */
export function isConfirmed(
  month: ClearingMonth,
  { value, reference }: Payment,
  months: ClearingMonth[],
): boolean {
  const shares = months
    .filter((each) => partiesOf(each) === partiesOf(month))
    .flatMap(({ closing, payments }) => payments.map((share) => ({ ...share, closing })))
    .filter((share) => keyOf(share.reference) === keyOf(reference))
    .sort((a, b) => a.leaf_index - b.leaf_index);
  return shares.some((_, first) => {
    const closings = new Set<string | null>();
    let sum = 0n;
    for (const share of shares.slice(first)) {
      if (closings.has(share.closing)) break;
      closings.add(share.closing);
      sum += BigInt(share.value);
      if (sum === BigInt(value)) return true;
    }
    return false;
  });
}

export const confirmedError = (): Error =>
  new Error(
    say(
      '相同附言和金额的款项已确认过。如果银行确实又收到一笔，请勾选“分期付款”。',
      'A payment with this reference and amount is already confirmed. If your bank has received another, tick “Further instalment”.',
    ),
  );

/** `tanji` confirms a payment for several closings in parts, of which the first has the payment's ID. */
const begunError = (): Error =>
  new Error(
    say(
      '这笔款项已有人确认，但可能只确认了一部分。请刷新查看已收金额，并联系原经办人。',
      'A colleague has confirmed this payment, but perhaps only in part. Reload to see what is paid, and ask them to finish it.',
    ),
  );

const statusOf = async (id: string): Promise<string> =>
  (await read<{ status: string }>(`/v1/commands/${id}`)).status;

/** Throws if a colleague's confirmation has this ID by now. */
export async function checkUnconfirmed(id: string): Promise<void> {
  if ((await statusOf(id)) === 'applied') throw confirmedError();
}

/** The first month of the two members. Its digest is the same for every closing, and outsiders lack it. */
function firstMonth(month: ClearingMonth, months: ClearingMonth[]): ClearingMonth {
  const placeOf = (each: ClearingMonth): string => `${each.month} ${each.programme}`;
  return months
    .filter(({ members }) => members.join() === month.members.join())
    .reduce((first, each) => (placeOf(each) < placeOf(first) ? each : first), month);
}

/** The payment's first ID that the ledger lacks. Throws if it has applied an earlier one, except for an instalment. */
export async function unusedPaymentId(
  month: ClearingMonth,
  { value, reference }: Payment,
  months: ClearingMonth[],
  isInstalment: boolean,
): Promise<string> {
  const { digest } = firstMonth(month, months);
  for (let number = 0; ; number++) {
    const words = [digest, month.payer, month.currency, value, number, keyOf(reference)];
    const id = sha256Hex(`tanji/payment@v1\n${words.join(' ')}`).slice(0, 32);
    const status = await statusOf(id);
    if (status === 'applied' && !isInstalment) throw begunError();
    if (status !== 'applied' && status !== 'refused') return id;
  }
}
