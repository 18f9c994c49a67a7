// Closes one statement with the other company, and confirms what its bank has sent.
import type { ClearingMonth } from '../../../js/src/contract.js';
import { compose, envelopeOf } from '../command.js';
import { recallJson, remember } from '../memory.js';
import { client } from '../parts/client.js';
import { money, moneyText, payable, payableText } from '../parts/money.js';
import { Signing, sendProven } from '../parts/signing.js';
import { save } from '../parts/tables.js';
import { fieldsOf, useWork } from '../parts/work.js';
import { say, time } from '../text.js';
import { type View, html, useState } from '../view.js';
import { type Act, Sign } from './act.js';
import { weekMs } from './closing_file.js';
import { type Names, bodyOf, closingText, companyName } from './month_words.js';
import { checkLength } from './offer_form.js';
import {
  checkUnconfirmed,
  confirmedError,
  isConfirmed,
  unusedPaymentId,
} from './repeated_payments.js';
import { type Till, readList } from './till.js';

export interface Closing {
  till: Till;
  month: ClearingMonth;
  names: Names;
  done: () => void;
}

interface Signed {
  envelope: string;
  notAfter: number;
}

/** For browsers that allow no storage. */
const signedNow = new Map<string, Signed>();
const placeOf = ({ ledger, shop }: Till, of: ClearingMonth): string =>
  `closing ${ledger} ${shop} ${of.programme} ${of.month} ${of.members.join()} ${of.digest}`;

export function keepSigned(till: Till, month: ClearingMonth, signed: Signed): void {
  signedNow.set(placeOf(till, month), signed);
  remember(placeOf(till, month), JSON.stringify(signed));
}

/** What this member has signed on this device, while the other company still has to sign it, and can. */
export function signedHere(till: Till, month: ClearingMonth): Signed | null {
  if (month.state !== 'over' || month.signatures_needed === 1) return null;
  const signed = signedNow.get(placeOf(till, month)) ?? recallJson<Signed>(placeOf(till, month));
  return signed && signed.notAfter > client.now() ? signed : null;
}

const otherIn = ({ till, month, names }: Closing): string =>
  companyName(names, month.members.find((member) => member !== till.shop) ?? '');

/** One signature is enough after 30 days, or if it counts for both sides. Otherwise the other company signs a file. */
export function Close(closing: Closing): View {
  const { till, month, names, done } = closing;
  const [command] = useState(() => compose(till.ledger, 'clearing.close', bodyOf(month), weekMs));
  const isAlone = month.signatures_needed === 1;
  const other = otherIn(closing);
  const sign = async (): Promise<unknown> => {
    const envelope = envelopeOf(command, till.signer);
    if (isAlone) return sendProven(envelope);
    return keepSigned(till, month, { envelope, notAfter: command.not_after });
  };
  const says = [
    ...closingText(bodyOf(month), month.currency, names),
    isAlone
      ? say('该月由您一方签署即可关账。', 'For this month, your signature is enough.')
      : say(
          `签署后将生成关账文件，请发给${other}会签。`,
          `Signing creates a file for ${other} to countersign.`,
        ),
  ];
  return html`<${Signing}
    says=${says}
    text=${command.text}
    sign=${sign}
    done=${done}
    back=${done}
  />`;
}

export function HandOver({ signed, ...closing }: Closing & { signed: Signed }): View {
  const { till, month } = closing;
  const other = otherIn(closing);
  const name = `clearing-${month.month}-${month.programme}-${till.shop}.json`;
  return html`<div class="note" role="status">
    <p>
      <b>
        ${say(
          `您已在本机签署。请保存文件并发给${other}。`,
          `You have signed on this device. Save the file and send it to ${other}.`,
        )}
      </b>
      ${' '}
      ${say(
        `对方须在 ${time(signed.notAfter)} 前，于“对账结算”页导入并签署。`,
        `They must countersign it under “Payouts” by ${time(signed.notAfter)}.`,
      )}
    </p>
    <p class="buttons">
      <button
        class="primary"
        data-file
        onClick=${() => save(name, 'application/json', signed.envelope)}
      >
        ${say('保存文件', 'Save the file')}
      </button>
    </p>
  </div>`;
}

