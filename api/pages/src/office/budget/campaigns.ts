// The list of campaigns, with what each has spent of its budget.
import type { Page, Problem } from '../../node.js';
import { centsText } from '../../parts/money.js';
import { count, dayNames, say } from '../../text.js';
import { type View, html } from '../../view.js';
import { startOfDay } from '../../zone.js';
import { post, usePages } from '../api.js';
import {
  NewCampaign,
  type Outcomes,
  type Terms,
  type Trigger,
  outcomesText,
  triggerRules,
  worthOf,
} from './campaign_form.js';
import { type Column, type OfficeContext, Action, pagedTable, tag } from '../parts.js';

interface Campaign {
  campaign: number;
  name: string;
  trigger: Trigger;
  points: number;
  budget: number;
  grants: number;
  first_day: string;
  last_day: string;
  state: 'planned' | 'running' | 'over' | 'used_up' | 'stopped';
  rows: Outcomes | null;
}

interface CampaignPage extends Page<Campaign> {
  terms?: Terms;
  unavailable?: Problem;
}

/** Explains why a feature is unavailable. The gateway puts commands between backticks, which become `<code>`. */
export function unavailableNote(lead: string, { detail, detail_zh }: Problem): View {
  const parts = say(detail_zh ?? detail, detail).split('`');
  return html`<p class="note">
    <b>${lead}</b>
    ${parts.map((part, n) => (n % 2 ? html`<code>${part}</code>` : part))}
  </p>`;
}

function stateTag({ state, rows }: Campaign): View {
  if (rows) return tag(say('已提交发放', 'Sent for payment'));
  return {
    planned: tag(say('未开始', 'Planned')),
    running: tag(say('进行中', 'Running'), 'good'),
    over: tag(say('已结束', 'Over')),
    used_up: tag(say('预算已用完', 'Budget used up'), 'lit'),
    stopped: tag(say('已停止', 'Stopped')),
  }[state];
}

function stopButton({ campaign, name, state }: Campaign, stopped: () => void): View {
  if (state !== 'running' && state !== 'planned') return null;
  return html`<${Action}
    label=${say('停止', 'Stop')}
    title=${say(`停止“${name}”`, `Stop “${name}”`)}
    button=${say('立即停止', 'Stop now')}
    isDangerous
    act=${() => post(`v1/campaigns/${campaign}/stop`).then(stopped)}
  >
    <p>
      ${say(
        '已计入活动的积分照常到账，之后不再发放。停止后不能恢复，只能新建活动。',
        'Points that it has already given still arrive, and nobody gets any more. To continue later, request a new campaign.',
      )}
    </p>
  <//>`;
}

export function Campaigns({ may, about }: OfficeContext): View {
  const list = usePages<Campaign>('v1/campaigns');
  const { terms, unavailable } = (list.value as CampaignPage | null) ?? {};
  const amount = (points: number): string =>
    terms
      ? centsText(worthOf(points, terms), terms.currency)
      : count(points) + say(' 积分', ' points');
  const days = (campaign: Campaign): string =>
    dayNames(startOfDay(campaign.first_day), startOfDay(campaign.last_day));
  const columns: Column<Campaign>[] = [
    {
      title: say('活动', 'Campaign'),
      cell: (campaign) => html`
        <b>${campaign.name}</b>
        <small>${say('编号', 'No.')} ${campaign.campaign} · ${days(campaign)}</small>
      `,
    },
    {
      title: say('规则', 'Rule'),
      cell: (campaign) =>
        campaign.rows ? outcomesText(campaign.rows) : triggerRules()[campaign.trigger],
    },
    {
      title: say('每次积分', 'Points each'),
      isNumber: true,
      cell: (campaign) => count(campaign.points),
    },
    { title: say('人次', 'Grants'), isNumber: true, cell: (campaign) => count(campaign.grants) },
    {
      title: say('已用 / 预算', 'Used / budget'),
      isNumber: true,
      cell: ({ grants, points, budget }) => html`
        ${amount(grants * points)} <span class="soft">/ ${amount(budget)}</span>
        <progress aria-hidden="true" max=${budget} value=${grants * points} />
      `,
    },
    {
      title: say('状态', 'State'),
      isNumber: true,
      cell: (campaign) => html`
        ${stateTag(campaign)} ${may('manager') && stopButton(campaign, list.reload)}
      `,
    },
  ];
  return html`<section data-campaigns>
    <div class="row apart">
      <div class="row">
        <h2>${say('活动', 'Campaigns')}</h2>
        ${terms && html`<small>
          ${say(
            `本单位出资，不计入减排量。经表决的赠送额度：每月 ${amount(terms.month_budget)}，每日 ${amount(terms.day_budget)}。`,
            `At your cost, and without CO₂. You may grant ${amount(terms.month_budget)} a month and ${amount(terms.day_budget)} a day.`,
          )}
        </small>`}
      </div>
      ${terms && html`<${NewCampaign}
        terms=${terms}
        closed=${list.reload}
        hasUsers=${about.parts.includes('wallet')}
        needsPhone=${about.phone === true}
      />`}
    </div>
    ${unavailable &&
      unavailableNote(say('暂时无法开展活动：', 'Campaigns are unavailable: '), unavailable)}
    ${pagedTable(
      list,
      columns,
      unavailable
        ? ''
        : say(
            '还没有活动。新建的活动经另一位主管复核后显示在这里。',
            'No campaigns yet. A new one appears here once another manager has approved it.',
          ),
    )}
  </section>`;
}
