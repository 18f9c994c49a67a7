// The citizen of tests/bare_machine/consortium: Chromium on the operator's wallet page, with a real OpenID provider
// at https://id.example. Prints a line when the card is linked, then the pickup code, then the final balance.
//
//     node first_coffee.mjs FOLDER_OF_THE_PROVIDER FOLDER_OF_THE_OPERATOR TICKET
import { shows } from '../../api/pages/test/in_wallet.mjs';
import { browser, buyCoffee, linkCard, openPhone, signUp } from './founded_city.mjs';

const { page, faults } = await openPhone();
try {
  await signUp(page, 'citizen');
  await linkCard(page, process.argv[4]);
  console.log('linked');

  await shows(page, '[data-verification=verified] [data-total]', '560 g');
  console.log(await buyCoffee(page));
  await shows(page, '[data-ended=certified]');
  await shows(page, '[data-balance=city-points]', /^60$/);
  console.log(await page.textContent('[data-balance=city-points]'));
} catch (error) {
  console.error(error, page.url(), await page.innerText('body'), faults);
  process.exitCode = 1;
}
await browser.close();
process.exit();
