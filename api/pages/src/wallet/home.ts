// Home: the lifetime total with its street, the balances, trips awaiting verification, and one reward.
// Only the total carries a tick, which names the part that the SDK has verified on this phone.
import { type Overview, type Waiting, newestRide, windowGrams } from '../../../js/src/app.js';
import { inChinese } from '../../../js/src/proof/chinese.js';
import { windowNote } from '../../../js/src/windows.js';
import { recall } from '../memory.js';
import { type IconName, icon, iconFor, picture, pictureFor } from '../parts/icons.js';
import { useOffline } from '../parts/marks.js';
import { told } from '../parts/work.js';
import { to } from '../route.js';
import { count, mass, massText, say, time, titleOf } from '../text.js';
import { type View, html, useAnswer, useEffect, useLast, useState } from '../view.js';
import { Daily } from './daily.js';
import { DemoRide, isDemoCity } from './demo.js';
import { notEarning, useEarning } from './earning.js';
import { ElderSwitch, isElder, sayPlainly } from './elder.js';
import { Row, Screen, Sheet, brand, disc, figure, head, meter, more, ticked } from './layout.js';
import { obstacleTo } from './obstacle.js';
import { canExpire } from './persistence.js';
import { ComingRate, NewestBonus, Shortfalls } from './points.js';
import { Drawing, streetOf } from './scenes.js';
import { type Shown, isKept } from './session.js';
import {
  dayName,
  gramsText,
  isMeterDay,
  modeName,
  parts,
  pointsText,
  signedGrams,
  windowsLit,
} from './words.js';

export const failedProof = (reason: string | null | undefined): View => html`<span
  class="fault"
  role="alert"
>
  ${say(`验真未通过：${inChinese(reason ?? '')}`, `Verification failed: ${reason ?? ''}`)}
</span>`;

/** The newest month is verified, and older ones wait until they are opened. */
const isRecentOnly = ({ verification, months }: Overview): boolean =>
  verification.state === 'pending' && months[0]?.state === 'verified';

const provenPart = (grams: number): string =>
  say(`本机已验真 ${massText(grams)}`, `This phone rechecked ${massText(grams)}`);

function recentVerdict({ verification }: Overview): View {
  return html`<span class="w-verdict">
    ${ticked(provenPart(verification.provenGrams))}
    ${more(sayPlainly('验真其余', 'Check the rest'), to('wallet', 'months'))}
  </span>`;
}

function verdictOf(overview: Overview): View {
  const { state, provenGrams, unproven, reason } = overview.verification;
  if (state === 'verified')
    return ticked(sayPlainly('全部已在本机验真', 'All of it checked on this phone'));
  if (state === 'failed') return failedProof(reason);
  if (isRecentOnly(overview)) return recentVerdict(overview);
  if (state === 'pending') return sayPlainly('待本机验真…', 'Not yet checked on this phone…');
  return parts(
    provenGrams > 0 && provenPart(provenGrams),
    unproven === 'erased'
      ? sayPlainly('已删除的记录无法验真', 'Deleted records cannot be checked')
      : say('较早的记录已超出保留期', 'Older records are past the retention period'),
  );
}

function AboutWindows({ close }: { close: () => void }): View {
  const row = (paint: string, title: string, detail: string): View => html`<${Row}
    title=${html`<b>${title}</b>`}
    detail=${detail}
    lead=${html`<svg width="44" viewBox="0 0 22 22" aria-hidden="true">
      <rect class="w-front" width="22" height="22" rx="2" />
      <path class="w-${paint}" d="M5 5h12v12H5z" />
    </svg>`}
  />`;
  return html`<${Sheet} title=${say('一扇窗，就是一盏灯', 'One window is one lamp')} close=${close}>
    <p>
      ${titleOf(windowNote(windowGrams)) +
        say(
          '这大约是一盏 10 瓦的灯连续亮四天的排放。',
          ' That is about the emissions of a 10 W lamp left on for four days.',
        )}
    </p>
    ${row(
      'lit',
      sayPlainly('已核证', 'Verified'),
      say('兑换、捐赠都不会让它熄灭', 'Redeeming or giving never puts it out'),
    )}
    ${row(
      'hollow',
      sayPlainly('待核证', 'Awaiting verification'),
      sayPlainly('记录已收到，等第三方核证', 'The record has arrived and awaits a third party'),
    )}
    ${row(
      'off',
      say('下一扇', 'The next one'),
      say('零头自动累计，跨月也不清零', 'Leftover grams carry on, also into the next month'),
    )}
    <small>
      ${say(
        '累计减排只在记录更正或撤销时调整。可捐减排量已扣除缓冲储备，所以略少。',
        'Only a correction or revocation lowers your total. Savings to give are a little less, because a buffer is set aside.',
      )}
    </small>
    <div class="w-actions">
      <button class="quiet" onClick=${close}>${say('知道了', 'Got it')}</button>
      <a class="button" data-share href=${to('wallet', 'street')}>
        ${say('晒晒我的小街', 'Share my street')}
      </a>
    </div>
  <//>`;
}

