// A large screen that people pass, such as in a town hall. It follows the ledger by itself for weeks. When the
// node gives no answer, the last figures stay, with the time from which they are.
import { useErrorBoundary } from 'preact/hooks';
import { Months } from '../first/months.js';
import { DarkCity, Opening } from '../first/opening.js';
import { type Month, type Story, useStory } from '../first/story.js';
import { basisText, findingOf, widthOf } from '../first/words.js';
import { nodeAddress } from '../node.js';
import { Code } from '../parts/code.js';
import { type Scale, lampsText, scaleFor, windowText } from '../parts/lamps.js';
import { Waiting } from '../parts/marks.js';
import { usePower } from '../parts/power.js';
import { SiteLinks } from '../parts/site_links.js';
import { SyntheticLabel, isSyntheticName } from '../parts/synthetic.js';
import { useTrust } from '../parts/trust_bar.js';
import { day, inOtherLanguage, languageNow, say, time, titleOf } from '../text.js';
import { type View, html, useEffect, useLast, useRef, useState } from '../view.js';

const pauseMs = 60_000;
/** Three answers were missed. */
const oldAfterMs = 3 * pauseMs;

/** Grows every minute, so that answers are asked for again and the page is drawn again. */
function usePulse(): number {
  const [version, setVersion] = useState(0);
  useEffect(() => {
    const timer = setInterval(() => setVersion((now) => now + 1), pauseMs);
    return () => clearInterval(timer);
  }, []);
  return version;
}

/** When the node gave its last answer. 0 before the first one. */
function useAnsweredAt(answer: unknown): number {
  const at = useRef(0);
  const last = useRef<unknown>(null);
  if (answer && answer !== last.current) [last.current, at.current] = [answer, Date.now()];
  return at.current;
}

function sentence(story: Story, month: Month, scale: Scale): string {
  const { before, figure, unit, after, how } = findingOf(story, month);
  return [
    `${before} ${figure} ${unit} ${after}${say('。', '.')}`,
    how,
    lampsText(month.grams, scale),
  ]
    .join(say('', ' '))
    .trim();
}

interface Shown {
  version: number;
  story: Story;
  month: Month;
  most: bigint;
  scale: Scale;
}

/** Whose figures these are, and of which day. Name and label stay while the network is down. */
function Head({ version, answeredAt }: { version: number; answeredAt: number }): View {
  const name = useLast('name', useTrust(version).value)?.genesis.name;
  return html`<div class="head">
    <p class="soft">
      ${[titleOf(name), answeredAt && day(answeredAt)].filter(Boolean).join(' · ')}
    </p>
    ${isSyntheticName(name) && html`<${SyntheticLabel} />`}
  </div>`;
}

function Figures({ story, month, most, scale }: Shown): View {
  const finding = findingOf(story, month);
  const { before, figure, unit, after, how } = finding;
  return html`
    <div class="told">
      <h1 class="finding" data-fact data-mark=${story.is}>
        ${before}
        <br />
        <b style=${{ '--em': widthOf(finding) }}>${figure}<span>${unit}</span></b> ${after}
      </h1>
      <p class="big">${lampsText(month.grams, scale)}</p>
      ${how && html`<p>${how}</p>`}
    </div>
    <${Months} story=${story} most=${most} scale=${scale} steepness=${4} />
  `;
}

/** What was checked, or why nobody should believe the figures now. */
function Standing({
  shown,
  is,
  answeredAt,
}: {
  shown: Shown | null;
  is: string;
  answeredAt: number;
}): View {
  const { value: known } = useTrust(shown?.version);
  const signed = shown?.story.signed;
  const signers = (signed?.signers ?? known?.checkpoint.cosigners ?? []).length;
  if (is === 'wrong') {
    return html`<p class="fault" role="alert">
      ✗ ${say(
        '核对没有通过，请不要相信这些数字。',
        'The check failed. Do not rely on these figures.',
      )}
    </p>`;
  }
  const isOld = answeredAt > 0 && Date.now() - answeredAt > oldAfterMs;
  return html`<div role="status">
    ${shown && html`<p><small>${basisText(shown.story)} ${windowText(shown.scale)}</small></p>`}
    ${is === 'checked' && html`<p>
      <b>✓</b> ${signers > 1
        ? say(
            `${signers} 家单位已独立复算并签名。`,
            `${signers} organisations independently recomputed and signed the ledger.`,
          )
        : signed
          ? say('仅一家单位复算并签名。', 'Only one organisation recomputed and signed the ledger.')
          : say('本设备已核对全部日志条目。', 'This screen has checked the whole ledger itself.')}
    </p>`}
    ${shown && html`<p class="soft" lang=${languageNow() === 'zh' ? 'en' : 'zh'}>
      ${inOtherLanguage(() => sentence(shown.story, shown.month, shown.scale))}
    </p>`}
    ${isOld && html`<p data-old>
      ${say(
        `网络已断开，数据截至 ${time(answeredAt)}。`,
        `Offline. These figures are from ${time(answeredAt)}.`,
      )}
    </p>`}
    <${SiteLinks} />
  </div>`;
}

/** In place of figures that have not come. Nobody is there who could try again. */
const NoAnswer = (): View => html`<div class="told" role="status" data-unanswered>
  <h1 class="big">${say('暂时无法读取账本', 'The ledger is unavailable')}</h1>
  <p>${say('每分钟自动重试。', 'This screen tries again every minute.')}</p>
</div>`;

function Screen({ version }: { version: number }): View {
  const { story, sums, answer, problem } = useStory(null, version);
  const answeredAt = useAnsweredAt(answer);
  const address = nodeAddress();
  const power = usePower(story?.place || 'CN', {
    version,
    documents: sums.books?.documents ?? null,
  });
  const most =
    story?.months.reduce((largest, { grams }) => (grams > largest ? grams : largest), 0n) ?? 0n;
  const scale = scaleFor(most, power && power.is !== 'wrong' ? power : null);
  const shown =
    story?.month && power !== undefined
      ? { version, story, month: story.month, most, scale }
      : null;
  useEffect(() => {
    document.documentElement.lang = languageNow();
    if (sums.left) sums.begin(); // nobody is there who could be asked
  });
  return html`<main class="townhall" id="page" tabindex="-1">
    <${Head} version=${version} answeredAt=${answeredAt} />
    ${shown && html`<${Figures} ...${shown} />`}
    ${story && !story.month && html`<${Opening} /><${DarkCity} />`}
    ${story?.month && !shown && Waiting()}
    ${!story && (problem || sums.failed ? html`<${NoAnswer} />` : Waiting())}
    <div class="foot">
      <${Standing}
        shown=${shown}
        is=${story?.is ?? (sums.failed ? 'wrong' : 'waiting')}
        answeredAt=${answeredAt}
      />
      <p>
        ${say('手机扫码验证', 'Scan to verify')}
        <br />
        <small>${address.replace(/^https?:\/\/|\/$/g, '')}</small>
      </p>
      <${Code} text=${address} title=${address} />
    </div>
  </main>`;
}

/** An answer of the wrong form ends the screen only until the next pulse. */
export default function Wall(): View {
  const version = usePulse();
  const [error, tryAgain] = useErrorBoundary() as [unknown, () => void];
  useEffect(() => tryAgain(), [version]);
  return error
    ? html`<main class="townhall" id="page" tabindex="-1"><${NoAnswer} /></main>`
    : html`<${Screen} version=${version} />`;
}
