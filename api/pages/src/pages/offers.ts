// What points buy, and where.
import type { Offer, ProgrammeView, Root } from '../../../js/src/contract.js';
import { unitsLeft } from '../../../js/src/stock.js';
import type { ShopDetails } from '../../../js/src/gateway.js';
import { type Page as Listed, askRoot, listPath, nodeAddress } from '../node.js';
import { type Fact, Facts, Sources, useProof } from '../parts/facts.js';
import { Filters } from '../parts/filters.js';
import { picture, pictureFor } from '../parts/icons.js';
import { Instead, Waiting } from '../parts/marks.js';
import { linkTo, options, useMembers } from '../parts/names.js';
import { isPausedForCodes, pauseOf } from '../parts/offer_pause.js';
import { LowCarbonLabel, useLowCarbonLabels } from '../parts/related_declarations.js';
import { Nothing, useList } from '../parts/tables.js';
import { Withheld } from '../parts/withheld.js';
import { maskedText } from '../proof/mask.js';
import { type Place, to } from '../route.js';
import { type Bilingual, count, dayName, massText, say, time, titleOf } from '../text.js';
import { type View, html, useAll, useAnswer, useJson, useLast } from '../view.js';
import { withPhoto } from '../wallet/look.js';

function useProgrammes(): Map<string, ProgrammeView> {
  const { value } = useAll<ProgrammeView>('v1/programmes');
  return new Map(value?.map((programme) => [programme.slug, programme]));
}

function stockOf(offer: Offer): string {
  const units = unitsLeft(offer);
  if (units !== null) return say(`还有 ${count(units)} 份`, `${count(units)} left`);
  return offer.stock ? say('兑完即止', 'while stocks last') : say('不限量', 'no limit');
}

const isSoldOut = (offer: Offer): boolean =>
  offer.stock?.remaining === '0' || isPausedForCodes(offer);

const isPaused = (offer: Offer): boolean => pauseOf(offer, Date.now()) !== 'none';

/** Why it cannot be had now. Empty if it can. */
function closedText(offer: Offer): string {
  if (isSoldOut(offer)) return say('已兑完', 'sold out');
  if (offer.open) return '';
  if (offer.state === 'open' && isPaused(offer)) return say('已暂停', 'paused');
  return offer.state === 'open' && offer.opens_at > Date.now()
    ? say(`${dayName(offer.opens_at)}开始`, `from ${dayName(offer.opens_at)}`)
    : say('暂不可兑换', 'unavailable');
}

/** What somebody has to save for it: `1 g` gives so many points. */
function savedFor({ price }: Offer, programme: ProgrammeView | undefined): string {
  if (!programme) return '';
  const { grams, points } = programme.rate;
  const needed = massText((BigInt(price) * BigInt(grams) + BigInt(points) - 1n) / BigInt(points));
  return say(`减排 ${needed}即可兑换`, `for ${needed} of CO₂ saved`);
}

const detailsPerRequest = 25;

/** The shops' icons and photographs are at the wallet's gateway. Until it answers, the title chooses an icon. */
function usePictures(offers: Offer[]): (offer: Offer) => View {
  const ids = offers.map(({ offer }) => offer);
  const { value } = useAnswer(`icons ${ids}`, async () => {
    const gateway = (await askRoot<Root>()).gateways?.wallet?.replace(/\/$/, '');
    const all: ShopDetails[] = [];
    for (let n = 0; gateway && n < ids.length; n += detailsPerRequest) {
      const path = `${gateway}/v1/offer-details?offers=${ids.slice(n, n + detailsPerRequest)}`;
      const response = await fetch(new URL(path, nodeAddress()));
      all.push(...((await response.json()) as Listed<ShopDetails>).data);
    }
    const urlOf = (photo?: string) =>
      photo && new URL(`${gateway}/v1/images/${photo}`, nodeAddress()).href;
    return new Map(all.map(({ offer, icon, photo }) => [offer, { icon, photo: urlOf(photo) }]));
  });
  const chosen = useLast('icons', value);
  return ({ offer, title }) =>
    withPhoto(picture(pictureFor(title, chosen?.get(offer)?.icon)), chosen?.get(offer)?.photo);
}

function Card({
  offer,
  programme,
  where,
  label,
  image,
}: {
  offer: Offer;
  programme: ProgrammeView | undefined;
  where: string;
  label?: string;
  image: View;
}): View {
  const closed = closedText(offer);
  return html`<li class=${closed ? 'off' : 'lit'}>
    ${image}
    <h2><a href=${to('offers', offer.offer)}>${titleOf(offer.title, offer.offer)}</a></h2>
    <p><b>${count(offer.price)}</b> ${titleOf(programme?.title, offer.programme)}</p>
    <p class="soft">${where}${say('，', ', ')}${closed || savedFor(offer, programme)}</p>
    <${LowCarbonLabel} id=${label} />
  </li>`;
}

const titlesOf = (programmes: Map<string, ProgrammeView>): Map<string, Bilingual> =>
  new Map([...programmes].map(([slug, { title }]) => [slug, title]));

