// Coupons: the offers with their stock of codes, the import, and the codes that were sent.
import type { Offer } from '../../../../js/src/contract.js';
import { suitsCoupons } from '../../../../js/src/stock.js';
import { type Page, readAll } from '../../node.js';
import { isPausedForCodes } from '../../parts/offer_pause.js';
import { count, day, say, time, titleOf } from '../../text.js';
import { type View, html, useEffect, useState } from '../../view.js';
import { getPages, useFollowed, useLoaded, usePages } from '../api.js';
import { CouponImport } from './import.js';
import { NewOffer, lastDayOf, offerActions, withdrawal } from './offer.js';
import {
  type Column,
  type OfficeContext,
  Pager,
  pagedTable,
  table,
  tag,
  whenLoaded,
} from '../parts.js';

interface Counts {
  imported: number;
  sent: number;
  burned: number;
  left: number;
  low: boolean;
}
type CouponOffer = Offer & Counts;

interface CouponStock {
  offers: CouponOffer[];
  keyLacks: string[];
}

interface SentCode {
  time: number;
  offer: string;
  redemption: string;
  points: number;
  ending: string;
  state: 'sending' | 'sent' | 'burned';
}

const offersPerPage = 20;
const noCodes: Counts = { imported: 0, sent: 0, burned: 0, left: 0, low: false };

/** The offers that have codes or can take some, the open ones first. */
async function loadCouponStock(member: string): Promise<CouponStock> {
  const counts = new Map<string, Counts>();
  const coupons: CouponStock = { offers: [], keyLacks: [] };
  type CountsPage = Page<Counts & { offer: string }> & { key_lacks: string[] };
  for await (const page of getPages<CountsPage>('v1/coupons')) {
    for (const each of page.data) counts.set(each.offer, each);
    coupons.keyLacks = page.key_lacks;
  }
  for (const offer of await readAll<Offer>('v1/offers', { merchant: member })) {
    if (counts.has(offer.offer) || (offer.state === 'open' && suitsCoupons(offer)))
      coupons.offers.push({ ...offer, ...(counts.get(offer.offer) ?? noCodes) });
  }
  coupons.offers.sort((a, b) => Number(b.open) - Number(a.open) || b.time - a.time);
  return coupons;
}

/** Whether the offer is on sale whenever it has codes. */
const isInPeriod = (offer: Offer): boolean =>
  offer.state === 'open' &&
  Date.now() < offer.closes_at &&
  (offer.opens_at <= Date.now() || isPausedForCodes(offer));

/** Whether imported codes are not on sale yet. The gateway stocks and resumes the offer in its next round. */
const awaitsStock = (offer: CouponOffer): boolean =>
  isInPeriod(offer) &&
  offer.left > 0 &&
  (offer.stock?.remaining === '0' || isPausedForCodes(offer));

function stockTag(offer: CouponOffer): View {
  if (offer.state === 'closed') return tag(say('已下架', 'Closed'));
  if (!offer.open && !isPausedForCodes(offer)) return tag(say('不在兑换期', 'Not on sale'));
  if (!offer.imported) return tag(say('待导入', 'Needs codes'), 'lit');
  if (!offer.left) return tag(say('已兑完', 'Sold out'), 'lit');
  if (awaitsStock(offer)) return tag(say('上架中', 'Being stocked'));
  return offer.low
    ? tag(say('即将兑完', 'Running out'), 'lit')
    : tag(say('发放中', 'On sale'), 'good');
}

function offerColumns(choose: (offer: string) => void): Column<CouponOffer>[] {
  const figure = (
    title: string,
    name: 'price' | 'imported' | 'sent' | 'burned',
  ): Column<CouponOffer> => ({
    title,
    cell: (offer) => count(offer[name]),
    isNumber: true,
  });
  const nameCell = ({ offer, title }: CouponOffer): View => html`<button
    class="plain"
    onClick=${() => choose(offer)}
  >
    <b>${titleOf(title)}</b>
  </button>`;
  return [
    { title: say('权益', 'Offer'), cell: nameCell },
    figure(say('积分', 'Points'), 'price'),
    figure(say('已导入', 'Imported'), 'imported'),
    figure(say('已发出', 'Sent'), 'sent'),
    figure(say('已作废', 'Burned'), 'burned'),
    { title: say('剩余', 'Left'), cell: ({ left }) => html`<b>${count(left)}</b>`, isNumber: true },
    {
      title: say('最后兑换日', 'Last day'),
      cell: (each) => day(each.closes_at - 1),
      isNumber: true,
    },
    { title: say('状态', 'State'), cell: stockTag, isNumber: true },
  ];
}

