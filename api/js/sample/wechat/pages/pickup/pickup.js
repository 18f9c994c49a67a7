// One redemption: its pickup code with a countdown, also offline, and then its outcome. It reports success only
// after the SDK has verified the sale's receipt.
const { showCode } = require('../../canvas');
const { plainly } = require('../../elder');
const { act, ask, common, commonData } = require('../../page');
const { pickupView } = require('../../views');
const { countdownOf, massOf, numberOf, say } = require('../../words');

/** @import { Session } from '../../page' */

const headlines = {
  reserved: say('请向店员出示', 'Show this to the staff'),
  sold: say('已核销，正在验真', 'Collected; checking the receipt'),
  certified: say('兑换成功', 'Redeemed'),
  failed: say('凭证验真未通过', 'The receipt failed its check'),
  refunded: say('商户已退还积分', 'The shop refunded this'),
  released: say('兑换已取消', 'Cancelled'),
  expired: say('兑换已过期', 'Expired'),
};

Page({
  ...common,
  redemption: '',
  programme: '',
  ticker: 0,
  isUnloaded: false,
  unwatch: /** @type {(() => void) | null} */ (null),
  data: { ...commonData, headline: headlines.reserved, state: 'reserved', voucher: '' },

  onLoad({ redemption = '' }) {
    this.redemption = redemption;
    this.setData({ redemption });
  },

  onUnload() {
    common.onUnload.call(this);
    this.isUnloaded = true;
    clearTimeout(this.ticker);
    if (this.unwatch) this.unwatch();
  },

  /** @param {Session} session */
  async load({ app, wallet, service }) {
    service.hasOffice().then((hasOffice) => this.setData({ hasOffice }));
    const [{ data }] = await Promise.all([wallet.orders(), app.overview()]);
    const order = data.find(({ redemption }) => redemption === this.redemption);
    this.setData({ hasVoucher: Boolean(order && order.voucher), voucher: (order && wallet.voucher(order)) || '' });
  },

  /** @param {Session} session */
  paint(session) {
    if (this.isUnloaded) return;
    const { app } = session;
    const pickup = app.pickups().find(({ redemption }) => redemption === this.redemption);
    this.setData({ hasCode: Boolean(pickup) });
    if (pickup) {
      this.setData({ pickup: pickupView(pickup), letters: pickup.code.replace(/.{4}/g, '$& ') }, () => showCode('code', pickup.code));
      if (!pickup.isAnswered) return;
      this.tick(session, pickup.until);
    }
    const { points = [], totalGrams = 0 } = { ...app.last() };
    const balance = points.find(({ programme }) => programme === this.programme);
    this.setData({ points: numberOf(balance ? balance.available : 0), total: massOf(totalGrams) });
    if (this.unwatch) return;
    this.unwatch = app.watchOrder(this.redemption, ({ state, redemption }) => {
      this.programme = redemption.programme;
      this.setData({ state, isOnLedger: true, headline: plainly(headlines[state]) }, () => this.paint(session));
    });
  },

  /**
   * The code stays visible at zero, because an offline phone's clock may be wrong.
   * @param {Session} session
   * @param {number} until
   */
  tick(session, until) {
    clearTimeout(this.ticker);
    if (this.data.state !== 'reserved') return;
    this.setData({ countdown: countdownOf(Math.max(0, until - session.wallet.now()) / 1000) });
    this.ticker = setTimeout(() => this.tick(session, until), 1000);
  },

  /** A new phone has to ask the shop for the code. */
  useVoucher() {
    const { voucher } = this.data;
    return act(this, ({ wallet }) => (voucher ? wx.setClipboardData({ data: voucher }) : wallet.askVoucher(this.redemption)));
  },

  cancel() {
    const question = say('取消这次兑换吗？', 'Cancel this redemption?');
    return act(this, async ({ wallet }) => (await ask(question)) && wallet.cancel(this.redemption));
  },
});
