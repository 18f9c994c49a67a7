// The total by month. Home verifies only the newest; a tap here verifies an older one.
const { monthText } = require('tanji-kit/service');
const { act, common, commonData, tell } = require('../../page');
const { failureText } = require('../../views');
const { massOf, monthOf, say, titleOf } = require('../../words');

/** @param {import('tanji-kit/app').MonthCheck} check */
function monthView(check) {
  const [year, name] = [check.month.slice(0, 4), monthOf(Number(check.month.slice(5)))];
  return { ...check, name: say(`${year}年${name}`, `${name} ${year}`), mass: massOf(check.grams), text: titleOf(monthText(check, massOf)) };
}

Page({
  ...common,
  data: { ...commonData },

  /** @param {import('../../page').Session} session */
  async load({ app }) {
    const { months, verification } = await app.overview();
    this.setData({ months: months.map(monthView), failure: verification.state === 'failed' ? failureText(verification.reason) : '' });
  },

  /** @param {import('../../page').Tap} tap */
  verify({ currentTarget }) {
    const { month } = currentTarget.dataset;
    return act(this, async ({ app }) => {
      const { months, verification } = await app.verifyMonth(month);
      const isPending = months.some((each) => each.month === month && each.state === 'pending');
      if (isPending && verification.state !== 'failed') await tell(say('暂时无法验真，请稍后重试。', 'It cannot be checked now. Try again later.'));
    });
  },
});
