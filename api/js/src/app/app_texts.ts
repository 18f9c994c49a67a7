// What a holder reads before adding an app to the account or removing one, so that all wallets say the same.
import type { Bilingual } from '../contract.js';
import { type Paragraph, both } from './texts.js';

export const appsMax = 3;

export const appTexts = {
  removed: { zh: '这部手机已无法使用该账户', en: 'This phone no longer opens the account' },
  comingBack: {
    zh: '它可能已被移除，或账户已在别处找回。重新连接会更换本机密钥，之后可由另一部手机授权，或验证身份找回。',
    en: 'It may have been removed, or the account was recovered elsewhere. Connecting it again replaces its key. Then approve it on another phone, or recover the account.',
  },
  renewing: {
    zh: '本机的旧密钥将被删除。如果账户只在这部手机上使用，也没有在别处找回，请先联系客服。',
    en: 'This deletes the old key on this phone. If no other phone has the account, and nobody has recovered it, ask customer service first.',
  },
  keepCodes: both(
    '口令只在您自己的应用之间粘贴，切勿发给他人。任何人向您索要或发来口令，都是诈骗。',
    'These codes only go between your own apps, never to another person. Anybody who asks for one, or sends you one, is a fraudster.',
  ),
  full: both(
    '一个账户最多可在 3 个应用或设备中使用。请先移除一个，等待期结束后再添加。',
    'An account works in at most three apps or phones. Remove one, and add the next after the waiting period.',
  ),
  removal: both(
    '等待期过后，它不能再使用账户，账户和积分保留。在此之前可以反悔，但不能增减其他应用、删除数据或注销账号。',
    'It stops working after the waiting period. Your account and points stay. Until then you can change your mind, but not add or remove other apps, delete data or close the account.',
  ),
  stopping: both(
    '账户会马上冻结，那部手机随后停用（持有者可以阻止）。冻结期间您也不能使用积分和减排量，新的积分仍会到账。找回账户或经钱包运营方核实后，才会解冻。',
    'Your account is frozen at once, and that phone is removed later, unless the person who has it objects. New points still arrive, but nobody can spend them. The freeze lasts until you recover the account, or the operator of the wallet lifts it.',
  ),
  whileFrozen: both(
    '冻结或封禁期间不能增减设备。如因手机被盗而冻结，窃贼可能阻止移除，请另用一部未登录的手机或浏览器找回账户。',
    'A frozen or suspended account cannot add or remove devices. If it is frozen because a phone was stolen, ' +
      'also recover it on a phone or browser that is not signed in, because the thief can cancel a removal.',
  ),
  recoveryFailed: both(
    '账户没有转到这部手机。再次申请前，请携带身份证明联系运营方',
    'The account did not move to this phone. Before you try again, contact the operator with proof of your identity',
  ),
  leaving: both(
    '本应用立即退出，账户、积分和绑定在其他应用中照常使用，请先确认那里还能打开。在本应用下单的取货码和券码不会转过去。等待期结束前，不能增减应用、删除数据或注销账号。开户时的登录账号仍可查看、冻结和找回账户。',
    'This app signs out at once. Your account, points and cards stay in your other apps, so check that one still opens. Pickup codes and vouchers ordered here do not move. During the waiting period you cannot add or remove apps, delete data or close the account. The login that opened the account can still read, freeze and recover it.',
  ),
  oneAccount: both(
    '一个应用只能使用一个账户，两个账户不能合并。要改用原有账户，请先用完这里的积分并注销本账户，再选择「改用其他账户」，然后重新绑卡。',
    'An app holds one account, and two cannot be merged. To use your other one here, spend these points and close this account. Then choose “Use another account”, and link its cards again.',
  ),
  afterClosure: both(
    '本机的密钥将被删除，此后不能在这里撤销注销。',
    'This deletes the key on this phone, so you can no longer cancel the closure here.',
  ),
};

/** The approval of a new app. `name` is what `checkPairing` or `checkPhone` returned. */
export const approvalText = (name: string): Paragraph => ({
  title: both('允许新应用使用您的账户？', 'Let the new app use your account?'),
  text: joined(
    both(
      '它将可以使用您的全部积分、查看出行记录，也可以注销账号。',
      'It can spend all your points, see your rides, and close the account.',
    ),
    name
      ? both(`它自称“${name}”，名称无法核实。`, `It calls itself “${name}”, which is only a claim.`)
      : both('它没有提供名称。', 'It gives no name.'),
    both(
      '只允许您本人刚刚操作的应用。如果此码来自他人，请取消。',
      'Allow only an app that you have just opened yourself. If the code came from another person, cancel.',
    ),
  ),
});

const joined = (...sentences: Bilingual[]): Bilingual =>
  both(sentences.map(({ zh }) => zh).join(''), sentences.map(({ en }) => en).join(' '));
