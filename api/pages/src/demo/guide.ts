// The bar above a demo role's screens: the task while it waits, and afterwards where its effect shows.
import { pause } from '../node.js';
import { to } from '../route.js';
import { languageNow, say } from '../text.js';
import { type View, html, useEffect, useState } from '../view.js';
import { type Role, roleNames } from './roles.js';

interface Task {
  todo: string;
  effect: string;
  /** Behind `?demo=`. */
  effectAt: string;
}

const tasks = (): { [role in Role]: Task } => ({
  citizen: {
    todo: say(
      '开户、绑卡、乘车，再用新人礼换咖啡。',
      'Sign up, link a card, ride, and spend your bonus on a coffee.',
    ),
    effect: say('看地铁收到的行程', 'See the metro receive your ride'),
    effectAt: 'provider',
  },
  rider: {
    todo: say('为图书馆捐 500 克减排量。', 'Give 500 g of your savings to the library.'),
    effect: say('看公开的注销记录', 'See it in the public retirements'),
    effectAt: 'rider#/retirements',
  },
  two_apps: {
    todo: say(
      '按下方步骤，把老乘客的账户添加到第二个应用，再在那里兑换一份好礼。',
      "Follow the steps below to add a second app to the rider's account, and redeem a reward there.",
    ),
    effect: say('看这笔兑换出现在本应用', 'See that purchase in this app'),
    effectAt: 'rider#/wallet/history/all',
  },
  cashier: {
    todo: say(
      '老乘客来领咖啡了：请扫码并核销。',
      'The long-time rider has come for a coffee: scan the code, and confirm the sale.',
    ),
    effect: say('看老乘客的收支明细', "See the rider's history"),
    effectAt: 'rider#/wallet/history/all',
  },
  verifier: {
    todo: say(
      '打开三次骑行的批次，将合理的记录标为“无误”，保存工作底稿用作报告，然后签署。演示不提供报送方的文件。',
      "Open the batch of three rides, accept each plausible one, use the working papers as your report, and sign. The demo has no provider's files.",
    ),
    effect: say('看老乘客的积分到账', "See the rider's points arrive"),
    effectAt: 'rider',
  },
  clerk: {
    todo: say(
      '老乘客反映乘车没有积分：打开工单，致歉并补偿 1,000 积分。',
      'The long-time rider got no points for a day: open the case, and apologise with 1,000 points.',
    ),
    effect: say('看老乘客收到的消息', "See the rider's messages"),
    effectAt: 'rider#/wallet/messages',
  },
  provider: {
    todo: say(
      '闸机文件里有一个站名不符，两次行程未计入：请保存建议的别名。',
      'Two rides failed because the gate file misnames a station: save the suggested alias.',
    ),
    effect: say('看老乘客补到的行程', "See the rider's rides arrive"),
    effectAt: 'rider#/wallet/history',
  },
  finance: {
    todo: say(
      '商户发来了月度对账单：点“会签对方的关账文件”，核对金额后签署。',
      'The shop has sent its monthly statement: choose “Countersign closing files”, check the amount, and sign.',
    ),
    effect: say('看商户的待收款', 'See what the shop is owed'),
    effectAt: 'cashier#/shop/month',
  },
  official: {
    todo: say(
      '请阅读积分翻倍的提案，投出决定性的一票。',
      'Read the proposal to double the points, and cast the deciding vote.',
    ),
    effect: say('看老乘客收到的预告', "See it announced in the rider's wallet"),
    effectAt: 'rider',
  },
});

// The pages and the office share no style sheet.
const bar = {
  padding: '4px 12px',
  background: '#1a2a21',
  color: '#ffffff',
  fontSize: '0.88rem',
  textAlign: 'center',
};
const link = { color: '#ffc53d', display: 'inline-block', margin: '2px 8px' };
const scan = {
  ...link,
  color: '#1a2a21',
  background: '#ffc53d',
  minHeight: 0,
  padding: '2px 10px',
};

interface GuideProps {
  role: Role;
  /** The address of the node's first page. */
  node: string;
  /** The pickup code of the cashier's customer. */
  code?: string;
  /** The address of the second app. */
  app?: string;
  isDone: () => Promise<boolean>;
}

const checkEveryMs = 2_000;

/** Checks until the task is done. A check that fails, as after a logout, leaves it waiting. */
function useDone(isDone: GuideProps['isDone']): boolean {
  const [hasEnded, setEnded] = useState(false);
  useEffect(() => {
    const check = async (): Promise<void> => {
      while (document.hidden || !(await isDone().catch(() => false))) await pause(checkEveryMs);
      setEnded(true);
    };
    void check(); // the bar stays as long as the page
  }, []);
  return hasEnded;
}

function Guide({ role, node, code, app, isDone }: GuideProps): View {
  const hasEnded = useDone(isDone);
  const [, setClicks] = useState(0);
  useEffect(() => {
    const redraw = (): void => setClicks((n) => n + 1); // a click can change the language
    addEventListener('click', redraw);
    return () => removeEventListener('click', redraw);
  }, []);
  const { todo, effect, effectAt } = tasks()[role];
  return html`<aside
    class="noprint"
    style=${bar}
    data-role=${role}
    aria-label=${say('演示', 'Demo')}
  >
    <b>${roleNames()[role]}${say('：', ': ')}</b>
    ${hasEnded ? say('已完成。', 'Done.') : todo}
    ${!hasEnded && code && html`<button
      style=${scan}
      data-demo-scan
      onClick=${() => (location.hash = `${to('shop')}?code=${code}`)}
    >
      ${say('扫取货码', 'Scan the code')}
    </button>`}
    ${!hasEnded && role === 'rider' && html`<a
      style=${link}
      data-demo-give
      href=${to('wallet', 'give')}
    >
      ${say('去捐赠', 'Give now')}
    </a>`}
    ${!hasEnded && app && html`<a
      style=${link}
      data-second-app
      target="_blank"
      href="${app}/${to('wallet')}?lang=${languageNow()}"
    >
      ${say('打开第二个应用', 'Open the second app')}
    </a>`}
    ${hasEnded && html`<a style=${link} data-effect href="${node}?demo=${effectAt}">${effect}</a>`}
    <a style=${link} data-all-roles href=${node}>${say('换个角色', 'All roles')}</a>
  </aside>`;
}

// The bar comes last in the document, so that the page's skip link stays first.
const barOnTop = { display: 'flex', flexDirection: 'column-reverse' };

export const withGuide = (page: View, guide: GuideProps): View => html`<div style=${barOnTop}>
  <div>${page}</div>
  <${Guide} ...${guide} />
</div>`;
