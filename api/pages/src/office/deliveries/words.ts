// Deliveries and their balances, in the words of staff.
import { say, time } from '../../text.js';
import { sayRides } from '../wording.js';

export interface FileName {
  delivery: number;
  name: string | null;
  arrived: number;
}

export interface Delivery extends FileName {
  scene: string;
  state: 'reading' | 'held' | 'live' | 'withdrawn';
  reason: string | null;
  /** Absent while an older instance answers. */
  doubts?: string[];
  /** Of a text file. */
  encoding?: string | null;
  replaces: number | null;
  first_day: string | null;
  last_day: string | null;
  decided_by: string | null;
  decided: number | null;
  /** The open request that decides it. */
  approval?: number | null;
  rows: number;
  balance: Record<string, number>;
}

export const nameOfFile = ({ name }: FileName): string =>
  name ?? say('当天的接口报送', "The day's API requests");

/** A file's name with its time of arrival, because several files can have the same name. */
export const fileText = (file: FileName): string =>
  `${nameOfFile(file)} · ${time(file.arrived * 1000)}`;

/** The columns of a balance. They add up to the file's rows. */
export type Group = 'unlinked' | 'old' | 'lost' | 'counted';

const outcomes = (): Record<string, [Group, string, string] | undefined> => ({
  ride: ['counted', '可报送，以核查结论为准', 'Reportable, subject to verification'],
  pending: ['counted', '正在计算', 'Being computed'],
  not_linked: ['unlinked', '卡未绑定', 'The card is not linked'],
  left_out: ['unlinked', '不属于本场景', 'Not of this scene'],
  merged: ['unlinked', '已并入当天的用量', "Added to a meter's day"],
  erased: ['unlinked', '用户已删除数据', 'The person erased their data'],
  link_ended: ['unlinked', '用户已解绑', 'The person unlinked the card'],
  repeated: ['old', '与前面的行重复', 'Repeats an earlier row'],
  superseded: ['old', '已被较新的文件更正', 'Corrected by a newer file'],
  stale: ['old', '是更正前的旧值', 'Repeats values that were corrected'],
  cancelled: ['old', '行程已取消', 'The ride was cancelled'],
  moved: ['old', '行程已改记到未绑定的卡', 'The ride moved to an unlinked card'],
  lowered: ['old', '解绑后调低，已撤销', 'Lowered after unlinking, and revoked'],
  held: ['lost', '等待采纳', 'Waits to be accepted'],
  reading: ['lost', '正在读取', 'Being read'],
  withdrawn: ['lost', '文件已撤回', 'The file was withdrawn'],
  unreadable: ['lost', '内容无法识别', 'The row cannot be read'],
  too_late: ['lost', '已过补报截止日', 'Past the reporting deadline'],
  conflict: ['lost', '其他单位已报送', 'Another provider reported it'],
  entry_missing: ['lost', '缺少进站记录', 'The entry is missing'],
  exit_missing: ['lost', '缺少出站记录', 'The exit is missing'],
  usual_unknown: [
    'lost',
    '缺少当天或此前几天的读数',
    'Readings of this or earlier days are missing',
  ],
  readings_missing: ['lost', '当天的读数不全', 'Readings of this day are missing'],
  meter_silent: ['lost', '当天电量为零', 'The meter counted nothing'],
  day_incomplete: [
    'lost',
    '读数中断、矛盾、回退或不在零点',
    'Readings have a gap, disagree, fall or miss midnight',
  ],
  distance_unknown: ['lost', '里程表中没有该站或该区间', 'No distance for these stations'],
  same_station: ['lost', '同站进出', 'Entry and exit at one station'],
  too_fast: ['lost', '速度不合常理', 'Impossibly fast'],
  same_times: ['lost', '与同一人的另一次出行重叠', 'Overlaps another ride of the person'],
  event_key_missing: ['lost', '网关缺少当年的事件密钥', "The gateway lacks the year's event key"],
  evidence_missing: ['lost', '缺少证据文件', 'The evidence is missing'],
  malformed: ['lost', '数值不符合方法学', 'The values do not fit the methodology'],
  methodology_not_valid: ['lost', '方法学当天未生效', 'The methodology does not cover the day'],
  region_not_covered: ['lost', '不在方法学适用的地区', 'The methodology does not cover the region'],
  time_invalid: ['lost', '时间无效', 'The times are invalid'],
  obligation_outstanding: ['lost', '本单位尚有欠缴的减排量', 'Your organisation owes credits'],
  scene_unknown: ['lost', '网关已停用该场景', 'The gateway no longer has the scene'],
  factor_missing: ['lost', '缺少当天的排放因子', 'No emission factor for the day'],
});