function hintOf({ totalGrams, verification, street }: Overview): string {
  const next = gramsText(street.nextWindowGrams);
  if (verification.state === 'failed')
    return say('请刷新重试，仍未通过请联系运营方', 'Reload. If it fails again, tell the operator');
  if (!totalGrams)
    return say('每月一栋楼，减排越多，楼越高', 'A house a month, as tall as you save');
  if (!street.lit)
    return say(`再减排 ${next}，点亮第一扇窗`, `${next} more lights your first window`);
  return windowsLit(street.lit) + say(`，下一扇还差 ${next}`, `; ${next} to the next`);
}

function Sky(overview: Overview): View {
  const { totalGrams, verification, street } = overview;
  const [isExplained, setExplained] = useState(false);
  const next = gramsText(street.nextWindowGrams);
  return html`<div data-verification=${isRecentOnly(overview) ? 'recent' : verification.state}>
    ${totalGrams || verification.state === 'failed'
      ? html`
          <h1 class="w-caption">
            ${say('累计减排二氧化碳', 'CO₂ saved so far')}
            <b class="w-figure" data-total>${figure(mass(totalGrams))}</b>
          </h1>
          <small data-advanced=${verification.state !== 'failed' || null}>
            ${verdictOf(overview)}
          </small>
        `
      : html`
          <h1>
            ${say('您的小街开工了，', 'Your street is ready')}
            <br />
            ${say('就等第一盏灯', 'for its first lamp')}
          </h1>
          <p class="soft">
            ${say(`减排 ${next}，就能点亮一扇窗`, `Save ${next} to light a window`)}
          </p>
        `}
    <${Drawing}
      scene=${streetOf(street.houses)}
      title=${say('我的小街：', 'My street: ') + windowsLit(street.lit)}
    />
    <button class="w-hint" data-about data-advanced onClick=${() => setExplained(true)}>
      ${hintOf(overview)}
      <span class="w-more">${say('说明', 'About')}${icon('next')}</span>
    </button>
    ${isExplained && html`<${AboutWindows} close=${() => setExplained(false)} />`}
  </div>`;
}

const Balances = ({
  points: [first, ...others],
  givableGrams,
  aheadOfPercent,
  monthGrams,
}: Overview): View => html`<div class="w-stats">
  <a href=${to('wallet', 'rewards')}>
    <small>${others.length ? titleOf(first?.title) : say('可用积分', 'Points')}</small>
    <b data-balance=${first?.programme}>${count(first?.available ?? 0)}</b>
  </a>
  ${others.map(
    ({ programme, title, available }) =>
      available > 0 &&
      html`<a href=${to('wallet', 'rewards')}>
        <small>${titleOf(title)}</small>
        <b data-balance=${programme}>${count(available)}</b>
      </a>`,
  )}
  <a href=${to('wallet', 'give')}>
    <small>${say('可捐减排量', 'Savings to give')}</small>
    <b data-balance="grams">${figure(mass(givableGrams))}</b>
  </a>
  <a href=${to('wallet', 'history')}>
    ${aheadOfPercent
      ? html`
          <small>${say('本月超过', 'Ahead of')}</small>
          <b data-rank>${figure([`${aheadOfPercent}%`, say('的用户', 'this month')])}</b>
        `
      : html`<small>${say('本月减排', 'This month')}</small><b>${figure(mass(monthGrams))}</b>`}
  </a>
</div>`;

