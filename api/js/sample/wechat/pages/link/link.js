// Links a card. The provider's ticket arrives as a QR code or as this page's `ticket` parameter. The user confirms
// the card, and then signs the provider's consent text.
const { appTexts } = require('tanji-kit/service');
const { providers = [] } = require('../../config');
const { act, ask, common, commonData, tell } = require('../../page');
const { openSession } = require('../../session');
const { callHotline, showSuspension } = require('../../suspension');
const { dayOf, say, titleOf } = require('../../words');

/** @import { Session, Tap } from '../../page' */

Page({
  ...common,
  callHotline,
  data: { ...commonData, terms: /** @type {import('tanji-kit').LinkTerms | null} */ (null) },

  onLoad({ ticket }) {
    // onShow reports a session that fails to open.
    if (ticket) openSession().then((session) => (session.ticket = ticket), () => null);
  },

  /** @param {Session} session */
  async load(session) {
    // A ticket that arrives during the requests below belongs to the page that it opens.
    const { ticket } = session;
    const me = session.gateway ? await session.gateway.me() : null;
    showSuspension(this, session.gateway, me && me.suspension);
    this.setData({ walletNumber: ((me && me.wallet_number) || '').replace(/(....)(?=.)/g, '$1 ') });
    const named = providers.map(async (each) => ({ ...each, name: titleOf(await session.app.memberName(each.provider)) }));
    this.setData({ providers: await Promise.all(named) });
    if (session.ticket === ticket) session.ticket = '';
    if (ticket && !session.app.standing().obstacles.link && !(me && me.suspension)) await act(this, () => this.preview(session, ticket));
  },

  /** @param {Tap} tap */
  openProvider({ currentTarget }) {
    const { appId, path } = { ...providers[currentTarget.dataset.index] };
    return appId ? act(this, () => wx.navigateToMiniProgram({ appId, path })) : this.scan();
  },

  scan() {
    return act(this, async (session) => {
      // A code of this mini-program has its ticket in `path`.
      const { path, result } = await wx.scanCode({});
      await this.preview(session, `${result} ${path}`);
    });
  },

  /**
   * @param {Session} session
   * @param {string} text A ticket, or a link that contains one.
   */
  async preview({ app, gateway }, text) {
    const [ticket] = /[a-z0-9-]+\.[0-9a-f]{32}\b/.exec(text) || [];
    if (!gateway || !ticket) throw new Error(say('这不是绑卡二维码', 'This is not a code for linking a card'));
    const terms = await gateway.preview(ticket);
    const name = titleOf(await app.memberName(terms.provider));
    const firstDay = terms.resumes_from || terms.first_day;
    const mayJoin = Boolean(terms.moves) && !(await app.overview()).totalGrams;
    this.setData({ sheet: 'card', terms, name, mayJoin, isMeter: terms.kind === 'meter', firstDay: firstDay && dayOf(firstDay) });
  },

  useOtherAccount() {
    return act(this, async () => (await ask(titleOf(appTexts.oneAccount))) && wx.navigateTo({ url: '/pages/close/close' }));
  },

  confirmCard() {
    return act(this, () => this.setData({ sheet: 'consent' }));
  },

  consent() {
    return act(this, async ({ gateway }) => {
      if (!gateway || !this.data.terms) return;
      await gateway.consent(this.data.terms);
      this.setData({ sheet: '' });
      await tell(say('绑定成功，记录同步后会显示在首页', 'Linked. Your records appear on Home once they are sent'));
      await wx.switchTab({ url: '/pages/home/home' });
    });
  },
});
