// The first page. It tells what was saved in a month, shows it as lamps that can be counted, and says why that can
// be believed. What has no data yet is left out.
import { DarkCity, Opening } from '../first/opening.js';
import { Months, Total } from '../first/months.js';
import { OwnRide } from '../first/own_ride.js';
import { Places, Ways } from '../first/parts_of_month.js';
import { Proof } from '../first/proof.js';
import { Since, savedAsSigned, savedBy } from '../first/since.js';
import { type Month, type Story, useStory } from '../first/story.js';
import { findingOf, widthOf } from '../first/words.js';
import { useLive } from '../live.js';
import { type Scale, lampsText, scaleFor } from '../parts/lamps.js';
import { Problems, Waiting } from '../parts/marks.js';
import { type Power, usePower } from '../parts/power.js';
import type { Place } from '../route.js';
import { type View, html, useEffect } from '../view.js';

/** The sentence with the one large figure, and what it is like. */
function Finding({
  story,
  month,
  scale,
  power,
}: {
  story: Story;
  month: Month;
  scale: Scale;
  power: Power | null;
}): View {
  const finding = findingOf(story, month);
  const { before, figure, unit, after, how } = finding;
  const like = lampsText(month.grams, scale);
  const standing = story.is === 'checked' ? power?.is : story.is;
  return html`<div>
    <h1 class="finding" data-fact data-mark=${story.is}>
      ${before}
      <br />
      <b style=${{ '--em': widthOf(finding) }}>${figure}<span>${unit}</span></b> ${after}
    </h1>
    ${like && story.is !== 'wrong' && html`<p class="big" data-fact data-mark=${standing}>
      ${like}
    </p>`}
    ${how && html`<p data-fact data-mark=${story.is}>${how}</p>`}
  </div>`;
}

export default function Overview({ query }: Place): View {
  const live = useLive();
  const { story, sums, published, problem } = useStory(query.get('month'), live.version);
  const signed = sums.books ? null : (story?.signed ?? null);
  // Signed sums name no documents, so these are proven one by one.
  const documents = sums.books?.documents ?? (signed ? undefined : null);
  const found = usePower(story?.place || 'CN', { documents });
  const power = found ?? null;
  const isAdded = sums.books !== null;
  useEffect(() => {
    if (isAdded) void import('../pages_read.js').catch(() => null); // so that the next page opens at once
  }, [isAdded]);
  if (problem) return html`<${Problems} problem=${problem} />`;
  if (!story)
    return sums.failed
      ? html`<${Proof} is="wrong" sums=${sums} signed=${null} isEmpty=${true} power=${null} />`
      : Waiting();
  const { is, months, month } = story;
  const most = months.reduce((largest, { grams }) => (grams > largest ? grams : largest), 0n);
  const scale = scaleFor(most, power?.is === 'wrong' ? null : power);
  const shown = { story, most, scale };
  const saved = sums.books ? savedBy(sums.books) : published && savedAsSigned(published);
  return html`<div>
    <div class="top">
      ${month
        ? html`<${Finding} story=${story} month=${month} scale=${scale} power=${power} />`
        : html`<${Opening} />`}
      <${Proof} is=${is} sums=${sums} signed=${signed} isEmpty=${!month} power=${power} />
      ${month
        ? found !== undefined && // or all houses would change
          html`<div>
            <${Months} ...${shown} />
            <${Total} ...${shown} />
          </div>`
        : html`<${DarkCity} />`}
      ${saved && html`<${Since} saved=${saved} />`}
    </div>
    ${is !== 'wrong' && html`<div class="chapters">
      ${is !== 'waiting' && html`<${OwnRide}
        ways=${story.ways.map(([way]) => way)}
        power=${power}
        documents=${documents}
      />`}
      <${Places} story=${story} scale=${scale} />
      <${Ways} story=${story} scale=${scale} />
    </div>`}
  </div>`;
}
