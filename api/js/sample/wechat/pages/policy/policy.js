// The operator's privacy policy. After a change, the holder accepts it or closes the account.
const { act, common, commonData } = require('../../page');

Page({
  ...common,
  data: { ...commonData, policy: { digest: '', text: '' } },

  /** @param {import('../../page').Session} session */
  async load({ app, gateway }) {
    if (!gateway) return;
    const [{ policy }, { needsPolicy }] = await Promise.all([gateway.about(), app.overview()]);
    this.setData({ policy, needsPolicy });
  },

  accept() {
    return act(this, async ({ gateway }) => {
      if (gateway) await gateway.me({ policy: this.data.policy.digest });
      await wx.switchTab({ url: '/pages/home/home' });
    });
  },
});
