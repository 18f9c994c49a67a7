// What an erasure and a closure do, in words, for a holder who has not decided yet.
import type { Bilingual, Scheme } from '../contract.js';
import { obstacleOf, rulesObstacle } from './closure.js';
import { type Context, sum } from './context.js';
import { dayText } from './points.js';
import { standingOf } from './standing.js';

export interface Effect {
  kind: 'points' | 'credits' | 'deleted' | 'kept' | 'when';
  title: Bilingual;
  text: Bilingual;
}

export interface Consequences {
  /** Why it is not possible now. */
  obstacle: Bilingual | null;
  effects: Effect[];
  /** Other apps or phones hold the account, and this one can leave it. Before a closure, offer `wallet.leave`. */
  isShared: boolean;
  /** The sentence of `effects` on orders that stay, and until when. Show it afterwards too. */
  keptOrders: Bilingual | null;
}

type Sentence = [zh: string, en: string];

const titles: Record<Effect['kind'], Bilingual> = {
  points: { zh: '积分', en: 'Points' },
  credits: { zh: '可捐减排量', en: 'Savings to give' },
  deleted: { zh: '将删除', en: 'Deleted' },
  kept: { zh: '会保留', en: 'Kept' },
  when: { zh: '何时生效', en: 'When' },
};

function effect(kind: Effect['kind'], ...all: (Sentence | false)[]): Effect {
  const sentences = all.filter((each) => each !== false);
  const text = {
    zh: sentences.map(([zh]) => zh).join(''),
    en: sentences.map(([, en]) => en).join(' '),
  };
  return { kind, title: titles[kind], text };
}

const grouped = (amount: number | string): string => `${amount}`.replace(/\B(?=(\d{3})+$)/g, ',');

const history: Sentence = [
  '出行、用电等记录，明细，已过退款期的订单，以及向客服提交的反馈（含未办结的）。',
  'Trips and other records, your activity list, orders past their refund period, and your requests for help, also open ones.',
];

function keptRecords(schemes: Scheme[]): Sentence {
  const days = Math.max(0, ...schemes.map((each) => each.correction_days));
  return [
    `账本保留每条记录的账户编号和克数至更正期满（目前为核证后 ${days} 天），此后只留克数。用于上限的计数保留到次年的报送期结束。`,
    `Each record keeps your account number and its grams until corrections close, at present ${days} days after verification. Then only the grams stay. Counters for caps stay until reporting for next year has closed.`,
  ];
}

/** The ledger keeps an account's refundable orders until the last of them is final. */
async function keptOrders({ wallet, dayOf, loadTimeZone }: Context): Promise<Sentence | false> {
  const [{ data }] = await Promise.all([wallet.orders(), loadTimeZone()]);
  const sold = data.filter(({ state }) => /^(confirmed|partly_refunded)$/.test(state)).reverse();
  const newestByOffer = new Map(sold.map(({ offer, redemption }) => [offer, redemption]));
  const ends = [...newestByOffer.values()].map(
    async (id) => (await wallet.redemption(id)).refund_until ?? 0,
  );
  const end = Math.max(0, ...(await Promise.all(ends)));
  const { zh, en } = dayText(dayOf(end));
  return (
    end > wallet.now() && [
      `仍可退款的订单保留在「我的兑换」中，${zh}之后删除。`,
      `Orders that can still be refunded stay under My orders, and go after ${en}.`,
    ]
  );
}

async function readFacts(context: Context) {
  const [home, schemes, oldRules, phones, orders] = await Promise.all([
    context.wallet.home(),
    context.list<Scheme>('/v1/schemes'),
    rulesObstacle(context),
    context.wallet.phones(),
    keptOrders(context),
  ]);
  const hasOthers = phones.some(({ isThis, until }) => !isThis && !until);
  return {
    ...{ home, schemes, oldRules, orders },
    isShared: hasOthers && !standingOf(home).obstacles.rekey,
    keptOrders: orders ? { zh: orders[0], en: orders[1] } : null,
  };
}

