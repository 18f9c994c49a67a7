// Staff in the browser: the first enrolment, an invitation with its approval, the login and the audit trail.
import assert from 'node:assert/strict';
import fs from 'node:fs';
import { describe, test } from 'node:test';
import { city, verifier, wallet } from '../city.mjs';
import { look, lookOnPhone, openOffice, press, skip, textIn } from './browser.mjs';
import { codeOf, hire, staffOf } from './office.mjs';

function fromBase32(text) {
  const bits = [...text.replaceAll(' ', '')].map((letter) => 'ABCDEFGHIJKLMNOPQRSTUVWXYZ234567'.indexOf(letter).toString(2).padStart(5, '0'));
  return Buffer.from(bits.join('').match(/.{8}/g).map((byte) => parseInt(byte, 2)));
}

describe('staff in the browser', { skip }, () => {
  test('an invited auditor enrols with both factors, logs in again, and exports the trail', async (test) => {
    const name = '<b>何静</b>';
    const administrator = await openOffice(test, await staffOf(wallet, 'administrator'), '#/staff');
    await press(administrator, 'Invite staff');
    await administrator.page.getByLabel('Name', { exact: true }).fill(name);
    await administrator.page.getByLabel('Login').fill('何静');
    await administrator.page.getByLabel('Auditor').check();
    await press(administrator, 'Request approval');
    assert.match(await textIn(administrator, '[role=alert]'), /^Login \(letters or digits\) must have 2 to 32 letters/);
    await administrator.page.getByLabel('Login').fill('he.jing');
    await press(administrator, 'Request approval');
    await look(administrator, 'staff-invite');
    const request = await administrator.page.getAttribute('dialog [role=status] a', 'href');

    const manager = await openOffice(test, await staffOf(wallet, 'manager'), request);
    assert.ok((await textIn(manager)).includes(name));
    await press(manager, 'Approve');
    const link = await textIn(manager, '[data-link]');

    const auditor = await openOffice(test, wallet, new URL(link).hash);
    const { page } = auditor;
    const secret = fromBase32(await textIn(auditor, '[data-secret]'));
    for (const field of ['password', 'again']) await page.fill(`[name=${field}]`, '十二个字的密码十二个字的');
    await page.fill('[name=code]', codeOf(secret));
    await administrator.page.reload();
    await page.fill('[name=invitation_code]', await textIn(administrator, 'tr:has-text("he.jing") [data-code]'));
    await look(auditor, 'enrol');
    await press(auditor, 'Set up and log in');
    assert.doesNotMatch(page.url(), /token/);
    await press(auditor, 'Log out');

    await city.advance(30);
    await page.fill('[name=login]', 'He.Jing');
    await page.fill('[name=password]', '十二个字的密码十二个字的');
    await page.fill('[name=code]', codeOf(secret).replace(/.../, '$& '));
    await look(auditor, 'login');
    await press(auditor, 'Log in');
    assert.match(await textIn(auditor), /Invite staff\s+Auditor.*\s+–\s+Approved in case \d+/);
    await look(auditor, 'staff');
    await lookOnPhone(auditor, 'staff');

    await page.getByRole('button', { name, exact: true }).first().click();
    assert.doesNotMatch(await textIn(auditor, 'section >> nth=0'), /Invite staff/);
    const [download] = await Promise.all([page.waitForEvent('download'), press(auditor, 'Export')]);
    const actions = fs.readFileSync(await download.path(), 'utf8').match(/POST [\w/]+/g);
    assert.deepEqual(actions, ['POST /v1/session', 'POST /v1/session/end', 'POST /v1/session/enrol']);

    await press(auditor, 'Change password');
    await page.fill('[name=current]', '十二个字的密码十二个字的');
    for (const field of ['password', 'again']) await page.fill(`[name=${field}]`, 'tram mango river');
    await look(auditor, 'password');
    await press(auditor, 'Save');
    assert.match(await textIn(auditor, 'dialog'), /password is changed/);
  });

  test('disabling the last administrator needs a confirmation', async (test) => {
    const last = await hire(verifier, 'administrator');
    const manager = await openOffice(test, await staffOf(verifier, 'manager'), '#/staff');
    await verifier.sql(`UPDATE staff SET wrong_codes = 5 WHERE id <> ${last.number}`);
    test.after(() => verifier.sql('UPDATE staff SET wrong_codes = 0'));
    const row = `tr:has-text("${last.login}")`;
    await press(manager, 'Disable', manager.page.locator(row));
    await press(manager, 'Disable now');
    assert.match(await textIn(manager, '[role=alert]'), /Invite a successor first/);
    await manager.page.getByLabel(/^Continue although/).check();
    await press(manager, 'Disable now');
    assert.match(await textIn(manager, row), /Disabled/);
  });
});
