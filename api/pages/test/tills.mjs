// A shop of a demo, its customers, and its tills in browsers.
import { execFile } from 'node:child_process';
import { promisify } from 'node:util';
import { openWindow, usePages } from './browser.mjs';

export const must = (holds, what) => {
  if (!holds) throw new Error(what);
};

export class Shop {
  /** `folder` is for keys and for what the command line remembers. */
  constructor(programs, folder, alliance) {
    Object.assign(this, { programs, folder, alliance, url: alliance.url });
  }

  keyFile = (name) => `${this.alliance.folder}/keys/${name}.key`;

  async tanji(key, ...words) {
    const { folder, programs, url } = this;
    const state = { HOME: folder, XDG_STATE_HOME: `${folder}/state`, XDG_CONFIG_HOME: `${folder}/config` };
    const env = { ...process.env, ...state, TANJI_NODE: url, LC_ALL: 'C.UTF-8' };
    const args = [...words, '--no-input', ...(key ? ['--key', key] : [])];
    const { stdout } = await promisify(execFile)(`${programs}/tanji`, args, { env, cwd: folder });
    return stdout;
  }

  /** Makes a key of the shop. Returns its file. */
  async newKey(name, ...purpose) {
    const file = `${this.folder}/${name}.key`;
    await this.tanji('', 'key', 'new', '--out', file);
    await this.tanji('', 'key', 'request', file, '--member', 'shop', '--purpose', ...purpose);
    await this.tanji(this.keyFile('shop'), 'key', 'add', `${this.folder}/${name}.request.json`);
    return file;
  }

  publish(title) {
    const offer = ['--title', title, '--price', '20', '--stock', '20', '--programme', 'green-points'];
    return this.tanji(this.keyFile('shop'), 'offer', 'publish', 'shop.latte', ...offer);
  }

  /** What a customer shows. */
  async reserve(holder = 0, offer = 'shop.latte', ...more) {
    const { account, key } = this.alliance.facts.accounts[holder];
    const said = await this.tanji(key, 'redeem', offer, '--account', account, '--json', ...more);
    return JSON.parse(said.split('\n').find((line) => line.startsWith('{'))).pickup_code;
  }

  /** Sales and refunds of today. */
  async sales(filter = '') {
    const grant = this.alliance.grant('shop', this.alliance.key('shop'), ['account']);
    const headers = { Authorization: `Bearer ${grant}` };
    return (await (await fetch(`${this.url}/v1/sales?merchant=shop&limit=500${filter}`, { headers })).json()).data;
  }
}

export async function openTill(browser, url, key, { keep = false, ...options } = {}) {
  const window = await openWindow(browser, url, { width: 360, ...options });
  await usePages(window.context, url);
  await window.page.goto(`${url}/#/shop`);
  await window.page.setInputFiles('input[name=file]', key);
  if (keep) await window.page.check('input[name=keep]');
  await window.page.click('.key-file .key');
  await window.page.waitForSelector('#scan');
  return window;
}

/** Pins a ledger by its id or its file. REQUIRES: the till keeps its key, because the page loads again. */
export async function pin({ page }, { id, file }) {
  await page.click('details[data-pin] summary');
  await (file ? page.setInputFiles('[name=genesis]', file) : page.fill('[name=ledger]', id));
  await Promise.all([page.waitForEvent('load'), page.click('[data-pin] button')]);
  await page.waitForSelector('#scan');
}

/** What the till asks or says about a code: 'ask' or 'bad'. */
async function saidAbout(page) {
  const screen = page.locator('[data-screen=ask]:not([data-ticket]), [data-screen=bad]:not([data-ticket])');
  await screen.waitFor();
  return screen.getAttribute('data-screen');
}

export async function scan({ page }, code) {
  await page.fill('input[name=code]', code);
  await page.press('input[name=code]', 'Enter');
  return saidAbout(page);
}

/** As a code reader does, whatever is on the screen. */
export async function type({ page }, code) {
  await page.keyboard.type(code);
  await page.keyboard.press('Enter');
  return saidAbout(page);
}

/** Waits for the answer to what was sent last: 'good' or 'bad', and its text. */
export async function outcomeAt({ page }) {
  const ticket = page.locator('[data-ticket]:not([data-ticket=wait])').first();
  await ticket.waitFor();
  return { look: await ticket.getAttribute('data-ticket'), text: await ticket.innerText() };
}

export const next = ({ page }) => page.click('[data-next]');
