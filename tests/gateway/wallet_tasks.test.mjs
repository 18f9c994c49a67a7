// One table of a citizen's tasks, from sign-up to closure, done by taps in the web wallet and in the mini-program.
// A guest of another operator does the first and last few, or all with TANJI_LONG=1. TANJI_PICTURES names a folder for screenshots.
import assert from 'node:assert/strict';
import { after, before, describe, test } from 'node:test';
import { city, fresh, gateways, lacks, policyText, sdk, sha256, shop, until, verifier, wallet } from './city.mjs';
import { secondOperator } from './guests.mjs';
import { freshCard, person, phone as sdkPhone, report, ride, settle, ticketFor } from './people.mjs';
import { localTime } from './providing.mjs';
import { meetFaults } from './wallet_faults.mjs';
import { goThroughStates } from './wallet_states.mjs';
import { openWallets } from './wallets.mjs';

const accept = ['已满 14 周岁', { web: '我已阅读并同意隐私政策', mini: '我已阅读并同意以上内容' }];
const records = ['我的', { web: '明细', mini: '减排记录' }];
const shareGrams = '我同意计入小组合计，组员可能由此推算出我的减排量';

const assignmentsOf = async ({ account }) =>
  (await wallet.ok('/v1/pooling/assignments')).data.filter(({ payload }) => Buffer.from(payload, 'base64').includes(account));

async function fileCause(title, amount = '500') {
  const day = localTime(Date.now()).slice(0, 10);
  const lines = [{ source: 'goods', what: 'Paper', unit: 'g', amount, factor: '1000000', from: 'Invented' }];
  const body = {
    ...{ account: 'shop', title, kind: 'event', region: '440300', from: day, to: day, people: null, boundary: 'All' },
    ...{ left_out: null, lines, cuts: [], verifier: null, report: null, replaces: null, instruction: null },
  };
  return (await city.apply('inventory.file', body, city.key('shop'))).command;
}

async function followInvitation(phone) {
  const friend = await person({ cards: [] });
  const { groups } = (await friend.ask('', { new_group: { name: '三年二班', kind: 'class' }, share_grams: true })).body;
  await phone.follow('groups', { invitation: groups[0].invitation });
}

async function acceptInvitation(phone) {
  await phone.does({ mini: '您收到一份小组邀请 ›' }, shareGrams, '接受邀请，加入小组', /三年二班.*2 人/);
  phone.account = await phone.storedAccount();
}

/** Returns the new app's confirmation code. */
async function answer(phone, accountCode) {
  await phone.does('已在其他应用开通', /使用已有的碳账户.*切勿发给他人/);
  await phone.pastes(accountCode, '粘贴账户口令');
  await phone.does(/还差一步/);
  return phone.copies('复制确认口令');
}

const orderCoffee = (phone) =>
  phone.does('兑好礼', () => phone.page.click('[data-buy="shop.coffee"], .goods [data-offer="shop.coffee"]'), { web: '确认兑换 · 200 积分', mini: '确认兑换' });

async function cancelsOrderOf(phone, other) {
  await other.goHome();
  await orderCoffee(other);
  await other.does(/请向店员出示/);
  await phone.follow('orders');
  await phone.page.locator('a[href*="/order/"], .row.lined').first().click();
  await phone.does(/请在下单的应用中出示取货码/, '取消兑换，退回积分', { mini: '确定' }, /兑换已取消/, phone.goHome);
  await other.does(/兑换已取消/);
}

/** Runs in the page: the texts below 18 points, and the targets below 44 pixels. */
function tooSmall() {
  const isSmall = (element) => {
    const { width, height } = element.getBoundingClientRect();
    const hasText = [...element.childNodes].some(({ data }) => data?.trim());
    const isTarget = element.onclick || element.matches('a, button, summary');
    return height > 0 && ((hasText && parseFloat(globalThis.getComputedStyle(element).fontSize) < 24) || (isTarget && Math.min(width, height) < 44));
  };
  return [...globalThis.document.querySelectorAll('#page *')].filter(isSmall).map(({ outerHTML }) => outerHTML);
}

async function showsPickupFirst({ page, goHome }) {
  const size = page.viewportSize();
  await page.setViewportSize({ width: 360, height: 640 });
  await goHome();
  const [pickup, tabs] = [await page.locator('[data-pickup]').boundingBox(), await page.locator('.w-tabs').boundingBox()];
  assert.ok(pickup.y + 40 < tabs.y, `the pickup is at ${pickup.y}`);
  await page.setViewportSize(size);
  await page.click('[data-pickup]');
}

