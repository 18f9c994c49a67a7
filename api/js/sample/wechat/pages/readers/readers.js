// Which members, and which of the operator's staff, have read the account's data.
const { groupMemberReads, readsCaveat } = require('tanji-kit/service');
const { plainly } = require('../../elder');
const { common, commonData, readPages } = require('../../page');
const { dateOf, timeOf, titleOf, translate } = require('../../words');

/** @import { Session } from '../../page' */

/** Many of them become one line. */
const readsAtOnce = 200;

Page({
  ...common,
  data: { ...commonData },

  /** @param {Session} session */
  async load(session) {
    const cursors = await Promise.all([this.loadMembers(session), this.loadStaff(session)]);
    this.setData({ hasMore: cursors.some(Boolean) });
  },

  /** @param {Session} session */
  async loadMembers({ app, wallet }) {
    const reads = await readPages((/** @type {{before: string}} */ where) => wallet.reads({ ...where, limit: readsAtOnce }), this.data.pages);
    const names = new Map();
    for (const member of [...reads.missing, ...reads.data.map(({ token_by }) => token_by)]) {
      if (member && !names.has(member)) names.set(member, titleOf(await app.memberName(member)));
    }
    const naming = { day: dateOf, member: names.get.bind(names) };
    const members = groupMemberReads(reads.data, naming).map(({ newest, task, ...texts }) => ({ ...texts, task: plainly(titleOf(task)), day: dateOf(newest.time) }));
    this.setData({ members: translate(members), caveat: titleOf(readsCaveat(reads, naming)) });
    return reads.next;
  },

  /** @param {Session} session */
  async loadStaff({ service }) {
    if (!(await service.hasOffice())) return null;
    const { data, next } = await readPages(service.staffReads, this.data.pages);
    this.setData({ staff: service.groupReads(data).map(({ time, title, text }) => translate({ time: timeOf(time), title, text })) });
    return next;
  },
});
