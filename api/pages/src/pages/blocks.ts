// Blocks: the steps in which the ledger grows.
import type { Block } from '../../../js/src/contract.js';
import { FactList } from '../parts/facts.js';
import { Instead } from '../parts/marks.js';
import { type Field, List, useList } from '../parts/tables.js';
import { type Place, to } from '../route.js';
import { count, moment, say } from '../text.js';
import { type View, html, useJson } from '../view.js';
import { isoTime } from '../zone.js';

const fields = (): Field<Block>[] => [
  { name: say('区块', 'Block'), plain: ({ index }) => index },
  { name: say('时间', 'Time'), plain: ({ time }) => isoTime(time) },
  { name: say('记录', 'Entries'), plain: ({ count: entries }) => entries },
  { name: say('指纹', 'Digest'), plain: ({ hash }) => hash },
];

const entriesText = (entries: number): string =>
  say(`${count(entries)} 条记录`, `${count(entries)} ${entries === 1 ? 'entry' : 'entries'}`);

function Blocks(): View {
  const list = useList<Block>('v1/blocks');
  const row = ({ index, time, count: entries }: Block) => ({
    link: to('blocks', `${index}`),
    title: say(`第 ${count(index)} 个区块`, `Block ${count(index)}`),
    below: `${moment(time)} · ${entriesText(entries)}`,
  });
  return html`<article>
    <h1>${say('区块', 'Blocks')}</h1>
    <p class="soft">
      ${say(
        '账本按区块写入，每个区块都包含前一区块的哈希。',
        'The ledger is written in blocks. Each has the digest of the one before.',
      )}
    </p>
    <${List} name=${say('区块', 'blocks')} fields=${fields()} list=${list} row=${row} />
  </article>`;
}

function OneBlock({ id }: { id: string }): View {
  const { value: block, check, problem } = useJson<Block>(`v1/blocks/${encodeURIComponent(id)}`);
  if (!block) return Instead({ check, problem });
  const leaves = Array.from({ length: Math.min(block.count, 100) }, (_, i) => block.first_leaf + i);
  const facts = [
    { name: say('时间', 'Time'), shown: moment(block.time) },
    {
      name: say('记录', 'Entries'),
      shown: leaves.map((leaf) => html`<a href=${to('leaf', `${leaf}`)}>${leaf}</a> `),
    },
    { name: say('哈希', 'Digest'), shown: html`<code>${block.hash}</code>` },
    {
      name: say('写入后的账本根哈希', 'Ledger root after this block'),
      shown: html`<code>${block.root}</code>`,
    },
    {
      name: say('前一区块哈希', "Previous block's digest"),
      shown: html`<code>${block.header?.previous ?? '–'}</code>`,
    },
  ];
  return html`<article>
    <h1>${say(`第 ${count(block.index)} 个区块`, `Block ${count(block.index)}`)}</h1>
    <${FactList} facts=${facts} proof=${{ leaves: [], isDone: true, failed: null }} />
  </article>`;
}

export default function Page({ rest: [id] }: Place): View {
  return id ? html`<${OneBlock} id=${id} />` : html`<${Blocks} />`;
}
