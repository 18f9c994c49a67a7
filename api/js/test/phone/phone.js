// As much of WeChat as the sample uses, in a browser: it runs a mini-program's files and draws its pages.
// `phone` is for the test: what the network does, what the camera sees, and what the phone button reports.
/* global AbortController, clearTimeout */
const phone = { loses: 0, isOffline: localStorage.getItem('offline') !== null, requests: 0, scanned: '', number: {}, shared: '' };
const files = JSON.parse(document.getElementById('files').textContent);
const canvases = new Map();
const written = new Map();
const modules = new Map();
const { pages, tabBar } = JSON.parse(files['app.json']);
const definitions = new Map();
const tabPages = new Map();
const stack = [];
let page;

// --- its functions ---

async function exchange({ url, method, header, data }, signal) {
  phone.requests += 1;
  // The node has done what it was asked for, and only the answer is lost.
  const isLost = phone.loses > 0 && phone.requests % phone.loses === 0;
  const failAfter = (ms) => new Promise((_, reject) => setTimeout(reject, ms));
  if (phone.isOffline) return failAfter(50);
  if (phone.hanging && url.startsWith(phone.hanging)) return new Promise((_, reject) => (signal.onabort = reject));
  const answer = await fetch(url, { method, headers: header, body: data, signal });
  const said = { statusCode: answer.status, header: { Date: answer.headers.get('date') }, data: await answer.text() };
  return isLost ? failAfter(200) : said;
}

/** WeChat runs ten requests at once, queues the others, and ends one after a minute. */
const slots = 10;
const tasks = [];

function request({ success, fail, timeout = 60_000, ...sent }) {
  const controller = new AbortController();
  let timer;
  function end(tell, result) {
    const place = tasks.indexOf(start);
    if (place < 0) return;
    tasks.splice(place, 1);
    clearTimeout(timer);
    controller.abort();
    if (place < slots) tasks[slots - 1]?.();
    tell(result);
  }
  const failing = (why) => () => end(fail, { errMsg: `request:fail ${why}` });
  function start() {
    timer = setTimeout(failing('timeout'), timeout);
    exchange(sent, controller.signal).then((said) => end(success, said), failing('interrupted'));
  }
  if (tasks.push(start) <= slots) start();
  else phone.hasQueued = true;
  return { abort: failing('abort') };
}

function showModal({ title = '', content, confirmText, cancelText, showCancel = true }, success) {
  if (confirmText.length > 4 || cancelText?.length > 4) throw new Error('WeChat allows four characters on a button');
  const dialog = document.createElement('dialog');
  for (const textContent of [title, content].filter(Boolean)) dialog.append(Object.assign(document.createElement('p'), { textContent }));
  for (const [text, confirm] of [[cancelText, false], [confirmText, true]].slice(showCancel ? 0 : 1)) {
    const onclick = () => {
      dialog.remove();
      success({ confirm });
    };
    const button = Object.assign(document.createElement('button'), { textContent: text, onclick });
    dialog.append(button);
  }
  document.body.append(dialog);
  dialog.showModal();
}

function createSelectorQuery() {
  let node;
  const query = {
    select: (selector) => Object.assign(query, { found: (node = document.querySelector(selector)) }),
    fields: () => query,
    exec: (then) => setTimeout(() => then([node && { node }])),
  };
  return query;
}

const wx = {
  ...{ request, createSelectorQuery },
  showModal: (options) => new Promise((success) => showModal(options, success)),
  login: async () => ({ code: await globalThis.loginCode() }),
  getRandomValues: ({ length, success }) =>
    success({ randomValues: crypto.getRandomValues(new Uint8Array(length)).buffer }),
  getStorageSync: (name) => localStorage.getItem(name) ?? '',
  setStorageSync: (name, text) => localStorage.setItem(name, text),
  getAppBaseInfo: () => ({ language: navigator.language.replace('-', '_'), fontSizeScaleFactor: phone.fontScale ?? 1 }),
  getDeviceInfo: () => ({ model: 'Mi 14' }),
  scanCode: async () => ({ result: phone.scanned }),
  canvasToTempFilePath: async ({ canvas }) => ({ tempFilePath: canvas.toDataURL() }),
  showShareImageMenu: ({ path }) => (phone.shared = path),
  env: { USER_DATA_PATH: 'wxfile://usr' },
  getFileSystemManager: () => ({ writeFileSync: (path, text) => written.set(path, text) }),
  shareFileMessage: async ({ filePath }) => (phone.shared = written.get(filePath)),
  makePhoneCall: async ({ phoneNumber }) => (phone.opened = `tel:${phoneNumber}`),
  setClipboardData: async ({ data }) => (phone.shared = data),
  getClipboardData: async () => ({ data: phone.shared }),
  navigateTo: async ({ url }) => navigate('navigate', url),
  switchTab: async ({ url }) => navigate('switchTab', url),
  reLaunch: async ({ url }) => navigate('reLaunch', url),
  navigateToMiniProgram: async ({ appId }) => (phone.opened = appId),
  setTabBarItem: ({ index, text }) => (tabBar.list[index].text = text),
  stopPullDownRefresh() {},
};

