// The custodian closes a keyless account, or erases a keyless or closed one, on its holder's instruction. A command
// key cannot read the account, so the office puts its credits into the link.
import { fresh } from '../command.js';
import { useVoteFirst } from '../parts/vote_first.js';
import { count, say } from '../text.js';
import { type View, html, useState } from '../view.js';
import { AccountCommand } from './account_command.js';
import type { Unsigned } from './signing.js';

const erasureOf = (account: string, instruction: string): Unsigned => ({
  type: 'account.erase',
  v: 1,
  body: { account, instruction },
});

export const Erasure = ({ account }: { account: string }): View => html`<${AccountCommand}
  account=${account}
  title=${say('删除行为数据', 'Erase activity data')}
  button=${say('签名并删除', 'Sign and erase')}
  outcome=${say('各节点将在 7 天内删除。', 'All nodes erase it within 7 days.')}
  commands=${(instruction: string) => [erasureOf(account, instruction)]}
  words=${[`account erase ${account} --instruction FILE`]}
>
  <p>
    ${say(
      '删除后无法恢复，须凭本人的申请办理。仅适用于已注销或没有手机的账户。',
      "This cannot be undone, and needs the holder's request. It works for a closed account, or one without a phone.",
    )}
  </p>
<//>`;

/** Each of `credits` is like `560:CLASS`. */
export function Closure({ account, credits }: { account: string; credits: string[] }): View {
  const voteFirst = useVoteFirst('erasure');
  const [held] = useState(() =>
    credits.flatMap((each) => {
      const [, amount, name] = /^(\d+):([\w.:@-]+)$/.exec(each) ?? [];
      return amount ? [{ class: name, amount, commitment: fresh() + fresh() }] : [];
    }),
  );
  if (voteFirst) return voteFirst;
  const anonymous = { purpose: 'voluntary', beneficiary: null, statement: '', inventory: null };
  const commands = (instruction: string): Unsigned[] => [
    ...held.map((credit) => ({
      type: 'credit.retire',
      v: 1,
      body: { account, ...credit, ...anonymous, instruction },
    })),
    // The first erasure holds if the page is left after the closure. The second reaches the forfeited points.
    erasureOf(account, instruction),
    { type: 'account.close', v: 1, body: { account, forfeit: true, instruction } },
    erasureOf(account, instruction),
  ];
  const words = [
    ...held.map(
      (credit) =>
        `retire --amount ${credit.amount}g --purpose voluntary --class ${credit.class} --account ${account} --commitment ${credit.commitment}`,
    ),
    `account close ${account} --forfeit`,
  ];
  const grams = count(held.reduce((sum, { amount }) => sum + Number(amount), 0));
  return html`<${AccountCommand}
    account=${account}
    title=${say('注销账号', 'Close an account')}
    button=${say('签名并注销', 'Sign and close')}
    outcome=${say('账号已注销。', 'The account is closed.')}
    commands=${commands}
    words=${words.map((each) => `${each} --instruction FILE`)}
  >
    <p>
      ${say(
        `${grams} 克减排量将匿名注销，全部积分作废。`,
        `${grams} g of credits are retired without a name, and all points are forfeited. `,
      )}
      ${say('行为数据将删除。', 'Its activity data is erased. ')}
      ${say(
        '账号立即注销，无法恢复，须凭本人的申请办理。如中途失败，请从运营后台重新打开本页。',
        "The account closes at once and for good, so this needs the holder's request. If a step fails, open this page from the office again.",
      )}
    </p>
  <//>`;
}
