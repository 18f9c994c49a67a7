// Help: why a day has no points, the form for a case, one's cases, and the support code.
import {
  type Case,
  type Complaint,
  type Help as Choices,
  type SupportCode,
  caseTitles,
  textLengthMax,
} from '../../../js/src/service.js';
import { Waiting, troubleOf } from '../parts/marks.js';
import { fieldsOf, told, useWork } from '../parts/work.js';
import { to } from '../route.js';
import { day as dateOf, languageNow, say, time, titleOf } from '../text.js';
import { type View, html, useAnswer, useState } from '../view.js';
import { plainly } from './elder.js';
import { Row, Screen, Sheet, aside, stacked } from './layout.js';
import { Lines } from './lists.js';
import { serviceOf, useOffice } from './service.js';
import type { Shown, Visit } from './session.js';
import { dayName, parts, pointsText } from './words.js';

type Kind = Complaint['kind'];
interface Asking {
  kinds: Kind[];
  about?: Omit<Complaint, 'kind'>;
  /** What it is about, in words. */
  subject?: string;
}

function CaseForm(shown: Shown & Asking & { close: () => void }): View {
  const { kinds, about, subject, close } = shown;
  const { isBusy, fault, run } = useWork();
  const submit = (event: SubmitEvent): void => {
    const field = fieldsOf(event);
    const complaint = { ...about, kind: (field('kind') || kinds[0]) as Kind, text: field('text') };
    run(async () => {
      await serviceOf(shown).complain(complaint);
      location.assign(to('wallet', 'cases'));
    });
  };
  const option = (kind: Kind, n: number): View => html`<label class="check">
    <input type="radio" name="kind" value=${kind} defaultChecked=${!n} />
    ${titleOf(caseTitles[kind])}
  </label>`;
  return html`<${Sheet}
    title=${say('提交反馈', 'Ask our staff')}
    detail=${subject && html`<small>${subject}</small>`}
    close=${close}
  >
    <form onSubmit=${submit}>
      ${kinds.length > 1 && kinds.map(option)}
      <div class="fields">
        <label>
          ${about
            ? say('补充说明（可不填）', 'Details (optional)')
            : say('您的问题', 'Your question')}
          <textarea name="text" rows="3" maxlength=${textLengthMax} required=${!about}></textarea>
        </label>
        <small>
          ${say(
            '处理期间，客服能看到您的积分、兑换和每天的次数。请不要填写去过的地点。',
            'Until it is answered, staff can see your points, orders and daily counts. Do not name places you went to.',
          )}
        </small>
      </div>
      ${fault}
      <div class="w-actions"><button disabled=${isBusy}>${say('提交', 'Send')}</button></div>
    </form>
  <//>`;
}

/** A button or row, made by `opener`, with the form behind it. */
function Ask(shown: Shown & Asking & { opener: (open: () => void) => View }): View {
  const [isOpen, setOpen] = useState(false);
  return html`
    ${shown.opener(() => setOpen(true))}
    ${isOpen && html`<${CaseForm} ...${shown} close=${() => setOpen(false)} />`}
  `;
}

export function AskAboutOrder(shown: Shown & { id: string; subject: string; hasCode: boolean }) {
  const opener = (open: () => void): View => html`<button class="plain" onClick=${open}>
    ${say('没有拿到？提交反馈', 'I did not get it')}
  </button>`;
  return (
    useOffice(shown) &&
    html`<${Ask}
      ...${shown}
      kinds=${shown.hasCode ? ['no_goods', 'code_invalid'] : ['no_goods']}
      about=${{ order: shown.id }}
      opener=${opener}
    />`
  );
}

