// A gateway's outgoing calls, directly and through a proxy. The shop makes them when it gives an offer's details to
// its wallets. All servers are here: the proxy leads every name to them.
import assert from 'node:assert/strict';
import { once } from 'node:events';
import fs from 'node:fs';
import http from 'node:http';
import https from 'node:https';
import net from 'node:net';
import { after, afterEach, before, describe, test } from 'node:test';
import { city, run, shop } from './city.mjs';

describe('outgoing calls', () => {
  const [plainPort, tlsPort, proxyPort] = [city.port(), city.port(), city.port()];
  const [key, certificate] = [`${city.folder}/wallet.test.key`, `${city.folder}/wallet.test.pem`];
  const proxy = `http://clerk:hunter%402@127.0.0.1:${proxyPort}`;
  const login = `Basic ${Buffer.from('clerk:hunter@2').toString('base64')}`;
  const tell = async () => (await shop.post('/v1/offers/coffee/details', {})).status;
  const use = (url, more) => shop.restart({ shop: { wallets: { wallet: url } }, ...more });
  let servers, served, proxied;

  const record = (list) => (incoming, response) => {
    const { method, url, headers, socket } = incoming;
    list().push({ line: `${method} ${url}`, host: headers.host, agent: headers['user-agent'], login: headers['proxy-authorization'], socket });
    incoming.resume().on('end', () => response?.end('{}'));
  };
  const summary = (list) => list.map(({ line, host, agent, login }) => [line, host, agent, login]);

  function tunnel(incoming, client) {
    record(() => proxied)(incoming);
    if (incoming.headers['proxy-authorization'] !== login) return client.end('HTTP/1.1 407 Log in\r\nContent-Length: 2\r\n\r\nno');
    const server = net.connect(tlsPort, '127.0.0.1', () => client.write('HTTP/1.1 200 Connection established\r\n\r\n'));
    for (const [from, to] of [[client, server], [server, client]]) from.on('error', () => {}).on('close', () => to.destroy()).pipe(to);
  }

  before(async () => {
    const subject = '-subj /CN=wallet.test -addext subjectAltName=DNS:wallet.test';
    await run('openssl', `req -x509 -newkey ed25519 -nodes -days 3650 ${subject} -keyout ${key} -out ${certificate}`);
    city.env.SSL_CERT_FILE = certificate;
    servers = [
      http.createServer(record(() => served)).listen(plainPort, '127.0.0.1'),
      https.createServer({ key: fs.readFileSync(key), cert: fs.readFileSync(certificate) }, record(() => served)).listen(tlsPort, '127.0.0.1'),
      http.createServer(record(() => proxied)).on('connect', tunnel).listen(proxyPort, '127.0.0.1'),
    ];
    await Promise.all(servers.map((server) => once(Object.assign(server, { keepAliveTimeout: 0 }).unref(), 'listening')));
    [served, proxied] = [[], []];
  });
  afterEach(() => {
    [served, proxied] = [[], []];
  });
  after(() => {
    delete city.env.SSL_CERT_FILE;
    for (const server of servers) server.close();
    return city.reset();
  });

  test('a connection is used again, but not after 30 idle seconds', async () => {
    await use(`http://127.0.0.1:${plainPort}`);
    for (const seconds of [0, 0, 31]) {
      await city.advance(seconds);
      await shop.ok('/v1/offers/coffee/details', {}, { instance: 0 });
    }
    assert.deepEqual(served.map(({ socket }) => socket === served[0].socket), [true, true, false]);
    assert.deepEqual(summary(served)[0], ['POST /v1/offer-details', `127.0.0.1:${plainPort}`, 'Tanji', undefined]);
  });

  test('https goes through a tunnel, in which the certificate is checked and the password stays out', async () => {
    await use('https://wallet.test', { proxy });
    assert.equal(await tell(), 200);
    assert.deepEqual(summary(proxied), [['CONNECT wallet.test:443', 'wallet.test:443', 'Tanji', login]]);
    assert.deepEqual(summary(served), [['POST /v1/offer-details', 'wallet.test', 'Tanji', undefined]]);
    await use('https://other.test', { proxy });
    assert.deepEqual([await tell(), proxied.length, served.length], [503, 2, 1]);
    await use('https://wallet.test', { proxy: proxy.replace('clerk', 'nobody') });
    assert.deepEqual([await tell(), proxied.length, served.length], [503, 3, 1]);
    assert.doesNotMatch(shop.log(), /hunter/);
  });

  test('http goes to the proxy with its whole URL', async () => {
    await use('http://wallet.test', { proxy, no_proxy: ['let.test'] });
    assert.equal(await tell(), 200);
    assert.deepEqual(summary(proxied), [['POST http://wallet.test/v1/offer-details', 'wallet.test', 'Tanji', login]]);
  });

  test('loopback, nodes and the hosts in no_proxy are called directly', async () => {
    // Linux leads 0.0.0.0 to this machine, although it is no loopback address.
    for (const [host, more] of [['127.0.0.1'], ['localhost'], ['0.0.0.0', { no_proxy: ['::1', '0.0.0.0'] }], ['0.0.0.0', { no_proxy: ['0.0.0.0/8'] }]]) {
      await use(`http://${host}:${plainPort}`, { proxy, nodes: [shop.node.url.replace('127.0.0.1', '0.0.0.0')], ...more });
      assert.equal(await tell(), 200);
    }
    assert.deepEqual([served.length, proxied.length], [4, 0]);
  });

  test('an entry of no_proxy that cannot match is refused', async () => {
    for (const wrong of ['10.0.0.0/33', 'a.test,b.test', 'a.test:443']) {
      const { output } = await shop.refusal({ proxy, no_proxy: [wrong] });
      assert.ok(output.includes(`no_proxy has “${wrong}”`), output);
    }
  });

  test('a malformed proxy is refused without its password', async () => {
    for (const wrong of ['clerk:hunter2@proxy.test:3128', 'https://clerk:hunter2@proxy.test', 'http://clerk:hunter2@proxy.test/path', 'http://clerk:hunter@2@proxy.test']) {
      const { output } = await shop.refusal({ proxy: wrong });
      assert.match(output, /proxy must be a URL such as/);
      assert.doesNotMatch(output, /hunter/);
    }
  });
});
