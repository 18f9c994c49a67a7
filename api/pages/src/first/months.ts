// A house for each month. The month that the page tells about is lit once its sum was checked.
import { type Scale, House, widthFor, windowText, windowsOf } from '../parts/lamps.js';
import { withFilter } from '../route.js';
import { decimal, massText, roundTo, say, sum } from '../text.js';
import { type View, html } from '../view.js';
import type { Month, Story } from './story.js';
import { basisText, monthMark, monthWords } from './words.js';

const shownMost = 7;

const units = (): [digits: number, name: string][] => [
  say('', 'en') ? [12, 'Mt'] : [10, '万吨'],
  [9, say('千吨', 'kt')],
  [6, say('吨', 't')],
  [3, say('公斤', 'kg')],
  [0, say('克', 'g')],
];

/** Three digits at most for the best month, so that it fits above a house on a phone. */
function shortMass(grams: bigint, most: bigint): { figure: string; unit: string } {
  const { length } = String(most);
  const [digits, unit] = units().find(([each]) => length > each) ?? [0, ''];
  const shown = digits ? Math.max(0, 3 - (length - digits)) : 0;
  const [front = '', rest = ''] = decimal(
    roundTo(grams, 10n ** BigInt(digits - shown)),
    digits,
    shown,
  ).split('.');
  return { figure: shown ? `${front}.${rest.padEnd(shown, '0')}` : front, unit };
}

const linkTo = ({ name }: Month): string => withFilter('month', name);

interface Shown {
  story: Story;
  most: bigint;
  scale: Scale;
  /** How many times the largest house is as high as wide. */
  steepness?: number;
}

function OneMonth({
  month,
  isFirst,
  story,
  most,
  scale,
  steepness,
}: Shown & { month: Month; isFirst: boolean }): View {
  const isChosen = month.name === story.month?.name;
  const { figure, unit } = shortMass(month.grams, most);
  return html`<li
    class=${isChosen && story.is === 'checked' ? 'lit' : ''}
    data-fact
    data-mark=${story.is}
  >
    <a href=${linkTo(month)} aria-current=${isChosen ? 'true' : null}>
      <span>${figure}<span class=${isChosen ? '' : 'unseen'}> ${unit}</span></span>
      <${House} lit=${windowsOf(month.grams, scale)} wide=${widthFor(most, scale, steepness)} />
      ${monthMark(month.name, isFirst)}
    </a>
  </li>`;
}

/** Some months beside each other, with the chosen one, and the way to others. */
export function Months(shown: Shown): View {
  const { months, month } = shown.story;
  const newer = months.length - 1 - months.findIndex(({ name }) => name === month?.name);
  const end = months.length - Math.floor(newer / shownMost) * shownMost;
  const begin = Math.max(0, end - shownMost);
  const [earlier, later] = [months[begin - 1], months[end]];
  return html`<div>
    <ol class="months">
      ${months
        .slice(begin, end)
        .map(
          (each, i) => html`<${OneMonth}
            key=${each.name}
            ...${shown}
            month=${each}
            isFirst=${i === 0}
          />`,
        )}
    </ol>
    ${(earlier ?? later) && html`<p class="others">
      ${earlier && html`<a href=${linkTo(earlier)}>${say('更早', 'Earlier')}</a>`}
      ${later && html`<a href=${linkTo(later)}>${say('更近', 'Later')}</a>`}
    </p>`}
  </div>`;
}

/** All months together, which one was the best, and what a window is. */
export function Total({ story, most, scale }: Shown): View {
  const { months, now, is } = story;
  const [first] = months;
  const best = months.find(({ grams }) => grams === most);
  const windows = html`<small>${basisText(story)}<br />${windowText(scale)}</small>`;
  if (!first || !best || months.length < 2) return html`<p>${windows}</p>`;
  const [total, since, record] = [
    massText(sum(months.map(({ grams }) => grams))),
    monthWords(first.name, now),
    monthWords(best.name, now),
  ];
  return html`<p data-fact data-mark=${is}>
    ${say(
      `${since}以来一共 ${total}，${record}最多。`,
      `${total} since ${since}. ${record} had the most.`,
    )}
    <br />
    ${windows}
  </p>`;
}