function MissingPoints(shown: Shown & { choices: Choices }): View {
  const { links, days } = shown.choices;
  const asked = shown.query.get('day') ?? '';
  const [id, setId] = useState('');
  const [day, setDay] = useState(
    /^\d{4}-\d\d-\d\d$/.test(asked) && Date.parse(asked) ? asked : (days[1]?.day ?? ''),
  );
  const wanted = links.find(({ provider }) => provider === shown.query.get('provider'));
  const link = links.find((each) => each.id === id) ?? wanted ?? links[0];
  const answer = useAnswer(
    link?.id ?? '',
    async () => link && told(serviceOf(shown).explainDays(link.id)),
    shown.version,
  );
  if (!link)
    return aside(
      say('还没有绑定乘车码或电表', 'No card or meter is linked'),
      say('绑定之后的记录才有积分。', 'Only records after linking earn points.'),
    );
  const outcomes = answer.value?.(day, languageNow());
  const earlier = days.slice(3);
  // A message can ask about a day that the provider no longer explains.
  if (!days.some((each) => each.day === day))
    earlier.push({ day, name: { zh: dayName(day), en: dayName(day) } });
  const isEarlier = earlier.some((each) => each.day === day);
  const choose = (set: (value: string) => void) => (event: Event) =>
    set((event.currentTarget as HTMLSelectElement).value);
  const opener = (open: () => void): View => html`<div class="w-actions">
    <button class="quiet" onClick=${open}>
      ${say('仍有疑问，提交反馈', 'Still unclear? Ask us')}
    </button>
  </div>`;
  return html`
    <div class="w-chips">
      ${days
        .slice(0, 3)
        .map(
          (each) => html`<button aria-pressed=${each.day === day} onClick=${() => setDay(each.day)}>
            ${titleOf(each.name)}
          </button>`,
        )}
      <select
        aria-label=${say('更早的日期', 'An earlier day')}
        aria-current=${isEarlier || null}
        value=${isEarlier ? day : ''}
        onChange=${choose(setDay)}
      >
        <option value="" disabled>${say('更早', 'Earlier')}</option>
        ${earlier.map((each) => html`<option value=${each.day}>${titleOf(each.name)}</option>`)}
      </select>
    </div>
    <select
      class="w-choice"
      aria-label=${say('卡或电表', 'Card or meter')}
      value=${link.id}
      onChange=${choose(setId)}
    >
      ${links.map((each) => html`<option value=${each.id}>${titleOf(each.name)}</option>`)}
    </select>
    <div role="status">
      ${outcomes?.map(
        ({ outcome, title, text }) => html`<p class="w-aside w-finding" data-outcome=${outcome}>
          <b>${plainly(title)}</b>
          ${plainly(text)}
        </p>`,
      )}
    </div>
    ${!outcomes && (troubleOf(answer) ?? Waiting())}
    <${Ask}
      ...${shown}
      kinds=${['no_points', 'wrong_points', 'not_mine']}
      about=${{ link: link.id, day }}
      subject=${parts(titleOf(link.name), dayName(day))}
      opener=${opener}
    />
    <small class="w-center">${say('3 天内答复', 'We answer within three days')}</small>
  `;
}

function CodeForCalls(shown: Visit & { hotline: string | null }): View {
  const { isBusy, fault, run } = useWork();
  const [made, setMade] = useState<SupportCode | null>(null);
  const code = made && made.until > shown.wallet.now() ? made : null;
  const { hotline } = shown;
  const make = (): void => run(async () => setMade(await serviceOf(shown).supportCode()));
  const button = code
    ? hotline && html`<a class="button" href="tel:${hotline}">${say('拨打客服', 'Call us')}</a>`
    : html`<button disabled=${isBusy} onClick=${make}>${say('获取服务码', 'Get a code')}</button>`;
  return html`<div class="w-aside w-support">
    <${Row}
      title=${html`
        ${say('打电话时，请报服务码', 'When you call, give a support code')}
        ${code && html`<b data-support-code>${code.code}</b>`}
      `}
      end=${button}
    />
    <small>
      ${code &&
        say(`${time(code.until)} 前有效，限用一次。`, `Valid once, until ${time(code.until)}. `)}
      ${say(
        '客服凭它能看到每天的次数、积分和兑换，看不到您去过哪里。',
        'With it, staff see your daily counts, points and orders, but not where you went.',
      )}
    </small>
    ${fault}
  </div>`;
}

/** Null unless staff would answer. */
function useHotline({ gateway }: Visit): { hotline: string | null } | null {
  const about = useAnswer('about', async () => gateway && told(gateway.about())).value as
    { parts?: string[]; hotline?: string } | null | undefined;
  return about?.parts?.includes('office') ? { hotline: about.hotline ?? null } : null;
}

