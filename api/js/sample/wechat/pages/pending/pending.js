// When the points of records that await verification come. The parameter `batch` names them.
const { plainly } = require('../../elder');
const { common, commonData } = require('../../page');
const { recordsView } = require('../../views');
const { dayOf, titleOf } = require('../../words');

/**
 * A title can begin with the provider's name, which has to stay.
 * @param {import('tanji-kit/service').Pending['steps'][0]} step
 */
const stepView = ({ icon, title, text }) => ({ icon, title: titleOf(title).replace(/\S+$/, plainly), text: plainly(titleOf(text)) });

Page({
  ...common,
  data: { ...commonData },
  batch: '',

  onLoad({ batch = '' }) {
    this.batch = batch;
  },

  /** @param {import('../../page').Session} session */
  async load({ app, service }) {
    const { isWaiting, headline, steps } = await service.pending(this.batch, dayOf);
    const { waiting = [] } = { ...app.last() };
    const records = isWaiting && waiting.find(({ batch }) => batch === this.batch);
    const pending = { headline: plainly(titleOf(headline)), steps: steps.map(stepView) };
    this.setData({ pending, records: records ? recordsView(records) : null });
  },
});
