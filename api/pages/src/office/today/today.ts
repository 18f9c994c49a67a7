// Today: one sentence, what needs a person here and at the members that share, and yesterday's rides.
import type { Proposal } from '../../../../js/src/contract.js';
import { readAll } from '../../node.js';
import { proposalTitle } from '../../parts/proposal_words.js';
import { clock, count, dayName, say, time } from '../../text.js';
import { type View, html } from '../../view.js';
import { onlyVerifies, useFollowed, useGet, useLoaded } from '../api.js';
import { withLanguage } from '../node_link.js';
import { type OfficeContext, facts, whenLoaded } from '../parts.js';
import { sayRides } from '../wording.js';
import { BudgetBox } from './budget.js';
import { type Provider, providersOf, ridesTable, skyline, total } from './rides.js';
import {
  type Day,
  type Item,
  type Task,
  counted,
  durationText,
  listText,
  stateText,
  taskOf,
} from './words.js';

function ridesSentence(providers: Provider[]): string {
  const known = providers.filter(({ isKnown }) => isKnown);
  if (!known.length) return say('今日', 'Today');
  const received = total(known.map((each) => each.received));
  const issued = count(total(known.map((each) => each.issued)));
  if (!received) return sayRides('昨天的出行尚未收到。', 'No rides of yesterday have arrived.');
  const waiting = total(known.map((each) => each.unsent + each.unverified));
  const rest = waiting
    ? sayRides(`，${count(waiting)}\u00a0次等待核证`, `, ${count(waiting)} awaiting verification`)
    : '';
  return sayRides(
    `昨天 ${count(received)}\u00a0次出行，${issued}\u00a0次已到账${rest}。`,
    `${counted(received, 'ride')} yesterday, ${issued} credited${rest}.`,
  );
}

function tasksSentence({ items, ledger_read: read }: Day): View {
  if (!items.length && !read)
    return say('正在读取账本，请稍后刷新。', 'The ledger is being read. Refresh soon.');
  if (!items.length) return say('没有需要处理的事。', 'Nothing needs a person.');
  const yours = items.filter((item) => item.for_you).length;
  const all = say(
    `共有 ${items.length} 件事待办，`,
    `${counted(items.length, 'thing needs', 'things need')} a person; `,
  );
  if (!yours) return all + say('都不用您处理。', 'none is for you.');
  return html`
    ${all}
    <b>${say(`其中 ${yours} 件等您处理`, `${yours} ${yours === 1 ? 'is' : 'are'} for you`)}</b>
    ${say('。', '.')}
  `;
}

function whoText(
  { for_you: isYours, waits_for: members, kind }: Item,
  context: OfficeContext,
): string {
  if (isYours) return say('等您处理', 'For you');
  if (kind === 'requests' && context.may('manager'))
    return say('等另一位主管', 'For another manager');
  const names = members.map((each) =>
    each === context.about.member ? say('本单位同事', 'your colleagues') : context.memberName(each),
  );
  return names.length ? say('等', 'For ') + listText(names) : '';
}

function taskRow(item: Item, task: Task, day: Day, context: OfficeContext): View {
  const others = task.page ? [task.page, say('查看', 'View')] : [];
  const [href = '', label] = (item.for_you && task.link) || others;
  const waited = durationText(day.time - item.since);
  return html`<li class=${item.for_you ? 'yours' : ''}>
    <div><b>${task.title}</b><small>${task.detail}</small></div>
    <div class="who">
      ${whoText(item, context)}
      ${item.since > 0 && html`<small class=${task.isUrgent ? 'red' : ''}>
        ${say(`已等 ${waited}`, `${waited} so far`)}
      </small>`}
      ${item.due && html`<small class=${task.isUrgent ? 'red' : ''}>
        ${say(`${time(item.due * 1000)} 截止`, `Due ${time(item.due * 1000)}`)}
      </small>`}
    </div>
    <div class="go">
      ${href && html`<a
        class="button small"
        href=${href.startsWith('http') ? withLanguage(href) : href}
        target=${href.startsWith('http') ? '_blank' : undefined}
        rel="noreferrer"
      >
        ${label}
      </a>`}
    </div>
  </li>`;
}