/** On a phone with another key than the one that gave the name. */
async function showsNameOnCertificate({ page, does, fills, follow, goHome }) {
  const { promise: mayLoad, resolve } = Promise.withResolvers();
  await page.route('**/v1/leaves/**', (route) => mayLoad.then(() => route.fallback()));
  await follow('history/gifts');
  await does(/捐赠或抵消/, resolve, /捐给「社区读书会」/);
  await page.getByText('打开证书').first().click();
  await does('在证书上显示姓名', () => fills({ name: '别人' }), '显示', /无法显示这个姓名.*100\s*克/);
  await does('在证书上显示姓名', () => fills({ name: '<b>小林' }), '显示', /<b>小林/, goHome);
}

async function followsFontSetting({ page }) {
  const sizeAt = (scale) => page.evaluate(`phone.fontScale = ${scale}; pageNow().onShow().then(() => parseFloat(getComputedStyle(document.body).fontSize))`);
  assert.equal(((await sizeAt(1.25)) / (await sizeAt(1))).toFixed(2), '1.25');
}

/** Shows the mini-program's present page in the elder mode, and then as before. */
async function hasEverydayWords({ page, does }, { source }) {
  const switchMode = () => page.evaluate('pageNow().switchMode(); pageNow().onShow()');
  await does(switchMode, new RegExp(`^(?!.*(核证|报送|验真|方法学)).*${source}`), switchMode);
}

