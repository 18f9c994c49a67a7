// Verified rides and other records, by day.
const { joinDays } = require('tanji-kit/app');
const { common, commonData, readPages } = require('../../page');
const { rideView } = require('../../views');
const { dateOf, dayOf } = require('../../words');

Page({
  ...common,
  data: { ...commonData },

  /** @param {import('../../page').Session} session */
  async load({ app }) {
    const { data, next, pruned_until } = await readPages(app.rides, this.data.pages);
    this.setData({
      days: joinDays([], data).map(({ day, rides }) => ({ day: dayOf(day), rides: rides.map(rideView) })),
      hasMore: Boolean(next),
      prunedUntil: pruned_until && !next ? dateOf(pruned_until) : '',
    });
  },
});
