// The citizen of tests/bare_machine/consortium: Chromium on the operator's wallet page, with a real OpenID provider
// at https://id.example. Prints a line when the card is linked, then the pickup code, then the final balance.
//
//     node first_coffee.mjs FOLDER_OF_THE_PROVIDER FOLDER_OF_THE_OPERATOR TICKET
import { X509Certificate, createHash, generateKeyPairSync, randomUUID } from 'node:crypto';
import { readFileSync } from 'node:fs';
import { createServer } from 'node:https';
import Provider from 'oidc-provider';
import { openBrowser, openWindow } from '../../api/pages/test/browser.mjs';
import { acceptAndSignUp, phone, shows, tap, visit } from '../../api/pages/test/in_wallet.mjs';

const [own, operator, ticket] = process.argv.slice(2);
const origin = 'https://wallet.example';
console.info = console.error; // the provider's notices

const secret = readFileSync(`${operator}/oidc.secret`, 'utf8').trim();
const provider = new Provider('https://id.example', {
  clients: [{ client_id: 'wallet', client_secret: secret, redirect_uris: [`${origin}/`] }],
  findAccount: (_context, accountId) => ({ accountId, claims: () => ({ sub: accountId }) }),
  jwks: { keys: [generateKeyPairSync('rsa', { modulusLength: 2048 }).privateKey.export({ format: 'jwk' })] },
  cookies: { keys: [randomUUID()] },
});
createServer({ cert: readFileSync(`${own}/api.pem`), key: readFileSync(`${own}/api.key`) }, provider.callback()).listen(443);

const pins = [own, operator].map((folder) => {
  const { publicKey } = new X509Certificate(readFileSync(`${folder}/api.pem`));
  return createHash('sha256').update(publicKey.export({ type: 'spki', format: 'der' })).digest('base64');
});
const browser = await openBrowser([`--ignore-certificate-errors-spki-list=${pins}`]);
const { page, context, faults } = await openWindow(browser, origin, { ...phone, locale: 'en' });
context.setDefaultTimeout(120_000);
await context.route((url) => !url.hostname.endsWith('.example'), (route) => route.abort()); // the login form's font
try {
  await page.goto(origin);
  await shows(page, 'body', 'Shenzhen Carbon Ledger');
  await visit(page, '');
  await tap(page, 'signup');
  await acceptAndSignUp(page);
  await page.fill('[name=login]', 'citizen');
  await page.fill('[name=password]', 'any');
  await page.getByRole('button', { name: 'Sign-in' }).click();
  await page.getByRole('button', { name: 'Continue' }).click();
  await page.waitForURL(`${origin}/#/wallet/link`);
  await visit(page, `link?ticket=${ticket}`);
  await shows(page, 'dialog', 'The metro reports');
  await page.click('[data-agree]');
  await shows(page, '.w-row', 'Card linked');
  console.log('linked');

  await shows(page, '[data-verification=verified] [data-total]', '560 g');
  await tap(page, 'rewards');
  await page.click('[data-buy="cafe.coffee"]');
  await page.click('[data-redeem]');
  console.log(await page.textContent('[data-code]'));
  await shows(page, '[data-ended=certified]');
  await shows(page, '[data-balance=city-points]', /^60$/);
  console.log(await page.textContent('[data-balance=city-points]'));
} catch (error) {
  console.error(error, page.url(), await page.innerText('body'), faults);
  process.exitCode = 1;
}
await browser.close();
process.exit();
