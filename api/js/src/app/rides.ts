// An account's rides in one batch, and one ride with its arithmetic, buffer and proof. The ledger rounds once per
// account and batch, so rides get their whole grams by the largest remainder method, and add up to what was issued.
// Under `net` that includes the losses that the ledger has carried between batches.
import { sleep } from '../client.js';
import type {
  AccountBatch,
  Activity,
  Bilingual,
  Explanation,
  Record,
  RecordResult,
  RecordView,
  Scheme,
} from '../contract.js';
import type { Verdict } from '../proof/verify.js';
import { refuse } from '../refusal.js';
import type { Page } from '../types.js';
import {
  type Context,
  type Mode,
  type Proof,
  entryOf,
  gramsOf,
  modeOf,
  nullIf,
  sum,
} from './context.js';
import { type Rate, settledBy } from './points.js';

type Row = NonNullable<AccountBatch['records']>[0] & { record: Record };

export interface Ride {
  batch: string;
  index: number;
  mode: Mode;
  /** Of the methodology. */
  title: Bilingual;
  provider: string;
  providerName: Bilingual;
  day: string;
  /** Unix milliseconds, like `end`. */
  start: number;
  end: number;
  region: string;
  metres: number | null;
  /** Of a meter's day: what it used, and the baseline. */
  energy?: { wh: number; usualWh: number };
  /** Of a record that used electricity: what `emissions` computes from. */
  usage?: { wh: number } & Pick<Record, 'inputs' | 'keys'>;
  /** Its share of what the batch issued. 0 if it no longer counts. */
  grams: number;
  /** The part of `grams` that is a loss: negative if carried from another batch, positive if carried to one. */
  carriedGrams?: number;
  status: Row['outcome'] | 'excluded' | 'revoked' | 'replaced';
  canDispute: boolean;
}

export interface RideDetail extends Ride {
  methodology: string;
  /** Before caps and rounding. Null unless distance is the only input. */
  arithmetic: { km: number; gramsPerKm: number; grams: number } | null;
  explanation: Explanation | null;
  /** What this account's rides in the batch yield together. Null if this one no longer counts. */
  settlement: {
    rides: number;
    grams: number;
    points: number;
    /** The part of `points` that made up for a shortfall on arrival. */
    settledPoints: number;
    /** That of the ride's day. Null before rules 5, and without a programme. */
    rate: Rate | null;
    /** Whether the programme's cap left fewer points than the rate gives. */
    isCapped: boolean;
    givableGrams: number;
    bufferGrams: number;
    bufferPercent: number;
  } | null;
  submittedAt: number | null;
  batchRides: number;
  verifierName: Bilingual | null;
  verifiedAt: number | null;
  method: 'sample' | 'all' | 'program' | null;
  /** Of record, result and allocation. Null if the ride no longer counts, or the node cannot prove it any more. */
  proof: Proof | null;
}

function apportion(rows: Row[], issued: number): Map<Row, number> {
  const remainder = ({ ug }: Row) => Number(ug) - gramsOf(ug) * 1e6;
  const counted = rows
    .filter(({ later, ug }) => !later && Number(ug))
    .sort((a, b) => remainder(b) - remainder(a));
  const left = issued - sum(counted.map(({ ug }) => gramsOf(ug)));
  // A revocation after a correction can cost a gram. A larger difference is a carried loss, not rounding.
  const extra = (n: number) =>
    Math.abs(left) > counted.length ? 0 : Math.ceil((left - n) / counted.length);
  return new Map(counted.map((row, n) => [row, gramsOf(row.ug) + extra(n)]));
}

/** Spreads what `apportion` left over the rides whose sign is opposite, oldest first. The newest takes any rest. */
function carryLoss(counted: Ride[], issued: number): void {
  let left = issued - sum(counted.map(({ grams }) => grams));
  counted.sort((a, b) => a.end - b.end);
  const carry = (ride: Ride, grams: number) => {
    ride.grams += grams;
    ride.carriedGrams = (ride.carriedGrams || 0) + grams;
    left -= grams;
  };
  for (const ride of counted) {
    if (ride.grams * left < 0)
      carry(ride, Math.abs(left) < Math.abs(ride.grams) ? left : -ride.grams);
  }
  const newest = counted[counted.length - 1];
  if (newest && left) carry(newest, left);
}

