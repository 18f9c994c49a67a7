// A counter's user from sign-up to refund, written only with generated clients (generated_clients.test.mjs).
import { createClient as gatewayClient } from './gateway/client/index.js';
import * as gateway from './gateway/index.js';
import { createClient as nodeClient } from './node/client/index.js';
import * as node from './node/index.js';

interface Setting {
  servers: Record<'wallet' | 'metro' | 'shop' | 'node', { baseUrl: string; auth: string }>;
  user: string;
  /** The digest of the signed consent form. */
  paper: string;
  card: string;
  /** A ride that ends now. */
  ride: (card: string) => { card: string; number: string; start: string; end: string };
  /** Resolves when the reported rides are issued. */
  settle: () => Promise<void>;
}

export async function serveUser({ servers, user, paper, card, ride, settle }: Setting): Promise<object> {
  const [wallet, metro, shop] = [servers.wallet, servers.metro, servers.shop].map((server) => ({
    client: gatewayClient(server),
    throwOnError: true as const,
  }));
  const ledger = { client: nodeClient(servers.node), throwOnError: true as const };
  const ofUser = { ...wallet, path: { user } };
  const once = (step: string) => ({ 'Idempotency-Key': `${step}-${user}` });
  const balance = async () => (await gateway.getUser(ofUser)).data.available_points?.['green-points'];

  const { policy } = (await gateway.getGateway(wallet)).data;
  await gateway.createUser({ ...wallet, body: { user, policy: policy!.digest, over_14: true, id_seen: true } });
  const issued = (await gateway.createTicket({ ...metro, body: { card } })).data;
  if ('approval' in issued) throw new Error('only staff need an approval for a ticket');
  const { ticket } = issued;
  const { terms, first_day } = (await gateway.previewUserLink({ ...ofUser, body: { ticket } })).data;
  await gateway.createUserLink({ ...ofUser, body: { ticket, terms, first_day, paper } });
  await gateway.reportRides({ ...metro, body: { rides: [{ ...ride(card), distance_m: 12_000 }] } });
  await settle();
  const earned = await balance();

  const { offer } = (await node.getOffer({ ...ledger, path: { offer: 'shop.coffee' } })).data;
  const order = { user, offer, order: '柜台 3' };
  const { code } = (await gateway.reserve({ ...wallet, headers: once('order'), body: order })).data;
  const sale = (await gateway.confirm({ ...shop, headers: once('sale'), body: { code } })).data;
  const afterSale = await balance();

  const path = { id: sale.redemption };
  await gateway.refund({ ...shop, path, headers: once('refund'), body: { points: 150, reason: '商品已售完' } });
  const { state } = (await node.getRedemption({ ...ledger, path })).data;
  return { earned, afterSale, afterRefund: await balance(), state };
}