export const groupOf = (outcome: string): Group => outcomes()[outcome]?.[0] ?? 'lost';

export function outcomeText(outcome: string): string {
  const [, zh, en] = outcomes()[outcome] ?? [
    'lost',
    `其他原因（${outcome}）`,
    `Another reason (${outcome})`,
  ];
  return sayRides(zh, en);
}

export const rowsIn = ({ balance }: Delivery, group: Group): number =>
  Object.entries(balance).reduce((sum, [name, n]) => sum + (groupOf(name) === group ? n : 0), 0);

export const doubtsOf = ({ doubts, reason }: Delivery): string[] =>
  doubts ?? (reason && reason !== 'asked' ? [reason] : []);

/** Each reason why a file was held, and what to do. */
export function holdTexts(file: Delivery): string[] {
  const texts: Record<string, string | undefined> = {
    count_differs: say(
      '文件注明的行数或校验值与内容不符，可能不完整。请上传完整的文件。',
      'Its stated count or checksum disagrees, so it may be incomplete. Upload the whole file.',
    ),
    takes_back: sayRides(
      '它会调低或撤销许多人的出行。请核对预览。',
      'It lowers or revokes the rides of many people. Check the preview.',
    ),
    same_name: say(
      '它与此前的文件同名，但少了其中一些行。如果它是更正版，请替换原文件。',
      'It has the name of an earlier file, but lacks some of its rows. If it is a correction, replace that file.',
    ),
    mode_ignored: sayRides(
      '文件中有其他出行方式，而映射未筛选该列。如果采纳，所有行都将按本场景计分。',
      'It names other modes of travel, and the map ignores that column. If you accept it, all rows earn as rides of this scene.',
    ),
    number_reused: say(
      '不同出行的流水号重复，采纳后每个流水号只计一次。请技术人员在映射中加入车辆或终端编号，再重新上传。',
      'Different rides share a number, and only one would count. Ask IT to add the vehicle or terminal to the map, and upload it again.',
    ),
    date_changed: say(
      '其中的卡号和流水号已按另一日期报送。如为更正，请先取消原行程或替换原文件，否则会重复发放。',
      'It has known rides under another date. If it corrects them, cancel them first or replace their file, or they are paid twice.',
    ),
    meter_renamed: say(
      '其中的日期已用另一表号报送。确为另一块电表时才可采纳，否则会重复发放。',
      'It has known days under another meter number. Accept it only if that is a second meter, or the days are paid twice.',
    ),
    rides_shifted: sayRides(
      '它与此前的文件同名，但时间整体相差若干小时：其中一份可能是按 UTC 导出的。请替换原文件，否则会重复发放。',
      'It has the rides of an earlier file, moved by whole hours: one of them may be in UTC. Replace that file, or the rides are paid twice.',
    ),
    rides_late: sayRides(
      '其中多数出行已过报送期限。如果它更正的是此前某个文件的时间，请替换该文件。',
      'Most of its rides are past the reporting deadline. If it repairs the times of an earlier file, replace that file.',
    ),
    exported_later: say(
      '它的导出时间晚于现在。请检查导出系统的时钟。',
      'Its export time lies in the future. Check the clock of the exporting system.',
    ),
  };
  const all = doubtsOf(file).map((doubt) => texts[doubt] ?? doubt);
  return all.length ? all : [say('已上传，采纳后才计入。', 'It counts once somebody accepts it.')];
}
