// Finds the gateway of an account's home, which is its custodian. An app of another operator is a guest there.
// The node names the custodian, and the app's own gateway names its address. The wallet stores the result, so the
// home's own app makes no further request for it, and a guest does not depend on its own gateway.
import type { AccountView } from './contract.js';
import type { Wallet } from './wallet.js';

/** A gateway's description of itself. */
export interface About {
  member: string;
  logins: string[];
  /** Sign-up needs a verified phone number. */
  phone?: boolean;
  /** Of customer service. */
  hotline?: string | null;
  policy: { digest: string; text: string };
  providers: { provider: string; url: string }[];
  /** The other operators' gateways, by member. */
  wallet?: { others?: { [member: string]: string } };
}

/** `own` is the address of the app's gateway, and `askOwn` reads its description. */
export function openHomeGateway(wallet: Wallet, own: string, askOwn: () => Promise<About>) {
  const { internal } = wallet;

  function stored(): string | undefined {
    const found = internal.homeGateway();
    return found?.account === wallet.account() ? found.url || own : undefined;
  }

  const store = (url: string, custodian?: string) =>
    internal.saveHomeGateway({ account: wallet.account(), url: url === own ? '' : url, custodian });

  const readCustodian = async () => (await internal.mine<AccountView>('')).custodian;
  const isGuest = (): boolean => (stored() || own) !== own;

  /** Stores nothing while the app's gateway may yet learn of the home, through an upgrade or a setting. */
  async function find(known?: About): Promise<string> {
    const { member, wallet: { others } = {} } = known || (await askOwn());
    if (!others) return own;
    const urls = new Map([...Object.entries(others), [member, own]]);
    const custodian = urls.size > 1 ? await readCustodian() : member;
    const url = urls.get(custodian)?.replace(/\/$/, '');
    if (url) await store(url, custodian);
    return url || own;
  }

  /** A guest checks the custodian each time: a removed operator could relay a login to its successor. */
  async function current(known?: About): Promise<string> {
    const hasMoved = isGuest() && (await readCustodian()) !== internal.homeGateway()?.custodian;
    return (!hasMoved && stored()) || find(known);
  }

  return { stored, store, find, current, isGuest };
}
