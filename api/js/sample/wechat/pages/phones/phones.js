// The account's apps and phones: adds or removes one, or stops a stolen one. Also its phone number and its login.
const { appTexts } = require('tanji-kit/service');
const { approve, leaveApp } = require('../../apps');
const { showCode } = require('../../canvas');
const { act, ask, common, commonData, phoneCodeOf, tell } = require('../../page');
const { say, timeOf, titleOf } = require('../../words');

const claimant = say('申请找回账户的手机', 'The phone that asks for the account');

Page({
  ...common,
  leaveApp,
  data: { ...commonData },

  /** @param {import('../../page').Session} session */
  async load({ app, wallet, gateway }) {
    await wallet.home();
    const { state, obstacles } = app.standing();
    const isClaimed = state === 'recovering' || state === 'disputed';
    const phones = (await wallet.phones()).map(({ keyid, name, isThis, from, until }) => ({
      keyid,
      canStop: !isThis && !(isClaimed && !until),
      name: isThis ? say('本应用', 'This app') : name || (isClaimed && !until ? claimant : say('其他应用或手机', 'Another app or phone')),
      hint: until ? say(`${timeOf(until)} 停用`, `Ends ${timeOf(until)}`) : from ? say(`${timeOf(from)} 起`, `Since ${timeOf(from)}`) : '',
    }));
    const isShared = !obstacles.rekey && phones.some(({ canStop }) => canStop);
    const obstacle = titleOf(obstacles.freeze ? appTexts.whileFrozen : obstacles.rekey);
    this.setData({ phones, isShared, obstacle }, () => obstacle || showCode('account', wallet.account()));
    if (!gateway) return;
    const [about, { phone, rebinds_at, may_replace_login }] = await Promise.all([gateway.about(), gateway.me()]);
    this.setData({
      checksPhone: Boolean(about.phone),
      number: phone || '',
      rebindsAt: rebinds_at ? timeOf(rebinds_at * 1000) : '',
      mayReplaceLogin: Boolean(may_replace_login) && !gateway.isGuest(),
    });
  },

  /** @param {import('../../page').PhoneTap} tap */
  setPhone(tap) {
    return act(this, async ({ gateway }) => gateway && gateway.setPhone({ login: 'wechat', phone_code: phoneCodeOf(tap), code: (await wx.login()).code }));
  },

  replaceLogin() {
    const question = say('改用当前微信号登录此账户吗？原登录账号将不再可用。', 'Use this WeChat user for the account? Its earlier logins stop working.');
    return act(this, async ({ gateway }) => gateway && (await ask(question)) && gateway.replaceLogin({ login: 'wechat', code: (await wx.login()).code }));
  },

  cancelRebinding() {
    return act(this, async ({ gateway }) => {
      if (!gateway || !(await ask(say('取消换绑吗？如果是您本人申请的，请不要取消。', 'Cancel the change of login? Do not if you asked for it yourself.')))) return;
      if ((await gateway.cancelRebinding()).cancelled) await tell(say('已取消换绑，并已通知运营方为您解冻', 'It is cancelled. The operator was asked to end the freeze'));
    });
  },

  /**
   * Asks first, because only the operator can end a freeze.
   * @param {import('../../page').Tap} tap
   */
  stop({ currentTarget }) {
    return act(this, async ({ wallet }) => (await ask(titleOf(appTexts.stopping))) && wallet.stopPhone(currentTarget.dataset.phone));
  },

  /** @param {import('../../page').Tap} tap */
  remove({ currentTarget }) {
    return act(this, async ({ wallet }) => (await ask(titleOf(appTexts.removal))) && wallet.removePhone(currentTarget.dataset.phone));
  },

  add() {
    return act(this, async ({ wallet }) => {
      const { result } = await wx.scanCode({ onlyFromCamera: true }); // a picture in the album may come from anybody
      if (await approve(wallet.checkPhone(result))) await wallet.addPhone(result);
    });
  },
});
