// For a phone that cannot use an account yet: sign-up, rebinding, recovery and its waiting time, or approval by another app.
const { appTexts } = require('tanji-kit/service');
const { forgetKey } = require('../../apps');
const { showCode } = require('../../canvas');
const { plainly } = require('../../elder');
const { act, ask, common, commonData, phoneCodeOf, refreshLater, stopFollowing, tell } = require('../../page');
const { cosignAtBackend, forgetSession, logIn, openSession } = require('../../session');
const { callHotline, showSuspension } = require('../../suspension');
const { houseView } = require('../../views');
const { say, timeOf, titleOf } = require('../../words');

/** @import { PhoneTap, Session, Tap } from '../../page' */

const pollMs = 3000;
const renewMs = 9 * 60000; // a new phone's code is valid for ten minutes
const illustration = [15, 19, 23, 26, 22, 17, 11].map((lit) => houseView({ month: '', lit, hollow: 0 }));

/**
 * Whether the node accepts this phone's key.
 * @param {Promise<unknown>} read
 */
const isGranted = (read) =>
  read.then(
    () => true,
    (refusal) => (refusal.code === 'grant_invalid' ? false : Promise.reject(refusal)),
  );

Page({
  ...common,
  callHotline,
  isPublic: true,
  renewAt: 0,
  data: {
    ...commonData,
    step: /** @type {'start' | 'form' | 'taken' | 'rebinding' | 'recover' | 'join' | 'confirm' | 'locked' | 'removed'} */ ('start'),
    isFromCounter: false,
    houses: illustration,
    keepCodes: titleOf(appTexts.keepCodes),
    removed: titleOf(appTexts.removed),
    recoveryFailed: titleOf(appTexts.recoveryFailed),
    policy: { digest: '', text: '' },
    needsPhone: false,
    canRecover: false,
    // The gateway reports a recovery only after the node's notice has reached it.
    isSubmitted: false,
    claim: '',
    age: '',
    isAccepted: false,
  },

  /** @param {Record<string, string | undefined>} query */
  onLoad({ step }) {
    if (step === 'join') this.setData({ step });
  },

  /** @param {Session} session */
  async load(session) {
    this.setData({ comingBack: plainly(titleOf(appTexts.comingBack)) });
    const { wallet, gateway, ticket } = session;
    this.setData({ hasGateway: Boolean(gateway) });
    if (!wallet.account() && /start|rebinding/.test(this.data.step) && wx.getStorageSync('rebinding')) await this.findAccount(session);
    if (!wallet.account() || this.data.step === 'recover') return;
    if (!(await isGranted(wallet.home()))) return this.data.step === 'form' ? undefined : this.showLocked(session);
    // The WeChat user may have another account than the one that this phone has joined.
    if (gateway && /locked|confirm|removed/.test(this.data.step)) await gateway.logOut();
    await wx.reLaunch({ url: ticket ? '/pages/link/link' : '/pages/home/home' });
  },

  /** @param {Session} session */
  async showLocked({ app, wallet, gateway }) {
    if (app.isClosed()) return void (await wx.reLaunch({ url: '/pages/close/close?closed=true' }));
    if (wallet.pairingAnswer()) {
      this.setData({ step: 'confirm' });
      return refreshLater(this, pollMs);
    }
    if (Date.now() >= this.renewAt) {
      // A key that has opened the account before has ended, and the ledger would refuse its code.
      const code = wallet.last() ? '' : await wallet.join(wallet.account());
      this.setData({ step: code ? 'locked' : 'removed' }, () => code && showCode('joining', code));
      if (gateway) {
        const { account, account_lost } = await logIn(gateway);
        if (account_lost && account === wallet.account()) return this.showForm(gateway, true);
        this.setData({ canRecover: account === wallet.account() });
      }
      this.renewAt = Date.now() + renewMs;
    }
    const recovery = gateway && this.data.canRecover ? (await gateway.me()).recovery : null;
    if (recovery) {
      this.setData({ isSubmitted: false });
      wx.setStorageSync('recovering', wallet.keyId);
    }
    // It may also have ended because it succeeded a moment ago.
    const hasEnded = !recovery && !this.data.isSubmitted && wx.getStorageSync('recovering') === wallet.keyId;
    this.setData({ hasFailed: hasEnded && !(await isGranted(wallet.home())) });
    this.setData({ recovery: recovery && { ...recovery, at: recovery.at && timeOf(recovery.at * 1000) } });
    refreshLater(this, pollMs);
  },

  /** For a phone whose account was closed elsewhere, or that should not join after all. */
  restart() {
    return this.startAgain('/pages/home/home');
  },

  renewKey() {
    return act(this, async ({ wallet }) => {
      if (!(await ask(plainly(titleOf(appTexts.renewing)))) || (await isGranted(wallet.home()))) return;
      stopFollowing();
      forgetSession();
      await (await openSession()).wallet.join(wallet.account());
      this.renewAt = 0;
    });
  },

  /** An ended key cannot join again, so a wallet that has had an account makes a new one. */
  async offerJoin() {
    if ((await openSession()).wallet.account()) await this.startAgain('/pages/welcome/welcome?step=join');
    else await act(this, () => this.setData({ step: 'join' }));
  },

  /** @param {string} url */
  startAgain(url) {
    const question = say('本机的密钥和数据将被删除。确定吗？', 'This deletes the key and the data on this phone. Continue?');
    return act(this, async ({ wallet }) => {
      if (!(await ask(plainly(question))) || (await isGranted(wallet.home()))) return;
      await forgetKey(url);
    });
  },

  begin() {
    return act(this, async ({ wallet, gateway }) => {
      if (!gateway) return void (await wallet.create(cosignAtBackend));
      await this.showForm(gateway, false);
    });
  },

  /**
   * @param {import('tanji-kit').Gateway} gateway
   * @param {boolean} isLost The ledger has lost this user's account.
   */
  async showForm(gateway, isLost) {
    const { policy, phone = false } = await gateway.about();
    this.setData({ step: 'form', policy, needsPhone: phone, isAccepted: false, isLost });
  },

  toggleAccepted() {
    this.setData({ isAccepted: !this.data.isAccepted });
  },

  back() {
    wx.setStorageSync('rebinding', '');
    this.renewAt = 0;
    return act(this, () => this.setData({ step: 'start' }));
  },

  /** @param {PhoneTap} tap */
  signUp(tap) {
    return act(this, async (session) => {
      const code = this.data.needsPhone ? phoneCodeOf(tap) : undefined;
      if (!session.gateway || (await this.findAccount(session, code))) return;
      const claim = this.data.claim.trim();
      const acceptance = { policy: this.data.policy.digest, over_14: this.data.age === 'over' };
      try {
        await (claim ? session.gateway.claim(claim, acceptance) : session.gateway.signUp(acceptance));
      } catch (error) {
        const { problem = {} } = /** @type {{problem?: {code?: string, can_rebind?: boolean, from_counter?: boolean}}} */ (error);
        if (problem.code !== 'phone_taken') throw error;
        return this.setData({ step: 'taken', canRebind: Boolean(problem.can_rebind), isFromCounter: Boolean(problem.from_counter) });
      }
      await wx.reLaunch({ url: claim && !session.ticket ? '/pages/home/home' : '/pages/link/link' });
    });
  },

  signUpWithOwnNumber() {
    return act(this, async ({ gateway }) => {
      if (!gateway) return;
      await gateway.signUp({ policy: this.data.policy.digest, over_14: this.data.age === 'over', no_counter_account: true });
      await wx.reLaunch({ url: '/pages/link/link' });
    });
  },

  askRebinding() {
    return act(this, async ({ gateway }) => gateway && this.showRebinding(await gateway.askRebinding()));
  },

  /** @param {NonNullable<import('tanji-kit').Login['rebinding']>} rebinding */
  showRebinding(rebinding) {
    wx.setStorageSync('rebinding', 'asked');
    this.setData({ step: 'rebinding', rebinding: { ...rebinding, at: rebinding.at && timeOf(rebinding.at * 1000) } });
  },

  signIn() {
    return act(this, async (session) => {
      if (!(await this.findAccount(session))) await tell(say('该微信号还没有开通碳账户', 'This WeChat user has no carbon account yet'));
    });
  },

  /**
   * Whether the WeChat user has an account, or has asked for one. It needs no recovery if this phone opened it and
   * missed the response.
   * @param {Session} session
   * @param {string} [phoneCode] Only for a sign-up, which an earlier request does not stop.
   */
  async findAccount({ wallet, gateway }, phoneCode) {
    if (!gateway) return false;
    const { code } = await wx.login();
    const { account, account_lost, rebinding } = await gateway.login({ login: 'wechat', code, ...(phoneCode && { phone_code: phoneCode }) });
    if (account_lost) return false;
    if (!account && rebinding && rebinding.state !== 'done' && !phoneCode) {
      this.showRebinding(rebinding);
      return true;
    }
    if (account && !(await isGranted(wallet.adopt(account)))) {
      showSuspension(this, gateway, (await gateway.me()).suspension);
      this.setData({ step: 'recover', isRebound: Boolean(rebinding && rebinding.state === 'done' && wx.getStorageSync('rebinding')) });
    }
    return Boolean(account);
  },

  /** @param {Tap} tap */
  recover({ currentTarget }) {
    const lost = Boolean(currentTarget.dataset.lost);
    const question = say(
      '账户将立即冻结，找回完成前无法使用积分和减排量。确定吗？',
      'This freezes the account now: nobody can spend from it until it is recovered. Continue?',
    );
    return act(this, async ({ gateway }) => {
      if (!gateway || (lost && !(await ask(question)))) return;
      await logIn(gateway); // a recovery needs a recent login
      await gateway.recover({ lost });
      wx.setStorageSync('rebinding', '');
      this.renewAt = 0;
      this.setData({ step: 'locked', isSubmitted: true });
    });
  },

  pasteCode() {
    return act(this, async ({ wallet }) => wallet.answerPairing((await wx.getClipboardData()).data));
  },

  copyCode() {
    return act(this, async ({ wallet }) => {
      const data = wallet.pairingAnswer();
      if (data) await wx.setClipboardData({ data });
    });
  },

  join() {
    return act(this, async ({ wallet }) => {
      // The web wallet shows the number at the end of an address.
      const [, , account] = /(^|\/wallet\/join\/)([0-9a-f]{32})$/.exec((await wx.scanCode({})).result) || [];
      if (!account) {
        throw new Error(say('请扫描原手机「我的 › 登录设备」中的二维码', 'Scan the code under Me › Devices on your other phone'));
      }
      await wallet.join(account);
      this.renewAt = 0;
      this.setData({ step: 'locked' });
    });
  },
});
