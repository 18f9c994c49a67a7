// The fields of an offer. What nobody fills in has the default of `tanji offer publish`.
import type { Offer, ProgrammeView } from '../../../js/src/contract.js';
import { sha256Hex } from '../../../js/src/hash.js';
import { client } from '../parts/client.js';
import { moneyText } from '../parts/money.js';
import { say, titleOf } from '../text.js';
import { type View, html, useState } from '../view.js';
import { dayMs, localTime, startOfDay } from '../zone.js';
import type { Terms } from './offer_words.js';
import { WholeNumber } from './whole_number.js';
import { pointsText } from './words.js';

const titleBytesMax = 128;
/** It is open at once, also if the clock of the ledger is a little behind. */
const sinceMs = 60_000;

export const newTerms = (): Terms => ({
  ...{ title: { zh: '', en: '' }, price: '', limit: null, cooldown_s: 0, quantity_max: 10 },
  ...{
    opens_at: client.now() - sinceMs,
    closes_at: startOfDay(localTime(client.now() + 366 * dayMs).slice(0, 10)),
  },
  ...{ hold_s_max: 900, refund_days: 7, terms: sha256Hex(''), pickup: true },
});

/** What a revision states again. */
export const termsOf = ({
  title,
  price,
  opens_at,
  closes_at,
  limit,
  cooldown_s,
  ...rest
}: Offer): Terms => {
  const { quantity_max, hold_s_max, refund_days, terms, pickup } = rest;
  return {
    title,
    price,
    opens_at,
    closes_at,
    limit,
    cooldown_s,
    quantity_max,
    hold_s_max,
    refund_days,
    terms,
    pickup,
  };
};

export function checkLength(text: string, label: string, bytesMax: number): string {
  const characters = [...text];
  let bytes = 0;
  const fitting = characters.filter(
    (each) => (bytes += new TextEncoder().encode(each).length) <= bytesMax,
  ).length;
  if (fitting === characters.length) return text;
  throw new Error(
    say(
      `${label}过长：已输入 ${characters.length} 个字，最多 ${fitting} 个。`,
      `“${label}” is too long: shorten it from ${characters.length} to ${fitting} characters.`,
    ),
  );
}

const checkTitle = (text: string): string => checkLength(text, say('名称', 'Name'), titleBytesMax);

const minutesOf = ({ hold_s_max }: Terms): string => `${Math.round(hold_s_max / 60)}`;

/** Reads the form. Fields that it does not have stay as they are. */
export function termsIn(field: (name: string) => string, old: Terms): Terms {
  const zh = checkTitle(field('title'));
  const en = checkTitle(field('title_en')) || zh;
  const units = Number(field('limit'));
  const window = field('window') as 'day' | 'month' | 'offer';
  const last = field('last');
  const closes_at = last === dayBefore(old.closes_at) ? old.closes_at : startOfDay(last) + dayMs;
  if (closes_at <= client.now())
    throw new Error(say('结束日期不能早于今天。', 'The end date is in the past.'));
  const hold_s_max = field('hold') === minutesOf(old) ? old.hold_s_max : Number(field('hold')) * 60;
  return {
    ...old,
    ...{
      title: { zh, en },
      price: field('price'),
      limit: units ? { units, window } : null,
      closes_at,
    },
    ...{ hold_s_max, refund_days: Number(field('refund')), pickup: field('pickup') !== '' },
  };
}

const dayBefore = (closesAt: number): string => localTime(closesAt - 1).slice(0, 10);

interface Fields {
  terms: Terms;
  shop: string;
  /** The programmes whose points can buy it. */
  programmes: ProgrammeView[];
  isNew?: boolean;
}

/** What one unit earns at the programme's current rate. Nobody pays a shop for points that it sponsors itself. */
function proceedsText(price: string, { clearing, sponsor }: ProgrammeView, shop: string): string {
  if (sponsor === shop)
    return say(
      '该积分由本店出资，核销不产生结算收入。',
      'This shop funds these points, so it is not paid for a sale.',
    );
  const worth = (points: string): string =>
    moneyText(BigInt(points) * BigInt(clearing.micro_per_point), clearing.currency);
  const rate = `${pointsText(100)} = ${worth('100')}`;
  if (!/^\d{1,10}$/.test(price)) return rate;
  return say(
    `每核销一份，可结算 ${worth(price)}（${rate}）`,
    `Each unit sold earns ${worth(price)} (${rate})`,
  );
}

