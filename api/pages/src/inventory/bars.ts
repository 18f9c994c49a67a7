// Bars that show parts of a whole.
import { type Amount, count, say, sum } from '../text.js';

import { type View, html } from '../view.js';
import { FactorFrom } from './published.js';
import { type Line, type SourceSum, gramsOf, partTexts } from './sums.js';
import { amountShown, factorShown } from './units.js';
import { sourceName } from './words.js';

const width = 1000;

const lengthOf = (part: Amount, whole: Amount): number =>
  BigInt(whole) > 0n ? Number((BigInt(part) * BigInt(width)) / BigInt(whole)) : 0;

interface Part {
  grams: Amount;
  look: string;
}

/** Parts one behind the other. What is left of the whole stays empty. */
export function Bar({ parts, whole }: { parts: Part[]; whole: Amount }): View {
  let at = 0;
  const drawn = parts.map(({ grams, look }) => {
    const length = lengthOf(grams, whole);
    at += length;
    return html`<path class=${look} d="M${at - length} 0h${length}v1h-${length}z" />`;
  });
  return html`<svg
    class="bar"
    viewBox="0 0 ${width} 1"
    preserveAspectRatio="none"
    aria-hidden="true"
  >
    ${drawn}
  </svg>`;
}

const OneLine = ({ line }: { line: Line }): View => html`<li>
  <span><bdi>${line.what}</bdi></span>
  <b class="amount">${count(gramsOf(line))} ${say('克', 'g')}</b>
  <p>
    ${amountShown(line.amount, line.unit)} × ${factorShown(line.factor, line.unit)} · <${FactorFrom}
      from=${line.from}
    />
  </p>
</li>`;

/** A bar for each source. Its lines stand behind it, in exact grams. */
export function SourceBars({ sources }: { sources: SourceSum[] }): View {
  const whole = sum(sources.map(({ grams }) => grams));
  const texts = partTexts(sources.map(({ grams }) => grams));
  return html`<div class="emitted">
    ${sources.map(
      ({ source, lines, grams }, i) => html`<details class="opens" data-source=${source}>
        <summary>
          <span>${sourceName(source)}</span>
          <${Bar} parts=${[{ grams, look: 'out' }]} whole=${whole} />
          <b class="amount" title="${count(grams)} g">${texts[i]}</b>
        </summary>
        <ol class="entries">${lines.map((line) => html`<${OneLine} line=${line} />`)}</ol>
      </details>`,
    )}
  </div>`;
}
