// Linking and unlinking cards and meters. The provider identifies one and hands over a ticket, as a QR code or by
// returning to `#/wallet/link?ticket=…`. The holder then sees its last digits and signs the provider's consent text.
import { isInterrupted } from '../../../js/src/app/overview.js';
import { linkStatus } from '../../../js/src/app/help.js';
import { whyNoPoints } from '../../../js/src/app/outcomes.js';
import type { Link as Linked, LinkStatus, LinkTerms } from '../../../js/src/gateway.js';
import { Camera } from '../parts/camera.js';
import { type IconName, icon, iconFor, picture, pictureFor } from '../parts/icons.js';
import { Waiting, troubleOf } from '../parts/marks.js';
import { useMembers } from '../parts/names.js';
import { fieldsOf, told, useWork } from '../parts/work.js';
import { to } from '../route.js';
import { type Bilingual, day, say, time, titleOf } from '../text.js';
import { type View, html, useAnswer, useEffect, useState } from '../view.js';
import { askMetroApp, demoProvider, isDemoCity, termsText } from './demo.js';
import { notEarning, useEarning } from './earning.js';
import { plainly, sayPlainly } from './elder.js';
import { Row, Screen, Sheet, aside, disc, fact, go, head, more, point, ticked } from './layout.js';
import { type Shown, isAccountFrozen } from './session.js';
import { leaveForLogin } from './sign_in.js';
import { useAbout } from './sign_in.js';
import { dayName, parts } from './words.js';

type Asking = Shown & { name: Bilingual | undefined; close: () => void };

type Kind = Pick<Linked, 'kind'>;

const ending = ({ kind, hint }: Kind & { hint: string }): string =>
  kind === 'meter'
    ? say(`电表尾号 ${hint}`, `Meter ending in ${hint}`)
    : say(`尾号 ${hint}`, `Card ending in ${hint}`);

const iconOf = ({ kind }: Kind, name: Bilingual | undefined): IconName =>
  kind === 'meter' ? 'meter' : iconFor(name);

const whyEnded = ({ reason }: Linked): string =>
  reason === 'replaced'
    ? say('已改绑，此前记录仍计入', 'Moved; earlier records still count')
    : say('服务方已解绑', 'Ended by the provider');

/** What a link shares. */
const sharedBy = ({ kind }: Kind): string =>
  kind === 'meter' ? say('用电量', 'meter readings') : say('记录', 'records');

function WithoutPoints({ days = [] }: NonNullable<LinkStatus['rides']>): View {
  const newest = days
    .filter(({ outcome }) => whyNoPoints(outcome))
    .reverse()
    .slice(0, 3);
  if (!newest.length) return null;
  return html`<div class="w-aside" data-without-points>
    <b>${say('最近未计入的记录', 'Recent records without points')}</b>
    ${newest.map(
      ({ day, outcome, count }) => html`<div>
        ${parts(
          dayName(day),
          count > 1 && say(`${count} 条`, `${count} records`),
          plainly(titleOf(whyNoPoints(outcome))),
        )}
      </div>`,
    )}
  </div>`;
}

function Consent({
  app,
  gateway,
  overview,
  refresh,
  terms,
  name,
  close,
}: Asking & { terms: LinkTerms }): View {
  const isEarning = useEarning({ app });
  const { isBusy, fault, run } = useWork();
  const provider = titleOf(name, terms.provider);
  const shared = sharedBy(terms);
  async function agree(): Promise<void> {
    await gateway?.consent(terms);
    refresh();
    go();
  }
  const firstDay = terms.resumes_from ?? terms.first_day;
  return html`<${Sheet}
    title=${say(`授权${provider}同步您的${shared}`, `Let ${provider} share your ${shared}`)}
    close=${close}
  >
    ${point(
      iconOf(terms, name),
      parts(titleOf(terms.activity), ending(terms)),
      firstDay
        ? say(
            `同步 ${dayName(firstDay)}起的${shared}`,
            `Your ${shared} from ${dayName(firstDay)} on are shared`,
          )
        : terms.kind === 'meter'
          ? say(
              `请确认是您家的电表，只同步今后的${shared}`,
              `Check that it is yours. Only future ${shared} are shared`,
            )
          : say(
              `请确认是您本人的卡，只同步绑定后完成的${shared}`,
              `Check that it is yours. Only ${shared} that end after you link it are shared`,
            ),
    )}
    ${terms.moves &&
      point(
        'phone',
        say('目前绑定在其他账户', 'Now linked to another account'),
        say(
          '同意后改绑到这里。此前的记录和积分留在原账户，不能合并',
          'Agreeing moves it here. Earlier records and points stay there, and cannot be merged',
        ),
      )}
    ${terms.moves && !overview.totalGrams && html`<${Row}
      href=${to('wallet', 'join')}
      title=${html`<b>${say('那也是我的账户，改用它', 'That account is mine: use it here')}</b>`}
      detail=${say(
        '积分不分散，卡也不用改绑',
        'Your points stay together, and the card stays linked',
      )}
    />`}
    ${!isEarning && notEarning()}
    ${isEarning &&
      terms.kind === 'meter' &&
      point(
        'clock',
        say('比平时省电，就有积分', 'Earn by using less than usual'),
        say(
          '最初几天只用来了解您平时的用电量，不计积分',
          'The first days only show what is usual, and earn nothing',
        ),
      )}
    ${point(
      'eye',
      sayPlainly('用来核算减排量和积分', 'Used to work out savings and points'),
      sayPlainly(
        '记录由联盟成员保存，对外只公布汇总数',
        "The ledger's members store the records; only totals are public",
      ),
    )}
    ${point(
      'stop',
      say('随时可在「我的」解绑', 'Unlink at any time under Me'),
      say(
        '解绑即停止同步，已有记录可自行删除',
        'Sharing stops at once, and you can delete past records',
      ),
    )}
    <p class="w-aside w-terms">${termsText(terms.text)}</p>
    ${fault}
    <div class="w-actions">
      <button class="quiet" disabled=${isBusy} onClick=${close}>
        ${say('暂不授权', 'Not now')}
      </button>
      <button data-agree disabled=${isBusy} onClick=${() => run(agree)}>
        ${say('同意并绑定', 'Agree and link')}
      </button>
    </div>
  <//>`;
}

