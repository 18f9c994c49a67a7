// What the file leaves open: the program names the option that answers it, and this page makes buttons of it.
import { type Bilingual, say, titleOf } from '../text.js';
import { type Fault, textOf } from './program.js';

export type Settings = { [option: string]: string };

interface Choice {
  value: string;
  text: string;
}

const choices: { [option: string]: () => Choice[] } = {
  dates: () => [
    { value: 'day-first', text: say('先日后月：04/06 是 6 月 4 日', 'Day first: 04/06 is 4 June') },
    {
      value: 'month-first',
      text: say('先月后日：04/06 是 4 月 6 日', 'Month first: 04/06 is April 6'),
    },
    {
      value: 'swapped',
      text: say('表格软件把日和月弄反了', 'The spreadsheet has swapped day and month'),
    },
  ],
  'repeated-hour': () => [
    { value: 'first', text: say('第一次', 'The first time') },
    { value: 'second', text: say('第二次', 'The second time') },
  ],
};

export interface Opening {
  option: string;
  /** The sentence without the words for the command line. */
  text: string;
  /** Empty if the answer has to be typed. */
  choices: Choice[];
  /** What the program takes for the answer. */
  guess: string;
}

/** Whether 1.480 is more than a thousand. The answer is a line of the map. */
function decimalChoices(text: string): Choice[] {
  const [number = '', whole = '', sign = '', rest = ''] =
    /(\d{1,3})([.,])(\d{3})(?!\d)/.exec(text) ?? [];
  return [
    {
      value: sign === '.' ? ',' : '.',
      text: say(`${number} 是 ${whole}${rest}`, `${number} is ${whole}${rest}`),
    },
    {
      value: sign,
      text: say(
        `${number} 是小数，不到 ${Number(whole) + 1}`,
        `${number} has decimals and is less than ${Number(whole) + 1}`,
      ),
    },
  ];
}

/** Rides that were sent before, when the operator had another name. */
function operatorChoices(sentence: string): Choice[] {
  const [, before = '', now = ''] =
    /Type (.+) if they are the same, or (.+) if they are new\./.exec(sentence) ?? [];
  if (!before || before === 'the name of then') return [];
  return [
    {
      value: before,
      text: say(`${before}：同一批数据，不重复计入`, `${before}: they are the same and count once`),
    },
    { value: now, text: say(`${now}：新的数据，全部计入`, `${now}: they are new and count`) },
  ];
}

const answerable = [
  'dates',
  'repeated-hour',
  'encoding',
  'operator',
  'zone',
  'region',
  'methodology',
];

/** What a refusal leaves open. Null if no option answers it. */
export function openingOf(
  fault: Fault,
  methodologies: ({ ref: string } & Bilingual)[],
): Opening | null {
  const named = [...fault.sentence.matchAll(/--([a-z-]+)(?: ([\w-]+))?/g)].filter(
    ([, option = '']) => answerable.includes(option),
  );
  const [first] = named;
  if (fault.sentence.includes('decimal = ')) {
    const [asked = ''] = textOf(fault).split(/[;；。,，]?[^;；。,，?？]*decimal = /, 1);
    return { option: 'decimal', text: asked, choices: decimalChoices(fault.sentence), guess: '' };
  }
  if (!first) return null;
  const [, option = '', value = ''] = first;
  const values = named.map(([, , each]) => each);
  const known = methodologies.map((each) => ({ value: each.ref, text: titleOf(each) }));
  const text = textOf(fault);
  const operators = option === 'operator' ? operatorChoices(fault.sentence) : [];
  if (operators.length)
    return {
      option,
      text: text.replace(/(Type |如果是同一批数据).*/, '').trim(),
      choices: operators,
      guess: '',
    };
  const [before = ''] = text.split(/[;；。,，]?[^;；。.]*--/, 1);
  return {
    option,
    text: before.trim() || text,
    choices:
      option === 'methodology'
        ? known
        : (choices[option]?.() ?? []).filter((each) => values.includes(each.value)),
    guess: option === 'encoding' && value !== 'NAME' ? value : '',
  };
}
