// The services around the gateways. The OpenID provider and the verification of webhooks are the real
// libraries. WeChat's login, phone number and text check, and a WeCom group robot, are stand-ins, written from their documentation.
import assert from 'node:assert/strict';
import { generateKeyPairSync, randomBytes } from 'node:crypto';
import { once } from 'node:events';
import { Webhook } from 'standardwebhooks';
import { Proxy, request, serve } from './http.mjs';
import { fresh, port, sha256 } from './machine.mjs';
import { checkWebhook } from './specification.mjs';

const outsidePort = port();
const outside = `http://127.0.0.1:${outsidePort}`;
const json = (body) => ({ status: 200, body });
/** Each login has its own phone number. */
export const numberOf = (subject) => `17${`${parseInt(sha256(subject).slice(0, 12), 16)}`.slice(-8)}7`;

export const hooks = {
  secret: `whsec_${randomBytes(32).toString('base64')}`,
  /** Every request: {member, id, headers, text, status}. */
  attempts: [],
  /** `(attempt) => status`, or `{status, headers}`. */
  answer: null,
  url: (member) => `${outside}/hook/${member}`,

  /** The events that were verified and accepted, each once. */
  of(member, type) {
    const accepted = hooks.attempts.filter((each) => each.member === member && each.status >= 200 && each.status < 300);
    const events = new Map(accepted.map(({ id, headers, text }) => [id, { id, headers, ...JSON.parse(text) }]));
    return [...events.values()].filter((event) => !type || event.type === type);
  },
};

async function receiveHook(member, { headers, text }) {
  const attempt = { member, id: headers['webhook-id'], headers, text };
  checkWebhook(text);
  let answer = 401;
  try {
    new Webhook(hooks.secret).verify(text, headers);
    answer = (await hooks.answer?.(attempt)) ?? 204;
  } catch (fault) {
    attempt.fault = fault.message;
  }
  const reply = typeof answer === 'number' ? { status: answer } : answer;
  hooks.attempts.push({ ...attempt, status: reply.status });
  return reply;
}

export const chat = {
  lines: [],
  errcode: 0,
  key: fresh(),
  url: (member) => `${outside}/chat/${member}?key=${chat.key}`,
  of: (member) => chat.lines.filter((line) => line.member === member).map((line) => line.text),
};

/** The robot answers 200 also when it refuses. */
function receiveChat(member, query, { method, text }) {
  let message;
  try {
    message = JSON.parse(text);
  } catch {
    return json({ errcode: 47001, errmsg: 'data format error' });
  }
  const content = message.text?.content;
  if (chat.errcode) return json({ errcode: chat.errcode, errmsg: 'refused' });
  if (method !== 'POST' || query.get('key') !== chat.key) return json({ errcode: 93000, errmsg: 'invalid webhook url' });
  if (message.msgtype !== 'text') return json({ errcode: 40008, errmsg: 'invalid message type' });
  if (typeof content !== 'string' || !content) return json({ errcode: 44004, errmsg: 'empty content' });
  if (Buffer.byteLength(content) > 2048) return json({ errcode: 45002, errmsg: 'content size out of limit' });
  chat.lines.push({ member, text: content });
  return json({ errcode: 0, errmsg: 'ok' });
}

const [weChatCodes, phoneCodes] = [new Map(), new Map()];
export const weChat = {
  ...{ url: outside, appid: 'wx0123456789abcdef', secret: fresh(), errcode: 0 },
  sessionKey: randomBytes(16).toString('base64'),
  /** By openid. Only the users of a mini-program in an Open Platform account have one. */
  unionids: new Map(),

  /** What `wx.login` gives: valid once, for five minutes. */
  code(openid) {
    const code = fresh();
    weChat.visitors.add(openid);
    weChatCodes.set(code, { openid, end: Date.now() + 300_000 });
    return code;
  },

  /** What the button getRealtimePhoneNumber gives, likewise. */
  phoneCode(openid, purePhoneNumber, countryCode = '86') {
    const code = fresh();
    phoneCodes.set(code, { openid, purePhoneNumber, countryCode, end: Date.now() + 300_000 });
    return code;
  },
  /** A login that shares the person's number. */
  login: (openid) => ({ login: 'wechat', code: weChat.code(openid), phone_code: weChat.phoneCode(openid, numberOf(openid)) }),
  /** Replace it as another server's `force_refresh` does. */
  accessToken: fresh(),
  refusesTokens: false,
  /** The openids that have opened the mini-program within two hours. */
  visitors: new Set(),
  /** The requests that got a verdict. */
  checkedTexts: [],
};

function stableToken({ grant_type, appid, secret, force_refresh }) {
  const errcode = (appid !== weChat.appid && 40013) || (secret !== weChat.secret && 40125) || (grant_type !== 'client_credential' && 40002);
  if (force_refresh) weChat.accessToken = fresh();
  return json(errcode ? { errcode, errmsg: 'refused' } : { access_token: weChat.accessToken, expires_in: 7200 });
}

function codeToPhone(query, { code, openid }) {
  if (weChat.refusesTokens || query.get('access_token') !== weChat.accessToken) return json({ errcode: 40001, errmsg: 'invalid credential' });
  const given = phoneCodes.get(code);
  phoneCodes.delete(code);
  if (!given || given.end <= Date.now() || (openid && openid !== given.openid)) return json({ errcode: 40029, errmsg: 'invalid code' });
  const { purePhoneNumber, countryCode } = given;
  const phoneNumber = `${countryCode}` === '86' ? purePhoneNumber : `+${countryCode}${purePhoneNumber}`;
  const watermark = { timestamp: Math.floor(Date.now() / 1000), appid: weChat.appid };
  return json({ errcode: 0, errmsg: 'ok', phone_info: { phoneNumber, purePhoneNumber, countryCode, watermark } });
}

