// Notes beside a balance: why it is 0 during a shortfall, a coming rate, and the newest bonus.
import { type Points, balanceNote, bonusText, shortfallText } from '../../../js/src/app.js';
import { to } from '../route.js';
import { say, titleOf } from '../text.js';
import { type View, html, useAnswer } from '../view.js';
import { Row, disc, stacked } from './layout.js';
import type { Shown } from './session.js';
import { changeOf } from './words.js';

function Shortfall({ app, overview, points }: Shown & { points: Points }): View {
  const { value } = useAnswer(JSON.stringify(points), () => app.explainShortfall(points));
  const name = overview.points.length > 1 ? titleOf(points.title) : say('积分', 'points');
  return html`<p class="w-aside" data-shortfall=${points.shortfall}>
    <b>${say(`${name}为什么是 0？`, `Why 0 ${name}?`)}</b>
    <br />
    ${titleOf(value ?? shortfallText(points))}
  </p>`;
}

export const Shortfalls = (shown: Shown): View => html`
  ${shown.overview.points.map(
    (points) => points.shortfall > 0 && html`<${Shortfall} ...${shown} points=${points} />`,
  )}
`;

export function ComingRate({ app, overview, programme }: Shown & { programme: string }): View {
  const { value } = useAnswer(`${programme} ${overview.today}`, () => app.comingRate(programme));
  return value && html`<p class="w-aside" data-coming>${titleOf(value)}</p>`;
}

/** Shows only while a bonus or its revocation is the last thing that happened to the account. */
export function NewestBonus({ app, overview: { home, points } }: Shown): View {
  const { value: line } = useAnswer(JSON.stringify(points), () => app.newestLine());
  if (!line?.source?.grant) return null;
  // A revocation can have several lines, so only the history shows its amount.
  const isGiven = line.type === 'activity.attest';
  return html`<${Row}
    data-bonus
    lead=${disc('gift')}
    href=${to('wallet', 'history', 'all')}
    title=${titleOf(line.source.title)}
    detail=${stacked(
      titleOf(bonusText(line.source.grant)),
      isGiven ? titleOf(balanceNote([line])) : '',
    )}
    end=${isGiven && line.amount !== '0' && html`<b>${changeOf(line, home)}</b>`}
  />`;
}