/** In place of the balances and the lists. A newcomer's first task is to link a card. */
function ElderTasks({ points: [points], me, obstacles }: Overview): View {
  const tile = (screen: string, sign: IconName, title: string): View => html`<a
    href=${to('wallet', screen)}
  >
    ${icon(sign)}
    ${title}
  </a>`;
  const needsCard = !obstacles.link && me?.links.every(({ ended }) => ended);
  return html`
    <p class="w-purse">
      ${say('我的积分', 'My points')} <b data-balance=${points?.programme}>
        ${count(points?.available ?? 0)}
      </b>
    </p>
    <div class="w-tiles">
      ${needsCard && tile('link', 'metro', say('绑卡攒积分', 'Link a card'))}
      ${tile('rewards', 'gift', say('积分换东西', 'Spend points'))}
      ${!needsCard && tile('history', 'list', say('我的记录', 'My records'))}
    </div>
  `;
}

const hasOnlyMeters = (me: Overview['me']): boolean =>
  Boolean(me?.links.length && me.links.every(({ kind }) => kind === 'meter'));

function FirstSteps({ me, waiting, obstacles }: Overview): View {
  if (obstacles.link) return null;
  const isLinked = !me || me.links.some(({ ended }) => !ended);
  const done = waiting.length ? 2 : Number(isLinked);
  const isHousehold = hasOnlyMeters(me);
  const linked = isHousehold
    ? say('已绑定电表', 'Meter linked')
    : me
      ? say('已完成绑定', 'Card linked')
      : say('碳账户已开通', 'Your account is open');
  return html`
    ${head(say('新手三步', 'Three steps to begin'), html`<small>${done} / 3</small>`)}
    ${meter(done, 3)}
    <${Row}
      lead=${disc(done ? 'tick' : 'phone', !done)}
      href=${me && to('wallet', 'link')}
      title=${done ? linked : html`<b>${say('绑定乘车码或电表', 'Link a card or meter')}</b>`}
    />
    <${Row}
      lead=${disc(done > 1 ? 'tick' : isHousehold ? 'meter' : 'metro', done === 1)}
      title=${isHousehold
        ? say('比平时少用一点电', 'Use less electricity than usual')
        : say('完成一次低碳行为', 'Make your first green choice')}
      detail=${me
        ? say(
            `不用打卡，${isHousehold ? '用电量' : '记录'}同步后会出现在这里`,
            'It shows here once it is reported',
          )
        : say(
            '请先在出行服务方登记您的账户',
            'First register your account with your transit provider',
          )}
    />
  `;
}

const times = (name: string, rides: number, isMeter: boolean): string =>
  isMeter
    ? say(`${name} ${count(rides)} 天`, `${name}, ${count(rides)} ${rides === 1 ? 'day' : 'days'}`)
    : say(`${name} ${count(rides)} 次`, `${name} × ${count(rides)}`);

const about = (grams: number, state: string): View => html`
  <span class="soft">${say('约', 'about')} ${massText(grams)}</span>
  <small>${state}</small>
`;

export function WaitingRow({
  waiting,
  today,
  href,
}: {
  waiting: Waiting;
  today: string;
  href?: string;
}): View {
  return html`<${Row}
    data-waiting
    lead=${disc(iconFor(waiting.title))}
    href=${href}
    title=${times(modeName(waiting), waiting.rides, isMeterDay(waiting))}
    detail=${waiting.day === today ? say('今天', 'Today') : dayName(waiting.day)}
    end=${about(waiting.grams, sayPlainly('待核证', 'Awaiting verification'))}
  />`;
}

/** Trips that count nowhere yet: still at their provider, or waiting for a verifier. */
export function WaitingRides({ app, overview, version, limit }: Shown & { limit?: number }): View {
  const { value: unsent } = useAnswer('unsent', () => app.unsent(), version);
  const isEarning = useEarning({ app });
  return html`
    ${unsent?.map(
      (each) => html`<${Row}
        lead=${disc('clock')}
        title=${times(titleOf(each.providerName), each.rides, each.kind === 'meter')}
        detail=${isEarning
          ? sayPlainly('核证后到账', 'Credited once verified')
          : say('仅计分规则有效期内的记录计分', 'Only days with rules for points count')}
        end=${about(each.grams, sayPlainly('待报送', 'Not sent yet'))}
      />`,
    )}
    ${overview.waiting
      .slice(0, limit)
      .map(
        (each) => html`<${WaitingRow}
          waiting=${each}
          today=${overview.today}
          href=${to('wallet', 'pending', each.batch)}
        />`,
      )}
  `;
}

