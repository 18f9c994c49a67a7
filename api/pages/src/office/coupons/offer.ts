// Creates, changes and closes a coupon offer.
import type { Offer } from '../../../../js/src/contract.js';
import { PhotoField } from '../../parts/photo_field.js';
import { say } from '../../text.js';
import { type View, html, useState } from '../../view.js';
import { dayMs, localTime, startOfDay } from '../../zone.js';
import { post, randomHex, send } from '../api.js';
import { Action, field, textOf } from '../parts.js';

const command = <T>(path: string, body: object, key = randomHex(16)): Promise<T> =>
  send('POST', path, body, { 'Idempotency-Key': key });

export const lastDayOf = (offer: Offer): string => localTime(offer.closes_at - 1).slice(0, 10);

const termFields = (offer?: Offer): View => html`
  ${field(say('所需积分', 'Points'), 'price', {
    type: 'number',
    min: 1,
    defaultValue: offer?.price,
  })}
  ${field(say('最后兑换日', 'Last day to redeem'), 'closes_at', {
    type: 'date',
    min: localTime(Date.now()).slice(0, 10),
    max: '2999-12-31',
    defaultValue: offer && lastDayOf(offer),
  })}
  <small>
    ${say(
      '请早于券码的有效期，给用户留出使用的时间。',
      'Choose a day before the codes expire, so that customers have time to use them.',
    )}
  </small>
  ${field(say('券码有效期至（选填）', 'Codes are valid until (optional)'), 'valid_until', {
    type: 'date',
    required: false,
    max: '2999-12-31',
  })}
  <small>
    ${say(
      '最后兑换日不能晚于这一天。在此之前，无效的券码都可以退款；不填则可退款至最后兑换日之后 30 天。',
      'No code is sold after this day, and you can refund a bad one until then. Without it, refunds end 30 days after the last day.',
    )}
  </small>
`;

const refundDaysMax = 3650;

/**
 * Only the terms that differ from the offer as the form showed it, because a colleague may have changed the others.
 * Refund days count from each sale, so they must cover a code that is sold today.
 */
function termsIn(data: FormData, offer?: Offer): object {
  const endOf = (day: string): number => startOfDay(day) + dayMs;
  const daysUntil = (day: string): number => Math.ceil((endOf(day) - Date.now()) / dayMs);
  const [price, last] = [Number(textOf(data, 'price')), textOf(data, 'closes_at')];
  const validUntil = textOf(data, 'valid_until');
  const movesEnd = !offer || last !== lastDayOf(offer);
  const days = Math.min(validUntil ? daysUntil(validUntil) : daysUntil(last) + 30, refundDaysMax);
  const setsRefunds = validUntil || (movesEnd && days > (offer?.refund_days ?? 0));
  return {
    ...(price !== Number(offer?.price) && { price }),
    ...(movesEnd && { closes_at: endOf(last) / 1000 }),
    ...(validUntil && { valid_until: endOf(validUntil) / 1000 }),
    ...(setsRefunds && { refund_days: Math.max(days, 0) }),
  };
}

async function change(offer: Offer, data: FormData): Promise<void> {
  const terms = termsIn(data, offer);
  if (Object.keys(terms).length) await command(`v1/offers/${offer.offer}`, terms);
}

export function NewOffer({ created }: { created: (offer: string) => void }): View {
  // The ID changes only after a success, so that a retry after a lost response creates no second offer.
  const [id, setId] = useState(randomHex(6));
  const create = async (data: FormData): Promise<void> => {
    const title = { zh: textOf(data, 'title'), en: textOf(data, 'english') || undefined };
    const fixed = { offer: `coupon-${id}`, stock: 0, pickup: false, quantity_max: 1 };
    const body = { ...fixed, title, ...termsIn(data) };
    const { offer } = await command<{ offer: string }>('v1/offers', body, id);
    await post(`v1/offers/${offer}/details`, {
      icon: 'voucher',
      image: textOf(data, 'image') || undefined,
      terms: { zh: textOf(data, 'use') },
    });
    setId(randomHex(6));
    created(offer);
  };
  return html`<${Action}
    label=${say('新建券码权益', 'New coupon offer')}
    button=${say('创建', 'Create')}
    act=${create}
  >
    ${field(say('名称', 'Name'), 'title', { maxLength: 40 })}
    ${field(say('英文名称（选填）', 'English name (optional)'), 'english', {
      required: false,
      maxLength: 100,
    })}
    ${field(say('怎么用（用户可见）', 'How to use the code (for customers)'), 'use', {
      maxLength: 600,
    })}
    <${PhotoField} />
    ${termFields()}
  <//>`;
}

export const offerActions = (offer: Offer, changed: () => void): View => html`<div class="row">
  <${Action}
    label=${say('修改', 'Change')}
    button=${say('保存', 'Save')}
    act=${(data: FormData) => change(offer, data).then(changed)}
  >
    ${termFields(offer)}
  <//>
  <${Action}
    label=${say('撤回券码', 'Withdraw codes')}
    button=${say('撤回全部未售券码', 'Withdraw all unsold codes')}
    isDangerous
    act=${() => post(`v1/offers/${offer.offer}/codes/withdraw`, {}).then(changed)}
  >
    <p>
      ${say(
        '如只需撤回某一批，请关闭此窗口，重新选择该文件或粘贴券码。全部撤回后，钱包不再展示该权益，补充券码后自动恢复。',
        'To withdraw only some, close this window, and choose their file again or paste them. Without codes, the offer leaves the wallets until you add some.',
      )}
    </p>
  <//>
  <${Action}
    label=${say('下架', 'Close the offer')}
    button=${say('永久下架', 'Close it for good')}
    isDangerous
    act=${() => command(`v1/offers/${offer.offer}`, { close: true }).then(changed)}
  >
    <p>
      ${say(
        '下架后不能恢复。剩余的券码如需用于其他权益，请先撤回。已发出的券码不受影响。',
        'This cannot be undone. To use the remaining codes for another offer, withdraw them first. Customers keep theirs.',
      )}
    </p>
  <//>
</div>`;
