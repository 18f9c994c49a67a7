// A company's year as a workbook, for those who write its report.
import { say } from '../text.js';
import { gramsOf, tonnes } from './sums.js';
import type { Cell, Sheet } from '../parts/xlsx.js';
import { sourceName } from './words.js';
import { type CompanyYear, change, greenShare, perPerson } from './year.js';

const inTonnes = (grams: bigint): number => Number(tonnes(grams).replace(/,/g, ''));

function summary(name: string, year: string, { now, before }: CompanyYear): Cell[][] {
  const each = perPerson(now);
  return [
    [name, year],
    [say('排放（克）', 'Emitted (g)'), now.emitted],
    [say('排放（吨）', 'Emitted (t)'), inTonnes(now.emitted)],
    [
      say('上一年排放（克）', 'Emitted the year before (g)'),
      before.inventories.length ? before.emitted : null,
    ],
    [
      say('比上一年（%）', 'Change from the year before (%)'),
      before.inventories.length ? change(now.emitted, before.emitted) : null,
    ],
    [say('人数', 'People'), now.people === null ? null : BigInt(now.people)],
    [say('人均排放（克）', 'Emitted for each person (g)'), each],
    [say('用电（瓦时）', 'Power (Wh)'), now.powerWh],
    [say('绿电占比（%）', 'Green share of the power (%)'), greenShare(now)],
    [say('绿证（张）', 'Green certificates'), BigInt(now.certificates)],
    [say('绿证抵消（克）', 'Covered by green certificates (g)'), now.green],
    [say('注销抵消（克）', 'Covered by retirements (g)'), now.retired],
    ...(now.outside === 0n
      ? []
      : [[say('外部碳信用抵消（克）', 'Offset by external credits (g)'), now.outside]]),
    ...(now.givers === null
      ? []
      : [[say('捐赠减排量的人数', 'People who gave grams'), BigInt(now.givers)]]),
  ];
}

/** Every figure of the page, with what it was made from. */
export function yearSheets(name: string, year: string, all: CompanyYear): Sheet[] {
  const { inventories } = all.now;
  const lines = inventories.flatMap(({ id, title, filed }) =>
    filed.lines.map((line): Cell[] => [
      title,
      sourceName(line.source),
      line.what,
      BigInt(line.amount),
      line.unit,
      BigInt(line.factor),
      gramsOf(line),
      line.from,
      id,
    ]),
  );
  return [
    { name: say('汇总', 'Summary'), rows: summary(name, year, all) },
    {
      name: say('排放', 'Emissions'),
      rows: [
        [
          say('清单', 'Inventory'),
          say('来源', 'Source'),
          say('内容', 'What'),
          say('用量', 'Amount'),
          say('单位', 'Unit'),
          say('因子（微克/单位）', 'Factor (µg for a unit)'),
          say('克', 'Grams'),
          say('因子出处', 'Where the factor is from'),
          say('清单编号', 'Id'),
        ],
        ...lines,
      ],
    },
    {
      name: say('清单', 'Inventories'),
      rows: [
        [
          say('编号', 'Id'),
          say('名称', 'Title'),
          say('从', 'From'),
          say('到', 'To'),
          say('核查', 'Verified by'),
          say('排放（克）', 'Emitted (g)'),
          say('绿证抵消（克）', 'Green (g)'),
          say('注销抵消（克）', 'Retired (g)'),
          say('绿证（张）', 'Certificates'),
          say('状态', 'State'),
          say('范围', 'It is about'),
          say('没有算的', 'Left out'),
          say('外部碳信用抵消（克）', 'External credits (g)'),
          say('抵消量中可能的自身减排（克）', 'Possibly own saving among the offsets (g)'),
        ],
        ...inventories.map((each): Cell[] => [
          each.id,
          each.title,
          each.from,
          each.to,
          each.verifier,
          BigInt(each.emitted),
          BigInt(each.green),
          BigInt(each.retired),
          BigInt(each.certificates),
          each.state,
          each.filed.boundary,
          each.filed.left_out,
          BigInt(each.outside),
          each.own_saving ? BigInt(each.own_saving) : null,
        ]),
      ],
    },
    {
      name: say('注销证书', 'Retirements'),
      rows: [
        [
          say('证书编号', 'Certificate'),
          say('清单', 'Inventory'),
          say('类别', 'Class'),
          say('克', 'Grams'),
          say('首个序号', 'First serial'),
          say('末个序号', 'Last serial'),
        ],
        ...all.retirements.map(
          ({ inventory, retirement: { id, class: unit, grams, first, last } }): Cell[] => [
            id,
            inventory,
            unit,
            BigInt(grams),
            first,
            last,
          ],
        ),
      ],
    },
  ];
}
