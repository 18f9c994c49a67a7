// The citizens of tests/bare_machine/drill, each with a phone that keeps its key. Reads lines of the form
// `NAME ACTION [ARGUMENT]`, and answers each with one line.
//
//     node phones.mjs FOLDER_OF_THE_PROVIDER FOLDER_OF_THE_OPERATOR
import { createInterface } from 'node:readline';
import { checked, shows, visit } from '../../api/pages/test/in_wallet.mjs';
import { browser, buyCoffee, linkCard, logIn, openPhone, signUp } from './founded_city.mjs';

async function reopen(page) {
  await visit(page, '');
  await page.reload();
}

async function points(page) {
  await reopen(page);
  await shows(page, checked);
  return (await page.textContent('[data-balance=city-points]')).replaceAll(',', '');
}

async function addLogin(page, login) {
  await reopen(page);
  await page.click('[data-add-login]');
  // The provider does not ask again right after a login.
  await shows(page, '[name=login], body:has-text("Your account has its login")');
  if (await page.isVisible('[name=login]')) await logIn(page, login);
  await shows(page, 'body', 'Your account has its login');
}

process.on('SIGTERM', () => process.exit(1)); // Playwright would only close the browser

const actions = { signUp, addLogin, linkCard, buyCoffee, points };
const phones = {};
for await (const line of createInterface({ input: process.stdin })) {
  const [name, action, argument = name] = line.split(' ');
  const { page } = (phones[name] ??= await openPhone());
  try {
    console.log((await actions[action](page, argument)) ?? 'done');
  } catch (error) {
    console.error(error, page.url(), await page.innerText('body'));
    console.log('failed');
  }
}
await browser.close();
process.exit();
