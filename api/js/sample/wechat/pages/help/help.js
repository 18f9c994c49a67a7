// Help: why a day has no points, the form for a case, and the support code. The parameter `order` opens the form for
// that order; `provider` and `day` choose what to explain.
const { caseTitles, textLengthMax } = require('tanji-kit/service');
const { plainly } = require('../../elder');
const { act, common, commonData } = require('../../page');
const { dayOf, timeOf, titleOf, zh } = require('../../words');

/** @import { Session, Tap } from '../../page' */
/** @typedef {import('tanji-kit/service').Complaint['kind']} Kind */

/** @type {{[form: string]: Kind[]}} */
const forms = { day: ['no_points', 'wrong_points', 'not_mine'], order: ['no_goods', 'code_invalid'], other: ['other'] };

Page({
  ...common,
  data: { ...commonData, textLengthMax, link: '', day: '', kind: '', text: '', hotline: '' },
  query: { order: '', provider: '' },

  onLoad({ order = '', provider = '', day = '' }) {
    this.query = { order, provider };
    this.setData({ day });
    if (order) this.showForm('order');
  },

  /** @param {Session} session */
  async load({ service }) {
    const { links, days, hotline } = await service.help();
    const first = links.find(({ provider }) => provider === this.query.provider) || links[0];
    const link = this.data.link || (first ? first.id : '');
    const day = this.data.day || (days[1] ? days[1].day : '');
    // A message can ask about a day that the provider no longer explains.
    if (!days.some((each) => each.day === day)) days.push({ day, name: { zh: dayOf(day), en: dayOf(day) } });
    this.setData({
      ...{ link, day, hotline: hotline || '' },
      links: links.map(({ id, name }) => ({ id, name: titleOf(name) })),
      days: days.map((each) => ({ day: each.day, name: titleOf(each.name) })),
    });
    if (!link) return;
    const explain = await service.explainDays(link);
    if (link !== this.data.link) return;
    const outcomes = explain(this.data.day, zh ? 'zh' : 'en');
    this.setData({ outcomes: outcomes.map((each) => ({ ...each, title: plainly(each.title), text: plainly(each.text) })) });
  },

  /**
   * Takes `data-day` or `data-link`.
   * @param {Tap} tap
   */
  choose({ currentTarget }) {
    return act(this, () => this.setData({ ...currentTarget.dataset, outcomes: null, sheet: '' }));
  },

  /** @param {string} form */
  showForm(form) {
    const kinds = (forms[form] || []).map((kind) => ({ kind, title: titleOf(caseTitles[kind]) }));
    this.setData({ sheet: form, kinds, kind: kinds[0] ? kinds[0].kind : '' });
  },

  /** @param {Tap} tap */
  openForm({ currentTarget }) {
    this.showForm(currentTarget.dataset.form);
  },

  send() {
    const { sheet, link, day, kind, text } = this.data;
    const about = { day: { link, day }, order: { order: this.query.order } }[sheet];
    return act(this, async ({ service }) => {
      await service.complain({ ...about, kind: /** @type {Kind} */ (kind), text });
      this.setData({ sheet: '', text: '' });
      await wx.navigateTo({ url: '/pages/cases/cases' });
    });
  },

  makeCode() {
    return act(this, async ({ service }) => {
      const { code, until } = await service.supportCode();
      this.setData({ code, until: timeOf(until) });
    });
  },

  call() {
    return act(this, () => wx.makePhoneCall({ phoneNumber: this.data.hotline }));
  },
});
