// A demo alliance on this machine, its keys, and commands signed by its members and holders.
import { createHash, createHmac, randomBytes } from 'node:crypto';
import { readFileSync } from 'node:fs';
import { Key, freePorts, pae, startProgram, stopProgram } from '../end_to_end/story.mjs';

export { Key, pae, startProgram, stopProgram };
export const commandType = 'application/vnd.tanji.command+json';
const grantType = 'application/vnd.tanji.read-grant+json';
const proofType = 'application/vnd.tanji.key-proof+json';

export const hex = (bytes) => randomBytes(bytes).toString('hex');
export const sha256 = (...parts) =>
  parts.reduce((hash, part) => hash.update(part), createHash('sha256')).digest();

// In China. A batch's period consists of whole days.
const midnightBefore = (seconds) => seconds - ((seconds + 8 * 3600) % 86_400);

// The version of a body follows from its fields.
function versionOf(type, body) {
  if (type === 'activity.attest' && 'method' in body) return 3;
  return type === 'activity.submit' && !('reduction_ug' in body) ? 2 : 1;
}

export class Alliance {
  static async start(programs, folder, ...options) {
    const demo = `${folder}/demo`;
    const port = freePorts(33);
    const node = await startProgram(
      [`${programs}/tanjid`, 'demo', '--keep', demo, '--no-input', '--port', `${port}`, ...options],
      `${folder}/demo.log`,
      () => readFileSync(`${folder}/demo.log`, 'utf8').includes('Tanji demo:'),
    );
    return Object.assign(new Alliance(demo), { node, port });
  }

  // The folder of a demo that runs.
  constructor(folder) {
    this.folder = folder;
    this.facts = JSON.parse(readFileSync(`${folder}/demo.json`, 'utf8'));
    this.url = this.facts.api;
  }

  stop() {
    return stopProgram(this.node);
  }

  key(name) {
    return new Key(readFileSync(`${this.folder}/keys/${name}.key`));
  }

  token(member) {
    return readFileSync(`${this.folder}/keys/${member}.token`, 'utf8').trim();
  }

  // The text that is signed. `changes` replaces fields of it.
  payload(type, body, changes = {}) {
    return JSON.stringify({
      type,
      v: versionOf(type, Object(body)),
      ledger: this.facts.ledger,
      id: hex(16),
      not_after: Date.now() + 600_000,
      salt: hex(16),
      body,
      ...changes,
    });
  }

  envelope(payload, keys) {
    return JSON.stringify({
      payloadType: commandType,
      payload: Buffer.from(payload).toString('base64'),
      signatures: keys.map((key) => ({
        keyid: key.id,
        sig: key.sign(commandType, payload).toString('base64'),
      })),
    });
  }

  detachedSignature(payload, keys) {
    return keys
      .map((key) => `keyid=${key.id}; sig=${key.sign(commandType, payload).toString('base64')}`)
      .join(', ');
  }

  grant(account, key, scope = ['account', 'history', 'records'], notAfter = Date.now() + 600_000) {
    const payload = JSON.stringify({
      ledger: this.facts.ledger,
      account,
      scope,
      not_after: notAfter,
    });
    const signature = key.sign(grantType, payload).toString('base64url');
    return `tg1.${Buffer.from(payload).toString('base64url')}.${key.id}.${signature}`;
  }

  // A fresh key, and its entry in a command that gives it to the member.
  newKey(member, purposes, refundLimit = null) {
    const key = Key.fresh();
    const own = key.public.toString('base64');
    const { ledger } = this.facts;
    const claim = JSON.stringify({ ledger, member, purpose: 'member', public: own });
    const proof = key.sign(proofType, claim).toString('base64');
    return [key, { public: own, purposes, until: null, refund_limit: refundLimit, proof }];
  }

  // Body of an offer of the shop, open for a day.
  offer(name, price, stock, changes = {}) {
    const now = Date.now();
    return {
      offer: `shop.${name}`,
      title: { zh: '合成', en: 'SYNTHETIC' },
      programme: 'green-points',
      price: `${price}`,
      stock: stock === null ? null : `${stock}`,
      opens_at: now - 60_000,
      closes_at: now + 86_400_000,
      limit: null,
      cooldown_s: 0,
      quantity_max: 100,
      hold_s_max: 86_400,
      refund_days: 14,
      terms: hex(32),
      ...changes,
    };
  }

  // One metro ride as the operator reports it: [body of activity.submit, canonical record].
  async ride(account, metres, text = hex(8)) {
    const end = Math.floor(Date.now() / 1000) - 60;
    const year = new Date((end + 8 * 3600) * 1000).getUTCFullYear();
    const start = Math.max(end - 1200, Date.UTC(year, 0) / 1000 - 8 * 3600); // a batch lies in one year
    const eventKey = readFileSync(`${this.folder}/keys/event-${year}.hex`, 'utf8').trim();
    const tag = createHmac('sha256', Buffer.from(eventKey, 'hex'))
      .update(`tanji/nullifier@v1\nmetro.exit\nSYNTHETIC/${text}`)
      .digest('hex');
    const record = JSON.stringify({
      record: 1,
      account,
      source: 'event',
      tag,
      start,
      end,
      region: '440305',
      quality: 'A',
      inputs: [`${metres}`],
      keys: [],
      readings: null,
      evidence: null,
      salt: hex(16),
    });
    const digestOf = async (path) =>
      (await fetch(`${this.url}${path}`)).headers.get('tanji-digest');
    const sets = await (await fetch(`${this.url}/v1/factors`)).json();
    const factors = sets.data.at(-1).ref;
    const body = {
      provider: 'metro',
      scheme: 'sz-ph',
      methodology: 'metro-shenzhen@1',
      methodology_digest: await digestOf('/v1/methodologies/metro-shenzhen@1'),
      factors,
      factors_digest: await digestOf(`/v1/factors/${factors}`),
      programme: 'green-points',
      rank: 'operator',
      region: '440300',
      period_start: midnightBefore(start),
      period_end: midnightBefore(end) + 86_399,
      count: 1,
      records_root: sha256(Buffer.of(0), record).toString('hex'),
      evidence_count: 0,
      evidence_root: sha256('').toString('hex'),
      corrects: null,
    };
    return [body, record];
  }

  attestation(batch) {
    return {
      batch,
      verdict: 'accept',
      except: [],
      method: 'all',
      draw: null,
      level: 'limited',
      statement: 'SYNTHETIC',
      report: hex(32),
    };
  }
}