/** Beside trips that await verification, it shows only a trip that is at least as new. */
function LastRide({ app, overview, version }: Shown): View {
  const { value: answered, problem } = useAnswer('last ride', () => told(app.lastRides()), version);
  const value = useLast('last ride', answered);
  const isOffline = useOffline();
  const ride = newestRide(value?.data ?? []);
  const [waiting] = overview.waiting;
  if (waiting && (!ride || ride.day < waiting.day)) return null;
  if (!value)
    return problem || isOffline
      ? null
      : html`<${Row} lead=${disc('clock')} title=${say('加载中…', 'Loading…')} />`;
  if (!ride && value.pruned_until)
    return html`<${Row}
      lead=${disc('clock')}
      title=${sayPlainly('近期暂无已核证的记录', 'No recent verified records')}
    />`;
  if (!ride)
    return html`<${Row}
      lead=${disc('clock')}
      title=${sayPlainly('暂无已核证的记录', 'No verified records yet')}
    />`;
  return html`<${Row}
    data-last-ride
    lead=${disc(iconFor(ride.title))}
    href=${to('wallet', 'ride', ride.batch, `${ride.index}`)}
    title=${modeName(ride)}
    detail=${isMeterDay(ride) ? dayName(ride.day) : time(ride.start)}
    end=${html`<b>${signedGrams(ride.grams)}</b>`}
  />`;
}

function Unlinked({ me, obstacles }: Overview): View {
  if (!me?.links.length || obstacles.link || me.links.some(({ ended }) => !ended)) return null;
  return html`<${Row}
    data-unlinked
    lead=${disc('phone', true)}
    href=${to('wallet', 'link')}
    title=${html`<b>
      ${hasOnlyMeters(me)
        ? say('重新绑定电表', 'Link a meter again')
        : say('重新绑定', 'Link a card again')}
    </b>`}
    detail=${say('绑定已解除，新记录不再同步', 'Nothing is linked, so no new records are shared')}
  />`;
}

/** A demo account has no login, so only its key can restore it. */
function BackupHint({ wallet, site }: Shown): View {
  const isDemo = isDemoCity(site);
  if (!(isDemo || canExpire()) || !isKept() || recall('backup shown') === wallet.keyId) return null;
  return html`<${Row}
    data-backup
    lead=${disc('lock', true)}
    href=${to('wallet', 'backup')}
    title=${html`<b>${sayPlainly('备份密钥', 'Back up your key')}</b>`}
    detail=${isDemo
      ? say(
          '清除浏览器数据后，凭它恢复演示账户',
          'It restores this demo account if the browser forgets it',
        )
      : sayPlainly(
          '7 天未访问，浏览器可能清除密钥',
          'This browser can delete it after seven days without a visit',
        )}
  />`;
}

export function Pickups({ app }: Shown): View {
  const pickups = app.pickups();
  if (!pickups.length) return null;
  return html`
    ${head(say('待领取', 'To collect'))}
    ${pickups.map(
      ({ redemption, title, details, until, isAnswered }) => html`<${Row}
        data-pickup
        lead=${picture(pictureFor(title, details?.icon))}
        href=${to('wallet', 'order', redemption)}
        title=${html`<b>${titleOf(title)}</b>`}
        detail=${isAnswered
          ? say(`${time(until)} 前领取`, `Collect by ${time(until)}`)
          : say('正在提交，请勿重复兑换', 'Being sent: do not redeem it again')}
      />`,
    )}
  `;
}

