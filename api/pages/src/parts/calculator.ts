// What somebody's own ride or day would save, computed in this browser.
import type { FactorSet, Methodology } from '../formula.js';
import { to } from '../route.js';
import { decimal, say } from '../text.js';
import { translated } from '../translations.js';
import { amountFrom, amountText, gramsPer, unitOf } from '../units.js';
import { type View, html, useAnswer, useState } from '../view.js';
import { Formula, Text } from './documents.js';
import { type Factors, micrograms, microgramsPerUnit, newestFactors, today } from './estimate.js';
import type { Given } from './evaluate.js';
import { FailedCheck, Mark } from './marks.js';

/** Grams per kilometre or kWh. Null if the result does not simply grow with one input. */
export function rateOf(method: Methodology, set: FactorSet): string | null {
  const rate = microgramsPerUnit(method, set);
  return rate === null
    ? null
    : gramsPer(unitOf(method.inputs[0]?.unit ?? '').name, decimal(rate, 6, 1));
}

function Result({
  method,
  typed,
  factors,
}: {
  method: Methodology;
  typed: Given['inputs'];
  factors: Factors;
}): View {
  const inputs: Given['inputs'] = {};
  for (const { input, unit, min, max } of method.inputs) {
    const text = typed[input] ?? '';
    const amount = amountFrom(text, unit);
    if (!text)
      return html`<p class="soft">
        ${say('输入后，这里显示减排多少克。', 'Enter an amount to see the grams.')}
      </p>`;
    if (amount === null || BigInt(amount) < BigInt(min) || BigInt(amount) > BigInt(max)) {
      const range = [amountText(min, unit), amountText(max, unit)];
      return html`<p>
        ${say(
          `请输入 ${range.join(' 到 ')} 之间的数字。`,
          `Enter a number from ${range.join(' to ')}.`,
        )}
      </p>`;
    }
    inputs[input] = amount;
  }
  const ug = micrograms(method, today(method, inputs, typed), factors.set);
  return html`<p>
    <b>${decimal(ug / 1_000_000n, 0, 0)} ${say('克', 'g')} CO₂</b> ${method.caps.length > 0 &&
      say('（未计上限）', '(before caps)')}
  </p>`;
}

/** The rate in words, fields for an activity of one's own, and the formula behind both. */
export function Calculator({ method, isProven }: { method: Methodology; isProven: boolean }): View {
  const [typed, setTyped] = useState<Given['inputs']>({});
  const { value, check } = useAnswer(`newest factors ${method.methodology}`, () =>
    newestFactors(method),
  );
  if (!value)
    return html`<div>
      ${check && html`<${FailedCheck} check=${check} />`}
      <${Formula} method=${method} factors=${null} />
    </div>`;
  const rate = rateOf(method, value.set);
  const is = isProven && value.isProven ? 'checked' : 'told';
  const change =
    (name: string) =>
    (event: Event): void =>
      setTyped({ ...typed, [name]: (event.currentTarget as HTMLInputElement).value });
  return html`<div data-fact data-mark=${is}>
    ${rate && html`<p class="rate">${say('减排量：', 'Saves ')}<strong>${rate}</strong></p>`}
    <form class="filters own" onSubmit=${(event: Event) => event.preventDefault()}>
      ${method.inputs.map(
        ({ input, unit, meaning }) => html`<label>
          <${Text} of=${meaning} />
          ${unitOf(unit).name && say(`（${unitOf(unit).name}）`, ` (${unitOf(unit).name})`)}
          <input inputmode="decimal" autocomplete="off" maxlength="16" onInput=${change(input)} />
        </label>`,
      )}
      ${method.keys.map(
        ({ key, values, meaning }) => html`<label>
          <${Text} of=${meaning} />
          <select onChange=${change(key)}>
            ${values.map((each) => html`<option value=${each}>${translated(each)}</option>`)}
          </select>
        </label>`,
      )}
    </form>
    <div role="status"><${Result} method=${method} typed=${typed} factors=${value} /></div>
    <${Formula} method=${method} factors=${value.set} />
    <p>
      <a href=${to('factors', value.ref)}>${say('数据来源', 'Data sources')}</a> <${Mark}
        is=${is}
        full
      />
    </p>
  </div>`;
}
