// Proposals that wait for the vote of this member. Keys of governors never come to this page.
import type { Proposal } from '../../../js/src/contract.js';
import { Command } from '../parts/shell_command.js';
import { say, time } from '../text.js';
import { type View, html } from '../view.js';
import { actionTitle } from '../action_titles.js';
import type { Status } from './node_state.js';

const usualNode = 'http://127.0.0.1:8460/';

/** What the action says, a line for each field. */
const changes = ({ action }: Proposal): [string, string][] =>
  Object.entries(action.body as object).map(([field, value]: [string, unknown]) => [
    field,
    typeof value === 'string' ? value : JSON.stringify(value, null, 1),
  ]);

function Waiting({ proposal, status }: { proposal: Proposal; status: Status }): View {
  const { id, action, opener, votes, needed, expires_at: end } = proposal;
  const yes = votes.filter(({ approve, governs }) => approve && governs).length;
  const node = status.pages === usualNode ? '' : ` --node ${status.pages.replace(/\/$/, '')}`;
  return html`<li data-proposal=${id}>
    <h3>${actionTitle(action.type)}</h3>
    <p>
      ${say(
        `${opener} 提出，${yes} / ${needed} 票赞成，截止 ${time(end)}。`,
        `Proposed by ${opener}. ${yes} of ${needed} votes in favour, open until ${time(end)}.`,
      )}
      ${' '}
      <a href="${status.pages}#/proposals/${id}">
        ${say('在公开页面查看', 'See it on the public page')}
      </a>
    </p>
    <dl class="facts">
      ${changes(proposal).map(
        ([field, value]) => html`<div>
          <dt><code>${field}</code></dt>
          <dd><pre>${value}</pre></dd>
        </div>`,
      )}
    </dl>
    <p>${say('与现状比较，然后投票：', 'Compare it with the current state, then vote:')}</p>
    <${Command} text="tanji proposal show ${id}${node}" />
    <${Command} text="tanji proposal vote ${id} --yes --key ${status.member}.key${node}" />
  </li>`;
}

export function Votes({ proposals, status }: { proposals: Proposal[]; status: Status }): View {
  if (!proposals.length) return null;
  return html`<section class="votes">
    <h2>
      ${say(
        `${proposals.length} 项提案等待 ${status.member} 投票`,
        proposals.length === 1
          ? `1 proposal waits for the vote of ${status.member}`
          : `${proposals.length} proposals wait for the vote of ${status.member}`,
      )}
    </h2>
    <p class="soft">
      ${say(
        '请在保管治理密钥的机器上运行命令。用 --no 投反对票。',
        'Run the commands where the key of the governor is. With --no you vote against it.',
      )}
    </p>
    <ul class="plain">
      ${proposals.map(
        (proposal) => html`<${Waiting} key=${proposal.id} proposal=${proposal} status=${status} />`,
      )}
    </ul>
  </section>`;
}
