// What a wallet shows beside an offer: photograph, icon, address, hours and terms. The owner signs them, and the
// wallet operator's gateway stores them. The ledger holds the digest of the terms, so new terms also revise the offer.
import { fromBase64, toBase64, utf8 } from '../../../js/src/bytes.js';
import type { Ledger, Offer } from '../../../js/src/contract.js';
import { sha256Hex } from '../../../js/src/hash.js';
import { compose, envelopeOf } from '../command.js';
import { nodeAddress } from '../node.js';
import { client, clientOf, read } from '../parts/client.js';
import { withEdits } from '../parts/edits.js';
import { Problems, Waiting } from '../parts/marks.js';
import { PhotoField } from '../parts/photo_field.js';
import { sendProven } from '../parts/signing.js';
import { fieldsOf, told, useWork } from '../parts/work.js';
import { type Bilingual, say } from '../text.js';
import { type View, html, useAnswer, useJson, useState } from '../view.js';
import { checkLength, termsOf } from './offer_form.js';
import type { Till } from './till.js';

type TextName = 'address' | 'hours' | 'terms';
type Details = {
  icon?: string | null;
  photo?: string;
  photo_taken_down?: boolean;
  remove_photo?: boolean;
} & { [name in TextName]?: Partial<Bilingual> | null };

const payloadType = 'application/vnd.tanji.offer-details+json';
const validMs = 120_000;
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

/** Can be repeated: it signs nothing if the ledger has these terms. */
async function reviseTerms(till: Till, offer: string, { terms: text }: Details): Promise<void> {
  const current = await read<Offer>(`/v1/offers/${offer}`);
  const terms = sha256Hex([text?.zh, text?.en].filter(Boolean).join('\n\n'));
  if (terms === current.terms) return;
  await sendProven(
    envelopeOf(
      compose(till.ledger, 'offer.revise', { offer, ...termsOf(current), terms }, validMs),
      till.signer,
    ),
  );
}

function signed({ ledger, signer }: Till, offer: string, details: Details, image: string): string {
  const text = JSON.stringify({ ledger, offer, time: client.now(), ...details });
  const signatures = [{ keyid: signer.id, sig: toBase64(signer.sign(payloadType, text)) }];
  const envelope = { payloadType, payload: toBase64(utf8(text)), signatures };
  return JSON.stringify({ envelope, ...(image && { image }) });
}

interface Editing {
  till: Till;
  offer: string;
  done: () => void;
}

function Form({ till, offer, done, address }: Editing & { address: string }): View {
  const [gateway] = useState(() => clientOf(new URL(address, nodeAddress()).href));
  const { isBusy, run, fault } = useWork();
  const readStored = async (): Promise<Details> =>
    (await gateway.call<{ data: Details[] }>(`/v1/offer-details?offers=${offer}`, {})).data[0] ??
    {};
  const { value: stored, problem } = useAnswer(offer, () => told(readStored()));
  if (!stored) return problem ? html`<${Problems} problem=${problem} />` : Waiting();
  const submit = (event: SubmitEvent): void => {
    const field = fieldsOf(event);
    run(async () => {
      const [shown, typed] = [fieldsFor(stored), fieldsFor(detailsIn(field))];
      const merged = withEdits(fieldsFor(await readStored()), shown, typed);
      const details = detailsIn((name) => merged[name] ?? field(name));
      // Untouched terms leave the ledger's in force, such as those of `tanji offer publish --terms`.
      if (languages.some((each) => typed[`terms_${each}`] !== shown[`terms_${each}`]))
        await reviseTerms(till, offer, details);
      await gateway.call(
        '/v1/offer-details',
        { 'Content-Type': 'application/json' },
        signed(till, offer, details, field('image')),
      );
      done();
    });
  };
  return html`<form class="fields" onSubmit=${submit}>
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
    <button class="primary" disabled=${isBusy}>${say('签署并提交', 'Sign and submit')}</button>
    ${fault}
  </form>`;
}

/** Shows nothing if the node names no wallet gateway. */
export function OfferDetails(editing: Editing): View {
  const address = useJson<Ledger>('v1/ledger').value?.gateways?.wallet;
  if (!address) return null;
  return html`<details data-details>
    <summary>${say('照片、门店信息与使用须知', 'Photograph, address, hours and terms')}</summary>
    <${Form} ...${editing} address=${address} />
  </details>`;
}
