// A measurement over time, as a line and as a table for those who do not see it.
import uPlot from 'uplot';
import { languageNow, say, time } from '../text.js';
import { type View, html, useEffect, useRef } from '../view.js';
import { formatted } from '../zone.js';
import type { Moment } from './node_state.js';

interface Shown {
  title: string;
  history: Moment[];
  value: (moment: Moment) => number;
  text: (value: number) => string;
}

const height = 150;
const rowsMax = 12;
const minuteMs = 60_000;

/** The texts below the line: times with seconds at first, days after a while. */
function moments(history: Moment[]): (seconds: number) => string {
  const lasts = (history.at(-1)?.time ?? 0) - (history[0]?.time ?? 0);
  const clock: Intl.DateTimeFormatOptions = {
    hour: '2-digit',
    minute: '2-digit',
    hourCycle: 'h23',
  };
  let fields = clock;
  if (lasts < 10 * minuteMs) fields = { ...clock, second: '2-digit' };
  else if (lasts > 36 * 60 * minuteMs) fields = { month: 'short', day: 'numeric' };
  return (seconds) => formatted(languageNow(), fields, seconds * 1_000);
}

function draw(place: HTMLElement, { title, history, value, text }: Shown): uPlot {
  const moment = moments(history);
  const [soft, strong] = ['.soft', '.strong'].map(
    (name) => getComputedStyle(place.querySelector(name) ?? place).color,
  );
  const axis = {
    stroke: soft ?? '',
    grid: { stroke: soft ?? '', width: 0.2 },
    ticks: { show: false },
  };
  return new uPlot(
    {
      width: place.clientWidth,
      height,
      // From 0, so that a small change looks small.
      scales: { x: { time: true }, y: { range: (_, __, most) => [0, Math.max(1, most * 1.1)] } },
      axes: [
        { ...axis, space: 76, values: (_, all) => all.map(moment) },
        { ...axis, size: 76, values: (_, all) => all.map(text) },
      ],
      series: [
        {
          label: say('时间', 'Time'),
          value: (_, seconds) => (seconds === null ? '' : time(seconds * 1_000)),
        },
        {
          label: title,
          value: (_, each) => (each === null ? '' : text(each)),
          stroke: strong ?? '',
          width: 2,
        },
      ],
    },
    [history.map((each) => each.time / 1_000), history.map(value)],
    place,
  );
}

export function Chart(shown: Shown): View {
  const { title, history, value, text } = shown;
  const place = useRef<HTMLElement>(null);
  useEffect(() => {
    const element = place.current;
    if (!element) return undefined;
    const plot = draw(element, shown);
    const watch = new ResizeObserver(() => plot.setSize({ width: element.clientWidth, height }));
    watch.observe(element);
    return () => {
      watch.disconnect();
      plot.destroy();
    };
  }, [history, title]);
  if (history.length < 2) return null;
  const step = Math.ceil(history.length / rowsMax);
  const rows = history.filter((_, i) => i % step === 0);
  return html`<figure class="trend">
    <figcaption><h3>${title}</h3></figcaption>
    <div ref=${place} aria-hidden="true"><i class="soft"></i><i class="strong"></i></div>
    <table class="unseen">
      <caption>${title}</caption>
      <tbody>
        ${rows.map(
          (moment) => html`<tr><th>${time(moment.time)}</th><td>${text(value(moment))}</td></tr>`,
        )}
      </tbody>
    </table>
  </figure>`;
}
