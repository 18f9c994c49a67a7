// What a wallet shows beside an offer: photograph, icon, address, hours and terms. The owner signs them, and the
// wallet operator's gateway stores them. The ledger holds the digest of the terms, so new terms also revise the offer.
import { fromBase64, toBase64, utf8 } from '../../../js/src/bytes.js';
import type { Ledger } from '../../../js/src/contract.js';
import { sha256Hex } from '../../../js/src/hash.js';
import { nodeAddress } from '../node.js';
import { client, clientOf } from '../parts/client.js';
import { withEdits } from '../parts/edits.js';
import { Problems, Waiting } from '../parts/marks.js';
import { PhotoField } from '../parts/photo_field.js';
import { told } from '../parts/work.js';
import { type Bilingual, say } from '../text.js';
import { type View, html, useAnswer, useJson } from '../view.js';
import { checkLength } from './offer_form.js';
import type { Till } from './till.js';

type TextName = 'address' | 'hours' | 'terms';
type Details = {
  icon?: string | null;
  photo?: string;
  photo_taken_down?: boolean;
  remove_photo?: boolean;
} & { [name in TextName]?: Partial<Bilingual> | null };

const payloadType = 'application/vnd.tanji.offer-details+json';
const languages = ['zh', 'en'] as const;

const texts = (): [name: TextName, label: string, bytesMax: number][] => [
  ['address', say('门店地址', 'Address'), 256],
  ['hours', say('营业时间', 'Opening hours'), 256],
  ['terms', say('使用须知', 'Terms'), 2_000],
];

const icons = (): { [icon: string]: string } => ({
  '': say('默认', 'Default'),
  drink: say('饮品', 'Drink'),
  food: say('餐食', 'Food'),
  bag: say('购物袋', 'Bag'),
  ride: say('乘车', 'Transit'),
  charge: say('充电', 'Charging'),
  card: say('卡片', 'Card'),
  bike: say('骑行', 'Bicycle'),
  meter: say('电费', 'Electricity'),
  voucher: say('优惠券', 'Voucher'),
  gift: say('礼品', 'Gift'),
});

type Fields = { [name: string]: string };

/** The details by the names of the form's fields. */
function fieldsFor(details: Details): Fields {
  const fields: Fields = { icon: details.icon ?? '' };
  for (const [name] of texts()) {
    for (const language of languages)
      fields[`${name}_${language}`] = details[name]?.[language] ?? '';
  }
  return fields;
}

function detailsIn(field: (name: string) => string): Details {
  const details: Details = { icon: field('icon') || null };
  if (field('image')) details.photo = sha256Hex(fromBase64(field('image')) ?? '');
  if (field('remove_photo')) details.remove_photo = true;
  for (const [name, label, bytesMax] of texts()) {
    for (const language of languages) {
      const text = checkLength(field(`${name}_${language}`), label, bytesMax);
      if (text) details[name] = { ...details[name], [language]: text };
    }
  }
  return details;
}

function signed({ ledger, signer }: Till, offer: string, details: Details, image: string): string {
  const text = JSON.stringify({ ledger, offer, time: client.now(), ...details });
  const signatures = [{ keyid: signer.id, sig: toBase64(signer.sign(payloadType, text)) }];
  const envelope = { payloadType, payload: toBase64(utf8(text)), signatures };
  return JSON.stringify({ envelope, ...(image && { image }) });
}

/** The details that a form has changed. */
export interface DetailsEdit {
  says: string[];
  /** The digest for the ledger. Untouched terms leave its own in force, such as those of `tanji offer publish --terms`. */
  terms?: string;
  save: (offer: string) => Promise<void>;
}

function changesText(shown: Fields, typed: Fields, { photo, remove_photo }: Details): string[] {
  const row = (label: string, value: string): string => `${label}${say('：', ': ')}${value}`;
  const removed = say('删除', 'removed');
  const rows = texts().flatMap(([name, label]) =>
    languages
      .map((language) => `${name}_${language}`)
      .filter((field) => typed[field] !== shown[field])
      .map((field) => row(label, typed[field] || removed)),
  );
  if (typed.icon !== shown.icon)
    rows.push(row(say('图标', 'Icon'), icons()[typed.icon ?? ''] ?? ''));
  if (photo || remove_photo)
    rows.push(row(say('照片', 'Photograph'), photo ? say('更新', 'new') : removed));
  return rows;
}

