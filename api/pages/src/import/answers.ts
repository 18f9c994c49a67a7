// What a table means: the lines of a map, as the program proposes them and the user changes them.
import { languageNow, say } from '../text.js';
import { namedInWords } from '../translations.js';
import { told } from './program.js';

export interface Line {
  section: string;
  key: string;
  /** Empty if the file does not show it. */
  values: string[];
  is_guess: boolean;
  answer: 'text' | 'word' | 'column';
  about: string;
  example: string;
  words: string[];
  /** What an earlier import answered. */
  usual?: string;
  /** It has the two columns of a place. */
  is_point?: boolean;
  /** It has the number of a meter. */
  is_meter?: boolean;
}

export const isOpen = ({ values }: Line): boolean => !values.length;

/** Lines that nobody would change here. */
export const isShown = ({ section, key }: Line): boolean =>
  !['methodology', 'mean_before'].includes(key) && section !== 'digits';

const isNumber = ({ section }: Line): boolean => section.startsWith('inputs.');
/** Says which values of a column count. Its key is the name of that column. */
export const isFilter = ({ section }: Line): boolean => section === 'only';
const isChinese = (text: string): boolean => /\p{Script=Han}/u.test(text);

const names: { [key: string]: () => string } = {
  account: () => say('用户', 'User'),
  number: () => say('编号', 'ID'),
  start: () => say('开始', 'Start'),
  end: () => say('结束', 'End'),
  operator: () => say('运营方', 'Operator'),
  region: () => say('地区', 'Place'),
  zone: () => say('时区', 'Time zone'),
  lasts: () => say('每行时长', 'Interval per row'),
  cells: () => say('数值类型', 'Value type'),
  from: () => say('进站', 'Entry at'),
  to: () => say('出站', 'Exit at'),
  table: () => say('里程表', 'Distances'),
  decimal: () => say('小数点', 'Decimal sign'),
  unit_column: () => say('单位', 'Unit'),
};

/** The name of a line in one or two words. */
export function nameOf(line: Line): string {
  const { section, key, about } = line;
  if (section === 'except') return say(`不计入：${key}`, `Left out: ${key}`);
  if (isFilter(line)) return say(`计入：${key}`, `Counted: ${key}`);
  if (line.is_point)
    return key === 'from' ? say('起点经纬度', 'Start point') : say('终点经纬度', 'End point');
  if (section === 'gates' && key !== 'column')
    return key === 'entry' ? say('进站写作', 'Word for entry') : say('出站写作', 'Word for exit');
  if (section === 'gates') return say('进站或出站', 'Entry or exit');
  const quantity = namedInWords(section.replace(/^\w+\./, ''));
  if (key === 'unit') return say(`${quantity}的单位`, `Unit of ${quantity}`);
  if (key === 'column' || key === 'value') return quantity;
  return names[key]?.() ?? told(about);
}

const words: { [word: string]: () => string } = {
  consumption: () => say('时段用量', 'consumption per interval'),
  register: () => say('电表读数', 'meter readings'),
  'Asia/Shanghai': () => say('北京时间', 'Beijing time'),
  '': () => say('（空）', '(empty)'),
  km: () => say('公里', 'km'),
  m: () => say('米', 'm'),
  kWh: () => say('千瓦时（度）', 'kWh'),
  Wh: () => say('瓦时', 'Wh'),
};

/** A value as people say it. The grids of a methodology have their names in what it says about them. */
export function valueText({ answer, words: all, about }: Line, value: string): string {
  const list = about.split(': ')[1]?.split(', ') ?? [];
  const named =
    answer === 'word' && list.length === all.length && languageNow() === 'zh'
      ? list[all.indexOf(value)]
      : '';
  return named || words[value]?.() || value;
}

/** How many columns can stand together: the date and the time of day, or numbers that are added up. */
export function mostColumns(line: Line): number {
  if (['start', 'end'].includes(line.key) || line.is_point) return 2;
  return line.key === 'number' || (line.key === 'column' && isNumber(line)) ? Infinity : 1;
}

/** What people usually answer, for a line with a text. */
export function suggestionsFor({ key, about }: Line): string[] {
  if (key === 'unit') {
    const units = about.replace(/^one of /, '').split(', ');
    return units.filter((unit) => !isChinese(unit));
  }
  if (key === 'zone')
    return [...new Set(['Asia/Shanghai', Intl.DateTimeFormat().resolvedOptions().timeZone])];
  return key === 'lasts' ? ['15m', '30m', '1h', '1d'] : [];
}

const questions: { [key: string]: () => string } = {
  account: () => say('哪一列是用户标识？', 'Which column identifies the user?'),
  number: () =>
    say('哪一列是订单号或流水号？', 'Which column has the number of the ride or order?'),
  start: () => say('哪一列是开始时间？', 'Which column has the start time?'),
  end: () => say('哪一列是结束时间？', 'Which column has the end time?'),
  operator: () => say('这项服务由谁运营？', 'Who runs this service?'),
  region: () => say('发生在哪里？', 'Where did it take place?'),
  zone: () => say('表格使用哪个时区？', 'Which time zone does the table use?'),
  lasts: () => say('一行代表多长时间？', 'How long does a row last?'),
  cells: () => say('表里的数值是什么？', 'What kind of values are these?'),
  table: () => say('两站之间有多远？', 'How far are the stations from one another?'),
};

