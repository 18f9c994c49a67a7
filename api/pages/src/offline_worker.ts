// The service worker behind offline.ts. It keeps the files of the pages and nothing that a node says.
import './polyfills/functions.js';

/** The names of all files, from build.mjs. As a node serves them, they change with the contents. */
declare const FILES: string[];

export interface Lasting extends Event {
  waitUntil(work: Promise<unknown>): void;
}
interface Asking extends Event {
  request: Request;
  respondWith(answer: Promise<Response>): void;
}

const here = new URL('.', location.href);
const firstPage = new URL('..', here).href;
const files = FILES.map((name) => new URL(name, here).href);
const prefix = 'tanji pages ';
const cacheName = prefix + FILES.join();
const waitMs = 5_000;

async function keepAll(): Promise<void> {
  const cache = await caches.open(cacheName);
  await cache.addAll(files);
  // Without this header, the node answers programs and not people.
  await cache.put(firstPage, await fetch(firstPage, { headers: { Accept: 'text/html' } }));
}

async function dropOlder(): Promise<void> {
  const others = (await caches.keys()).filter(
    (each) => each.startsWith(prefix) && each !== cacheName,
  );
  await Promise.all(others.map((each) => caches.delete(each)));
}

const kept = async (url: string): Promise<Response> =>
  (await caches.match(url)) ?? Response.error();

/** The node's own page, as long as it answers. In front of a node that is away, a proxy answers with an error. */
async function newest(): Promise<Response> {
  const options = { headers: { Accept: 'text/html' }, signal: AbortSignal.timeout(waitMs) };
  const answer = await fetch(firstPage, options).catch(() => null);
  return answer && answer.status < 500 ? answer : kept(firstPage);
}

addEventListener('install', (event) => (event as Lasting).waitUntil(keepAll()));
addEventListener('activate', (event) => (event as Lasting).waitUntil(dropOlder()));
addEventListener('fetch', (event) => {
  const { request, respondWith } = event as Asking;
  const answer = respondWith.bind(event);
  if (request.mode === 'navigate' && request.url.split(/[?#]/)[0] === firstPage) answer(newest());
  else if (files.includes(request.url))
    answer(kept(request.url).then((found) => (found.ok ? found : fetch(request))));
});
