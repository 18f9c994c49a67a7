// Reads what a customer has reserved. A sale's receipt proves its points, but the ledger proves offer and quantity only
// to the customer. So that a node cannot present a cheap order as a dear one, the till checks the points against the
// price in the offer's certified entry, and compares the order with a second node's.
import type { Offer, OfferRevise, Receipt, Redemption } from '../../../js/src/contract.js';
import { bodyOf } from '../../../js/src/proof/receipt.js';
import { Refused } from '../node.js';
import { client, read } from '../parts/client.js';
import { maskedText } from '../proof/mask.js';
import { proveReceipt } from '../proof/outcome.js';
import { fail } from '../proof/trust.js';
import { say } from '../text.js';
import { wasSoldHere } from './outbox.js';
import { secondNode } from './second_node.js';
import type { Till } from './till.js';

export interface Order {
  bought: Redemption;
  /** False if offer and quantity are only one node's word. */
  isChecked: boolean;
  /** It was provably paid just now, through a till for which this one may be the spare. */
  isPaidElsewhere?: boolean;
}

type Terms = Pick<OfferRevise, 'title' | 'price'>;

const provenTerms = new Map<string, Terms>();

/** Null if the offer's last entry does not have the terms of this revision, as after a restock or a new price. */
async function readTerms({ offer, revision }: Redemption): Promise<Terms | null> {
  const { leaf_index: index } = await read<Offer>(`/v1/offers/${offer}`);
  const leaf = await proveReceipt(await read<Receipt>(`/v1/leaves/${index}/receipt`));
  const stated = leaf.effects.offer;
  const hasTerms = leaf.type === 'offer.publish' || leaf.type === 'offer.revise';
  return hasTerms && stated?.id === offer && stated.revision === revision
    ? (bodyOf(leaf) as unknown as Terms)
    : null;
}

async function termsOf(bought: Redemption): Promise<Terms | null> {
  const name = `${bought.offer} ${bought.revision}`;
  const terms =
    provenTerms.get(name) ??
    (await readTerms(bought).catch((fault: unknown) => {
      if (fault instanceof Refused) return null; // such as an entry behind the history horizon
      throw fault;
    }));
  if (terms) provenTerms.set(name, terms);
  return terms;
}

const decisive = ({ offer, programme, title, quantity, points }: Redemption): string =>
  JSON.stringify([offer, programme, title.zh, title.en, quantity, points]);

const withholdsTitle = ({ title }: Redemption): boolean =>
  title.zh === maskedText || title.en === maskedText;

/** Honest nodes disagree about a title that only one of them withholds, so the offer's ID stands in for it. */
function agreedOrder(one: Redemption, other: Redemption): Redemption {
  const title = { zh: one.offer, en: one.offer };
  const replaced = withholdsTitle(one) || withholdsTitle(other) ? { title } : {};
  if (decisive({ ...one, ...replaced }) !== decisive({ ...other, ...replaced }))
    fail('answer', say('两个节点返回的订单不一致', 'The two nodes disagree about this order'));
  return { ...one, ...replaced };
}

const handOverMs = 15 * 60_000;

/** A spare till has the first till's key, or an owner's. Another cashier's till must not hand over again. */
async function isPaidElsewhere(till: Till, bought: Redemption): Promise<boolean> {
  const sale = bought.steps.find(({ type }) => type === 'redemption.confirm');
  const maybeSpare = till.maySell && (bought.sold_by === till.key || !till.number);
  if (!sale || bought.state !== 'confirmed' || !maybeSpare || wasSoldHere(bought.id)) return false;
  const leaf = await proveReceipt(await read<Receipt>(`/v1/leaves/${sale.leaf_index}/receipt`));
  return (
    leaf.type === sale.type &&
    leaf.outcome === 'applied' &&
    leaf.effects.redemption?.id === bought.id &&
    client.now() - leaf.time < handOverMs
  );
}

/** Rejects with Distrust if the node's answer contradicts the log or the second node. */
export async function readOrder(till: Till, redemption: string): Promise<Order> {
  const path = `/v1/redemptions/${redemption}`;
  const second = secondNode();
  const [bought, other] = await Promise.all([
    till.read<Redemption>(path),
    second && till.read<Redemption>(path, second),
  ]);
  const agreed = other ? agreedOrder(bought, other) : bought;
  if (other || bought.state !== 'reserved') {
    const isPaid =
      bought.id === redemption && (await isPaidElsewhere(till, bought).catch(() => false));
    return { bought: agreed, isChecked: Boolean(other), isPaidElsewhere: isPaid };
  }
  const terms = bought.offer.startsWith(`${till.shop}.`) ? await termsOf(bought) : null;
  if (!terms) return { bought, isChecked: false };
  if (BigInt(terms.price) * BigInt(bought.quantity) !== BigInt(bought.points))
    fail(
      'answer',
      say('订单积分与权益价格不符', 'The order’s points do not match the offer’s price'),
    );
  return { bought: { ...bought, title: terms.title }, isChecked: true };
}
