// The account's recent activity: one line for each batch of rides, bonus, purchase or certificate, with all that it changed.
const { balanceNote, bonusText } = require('tanji-kit/app');
const { common, commonData } = require('../../page');
const { massOf, numberOf, say, timeOf, titleOf } = require('../../words');

/** @import { Contract } from 'tanji-kit' */

/**
 * `+420 克`, or `−200 绿色积分`. The names of credits have colons, those of points have none.
 * @param {Contract.HistoryLine} line
 * @param {Contract.Home['points']} points
 */
function changeOf({ unit, amount }, points) {
  const programme = points.find((each) => each.programme === unit);
  const size = amount.replace('-', '');
  const shown = unit.includes(':') ? massOf(Number(size)) : `${numberOf(size)} ${titleOf(programme && programme.title)}`;
  return (size === amount ? '+' : '−') + shown;
}

Page({
  ...common,
  data: { ...commonData },

  /** @param {import('../../page').Session} session */
  async load({ app, wallet }) {
    const [{ data }, { points }] = await Promise.all([app.history(), wallet.home()]);
    const byLeaf = new Map();
    for (const line of data) {
      const { leaf_index: leaf, time, source } = line;
      if (!source || (line.amount === '0' && !source.grant)) continue; // a sale's points were deducted at its reservation
      const isBack = source.kind === 'offer' && line.amount[0] !== '-';
      const change = line.type === 'activity.revoke' ? say('（撤销）', ' (cancelled)') : say('（更正）', ' (corrected)');
      const title = titleOf(source.title) + (isBack ? say('（退回）', ' (returned)') : source.kind === 'correction' ? change : '');
      const notes = [source.grant && bonusText(source.grant), balanceNote(data.filter((each) => each.leaf_index === leaf))];
      const day = timeOf(time);
      const shown = byLeaf.get(leaf) || { leaf, title, day, notes: notes.map(titleOf).filter(Boolean), changes: [] };
      byLeaf.set(leaf, { ...shown, changes: line.amount === '0' ? shown.changes : [...shown.changes, changeOf(line, points)] });
    }
    this.setData({ lines: [...byLeaf.values()] });
  },
});