async function explainErasure(context: Context): Promise<Consequences> {
  const { home, schemes, oldRules, orders, ...shared } = await readFacts(context);
  const { me } = context.stored();
  const effects = [
    effect(
      'deleted',
      history,
      ['小街会从头再建。', 'Your street starts again.'],
      !!me?.groups.length && ['您也会退出所有小组。', 'You leave all groups.'],
    ),
    effect(
      'kept',
      ['积分、可捐减排量、待领取的礼品。', 'Points, savings to give and rewards to collect.'],
      me
        ? [
            '登录账号和手机号也会保留，注销账号时才删除。减排数据中，运营方只保留一个数：累计减排。',
            'Your login and phone number stay until you close the account. Of your savings, the operator keeps one number: your total.',
          ]
        : ['累计减排将重新计算。', 'Your total starts again.'],
      orders,
      keptRecords(schemes),
    ),
    effect(
      'when',
      ['本机立即删除，各单位 7 天内删除。', 'Here at once, everywhere within 7 days.'],
      shared.isShared && [
        '您的其他应用下次打开时，才会清除其中保存的最近行程。',
        'Your other apps keep their last trips until you open them.',
      ],
      !!home.waiting?.length && [
        '待核证的行程，核证后删除；其积分的入账记录保留到下次删除。',
        'Waiting trips go after verification. The entry of their points stays until you erase again.',
      ],
    ),
  ];
  return {
    ...shared,
    effects,
    obstacle: oldRules || standingOf(home).obstacles.erase || null,
  };
}

async function explainClosure(context: Context): Promise<Consequences> {
  const { home, schemes, oldRules, orders, ...shared } = await readFacts(context);
  const points = sum(
    home.points.map(({ available, pending, held }) => sum([available, pending, held].map(Number))),
  );
  const grams = grouped(home.grams);
  const days = Math.max(1, ...schemes.map((each) => each.recovery_days));
  const hasGateway = context.gateway !== null;
  const effects = [
    effect(
      'points',
      shared.isShared && [
        '注销和积分作废对所有应用同时生效。',
        'The closure and the loss of points apply to all your apps at once.',
      ],
      points > 0 && [
        `${grouped(points)} 积分立即作废，建议先兑换。`,
        `You lose ${grouped(points)} points at once, so spend them first.`,
      ],
      home.holds.length > 0 && ['待领取的订单将取消。', 'Uncollected orders are cancelled.'],
      ['尚未到账的记录不再获得积分。', 'Records that are not yet credited earn nothing.'],
    ),
    effect(
      'credits',
      grams !== '0' && [
        `${grams} 克将匿名注销，任何人都不能再使用；克数会公开。您也可以先在标准版中捐出。`,
        `${grams} g are retired without your name, and the amounts are public. You can give them first, in Standard mode.`,
      ],
      grams !== '0' &&
        !!context.stored().pooling && [
          '尚未归集的部分不再获得归集权益。',
          'What has not been pooled yet earns no pooling reward.',
        ],
    ),
    effect(
      'deleted',
      history,
      hasGateway && [
        '所有绑定立即解除；登录账号和手机号在等待期满后删除。',
        'All links end at once. Your login and phone number are deleted after the waiting period.',
      ],
    ),
    effect(
      'kept',
      orders,
      hasGateway && ['累计减排保留到账号注销。', 'Your total stays until the account closes.'],
      keptRecords(schemes),
      hasGateway && [
        '授权记录（含卡号尾号）保存三年。同一手机号在一段时间内不能重新开户。',
        "Consents, with your cards' last digits, stay for three years. For some time, your number cannot open a new account.",
      ],
    ),
    effect('when', [
      `等待 ${days} 天后账号注销。期间可以撤销，但积分、减排量、记录和绑定不会恢复。`,
      `The account closes after ${days === 1 ? 'one day' : `${days} days`}. Until then you can cancel, but points, savings, records and links do not return.`,
    ]),
  ];
  const obstacle = oldRules || obstacleOf(home);
  return { effects: effects.filter(({ text }) => text.en), ...shared, obstacle };
}

export const leavingCalls = (context: Context) => ({
  /** What to show before `app.erase`. */
  explainErasure: () => explainErasure(context),
  /** What to show before `app.closeAccount`. */
  explainClosure: () => explainClosure(context),
});
