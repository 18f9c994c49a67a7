// Which of the usual sources a name in a table can mean. The form proposes it, and the person decides.
import type { Kind } from './quantities.js';

interface Called {
  row: string;
  words: RegExp;
  kinds: Kind[];
  /** Names with these words mean something whose factor is another. */
  unlike?: RegExp;
}

const electric = /电动|新能源|electric/i;
const biofuel = /生物|bio/i;

/** The sources of packs/inventories, by what tables call them. */
const called: Called[] = [
  {
    row: 'power',
    words: /电|electric|\bpower\b/i,
    kinds: ['power'],
    unlike: /光伏|太阳能|发电|上网|售电|电池|蓄电|电话|电子|solar|photovolta|generat|batter/i,
  },
  {
    row: 'gas',
    words: /天然气|燃气|用气|(^|[^一-龥])气量|\bgas\b/i,
    kinds: ['cubic'],
    unlike: /液化|压缩|沼气|煤气|\b[lc]ng\b|biogas|petroleum|liquefied|compressed/i,
  },
  { row: 'lpg', words: /液化(石油)?气|\blpg\b|petroleum gas|propane/i, kinds: ['mass'] },
  { row: 'petrol', words: /汽油|\bpetrol\b|gasoline/i, kinds: ['litres'], unlike: biofuel },
  { row: 'diesel', words: /柴油|diesel/i, kinds: ['litres'], unlike: biofuel },
  { row: 'heat', words: /供热|热力|热量|采暖|供暖|\bheat(ing)?\b/i, kinds: ['heat'] },
  {
    row: 'flight',
    words: /航班|飞机|航空|\bflights?\b/i,
    kinds: ['passengers'],
    unlike: /国际|international|haul/i,
  },
  { row: 'rail', words: /火车|高铁|铁路|动车|\b(rail|trains?)\b/i, kinds: ['passengers'] },
  {
    row: 'coach',
    words: /大巴|客车|巴士|\bcoach(es)?\b/i,
    kinds: ['passengers'],
    unlike: electric,
  },
  {
    row: 'hired-coach',
    words: /大巴|客车|巴士|包车|\bcoach(es)?\b/i,
    kinds: ['vehicles'],
    unlike: electric,
  },
  {
    row: 'car',
    words: /小汽车|轿车|私家车|自驾|\bcars?\b/i,
    kinds: ['vehicles', 'distance'],
    unlike: electric,
  },
  { row: 'hotel', words: /酒店|宾馆|住宿|间夜|\bhotels?\b|room.?nights?/i, kinds: ['nights'] },
  {
    row: 'clothes',
    words: /服装|衣服|队服|T恤|\bcloth(es|ing)\b|\bt?-?shirts?\b/i,
    kinds: ['mass'],
  },
  { row: 'paper', words: /纸|\bpaper\b/i, kinds: ['mass'] },
  { row: 'landfill', words: /填埋|landfill/i, kinds: ['mass'] },
  { row: 'burnt', words: /焚烧|incinerat|\bburnt\b/i, kinds: ['mass'] },
];

const waste = /垃圾|废|回收|\bwaste\b|rubbish|garbage|recycl/i;
const wasteRows = ['landfill', 'burnt'];

/** The sources that this name can mean. */
export function sourcesIn(name: string): string[] {
  const found = called
    .filter(({ words, unlike }) => words.test(name) && !unlike?.test(name))
    .map(({ row }) => row);
  if (!waste.test(name)) return found;
  const ways = found.filter((row) => wasteRows.includes(row));
  return ways.length ? ways : wasteRows;
}

export const kindsOf = (row: string): Kind[] =>
  called.find((each) => each.row === row)?.kinds ?? [];