export function questionFor(line: Line): string {
  const name = nameOf(line);
  if (line.section === '' && line.key === 'account')
    return say('这份文件是谁的？', 'Whose file is this?');
  if (isFilter(line))
    return say(`“${line.key}”的哪些值计入？`, `Which values of ${line.key} count?`);
  if (line.is_meter) return say('电表编号是什么？', 'What is the meter number?');
  if (line.key === 'unit')
    return say(
      `“${name.replace(/的单位$/, '')}”用什么单位？`,
      `What is the ${name.replace('Unit', 'unit')}?`,
    );
  if (line.section !== 'except' && questions[line.key]) return questions[line.key]?.() ?? '';
  return line.answer === 'column'
    ? say(`哪一列是“${name}”？`, `Which column is this: ${name}?`)
    : say(`请填写“${name}”`, `Please fill in: ${name}`);
}

const hints: { [key: string]: () => string } = {
  number: () =>
    say(
      '如无编号，请选择能共同唯一确定一条记录的几列。',
      'Without one, choose several columns that together stand for one event.',
    ),
  start: () =>
    say('日期和时刻分开时，两列都选。', 'If the date and the time of day are apart, choose both.'),
  end: () =>
    say('日期和时刻分开时，两列都选。', 'If the date and the time of day are apart, choose both.'),
  operator: () =>
    say(
      '例如 SZMC。别的公司报送同一批行程时，也要写同一个名称，这样才不会重复计算。',
      'For example SZMC. Others who report the same rides have to write the same name, so that nothing counts twice.',
    ),
  region: () => say('城市名，或六位地区代码，例如 440300。', 'A city, or a code such as 440300.'),
  table: () =>
    say(
      '请选择一份表格，列名为 from、to、km。只列出相邻车站即可。',
      'Choose a table with the columns from, to and km. Neighbouring stations are enough.',
    ),
};

export const hintFor = (line: Line): string => {
  if (line.section === '' && line.key === 'account') {
    return say('该用户或家庭在贵公司的编号。', 'Your customer ID for this person or household.');
  }
  if (line.is_point)
    return say('先选纬度，再选经度。', 'Choose the latitude first, then the longitude.');
  return line.section === 'except' || isFilter(line) ? '' : (hints[line.key]?.() ?? '');
};

export const decimalLine = (sign: string): Line => ({
  section: '',
  key: 'decimal',
  values: [sign],
  is_guess: false,
  answer: 'text',
  about: '',
  example: '',
  words: [],
});

const pointLine = (line: Line, key: 'from' | 'to'): Line => ({
  ...line,
  key,
  values: [],
  answer: 'column',
  about: `latitude and longitude of the ${key === 'from' ? 'start' : 'end'}`,
  is_point: true,
});

/** The lines after an answer. A unit does not outlive its column: it is asked again, or gives way to the end point. */
export function withAnswer(lines: Line[], before: Line, line: Line): Line[] {
  const isOtherColumn =
    before.key === 'column' && !isOpen(before) && before.values.join() !== line.values.join();
  return lines.map((each) => {
    if (each === before) return { ...line, is_guess: false };
    if (each.key !== 'unit' || each.section !== before.section) return each;
    if (line.is_point) return pointLine(each, 'to');
    return isOtherColumn ? { ...each, values: [] } : each;
  });
}

/** A file can be about one person or meter, and rows can have no end or no distance. Then other lines take their place. */
export function insteadOf(asked: Line): { text: string; line: Line } | null {
  const line = {
    section: '',
    values: [],
    is_guess: false,
    answer: 'text',
    example: '',
    words: [],
  } as const;
  const { section, key, about } = asked;
  if (key === 'column' && section.startsWith('inputs.distance')) {
    return {
      text: say('只有起点和终点的经纬度', 'The file has only coordinates'),
      line: pointLine(asked, 'from'),
    };
  }
  if (section === 'columns' && asked.is_meter) {
    return {
      text: say('整份文件属于同一块电表', 'The whole file is of one meter'),
      line: { ...line, key, values: [], words: [], about, is_meter: true },
    };
  }
  if (section === 'columns' && key === 'account') {
    const text = say(
      '整份文件属于同一个人或同一户',
      'The whole file belongs to one person or household',
    );
    return {
      text,
      line: {
        ...line,
        key,
        values: [],
        words: [],
        about: 'the person or household of the whole file',
      },
    };
  }
  if (section !== 'columns' || key !== 'end') return null;
  const text = say('没有结束时间', 'There is none');
  return {
    text,
    line: { ...line, key: 'lasts', values: [], words: [], about: 'how long a row lasts' },
  };
}