/** The terms that most shops leave as they are. */
function MoreTerms({ terms }: { terms: Terms }): View {
  const { limit, refund_days, pickup } = terms;
  const windows = [
    ['day', say('每天', 'a day')],
    ['month', say('每月', 'a month')],
    ['offer', say('累计', 'in total')],
  ];
  return html`<details>
    <summary>${say('更多', 'More')}</summary>
    <label class="pair">
      ${say('每人限兑（份），不填则不限', 'Limit per customer (blank for none)')}
      <span>
        <${WholeNumber} name="limit" digits=${7} defaultValue=${limit?.units ?? ''} />
        <select name="window" aria-label=${say('限兑周期', 'Limit period')}>
          ${windows.map(
            ([value, name]) => html`<option
              value=${value}
              selected=${value === (limit?.window ?? 'day')}
            >
              ${name}
            </option>`,
          )}
        </select>
      </span>
    </label>
    <label>
      ${say('取货时限（分钟）', 'Pickup window in minutes')} <input
        name="hold"
        type="number"
        required
        min="1"
        max="1440"
        defaultValue=${minutesOf(terms)}
      />
    </label>
    <label>
      ${say('退款期限（天）', 'Refund period in days')} <input
        name="refund"
        type="number"
        required
        min="0"
        max="3650"
        defaultValue=${refund_days}
      />
    </label>
    <label class="check">
      <input name="pickup" type="checkbox" defaultChecked=${pickup} /> ${say(
        '顾客必须出示取货码',
        'Require a pickup code',
      )}
    </label>
  </details>`;
}

export function OfferFields({ terms, shop, programmes, isNew }: Fields): View {
  const { title, price, closes_at } = terms;
  const [typed, setTyped] = useState(price);
  const [chosen, setChosen] = useState('');
  const programme = programmes.find(({ slug }) => slug === chosen) ?? programmes[0];
  const isBilingual = title.en !== title.zh;
  const valueOf = (event: Event): string => (event.currentTarget as HTMLInputElement).value;
  return html`<div>
    <label>
      ${isBilingual ? say('中文名称', 'Name in Chinese') : say('名称', 'Name')} <input
        name="title"
        required
        defaultValue=${title.zh}
        placeholder=${say('拿铁', 'Latte')}
      />
    </label>
    <label>
      ${say('英文名称（选填）', 'Name in English (optional)')} <input
        name="title_en"
        defaultValue=${isBilingual ? title.en : ''}
      />
    </label>
    <label>
      ${say('价格（积分）', 'Price in points')} <${WholeNumber}
        name="price"
        required
        digits=${10}
        defaultValue=${price}
        take=${setTyped}
      />
    </label>
    <p class="soft" role="status" data-proceeds>
      ${programme && proceedsText(typed, programme, shop)}
    </p>
    ${isNew && html`<label>
      ${say('库存（份），不填则不限', 'Stock (blank for unlimited)')} <${WholeNumber}
        name="stock"
        digits=${10}
      />
    </label>`}
    ${programmes.length > 1 && html`<label>
      ${say('积分计划', 'Points programme')}
      <select name="programme" onChange=${(event: Event) => setChosen(valueOf(event))}>
        ${programmes.map(
          (each) => html`<option value=${each.slug}>${titleOf(each.title, each.slug)}</option>`,
        )}
      </select>
    </label>`}
    <label>
      ${say('结束日期', 'End date')} <input
        name="last"
        type="date"
        required
        defaultValue=${dayBefore(closes_at)}
      />
    </label>
    <${MoreTerms} terms=${terms} />
  </div>`;
}

/** The name in the log: `shop.latte`, from letters in the title. */
export function offerId(shop: string, { title }: Terms, offers: Offer[]): string {
  const letters = title.en
    .toLowerCase()
    .replace(/[^a-z0-9]+/g, '-')
    .replace(/^[^a-z]+|-+$/g, '')
    .slice(0, 24);
  const slug = letters.length > 1 ? letters : 'offer';
  const isTaken = (id: string): boolean => offers.some(({ offer }) => offer === id);
  for (let n = 1; ; n += 1) {
    const id = `${shop}.${slug}${n > 1 ? `-${n}` : ''}`;
    if (!isTaken(id)) return id;
  }
}