/** `14.23` as millionths. Null for what is no amount of money. */
export function readMoney(text: string): string | null {
  const [, whole, rest = ''] =
    /^(\d{1,12}|\d{1,3}(?:,\d{3}){1,3})(?:\.(\d{1,6}))?$/.exec(text) ?? [];
  return whole ? `${BigInt(whole.replace(/,/g, '') + rest.padEnd(6, '0'))}` : null;
}

const referenceBytesMax = 64;

/** Only who is owed something confirms that it has come. */
export function Pay({ till, month, names, done }: Closing): View {
  const [act, setAct] = useState<Act | null>(null);
  const [isRepeat, setRepeat] = useState(false);
  const { run, fault } = useWork();
  const { payer, payee, value, paid, currency, closing } = month;
  const left = BigInt(value) - BigInt(paid);
  const [from, to] = [companyName(names, payer ?? ''), companyName(names, payee ?? '')];
  if (payee !== till.shop) {
    return html`<p>
      ${say(
        `请向${to}支付 ${payableText(left, currency)}，到账后由对方确认。`,
        `Pay ${to} ${payableText(left, currency)}. They will confirm receipt.`,
      )}
    </p>`;
  }
  const look = (event: SubmitEvent): void => {
    const field = fieldsOf(event);
    run(async () => {
      const received = readMoney(field('value'));
      if (!received || received === '0')
        throw new Error(say('请填写金额，例如 14.23。', 'Enter an amount such as 14.23.'));
      if (BigInt(received) > left)
        throw new Error(
          say(`最多 ${moneyText(left, currency)}。`, `${moneyText(left, currency)} at most.`),
        );
      const label = say('银行附言', 'Bank reference');
      const reference = checkLength(field('reference'), label, referenceBytesMax);
      const payment = { value: received, reference };
      const isInstalment = Boolean(field('instalment'));
      const months = await readList<ClearingMonth>(till, `/v1/clearing/months?member=${till.shop}`);
      if (!isInstalment && isConfirmed(month, payment, months)) {
        setRepeat(true);
        throw confirmedError();
      }
      const id = await unusedPaymentId(month, payment, months, isInstalment);
      const says = [
        say(
          `已收到${from} ${moneyText(received, currency)}。`,
          `${from} has paid ${moneyText(received, currency)}.`,
        ),
        say(`银行附言：${reference}`, `Bank reference: ${reference}`),
        !payable(left - BigInt(received))
          ? say('确认后，该月款项即结清。', 'That settles the month.')
          : say(
              `剩余待收 ${payableText(left - BigInt(received), currency)}。`,
              `${payableText(left - BigInt(received), currency)} remains due.`,
            ),
      ];
      setAct({
        type: 'clearing.paid',
        id,
        body: { closings: [closing ?? ''], ...payment },
        says,
        renewed: () => checkUnconfirmed(id).then(() => null),
      });
    });
  };
  // After a part payment this view stays, and must not offer to sign the same again.
  const signed = (): void => {
    setAct(null);
    done();
  };
  if (act)
    return html`<${Sign} till=${till} act=${act} back=${() => setAct(null)} done=${signed} />`;
  return html`<form class="fields" data-pay onSubmit=${look}>
    <label>
      ${say(`实收${from}金额（${currency}）`, `Received from ${from}, in ${currency}`)} <input
        name="value"
        required
        inputmode="decimal"
        defaultValue=${money(payable(left) || left)}
      />
    </label>
    <label>
      ${say('银行附言', 'Bank reference')} <input name="reference" required />
    </label>
    ${(BigInt(paid) > 0 || isRepeat) && html`<label class="check">
      <input type="checkbox" name="instalment" />
      ${say(
        '分期付款：附言和金额与此前的一笔相同',
        'Further instalment, with the reference and amount of an earlier one',
      )}
    </label>`}
    <button class="primary">${say('下一步', 'Review')}</button>
    ${fault}
  </form>`;
}
