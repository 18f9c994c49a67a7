// Messages by day, below the check-in while a campaign runs.
import type { Message, MessageDay } from '../../../js/src/service.js';
import type { IconName } from '../parts/icons.js';
import { to } from '../route.js';
import { say, titleOf } from '../text.js';
import { type View, html, useAnswer, useRef, useState } from '../view.js';
import { CheckInRow } from './daily.js';
import { Row, Screen, disc, head } from './layout.js';
import { Lines } from './lists.js';
import { serviceOf, useOffice } from './service.js';
import type { Shown } from './session.js';
import { dayName, pointsText } from './words.js';

const icons: { [kind in Message['kind']]: IconName } = {
  ...{ trips: 'metro', bike: 'bike', records: 'meter', bonus: 'gift', goodwill: 'gift' },
  ...{ corrected: 'undo', points: 'list', expiring: 'clock', shortfall: 'undo' },
  ...{ answer: 'chat', staff: 'lock', read: 'eye' },
};

function TodaysCheckIn(shown: Shown): View {
  const { value } = useAnswer('check-in', serviceOf(shown).todaysCheckIn, shown.version);
  return value && html`<div class="w-daily"><${CheckInRow} ...${shown} checkIn=${value} /></div>`;
}

function nextStep({ kind, about }: Message, hasOffice: boolean | null): View {
  if (kind === 'expiring')
    return html`<a href=${to('wallet', 'rewards')}>${say('去兑好礼', 'See the rewards')}</a>`;
  if (!about || !hasOffice) return null;
  const query = new URLSearchParams({ provider: about.provider, day: about.day ?? '' });
  return html`<a href="${to('wallet', 'help')}?${query}">${say('有疑问', 'Ask about it')}</a>`;
}

export function Messages(shown: Shown): View {
  const hasOffice = useOffice(shown);
  const [isComplete, setComplete] = useState(true);
  // Reading the list marks it as read, but what was new stays marked until the holder leaves.
  const fresh = useRef(new Set<string>()).current;
  const read = async (page: { before: string }) => {
    const found = await serviceOf(shown).messages(page);
    if (!page.before || !found.isComplete) setComplete(found.isComplete);
    return found;
  };
  const row = (message: Message): View => {
    const { id, kind, points } = message;
    if (message.isUnread) fresh.add(id);
    const [title, isNew] = [titleOf(message.title), fresh.has(id)];
    return html`<${Row}
      data-message=${kind}
      lead=${disc(icons[kind], isNew)}
      title=${html`<span class="w-subject">
        ${isNew ? html`<b data-new>${title}</b>` : title}
        ${points !== 0 && html`<b>${points < 0 ? '−' : '+'}${pointsText(Math.abs(points))}</b>`}
      </span>`}
      detail=${html`${titleOf(message.text)} ${nextStep(message, hasOffice)}`}
    />`;
  };
  const group = ({ day, messages }: MessageDay): View => html`<div class="w-messages">
    ${head(day === shown.overview.today ? say('今天', 'Today') : dayName(day))}
    ${messages.map(row)}
  </div>`;
  const foot =
    hasOffice &&
    html`<p class="w-links">
      <a href=${to('wallet', 'help')}>${say('没有积分？帮助与反馈', 'Missing points? Get help')}</a>
    </p>`;
  return html`<${Screen} back="" heading=${say('消息', 'Messages')} foot=${foot}>
    <${TodaysCheckIn} ...${shown} />
    ${!isComplete && html`<p class="w-aside" role="status">
      ${say(
        '暂时连不上运营方，客服的消息可能不全。',
        'The operator does not answer just now, so its messages may be missing.',
      )}
    </p>`}
    <${Lines}
      name="wallet messages"
      read=${read}
      version=${shown.version}
      rows=${(days: MessageDay[]) => days.map(group)}
      empty=${say('暂无消息', 'No messages yet')}
    />
  <//>`;
}