function Offers({ query }: Place): View {
  const members = useMembers();
  const programmes = useProgrammes();
  const labels = useLowCarbonLabels();
  const filters = [
    { name: 'programme', title: say('积分类型', 'Points'), options: options(titlesOf(programmes)) },
    { name: 'merchant', title: say('商户', 'Merchant'), options: options(members) },
    {
      name: 'open',
      title: say('状态', 'State'),
      options: [['true', say('现在能换', 'open now')]] as [string, string][],
    },
  ];
  const wanted = Object.fromEntries(filters.map(({ name }) => [name, query.get(name)]));
  const list = useList<Offer>(listPath('v1/offers', wanted));
  const pictureOf = usePictures(list.rows);
  // What can be had stands first, the cheapest on top.
  const rows = [...list.rows].sort(
    (a, b) =>
      Number(Boolean(closedText(a))) - Number(Boolean(closedText(b))) ||
      Number(a.price) - Number(b.price),
  );
  return html`<article>
    <h1>${say('积分能换什么', 'What points buy')}</h1>
    <p class="soft">
      ${say(
        '减排就有积分。在碳账户中兑换，到店出示取货码即可领取。',
        'Saving CO₂ gives points. Choose something in your wallet, and show its code in the shop.',
      )}
    </p>
    <${Filters} filters=${filters} query=${query} />
    ${list.problem}
    ${!list.isDone && !list.problem && html`<${Waiting} />`}
    ${list.isDone && !rows.length && html`<${Nothing} />`}
    <ul class="shelf">
      ${rows.map(
        (offer) => html`<${Card}
          offer=${offer}
          image=${pictureOf(offer)}
          programme=${programmes.get(offer.programme)}
          where=${titleOf(members.get(offer.merchant), offer.merchant)}
          label=${labels.get(offer.merchant)}
        />`,
      )}
    </ul>
    ${list.more && html`<p>
      <button class="quiet" onClick=${list.more}>${say('更多', 'More')}</button>
    </p>`}
  </article>`;
}

function refundOf({ refund_days: days }: Offer): string {
  if (!days) return say('不退', 'none');
  return say(`${days} 天内可以退`, `within ${days} ${days === 1 ? 'day' : 'days'}`);
}

/** The last entry about an offer has its price only if it published or revised it. */
function factsOf(offer: Offer, body: { [name: string]: unknown }): Fact[] {
  return [
    {
      name: say('价格', 'Price'),
      shown: `${count(offer.price)} ${say('积分', 'points')}`,
      told: offer.price,
      proven: body.price,
    },
    { name: say('库存', 'Stock'), shown: stockOf(offer) },
    {
      name: say('每单限兑', 'Limit per order'),
      shown: offer.quantity_max,
      told: offer.quantity_max,
      proven: body.quantity_max,
    },
    {
      name: say('兑换时间', 'Available'),
      shown: isPaused(offer)
        ? say(`暂停中，${time(offer.closes_at)} 结束`, `paused, ends ${time(offer.closes_at)}`)
        : `${time(offer.opens_at)} – ${time(offer.closes_at)}`,
      told: [offer.opens_at, offer.closes_at],
      proven: body.opens_at && [body.opens_at, body.closes_at],
    },
    {
      name: say('退换', 'Refund'),
      shown: refundOf(offer),
      told: offer.refund_days,
      proven: body.refund_days,
    },
    {
      name: say('取货码', 'Pickup code'),
      shown: offer.pickup
        ? say('领取时须出示', 'required')
        : say('出示取货码或订单号均可', 'the code or the order number'),
    },
    { name: say('编号', 'Id'), shown: html`<code>${offer.offer}</code>` },
  ];
}

function OneOffer({ id }: { id: string }): View {
  const members = useMembers();
  const programmes = useProgrammes();
  const labels = useLowCarbonLabels();
  const { value: offer, check, problem } = useJson<Offer>(`v1/offers/${encodeURIComponent(id)}`);
  const indexes = offer ? [offer.leaf_index] : [];
  const proof = useProof(indexes);
  const pictureOf = usePictures(offer ? [offer] : []);
  if (!offer) return Instead({ check, problem });
  const [entry] = proof.leaves;
  const body = entry?.body.offer === offer.offer ? entry.body : {};
  const programme = programmes.get(offer.programme);
  const closed = closedText(offer);
  return html`<article>
    <div class="offer ${closed ? 'off' : 'lit'}">
      ${pictureOf(offer)}
      <div>
        <h1>${titleOf(offer.title, offer.offer)}</h1>
        <p class="big">${count(offer.price)} ${titleOf(programme?.title, offer.programme)}</p>
        <p>
          ${linkTo('members', offer.merchant, members)}
          ${say('，', ', ')}
          ${closed || savedFor(offer, programme)}
        </p>
        <${LowCarbonLabel} id=${labels.get(offer.merchant)} />
        ${!closed && html`<p>
          <a class="button" href=${to('wallet', 'rewards', offer.offer)}>
            ${say('去兑换', 'Redeem')}
          </a>
        </p>`}
      </div>
    </div>
    ${(entry?.order || Object.values(offer.title).includes(maskedText)) && html`<${Withheld}
      order=${entry?.order}
    />`}
    <section>
      <${Facts} facts=${factsOf(offer, body)} proof=${proof} />
      <details class="opens">
        <summary>${say('谁签了名', 'Who signed')}</summary>
        <${Sources} proof=${proof} indexes=${indexes} />
      </details>
    </section>
  </article>`;
}

export default function Page(place: Place): View {
  const [id] = place.rest;
  return id ? html`<${OneOffer} id=${id} />` : html`<${Offers} ...${place} />`;
}
