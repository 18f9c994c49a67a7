// What stops working if an action passes, by the members and versions that the node lists. The command line says the
// same (tools/cmd/tanji/command/stoppages.h).
import type {
  Action,
  Document,
  MemberRole,
  MethodologyWithdraw,
  ProgrammePublish2 as Terms,
} from '../../../js/src/contract.js';
import type { Methodology } from '../formula.js';
import { readAll } from '../node.js';
import { listText, slugOf } from '../parts/proposal_words.js';
import { say } from '../text.js';
import { localTime } from '../zone.js';
import { type Setting, proveDocument } from './proven.js';

const isInForce = ({ until }: MemberRole): boolean => !until || until > Date.now();

function lostWork(name: string, { role, scope }: Pick<MemberRole, 'role' | 'scope'>): string {
  const what = listText(scope);
  switch (role) {
    case 'provider':
      return say(
        `${name}新报送的记录将得不到积分（${what}）。`,
        `New records of ${name} earn no points (${what}).`,
      );
    case 'verifier':
      return say(
        `${name}将停止核查 ${what}：如无其他核查方，相应积分无法发放。`,
        `${name} stops attesting ${what}: unless another verifier does, nobody gets those points.`,
      );
    case 'merchant':
      return say(`${name}的权益将无法兑换。`, `The rewards of ${name} can no longer be redeemed.`);
    case 'operator':
      return say(
        `${name}将无法开户或找回账户。`,
        `${name} can no longer open or recover accounts.`,
      );
    case 'acquirer':
      return say(`${name}将无法为商户办理入驻。`, `${name} can no longer enrol shops.`);
    default:
      return say(`${name}将无法管理 ${what}。`, `${name} can no longer manage ${what}.`);
  }
}

export function stoppagesOf({ type, body }: Action, { members, nameOf }: Setting): string[] {
  if (type === 'role.end') return [lostWork(nameOf(body.member), body)];
  if (type === 'scheme.review' && body.people > 0)
    return [
      say(
        '网关将不能自动签署该机制的核查结论，人工签署后积分才会到账。',
        "Gateways cannot sign this scheme's verdicts: points wait until people sign.",
      ),
    ];
  if (
    type === 'key.revoke' &&
    members.some(({ keys }) => keys.some(({ keyid, types }) => keyid === body.key && types?.length))
  )
    return [
      say(
        '使用此服务密钥的网关将停止工作。',
        'The gateway that uses this service key stops working.',
      ),
    ];
  if (type !== 'member.remove' && type !== 'member.suspend') return [];
  const [name, listed] = [
    nameOf(body.member),
    members.find(({ member }) => member === body.member),
  ];
  // The list lacks the shops of acquirers.
  if (!listed) return [lostWork(name, { role: 'merchant', scope: [] })];
  const warnings = listed.roles.filter(isInForce).map((role) => lostWork(name, role));
  if (type === 'member.remove')
    warnings.push(
      say(
        `${name}出资的积分仍然有效，用户每次兑换都会增加其欠款。这些欠款和未结清的月份由承接方承担；没有承接方，商户可能收不到款。`,
        `Any points that ${name} has sponsored stay valid, and each one that is spent adds to its debts. A successor takes over these debts and its unsettled months; otherwise shops may never be paid.`,
      ),
    );
  // Clearing months are private, so a voter cannot learn whether one is open.
  if (type === 'member.remove' && !body.successor)
    warnings.push(
      say(
        `没有承接方，就无人能代${name}确认收款，尚有应收款的月份将无法结清。请先结清，或指定承接方。`,
        `Without a successor, nobody can confirm payments to ${name}, so any month in which it is owed money stays open. Settle those first, or name a successor.`,
      ),
    );
  return warnings;
}

export async function withdrawalStoppage({
  methodology: ref,
  from,
}: MethodologyWithdraw): Promise<() => string> {
  const [slug, date] = [slugOf(ref), localTime(from * 1000).slice(0, 10)];
  for (const other of await readAll<Document>('v1/methodologies')) {
    if (
      other.ref === ref ||
      slugOf(other.ref) !== slug ||
      (other.withdrawn_from ?? Infinity) <= from * 1000
    )
      continue;
    const { valid_from: first, valid_to: end } = await proveDocument<Methodology>(
      'methodologies',
      other,
    );
    if ((first ?? '') <= date && (!end || date < end))
      return () =>
        say(
          `停用后，报送方须改用其他版本（如 ${other.ref}）。无法自动切换的网关会提前告警。`,
          `Providers then need another version, such as ${other.ref}. A gateway that cannot follow raises an alarm beforehand.`,
        );
  }
  return () =>
    say(
      `停用后，${slug} 没有任何有效版本，该场景将得不到积分。`,
      `No version of ${slug} is then in force, so its activities earn no points.`,
    );
}

/** The schemes, providers and merchants that a programme's next version no longer admits. */
export function excludedBy(before: Terms, next: Terms, { members, nameOf }: Setting): string[] {
  const warnings = before.schemes
    .filter((scheme) => !next.schemes.includes(scheme))
    .map((scheme) =>
      say(
        `机制 ${scheme} 的新批次将得不到积分。`,
        `New batches of the scheme ${scheme} earn no points.`,
      ),
    );
  for (const { member, roles } of members) {
    const admits = (list: 'any' | string[]): boolean => list === 'any' || list.includes(member);
    const loses = (list: 'earners' | 'merchants', ...wanted: string[]): boolean =>
      admits(before[list]) &&
      !admits(next[list]) &&
      roles.some((each) => wanted.includes(each.role) && isInForce(each));
    if (loses('earners', 'provider'))
      warnings.push(lostWork(nameOf(member), { role: 'provider', scope: [next.slug] }));
    if (loses('merchants', 'merchant', 'acquirer'))
      warnings.push(lostWork(nameOf(member), { role: 'merchant', scope: [] }));
  }
  return warnings;
}
