// Cases: the list, and beside it one case with its history.
import type { Page, Refused } from '../../node.js';
import { useKept } from '../../parts/position.js';
import { say, time } from '../../text.js';
import { type View, html, useEffect, useState } from '../../view.js';
import { get, pathAfter, useFollowed, useGet, useLoaded } from '../api.js';
import { Request, alarmSteps, caseButtons, nextStep, subjectOf } from './actions.js';
import {
  type Case,
  type CaseMessage,
  type Source,
  type WholeCase,
  deadlineOf,
  historyEntry,
  sourceNames,
  stateTag,
} from './words.js';
import { type OfficeContext, Pager, chips, staffName, whenLoaded } from '../parts.js';
import { alarmAdvice } from './alarms.js';
import { requestKinds } from '../requests.js';
import { sayRides } from '../wording.js';

const complaintTitles = (): Record<string, string | undefined> => ({
  no_points: sayRides('行程没有积分', 'A ride has no points'),
  wrong_points: sayRides('行程积分不对', 'A ride has wrong points'),
  not_mine: sayRides('这不是我的行程', 'This is not my ride'),
  no_goods: say('商户没有给货', 'The shop gave nothing'),
  code_invalid: say('券码无法使用', 'A coupon code does not work'),
  rebind: say('申请换绑登录', 'Request for a new login'),
});

function titleOfCase({ source, kind }: Case): string {
  if (source === 'alarm' || kind === 'recovery_disputed') return alarmAdvice(kind)[0];
  const title = source === 'request' ? requestKinds()[kind]?.title : complaintTitles()[kind];
  return title ?? say('其他问题', 'Something else');
}

function sourcesOf({ may, about }: OfficeContext): Source[] {
  const isVisible: Record<Source, boolean> = {
    citizen: may('clerk', 'manager') && about.parts.includes('wallet'),
    peer: may('clerk', 'manager'),
    alarm: may('data', 'manager'),
    request: true,
  };
  return (Object.keys(isVisible) as Source[]).filter((source) => isVisible[source]);
}

function originOf(theCase: Case, { memberName }: OfficeContext): string {
  if (theCase.peer)
    return say(`${memberName(theCase.peer)}转来`, `From ${memberName(theCase.peer)}`);
  if (theCase.author)
    return say(`${staffName(theCase.author)}提交`, `By ${staffName(theCase.author)}`);
  if (theCase.source === 'citizen') return say('用户反馈', 'From a user');
  return theCase.times > 1
    ? say(`异常 · ${theCase.times} 次`, `Alarm · ${theCase.times} times`)
    : say('异常', 'Alarm');
}

/** A case's messages, starting with `page`. Each click loads one more page. */
function History({
  page,
  id,
  context,
}: {
  page: Page<CaseMessage>;
  id: number;
  context: OfficeContext;
}): View {
  const [isLonger, setLonger] = useState(false);
  const more = isLonger
    ? html`<${LaterHistory} after=${page.next} id=${id} context=${context} />`
    : html`<li>
        <button class="small" onClick=${() => setLonger(true)}>
          ${say('显示后续记录', 'Show later entries')}
        </button>
      </li>`;
  return html`${page.data.map((message) => historyEntry(message, context))}${page.next && more}`;
}

function LaterHistory({
  after,
  id,
  context,
}: {
  after: string;
  id: number;
  context: OfficeContext;
}): View {
  const loaded = useGet<WholeCase>(pathAfter(`v1/cases/${id}`, after));
  return whenLoaded(
    loaded,
    ({ messages }) => html`<${History} page=${messages} id=${id} context=${context} />`,
  );
}

function datesOf({ opened, due, closed, closer }: Case): string {
  if (closed)
    return say(
      `${time(closed * 1000)} 由${staffName(closer)}办结`,
      `closed ${time(closed * 1000)} by ${staffName(closer)}`,
    );
  return due
    ? say(`应在 ${time(due * 1000)} 前答复`, `due ${time(due * 1000)}`)
    : time(opened * 1000);
}

/** For a case that was open on this screen, whose form has vanished. */
function overtakenNote({ closer }: Case, { me }: OfficeContext): View {
  if (!closer || closer.staff === me.staff) return null;
  return html`<p class="note" role="alert">
    ${say(
      `${staffName(closer)}刚刚办结了该工单。您尚未提交的内容不会再发出。`,
      `${staffName(closer)} has closed this case meanwhile. Nothing more is sent from this screen.`,
    )}
  </p>`;
}