/** It searches the request's bytes, because developers report that WeChat passes escaped characters. */
function checkText(query, text) {
  const asked = JSON.parse(text);
  const refusal = (errcode) => json({ errcode, errmsg: 'refused' });
  if (query.get('access_token') !== weChat.accessToken) return refusal(40001);
  if (weChat.errcode) return refusal(weChat.errcode);
  if (asked.version === 2 && ![1, 2, 3, 4].includes(asked.scene)) return refusal(40129);
  if (asked.version === 2 && !weChat.visitors.has(asked.openid)) return refusal(asked.openid ? 61010 : 40003);
  weChat.checkedTexts.push(asked);
  const suggest = (text.includes('违规') && 'risky') || (text.includes('可疑') && 'review') || 'pass';
  if (asked.version === 2) return json({ errcode: 0, errmsg: 'ok', result: { suggest } });
  return suggest === 'risky' ? refusal(87014) : json({ errcode: 0, errmsg: 'ok' });
}

function codeToSession(query) {
  const refusal = (errcode) => json({ errcode, errmsg: 'refused' });
  if (query.get('appid') !== weChat.appid) return refusal(40013);
  if (query.get('secret') !== weChat.secret) return refusal(40125);
  if (query.get('grant_type') !== 'authorization_code') return refusal(40002);
  if (weChat.errcode) return refusal(weChat.errcode);
  const login = weChatCodes.get(query.get('js_code'));
  weChatCodes.delete(query.get('js_code'));
  if (!login || login.end <= Date.now()) return refusal(40029);
  return json({ openid: login.openid, unionid: weChat.unionids.get(login.openid), session_key: weChat.sessionKey });
}

await serve(outsidePort, (asked) => {
  const { pathname, searchParams } = new URL(asked.path, outside);
  const [, service, member] = pathname.split('/');
  if (service === 'hook') return receiveHook(member, asked);
  if (service === 'chat') return receiveChat(member, searchParams, asked);
  if (pathname === '/sns/jscode2session' && asked.method === 'GET') return codeToSession(searchParams);
  if (pathname === '/cgi-bin/stable_token' && asked.method === 'POST') return stableToken(JSON.parse(asked.text));
  if (pathname === '/wxa/business/getuserphonenumber' && asked.method === 'POST') return codeToPhone(searchParams, JSON.parse(asked.text));
  if (pathname === '/wxa/msg_sec_check' && asked.method === 'POST') return checkText(searchParams, asked.text);
  return { status: 404 };
});

// --- OpenID Connect: started at its first use, because loading it takes a second ---

const providerPort = port();
let provider;

function claimsOf(user) {
  return openId.claims.has(user) ? openId.claims.get(user) : { phone_number: `+86${numberOf(`oidc ${user}`)}`, phone_number_verified: true };
}

async function startProvider() {
  const { default: Provider } = await import('oidc-provider');
  const { privateKey } = generateKeyPairSync('rsa', { modulusLength: 2048 });
  const { client, secret, redirect, otherRedirects } = openId;
  const seconds = Object.fromEntries(['AccessToken', 'Grant', 'IdToken', 'Interaction', 'Session'].map((name) => [name, 3600]));
  const made = new Provider(openId.issuer, {
    clients: [{ client_id: client, client_secret: secret, redirect_uris: [redirect, ...otherRedirects] }],
    findAccount: (_context, accountId) => ({ accountId, claims: () => ({ sub: accountId, ...claimsOf(accountId) }) }),
    claims: { openid: ['sub'], phone: ['phone_number', 'phone_number_verified'] },
    ...{ jwks: { keys: [privateKey.export({ format: 'jwk' })] }, cookies: { keys: [fresh()] }, ttl: seconds },
  });
  await once(made.listen(providerPort, '127.0.0.1').unref(), 'listening');
  return `http://127.0.0.1:${providerPort}`;
}

const load = () => (provider ??= startProvider());
const proxy = await Proxy.start(port(), load);

export const openId = {
  ...{ proxy, issuer: proxy.url, client: 'wallet', secret: fresh() },
  ...{ origin: outside, redirect: `${outside}/back`, otherRedirects: [] },
  /** Call it before a page logs in: on a busy machine, loading can block this process for longer than a wallet waits. */
  load,
  /** By user: what UserInfo has beside `sub`. Other users have a verified phone number. */
  claims: new Map(),

  /** Acts as the browser of `user`, from the authorisation URL on. Returns the URL to which it is sent back. */
  async authorize(start, user, cookies = {}) {
    const visit = async (url, form) => {
      const headers = { cookie: Object.values(cookies).join('; '), 'content-type': 'application/x-www-form-urlencoded' };
      const reply = await request(url, { headers, body: form && `${new URLSearchParams(form)}` });
      for (const line of reply.headers['set-cookie'] ?? []) cookies[line.split('=')[0]] = line.split(';')[0];
      return reply;
    };
    let url = start;
    while (url.startsWith(`${openId.issuer}/`)) {
      let reply = await visit(url);
      const prompt = /name="prompt" value="(\w+)"/.exec(reply.text)?.[1];
      if (prompt) reply = await visit(url, { prompt, login: user, password: 'any' });
      assert.ok(reply.headers.location, `${url}: ${reply.status} ${reply.text}`);
      url = new URL(reply.headers.location, url).href;
    }
    return url;
  },
};

export function resetStandIns() {
  hooks.answer = null;
  chat.errcode = weChat.errcode = 0;
  weChat.refusesTokens = false;
  proxy.reset();
}
