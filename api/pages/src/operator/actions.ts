// What an operator can do with this node. Each asks first, and says what will happen.
import { Command } from '../parts/shell_command.js';
import { say } from '../text.js';
import { type View, html, useState } from '../view.js';
import { nameOf } from './alarms.js';
import type { Status } from './node_state.js';
import { type Question, Asked } from '../parts/question.js';

interface Shown {
  status: Status;
  askAgain: () => void;
}

const levels = ['debug', 'info', 'warn', 'error'];

/** The node refuses with a sentence in both languages. */
async function send(path: string, body: object): Promise<{ member?: string }> {
  const response = await fetch(`admin/${path}`, {
    method: 'POST',
    headers: { 'Content-Type': 'application/json' },
    body: JSON.stringify(body),
  });
  const answer = await response.json();
  if (!response.ok) throw new Error(say(answer.detail_zh ?? answer.detail, answer.detail));
  return answer;
}

function transferTo(status: Status, to: string): Question {
  const own = nameOf(status, status.node);
  const next = to
    ? nameOf(status, Number(to))
    : say('区块最全的节点', 'the node with the most blocks');
  return {
    title: say('让另一个节点担任主节点？', 'Let another node lead?'),
    text: say(
      `${own} 将不再是主节点，由${to ? ` ${next} ` : next}接替。写入会等待片刻，不会丢失。`,
      `${own} stops leading, and ${next} takes over. Writes wait for a moment, and nothing is lost.`,
    ),
    button: say('移交', 'Hand over'),
    act: async () => {
      const { member } = await send('transfer', { to: to || null });
      return say(`现在由 ${member} 担任主节点。`, `${member} leads now.`);
    },
  };
}

/** Whether the ledger has no voter to spare, and this node is one. */
const isNeeded = ({ alarms, nodes, node }: Status): boolean =>
  alarms.some(({ code }) => code === 'voters') &&
  nodes.some((each) => each.node === node && each.voter);

const drain = (status: Status): Question => ({
  title: isNeeded(status)
    ? say(
        '停止此节点会使账本停止。仍要准备停止？',
        'Stopping this node halts the ledger. Prepare the stop anyway?',
      )
    : say('准备停止此节点？', 'Prepare this node for a stop?'),
  text: say(
    '节点将拒绝新的写入，报告未就绪，并让出主节点。它仍会接收区块并联署。只有重启才能恢复。',
    'The node refuses new writes, reports that it is not ready, and gives up leadership. It still takes blocks and cosigns. Only a restart ends this.',
  ),
  button: say('准备停止', 'Prepare the stop'),
  act: async () => {
    await send('drain', {});
    return say('节点可以停止了。', 'The node can be stopped.');
  },
});

const logWith = (level: string): Question => ({
  title: say(`将日志级别改为 ${level}？`, `Set the log level to ${level}?`),
  text: say(
    '在下次启动或重新加载设置之前有效。debug 级别会产生大量日志。',
    'It applies until the next restart or reload. The debug level is verbose.',
  ),
  button: say('修改', 'Set it'),
  act: async () => {
    await send('log-level', { level });
    return say(`日志级别为 ${level}。`, `The log level is ${level}.`);
  },
});

function Transfer({ status, ask }: { status: Status; ask: (question: Question) => void }): View {
  const [to, setTo] = useState('');
  const able = status.nodes.filter(
    ({ node, voter, connected }) => node !== status.node && voter && connected,
  );
  if (status.leader !== status.node) {
    const leader = status.leader ? nameOf(status, status.leader) : null;
    return html`<p>
      ${leader
        ? say(
            `主节点是 ${leader}，只能在它的页面上移交。`,
            `${leader} is the leader. Transfer leadership from that node's page.`,
          )
        : say('目前没有主节点。', 'There is no leader at the moment.')}
    </p>`;
  }
  if (!able.length)
    return html`<p>${say('没有其他节点可以接替。', 'No other node can take over.')}</p>`;
  return html`<p class="act">
    <label>
      ${say('接替者', 'Who takes over')}
      ${' '}
      <select
        name="to"
        value=${to}
        onChange=${(event: Event) => setTo((event.target as HTMLSelectElement).value)}
      >
        <option value="">${say('区块最全的节点', 'the one with the most blocks')}</option>
        ${able.map(({ node }) => html`<option value=${node}>${nameOf(status, node)}</option>`)}
      </select>
    </label>
    <button data-act="transfer" onClick=${() => ask(transferTo(status, to))}>
      ${say('移交主节点…', 'Hand over leadership…')}
    </button>
  </p>`;
}

function LogLevel({ ask }: { ask: (question: Question) => void }): View {
  const [level, setLevel] = useState('info');
  return html`<p class="act">
    <label>
      ${say('级别', 'Level')}
      ${' '}
      <select
        name="level"
        value=${level}
        onChange=${(event: Event) => setLevel((event.target as HTMLSelectElement).value)}
      >
        ${levels.map((each) => html`<option>${each}</option>`)}
      </select>
    </label>
    <button data-act="log-level" onClick=${() => ask(logWith(level))}>
      ${say('修改…', 'Set…')}
    </button>
  </p>`;
}

export function Actions({ status, askAgain }: Shown): View {
  const [question, setQuestion] = useState<Question | null>(null);
  const [done, setDone] = useState('');
  const end = (result: string): void => {
    setQuestion(null);
    setDone(result);
    askAgain();
  };
  const ask = (next: Question): void => {
    setDone('');
    setQuestion(next);
  };
  return html`<section>
    <h2>${say('操作', 'Actions')}</h2>
    <p role="status" class="done">${done}</p>
    <div class="columns">
      <div>
        <h3>${say('主节点', 'Leadership')}</h3>
        <${Transfer} status=${status} ask=${ask} />
      </div>
      <div>
        <h3>${say('停止或重启', 'Stop or restart')}</h3>
        <p class="act">
          <button data-act="drain" onClick=${() => ask(drain(status))}>
            ${say('准备停止…', 'Prepare a stop…')}
          </button>
        </p>
        <${Command} text="systemctl restart tanjid" />
      </div>
      <div>
        <h3>${say('日志', 'Log')}</h3>
        <${LogLevel} ask=${ask} />
        <${Command} text="journalctl -u tanjid -n 50" />
      </div>
    </div>
    ${question && html`<${Asked} question=${question} end=${end} />`}
  </section>`;
}
