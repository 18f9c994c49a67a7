// The standing consent to pooling: its row on the Me tab, and the screen that says what the user gives up and gets.
import type { Refusal } from '../../../js/src/refusal.js';
import type { Pooling } from '../../../js/src/app.js';
import { poolingStopPending, poolingTerms } from '../../../js/src/service.js';
import { icon } from '../parts/icons.js';
import { Waiting, troubleOf } from '../parts/marks.js';
import { told, useWork } from '../parts/work.js';
import { to } from '../route.js';
import { massText, say, time, titleOf } from '../text.js';
import { type View, html, useAnswer } from '../view.js';
import { termsText } from './demo.js';
import { Row, Screen, fact, point } from './layout.js';
import { obstacleTo } from './obstacle.js';
import type { Shown } from './session.js';

const heading = (): string => say('减排量归集', 'Pooling');
const usePooling = ({ app, version }: Shown) =>
  useAnswer('pooling', () => told(app.pooling()), version);
const canStop = ({ since, waitingGrams }: Pooling): boolean => since !== null || waitingGrams > 0;

function StopButton({ app, refresh }: Shown): View {
  const { isBusy, fault, run } = useWork();
  const unheard = (refusal: Refusal): never => {
    if (refusal.code === 'account_frozen') throw refusal;
    throw new Error(titleOf(poolingStopPending));
  };
  return html`
    <div class="w-actions">
      <button
        class="quiet"
        data-stop-pooling
        disabled=${isBusy}
        onClick=${() => run(() => app.stopPooling().then(refresh, unheard))}
      >
        ${say('停止归集', 'Stop pooling')}
      </button>
    </div>
    ${fault}
  `;
}

export function PoolingRow(shown: Shown): View {
  const { value } = usePooling(shown);
  if (!value || !(value.offer || canStop(value))) return null;
  const detail = value.since
    ? say('已授权：每月把减排量转让给平台', 'On: your savings go to the operator each month')
    : say('未授权', 'Off');
  return html`
    <${Row}
      data-pooling=${value.since ? 'on' : 'off'}
      lead=${icon('out')}
      href=${to('wallet', 'pooling')}
      title=${heading()}
      detail=${detail}
    />
    ${canStop(value) && html`<${StopButton} ...${shown} />`}
  `;
}

function Consent(shown: Shown & { pooling: Pooling }): View {
  const { app, refresh, overview, pooling } = shown;
  const { offer, since, signsHere, waitingGrams, pooledGrams } = pooling;
  const { isBusy, fault, run } = useWork();
  const named = useAnswer(`member ${offer?.to}`, async () => offer && app.memberName(offer.to));
  if (!offer)
    return html`<p class="soft">
      ${say('此账户暂不支持归集。', 'Pooling is not offered for this account.')}
    </p>`;
  const [operator, held] = [
    titleOf(named.value ?? undefined, offer.to),
    massText(Number(overview.home.grams)),
  ];
  return html`
    ${poolingTerms(offer, operator, held).map((term) =>
      point(term.icon, titleOf(term.title), titleOf(term.text)),
    )}
    <p class="w-aside w-terms">${termsText(offer.text)}</p>
    ${(canStop(pooling) || pooledGrams > 0) && html`<dl class="w-facts" data-pooled>
      ${since &&
        fact(
          say('授权时间', 'Agreed'),
          time(since * 1000),
          signsHere ? null : say('由另一台设备签署', 'Another device signs'),
        )}
      ${fact(say('待归集', 'Signed, not yet pooled'), massText(waitingGrams))}
      ${fact(say('已归集', 'Pooled so far'), massText(pooledGrams))}
    </dl>`}
    ${!signsHere && obstacleTo('spend', shown)}
    ${!signsHere && !overview.obstacles.spend && html`
      <div class="w-actions">
        <button
          data-start-pooling
          disabled=${isBusy}
          onClick=${() => run(() => app.startPooling(offer).finally(refresh))}
        >
          ${since
            ? say('同意在本机签署', 'Agree on this device too')
            : say('同意并授权归集', 'Agree and start pooling')}
        </button>
      </div>
      ${fault}
    `}
    ${canStop(pooling) && html`<${StopButton} ...${shown} />`}
  `;
}

export function PoolingScreen(shown: Shown): View {
  const answer = usePooling(shown);
  return html`<${Screen} back="me" heading=${heading()}>
    ${answer.value
      ? html`<${Consent} ...${shown} pooling=${answer.value} />`
      : (troubleOf(answer) ?? Waiting())}
  <//>`;
}
