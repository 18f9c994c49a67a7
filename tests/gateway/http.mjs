// HTTP for the tests: a client that reports a broken connection as status 0, servers on the tests' own ports,
// and a proxy that records requests and can change or drop them.
import { once } from 'node:events';
import http from 'node:http';
import { until as poll } from '../end_to_end/story.mjs';

/** Only ends a test that hangs. */
export const patienceMs = 120_000;

export const until = (ask, state) => poll(ask, state, patienceMs);

const isRaw = (body) => typeof body === 'string' || Buffer.isBuffer(body);
const bytesOf = (body) => (isRaw(body) ? body : JSON.stringify(body));
const hopByHop = ['connection', 'keep-alive', 'transfer-encoding', 'content-length', 'expect'];
const endToEnd = (headers) => Object.fromEntries(Object.entries(headers).filter(([name]) => !hopByHop.includes(name)));

function replyOf(status, headers, bytes) {
  const text = bytes.toString();
  const reply = { status, headers, text, body: text };
  try {
    reply.body = JSON.parse(text);
  } catch {
    // Not JSON: the body is the text.
  }
  return Object.defineProperty(reply, 'bytes', { value: bytes });
}

/** It closes an idle connection long before a server would, so that no request meets a closing one. */
const agent = new http.Agent({ keepAlive: true, timeout: 1000, maxFreeSockets: 4 });

/** In tests, each request is sent once. */
export const client = { agent, timeout: patienceMs, attempt: (send) => send() };

/** Resolves to {status, headers, body, text}. */
export const request = (url, options) => client.attempt(() => requestOnce(url, options), url);

export function requestOnce(url, { method, headers = {}, body, signal } = {}) {
  const [, origin, path] = /^(\w+:\/\/[^/]+)(.*)$/.exec(url);
  const all = { ...(body !== undefined && { 'content-type': 'application/json' }), ...headers };
  const options = { method: method ?? (body === undefined ? 'GET' : 'POST'), path: path || '/', headers: all, signal };
  return new Promise((resolve) => {
    const broken = () => resolve(replyOf(0, {}, Buffer.alloc(0)));
    const sent = http.request(origin, { ...options, agent: client.agent, timeout: client.timeout }, (response) => {
      response.toArray().then((parts) => resolve(replyOf(response.statusCode, response.headers, Buffer.concat(parts))), broken);
    });
    sent.on('error', broken).on('timeout', () => sent.destroy());
    sent.end(body === undefined ? undefined : bytesOf(body));
  });
}

/** The bytes of a handler's reply. A reply that was passed on unchanged keeps its own. */
function contentOf(reply) {
  const isUnchanged = reply.bytes && JSON.stringify(reply.body) === JSON.stringify(replyOf(0, {}, reply.bytes).body);
  return isUnchanged ? reply.bytes : bytesOf(reply.body ?? '');
}

/** `handle({method, path, headers, text})` returns {status, headers?, body?}, or null to drop the connection. */
export async function serve(port, handle) {
  const server = http.createServer({ maxHeaderSize: 1 << 20, keepAliveTimeout: 0 }, async (incoming, response) => {
    const parts = await incoming.toArray().catch(() => null);
    if (!parts) return;
    const [bytes, gone] = [Buffer.concat(parts), new AbortController()];
    response.on('close', () => response.writableEnded || gone.abort());
    const asked = { method: incoming.method, path: incoming.url, headers: incoming.headers, text: bytes.toString() };
    const reply = await handle(Object.defineProperties(asked, { bytes: { value: bytes }, signal: { value: gone.signal } }));
    if (!reply?.status) return response.destroy();
    const content = contentOf(reply);
    const type = isRaw(reply.body ?? '') ? {} : { 'content-type': 'application/json' };
    const headers = { ...type, ...endToEnd(reply.headers ?? {}), 'content-length': Buffer.byteLength(content) };
    response.writeHead(reply.status, headers).end(content);
  });
  server.keepAliveTimeout = 0;
  await once(server.listen(port, '127.0.0.1').unref(), 'listening');
  return server;
}

export class Proxy {
  seen = [];
  down = false;
  /** `async (request, forward) => reply`. `forward(changes?)` asks the real server. */
  intercept = null;

  /**
   * `target()` gives the origin for the next request, `observe(request, reply, sendAgain)` sees each real reply, and
   * `bodyOf(request)` is passed on.
   */
  static async start(port, target, observe = () => {}, bodyOf = ({ bytes }) => bytes) {
    const proxy = Object.assign(new Proxy(), { url: `http://127.0.0.1:${port}` });
    await serve(port, async (asked) => {
      if (proxy.down) return null;
      const forward = async (changes) => {
        const { method, signal } = asked;
        const body = method === 'GET' || method === 'OPTIONS' ? undefined : bodyOf(asked);
        const send = async () =>
          request((await target(asked)) + asked.path, { method, headers: endToEnd(asked.headers), body, signal, ...changes });
        const reply = await send();
        await observe(asked, reply, send);
        return reply;
      };
      const record = { ...asked };
      proxy.seen.push(record);
      const reply = await (proxy.intercept ? proxy.intercept(asked, forward) : forward());
      Object.assign(record, { status: reply?.status ?? 0, answer: reply?.body });
      return reply;
    });
    return proxy;
  }

  reset() {
    Object.assign(this, { seen: [], down: false, intercept: null });
  }
}