// --- its files ---

function load(path) {
  if (modules.has(path)) return modules.get(path).exports;
  const module = { exports: {} };
  modules.set(path, module);
  const require = (name) =>
    load(name.startsWith('.') ? new URL(`${name}.js`, `file:///${path}`).pathname.slice(1) : `${name}.js`);
  const names = { module, exports: module.exports, require, wx, App() {}, Page: (made) => definitions.set(path, made) };
  new Function(...Object.keys(names), files[path])(...Object.values(names));
  return module.exports;
}

function create(path, query) {
  load(`${path}.js`);
  const definition = definitions.get(`${path}.js`);
  const made = { ...definition, path, data: structuredClone(definition.data) };
  made.setData = (data, then) => {
    if (Object.values(data).includes(undefined)) throw new Error(`WeChat cannot set undefined: ${Object.keys(data)}`);
    Object.assign(made.data, JSON.parse(JSON.stringify(data)));
    whenReleased(() => {
      if (made !== page) return;
      draw();
      if (then) then();
    });
  };
  made.onLoad?.(query);
  return made;
}

// A button of WeChat stays the same while its page changes. Here each drawing makes new ones, and a finger that
// has pressed an old one would miss. So drawing waits until the finger has left.
let postponed = null;
function whenReleased(work) {
  if (postponed) postponed.push(work);
  else work();
}
function release() {
  const works = postponed ?? [];
  postponed = null;
  for (const work of works) work();
}
globalThis.addEventListener('pointerdown', () => (postponed ??= []));
for (const end of ['pointerup', 'pointercancel']) globalThis.addEventListener(end, () => setTimeout(release)); // after the click

const styleOf = (path) =>
  (files[path] ?? '').replace(/(-?[\d.]+)rpx/g, 'calc($1 * 100vw / 750)').replace(/^( *)page /gm, '$1body ').replace(/^navigator/gm, '.navigator');

const isTab = (path) => tabBar.list.some(({ pagePath }) => pagePath === path);

/** Tab pages live until a relaunch, others until they leave the stack. */
function navigate(how, url) {
  const { pathname, searchParams } = new URL(url, 'file:///');
  const path = pathname.slice(1);
  if (!pages.includes(path) || how === (isTab(path) ? 'navigate' : 'switchTab')) throw new Error(`cannot ${how} to ${url}`);
  page?.onHide();
  if (how !== 'navigate') for (const each of stack.splice(0)) if (!isTab(each.path)) each.onUnload();
  if (how === 'reLaunch') tabPages.clear();
  stack.push(tabPages.get(path) ?? create(path, Object.fromEntries(searchParams)));
  if (isTab(path)) tabPages.set(path, stack.at(-1));
  show();
}

phone.back = () => {
  stack.pop().onUnload();
  show();
};

function show() {
  page = stack.at(-1);
  canvases.clear();
  document.getElementById('style').textContent = styleOf('app.wxss') + styleOf(`${page.path}.wxss`);
  const tabOf = ({ pagePath, text }) =>
    Object.assign(document.createElement('button'), { textContent: text, onclick: () => navigate('switchTab', pagePath) });
  document.getElementById('tabs').replaceChildren(...(isTab(page.path) ? tabBar.list.map(tabOf) : []));
  draw();
  page.onShow();
}

// --- its pages ---

// As in WXML, a name that the data lacks is undefined.
const valueOf = (expression, scope) =>
  new Function('scope', `with (scope) return (${expression});`)(new Proxy(scope, { has: () => true }));

