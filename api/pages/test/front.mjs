// The pages in dist/ in front of a node that may have been built with others.
/* global URL, fetch */
import { readFileSync } from 'node:fs';
import { createServer, request as forward } from 'node:http';
import { gzipSync } from 'node:zlib';

const types = { js: 'text/javascript', css: 'text/css', html: 'text/html' };

/** Serves dist/ as a node does, compressed, and passes everything else on to the node. */
export async function serveBefore(node) {
  const policy = (await fetch(`${node}/`, { headers: { accept: 'text/html' } })).headers.get('content-security-policy');
  const server = createServer((request, response) => {
    const [path] = request.url.split('?');
    if (path === '/' || path.startsWith('/pages/')) {
      const name = path.replace(/^\/(pages\/)?/, '') || 'index.html';
      const body = gzipSync(readFileSync(new URL(`../dist/${name}`, import.meta.url)));
      const type = `${types[name.split('.').at(-1)]}; charset=utf-8`;
      const headers = { 'content-type': type, 'content-encoding': 'gzip', 'content-security-policy': policy };
      response.writeHead(200, headers).end(body);
      return;
    }
    const { method, url, headers } = request;
    const asked = forward(node + url, { method, headers }, (answer) => {
      response.writeHead(answer.statusCode, answer.headers);
      answer.pipe(response);
    });
    request.pipe(asked.on('error', () => response.destroy()));
    response.on('close', () => asked.destroy());
  });
  await new Promise((resolve) => server.listen(0, '127.0.0.1', resolve));
  return { server, url: `http://127.0.0.1:${server.address().port}` };
}
