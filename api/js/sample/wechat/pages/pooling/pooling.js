// The standing consent to pooling: what the user gives up and gets. Home signs each month's assignments.
const { poolingStopPending, poolingTerms } = require('tanji-kit/service');
const { act, common, commonData, tell } = require('../../page');
const { dateOf, massOf, titleOf, translate } = require('../../words');

Page({
  ...common,
  data: { ...commonData, offer: /** @type {import('tanji-kit/app').PoolingOffer | null} */ (null) },

  /** @param {import('../../page').Session} session */
  async load({ app, wallet }) {
    const [{ offer, since, signsHere, waitingGrams, pooledGrams }, { grams }] = await Promise.all([app.pooling(), wallet.home()]);
    const terms = offer ? poolingTerms(offer, titleOf(await app.memberName(offer.to)), massOf(Number(grams))) : [];
    this.setData({
      ...{ offer, signsHere, pooledGrams },
      terms: translate(terms),
      since: since ? dateOf(since * 1000) : '',
      waiting: massOf(waitingGrams),
      pooled: massOf(pooledGrams),
      canStop: Boolean(since || waitingGrams),
    });
  },

  start() {
    const { offer } = this.data;
    return act(this, ({ app }) => offer && app.startPooling(offer));
  },

  stop() {
    return act(this, ({ app }) =>
      app.stopPooling().catch((refusal) => (refusal.code === 'account_frozen' ? Promise.reject(refusal) : tell(titleOf(poolingStopPending)))),
    );
  },
});
