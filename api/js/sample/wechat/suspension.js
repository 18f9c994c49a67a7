// What the holder of a suspended account sees, at home and in place of the recovery (parts/suspension.wxml).
const { suspensionText } = require('tanji-kit/service');
const { act } = require('./page');
const { dateOf, translate } = require('./words');

/** @import { Screen, Session } from './page' */

/**
 * @param {Screen} page
 * @param {Session['gateway']} gateway
 * @param {import('tanji-kit').Me['suspension']} suspension
 */
function showSuspension(page, gateway, suspension) {
  page.setData({ suspension: suspension ? translate(suspensionText(suspension.reason, dateOf(suspension.until * 1000))) : null });
  if (gateway && suspension) gateway.about().then(({ hotline }) => page.setData({ hotline: hotline || '' }), () => {});
}

/**
 * @this {Screen}
 * @param {import('./page').Tap} tap
 */
function callHotline(tap) {
  return act(this, () => wx.makePhoneCall({ phoneNumber: tap.currentTarget.dataset.number }));
}

module.exports = { callHotline, showSuspension };
