// The linked cards, and the links to the other pages.
const { plainly } = require('../../elder');
const { act, ask, common, commonData } = require('../../page');
const { say, titleOf } = require('../../words');

Page({
  ...common,
  data: { ...commonData },

  /** @param {import('../../page').Session} session */
  async load({ app, gateway, service }) {
    if (!gateway) return;
    this.setData({ hasGateway: true });
    service.hasOffice().then((hasOffice) => this.setData({ hasOffice }));
    const { links } = await gateway.me();
    const cards = links
      .filter(({ ended, reason }) => !ended || !/^(user|renewed)$/.test(reason || ''))
      .map(async (link) => ({ ...link, name: titleOf(await app.memberName(link.provider)) }));
    this.setData({ cards: await Promise.all(cards) });
    const { offer, since, waitingGrams } = await app.pooling();
    this.setData({ hasPooling: Boolean(offer || since || waitingGrams) });
  },

  /** @param {import('../../page').Tap} tap */
  unlink({ currentTarget }) {
    const question = say(
      '解绑后停止同步，尚未报送的记录将被删除，已有积分保留。确定解绑吗？',
      'Sharing stops, and records that were not sent yet are deleted. Your points stay. Unlink?',
    );
    const { link } = currentTarget.dataset;
    return act(this, async ({ gateway }) => {
      if (!gateway || !(await ask(plainly(question)))) return;
      await gateway.unlink(link).catch(async (refusal) => {
        if (refusal.code !== 'account_frozen') throw refusal;
        await gateway.unlinkByLogin(link, { login: 'wechat', code: (await wx.login()).code });
      });
    });
  },
});
