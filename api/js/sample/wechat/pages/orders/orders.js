// The newest orders. Each opens its pickup code, voucher or outcome.
const { pointsOfOrder } = require('tanji-kit/app');
const { common, commonData } = require('../../page');
const { numberOf, timeOf, titleOf } = require('../../words');

Page({
  ...common,
  data: { ...commonData },

  /** @param {import('../../page').Session} session */
  async load({ wallet }) {
    const orders = (await wallet.orders()).data.map((order) => ({
      ...{ redemption: order.redemption, title: titleOf(order.title), points: numberOf(pointsOfOrder(order)) },
      detail: `${titleOf(order.merchant_name)} · ${timeOf(order.reserved_at)}`,
    }));
    this.setData({ orders });
  },
});
