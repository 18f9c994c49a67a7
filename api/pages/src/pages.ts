// All pages by their names. To add one, write a file in pages/ and name it here, and in pages_read.ts, or in
// pages_later.ts if it is large.
import overview from './pages/overview.js';
import type { PageView } from './route.js';
import { loadStaffStyle } from './staff_style.js';

type Read = typeof import('./pages_read.js');
type Later = Omit<typeof import('./pages_later.js'), 'DemoRole'>;

const read = (name: keyof Read) => async (): Promise<PageView> =>
  (await import('./pages_read.js'))[name];
const later = (name: keyof Later) => async (): Promise<PageView> =>
  (await import('./pages_later.js'))[name];
const forStaff = (name: keyof Later) => async (): Promise<PageView> =>
  (await Promise.all([later(name)(), loadStaffStyle()]))[0];

export const readyPages = new Map<string, PageView>([['', overview]]);

export const laterPages = new Map<string, () => Promise<PageView>>([
  ['batches', read('batches')],
  ['blocks', read('blocks')],
  ['factors', read('factors')],
  ['figures', read('figures')],
  ['leaf', read('leaf')],
  ['log', read('log')],
  ['members', read('members')],
  ['methodologies', read('methodologies')],
  ['offers', read('offers')],
  ['retirements', read('retirements')],
  ['search', read('search')],
  ['supply', read('supply')],
  ['work', read('work')],
  ['board', later('board')],
  ['certificate', later('certificate')],
  ['company', later('company')],
  ['declarations', later('declarations')],
  ['inventories', later('inventories')],
  ['inventory', later('inventory')],
  ['proposals', forStaff('proposals')],
  ['report', later('report')],
  ['shop', forStaff('shop')],
  ['verifier', forStaff('verifier')],
  ['verify', later('verify')],
  ['wall', later('wall')],
  ['wallet', async () => (await import('./pages/wallet.js')).default],
]);