/** The scheme's rate, unless it has changed since this allocation. */
function bufferPercentOf(grams: number, reserved: number, ppm = 0): number {
  return Math.abs((grams * ppm) / 1e6 - reserved) < 1
    ? ppm / 1e4
    : Math.round((1000 * reserved) / grams) / 10;
}

/** The newest link to the provider, preferably a live one of this kind. */
const linkTo = ({ stored }: Context, provider: string, kind = 'card') =>
  (stored().me?.links || [])
    .filter((link) => link.provider === provider)
    .sort(
      (a, b) =>
        Number(b.kind === kind) - Number(a.kind === kind) ||
        Number(!b.ended) - Number(!a.ended) ||
        b.since - a.since,
    )[0];

export async function readBatch(
  context: Context,
  batch: string,
  provider: string,
  methodology: string,
  known: { page?: Page<AccountBatch>; provider_name?: Bilingual | null } = {},
) {
  const { wallet, gateway, memberName } = context;
  const { mine } = wallet.internal;
  const [page, { title, inputs }, providerName] = await Promise.all([
    known.page || mine<Page<AccountBatch>>(`/records?batch=${batch}`).catch(nullIf('pruned')),
    context.methodOf(methodology),
    known.provider_name || memberName(provider),
    context.loadTimeZone(),
  ]);
  const allocation = page?.data[0];
  const rows = (allocation?.records || []).filter(({ record }) => record) as Row[];
  const grams = apportion(rows, Number(allocation?.grams));
  const distance = inputs.findIndex(({ unit }) => unit === 'm');
  const rides = rows.map((row): Ride => {
    const { index, record, outcome, later } = row;
    const [wh, usualWh] = ['energy_wh', 'baseline_energy_wh'].map(
      (name) => record.inputs[inputs.findIndex(({ input }) => input === name)],
    );
    return {
      ...{ batch, index, title, provider, providerName },
      mode: modeOf(methodology),
      day: context.dayOf(record.end * 1000 - 1), // a ride that ends at midnight belongs to the day before
      start: record.start * 1000,
      end: record.end * 1000,
      region: record.region,
      metres: distance < 0 ? null : Number(record.inputs[distance]),
      ...(wh && usualWh && { energy: { wh: Number(wh), usualWh: Number(usualWh) } }),
      ...(wh && { usage: { wh: Number(wh), inputs: record.inputs, keys: record.keys } }),
      grams: grams.get(row) || 0,
      status: later === 'freed' ? 'revoked' : ((later || outcome) as Ride['status']),
      canDispute: Boolean(gateway && !later && linkTo(context, provider)),
    };
  });
  const counted = rides.filter((_, n) => grams.has(rows[n] as Row));
  carryLoss(counted, Number(allocation?.grams));
  const capped = rows.filter((row) => row.outcome === 'capped' && !row.later && !grams.has(row));
  return { allocation, rows, rides, counted: counted.length + capped.length };
}

async function proveRide(
  context: Context,
  batch: string,
  row: Row,
  shown: AccountBatch,
  retries = 4,
): Promise<Proof | null> {
  const { wallet } = context;
  const { read } = wallet.internal;
  const file = await read<object>(`/v1/records/${batch}/${row.index}/result-proof`).catch(
    nullIf('pruned', 'erased'),
  );
  const mismatch = ({ leaf, receipts: [submitted, attested] }: Verdict) => {
    const [result, allocation] = [
      entryOf<RecordResult>(submitted, 'result'),
      entryOf(attested, 'allocation'),
    ];
    const isShown =
      leaf?.id === batch &&
      JSON.stringify(entryOf(submitted, 'record')) === JSON.stringify(row.record) &&
      result?.index === row.index &&
      result.ug === row.ug &&
      submitted?.parts.every(({ n }) => n === row.index) &&
      allocation?.account === wallet.account() &&
      (['grams', 'held', 'points'] as const).every(
        (name) => Number(shown[name]) <= Number(allocation[name]),
      );
    return isShown ? null : 'the ride does not match its proof';
  };
  const proof = file && context.prove(file, mismatch);
  if (proof?.verdict.standing !== 'committed' || !retries) return proof;
  await sleep(500);
  return proveRide(context, batch, row, shown, retries - 1);
}

