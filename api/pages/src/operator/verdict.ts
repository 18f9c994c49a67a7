// The first line: is the node well, and if not, what next.
import { Command } from '../parts/shell_command.js';
import { count, say, time } from '../text.js';
import { type View, html } from '../view.js';
import advice from './advice.json';
import { type Alarm, nameOf } from './alarms.js';
import { Sentence } from './markdown.js';
import type { NodeRow, Seen, Watch } from './node_state.js';
import { ago } from './words.js';

type Standing = 'well' | 'attention' | 'down';

/** A window for each node. It is lit as long as this node is connected to it. */
function Windows({ nodes }: { nodes: NodeRow[] }): View {
  const draw = (isLit: boolean): string =>
    nodes
      .map(({ connected }, i) => (connected === isLit ? `M${i * 8 + 2} 2h6v6h-6z` : ''))
      .join('');
  const width = nodes.length * 8 + 2;
  return html`<svg
    class="house"
    viewBox="0 0 ${width} 10"
    style=${{ maxWidth: `${width / 4}rem` }}
    aria-hidden="true"
  >
    <path class="front" d="M0 0h${width}v10H0z" />
    <path d=${draw(false)} />
    <path class="lamps" d=${draw(true)} />
  </svg>`;
}

const words = (standing: Standing): string => {
  if (standing === 'well') return say('一切正常', 'All is well');
  return standing === 'down'
    ? say('不能提供服务', 'Not serving')
    : say('需要处理', 'Needs attention');
};

/** What the operator wants to know even if nothing is wrong. */
function summary({ status }: Seen): string {
  const connected = status.nodes.filter((each) => each.connected).length;
  const all = status.nodes.length;
  const entries = status.size === 1 ? 'entry' : 'entries';
  const leader = status.leader ? nameOf(status, status.leader) : null;
  return say(
    `${all} 个节点中有 ${connected} 个已连接，${leader ? `主节点是 ${leader}` : '没有主节点'}。账本共有 ${count(status.size)} 条。`,
    `${connected} of ${all} nodes are connected, ${leader ? `${leader} leads` : 'nobody leads'}. The ledger has ${count(status.size)} ${entries}.`,
  );
}

/** The commands in an advice, which an operator wants to copy. */
const commandsIn = (text: string): string[] =>
  [...text.matchAll(/`((?:systemctl|journalctl|tanjid) [^`]+)`/g)].map(
    ([, command = '']) => command,
  );

function OneAlarm({ code, about, detail, since }: Alarm): View {
  const { title_zh, title_en, do_zh, do_en } = advice[code];
  const title = say(title_zh, title_en);
  return html`<li data-alarm=${code}>
    <h2>${about ? `${about} ${title}` : title}</h2>
    <p class="advice"><${Sentence} text=${say(do_zh, do_en)} /></p>
    ${[...new Set(commandsIn(`${do_en} ${detail ?? ''}`))].map(
      (text) => html`<${Command} text=${text} />`,
    )}
    ${detail && html`<p class="soft">
      ${say('节点的原始信息（英文）：', '')}
      <span lang="en"><${Sentence} text=${detail} /></span>
    </p>`}
    ${since && html`<p class="soft">
      ${say(`自 ${time(since)} 起（${ago(since)}）`, `Since ${time(since)}, ${ago(since)}`)}
    </p>`}
  </li>`;
}

export function Verdict({ watch, alarms }: { watch: Watch; alarms: Alarm[] }): View {
  const standing: Standing = alarms.some(({ isDown }) => isDown)
    ? 'down'
    : alarms.length
      ? 'attention'
      : 'well';
  const seen = watch.isAnswering ? watch.seen : null;
  return html`<section class="verdict ${standing}" data-standing=${standing}>
    <div role="status">
      <h1>${words(standing)}</h1>
      ${seen && html`<p>${summary(seen)}</p>`}
    </div>
    ${seen && html`<div class="lit"><${Windows} nodes=${seen.status.nodes} /></div>`}
    <ol class="alarms">${alarms.map((alarm) => html`<${OneAlarm} ...${alarm} />`)}</ol>
  </section>`;
}
