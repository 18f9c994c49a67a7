// Home: warnings, the lifetime total with its verification, the street, waiting rides and one reward.
const { newestRide, shortfallText, windowGrams } = require('tanji-kit/app');
const { suspensionOf } = require('tanji-kit/service');
const { shareSavings } = require('../../canvas');
const { act, ask, common, commonData, refreshLater } = require('../../page');
const redeeming = require('../../redeeming');
const { callHotline, showSuspension } = require('../../suspension');
const { failureText, houseView, pickupView, recordsView, rewardView, rideView } = require('../../views');
const { massOf, massParts, monthOf, numberOf, say, titleOf, translate, zh } = require('../../words');

/** @import { Session } from '../../page' */

/** @param {import('tanji-kit/app').Overview} overview */
const isNewestPending = ({ months: [newest] }) => Boolean(newest && newest.state === 'pending');

/** @param {import('tanji-kit/app').Overview} overview */
const verificationText = ({ verification: { state, provenGrams, reason }, months: [newest] }) =>
  ({
    pending: newest && newest.state === 'verified'
      ? say(`✓ 其中 ${massOf(provenGrams)}已在本机验真，点按验真更早月份`, `✓ ${massOf(provenGrams)} of it checked on this phone. Tap to check older months`)
      : say('等待本机验真', 'Not checked on this phone yet'),
    verified: say('✓ 已在本机验真', '✓ Checked on this phone'),
    partial: say(`其中 ${massOf(provenGrams)}已在本机验真`, `${massOf(provenGrams)} of it checked on this phone`),
    failed: failureText(reason),
  })[state];

/** @param {import('tanji-kit/app').Year} finished */
function yearView({ year, grams, bestMonth }) {
  const month = monthOf(Number(bestMonth.slice(5)));
  return { title: say(`${year} 年度减排`, `Saved in ${year}`), best: say(`${month}减排最多`, `Best month: ${month}`), mass: massOf(grams) };
}

