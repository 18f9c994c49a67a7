// Phones for tests/bare_machine: Chromium on the operator's wallet page, with a real OpenID provider at
// https://id.example. The program's first two arguments are the folders of that provider and of the operator.
import { X509Certificate, createHash, generateKeyPairSync, randomUUID } from 'node:crypto';
import { readFileSync } from 'node:fs';
import { createServer } from 'node:https';
import Provider from 'oidc-provider';
import { openBrowser, openWindow } from '../../api/pages/test/browser.mjs';
import { acceptAndSignUp, phone, shows, tap, visit } from '../../api/pages/test/in_wallet.mjs';

const [own, operator] = process.argv.slice(2);
const origin = 'https://wallet.example';
console.info = console.error; // the provider's notices

const secret = readFileSync(`${operator}/oidc.secret`, 'utf8').trim();
const numberOf = (login) => `+86170${`${createHash('sha256').update(login).digest().readUInt32BE()}`.padStart(8, '0').slice(-8)}`;
const provider = new Provider('https://id.example', {
  clients: [{ client_id: 'wallet', client_secret: secret, redirect_uris: [`${origin}/`] }],
  findAccount: (_context, accountId) => ({ accountId, claims: () => ({ sub: accountId, phone_number: numberOf(accountId), phone_number_verified: true }) }),
  claims: { openid: ['sub'], phone: ['phone_number', 'phone_number_verified'] },
  jwks: { keys: [generateKeyPairSync('rsa', { modulusLength: 2048 }).privateKey.export({ format: 'jwk' })] },
  cookies: { keys: [randomUUID()] },
});
createServer({ cert: readFileSync(`${own}/api.pem`), key: readFileSync(`${own}/api.key`) }, provider.callback()).listen(443);

const pins = [own, operator].map((folder) => {
  const { publicKey } = new X509Certificate(readFileSync(`${folder}/api.pem`));
  return createHash('sha256').update(publicKey.export({ type: 'spki', format: 'der' })).digest('base64');
});
export const browser = await openBrowser([`--ignore-certificate-errors-spki-list=${pins}`]);

export async function openPhone() {
  const window = await openWindow(browser, origin, { ...phone, locale: 'en' });
  window.context.setDefaultTimeout(120_000);
  await window.context.route((url) => !url.hostname.endsWith('.example'), (route) => route.abort()); // the login form's font
  return window;
}

export async function logIn(page, login) {
  await page.fill('[name=login]', login);
  await page.fill('[name=password]', 'any');
  await page.getByRole('button', { name: 'Sign-in' }).click();
}

export async function signUp(page, login) {
  await page.goto(origin);
  await shows(page, 'body', 'Shenzhen Carbon Ledger');
  await visit(page, '');
  await tap(page, 'signup');
  await acceptAndSignUp(page);
  await logIn(page, login);
  await page.getByRole('button', { name: 'Continue' }).click();
  await page.waitForURL(`${origin}/#/wallet/link`);
}

export async function linkCard(page, ticket) {
  await visit(page, `link?ticket=${ticket}`);
  await shows(page, 'dialog', 'The metro reports');
  await page.click('[data-agree]');
  await shows(page, '.w-row:has-text("Card linked"), [data-last-ride]'); // the second, for someone with rides
}

/** Returns the pickup code. */
export async function buyCoffee(page) {
  await tap(page, 'rewards');
  await page.click('[data-buy="cafe.coffee"]');
  await page.click('[data-redeem]');
  return page.textContent('[data-code]');
}