/** Each starts at home, and builds on those before it. wallets.mjs says what a phone does with its steps. */
const tasks = {
  async 'signs up on an invitation, and joins its group'(phone) {
    await followInvitation(phone);
    await phone.does('开通碳账户', ...accept, phone.signsUp, { mini: '先逛逛，稍后再绑' });
    await acceptInvitation(phone);
  },

  'learns what an action saves': (phone) =>
    phone.does('我的', '低碳行为能减多少', /地铁出行.*每公里 46\.7 克.*每公里 95\.3 克.*平台自定规则/, { web: phone.checkAccessibility, mini: () => hasEverydayWords(phone, /计算方法/) }),

  async 'links a card, and earns'(phone) {
    const card = freshCard();
    await phone.follow('link', { ticket: await ticketFor('metro', card) });
    await phone.does(new RegExp(`尾号 ${card.slice(-4)}`), { mini: '是我的卡' }, '同意并绑定', { web: /已完成绑定/, mini: '知道了' });
    await report('metro', [ride(card, 24_000, Date.now() + 1000)]);
    await city.advance(2);
    await verifier.stop();
    await gateways.metro.runJobs();
    await phone.goHome();
    await phone.page.reload();
    await phone.does({ web: '待核证', mini: '待核证，核证后到账' }, /积分自动到账.*1\.12 公斤.*最迟 \d{4}年/);
    await phone.does({ web: [/首页.*我的/, phone.checkAccessibility] });
    await phone.does({ mini: () => hasEverydayWords(phone, /已上传.*第三方审核/) });
    await verifier.restart();
    await settle();
    await phone.does(/核证已完成/, phone.goHome, /1\.12\s*公斤.*验真.*1,120.*\+1,120 克/);
  },

  async 'checks a ride, and saves its proof'(phone) {
    await phone.does(...records, /已核证 1,120 克.*\+1,120/, '+1,120 克', /24.*46\.7.*1,120\.8.*2% 缓冲储备：23 克.*\+1,097/, '已验真，查看凭证', /1 家单位 签名入账/);
    assert.ok(sdk.verifyFile(await phone.saves('保存凭证'), city.policy, sdk.verifySignature).ok);
  },

  'disputes it': (phone) => phone.does(...records, '+1,120 克', '这不是我的行程', { web: '提交反馈', mini: '确定' }, /已反馈给/),

  async 'sees the months'(phone) {
    // The web wallet links to them only while an older month is unchecked.
    await phone.does({ web: () => phone.follow('months'), mini: [...records, '按月验真 ›'] }, /年\s*\d+\s*月.*已在本机验真.*1\.12 公斤/);
  },

  async 'redeems a coffee in the elder mode'(phone) {
    const suitsElders = [async () => assert.deepEqual(await phone.page.evaluate(tooSmall), []), { web: phone.checkAccessibility }];
    await phone.does('长辈版', () => phone.page.reload(), /^(?!.*(验真|核证|可捐)).*我的积分\s*1,120/, suitsElders, '积分换东西', /200\s*积分/, suitsElders);
    const backup = [() => phone.follow('backup'), /^(?!.*密钥).*显示账户钥匙/];
    await orderCoffee(phone);
    await phone.does(/请向店员出示/, suitsElders, { web: () => showsPickupFirst(phone) });
    await shop.ok('/v1/redemptions/confirm', { code: await phone.pickupCode() });
    await phone.does(/^(?!.*锚定).*兑换成功.*920.*已在本机核对/, phone.goHome, '我的记录', { web: '收支', mini: '积分收支' }, /[−-]200/);
    await phone.does(phone.goHome, { web: [...backup, phone.goHome] });
    await phone.does('标准版', /可捐减排量/, { mini: () => followsFontSetting(phone) });
  },

  async 'gives, and finds the certificate'(phone) {
    const cause = await fileCause('社区读书会');
    await phone.does({ mini: '我的' }, '公益', /社区读书会.*还差 500 克/, { web: '捐 500 克', mini: '去捐赠' }, /不可撤回/, '确认捐出', /捐赠成功/);
    assert.equal((await city.get(`/v1/inventories/${cause}`)).retired, '500');
    await phone.does('查看证书', { mini: [/抵消 500 克/, '打开证书'] }, /社区读书会/, /500\s*克/);
  },

  async 'offsets emissions in their own name'(phone) {
    await phone.does({ web: '公益', mini: ['我的', '我的证书'] }, '抵消排放，领取证书');
    await phone.fills({ grams: '100', name: '<b>小林' });
    await phone.does(/数额会公开/, '下一步', { web: '确认抵消', mini: '确定' }, /已抵消 100 克/);
    const file = await phone.saves('保存为文件');
    assert.ok(sdk.verifyFile(file, city.policy, sdk.verifySignature).ok);
    assert.equal(JSON.parse(file).opening.name, '<b>小林');
  },

  async 'pools, signs again on opening the wallet, and stops'(phone) {
    await phone.does('我的', '减排量归集', /现有的 497 克.*一张地铁票/, '同意并授权归集', /待归集\s*497 克/, { web: phone.checkAccessibility });
    assert.equal((await assignmentsOf(phone)).length, 1);
    // Without a waiting assignment, the next one is due.
    await wallet.sql(`DELETE FROM pool_commands WHERE account = '${phone.account}'`);
    await phone.goHome();
    await phone.page.reload();
    await until(async () => (await assignmentsOf(phone)).length);
    await phone.does('我的', { mini: '减排量归集' }, '停止归集', { web: /未授权/, mini: /同意并授权归集/ });
    assert.deepEqual(await assignmentsOf(phone), []);
  },

  async 'founds a group, invites a friend, and leaves'(phone) {
    await phone.does('我的', '我的小组');
    await phone.fills({ name: '<i>我们家' });
    await phone.does(shareGrams, '创建小组', '1 人', /7 天内有效/);
    const friend = await person({ cards: [] });
    const { groups } = (await friend.ask('', { join_group: await phone.invitation(), share_grams: true })).body;
    assert.deepEqual([groups[0].name, groups[0].people], ['<i>我们家', 2]);
    await phone.does('退出小组', { mini: '确定' }, /^(?!.*我们家).*三年二班/);
    await until(async () => (await friend.ask()).body.groups[0].people === 1);
  },

  'sees who has read the data': (phone) => phone.does('我的', '谁看过我的数据', /账户运营方.*查看了.*清单从/, { mini: () => hasEverydayWords(phone, /清单从/) }),

  async 'downloads the data'(phone) {
    await phone.does('我的', { web: '下载我的数据', mini: ['我的数据', '汇总我的数据'] });
    assert.equal(JSON.parse(await phone.saves('完整数据（JSON）')).total_grams, 1120);
  },

  async "claims a counter's account on another phone"(_phone, openPhone) {
    const { account, user } = await wallet.ok('/v1/users', { user: fresh(), policy: sha256(policyText), over_14: true, id_seen: true });
    const phone = await openPhone();
    await phone.does('开通碳账户', '我有服务网点给的认领码');
    await phone.fills({ claim: (await wallet.ok('/v1/claim-codes', { user })).code });
    await phone.does(/立即开通|验证手机号并开通/, ...accept, phone.signsUp, /第一盏灯/);
    assert.equal(await phone.storedAccount(), account);
    await phone.page.close();
  },

  async 'adds another app without a camera, which cancels an order, and removes itself'(phone, openPhone) {
    const [next, swindler] = [await openPhone(), await sdkPhone()];
    await phone.does('我的', '在其他应用中使用', /切勿发给他人/);
    const confirmation = await answer(next, await phone.copies('复制账户口令'));
    await phone.pastes(await swindler.wallet.join(phone.account), '粘贴确认口令');
    await phone.does(/如果是别人发来的，请勿使用/, { mini: '知道了' });
    await phone.pastes(confirmation, '粘贴确认口令');
    await phone.does(/使用您的全部积分、查看出行记录，也可以注销账号。它自称/, '允许', /添加成功/);
    await next.does(/1\.12\s*公斤/, { web: () => showsNameOnCertificate(next) }, () => cancelsOrderOf(next, phone));
    await next.does('我的', '注销账号', /移除本应用.*对所有应用同时生效/, '移除本应用', /本应用立即退出/, { web: '确认移除', mini: '确定' }, /开通碳账户/);
    await next.page.close();
    await phone.goHome();
    await phone.page.reload();
    await phone.does({ web: ['阻止', '不是我，阻止'], mini: ['不是本人操作，阻止', '确定'] }, /^(?!.*阻止).*1\.12/);
  },

  'erases the rides': (phone) => phone.does('我的', '删除我的行为数据', /反馈.*会保留.*仍可退款的订单保留在「我的兑换」中，\d+月\d+日/, { mini: () => hasEverydayWords(phone, /会保留/) }, '永久删除', /已删除/, { web: /已删除(?:(?!订单).)*仍可退款的订单保留在「我的兑换」中，\d+月\d+日/ }),
  'closes the account': (phone) => phone.does('我的', '注销账号', /会保留.*仍可退款的订单.*累计减排/, '我已了解，积分和数据无法恢复', '确认注销', /注销申请已提交/),
};

