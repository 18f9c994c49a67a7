// What each action saves, by the published methodologies. Visitors can open it.
const { common, commonData } = require('../../page');
const { addressOf } = require('../../sharing');
const { titleOf } = require('../../words');

Page({
  ...common,
  isPublic: true,
  data: { ...commonData },

  /** @param {import('../../page').Session} session */
  async load({ service }) {
    const actions = (await service.actions()).map(({ methodology, title, saving, notes }) => ({
      title: titleOf(title),
      saving: titleOf(saving),
      notes: notes.map(titleOf).join(' · '),
      url: addressOf(`methodologies/${methodology}`),
    }));
    this.setData({ actions });
  },
});
