// For withholding.mjs: publishes an invented phone number in every text that can be masked, and searches a node for it.
import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import { Key, hex } from './alliance.mjs';

export const marker = '13900000042';
export const text = `窃贼 "${marker}"`;
export const contract = JSON.parse(readFileSync(new URL('../../api/openapi.json', import.meta.url), 'utf8'));

/** Also finds it in Base64. */
export const hasMarker = (body) => body.includes(marker) || (body.match(/[\w+/]{40,}/g) ?? []).some((each) => Buffer.from(each, 'base64').includes(marker));

export class MarkedLedger {
  /** The entries with the marker, by name. Each has `leaf`, `id`, `block` and `envelope`. */
  entries = {};

  constructor(alliance) {
    const [{ account, class: creditClass }] = alliance.facts.accounts;
    Object.assign(this, { alliance, account, grams: { class: creditClass, amount: '10', instruction: null } });
  }

  async ask(path, { bearer, body, accept = '*/*' } = {}) {
    const headers = { accept, 'tanji-purpose': 'test', ...(body && { 'content-type': 'application/json' }), ...(bearer && { authorization: `Bearer ${bearer}` }) };
    const reply = await fetch(this.alliance.url + path, { method: body ? 'POST' : 'GET', headers, body });
    const [bytes, type] = [Buffer.from(await reply.arrayBuffer()), reply.headers.get('content-type')];
    const json = /[/+]json/.test(type) ? JSON.parse(bytes) : undefined;
    return { status: reply.status, headers: reply.headers, type, bytes, text: `${bytes}`, json };
  }

  get = async (path) => (await this.ask(path)).json;

  /** `signers` are keys, or the names of the demo's keys. `spell` rewrites the payload. */
  sign(type, body, signers, { v = 1, spell = (payload) => payload } = {}) {
    const keys = signers.map((each) => (each instanceof Key ? each : this.alliance.key(each)));
    return this.alliance.envelope(spell(this.alliance.payload(type, body, { v })), keys);
  }

  /** Fails unless the ledger applies the command, or records its refusal with the code `refused`. */
  async send(type, body, signers, options = {}) {
    const envelope = this.sign(type, body, signers, options);
    const { json, text: said } = await this.ask('/v1/commands?until=certified', { body: envelope });
    assert.deepEqual([json.code ?? undefined, json.recorded ?? true], [options.refused, true], said);
    const { leaf_index: leaf, command: id } = options.refused ? json.outcome : json;
    return { leaf, id, envelope, block: (await this.get(`/v1/leaves/${leaf}`)).block.index };
  }

  declare(owner, changes) {
    const empty = { note: null, digest: null, media_type: null, figures: [], until: null, about: null, signers: [], replaces: null, withdrawn: false, definition: null, instruction: null };
    return this.send('declaration.file', { owner, kind: 'notice', subject: 'a', title: 'a', from: '2020-01-01', ...empty, ...changes }, [owner]);
  }

  fileInventory(words, replaces = null) {
    const year = new Date().getUTCFullYear() - 1;
    const line = { what: words, amount: '9000000', factor: '530600' };
    const lines = [{ source: 'power', unit: 'Wh', from: 'a bill', ...line }, { source: 'goods', unit: words, from: words, ...line }];
    const scope = { kind: 'place', region: '440300', from: `${year}-01-01`, to: `${year}-12-31`, people: null, boundary: words, left_out: words };
    const body = { account: 'shop', title: words, ...scope, lines, cuts: [{ what: words, grams: '1' }], verifier: null, report: null, replaces, instruction: null };
    return this.send('inventory.file', body, ['shop']);
  }

  retirement = (changes) => ({ account: this.account, ...this.grams, purpose: 'neutrality', beneficiary: null, commitment: null, statement: '', inventory: null, ...changes });

  /** The two commands that copy an inventory's title. */
  covers(inventory) {
    const month = `${new Date().getUTCFullYear() - 1}-06`;
    const codes = [hex(16).replace(/\D/g, '7')];
    return {
      gift: ['credit.retire', this.retirement({ inventory }), ['wallet-1'], { v: 2 }],
      green: ['inventory.green', { inventory, month, codes, proof: hex(32), instruction: null }, ['shop']],
    };
  }