/** A service desk shows the ticket itself, or a link with it. */
function ScanTicket({ take }: { take: (ticket: string) => void }): View {
  const [camera, setCamera] = useState<'off' | 'on' | 'missing'>('off');
  const found = (text: string): void => {
    setCamera('off');
    take(new URLSearchParams(text.split('?').at(-1)).get('ticket') ?? text);
  };
  return html`<details>
    <summary>${say('扫描或输入绑定码', 'Scan or enter a linking code')}</summary>
    <form class="fields" onSubmit=${(event: SubmitEvent) => found(fieldsOf(event)('ticket'))}>
      ${camera === 'on' && html`<${Camera}
        take=${found}
        fail=${() => setCamera('missing')}
        accepts=${Boolean}
      />`}
      <label>
        ${say('绑定码', 'Linking code')}
        <input name="ticket" required autocomplete="off" />
      </label>
      <div class="w-actions">
        <button
          type="button"
          class="quiet"
          disabled=${camera === 'missing'}
          onClick=${() => setCamera(camera === 'on' ? 'off' : 'on')}
        >
          ${{
            off: say('扫一扫', 'Scan'),
            on: say('关闭相机', 'Close the camera'),
            missing: say('相机不可用', 'No camera'),
          }[camera]}
        </button>
        <button>${say('下一步', 'Continue')}</button>
      </div>
    </form>
  </details>`;
}

export function Link(shown: Shown): View {
  const { gateway, site, query } = shown;
  const names = useMembers();
  const about = useAbout(shown);
  const isEarning = useEarning(shown);
  const { isBusy, fault, run } = useWork();
  const [terms, setTerms] = useState<LinkTerms>();
  const preview = async (ticket: string): Promise<void> => setTerms(await gateway?.preview(ticket));
  const returned = query.get('ticket');
  useEffect(() => {
    if (!returned) return;
    go('link'); // keeps the ticket out of the browser's history
    run(() => preview(returned));
  }, [returned]);
  const link = say('去绑定', 'Link');
  const { me, totalGrams } = shown.overview;
  const walletNumber = me?.wallet_number;
  const isNew = me?.links.length === 0 && totalGrams === 0;
  const row = (provider: string, button: View): View => html`<${Row}
    lead=${picture(pictureFor(names.get(provider)))}
    end=${button}
    title=${html`<b>${titleOf(names.get(provider), provider)}</b>`}
    detail=${say('授权后自动同步', 'Syncs automatically')}
  />`;
  const linkDemoCard = (): void =>
    run(async () => preview((await askMetroApp<{ ticket: string }>('ticket')).ticket));
  return html`<${Screen}
    back=""
    foot=${html`<p class="w-links">
      <a href=${to('wallet')}>${say('先逛逛，稍后再绑', 'Look around first')}</a>
    </p>`}
  >
    ${isNew && html`<small>${ticked(say('碳账户已开通', 'Your carbon account is open'))}</small>`}
    <h1>
      ${isEarning
        ? say('绑定一项，开始攒积分', 'Link a card or meter to start earning')
        : say('绑定乘车码或电表', 'Link a card or meter')}
    </h1>
    ${!isEarning && notEarning()}
    <p class="soft">
      ${isEarning &&
        say(
          '多绑多得，都记在同一个账户里',
          'Link more to earn faster. It all goes to one account.',
        )}
    </p>
    <div class="w-roomy">
      ${isDemoCity(site) &&
        row(
          demoProvider,
          html`<button data-link disabled=${isBusy} onClick=${linkDemoCard}>${link}</button>`,
        )}
      ${about.value?.providers.map(({ provider, url }) =>
        row(provider, html`<a class="button" href=${url} rel="noreferrer">${link}</a>`),
      )}
    </div>
    ${troubleOf(about) ?? (gateway && !about.value && Waiting())}
    ${fault}
    ${aside(
      say('要绑定实体交通卡或电表？', 'A plastic card, or a meter?'),
      say(
        '带上卡或电费账单到客服中心，扫码即可绑定。',
        'Take the card or a bill to a service desk and scan their code.',
      ),
    )}
    ${walletNumber && html`<p class="w-aside" data-wallet-number>
      ${say('向客服出示钱包编号：', 'Show the desk your wallet number: ')}
      <b>${walletNumber.replace(/(....)(?=.)/g, '$1 ')}</b>
    </p>`}
    ${gateway && html`<${ScanTicket} take=${(ticket: string) => run(() => preview(ticket))} />`}
    ${terms && html`<${Consent}
      ...${shown}
      terms=${terms}
      name=${names.get(terms.provider)}
      close=${() => setTerms(undefined)}
    />`}
  <//>`;
}