const notSaved = ({ message }: Error): never => {
  throw new Error(
    say(
      `名称、价格等已保存，但照片、门店信息与使用须知尚未保存（${message}）。请再次点击“签署并提交”。`,
      `Name, price and limits are saved, but photograph, address, hours and terms are not (${message}). Choose “Sign and submit” again.`,
    ),
  );
};

function DetailFields({ stored, address }: { stored: Details; address: string }): View {
  return html`<div>
    ${stored.photo_taken_down && html`<p class="note">
      ${say('原照片已被运营方撤下，请更换。', 'The operator has taken your photograph down.')}
    </p>`}
    <${PhotoField} stored=${stored.photo && `${address}/v1/images/${stored.photo}`} />
    <label>
      ${say('图标', 'Icon')}
      <select name="icon">
        ${Object.entries(icons()).map(
          ([icon, name]) => html`<option value=${icon} selected=${icon === stored.icon}>
            ${name}
          </option>`,
        )}
      </select>
    </label>
    ${languages.flatMap((language) =>
      texts().map(
        ([name, label]) => html`<label>
          ${label}
          ${language === 'zh' ? say('', ' in Chinese') : say('（英文）', ' in English')}
          <${name === 'terms' ? 'textarea' : 'input'}
            name="${name}_${language}"
            defaultValue=${stored[name]?.[language] ?? ''}
          />
        </label>`,
      ),
    )}
    <p class="soft">
      ${say(
        '均为选填，顾客兑换前可见。',
        'All fields are optional. Customers see them before they redeem.',
      )}
    </p>
  </div>`;
}

/** The part of an offer's form that the wallet gateway stores, if the node names one. A new offer has no ID yet. */
export function useDetails(
  till: Till,
  offer = '',
): { fields: View; editIn: (field: (name: string) => string) => Promise<DetailsEdit | null> } {
  const address = useJson<Ledger>('v1/ledger').value?.gateways?.wallet ?? '';
  const gateway = () => clientOf(new URL(address, nodeAddress()).href);
  const readStored = async (): Promise<Details> => {
    if (!address || !offer) return {};
    return (
      (await gateway().call<{ data: Details[] }>(`/v1/offer-details?offers=${offer}`)).data[0] ?? {}
    );
  };
  const { value: stored, problem } = useAnswer(`${address} ${offer}`, () => told(readStored()));
  async function editIn(field: (name: string) => string): Promise<DetailsEdit | null> {
    if (!address || !stored) return null;
    const [shown, typed] = [fieldsFor(stored), fieldsFor(detailsIn(field))];
    const says = changesText(shown, typed, detailsIn(field));
    if (!says.length) return null;
    const current = async (): Promise<Details> => {
      const merged = withEdits(fieldsFor(await readStored()), shown, typed);
      return detailsIn((name) => merged[name] ?? field(name));
    };
    const store = async (id: string): Promise<void> => {
      const body = signed(till, id, await current(), field('image'));
      await gateway().call('/v1/offer-details', { 'Content-Type': 'application/json' }, body);
    };
    const { terms } = await current();
    const hasTerms = languages.some((each) => typed[`terms_${each}`] !== shown[`terms_${each}`]);
    return {
      says,
      ...(hasTerms && { terms: sha256Hex([terms?.zh, terms?.en].filter(Boolean).join('\n\n')) }),
      save: (id) => told(store(id)).catch(notSaved),
    };
  }
  const instead = problem ? html`<${Problems} problem=${problem} />` : Waiting();
  const fields =
    address &&
    html`<details data-details>
      <summary>${say('照片、门店信息与使用须知', 'Photograph, address, hours and terms')}</summary>
      ${stored ? html`<${DetailFields} stored=${stored} address=${address} />` : instead}
    </details>`;
  return { fields, editIn };
}
