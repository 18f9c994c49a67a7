// One record with its arithmetic, settlement and proof. The parameters `batch` and `index` name it.
const { rideTexts } = require('tanji-kit/service');
const { plainly } = require('../../elder');
const { act, ask, common, commonData } = require('../../page');
const { shareFile } = require('../../sharing');
const { failureText, rideView } = require('../../views');
const { numberOf, timeOf, titleOf, translate } = require('../../words');

Page({
  ...common,
  data: { ...commonData },
  query: { batch: '', index: 0 },
  ride: /** @type {import('tanji-kit/app').RideDetail | null} */ (null),

  onLoad({ batch = '', index }) {
    this.query = { batch, index: Number(index) };
  },

  /** @param {import('../../page').Session} session */
  async load({ app }) {
    this.ride = await app.ride(this.query.batch, this.query.index);
    const { arithmetic, canDispute, proof } = this.ride;
    const texts = rideTexts(this.ride);
    const steps = texts.steps.map((step) => ({ ...step, time: step.time ? timeOf(step.time) : '' }));
    this.setData({
      canDispute,
      ride: rideView(this.ride),
      texts: translate({ ...texts, steps, cap: plainly(titleOf(texts.cap)) }),
      arithmetic: arithmetic && { ...arithmetic, grams: arithmetic.grams.toFixed(1).replace(/\d+/, numberOf) },
      failure: proof && !proof.ok ? failureText(proof.reason) : '',
    });
  },

  saveProof() {
    const { ride } = this;
    return ride && ride.proof && shareFile(`trip-${ride.day}-${ride.index}`, 'json', ride.proof.file);
  },

  dispute() {
    return act(this, async ({ app }) => {
      if (!this.ride || !(await ask(titleOf(rideTexts(this.ride).dispute.text)))) return;
      await app.dispute(this.ride);
      this.setData({ disputedAt: titleOf(this.ride.providerName) });
    });
  },
});