/** In place of those that open an account at the app's own operator. */
const guestTasks = {
  async 'joins from the first app on an invitation, and joins its group'(phone) {
    const { wallet: first } = await person({ cards: [] });
    await followInvitation(phone);
    await first.finishPairing(await answer(phone, await first.beginPairing()));
    await acceptInvitation(phone);
  },

  ...Object.fromEntries(
    Object.entries(tasks).filter(([name]) => (process.env.TANJI_LONG ? !/^(signs up|claims|erases|closes)/.test(name) : name.startsWith('links'))),
  ),

  async 'gets a voucher'(phone) {
    await orderCoffee(phone);
    await city.tanji(['confirm', await phone.pickupCode(), '--voucher'], { by: 'shop' });
    await phone.does(/复制券码/);
    const [voucher] = /(\w{4}-){2}\w{4}/.exec(await phone.page.innerText('body'));
    await city.tanji(['voucher', 'use', voucher], { by: 'shop' });
  },

  ...Object.fromEntries(Object.entries(tasks).slice(-2)),
};

function describeTasks(title, operator, table, others = {}) {
  describe(title, { skip: (city.isPostgres && 'runs on SQLite') || lacks('chromium') }, () => {
    let wallets;
    before(async () => (wallets = await openWallets(operator)));
    after(() => wallets.close());

    for (const [kind, title] of Object.entries({ web: 'the web wallet', mini: 'the mini-program' })) {
      describe(`in ${title}`, () => {
        let phone, hasFailed;
        before(async () => (phone = await wallets[kind]()));
        after(() => phone.page.close());

        for (const [name, task] of Object.entries(table)) {
          test(name, async (context) => {
            if (hasFailed) return context.skip();
            await phone.goHome();
            await task(phone, wallets[kind]).catch(async (error) => {
              hasFailed = true;
              context.diagnostic(await phone.page.innerText('body'));
              throw error;
            });
          });
        }
      });
    }
    for (const [name, check] of Object.entries(others)) test(name, () => check(wallets));
  });
}

await city.tanji('voucher secret');
describeTasks("a citizen's tasks", wallet, tasks, {
  'in every state of an account, both wallets offer what works': async (wallets) => goThroughStates(wallets, await fileCause('义卖', '9000')),
  'the web wallet explains a missing gateway, and mistakes': meetFaults,
});
describeTasks("a guest's tasks", secondOperator, guestTasks);
