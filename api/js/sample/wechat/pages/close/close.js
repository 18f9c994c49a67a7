// Closes the account (注销账号), shows the waiting period, and clears the phone afterwards.
const { appTexts } = require('tanji-kit/service');
const { forgetKey, leaveApp } = require('../../apps');
const { plainly } = require('../../elder');
const { act, ask, common, commonData } = require('../../page');
const { clearFiles } = require('../../sharing');
const { effectView } = require('../../views');
const { timeOf, titleOf } = require('../../words');

Page({
  ...common,
  leaveApp,
  data: { ...commonData, isUnderstood: false, isClosed: false },

  /** @param {Record<string, string | undefined>} query */
  onLoad({ closed }) {
    this.setData({ isClosed: Boolean(closed) });
  },

  /** @param {import('../../page').Session} session */
  async load({ app, service }) {
    if (this.data.isClosed) return;
    const { effects, obstacle, isShared } = await service.explainClosure();
    const { closesAt, isClosureUnfinished } = await app.overview();
    this.setData({ effects: effects.map(effectView), isShared, obstacle: plainly(titleOf(obstacle)), closesAt: closesAt && timeOf(closesAt), isClosureUnfinished });
  },

  toggleUnderstood() {
    this.setData({ isUnderstood: !this.data.isUnderstood });
  },

  close() {
    return act(this, ({ app }) => app.closeAccount().then(clearFiles));
  },

  stay() {
    return act(this, async ({ app }) => {
      await app.keepAccount();
      await wx.switchTab({ url: '/pages/me/me' });
    });
  },

  forget() {
    return act(this, async ({ app, wallet }) => {
      // Any link can open this page, so only the node's refusal shows that the key is useless.
      const isRefused = await wallet.home().then(() => false, ({ code }) => code === 'grant_invalid');
      await (isRefused && app.isClosed() ? forgetKey() : wx.reLaunch({ url: '/pages/home/home' }));
    });
  },

  useAnother() {
    return act(this, async () => (await ask(plainly(titleOf(appTexts.afterClosure)))) && forgetKey('/pages/welcome/welcome?step=join'));
  },
});
