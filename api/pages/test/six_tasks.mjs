// What a stranger wants to know, on a phone in Chinese, beginning at the first page. Each answer has to be there
// within 30 seconds: a person reads 300 characters a minute, and needs two seconds for a tap or a swipe.
//
//     node test/six_tasks.mjs http://127.0.0.1:8460
import assert from 'node:assert/strict';
import { pathToFileURL } from 'node:url';
import { openBrowser, openPages, settled } from './browser.mjs';

const phone = { width: 360, height: 740, isMobile: true, hasTouch: true, locale: 'zh-CN' };
const secondsMost = 30;
const secondsOfCharacter = 60 / 300;
const secondsOfTap = 2;

/** Somebody who looks for one thing: notes what he has to read, and how often he moves his thumb. */
class Stranger {
  constructor(window, folder) {
    this.window = window;
    this.page = window.page;
    this.folder = folder;
  }

  async begin(task) {
    Object.assign(this, { task, characters: 0, taps: 0, swipes: 0, steps: 0 });
    await this.page.goto('about:blank');
    await this.page.goto(this.url);
    await settled(this.window);
  }

  /** Reads this part of the screen, and scrolls to it if it is further down. Returns its text. */
  async read(selector, pattern = /./) {
    const part = this.page.locator(selector).first();
    const { y, height } = await part.boundingBox();
    const below = y + Math.min(height, phone.height / 2) - phone.height;
    if (below > 0) {
      this.swipes += Math.ceil(below / (phone.height * 0.8));
      await part.scrollIntoViewIfNeeded();
    }
    const text = (await part.innerText()).replace(/\s+/g, ' ').trim();
    assert.match(text, pattern, `${this.task}: ${selector}`);
    // A number or a foreign word is read at a glance, like two characters.
    const [words, signs] = [/[\w.,%+−-]+/g, /[\p{P}\p{S}\s]/gu];
    // Recent dates name their year only around New Year, and the estimate must not depend on the date.
    this.characters += text.replace(/\d{4} ?年/g, '').replace(words, '一二').replace(signs, '').length;
    return text;
  }

  async tap(selector) {
    if (this.folder) await this.page.screenshot({ path: `${this.folder}/${this.task}-${this.steps}.png` });
    this.steps += 1;
    await this.page.locator(selector).first().tap();
    this.taps += 1;
    await settled(this.window);
  }

  /** Opens a page from the menu: reads the headings up to the right one, and below it up to the right line. */
  async choose(group, title) {
    await this.tap('#open-menu');
    for (const [selector, wanted] of [['nav h2', group], [`nav div:has(> h2:has-text("${group}")) li`, title]]) {
      const lines = await this.page.locator(selector).allInnerTexts();
      const last = lines.findIndex((line) => line.includes(wanted));
      for (let i = 0; i <= last; i += 1) await this.read(`${selector} >> nth=${i}`);
    }
    await this.tap(`nav a:has-text("${title}")`);
  }

  async end() {
    if (this.folder) await this.page.screenshot({ path: `${this.folder}/${this.task}-${this.steps}.png` });
    const { task, characters, taps, swipes } = this;
    const seconds = Math.round(characters * secondsOfCharacter + (taps + swipes) * secondsOfTap);
    console.log(`${task}: ${seconds} s, ${characters} characters, ${taps} taps, ${swipes} swipes`);
    assert.ok(seconds <= secondsMost, `${task} takes ${seconds} s`);
  }
}

const tasks = {
  async saved(stranger) {
    await stranger.read('.finding', /深圳人(这个| [\d 年]+)月少排了.*二氧化碳/);
    await stranger.read('.proof summary', /家单位签了名，您的设备核对过/);
    await stranger.tap('.proof summary');
    await stranger.read('.proof summary + div > p', /条记录全部加了一遍，得出的就是这个数/);
    await stranger.read('.proof summary + div > p + p', /家单位也各自算过，并签了名/);
  },
  async batch(stranger) {
    await stranger.choose('减排数据', '减排批次');
    await stranger.read('h1');
    await stranger.read('.entries > li:not(.off)');
    await stranger.tap('.entries > li:not(.off) > a');
    await stranger.read('h1', /少排了.*二氧化碳/);
    await stranger.read('.tally > li', /报送/);
    await stranger.read('.tally > .total', /克|公斤/);
  },
  async certificate(stranger) {
    const list = await fetch(`${stranger.url}v1/events?after=0.0&types=credit.retire`);
    const { command } = (await list.json()).events[0];
    const file = await (await fetch(`${stranger.url}v1/retirements/${command}/certificate`)).text();
    await stranger.choose('公开验证', '证书验真');
    await stranger.read('h1');
    await stranger.read('.drop', /选择照片或文件/);
    const chosen = stranger.page.waitForEvent('filechooser');
    await stranger.page.locator('.drop .button').tap();
    await (await chosen).setFiles({ name: 'certificate.json', mimeType: 'application/json', buffer: Buffer.from(file) });
    stranger.taps += 2; // the button, and the file
    await stranger.read('[data-verdict=certified] h2', /验证通过/);
    await stranger.read('[data-verdict=certified] .sheet .finding', /注销，不可再次使用/);
  },
  async members(stranger) {
    await stranger.choose('公开验证', '联盟成员');
    await stranger.read('h1', /4 家单位共同维护/);
    await stranger.read('.entries', /演示地铁/);
  },
  async yesterday(stranger) {
    await stranger.read('.finding');
    await stranger.read('.since summary', /从昨天到现在，新公布 [\d.]+ 公斤/);
    await stranger.tap('.since summary');
    await stranger.read('.since .entries', /次地铁出行|次骑行|条节电记录/);
  },
  async kilometre(stranger) {
    await stranger.read('.finding');
    await stranger.read('.own-ride h2', /坐地铁一公里\s*少排 46\.7 克/);
  },
};

/** `folder`: for a picture of each step. */
export async function doSixTasks(browser, url, folder) {
  const window = await openPages(browser, url, phone);
  const stranger = Object.assign(new Stranger(window, folder), { url: `${url}/` });
  for (const [name, act] of Object.entries(tasks)) {
    await window.page.evaluate(() => localStorage.clear()).catch(() => null); // nobody was here before
    await stranger.begin(name);
    await act(stranger);
    await stranger.end();
  }
  assert.deepEqual(window.faults, []);
  await window.context.close();
}

if (import.meta.url === pathToFileURL(process.argv[1]).href) {
  const browser = await openBrowser();
  await doSixTasks(browser, process.argv[2], process.env.PICTURES).finally(() => browser.close());
}