/** For a new phone that has just logged in, and whose key the account does not accept yet. */
export function CodeAfterLogin(visit: Visit): View {
  const office = useHotline(visit);
  return office && html`<${CodeForCalls} ...${visit} ...${office} />`;
}

/** What a phone without a login can tell staff. With it, they see only the account's state. */
export function AccountForCalls(visit: Visit): View {
  const hotline = useHotline(visit)?.hotline;
  const groups = visit.wallet.account().replace(/.{4}\B/g, '$& ');
  return html`<p class="w-aside">
    <b>${say('联系客服时，请报账户编号', 'When you call, give your account ID')}</b>
    <code class="w-line" data-account>${groups}</code>
    ${hotline && html`<a href="tel:${hotline}">${say(`拨打 ${hotline}`, `Call ${hotline}`)}</a>`}
  </p>`;
}

function HelpOfOffice(shown: Shown): View {
  const service = serviceOf(shown);
  const choices = useAnswer('help', () => told(service.help()));
  const { value: cases } = useAnswer('cases', () => service.cases());
  if (!choices.value) return troubleOf(choices) ?? Waiting();
  const open = cases?.data.filter(({ state }) => state !== 'closed').length;
  const row = (title: string, detail: string, screen: string, end?: View): View => html`<${Row}
    title=${title}
    detail=${detail}
    href=${to('wallet', screen)}
    end=${end}
  />`;
  const opener = (open: () => void): View => html`<${Row}
    title=${titleOf(caseTitles.other)}
    onClick=${open}
  />`;
  return html`
    <h2 class="w-question">${say('没有收到积分？', 'Missing points?')}</h2>
    <small>${say('哪一天，哪张卡或电表', 'Which day, and which card or meter')}</small>
    <${MissingPoints} ...${shown} choices=${choices.value} />
    <div class="w-ruled">
      ${row(
        say('兑换遇到问题', 'A problem with a reward'),
        say('请打开那笔兑换', 'Open its order'),
        'orders',
      )}
      ${!shown.overview.obstacles.link && row(say('换了卡', 'I have a new card'), '', 'link')}
      ${row(say('换了或丢了手机', 'A new or lost phone'), '', 'devices')}
      <${Ask} ...${shown} kinds=${['other']} opener=${opener} />
      ${row(
        say('我的反馈', 'My requests'),
        '',
        'cases',
        open ? html`<small>${say(`${open} 件处理中`, `${open} in progress`)}</small>` : null,
      )}
    </div>
    <${CodeForCalls} ...${shown} hotline=${choices.value.hotline} />
  `;
}

/** Its address may be opened where no staff would answer. */
function WithOffice(shown: Shown & { children: View }): View {
  const hasOffice = useOffice(shown);
  if (hasOffice !== false) return hasOffice ? shown.children : Waiting();
  return html`<p class="w-aside">
    ${say(
      '在线反馈暂不可用，请直接联系运营方。',
      'Online help is not available. Please contact the operator directly.',
    )}
  </p>`;
}

export const Help = (shown: Shown): View => html`<${Screen}
  back="me"
  heading=${say('帮助与反馈', 'Help')}
>
  <${WithOffice} ...${shown}><${HelpOfOffice} ...${shown} /><//>
<//>`;

const caseRow = (each: Case): View => html`<div class="w-messages" data-case=${each.state}>
  <${Row}
    title=${html`<b>${titleOf(each.title)}</b>`}
    detail=${stacked(
      parts(`#${each.case}`, dateOf(each.opened * 1000), titleOf(each.status)),
      each.text,
    )}
  />
  ${each.answers.map(
    ({ text, points }) => html`<p class="w-aside w-terms">
      ${titleOf(text)}
      ${points > 0 && html`<b class="w-line">+${pointsText(points)}</b>`}
    </p>`,
  )}
</div>`;

export const Cases = (shown: Shown): View => html`<${Screen}
  back="help"
  heading=${say('我的反馈', 'My requests')}
>
  <${WithOffice} ...${shown}>
    <${Lines}
      name="wallet cases"
      read=${serviceOf(shown).cases}
      version=${shown.version}
      rows=${(cases: Case[]) => cases.map(caseRow)}
      empty=${say('暂无反馈', 'No requests yet')}
    />
  <//>
<//>`;
