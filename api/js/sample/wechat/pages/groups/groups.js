// Families, classes and companies that add up their savings. An invitation comes as the parameter `invitation` of a
// card in a chat, or as a QR code, which is the same as the web wallet's.
const { showCode } = require('../../canvas');
const { act, ask, common, commonData } = require('../../page');
const { addressOf } = require('../../sharing');
const { massOf, say } = require('../../words');

/** @import { Session, Tap } from '../../page' */
/** @typedef {import('tanji-kit').Me['groups'][0]} Group */

const kinds = [
  { kind: 'family', name: say('家庭', 'Family') },
  { kind: 'class', name: say('班级', 'Class') },
  { kind: 'company', name: say('单位', 'Company') },
];

/** @param {Group} group */
const queryOf = ({ invitation }) => `?invitation=${encodeURIComponent(invitation)}`;

Page({
  ...common,
  data: {
    ...commonData,
    kinds,
    groups: /** @type {Group[]} */ ([]),
    chosen: /** @type {Group | null} */ (null),
    invitation: '',
    name: '',
    kind: 'family',
    isAccepted: false,
  },

  onLoad({ invitation }) {
    this.setInvitation(invitation ? decodeURIComponent(invitation) : wx.getStorageSync('invitation'));
  },

  /** @param {string} invitation It is stored, so that it outlasts a sign-up. */
  setInvitation(invitation) {
    wx.setStorageSync('invitation', invitation);
    this.setData({ invitation, name: '', isAccepted: false });
  },

  /** @param {Session} session */
  async load({ gateway }) {
    const groups = gateway ? (await gateway.me()).groups : [];
    this.setData({ groups: groups.map((group) => ({ ...group, mass: group.grams === null ? say('暂无合计', 'No sum yet') : massOf(group.grams) })) });
  },

  toggleAccepted() {
    this.setData({ isAccepted: !this.data.isAccepted });
  },

  submit() {
    const { invitation, name, kind, isAccepted } = this.data;
    const wish = invitation ? { join_group: invitation } : { new_group: { name: name.trim(), kind } };
    return act(this, async ({ gateway }) => {
      if (gateway) await gateway.me({ ...wish, share_grams: isAccepted });
      this.setInvitation('');
    });
  },

  decline() {
    this.setInvitation('');
  },

  scan() {
    return act(this, async () => {
      const [, invitation] = /[?&]invitation=([^&]+)/.exec((await wx.scanCode({})).result) || [];
      if (!invitation) throw new Error(say('这不是小组的邀请二维码', 'This code is not an invitation to a group'));
      this.setInvitation(decodeURIComponent(invitation));
    });
  },

  /** @param {Tap} tap */
  choose({ currentTarget }) {
    const chosen = this.data.groups.find(({ id }) => id === currentTarget.dataset.group);
    if (chosen) this.setData({ sheet: 'group', chosen }, () => showCode('invitation', addressOf(`wallet/groups${queryOf(chosen)}`)));
  },

  onShareAppMessage() {
    const { chosen, sheet } = this.data;
    if (!chosen || !sheet) return { path: '/pages/home/home' };
    return { title: say(`邀请您加入「${chosen.name}」`, `Join ${chosen.name}`), path: `/pages/groups/groups${queryOf(chosen)}` };
  },

  leave() {
    const { chosen } = this.data;
    return act(this, async ({ gateway }) => {
      if (!gateway || !chosen || !(await ask(say(`退出「${chosen.name}」吗？`, `Leave ${chosen.name}?`)))) return;
      await gateway.me({ leave_group: chosen.id });
      this.setData({ sheet: '' });
    });
  },
});
