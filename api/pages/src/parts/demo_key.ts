// The guide that a demo shows to phones links to `#/shop?key=…` and `#/wallet?account=…&key=…`. Keys of a
// demo are throw-away keys. Those of other ledgers are never taken from an address.
import type { Ledger } from '../../../js/src/contract.js';
import { askJson } from '../node.js';
import { type Place, withFilter } from '../route.js';
import { readKeyFile } from './key.js';

let last = '';

/** The secret in the address. Once only, so that a closed wallet stays closed until the page is loaded again. */
export async function demoKey({ query }: Place): Promise<Uint8Array | null> {
  const text = query.get('key') ?? '';
  if (!text || text === last) return null;
  const { demo } = await askJson<Ledger>('v1/ledger');
  last = text;
  // A role gets its key again after a reload. The guide's links have only the address.
  if (new URLSearchParams(location.search).has('demo'))
    history.replaceState(history.state, '', withFilter('key', ''));
  return demo ? readKeyFile(text) : null;
}
