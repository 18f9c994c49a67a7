// The total by month. Home verifies only the newest; this screen verifies each older one that is opened.
import type { MonthCheck } from '../../../js/src/app.js';
import { monthText } from '../../../js/src/service.js';
import { useWork } from '../parts/work.js';
import { massText, monthName, say, titleOf } from '../text.js';
import { type View, html, useState } from '../view.js';
import { failedProof } from './home.js';
import { Row, Screen, ticked } from './layout.js';
import type { Shown } from './session.js';

function stateText(month: MonthCheck): View {
  const text = titleOf(monthText(month, massText));
  return month.state === 'verified' ? ticked(text) : text;
}

export function Months({ app, overview, verifyMonth }: Shown): View {
  const { isBusy, fault, run } = useWork();
  const [opened, setOpened] = useState('');
  const { months, verification } = app.last() ?? overview;
  const open = (month: string): void =>
    run(async () => {
      setOpened(month);
      const after = await verifyMonth(month);
      if (
        after.verification.state === 'failed' ||
        after.months.some((each) => each.month === month && each.state !== 'pending')
      )
        return;
      throw new Error(
        say('暂时无法验真，请稍后重试。', 'It cannot be checked now. Try again later.'),
      );
    });
  const row = (each: MonthCheck): View => html`<${Row}
    data-month=${each.month}
    data-state=${each.state}
    title=${monthName(each.month)}
    detail=${isBusy && opened === each.month ? say('正在验真…', 'Checking…') : stateText(each)}
    end=${html`<b>${massText(each.grams)}</b>`}
    onClick=${each.state === 'pending' ? () => open(each.month) : undefined}
  />`;
  return html`<${Screen} back="" heading=${say('按月验真', 'Checks by month')}>
    <p class="soft">
      ${say(
        '最近一个月自动验真，更早的月份点开后验真。',
        'The newest month is checked at once, and an older one when you open it.',
      )}
    </p>
    ${verification.state === 'failed' && html`<p>${failedProof(verification.reason)}</p>`}
    ${fault}
    <div class="w-ruled">${months.map(row)}</div>
  <//>`;
}
