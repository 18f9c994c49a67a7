// One account goes through every state while both wallets stay open. In each, a wallet offers exactly the actions that
// the ledger and the gateway accept. wallet_tasks.test.mjs runs it, and does each action by taps.
import assert from 'node:assert/strict';
import { city, request, sdk, sha256, wallet } from './city.mjs';
import { grant, person, phone as sdkPhone } from './people.mjs';

const obstacle = /(无法|才能)进行此操作|不能增减设备|注销申请已提交|封禁至.*返回首页/;
const succeeds = (work) => work.then(() => true, () => false);

/** Whether the gateway accepted it. Only the account's state may be the reason if not. */
function isAccepted({ status, body }) {
  if (status !== 200) assert.match(body.code, /^account_(frozen|suspended|closed)$/, body.detail);
  return status === 200;
}

/** For commands that would end the state. A closure empties the account first. */
async function wouldApply(me, type, body) {
  const envelope = await me.wallet.internal.sign(type, { account: me.account, instruction: null, ...body }, 60_000);
  const { body: answer } = await request(`${city.url}/v1/commands?dry_run=true`, { body: JSON.parse(envelope) });
  assert.match(answer.code ?? answer.outcome, /^(applied|account_not_empty|account_frozen|change_open)$/, JSON.stringify(answer));
  return !/frozen|change_open/.test(answer.code);
}

async function linksAndUnlinks(me) {
  const reply = await me.link('metro');
  return isAccepted(reply) && isAccepted(await me.ask(`/links/${reply.body.id}/end`, {}));
}

async function foundsAndLeaves(me) {
  const reply = await me.ask('', { new_group: { name: 'Home', kind: 'family' }, share_grams: true });
  return isAccepted(reply) && isAccepted(await me.ask('', { leave_group: reply.body.groups[0].id }));
}

/** By screen: the steps that open it, and for each of its buttons a trial of what it does. */
function screensOf(me, phone, cause) {
  const at = (web, mini = web) => ({ web: () => phone.follow(web), mini: () => phone.follow(mini) });
  const retires = () => succeeds(me.wallet.retire('1'));
  const rekeys = () => wouldApply(me, 'account.rekey', { add: [], remove: [me.wallet.keyId] });
  const redeems = () => succeeds(me.buy().then(({ redemption }) => me.wallet.cancel(redemption)));
  const freezes = async () => !(await me.wallet.home()).warnings.some(({ kind }) => kind === 'frozen') && wouldApply(me, 'account.freeze');
  return [
    [[at('rewards/shop.coffee', 'rewards'), { mini: () => phone.page.click('.goods [data-offer="shop.coffee"]') }], { 确认兑换: redeems }],
    [at(`give/${cause}`, 'give'), { '捐 500 克|去捐赠': retires }],
    [at('offset', 'certificates'), { '下一步|抵消排放，领取证书': retires }],
    [at('link'), { '扫描或输入绑定码|扫码绑定': () => linksAndUnlinks(me) }],
    [at('groups'), { 创建小组: () => foundsAndLeaves(me) }],
    [at('apps'), { 复制账户口令: rekeys }],
    [at('devices', 'phones'), { 丢失或被盗: freezes, '^\\s*移除\\s*$': rekeys, 移除本应用: rekeys, '添加一部手机|扫描新手机': rekeys }],
    [[at('me', 'erase'), { web: '删除我的行为数据' }], { 永久删除: () => wouldApply(me, 'account.erase') }],
    [at('close'), { 确认注销: () => wouldApply(me, 'account.close', { forfeit: true }), 移除本应用: rekeys }],
  ];
}

async function offersWhatWorks(me, phone, cause, verdicts, state) {
  for (const [opens, buttons] of screensOf(me, phone, cause)) {
    await phone.does(opens);
    for (const [label, trial] of Object.entries(buttons)) {
      if (!verdicts.has(label)) verdicts.set(label, await trial());
      const button = phone.page.locator('button, .press, summary, .row.lined').filter({ hasText: new RegExp(label), visible: true });
      if (verdicts.get(label)) await button.first().waitFor();
      else await phone.does(obstacle);
      assert.equal((await button.count()) > 0, verdicts.get(label), `${state}: ${label}`);
    }
  }
}

function hidesRecords({ does, follow, goHome }) {
  const hidden = /^(?!.*(加载中|无响应|重试)).*无法查看或下载出行等记录/;
  return does(goHome, hidden, () => follow('history'), /明细/, hidden, () => follow('me'), '下载我的数据', hidden);
}

/** Sooner than the wallet's poll of each minute, and without a tap. */
function learns({ page }, { warnings }) {
  const isStored = (expected) => {
    const { home } = JSON.parse(globalThis.localStorage['tanji.wallet'] ?? globalThis.localStorage.tanji);
    return JSON.stringify(home?.warnings) === expected;
  };
  return page.waitForFunction(isStored, JSON.stringify(warnings), { polling: 200, timeout: 30_000 });
}

export async function goThroughStates(wallets, cause) {
  const [me, second, claimant] = [await person({ cards: [] }), await sdkPhone(), await sdkPhone()];
  const { account } = me;
  await grant([account], 24_000);
  await me.wallet.addPhone(await second.wallet.join(account));
  const suspend = (until) => city.apply('account.freeze', { account, instruction: sha256('Decided'), until }, city.key('wallet'), 2);
  const app = sdk.openApp(me.wallet);
  const changes = {
    active() {},
    removing: () => me.wallet.removePhone(second.wallet.keyId),
    async recovering() {
      await me.wallet.object();
      await claimant.logIn(me.openid);
      await claimant.wallet.recover(account, claimant.login.evidence, (envelope) => claimant.cosign(envelope, { lost: false }));
      await assert.rejects(me.wallet.leave(), { code: 'change_open' });
    },
    disputed: () => me.wallet.object(),
    frozen: () => city.apply('account.object', { account }, city.key('wallet')),
    async closing() {
      await city.tanji(`account thaw ${account} --evidence ${sha256('Checked')}`, { by: 'wallet' });
      await app.closeAccount();
      await wallet.runJobs('notices');
    },
    suspended: () => suspend(Date.now() + 86_400_000),
  };
  const phones = [await wallets.web(me), await wallets.mini(me)];
  for (const [state, change] of Object.entries(changes)) {
    if (state === 'disputed') await phones[0].does(() => phones[0].follow(`give/${cause}`), '捐 500 克', /确认捐出/);
    await change();
    if (state === 'disputed') await phones[0].does(/^(?!.*确认捐出).*不可撤回/, '再想想'); // an open sheet loses its button too
    const home = await me.wallet.home();
    assert.equal(app.standing().state, state);
    await Promise.all(phones.map((phone) => learns(phone, home)));
    const verdicts = new Map();
    for (const phone of phones) await offersWhatWorks(me, phone, cause, verdicts, state);
    assert.ok(state !== 'active' || ![...verdicts.values()].includes(false), 'an active account can do everything');
    if (state === 'frozen') await hidesRecords(phones[0]);
    if (state === 'closing') await phones[0].does(phones[0].goHome, '阻止', /账户将保留/, () => phones[0].page.keyboard.press('Escape'));
    await Promise.all(phones.map((phone) => phone.follow('orders')));
  }
  await Promise.all(phones.map(({ page }) => page.close()));
}
