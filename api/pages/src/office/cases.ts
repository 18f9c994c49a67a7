// Cases: the list, and beside it one case with its history.
import type { Page } from '../node.js';
import { say, time } from '../text.js';
import { type View, html, useState } from '../view.js';
import { get, pathAfter, useGet, useLoaded } from './api.js';
import { Request, alarmSteps, caseButtons, nextStep, subjectOf } from './cases_actions.js';
import {
  type Case,
  type CaseMessage,
  type Source,
  type WholeCase,
  deadlineOf,
  historyEntry,
  sourceNames,
  stateTag,
  titleOfCase,
} from './cases_words.js';
import { type Desk, Pager, chips, shown, staffName } from './parts.js';

function sourcesOf({ may, about }: Desk): Source[] {
  const has = (part: string): boolean => about.parts.includes(part);
  const isShown: Record<Source, boolean> = {
    citizen: may('clerk', 'manager') && has('wallet'),
    peer: may('clerk', 'manager') && (has('rides') || has('shop')),
    alarm: may('data', 'manager'),
    request: true,
  };
  return (Object.keys(isShown) as Source[]).filter((source) => isShown[source]);
}

function originOf(one: Case, { memberName }: Desk): string {
  if (one.peer) return say(`${memberName(one.peer)}转来`, `From ${memberName(one.peer)}`);
  if (one.author) return say(`${staffName(one.author)}提交`, `By ${staffName(one.author)}`);
  if (one.source === 'citizen') return say('用户反馈', 'From a user');
  return one.times > 1
    ? say(`异常 · ${one.times} 次`, `Alarm · ${one.times} times`)
    : say('异常', 'Alarm');
}

/** The messages from a page on. Each click adds one more page. */
function History({ page, id, desk }: { page: Page<CaseMessage>; id: number; desk: Desk }): View {
  const [isLonger, setLonger] = useState(false);
  const more = isLonger
    ? html`<${LaterHistory} after=${page.next} id=${id} desk=${desk} />`
    : html`<li>
        <button class="small" onClick=${() => setLonger(true)}>
          ${say('显示后续记录', 'Show later entries')}
        </button>
      </li>`;
  return html`${page.data.map((message) => historyEntry(message, desk))}${page.next && more}`;
}

function LaterHistory({ after, id, desk }: { after: string; id: number; desk: Desk }): View {
  const loaded = useGet<WholeCase>(pathAfter(`v1/cases/${id}`, after));
  return shown(
    loaded,
    ({ messages }) => html`<${History} page=${messages} id=${id} desk=${desk} />`,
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

function OneCase({
  id,
  desk,
  reloadList,
}: {
  id: string;
  desk: Desk;
  reloadList: () => void;
}): View {
  const loaded = useGet<WholeCase>(`v1/cases/${encodeURIComponent(id)}`);
  const changed = (): void => {
    loaded.reload();
    reloadList();
  };
  return shown(loaded, (one) => {
    const props = { one, desk, changed };
    return html`
      <div class="row apart">
        <div>
          <h2 class="title">${titleOfCase(one)} ${stateTag(one, desk)}</h2>
          <small>
            ${say('工单', 'Case')} ${one.case} · ${originOf(one, desk)} · ${datesOf(one)}
          </small>
        </div>
        ${caseButtons(props)}
      </div>
      ${subjectOf(props)}
      ${one.source === 'alarm' && alarmSteps(props)}
      ${one.source === 'request' && html`<${Request} ...${props} />`}
      <ol class="history"><${History} page=${one.messages} id=${one.case} desk=${desk} /></ol>
      ${one.state === 'waiting' && html`<button class="small" onClick=${changed}>
        ${say('刷新', 'Refresh')}
      </button>`}
      ${nextStep(props)}
    `;
  });
}

/** One page of several sources: those of each up to the case at which the first of their pages ends. */
async function loadCases(sources: Source[], state: string, after?: string): Promise<Page<Case>> {
  const pages = await Promise.all(
    sources.map((source) =>
      get<Page<Case>>(pathAfter(`v1/cases?source=${source}&state=${state}`, after)),
    ),
  );
  const sign = state === 'open' ? 1 : -1;
  const end = Math.min(...pages.map(({ next }) => (next ? sign * Number(next) : Infinity)));
  const data = pages.flatMap((page) => page.data).filter((one) => sign * one.case <= end);
  data.sort((a, b) => sign * (a.case - b.case));
  return { data, next: end === Infinity ? null : `${sign * end}` };
}

export function Cases(desk: Desk): View {
  const sources = sourcesOf(desk);
  const [named, id] = desk.rest as [Source?, string?];
  const [view, setView] = useState({ source: 'all', state: 'open', cursors: [] as string[] });
  // An address without a case chooses the source. Opening a case keeps the list.
  const source = id ? view.source : (sources.find((each) => each === named) ?? 'all');
  const cursors = source === view.source ? view.cursors : [];
  const { state } = view;
  const list = useLoaded(`${source} ${state} ${cursors.at(-1)}`, () =>
    loadCases(source === 'all' ? sources : [source as Source], state, cursors.at(-1)),
  );
  const turnTo = (to: string[]): void => setView({ source, state, cursors: to });
  const next = list.value?.next;
  const paged = {
    ...list,
    back: cursors.length ? () => turnTo(cursors.slice(0, -1)) : null,
    forward: next ? () => turnTo([...cursors, next]) : null,
  };
  const item = (one: Case): View => html`<a
    class="item"
    href="#/cases/${one.source}/${one.case}"
    aria-current=${`${one.case}` === id ? 'true' : undefined}
    onClick=${() => turnTo(cursors)}
  >
    <b>${titleOfCase(one)}</b>
    ${stateTag(one, desk)}
    <small>${one.case} · ${originOf(one, desk)}</small>
    <small>${deadlineOf(one)}</small>
  </a>`;
  const empty =
    state === 'open'
      ? say('没有待办的工单。', 'No case is open.')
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
      ${shown(
        list,
        ({ data }) => (data.length ? data.map(item) : html`<p class="soft">${empty}</p>`) as View,
      )}
      <${Pager} list=${paged} />
    </div>
    <div class="case ${id ? '' : 'idle'}">
      ${id
        ? html`<${OneCase} key=${id} id=${id} desk=${desk} reloadList=${list.reload} />`
        : html`<p class="soft">
            ${say('选择左侧的工单，查看详情并处理。', 'Choose a case on the left to work on it.')}
          </p>`}
    </div>
  `;
}