/** The to-do list. The person's own tasks come first; within each group the urgent ones, then the oldest, then what ends first. */
function Tasks({ day, context }: { day: Day; context: OfficeContext }): View {
  const ids = day.items.filter(({ kind }) => kind === 'proposal').map(({ id }) => id);
  // Until the node answers, a proposal has the title of its type.
  const proposals = useLoaded(ids.join(), async () =>
    ids.length ? readAll<Proposal>('v1/proposals', { state: 'open' }) : [],
  );
  const described = day.items.map((item) => {
    const task = taskOf(item, context, day.time);
    const action = proposals.value?.find(({ id }) => id === item.id)?.action;
    if (action)
      task.title = say('决议：', 'Proposal: ') + proposalTitle(action, context.memberName);
    return { item, task, rank: (item.for_you ? 0 : 2) + (task.isUrgent ? 0 : 1) };
  });
  described.sort(
    (a, b) =>
      a.rank - b.rank || (a.item.since || (a.item.due ?? 0)) - (b.item.since || (b.item.due ?? 0)),
  );
  return html`<section>
    <h2>${say('待办', 'To do')} <small>${say('先列您的，再列其他人的', 'Yours first')}</small></h2>
    <ul class="tasks">${described.map(({ item, task }) => taskRow(item, task, day, context))}</ul>
    ${!described.length && html`<p class="soft">${say('暂无待办。', 'Nothing waits.')}</p>`}
  </section>`;
}

function sources({ members, ledger_read: read }: Day, { about, memberName }: OfficeContext): View {
  const asOf = (time: number): string =>
    say(`${clock(time * 1000)} 更新`, `as of ${clock(time * 1000)}`);
  const peers = members
    .filter(({ member }) => member !== about.member)
    .map(({ member, state, reported }): [string, View] => [
      memberName(member),
      state === 'answers'
        ? asOf(reported)
        : stateText(state) + (state === 'silent' && reported ? ` · ${asOf(reported)}` : ''),
    ]);
  return html`<section class="sources">
    <h2>${say('数据来源', 'Sources')}</h2>
    ${facts([[say('账本', 'Ledger'), read ? asOf(read) : stateText('unasked')], ...peers])}
    <small>
      ${sayRides(
        '出行数和告警由各成员自行报告，每五分钟更新；以账本为准。待办只含本单位和以上来源的事项，各单位看到的数量可能不同。',
        'Members report their own rides and alarms, every five minutes. The ledger has the binding figures. To do has only our own items and those of these sources, so other offices may count differently.',
      )}
    </small>
  </section>`;
}

function screen(day: Day, context: OfficeContext, reload: () => void): View {
  const providers = providersOf(day, context);
  const isPartial =
    providers.some((each) => each.isKnown) && providers.some((each) => !each.isKnown);
  return html`
    <header>
      <div class="sentence">
        <small>
          ${dayName(day.time * 1000)} · ${clock(day.time * 1000)}
          ${' · '}
          <button class="plain" onClick=${reload}>${say('刷新', 'Refresh')}</button>
        </small>
        <h1>${ridesSentence(providers)}</h1>
        <p>${tasksSentence(day)}</p>
        ${isPartial && html`<small>
          ${say('不含暂无数据的报送方。', 'Providers without figures are not included.')}
        </small>`}
      </div>
      ${skyline(providers)}
    </header>
    <div class="columns">
      <${Tasks} day=${day} context=${context} />
      <div class="beside">
        ${context.may('finance', 'manager') && !onlyVerifies(context.about) &&
          html`<${BudgetBox} />`}
        ${sources(day, context)}
      </div>
    </div>
    ${providers.length > 0 && html`<section class="rides">
      <h2>
        ${sayRides('昨天的出行', "Yesterday's rides")}
        <small>
          ${sayRides(
            '只计已绑定的卡。收到 = 未计入 + 等待中 + 已到账（含超限记 0 克的）',
            'Linked cards only. Received = not counted + waiting + credited (with 0 g if over a limit)',
          )}
        </small>
      </h2>
      ${ridesTable(providers)}
    </section>`}
  `;
}

export function Today(context: OfficeContext): View {
  const day = useFollowed(useGet<Day>('v1/today'));
  return whenLoaded(day, (value) => screen(value, context, day.reload));
}
