// The user's own table, with what the program takes each column for.
import { html } from 'htm/preact';
import type { VNode } from 'preact';
import { regionName } from '../regions.js';
import { say } from '../text.js';
import { type Line, isOpen, isShown, nameOf, valueText } from './answers.js';
import { told } from './program.js';

interface Meaning {
  found: string;
  columns: string[];
  rows: string[][];
  lines: Line[];
  /** Asks about a line again. */
  change: (line: Line) => void;
}

const stands = (line: Line): boolean => line.answer === 'column' && !isOpen(line) && isShown(line);

const guessMark = (line: Line): string => (line.is_guess ? ' ?' : '');

function Head({
  column,
  lines,
  change,
}: { column: string } & Pick<Meaning, 'lines' | 'change'>): VNode {
  const meant = lines.filter((line) => stands(line) && line.values.includes(column));
  return html`<th scope="col">
    ${meant.map(
      (line) => html`<button
        class="meaning"
        title=${say('修改', 'Change')}
        onClick=${() => change(line)}
      >
        ${nameOf(line)}
        ${guessMark(line)}
      </button>`,
    )}
    <span>${column}</span>
  </th>` as VNode;
}

const shownValue = (line: Line): string =>
  line.values
    .map((value) => (line.key === 'region' ? regionName(value) : valueText(line, value)))
    .join(say('、', ', '));

export function Understood({ found, columns, rows, lines, change }: Meaning): VNode {
  const others = lines.filter((line) => isShown(line) && !stands(line) && !isOpen(line));
  return html`<section class="understood">
    <h2>${say('字段识别结果', 'Column mapping')}</h2>
    <p class="soft">
      ${say(
        '绿色是各列的含义，点一下可以修改。带问号的是推测，请核对。',
        'Green labels show what each column means. Select one to change it. Please check guesses, marked with ?.',
      )}
    </p>
    <div class="scroll">
      <table>
        <thead>
          <tr>
            ${columns.map(
              (column) => html`<${Head} column=${column} lines=${lines} change=${change} />`,
            )}
          </tr>
        </thead>
        <tbody>
          ${rows.map((row) => html`<tr>${columns.map((_, i) => html`<td>${row[i]}</td>`)}</tr>`)}
        </tbody>
      </table>
    </div>
    <dl class="facts">
      ${others.map(
        (line) => html`<div>
          <dt>${nameOf(line)}${guessMark(line)}</dt>
          <dd>
            <span>${shownValue(line)}</span>
            <button class="plain" onClick=${() => change(line)}>${say('修改', 'Change')}</button>
          </dd>
        </div>`,
      )}
    </dl>
    <p><small>${told(found)}</small></p>
  </section>` as VNode;
}