function sentColumns(offers: CouponOffer[]): Column<SentCode>[] {
  const codeCell = ({ ending, state }: SentCode): View => html`
    <code>••••${ending}</code> ${state === 'sending' && tag(say('发送中', 'Sending'))}
    ${state === 'burned' && tag(say('订单未成，已作废', 'Order failed: burned'), 'bad')}
  `;
  return [
    { title: say('时间', 'Time'), cell: (each) => time(each.time * 1000) },
    {
      title: say('权益', 'Offer'),
      cell: ({ offer }) => titleOf(offers.find((each) => each.offer === offer)?.title, offer),
    },
    { title: say('订单号', 'Order'), cell: (each) => html`<code>${each.redemption}</code>` },
    { title: say('券码', 'Code'), cell: codeCell },
    { title: say('积分', 'Points'), cell: (each) => count(each.points), isNumber: true },
  ];
}

function keyNote(lacks: string[], member: string): View {
  if (!lacks.length) return null;
  const effect = lacks.some((type) => type.startsWith('offer.'))
    ? say(
        '网关的密钥不能管理权益，券码功能不可用。',
        "The gateway's key may not manage offers, so coupons are unavailable. ",
      )
    : say(
        '网关的密钥不能向换了手机的用户重发券码。',
        "The gateway's key may not send a code again to a customer's new phone. ",
      );
  return html`<p class="note" data-key>
    ${effect}
    ${say('请技术人员生成新密钥：', 'Ask your technician for a new key: ')}
    <code>tanji-gateway init --member ${member} --key second.key</code>
    ${say('，再按手册“轮换”一节登记并启用。', '. The manual has the next steps, under “Rotation”.')}
  </p>`;
}

const closedOffer = (offer: CouponOffer, changed: () => void): View => html`<section class="panel">
  <div class="row apart">
    <h2>${say(`「${titleOf(offer.title)}」已下架`, `“${titleOf(offer.title)}” is closed`)}</h2>
    ${offer.left > 0 && withdrawal(offer, changed)}
  </div>
  <p>
    ${offer.left
      ? say(
          `还有 ${count(offer.left)} 个券码未售出。撤回后可导入其他权益。`,
          `Unsold codes: ${count(offer.left)}. Withdraw them to import them for another offer.`,
        )
      : say('没有未售出的券码。', 'It has no unsold codes.')}
  </p>
</section>`;

export function Coupons({ about }: OfficeContext): View {
  const loaded = useFollowed(useLoaded('shelf', () => loadCouponStock(about.member)));
  const sent = usePages<SentCode>('v1/coupons/sent');
  const [{ chosen, notice }, setState] = useState({ chosen: '', notice: '' });
  const [first, setFirst] = useState(0);
  const { offers, keyLacks } = loaded.value ?? { offers: [], keyLacks: [] };
  useEffect(() => {
    const timer = offers.some(awaitsStock) ? setTimeout(loaded.reload, 2000) : undefined;
    return () => clearTimeout(timer);
  }, [loaded.value]);
  const choose = (offer: string, text = ''): void => {
    setState({ chosen: offer, notice: text });
    loaded.reload();
    sent.reload();
  };
  const mayManage = loaded.value !== null && !keyLacks.some((type) => type.startsWith('offer.'));
  const current = offers.find(({ offer }) => offer === chosen);
  const pages = {
    back: first > 0 ? () => setFirst(first - offersPerPage) : null,
    forward: first + offersPerPage < offers.length ? () => setFirst(first + offersPerPage) : null,
  };
  return html`
    <header class="row apart">
      <h1>${say('券码', 'Coupons')}</h1>
      ${mayManage && html`<${NewOffer}
        member=${about.member}
        done=${choose}
        changed=${loaded.reload}
      />`}
    </header>
    <p class="soft">
      ${say(
        '导入您自己系统里的券码。用户兑换后，券码自动发到钱包，不用到店。点击权益可补充券码。',
        'Import codes from your own system. Customers get one in their wallet, without a till. Open an offer to add codes.',
      )}
    </p>
    ${keyNote(keyLacks, about.member)}
    <p class="news" role="status" data-news>${notice}</p>
    ${whenLoaded(loaded, () =>
      table(
        offerColumns(choose),
        offers.slice(first, first + offersPerPage),
        say('还没有券码权益。请先新建一个。', 'There is no coupon offer yet. Create one first.'),
      ),
    )}
    <${Pager} list=${pages} />
    ${current?.state === 'closed' && closedOffer(current, loaded.reload)}
    ${current?.state === 'open' && mayManage && html`<section class="panel" key=${chosen}>
      <div class="row apart">
        <h2>
          ${say(
            `为「${titleOf(current.title)}」补充券码`,
            `Add codes to “${titleOf(current.title)}”`,
          )}
        </h2>
        ${offerActions(current, loaded.reload)}
      </div>
      <${CouponImport}
        offer=${chosen}
        left=${current.left}
        lastDay=${lastDayOf(current)}
        done=${(text: string) => choose('', text)}
      />
    </section>`}
    <section>
      <h2>
        ${say('最近发出', 'Recently sent')} <small>
          ${say('不显示用户是谁', 'Without the customers')}
        </small>
      </h2>
      ${pagedTable(sent, sentColumns(offers), say('还没有发出券码。', 'No code has been sent.'))}
    </section>
  `;
}