function CaseDetail({
  id,
  listed,
  context,
  reloadList,
}: {
  id: string;
  /** The case as the list last had it. */
  listed?: Case;
  context: OfficeContext;
  reloadList: () => void;
}): View {
  const loaded = useGet<WholeCase>(`v1/cases/${encodeURIComponent(id)}`);
  const changed = (): void => {
    loaded.reload();
    reloadList();
  };
  // Each read of a case is logged, so it is repeated only when the list shows a change.
  useEffect(() => {
    if (loaded.value && !loaded.value.closed && listed?.state !== loaded.value.state)
      loaded.reload();
  }, [listed?.state]);
  const [wasOpen, setWasOpen] = useState(false);
  useEffect(() => {
    if (loaded.value && !loaded.value.closed) setWasOpen(true);
  }, [loaded.value]);
  // A ruling or an erasure deletes its case.
  if ((loaded.error as Partial<Refused> | null)?.problem?.code === 'not_found') {
    return html`<p class="soft" data-case-ended>
      ${say(
        '该工单已结束并删除，或不在您的查看范围内。',
        'This case has ended and was deleted, or your roles do not show it.',
      )}
    </p>`;
  }
  return whenLoaded(loaded, (theCase) => {
    const props = { theCase, context, changed };
    return html`
      <div class="row apart">
        <div>
          <h2 class="title">${titleOfCase(theCase)} ${stateTag(theCase, context)}</h2>
          <small>
            ${say('工单', 'Case')} ${theCase.case} · ${originOf(theCase, context)} · ${datesOf(
              theCase,
            )}
          </small>
        </div>
        ${caseButtons(props)}
      </div>
      ${wasOpen && overtakenNote(theCase, context)}
      ${subjectOf(props)}
      ${theCase.source === 'alarm' && alarmSteps(props)}
      ${theCase.source === 'request' && html`<${Request} ...${props} />`}
      <ol class="history">
        <${History} page=${theCase.messages} id=${theCase.case} context=${context} />
      </ol>
      ${theCase.state === 'waiting' && html`<button class="small" onClick=${changed}>
        ${say('刷新', 'Refresh')}
      </button>`}
      ${nextStep(props)}
    `;
  });
}

/**
 * Merges one page of each source, in the order of case numbers. The result ends where the earliest of these pages
 * ends: beyond that case, its source may have cases that were not loaded, which the next page would skip.
 */
async function loadCases(sources: Source[], state: string, after?: string): Promise<Page<Case>> {
  const pages = await Promise.all(
    sources.map((source) =>
      get<Page<Case>>(pathAfter(`v1/cases?source=${source}&state=${state}`, after)),
    ),
  );
  const sign = state === 'open' ? 1 : -1;
  const end = Math.min(...pages.map(({ next }) => (next ? sign * Number(next) : Infinity)));
  const data = pages.flatMap((page) => page.data).filter((theCase) => sign * theCase.case <= end);
  data.sort((a, b) => sign * (a.case - b.case));
  return { data, next: end === Infinity ? null : `${sign * end}` };
}

export function Cases(context: OfficeContext): View {
  const sources = sourcesOf(context);
  const [named, id] = context.rest as [Source?, string?];
  const [view, setView] = useKept('cases', {
    source: 'all',
    state: 'open',
    cursors: [] as string[],
  });
  // The URL selects the source only while it names no case, so that opening a case does not change the list.
  const source = id ? view.source : (sources.find((each) => each === named) ?? 'all');
  const cursors = source === view.source ? view.cursors : [];
  const { state } = view;
  const list = useFollowed(
    useLoaded(`${source} ${state} ${cursors.at(-1)}`, () =>
      loadCases(source === 'all' ? sources : [source as Source], state, cursors.at(-1)),
    ),
  );
  const listed = list.value?.data.find((each) => `${each.case}` === id);
  // A link can name a case that is newer than the list.
  useEffect(() => {
    if (id && list.value && !listed) list.reload();
  }, [id]);
  const turnTo = (to: string[]): void => setView({ source, state, cursors: to });
  const next = list.value?.next;
  const paged = {
    ...list,
    back: cursors.length ? () => turnTo(cursors.slice(0, -1)) : null,
    forward: next ? () => turnTo([...cursors, next]) : null,
  };
  const item = (theCase: Case): View => html`<a
    class="item"
    href="#/cases/${theCase.source}/${theCase.case}"
    aria-current=${`${theCase.case}` === id ? 'true' : undefined}
    onClick=${() => turnTo(cursors)}
  >
    <b>${titleOfCase(theCase)}</b>
    ${stateTag(theCase, context)}
    <small>${theCase.case} · ${originOf(theCase, context)}</small>
    <small>${deadlineOf(theCase)}</small>
  </a>`;
  const noneOpen =
    source === 'all'
      ? say('没有待办的工单。', 'No case is open.')
      : say('该分类下没有待办的工单。', 'No case is open in this category.');
  const empty =
    state === 'open'
      ? noneOpen
      : say('最近 190 天没有办结的工单。', 'No case was closed in the last 190 days.');
  const options = sources.map((each): [string, string] => [each, sourceNames()[each]]);
  return html`
    <div class="list ${id ? 'idle' : ''}">
      <div class="row apart">
        <h1>${say('工单', 'Cases')}</h1>
        ${chips(
          [
            ['open', say('未办结', 'Open')],
            ['closed', say('已办结', 'Closed')],
          ],
          state,
          (chosen) => setView({ source, state: chosen, cursors: [] }),
        )}
      </div>
      ${sources.length > 1 &&
        chips([['all', say('全部', 'All')], ...options], source, (chosen) =>
          location.assign(`#/cases/${chosen}`),
        )}
      ${whenLoaded(
        list,
        ({ data }) => (data.length ? data.map(item) : html`<p class="soft">${empty}</p>`) as View,
      )}
      <${Pager} list=${paged} />
    </div>
    <div class="case ${id ? '' : 'idle'}">
      ${id
        ? html`<${CaseDetail}
            key=${id}
            id=${id}
            listed=${listed}
            context=${context}
            reloadList=${list.reload}
          />`
        : html`<p class="soft">
            ${say('选择左侧的工单，查看详情并处理。', 'Choose a case on the left to work on it.')}
          </p>`}
    </div>
  `;
}
