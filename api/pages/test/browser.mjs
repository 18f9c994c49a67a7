// Chromium as a reader has it, and what every page of it has to keep to.
import { chromium } from 'playwright-core';
import { spawnSync } from 'node:child_process';
import { readFileSync } from 'node:fs';
import { setTimeout as sleep } from 'node:timers/promises';

const options = [
  '--disable-background-networking',
  '--disable-component-update',
  '--disable-sync',
  '--no-first-run',
  '--disable-quic',
  '--disable-gpu', // emulating one costs more than drawing without
];

/** Ends only what hangs: a busy machine needs seconds. */
export const patienceMs = Number(process.env.TANJI_PATIENCE_MS ?? 600_000);

const find = (name) => spawnSync('sh', ['-c', `command -v ${name}`], { encoding: 'utf8' }).stdout.trim();

/** The headless shell needs less processor time. Options for cameras and certificates need the whole browser. */
export function openBrowser(more = []) {
  const suitsShell = more.every((option) => option.startsWith('--disable-features='));
  const executablePath = (suitsShell && find('chromium-headless-shell')) || find('chromium');
  return chromium.launch({ executablePath, args: [...options, ...more] });
}

/** A wait that times out names only its selector. So a window that stays open that long prints what it shows. */
function printWhileOpen(context, faults) {
  const print = async (page) => {
    const text = await page.innerText('body', { timeout: 30_000 }).catch(String);
    console.error(`${page.url()} is still open, and shows:\n${text.slice(0, 3_000)}\nfaults: ${faults.slice(-10).join('; ')}`);
  };
  const timer = setInterval(() => context.pages().forEach(print), patienceMs / 2).unref();
  context.on('close', () => clearInterval(timer));
}

/** A window that notes requests to other hosts and whatever goes wrong in a page. */
export async function openWindow(browser, origin, { width = 1200, height = 900, ...more } = {}) {
  // Far from the ledger's time zone, in which all times have to be shown.
  const timezoneId = 'America/New_York';
  const context = await browser.newContext({ viewport: { width, height }, timezoneId, ...more });
  context.setDefaultTimeout(patienceMs);
  const page = await context.newPage();
  const faults = [];
  printWhileOpen(context, faults);
  let pending = 0;
  const isStream = (request) => request.url().includes('after=now');
  page.on('request', (request) => {
    const url = new URL(request.url());
    if (!isStream(request)) pending += 1;
    if (url.protocol.startsWith('http') && url.origin !== origin) faults.push(`asks ${url.origin}`);
  });
  const end = (request) => {
    if (!isStream(request)) pending -= 1;
  };
  page.on('requestfinished', end);
  page.on('requestfailed', end);
  page.on('pageerror', (error) => faults.push(`${error}`));
  page.on('console', (message) => {
    // A browser that nobody has tapped yet does not vibrate, and says so.
    const isExpected = /^Failed to load resource|navigator\.vibrate/.test(message.text());
    if (message.type() === 'error' && !isExpected) faults.push(message.text());
  });
  return { page, context, faults, isQuiet: () => pending === 0 };
}

/** A window whose storage and cache stay in this folder. It shows the node's own pages: routes switch the cache off. */
export function openProfile(folder, origin, more) {
  const launch = { executablePath: find('chromium'), args: options };
  const newContext = (context) => chromium.launchPersistentContext(folder, { ...launch, ...context });
  return openWindow({ newContext }, origin, more);
}

/** Whether the node was built with the public pages in dist/. The page to save has all their code. */
export async function hasPages(origin, dist = new URL('../dist', import.meta.url)) {
  const served = await fetch(`${origin}/pages/tanji.html.sha256`);
  return (await served.text()) === readFileSync(new URL(`${dist}/tanji.html.sha256`), 'utf8');
}

const isNode = (origin) => fetch(`${origin}/v1/ledger`).then(({ ok }) => ok, () => false);

/** Shows the pages in dist/, also if this tanjid was built with others. `first` is the page at `/`. */
export async function usePages(context, origin, first = 'index.html', dist = new URL('../dist', import.meta.url)) {
  const read = (name) => readFileSync(new URL(`${dist}/${name}`), 'utf8');
  const served = await fetch(`${origin}/`, { headers: { Accept: 'text/html' } });
  if (first === 'index.html' ? await hasPages(origin, dist) : (await served.text()) === read(first)) return;
  const policy = served.headers.get('Content-Security-Policy');
  const headers = policy ? { 'Content-Security-Policy': policy } : {};
  const types = { js: 'text/javascript', css: 'text/css', html: 'text/html' };
  await context.route(/^[^?#]*:\d+\/(pages\/.*|\?.*)?$/, async (route) => {
    const asked = new URL(route.request().url());
    if (asked.origin !== origin && !(await isNode(asked.origin))) return route.fallback(); // an office keeps its own pages
    const name = asked.pathname.replace(/^\/(pages\/)?/, '') || first;
    const contentType = `${types[name.split('.').at(-1)]}; charset=utf-8`;
    return route.fulfill({ body: read(name), contentType, headers });
  });
}

/** A window with the pages in dist/. */
export async function openPages(browser, origin, options) {
  const window = await openWindow(browser, origin, options);
  await usePages(window.context, origin);
  return window;
}

/** What all windows show, for somebody who looks for the reason of a failure. */
export async function keepPictures(browser, folder) {
  const pages = browser?.contexts().flatMap((context) => context.pages()) ?? [];
  await Promise.all(pages.map((page, n) => page.screenshot({ path: `${folder}/fault-${n}.png` })));
}

/** Waits until a page has got all answers and finished all checks. */
export async function settled({ page, isQuiet }) {
  const end = Date.now() + patienceMs;
  for (let quiet = 0; quiet < 3; ) {
    if (Date.now() > end) throw new Error(`${page.url()} does not come to an end`);
    const isDone = await page.evaluate(
      () => document.querySelector('main') !== null && !document.querySelector('.waiting'),
    );
    quiet = isDone && isQuiet() ? quiet + 1 : 0;
    if (!quiet) await sleep(40); // asking in every frame would take the processor from what the page waits for
    await page.evaluate(() => new Promise(requestAnimationFrame));
  }
}

/** Shows another page of the same window. */
export async function show(window, hash) {
  await window.page.evaluate((next) => {
    location.hash = next;
  }, hash);
  await settled(window);
}

/** The texts of everything that has this mark. */
export const marked = ({ page }, mark) =>
  page.$$eval(`[data-fact][data-mark=${mark}]`, (all) =>
    all.map((each) => each.textContent.replace(/\s+/g, ' ').trim()),
  );

/** The kinds of the checks that the page names as failed. */
export const failures = ({ page }) =>
  page.$$eval('[data-failed]', (all) => all.map((each) => each.dataset.failed));
