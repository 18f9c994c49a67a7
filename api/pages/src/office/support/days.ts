// A person's rides by day, with the sentence for each outcome. Each link loads by itself, so a slow provider delays
// only its own rows.
import {
  type DayOutcome,
  type LinkDays,
  type Prospect,
  explainDay,
  explainedDays,
} from '../../../../js/src/app/outcomes.js';
import { to } from '../../route.js';
import { dayName, languageNow, say } from '../../text.js';
import { type View, html, useEffect, useState } from '../../view.js';
import { startOfDay } from '../../zone.js';
import { get } from '../api.js';
import { type Column, type OfficeContext, reasonOf, table, tag } from '../parts.js';
import { NotEarning, useEarningDays } from './earning.js';

export interface PersonLink {
  id: string;
  provider: string;
  kind: 'card' | 'meter';
  hint: string;
  first_day: string;
  last_day: string | null;
  reason: string | null;
}

export interface OpenCase {
  case: number;
  kind: string;
  link: string | null;
  day: string | null;
}

type DayRow = DayOutcome & { day: string; link: PersonLink };

const rowsAtFirst = 10;
const tones: Partial<Record<Prospect, 'good' | 'lit'>> = { counted: 'good', possible: 'lit' };

export const dateName = (day: string): string => dayName(startOfDay(day));
export const endingIn = ({ hint }: PersonLink): string => say(`尾号 ${hint}`, `ending ${hint}`);
export const caseLink = (theCase: OpenCase): View => html`<a
  href=${to('cases', 'citizen', `${theCase.case}`)}
>
  ${say('工单', 'Case')} ${theCase.case}
</a>`;

function useDays(account: string, links: PersonLink[]) {
  const [answers, setAnswers] = useState<Record<string, LinkDays | Error | undefined>>({});
  const load = ({ id }: PersonLink): void => {
    const keep = (answer?: LinkDays | Error): void =>
      setAnswers((last) => ({ ...last, [id]: answer }));
    keep();
    get<LinkDays>(`v1/people/${account}/links/${id}`).then(keep, keep);
  };
  useEffect(() => links.forEach(load), []);
  return { answers, load };
}

export function Days(props: {
  account: string;
  links: PersonLink[];
  cases: OpenCase[];
  context: OfficeContext;
}): View {
  const { account, links, cases, context } = props;
  const { answers, load } = useDays(account, links);
  const earnsOn = useEarningDays();
  const [chosen, choose] = useState('');
  const [showsAll, setShowsAll] = useState(false);

  const rowsOf = (link: PersonLink): DayRow[] => {
    const days = answers[link.id];
    if (!days || days instanceof Error) return [];
    const complaints = cases.filter((theCase) => theCase.link === link.id);
    const all = [...(days.rides?.days ?? []), ...complaints].flatMap(({ day }) => day ?? []);
    return [...new Set(chosen ? [chosen] : all)].flatMap((day) =>
      explainDay(days, day, languageNow(), earnsOn(day)).map((outcome) => ({
        ...outcome,
        day,
        link,
      })),
    );
  };
  const noteOn = (link: PersonLink): View => {
    const days = answers[link.id];
    const name = `${context.memberName(link.provider)} ${endingIn(link)}${say('：', ': ')}`;
    if (!days) return html`<p class="waiting soft">${name}${say('正在查询…', 'asking…')}</p>`;
    const hasFailed = days instanceof Error;
    if (!hasFailed && (days.rides ?? days.last_day)) return null;
    const why = hasFailed ? reasonOf(days) : explainDay(days, days.today, languageNow())[0]?.text;
    return html`<p class="note">
      ${name}
      ${why}
      ${' '}
      <button class="plain" onClick=${() => load(link)}>${say('重试', 'Try again')}</button>
    </p>`;
  };

  const columns: Column<DayRow>[] = [
    { title: say('日期', 'Day'), cell: ({ day }) => dateName(day) },
    {
      title: say('报送方', 'Provider'),
      cell: ({ link }) => html`
        ${context.memberName(link.provider)}
        <small>${endingIn(link)}</small>
      `,
    },
    { title: say('条数', 'Count'), cell: ({ count }) => `${count || '–'}` },
    { title: say('状态', 'State'), cell: ({ label, prospect }) => tag(label, tones[prospect]) },
    {
      title: say('可以这样告诉用户', 'What to tell the person'),
      cell: ({ text, day, link }) => html`
        ${text}
        ${cases
          .filter((theCase) => theCase.link === link.id && theCase.day === day)
          .map((theCase) => html`${' '}${caseLink(theCase)}`)}
      `,
    },
  ];
  const rows = links.flatMap(rowsOf).sort((a, b) => b.day.localeCompare(a.day));
  const visibleRows = showsAll ? rows : rows.slice(0, rowsAtFirst);
  const notes = links.map(noteOn).filter(Boolean);
  const none = links.every(({ last_day: lastDay }) => lastDay)
    ? say(
        '已解绑，报送方不再提供每天的记录，请看下方积分明细。',
        'Providers report no days for ended links. See Points below.',
      )
    : say('没有记录。选择某一天，可查看原因。', 'No records. Choose a day to see why.');
  const empty = links.length
    ? none
    : say(
        '没有绑定任何卡或表具，所以没有减排积分。',
        'No card or meter is linked, so no activity earns points.',
      );
  return html`<section class="days">
    <div class="row apart">
      <h2>
        ${say('减排记录', 'Records')}
        ${' '}
        <small>
          ${say(`近 ${explainedDays} 天，按天合计`, `last ${explainedDays} days, by day`)}
        </small>
      </h2>
      <div class="row">
        <label class="soft">
          ${say('查某一天', 'Explain a day')}
          ${' '}
          <input
            type="date"
            value=${chosen}
            onChange=${(event: Event) => choose((event.target as HTMLInputElement).value)}
          />
        </label>
        ${chosen && html`<button class="small" onClick=${() => choose('')}>
          ${say('全部日期', 'All days')}
        </button>`}
      </div>
    </div>
    <${NotEarning} />
    ${notes}
    ${(rows.length > 0 || !notes.length) && table(columns, visibleRows, empty)}
    ${visibleRows.length < rows.length && html`<button
      class="small pager"
      onClick=${() => setShowsAll(true)}
    >
      ${say(`显示全部 ${rows.length} 行`, `Show all ${rows.length} rows`)}
    </button>`}
  </section>`;
}
