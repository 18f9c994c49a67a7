// Linking and unlinking cards. The provider identifies the card and hands over a ticket, as a QR code or by returning
// to `#/wallet/link?ticket=…`. The holder then sees the card's last digits and signs the provider's consent text.
import type { Link as Linked, LinkTerms } from '../../../js/src/gateway.js';
import { Camera } from '../parts/camera.js';
import { Waiting, troubleOf } from '../parts/marks.js';
import { useMembers } from '../parts/names.js';
import { to } from '../route.js';
import { type Bilingual, day, say, time, titleOf } from '../text.js';
import { type View, html, useAnswer, useEffect, useState } from '../view.js';
import { askMetroApp, demoProvider, isDemoCity, termsText } from './demo.js';
import { icon, iconFor, picture, pictureFor } from './icons.js';
import { Row, Screen, Sheet, aside, disc, fact, go, head, more, point, ticked } from './layout.js';
import type { Shown } from './session.js';
import { useAbout } from './sign_in.js';
import { dayName, parts } from './words.js';
import { fieldsOf, told, useWork } from './work.js';

type Asking = Shown & { name: Bilingual | undefined; close: () => void };

const ending = (hint: string): string => say(`尾号 ${hint}`, `Card ending in ${hint}`);

function Consent({ gateway, refresh, terms, name, close }: Asking & { terms: LinkTerms }): View {
  const { isBusy, fault, run } = useWork();
  const provider = titleOf(name, terms.provider);
  async function agree(): Promise<void> {
    await gateway?.consent(terms);
    refresh();
    go();
  }
  return html`<${Sheet}
    title=${say(`授权${provider}同步您的行程`, `Let ${provider} share your trips`)}
    close=${close}
  >
    ${point(
      iconFor(name),
      ending(terms.hint),
      terms.first_day
        ? say(
            `同步 ${dayName(terms.first_day)}起的行程`,
            `Trips from ${dayName(terms.first_day)} on are shared`,
          )
        : say(
            '请确认是您本人的卡，只同步今后的行程',
            'Check that it is yours. Only future trips are shared',
          ),
    )}
    ${point(
      'eye',
      say('用来核算减排量和积分', 'Used to work out savings and points'),
      say(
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
  const row = (provider: string, button: View): View => html`<${Row}
    lead=${picture(pictureFor(names.get(provider)))}
    end=${button}
    title=${html`<b>${titleOf(names.get(provider), provider)}</b>`}
    detail=${say('授权后自动同步行程', 'Trips sync automatically')}
  />`;
  const linkDemoCard = (): void =>
    run(async () => preview((await askMetroApp<{ ticket: string }>('ticket')).ticket));
  return html`<${Screen}
    back=""
    foot=${html`<p class="w-links">
      <a href=${to('wallet')}>${say('先逛逛，稍后再绑', 'Look around first')}</a>
    </p>`}
  >
    <small>${ticked(say('碳账户已开通', 'Your carbon account is open'))}</small>
    <h1>${say('绑定一项，开始攒积分', 'Link a card to start earning')}</h1>
    <p class="soft">
      ${say(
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
      say('用的是实体交通卡？', 'Using a plastic card?'),
      say('带卡到客服中心，扫码即可绑定。', 'Take it to a service desk and scan their code.'),
    )}
    ${gateway && html`<${ScanTicket} take=${(ticket: string) => run(() => preview(ticket))} />`}
    ${terms && html`<${Consent}
      ...${shown}
      terms=${terms}
      name=${names.get(terms.provider)}
      close=${() => setTerms(undefined)}
    />`}
  <//>`;
}

function Unlink({ gateway, refresh, link, name, close }: Asking & { link: Linked }): View {
  const { isBusy, fault, run } = useWork();
  const status = useAnswer(
    link.id,
    async () =>
      gateway &&
      told(
        gateway.ask<{ text: string; rides: { last_delivery: number | null } | null }>(
          `/links/${link.id}`,
        ),
      ),
  );
  const delivered = status.value?.rides?.last_delivery;
  async function unlink(): Promise<void> {
    await gateway?.unlink(link.id);
    refresh();
    close();
  }
  const since = day(link.since * 1000);
  return html`<${Sheet}
    title=${titleOf(name, link.provider)}
    lead=${disc(iconFor(name), true)}
    close=${close}
    detail=${html`<small>${parts(ending(link.hint), say(`${since}起`, `since ${since}`))}</small>`}
  >
    ${status.value
      ? html`<p class="w-aside w-terms">${termsText(status.value.text)}</p>`
      : (troubleOf(status) ?? Waiting())}
    <dl class="w-facts">
      ${delivered && fact(say('最近同步', 'Last sync'), time(delivered * 1000))}
      ${fact(
        say('解绑之后', 'If you unlink'),
        say(
          '新行程不再同步，尚未报送的行程将被删除',
          'New trips are not shared, and unsent trips are deleted',
        ),
        say('已有积分和待核证行程不受影响', 'Points and trips awaiting verification stay'),
      )}
    </dl>
    ${fault}
    <div class="w-actions">
      <button class="w-danger" data-unlink disabled=${isBusy} onClick=${() => run(unlink)}>
        ${say('解除绑定', 'Unlink')}
      </button>
      <button class="quiet" disabled=${isBusy} onClick=${close}>
        ${say('保持绑定', 'Keep it')}
      </button>
    </div>
  <//>`;
}

/** Live links, and those that ended without the holder's wish and were not made again. */
export function LinkedCards(shown: Shown): View {
  const names = useMembers();
  const [chosen, choose] = useState<Linked | null>(null);
  const all = shown.overview.me?.links ?? [];
  const isNewest = (link: Linked): boolean =>
    !all.some(({ provider, since }) => provider === link.provider && since > link.since);
  const links = all.filter(
    (link) =>
      !link.ended || (/^(replaced|provider|lost)$/.test(link.reason ?? '') && isNewest(link)),
  );
  const row = (link: Linked): View => {
    const why =
      link.reason === 'replaced'
        ? say('已被其他账户绑定', 'Now linked to another account')
        : say('已失效，请重新绑定', 'Ended: link it again');
    const target = link.ended
      ? { href: to('wallet', 'link'), detail: why }
      : { onClick: () => choose(link), 'data-card': link.provider };
    const name = names.get(link.provider);
    return html`<${Row}
      lead=${icon(iconFor(name))}
      title=${titleOf(name, link.provider)}
      end=${html`<small>${ending(link.hint)}</small>`}
      ...${target}
    />`;
  };
  return html`
    ${head(say('我的绑定', 'Linked cards'), more(say('添加', 'Add'), to('wallet', 'link')))}
    ${links.length
      ? links.map(row)
      : html`<small>${say('绑定乘车码后，出行就有积分', 'Link a card to earn points')}</small>`}
    ${chosen && html`<${Unlink}
      ...${shown}
      link=${chosen}
      name=${names.get(chosen.provider)}
      close=${() => choose(null)}
    />`}
  `;
}