function Featured({ app, overview, version, isNew }: Shown & { isNew: boolean }): View {
  const { value: reward } = useAnswer(
    JSON.stringify(overview.points),
    () => app.featured({ storedDetails: true }),
    version,
  );
  if (!reward || overview.obstacles.spend) return null;
  const [title, missing] = [titleOf(reward.title), pointsText(reward.missingPoints)];
  const [href, image] = [
    to('wallet', 'rewards', reward.offer.offer),
    picture(pictureFor(reward.title, reward.details?.icon)),
  ];
  if (isNew) {
    return html`<${Row}
      lead=${disc('gift')}
      title=${say('换第一份好礼', 'Redeem your first reward')}
      detail=${say(`再攒 ${missing}，就能换${title}`, `${title}: ${missing} to go`)}
      end=${image}
    />`;
  }
  return html`
    ${head(
      reward.missingPoints
        ? say('下一份好礼', 'Your next reward')
        : say('现在就能换', 'Yours to redeem now'),
      more(say('更多好礼', 'More rewards'), to('wallet', 'rewards')),
    )}
    <${Row}
      lead=${image}
      title=${html`<b>${title}</b>`}
      detail=${reward.missingPoints
        ? say(`还差 ${missing}`, `${missing} to go`)
        : parts(pointsText(reward.price), titleOf(reward.merchantName))}
      end=${html`<a class="button" href=${href}>
        ${reward.missingPoints ? say('去看看', 'View') : say('去兑换', 'Redeem')}
      </a>`}
    />
  `;
}

function Bell({ app, loaded }: Shown): View {
  const [isUnread, setUnread] = useState(false);
  useEffect(() => void (loaded && app.unread(loaded).then(setUnread)), [loaded]);
  return html`<a
    class="w-bell"
    href=${to('wallet', 'messages')}
    data-unread=${isUnread || null}
    aria-label=${isUnread ? say('消息，有未读', 'Messages, some unread') : say('消息', 'Messages')}
  >
    ${icon('bell')}
  </a>`;
}

function ElderHome(shown: Shown): View {
  const isEarning = useEarning(shown);
  const { me, totalGrams } = shown.overview;
  const awaitsRecord = isEarning && !totalGrams && me?.links.some(({ ended }) => !ended);
  return html`
    <${Pickups} ...${shown} />
    ${awaitsRecord && html`<p class="w-aside">
      ${say(
        '已绑定。有了低碳记录，积分会自动到账。',
        'Linked. Points arrive with your first savings.',
      )}
    </p>`}
    <${ElderTasks} ...${shown.overview} />
    <${Shortfalls} ...${shown} />
    ${!isEarning && notEarning()}
    <${Daily} ...${shown} />
    <${BackupHint} ...${shown} />
    <${DemoRide} ...${shown} />
  `;
}

function StandardHome(shown: Shown): View {
  const { overview } = shown;
  const [points] = overview.points;
  const hasSaved = overview.totalGrams > 0 || overview.givableGrams > 0;
  const isEarning = useEarning(shown);
  const isNew = !hasSaved && !points;
  // A welcome bonus gives points before the first card is linked.
  const needsCard = !hasSaved && overview.me?.links.length === 0;
  return html`
    ${!isNew && html`<${Balances} ...${overview} />`}
    <${Shortfalls} ...${shown} />
    <${Daily} ...${shown} />
    ${!isEarning && notEarning()}
    ${isEarning && (isNew || needsCard) && !overview.isGatewayLate && html`<${FirstSteps}
      ...${overview}
    />`}
    ${isEarning && points && html`<${ComingRate} ...${shown} programme=${points.programme} />`}
    <${BackupHint} ...${shown} />
    <${Pickups} ...${shown} />
    ${!isNew &&
      head(
        say('最近记录', 'Recent records'),
        more(say('全部明细', 'All activity'), to('wallet', 'history')),
      )}
    ${isEarning && !isNew && html`<${Unlinked} ...${overview} />`}
    ${points && html`<${NewestBonus} ...${shown} />`}
    <${WaitingRides} ...${shown} limit=${2} />
    ${!isNew && (obstacleTo('records', shown) ?? html`<${LastRide} ...${shown} />`)}
    <${DemoRide} ...${shown} />
    ${(isEarning || !isNew) && html`<${Featured} ...${shown} isNew=${isNew} />`}
  `;
}

export function Home(shown: Shown): View {
  const { overview } = shown;
  return html`<${Screen}
    title=${html`<a href=${to('')}>${brand()}</a>`}
    action=${html`<${Bell} ...${shown} />`}
    sky=${html`<${ElderSwitch} ...${shown} /><${Sky} ...${overview} />`}
  >
    <${isElder() ? ElderHome : StandardHome} ...${shown} />
  <//>`;
}