function Unlink(shown: Asking & { link: Linked }): View {
  const { gateway, overview, refresh, link, name, close } = shown;
  const { isBusy, fault, run } = useWork();
  const status = useAnswer(link.id, async () => gateway && told(linkStatus(gateway, link.id)));
  const rides = status.value?.rides;
  const [delivered, until] = [rides?.last_delivery, rides?.covers_until];
  const shared = sharedBy(link);
  async function unlink(): Promise<void> {
    if (isAccountFrozen(shown) && !gateway?.isGuest() && overview.me?.logins?.[0] === 'oidc')
      return leaveForLogin(shown, { unlink: link.id });
    await gateway?.unlink(link.id);
    refresh();
    close();
  }
  const since = day(link.since * 1000);
  return html`<${Sheet}
    title=${titleOf(name, link.provider)}
    lead=${disc(iconOf(link, name), true)}
    close=${close}
    detail=${html`<small>${parts(ending(link), say(`${since}起`, `since ${since}`))}</small>`}
  >
    ${status.value
      ? html`<p class="w-aside w-terms">${termsText(status.value.text)}</p>`
      : (troubleOf(status) ?? Waiting())}
    ${rides && html`<${WithoutPoints} ...${rides} />`}
    <dl class="w-facts">
      ${until &&
        fact(
          whyEnded(link),
          say(
            `${time(until * 1000)} 之前的${shared}仍会同步`,
            `Your ${shared} up to ${time(until * 1000)} are still shared`,
          ),
        )}
      ${delivered &&
        fact(say('对方最近一次报送', 'The provider last reported'), time(delivered * 1000))}
      ${fact(
        link.ended ? say('撤回之后', 'If you withdraw') : say('解绑之后', 'If you unlink'),
        sayPlainly(
          `不再同步${shared}，尚未报送的将被删除`,
          `No more ${shared} are shared, and unsent ones are deleted`,
        ),
        sayPlainly(
          '已有积分和待核证的记录不受影响',
          'Points and records awaiting verification stay',
        ),
      )}
    </dl>
    ${fault}
    <div class="w-actions">
      <button class="w-danger" data-unlink disabled=${isBusy} onClick=${() => run(unlink)}>
        ${link.ended ? say('撤回授权', 'Withdraw consent') : say('解除绑定', 'Unlink')}
      </button>
      <button class="quiet" disabled=${isBusy} onClick=${close}>
        ${link.ended ? say('暂不撤回', 'Not now') : say('保持绑定', 'Keep it')}
      </button>
    </div>
  <//>`;
}

/**
 * Live links, and those that ended without the holder's wish and were not made again. One that its provider or
 * another account ended may still cover earlier rides, so it stays until the holder withdraws the consent.
 */
export function LinkedCards(shown: Shown): View {
  const names = useMembers();
  const [chosen, choose] = useState<Linked | null>(null);
  const all = shown.overview.me?.links ?? [];
  const links = all.filter(
    (link) =>
      !link.ended ||
      link.reason === 'provider' ||
      link.reason === 'replaced' ||
      isInterrupted(link),
  );
  const mayLink = !shown.overview.obstacles.link;
  if (!mayLink && !links.length) return null;
  const row = (link: Linked): View => {
    const target = isInterrupted(link)
      ? { href: to('wallet', 'link'), detail: say('已失效，请重新绑定', 'Ended: link it again') }
      : {
          onClick: () => choose(link),
          'data-card': link.provider,
          detail: link.ended && whyEnded(link),
        };
    const name = names.get(link.provider);
    return html`<${Row}
      lead=${icon(iconOf(link, name))}
      title=${titleOf(name, link.provider)}
      end=${html`<small>${ending(link)}</small>`}
      ...${target}
    />`;
  };
  return html`
    ${head(
      say('我的绑定', 'Cards and meters'),
      mayLink ? more(say('添加', 'Add'), to('wallet', 'link')) : null,
    )}
    ${links.length
      ? links.map(row)
      : html`<small>
          ${say('绑定乘车码或电表，就能攒积分', 'Link a card or meter to earn points')}
        </small>`}
    ${chosen && html`<${Unlink}
      ...${shown}
      link=${chosen}
      name=${names.get(chosen.provider)}
      close=${() => choose(null)}
    />`}
  `;
}
