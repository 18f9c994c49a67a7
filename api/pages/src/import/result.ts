// What a file gives, before anything is sent.
import { html } from 'htm/preact';
import type { VNode } from 'preact';
import { useState } from 'preact/hooks';
import { save } from '../parts/save.js';
import { type Bilingual, count, decimal, mass, say } from '../text.js';
import { namedInWords } from '../translations.js';
import { amountText } from '../units.js';
import { type Refusal, textOf, told } from './program.js';

interface Examples {
  examples: string[];
}

export interface Preview {
  rows: number;
  records: number;
  people: number;
  from?: string;
  to?: string;
  expected_grams: string;
  /** These three are missing if the ledger has no programme for such records. */
  expected_points?: string;
  programme?: string | null;
  programmes?: ({ slug: string } & Bilingual)[];
  warnings: string[];
  rejected: { [reason: string]: Examples & { count: number } };
  remarks: { [kind: string]: Examples };
  inputs: { [name: string]: { unit: string; sum: string } };
  first: {
    line: number;
    who: string;
    from: string;
    to: string;
    inputs: string[];
    micrograms: string;
  }[];
  [count: string]: unknown;
}

const remarkNames: { [kind: string]: () => string } = {
  sent_before: () => say('以前已经发送', 'sent before'),
  repeated: () => say('与前面的行重复', 'repeated from an earlier row'),
  look_repeated: () => say('看起来重复，请核对', 'possibly repeated: please check'),
  could_be_double: () => say('可能重复报送，请核对', 'possibly reported twice: please check'),
  other_spellings: () =>
    say('名称写法不同，会算作两个人', 'spelled differently, and counted as another person'),
  look_doubtful: () => say('看起来可疑，请核对', 'doubtful: please check'),
  not_counted: () => say('不符合计入条件', 'not meeting the conditions'),
  left_out: () => say('已按映射排除', 'left out by the map'),
};

/** `2026-06-04 08:20` without the day, if that stood there before. */
const clockOf = (time: string, before: string): string =>
  time.slice(0, 10) === before.slice(0, 10) ? time.slice(11) : time;

function daysOf({ from = '', to = '' }: Preview): string {
  const [first, last] = [from.slice(0, 10), to.slice(0, 10)];
  return first === last ? first : say(`${first} 至 ${last}`, `${first} to ${last}`);
}

export function Records({ preview }: { preview: Preview }): VNode {
  const inputs = Object.entries(preview.inputs);
  return html`<section>
    <h2>${say('计算结果预览', 'Preview of the first records')}</h2>
    <div class="scroll">
      <table>
        <thead>
          <tr>
            <th>${say('行', 'Line')}</th>
            <th>${say('用户', 'User')}</th>
            <th>${say('开始', 'From')}</th>
            <th>${say('结束', 'To')}</th>
            ${inputs.map(([name]) => html`<th class="number">${namedInWords(name)}</th>`)}
            <th class="number">${say('减排（克）', 'Saved, g')}</th>
          </tr>
        </thead>
        <tbody>
          ${preview.first.map(
            (record) => html`<tr>
              <td>${record.line}</td>
              <td>${record.who}</td>
              <td class="amount">${record.from}</td>
              <td class="amount">${clockOf(record.to, record.from)}</td>
              ${record.inputs.map(
                (amount, i) => html`<td class="number">
                  ${amountText(amount, inputs[i]?.[1].unit ?? '')}
                </td>`,
              )}
              <td class="number">${decimal(record.micrograms, 6, 1)}</td>
            </tr>`,
          )}
        </tbody>
      </table>
    </div>
  </section>` as VNode;
}

interface Left {
  name: string;
  number: number;
  examples: string[];
}

const Noted = ({ name, number, examples }: Left): VNode =>
  html`<li>
    <strong>
      ${say(`${count(number)} 行`, `${count(number)} ${number === 1 ? 'row' : 'rows'}`)}
    </strong> ${name}
    ${examples.map((example) => html`<br /><small>${told(example)}</small>`)}
  </li>` as VNode;

/** Rows without a record, and records that somebody should look at. */
function Remarks({
  preview,
  rejects,
}: {
  preview: Preview;
  rejects: () => Promise<string>;
}): VNode | null {
  const rejected = Object.values(preview.rejected);
  const remarks = Object.entries(preview.remarks);
  const [hint, setHint] = useState('');
  const keep = (): void =>
    void rejects().then(
      (text) => save('rejects.csv', 'text/csv', `\uFEFF${text}`),
      (fault: Refusal) => setHint(textOf(fault.fault)),
    );
  if (!rejected.length && !remarks.length && !preview.warnings.length) return null;
  return html`<section>
    <h2>${say('请留意', 'Please note')}</h2>
    <ul class="noted">
      ${preview.warnings.map(
        (warning) => html`<li data-warning>
          <strong>${say('警告：', 'Warning: ')}</strong>
          ${told(warning)}
        </li>`,
      )}
      ${rejected.map(
        ({ count: number, examples }) => html`<${Noted}
          name=${say('没有计入', 'not counted')}
          number=${number}
          examples=${examples}
        />`,
      )}
      ${remarks.map(
        ([kind, { examples }]) => html`<${Noted}
          name=${remarkNames[kind]?.() ?? kind}
          number=${preview[kind] as number}
          examples=${examples}
        />`,
      )}
    </ul>
    ${rejected.length > 0 && html`<button class="plain" onClick=${keep}>
      ${say('保存没有计入的行', 'Save the rows that do not count')}
    </button>`}
    <p role="alert">${hint}</p>
  </section>` as VNode;
}

interface Shown {
  preview: Preview;
  /** What the records are, such as bicycle rides. */
  kind: string;
  rejects: () => Promise<string>;
}

export function Result({ preview, kind, rejects }: Shown): VNode {
  const [figure, unit] = mass(preview.expected_grams);
  const sums = Object.values(preview.inputs).map(({ sum, unit: of }) => amountText(sum, of));
  const records = say(
    `${count(preview.records)} 条${told(kind) || '记录'}`,
    `${count(preview.records)} ${kind || 'records'}`,
  );
  const people = say(
    `${count(preview.people)} 人（户）`,
    `${count(preview.people)} ${preview.people === 1 ? 'person' : 'people'}`,
  );
  const points = preview.programme
    ? [
        say(
          `${count(Number(preview.expected_points))} 积分`,
          `${count(Number(preview.expected_points))} points`,
        ),
      ]
    : [];
  if (!preview.records)
    return html`<div>
      <h1 tabindex="-1">${say('这份文件里没有可以计入的行', 'No row of this file counts')}</h1>
      <${Remarks} preview=${preview} rejects=${rejects} />
    </div>` as VNode;
  return html`<div>
    <h1 class="finding" tabindex="-1">
      <span>${say('这份文件可以减排', 'This file saves')}</span>
      <b style=${{ '--em': String(figure.length * 0.6 + 1) }}>${figure}<span>${unit}</span></b>
    </h1>
    <p class="big said">
      ${[records, people, ...sums, daysOf(preview), ...points].join(say('，', ', '))}
    </p>
    <${Remarks} preview=${preview} rejects=${rejects} />
  </div>` as VNode;
}