  /** Returns the entry of a new offer, which has been sold once, and its terms. */
  async #sell(name) {
    const offer = this.alliance.offer(name, 1, null, { title: { zh: text, en: text } });
    const entry = await this.send('offer.publish', offer, ['shop']);
    const order = { account: this.account, offer: offer.offer, quantity: 1, points: '1', hold_s: 900, instruction: null };
    this.purchase = await this.send('redemption.reserve', order, ['wallet-1']);
    this.sale = await this.send('redemption.confirm', { redemption: this.purchase.id, points: '1', voucher: hex(32) }, ['shop']);
    return [entry, { ...offer, programme: undefined, stock: undefined }];
  }

  async plantInOffers() {
    const [[renamed, former], [offer, terms]] = [await this.#sell('renamed'), await this.#sell('marked')];
    await this.send('offer.revise', { ...former, title: { zh: '茶', en: 'Tea' } }, ['shop']);
    const revision = await this.send('offer.revise', { ...terms, price: '2' }, ['shop']);
    const again = this.alliance.offer('marked', 1, null, { title: { zh: marker, en: marker } });
    Object.assign(this.entries, { renamed, offer, revision, refused: await this.send('offer.publish', again, ['shop'], { refused: 'offer_exists' }) });
  }

  async plantInCredits() {
    const { entries, account, grams } = this;
    const [venue, key] = [hex(16), Key.fresh()];
    await this.send('account.open', { account: venue, kind: 'venue', keys: [key.public.toString('base64')], owner: null }, ['wallet', key]);
    const assignment = { ...grams, amount: '100', consent: hex(32), consideration: null };
    await this.send('credit.assign', { ...assignment, account, to: venue, purpose: 'donate' }, ['wallet-1']);
    entries.sale = await this.send('credit.assign', { ...assignment, account: venue, to: 'shop', purpose: 'assign', consideration: text }, [key, 'shop', 'registry']);
    entries.transfer = await this.send('credit.transfer', { ...grams, account: 'shop', to: 'metro', memo: text }, ['shop']);
    const named = { purpose: 'voluntary', beneficiary: text, statement: text };
    entries.retirement = await this.send('credit.retire', this.retirement({ ...named, account: 'shop' }), ['shop'], { v: 2 });
    entries.inventory = await this.fileInventory(text);
    for (const [name, command] of Object.entries(this.covers(entries.inventory.id))) entries[name] = await this.send(...command);
  }

  async plantInDeclarations(batch) {
    const figures = [{ name: 'mass', value: '1', unit: text }];
    this.entries.declaration = await this.declare('shop', { subject: text, title: text, note: text, digest: hex(32), media_type: `text/${marker}`, figures });
    this.entries.objection = await this.declare('shop', { kind: 'objection', about: batch.leaves[0], note: text });
    const spell = (payload) => payload.replace(marker, marker.replace(/./g, '\\u003$&'));
    this.entries.escaped = await this.send('credit.transfer', { ...this.grams, account: 'shop', to: 'ev', memo: marker }, ['shop'], { spell });
  }

  /** The values of path parameters that concern the entries. */
  async #parameters() {
    const entries = [...Object.values(this.entries), this.purchase];
    const [leaves, { size }] = [entries.map(({ leaf }) => leaf), await this.get('/v1/ledger')];
    const bundles = leaves.flatMap((leaf) => [`00${leaf >> 8}`, `00${leaf >> 8}.p/${(leaf + 1) % 256}`]);
    const tile = ['entries', 'long-entries', 'masked-entries'].flatMap((level) => [...new Set(bundles)].map((name) => `${level}/${name}`));
    const [id, index] = [entries.map((each) => each.id), entries.map(({ block }) => block)];
    const shop = { member: ['shop'], key: [this.alliance.key('shop').id], offer: ['shop.marked'], account: ['shop', this.account] };
    return { id, index, tile, n: leaves, leaf: leaves, size: [size], credit_class: [this.grams.class], programme: ['green-points'], ...shop };
  }

  /** Asks every GET route of the specification, as a stranger, the buyer and the shop. Returns those that show the marker. */
  async search() {
    const values = await this.#parameters();
    const first = this.entries.renamed.leaf;
    const bearers = [undefined, this.alliance.grant(this.account, this.alliance.key('wallet-1')), this.alliance.grant('shop', this.alliance.key('shop'))];
    const asShop = async (path) => (await this.ask(path, { bearer: bearers.at(-1) })).json;
    const { sold_at: soldAt } = await asShop(`/v1/redemptions/${this.purchase.id}`);
    const month = new Date(soldAt + 8 * 3_600_000).toISOString().slice(0, 7);
    // Who sponsored the points that the demo's account spends depends on the date.
    const { debts } = await asShop(`/v1/leaves/${this.sale.leaf}/debts`);
    const { debtor } = JSON.parse(debts[0].debt);
    const queries = {
      '/v1/leaves': `from=${first}`,
      '/v1/events': `after=${first - 1}.0`,
      '/v1/redemptions': 'merchant=shop',
      '/v1/sales': 'merchant=shop',
      '/v1/clearing/rows': `programme=green-points&month=${month}&first=${debtor}&second=shop`,
    };
    const found = new Set();
    for (const [route, { get }] of Object.entries(contract.paths).filter(([, item]) => item.get)) {
      const [, name] = /\{(\w+)\}/.exec(route) ?? [];
      const limit = get.parameters?.find((each) => each.name === 'limit');
      const query = [limit && `limit=${limit.schema.maximum}`, queries[route]].filter(Boolean).join('&');
      for (const value of values[name] ?? ['0']) {
        for (const bearer of get.security ? bearers : [undefined]) {
          const reply = await this.ask(`${route.replace(/\{\w+\}/g, value)}?${query}`, { bearer });
          assert.ok(reply.status < 500, `${route} ${reply.text}`);
          if (hasMarker(reply.text)) found.add(route);
        }
      }
    }
    if ((await this.get(`/v1/declarations?q=${marker}`)).data.length) found.add('the search of declarations');
    if (hasMarker(await this.#stream(first))) found.add('the stream of events');
    return [...found];
  }

  /** From this leaf to the newest. */
  async #stream(first) {
    const last = RegExp(`^id: ${(await this.get('/v1/ledger')).size - 1}\\.`, 'm');
    const reply = await fetch(`${this.alliance.url}/v1/events?after=${first - 1}.0`, { headers: { accept: 'text/event-stream' } });
    let received = '';
    for await (const piece of reply.body) if (last.test((received += Buffer.from(piece)))) break;
    return received;
  }
}
