// The nodes of the alliance, as this one sees them.
import { count, say } from '../text.js';
import { type View, html } from '../view.js';
import type { NodeRow, Status } from './node_state.js';
import { ago, shortVersion } from './words.js';

function roleOf({ leader, voter }: NodeRow): string {
  if (leader) return say('主节点', 'leader');
  return voter ? say('从节点', 'follower') : say('学习节点', 'learner');
}

function Connection({ row, isSelf }: { row: NodeRow; isSelf: boolean }): View {
  if (isSelf) return html`<span class="tag good">${say('本节点', 'this node')}</span>`;
  if (row.connected) return html`<span class="tag good">${say('已连接', 'connected')}</span>`;
  return html`<span>
    <span class="tag bad">${say('未连接', 'disconnected')}</span>
    ${' '}
    <small>
      ${row.heard
        ? say(`最后连接：${ago(row.heard)}`, `last heard ${ago(row.heard)}`)
        : say('启动后从未连接', 'not since the start')}
    </small>
  </span>`;
}

function lagText({ node, lag }: NodeRow, status: Status): string {
  if (node === status.node) return count(status.committed_index - status.applied_index);
  return lag === null ? '–' : count(lag);
}

/** The cells of a node by their columns. */
function cells(row: NodeRow, status: Status): [name: string, shown: unknown, isNumber?: boolean][] {
  const isSelf = row.node === status.node;
  const offset = row.clock_offset_ms;
  const version = isSelf ? status.version : row.program;
  return [
    [say('角色', 'Role'), row.leader ? html`<strong>${roleOf(row)}</strong>` : roleOf(row)],
    [say('连接', 'Connection'), html`<${Connection} row=${row} isSelf=${isSelf} />`],
    ...(status.nodes.some(({ why }) => why)
      ? [[say('原因', 'Reason'), html`<span lang="en">${row.why}</span>`] as [string, unknown]]
      : []),
    [say('落后区块', 'Blocks behind'), lagText(row, status), true],
    [say('时钟差', 'Clock'), offset === null ? '–' : `${offset} ms`, true],
    [say('已联署条目', 'Cosigned'), count(row.cosigned_size), true],
    [say('版本', 'Version'), html`<span title=${version}>${shortVersion(version) || '–'}</span>`],
    [say('规则', 'Rules'), row.rules_known ?? '–', true],
  ];
}

export function Nodes({ status }: { status: Status }): View {
  const [first] = status.nodes;
  const columns = first ? cells(first, status) : [];
  const isLeader = status.leader === status.node;
  return html`<section>
    <h2>${say('联盟的节点', 'Consortium nodes')}</h2>
    <table class="cards">
      <thead>
        <tr>
          <th scope="col">${say('节点', 'Node')}</th>
          ${columns.map(
            ([name, , isNumber]) => html`<th scope="col" class=${isNumber ? 'number' : ''}>
              ${name}
            </th>`,
          )}
        </tr>
      </thead>
      <tbody>
        ${status.nodes.map(
          (row) => html`<tr key=${row.node} data-node=${row.member} data-leads=${row.leader}>
            <th scope="row">${row.member} <small>${row.node}</small></th>
            ${cells(row, status).map(
              ([name, shown, isNumber]) => html`<td
                class=${isNumber ? 'number' : ''}
                data-name=${name}
              >
                ${shown}
              </td>`,
            )}
          </tr>`,
        )}
      </tbody>
    </table>
    <p class="soft">
      ${say(`账本使用规则 ${status.rules}。`, `The ledger runs under rules ${status.rules}.`)}
      ${!isLeader &&
        say(
          '只有主节点知道其他节点落后多少。',
          ' Only the leader knows how far the others are behind.',
        )}
    </p>
  </section>`;
}
