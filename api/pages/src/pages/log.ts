// The log: everything that ever happened, the newest first.
import type { Leaf, Ledger } from '../../../js/src/contract.js';
import { type Effects, titleOfEntry } from '../entries.js';
import { askJson } from '../node.js';
import { Instead } from '../parts/marks.js';
import { Entry } from '../parts/tables.js';
import { type Place, to } from '../route.js';
import { count, massText, moment, say } from '../text.js';
import { type View, html, useAnswer } from '../view.js';

const shown = 50;

interface Part {
  from: number;
  size: number;
  leaves: Leaf[];
}

async function read(wanted: string | null): Promise<Part> {
  const { size, history } = await askJson<Ledger>('v1/ledger');
  const from =
    wanted && /^\d+$/.test(wanted) ? Number(wanted) : Math.max(history?.leaf ?? 0, size - shown);
  if (from >= size) return { from: size, size, leaves: [] };
  const { data } = await askJson<{ data: Leaf[] }>(`v1/leaves?from=${from}&limit=${shown}`);
  return { from, size, leaves: data.reverse() };
}

interface Content {
  type?: string;
  time?: number;
  outcome?: string;
  effects?: Effects;
}

/** Grams if it is about grams, else points. */
function amountOf({ batch, figures, credits, points }: Effects): string {
  if (figures) return massText(figures.reduce((sum, { grams }) => sum + BigInt(grams), 0n));
  if (batch?.grams) return massText(batch.grams);
  if (credits?.length)
    return massText(credits.reduce((sum, { amount }) => sum + BigInt(amount), 0n));
  const [first] = points ?? [];
  return first ? say(`${count(first.amount)} 积分`, `${count(first.amount)} points`) : '';
}

function Row({ leaf }: { leaf: Leaf }): View {
  const { type = '', time: at = 0, outcome = '', effects } = (leaf.value ?? {}) as Content;
  const isRefused = outcome === 'refused';
  return html`<${Entry}
    link=${to('leaf', `${leaf.leaf_index}`)}
    title=${titleOfEntry(type, outcome)}
    amount=${isRefused ? '' : amountOf(effects ?? {})}
    below=${say(
      `第 ${count(leaf.leaf_index)} 条 · ${moment(at)}`,
      `No. ${count(leaf.leaf_index)} · ${moment(at)}`,
    )}
    isOff=${isRefused}
  />`;
}

export default function Log({ query }: Place): View {
  const wanted = query.get('from');
  const { value, check, problem } = useAnswer(`log ${wanted}`, () => read(wanted));
  if (!value) return Instead({ check, problem });
  const { from, size, leaves } = value;
  const at = (first: number): string => `${to('log')}?from=${Math.max(0, first)}`;
  return html`<article>
    <h1>${say('日志条目', 'Log entries')}</h1>
    <p class="soft">
      ${say(
        `共 ${count(size)} 条。记录只能追加，不可修改。`,
        `${count(size)} entries. The ledger is append-only: existing entries cannot be changed.`,
      )}
    </p>
    <ol class="entries">${leaves.map((leaf) => html`<${Row} leaf=${leaf} />`)}</ol>
    <p class="below">
      ${from > 0 && html`<a class="button quiet" href=${at(from - shown)}>
        ${say('更早', 'Earlier')}
      </a>`}
      ${from + shown < size && html`<a class="button quiet" href=${at(from + shown)}>
        ${say('更近', 'Later')}
      </a>`}
      <a class="button quiet" href=${to('blocks')}>${say('区块', 'Blocks')}</a>
    </p>
  </article>`;
}
