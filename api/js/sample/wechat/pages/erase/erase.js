// Deletes the holder's activity data. The account stays.
const { plainly } = require('../../elder');
const { act, common, commonData } = require('../../page');
const { clearFiles } = require('../../sharing');
const { effectView } = require('../../views');
const { timeOf, titleOf } = require('../../words');

Page({
  ...common,
  data: { ...commonData },

  /** @param {import('../../page').Session} session */
  async load({ service }) {
    const { effects, obstacle } = await service.explainErasure();
    this.setData({ effects: effects.map(effectView), obstacle: plainly(titleOf(obstacle)) });
  },

  erase() {
    return act(this, async ({ app }) => {
      this.setData({ deadline: timeOf(await app.erase()) });
      clearFiles();
    });
  },
});