async function readRide(context: Context, batch: string, index: number): Promise<RideDetail> {
  const { wallet, cached, memberName } = context;
  const { call, read } = wallet.internal;
  const [activity, { reduction: explanation }, schemes] = await Promise.all([
    call<Activity>(`/v1/activities/${batch}`),
    read<RecordView>(`/v1/records/${batch}/${index}`),
    cached<Page<Scheme>>('/v1/schemes'),
  ]);
  const { provider, methodology, verifier } = activity;
  const { allocation, rows, rides, counted } = await readBatch(
    context,
    batch,
    provider,
    methodology,
  );
  const at = rows.findIndex((each) => each.index === index);
  const [row, ride] = [rows[at], rides[at]];
  if (!allocation || !row || !ride || allocation.grants) {
    throw refuse({
      code: 'batch_state',
      detail: 'This record has not been credited',
      detail_zh: '这条记录尚未入账',
    });
  }
  const { rate = null } = allocation;
  const issue = { leaf_index: activity.leaves[1] || 0, time: activity.issued_at || 0 };
  const [proof, verifierName, settled] = await Promise.all([
    row.later ? null : proveRide(context, batch, row, allocation),
    verifier ? memberName(verifier) : null,
    rate && !row.later ? settledBy(context, [issue]) : 0,
  ]);
  const [grams, bufferGrams] = [Number(allocation.grams), Number(allocation.reserved)];
  const terms = schemes.data.find(({ scheme }) => scheme === activity.scheme);
  const points = Number(allocation.points);
  const earned = rate ? Math.floor((grams * Number(rate.points)) / Number(rate.grams)) : 0;
  const settlement = {
    ...{ rides: counted, grams, bufferGrams, points, rate },
    settledPoints: Math.min(settled, points),
    isCapped: points < earned && !activity.header?.corrects,
    givableGrams: terms?.issues === 'points-only' ? 0 : Number(allocation.held),
    bufferPercent: bufferPercentOf(grams, bufferGrams, terms?.reserve_ppm),
  };
  const ug = Number(row.outcome === 'counted' ? row.ug : explanation?.micrograms);
  const metres = row.record.inputs.length === 1 && ride.metres;
  return {
    ...{ ...ride, methodology, explanation, verifierName, proof },
    arithmetic:
      metres && ug
        ? { km: metres / 1000, gramsPerKm: Math.round(ug / metres) / 1000, grams: ug / 1e6 }
        : null,
    settlement: row.later ? null : settlement,
    submittedAt: activity.submitted_at,
    batchRides: activity.count,
    verifiedAt: activity.issued_at,
    method: activity.method || null,
  };
}

export function rideCalls(context: Context) {
  const { gateway } = context;
  return {
    ride: (batch: string, index: number): Promise<RideDetail> => readRide(context, batch, index),

    /** Tells the provider that this ride is somebody else's. */
    async dispute({ provider, day, batch, index, energy }: Ride): Promise<void> {
      const link = linkTo(context, provider, energy && 'meter');
      if (!gateway || !link) {
        throw refuse({
          code: 'not_found',
          detail: 'No card of this provider is linked',
          detail_zh: '未绑定该单位的卡',
        });
      }
      await gateway.ask(`/links/${link.id}/dispute`, { day, batch, index });
    },
  };
}
