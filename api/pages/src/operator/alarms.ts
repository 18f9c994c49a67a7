// What is wrong with the node, the most urgent first. docs/operating/alarms.md explains the same.
import advice from './advice.json';
import { dayMs } from '../zone.js';
import { valueOf } from './metrics.js';
import type { NodeRow, Seen, Status, Watch } from './node_state.js';
import { daysLeft } from './trend.js';

export type Code = keyof typeof advice;

export interface Alarm {
  code: Code;
  /** Without this being solved, the node does not serve. */
  isDown?: boolean;
  /** The node or the outsider that it is about. */
  about?: string;
  /** What the node says about it, in English. */
  detail?: string | null;
  since?: number | null;
}

const isCode = (code: string): code is Code => Object.hasOwn(advice, code);

const uncertifiedMs = 15_000;
const overdueMs = 10_000;
const restartMs = 3_000;
const clockMs = 500;
const daysOfDisk = 14;
const certificateDays = 30;

export const nameOf = (status: Status, node: number): string => {
  const row = status.nodes.find((each) => each.node === node);
  const isOnly = status.nodes.filter(({ member }) => member === row?.member).length === 1;
  return row ? (isOnly ? row.member : `${row.member} (${node})`) : `${node}`;
};

/** The one reason why nobody talks to this node. Null if it lies with the others. */
function ownFault(others: NodeRow[]): Code | null {
  const causes = new Set(
    others.map(({ cause }) => cause).filter((cause) => cause !== 'silent' && cause !== 'hangs'),
  );
  const [cause] = causes;
  const isOwn = causes.size === 1 && cause && cause !== 'other';
  return isOwn && isCode(cause) ? cause : null;
}

const others = ({ nodes, node }: Status): NodeRow[] => nodes.filter((each) => each.node !== node);

function withoutLeader(status: Status, detail: string): Alarm {
  const away = others(status).filter(({ voter, connected }) => voter && !connected).length;
  const voters = status.nodes.filter(({ voter }) => voter).length;
  const code =
    ownFault(others(status)) ?? (voters - away <= voters / 2 ? 'majority' : 'leader_known');
  return { code, isDown: true, detail };
}

/** Checks of /readyz that fail. */
function failures(status: Status): Alarm[] {
  const { quarantine } = status;
  if (quarantine) {
    const code = isCode(quarantine.reason) ? quarantine.reason : 'quarantined';
    return [{ code, isDown: true, detail: quarantine.detail }];
  }
  return status.failed.map((sentence) => {
    const [check = '', ...rest] = sentence.split(': ');
    const detail = rest.join(': ');
    if (check === 'leader_known') return withoutLeader(status, detail);
    return { code: isCode(check) ? check : 'leader_known', isDown: true, detail };
  });
}

/** Nodes that are away for longer than a restart or an election takes. */
const away = ({ status, answered }: Seen): Alarm[] =>
  others(status)
    .filter(({ connected, heard }) => !connected && answered - (heard ?? 0) > restartMs)
    .map(({ node, cause, why, heard }) => ({
      code:
        cause === 'hangs' ? 'hangs' : cause === 'silent' || cause === null ? 'silent' : 'refused',
      about: nameOf(status, node),
      detail: cause === 'hangs' ? null : why, // the title says it
      since: heard,
    }));

/** Measurements that deserve attention before anything fails. */
function warnings({
  status,
  metrics,
  history,
  uncertifiedSince,
  overdueSince,
  answered,
}: Seen): Alarm[] {
  const lasted = (start: number | null, ms: number): boolean =>
    start !== null && answered - start >= ms;
  const { free_bytes: free, low_bytes: low } = status.disk;
  const days = daysLeft(history, low);
  const isFilling = free >= low && (free < low * 1.25 || (days !== null && days < daysOfDisk));
  const isOff = status.nodes.some((each) => Math.abs(each.clock_offset_ms ?? 0) > clockMs);
  const found: [boolean, Alarm][] = [
    [valueOf(metrics, 'tanji_root_mismatch_total') > 0, { code: 'mismatch' }],
    [lasted(overdueSince, overdueMs), { code: 'overdue', since: overdueSince }],
    [lasted(uncertifiedSince, uncertifiedMs), { code: 'uncertified', since: uncertifiedSince }],
    [isFilling, { code: 'disk_soon' }],
    [isOff && status.checks.clock !== false, { code: 'clock' }],
    [valueOf(metrics, 'tanji_snapshot_bad_chunks_total') > 0, { code: 'chunks' }],
  ];
  return found.filter(([holds]) => holds).map(([, alarm]) => alarm);
}

/** Everything that is wrong, the most urgent first. */
export function alarmsOf({ seen, isAnswering }: Watch): Alarm[] {
  if (!isAnswering) return [{ code: 'no_answer', isDown: true, since: seen?.answered ?? null }];
  if (!seen) return [];
  const told = seen.status.alarms
    .filter(({ code }) => isCode(code))
    .map(({ code, detail }) => ({ code: code as Code, detail }));
  const those = (wanted: Code): Alarm[] => told.filter(({ code }) => code === wanted);
  return [
    ...those('fork'),
    ...failures(seen.status),
    ...those('contradiction'),
    ...(ownFault(others(seen.status)) ? [] : away(seen)),
    ...those('voters').map(({ code }) => ({ code })), // the title says it
    ...warnings(seen),
    ...told.filter(({ code }) => !['fork', 'contradiction', 'voters'].includes(code)),
  ];
}

/** Days until the API's certificate ends. Null without one. */
export function certificateDaysLeft({ metrics }: Seen): number | null {
  const end = valueOf(metrics, 'tanji_tls_expiry_timestamp_seconds');
  return end ? Math.floor((end * 1000 - Date.now()) / dayMs) : null;
}
export const isEnding = (days: number): boolean => days < certificateDays;
