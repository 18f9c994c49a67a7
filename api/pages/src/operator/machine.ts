// What this node needs to go on: disk, certificates, and proofs by outsiders.
import { count, say, time } from '../text.js';
import { type View, html } from '../view.js';
import { certificateDaysLeft, isEnding } from './alarms.js';
import { type Metric, valueOf } from './metrics.js';
import type { Seen } from './node_state.js';
import { bytesADay, daysLeft } from './trend.js';
import { sizeText, spanText } from './words.js';

type Fact = [string, unknown];

const Facts = ({ facts }: { facts: Fact[] }): View => html`<dl class="facts">
  ${facts.map(([name, shown]) => html`<div><dt>${name}</dt><dd><span>${shown}</span></dd></div>`)}
</dl>`;

function lasting({ history, status }: Seen): string {
  const used = bytesADay(history);
  if (used === null) return say('运行一小时后显示', 'available after an hour');
  const days = daysLeft(history, status.disk.low_bytes);
  return days === null ? say('空间没有减少', 'free space is stable') : spanText(days);
}

export function Disk({ seen }: { seen: Seen }): View {
  const { free_bytes: free, low_bytes: low, full_bytes: full } = seen.status.disk;
  const used = bytesADay(seen.history);
  const sizes = seen.metrics.filter(({ name }) => name === 'tanji_rocksdb_bytes');
  const sizeOf = (db: string): string =>
    sizeText(sizes.find(({ labels }) => labels.db === db)?.value ?? 0);
  return html`<section>
    <h2>${say('磁盘', 'Disk')}</h2>
    <${Facts}
      facts=${[
        [say('可用空间', 'Free'), html`<strong>${sizeText(free)}</strong>`],
        [say('每天增长', 'Daily growth'), used === null ? '–' : sizeText(Math.max(used, 0))],
        [say('预计可用', 'Time until full'), lasting(seen)],
        [say('区块日志', 'Block log'), sizeOf('log')],
        [say('账本状态', 'Ledger state'), sizeOf('ledger')],
      ]}
    />
    <p class="soft">
      ${say(
        `低于 ${sizeText(low)} 时，节点拒绝写入并让出主节点；低于 ${sizeText(full)} 时，也不再接收区块。`,
        `Below ${sizeText(low)} the node refuses writes and gives up leadership. Below ${sizeText(full)} it takes no blocks either.`,
      )}
    </p>
  </section>`;
}

function certificateText(seen: Seen): unknown {
  const days = certificateDaysLeft(seen);
  if (days === null) return say('无，API 未使用 TLS', 'none: the API runs without TLS');
  const text =
    days < 0 ? say('已过期', 'has expired') : say(`还有 ${days} 天`, `${days} days left`);
  return html`<span class="tag ${isEnding(days) ? 'bad' : 'good'}">${text}</span>`;
}

function certifiedText({ certified_size: certified, size }: Seen['status']): string {
  return certified >= size
    ? say('全部条目已联署', 'covers all entries')
    : say(`还有 ${count(size - certified)} 条未联署`, `${count(size - certified)} entries pending`);
}

export function Keeping({ seen }: { seen: Seen }): View {
  const { status, metrics } = seen;
  const snapshot = valueOf(metrics, 'tanji_snapshot_block');
  const first = valueOf(metrics, 'tanji_log_first_block');
  return html`<section>
    <h2>${say('证书与快照', 'Certificates and snapshots')}</h2>
    <${Facts}
      facts=${[
        [say('API 的 TLS 证书', 'TLS certificate of the API'), certificateText(seen)],
        [say('成员联署', 'Certificate of the ledger'), certifiedText(status)],
        [say('节点之间的密钥', 'Keys between nodes'), say('不会过期', 'do not expire')],
        [
          say('最新快照', 'Newest snapshot'),
          snapshot
            ? say(`区块 ${count(snapshot)}`, `block ${count(snapshot)}`)
            : say('还没有', 'none yet'),
        ],
        [say('保留的区块', 'Blocks kept'), `${count(first)} – ${count(status.last_index)}`],
        [say('启动时间', 'Running since'), time(status.started)],
      ]}
    />
  </section>`;
}

const kinds = (): { [kind: string]: string } => ({
  chain: say('区块链', 'Blockchain'),
  timestamp: say('时间戳', 'Timestamp'),
  witness: say('见证方', 'Witness'),
});

function Anchor({ labels, metrics }: { labels: Metric['labels']; metrics: Metric[] }): View {
  const of = (name: string): number =>
    metrics.find(
      (each) =>
        each.name === name &&
        each.labels.source === labels.source &&
        each.labels.kind === labels.kind,
    )?.value ?? 0;
  const at = of('tanji_anchor_timestamp_seconds') * 1000;
  const isGood = ![
    'tanji_anchor_late',
    'tanji_anchor_failed',
    'tanji_anchor_contradicts',
    'tanji_anchor_missing_leaves',
  ].some(of);
  return html`<li>
    <strong>${kinds()[labels.kind ?? ''] ?? labels.kind}</strong> ${labels.source}
    ${' '}
    <span class="tag ${isGood ? 'good' : 'bad'}">${at ? time(at) : say('还没有', 'none yet')}</span>
  </li>`;
}

export function Anchors({ metrics }: { metrics: Metric[] }): View {
  const sources = metrics.filter(({ name }) => name === 'tanji_anchor_late');
  return html`<section>
    <h2>${say('外部锚定', 'External anchors')}</h2>
    ${sources.length
      ? html`<ul class="plain">
          ${sources.map(({ labels }) => html`<${Anchor} labels=${labels} metrics=${metrics} />`)}
        </ul>`
      : html`<p>
          ${say(
            '未配置。见证方、时间戳或区块链可向第三方证明账本历史未被篡改。',
            "Not configured. A witness, timestamp or blockchain lets third parties verify that the ledger's history is unchanged.",
          )}
        </p>`}
  </section>`;
}