/** The value of `{{expression}}`, or a text with such parts. */
function filled(text, scope) {
  const [, whole] = /^\{\{([^}]*)\}\}$/.exec(text) ?? [];
  return whole ? valueOf(whole, scope) : text.replace(/\{\{([^}]*)\}\}/g, (_all, part) => valueOf(part, scope) ?? '');
}

function element(node, scope) {
  const of = (name) => filled(node.getAttribute(name) ?? '', scope);
  const tag = { view: 'div', text: 'span', image: 'img', navigator: 'div', 'scroll-view': 'div' }[node.tagName] ?? node.tagName;
  if (tag === 'page-meta') document.body.style.cssText = of('page-style');
  const id = of('id');
  const made = canvases.get(id) ?? document.createElement(tag);
  if (tag === 'canvas') canvases.set(id, made);
  for (const { name } of node.attributes) {
    if (/^(id|class|style|aria-hidden|data-.*)$/.test(name)) made.setAttribute(name, of(name));
  }
  if (node.tagName === 'navigator') made.classList.add('navigator');
  if (tag === 'button') made.disabled = Boolean(of('disabled'));
  if (tag === 'img') made.src = of('src').startsWith('http') ? of('src') : `data:image/svg+xml,${encodeURIComponent(files[of('src').slice(1)].trim())}`;
  if (of('scroll-x')) made.style.overflowX = 'auto';
  if (of('url')) made.onclick = () => navigate(of('open-type') || 'navigate', of('url'));
  made.hidden = Boolean(of('hidden'));
  const handler = node.getAttribute('bindtap');
  if (handler) made.onclick = () => page[handler]({ currentTarget: { dataset: { ...made.dataset } } });
  if (of('open-type') === 'getRealtimePhoneNumber') made.onclick = () => page[of('bindgetrealtimephonenumber')]({ detail: phone.number });
  made.replaceChildren(...children(node, scope));
  const onInput = node.getAttribute('bindinput');
  if (onInput) {
    Object.assign(made, { value: of('value') ?? '', placeholder: of('placeholder') });
    made.oninput = () => page[onInput]({ detail: { value: made.value }, currentTarget: { dataset: { ...made.dataset } } });
  }
  return made;
}

function children(node, scope) {
  let isTaken = false; // by the last wx:if
  return [...node.childNodes].flatMap((child) => {
    if (child.nodeType === Node.TEXT_NODE) return child.data.trim() ? [filled(child.data.trim(), scope)].map(String) : [];
    if (child.nodeType !== Node.ELEMENT_NODE) return [];
    if (child.tagName === 'include') return children(templateOf(child.getAttribute('src').slice(1)), scope);
    const own = (inner) => (child.tagName === 'block' ? children(child, inner) : [element(child, inner)]);
    const list = child.getAttribute('wx:for');
    if (list) {
      const name = child.getAttribute('wx:for-item') ?? 'item';
      return (filled(list, scope) ?? []).flatMap((item, index) => own({ ...scope, [name]: item, index }));
    }
    if (child.hasAttribute('wx:else')) return isTaken ? [] : own(scope);
    if (child.hasAttribute('wx:elif') && isTaken) return [];
    const condition = child.getAttribute('wx:if') ?? child.getAttribute('wx:elif');
    if (!condition) return own(scope);
    isTaken = Boolean(filled(condition, scope));
    return isTaken ? own(scope) : [];
  });
}

function templateOf(path) {
  const text = files[path].replace(/ wx:else(?=[ >])/g, ' wx:else=""').replaceAll('&', '&amp;');
  const tree = new DOMParser().parseFromString(`<page xmlns:wx="wx">${text}</page>`, 'text/xml');
  if (tree.querySelector('parsererror')) throw new Error(`${path} is malformed`);
  return tree.documentElement;
}

// A field of WeChat keeps its focus and selection while its page changes. Without them, typed text would be lost.
function draw() {
  const fields = () => [...document.querySelectorAll('input, textarea')];
  const place = fields().indexOf(document.activeElement);
  const { selectionStart, selectionEnd } = document.activeElement;
  document.getElementById('page').replaceChildren(...children(templateOf(`${page.path}.wxml`), page.data));
  const focused = fields()[place];
  focused?.focus();
  focused?.setSelectionRange(selectionStart, selectionEnd);
}

Object.assign(globalThis, { phone, pageNow: () => page });
load('app.js');
navigate('reLaunch', globalThis.location.hash.slice(1) || pages[0]);
