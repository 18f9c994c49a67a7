// Who files an inventory, and who can verify it.
import type { Member } from '../../../js/src/contract.js';
import { say, titleOf } from '../text.js';

/** The short name of the member that somebody has typed by its name. Everything else stays, and so do names of several. */
export function accountNamed(typed: string, members: Member[]): string {
  const text = typed.trim();
  const named = members.filter(({ name }) => [name.zh, name.en].includes(text));
  return text && named.length === 1 && named[0] ? named[0].member : text;
}

type Option = [value: string, name: string, isOff?: boolean];

/** Those who verify other things stand there, too, with what they lack. */
export const verifierOptions = (members: Member[]): Option[] =>
  members.flatMap(({ member, name, roles }): Option[] => {
    const scopes = roles.filter(({ role }) => role === 'verifier').map(({ scope }) => scope);
    if (!scopes.length) return [];
    const title = titleOf(name, member);
    return scopes.some((scope) => scope.includes('inventory'))
      ? [[member, title]]
      : [
          [
            member,
            say(
              `${title}（没有核查清单的角色 verifier:inventory）`,
              `${title} (lacks the role verifier:inventory)`,
            ),
            true,
          ],
        ];
  });