Page({
  ...common,
  ...redeeming,
  callHotline,
  data: { ...commonData, windowGrams, totalGrams: 0, unsent: /** @type {object[]} */ ([]) },

  explained: { points: '', texts: /** @type {import('tanji-kit/app').Bilingual[]} */ ([]) },

  onLoad() {
    if (!zh) ['Home', 'Rewards', 'Me'].forEach((text, index) => wx.setTabBarItem({ index, text }));
  },

  /** @param {Session} session */
  async load(session) {
    const { app, wallet } = session;
    // The gateway limits failed logins, so a new phone first asks the node whether its key is valid.
    if (!app.last()) await wallet.home();
    const overview = await app.opening();
    this.paint(session);
    if (overview.isGatewayLate) app.awaitGateway().then(() => this.paint(session), () => refreshLater(this));
    this.explain(session, overview.points);
    app.signPooling().catch(() => {}); // the next refresh tries again
    app.unread(overview).then((hasUnread) => this.setData({ hasUnread }));
    app.unsent().then((unsent) => this.setData({ unsent: unsent.map(recordsView) }));
    const [reward, rides] = await Promise.all([app.featured(), overview.obstacles.records ? { data: [] } : app.lastRides()]);
    const ride = newestRide(rides.data);
    this.rewards = reward ? [reward] : [];
    this.setData({ reward: reward && rewardView(reward), lastRide: ride ? rideView(ride) : null });
    if (isNewestPending(await app.verifyMonth())) refreshLater(this);
  },

  /**
   * Adds the cause of a shortfall and a coming rate. Offline, the general explanation stays.
   * @param {Session} session
   * @param {import('tanji-kit/app').Points[]} points
   */
  async explain({ app }, points) {
    const [shortfalls, coming] = await Promise.all([
      Promise.all(points.filter(({ shortfall }) => shortfall).map((each) => app.explainShortfall(each).catch(() => shortfallText(each)))),
      points[0] && app.comingRate(points[0].programme).catch(() => null),
    ]);
    this.explained = { points: JSON.stringify(points), texts: shortfalls };
    this.setData({ shortfalls: shortfalls.map(titleOf), coming: titleOf(coming) });
  },

  /** @param {Session} session */
  paint({ app, gateway, wallet }) {
    this.setData({ pickups: app.pickups().map(pickupView), isInvited: Boolean(wx.getStorageSync('invitation')) });
    const overview = app.last();
    if (!overview) return;
    const { street, verification, me } = overview;
    const [points] = overview.points;
    const next = massOf(street.nextWindowGrams);
    const shortfalls = this.explained.points === JSON.stringify(overview.points)
      ? this.explained.texts
      : overview.points.filter(({ shortfall }) => shortfall).map((each) => shortfallText(each));
    const isGuest = Boolean(gateway && gateway.isGuest());
    const isSuspended = overview.state === 'suspended';
    showSuspension(this, gateway, isSuspended ? suspensionOf(overview.home, me) : null);
    const warnings = overview.home.warnings.filter(({ kind }) => kind !== 'frozen' || !isSuspended);
    const ownKey = say(
      `如果账户是您的，请向登记机构出示身份证明和本机的密钥编号：${wallet.keyId}`,
      `If the account is yours, show the registrar your ID and the key of this phone: ${wallet.keyId}`,
    );
    const shown = {
      warnings: warnings.map(({ kind, text }) => ({
        kind,
        text: kind === 'disputed' ? `${titleOf(text)} ${ownKey}` : titleOf(text),
        canObject: !/frozen|closed|disputed/.test(kind),
      })),
      totalGrams: overview.totalGrams,
      total: massParts(overview.totalGrams),
      verification: { state: verification.state, text: verificationText(overview) },
      houses: street.houses.map(houseView),
      progress: say(`已点亮 ${street.lit} 扇窗，下一扇还差 ${next}`, `Windows lit: ${street.lit}; ${next} to the next`),
      points: numberOf(points ? points.available : 0),
      shortfalls: shortfalls.map(titleOf),
      givable: massParts(overview.givableGrams),
      month: massParts(overview.monthGrams),
      year: overview.finishedYear && yearView(overview.finishedYear),
      rank: overview.aheadOfPercent,
      place: titleOf(overview.place),
      checkIn: overview.checkIn && translate(overview.checkIn),
      isGatewayLate: overview.isGatewayLate,
      waiting: overview.waiting.map(recordsView),
      isRebinding: Boolean(me && me.rebinds_at),
      needsLogin: !isGuest && overview.loginsWanted.includes('wechat'),
      needsLoginAtHome: isGuest && overview.loginsWanted.length > 0,
      needsLinkCheck: overview.needsLinkCheck,
      lostCards: overview.lostCards.join(say('、', ', ')),
      needsPolicy: overview.needsPolicy,
      isClosureUnfinished: overview.isClosureUnfinished,
      isLinked: Boolean(me && me.links.some(({ ended }) => !ended)),
      needsCard: Boolean(me && !overview.obstacles.link && me.links.every(({ ended }) => ended)),
    };
    // A scroll-view can scroll only to a child that has been rendered.
    this.setData(shown, () => this.setData({ newestHouse: `house-${overview.today.slice(0, 7)}` }));
  },

  object() {
    const question = say(
      '如果是您自己换手机，或者被移除的手机已丢失、被盗，请不要阻止。确定阻止吗？',
      'Do not stop it if you are changing phones yourself, or if the phone that is removed was lost or stolen. Stop it?',
    );
    return act(this, async ({ wallet }) => (await ask(question)) && wallet.object());
  },

  addLogin() {
    return act(this, async ({ gateway }) => gateway && gateway.addLogin({ login: 'wechat', code: (await wx.login()).code }));
  },

  checkLinks() {
    return act(this, async ({ app }) => {
      await app.confirmLinks();
      await wx.switchTab({ url: '/pages/me/me' });
    });
  },

  checkIn() {
    return act(this, ({ app }) => app.checkIn());
  },

  verifyAll() {
    return act(this, ({ app }) => app.verify());
  },

  share() {
    return act(this, () => shareSavings(this.data.totalGrams));
  },
});
