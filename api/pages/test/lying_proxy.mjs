// Stands between a browser and a node. It remembers every answer, so that the ledger stands still, and
// changes one byte in answers of one kind.
import { createServer } from 'node:http';
import { buffer } from 'node:stream/consumers';

/** Requests of one kind differ only in ids, names and numbers. */
export function kindOf(url) {
  const [path] = url.split(/[? ]/);
  return path
    .replace(/^\/log\/tile\/entries\/.*/, '/log/tile/entries')
    .replace(/^(\/v1\/(?!accounts)[a-z]+)\/[^/]+/, '$1/{}');
}

export class LyingProxy {
  answers = new Map(); // by URL and accepted type
  /** How to change the body of an answer: `(bytes) => bytes`, by its kind. */
  lies = new Map();

  constructor(node) {
    this.node = node;
    this.server = createServer((request, response) => void this.answer(request, response));
  }

  async start() {
    await new Promise((resolve) => this.server.listen(0, '127.0.0.1', resolve));
    this.url = `http://127.0.0.1:${this.server.address().port}`;
    return this;
  }

  stop() {
    this.server.closeAllConnections();
    return new Promise((resolve) => this.server.close(resolve));
  }

  async fetch(url, accept) {
    const response = await fetch(this.node + url, { headers: { accept } });
    const names = ['content-type', 'content-security-policy', 'etag'];
    const headers = names.map((name) => [name, response.headers.get(name)]);
    return {
      status: response.status,
      headers: Object.fromEntries(headers.filter(([, value]) => value)),
      body: Buffer.from(await response.arrayBuffer()),
    };
  }

  async answer({ url, headers }, response) {
    if (url.includes('after=now')) {
      response.writeHead(200, { 'content-type': 'text/event-stream' }).write(': quiet\n\n');
      return; // nothing happens on this ledger
    }
    try {
      const accept = headers.accept ?? '*/*';
      const key = `${url} ${accept}`;
      const known = this.answers.get(key) ?? (await this.fetch(url, accept));
      this.answers.set(key, known);
      const lie = this.lies.get(kindOf(url));
      const body = lie && known.status === 200 ? lie(Buffer.from(known.body)) : known.body;
      response.writeHead(known.status, known.headers).end(body);
    } catch {
      response.writeHead(502).end();
    }
  }
}

/** A node that passes everything on to an honest one, also commands, except what its `lie` answers. */
export class LyingNode extends LyingProxy {
  /** `(request, honest) => ({ status, body })`, or nothing for the truth. `honest()` asks the real node. */
  lie = () => null;

  async answer(request, response) {
    const { method, url, headers } = request;
    if (url.includes('after=now')) return super.answer(request, response);
    const sent = await buffer(request);
    const honest = async () => {
      const reply = await fetch(this.node + url, { method, headers, body: sent.length ? sent : null });
      const kept = [...reply.headers].filter(([name]) => !/^(content-(length|encoding)|transfer-encoding)$/.test(name));
      return { status: reply.status, headers: Object.fromEntries(kept), body: await reply.text() };
    };
    const lie = method === 'OPTIONS' ? null : await this.lie({ url, body: `${sent}` }, honest);
    const told = lie ?? (await honest().catch(() => ({ status: 502, body: '' })));
    const body = typeof told.body === 'string' ? told.body : JSON.stringify(told.body);
    response.writeHead(told.status ?? 200, told.headers ?? { 'access-control-allow-origin': '*' }).end(body);
  }
}

/** A lie that changes the honest JSON answers at matching addresses. */
export const changing = (path, change) => async (request, honest) => {
  if (!path.test(request.url)) return null;
  const reply = await honest();
  return { ...reply, body: change(JSON.parse(reply.body)) };
};

/** Changes one byte by its lowest bit. */
export function flip(bytes, at) {
  bytes[at] ^= 1;
  return bytes;
}
