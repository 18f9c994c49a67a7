// The questions that a table of bills leaves open: about its numbers, columns, sources and units.
import { say, titleOf } from '../text.js';
import { type View, html } from '../view.js';
import { type Review, columnName } from './bill_rows.js';
import type { Cell, Item } from './bills.js';
import { Field } from './fields.js';
import type { Choices } from './table.js';
import type { Column } from './table_parts.js';
import { usualSources } from './usual.js';

interface Question {
  review: Review;
  /** The key of the answer among the choices. */
  name: string;
  label: string;
  /** The person's choice, unless given. */
  value?: string;
  /** Shown as a fault, unless it is empty. */
  question: string;
  options?: string[][];
  /** Other choices that an answer changes. */
  also?: (answer: string) => Choices;
}

function Question({ review, name, label, question, options, also, ...given }: Question): View {
  const { choices, choose } = review;
  const value = given.value ?? choices[name] ?? '';
  return html`<${Field}
    name=${name}
    label=${label}
    value=${value}
    options=${options && [['', say('请选择', 'Choose'), true], ...options]}
    hint=${options && value && !choices[name] && say('建议，请核对', 'Proposed: please check')}
    faults=${new Map(question ? [[name, question]] : [])}
    isTried
    take=${(text: string) => choose({ [name]: text, ...also?.(text) })}
  />`;
}

function markQuestion(review: Review, number: string): View {
  const question = say(`“${number}”怎么读？`, `How is “${number}” to be read?`);
  return html`<${Question}
    review=${review}
    name="mark"
    label=${say('小数点', 'Decimal mark')}
    question=${review.choices.mark ? '' : question}
    options=${[
      ['.', say('点：1,234.5', 'Point: 1,234.5')],
      [',', say('逗号：1.234,5', 'Comma: 1.234,5')],
    ]}
  />`;
}

function roleQuestion(review: Review, column: Column): View {
  const { choices, proposal } = review;
  const [name, tick] = [`role ${column.at}`, `column ${column.at}`];
  const doubt = proposal.doubts.get(column);
  if (!choices[name] && !doubt) return null;
  const roles = [
    ['amount', say('用量，逐行相加', 'Amounts used: add them up')],
    ['opening', say('上期读数', 'Previous readings')],
    ['reading', say('本期读数或累计数', 'Present readings or running totals')],
    ['aside', say('编号等，不计入', 'Something else: leave it out')],
  ];
  return html`<${Question}
    review=${review}
    name=${name}
    label=${say(`“${columnName(column)}”是什么？`, `What is in “${columnName(column)}”?`)}
    question=${choices[name] ? '' : doubt}
    options=${roles}
    also=${(role: string) => ({ [tick]: role === 'amount' ? choices[tick] : undefined })}
  />`;
}

function cellQuestion(review: Review, { key, row, column, text, quantity }: Cell): View {
  const question =
    column.role === 'computed'
      ? say(
          '读数变小或不完整。表走满归零或换过表吗？请填实际用量，或不勾选这一行。',
          'The reading falls or is incomplete. Did the meter roll over, or was it replaced? Type the amount used, or untick the row.',
        )
      : say(
          '读不出数字。请填用量，或不勾选这一行。',
          'This is not a clear number. Type the amount, or untick the row.',
        );
  return html`<${Question}
    review=${review}
    name=${key}
    label=${say(
      `第 ${row.line} 行 ${column.name}：${text}`,
      `Row ${row.line}, ${column.name}: ${text}`,
    )}
    question=${quantity ? '' : question}
  />`;
}

function overlap(columns: Column[]): View {
  const names = columns.map(({ name }) => `“${name}”`).join(say('、', ', '));
  return html`<p class="wrong" data-fault="columns">
    ${say(
      `${names}可能重复。请在表头勾选要计入的列。`,
      `${names} may overlap. Tick the columns that count.`,
    )}
  </p>`;
}

export function TableQuestions(review: Review): View {
  const { table, proposal, choices } = review;
  const cells = proposal.unread.filter(
    ({ key }, n) => key in choices || n < Object.keys(choices).length + 10,
  );
  return html`
    ${proposal.rivals.map(overlap)}
    <div class="fields">
      ${table.unclear && markQuestion(review, table.unclear)}
      ${table.columns.map((column) => roleQuestion(review, column))}
      ${cells.map((cell) => cellQuestion(review, cell))}
    </div>
  `;
}

const unitQuestion = ({ written }: Item): string =>
  written
    ? say(
        `表里写的是“${written}”，不能直接使用。是什么单位？`,
        `The table says “${written}”, which is unclear or has no factor. Which unit is it?`,
      )
    : say('没有找到单位。是什么单位？', 'No unit was found. Which is it?');

/** The total of an item, with its source and unit. */
export function ItemQuestions({ review, item }: { review: Review; item: Item }): View {
  const { key, name, total, source, unit, units } = item;
  const sources = [
    ...usualSources.map(({ row, what }) => [row, titleOf(what)]),
    ['none', say('不计入', 'Leave it out')],
  ];
  return html`<fieldset class="line">
    <legend><bdi>${name}</bdi>${say('：', ': ')}<span class="amount">${total}</span></legend>
    <${Question}
      review=${review}
      name="source ${key}"
      label=${say('排放源', 'Source')}
      value=${source}
      question=${source ? '' : say('请选择排放源', 'Which source is it?')}
      options=${sources}
      also=${() => ({ [`unit ${key}`]: undefined })}
    />
    ${units.length > 0 && html`<${Question}
      review=${review}
      name="unit ${key}"
      label=${say('表里的单位', 'Unit in the table')}
      value=${unit}
      question=${unit ? '' : unitQuestion(item)}
      options=${units.map((each) => [`${each.size}`, each.name])}
    />`}
  </fieldset>`;
}
