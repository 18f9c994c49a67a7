// The record that the app keeps for one account in the wallet's store. What any release has stored must still be read.
import type { Bilingual, Methodology } from '../contract.js';
import type { Link, Looks, Me } from '../gateway.js';

/** Grams by month. */
export type Months = { [month: string]: number };

export interface ProvenMonth {
  /** The month's figure when it was verified. */
  grams: number;
  provenGrams: number;
  /** Proven allocations, by leaf index. */
  issued: { [leaf: string]: number };
}
export type ProvenMonths = { [month: string]: ProvenMonth };

export interface OfferDetails {
  icon: string | null;
  /** A URL at the app's gateway. */
  photo?: string;
  address: Bilingual | null;
  hours: Bilingual | null;
  terms: Bilingual | null;
}

export interface Shop {
  merchantName: Bilingual;
  holdSeconds: number;
  details: OfferDetails | null;
}

/** `ending`: the gateway has yet to learn that the consent has ended. */
export type StoredConsent = { to: string; terms: string } | 'ending' | null;

/** Positions in the node's history and in the gateway's messages. */
export interface Position {
  leaf: number;
  message: number;
}

export interface Inbox {
  newest: Position;
  read: Position;
  /** The `reminders` that were read. */
  reminders: string[];
  /** The balances for which `newest.leaf` is known. */
  balances: string;
}

export type TaggedParts = { [name: string]: { tag: string; value?: unknown } };

export type Method = Pick<Methodology, 'title' | 'inputs'>;

/** What the app stores for one account. */
export interface Stored {
  account: string;
  utcOffsetMinutes?: number;
  me?: Me | null;
  /** Unix milliseconds. */
  meReadAt?: number;
  months?: Months;
  keptGrams?: number;
  undatedGrams?: number;
  /** The node tells only the sum of the months up to this one, so they are the gateway's or the last known. */
  prunedThrough?: string;
  proven?: ProvenMonths;
  /** Digest of the policy under which `proven` was verified. */
  policy?: string;
  /** Why the last verification failed. */
  failure?: string | null;
  /** By offer, for pickups without a network. */
  shops?: { [offer: string]: Shop };
  pooling?: StoredConsent;
  /** Whether the gateway had a back office when it was last asked. */
  hasOffice?: boolean;
  inbox?: Inbox;
  looks?: Looks & { readAt: number };
  parts?: TaggedParts;
  /** A published methodology never changes in its ledger, which the digest of the policy identifies. */
  methods?: { policy: string; byRef: { [ref: string]: Method } };
  /** Of one revision of the featured offer. */
  featured?: { version: string; details: OfferDetails | null } | null;
  /** Unix seconds of the last loss after which the holder has checked their links. */
  linksChecked?: number;
  /** Live links that a restored gateway stopped listing since that check. If the provider lost them too, only this phone knows. */
  vanishedLinks?: Link[];
  /** A closure has begun on this phone, and may be unfinished. */
  isLeaving?: boolean;
}
