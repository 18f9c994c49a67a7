// The live ledger: the newest checkpoint with its cosigners, and the entries that it covers, the newest first. An entry
// is shown only once the browser has proven it against that checkpoint. The page polls: cosigners also change while
// the log is idle, which no event announces, and a busy ledger would announce many checkpoints a second.
import type { Ledger, Member } from '../../../js/src/contract.js';
import { type Effects, explainEntry } from '../entries.js';
import { askJson } from '../node.js';
import { Checkpoint, type Newest } from '../parts/checkpoint.js';
import { Instead, Mark } from '../parts/marks.js';
import { signersText } from '../parts/signers.js';
import { Cosigned } from '../parts/trust_bar.js';
import { useVisible } from '../parts/window.js';
import { type RangeLeaf, proveRange } from '../proof/range.js';
import { renewTrust, trust } from '../proof/trust.js';
import { type Place, to } from '../route.js';
import { count, massText, moment, say, sum } from '../text.js';
import {
  type Answer,
  type View,
  html,
  useAll,
  useAnswer,
  useEffect,
  useRef,
  useState,
} from '../view.js';

const shown = 20;
const pollMs = 4000;

interface Part extends Newest {
  wanted: number | null;
  from: number;
  end: number;
  leaves: RangeLeaf[];
  titles: (() => string)[];
}

/** The entries from `wanted` on, or the newest that the node keeps. If `last` has them, this costs one request. */
async function read(wanted: number | null, last: Part | null): Promise<Part> {
  const known = await trust();
  const renewed = await renewTrust();
  const { size } = renewed.checkpoint;
  const end = Math.min(size, (wanted ?? size) + shown);
  const newest = { ...renewed, isLive: renewed !== known, wanted, end };
  if (last?.end === end) return { ...last, ...newest };
  const from = Math.min(
    end,
    wanted ?? Math.max((await askJson<Ledger>('v1/ledger')).history?.leaf ?? 0, size - shown),
  );
  const leaves = from < end ? await proveRange(from, end, renewed.checkpoint) : [];
  return { ...newest, from, leaves, titles: await Promise.all(leaves.map(explainEntry)) };
}

/** One poll at a time, and none while the page is hidden. A failed check stays, and ends the polling. */
function usePart(wanted: number | null): Answer<Part> {
  const [polls, setPolls] = useState(0);
  const kept = useRef<Part | null>(null);
  const last = kept.current?.wanted === wanted ? kept.current : null;
  const answer = useAnswer(`log ${wanted}`, () => read(wanted, last), polls);
  const { value, problem } = answer;
  kept.current = value ?? last;
  const isDue = useVisible() && Boolean(value ?? problem) && problem?.code !== 'pruned';
  useEffect(() => {
    const timer = isDue ? setTimeout(() => setPolls((n) => n + 1), pollMs) : undefined;
    return () => clearTimeout(timer);
  }, [value, problem, isDue]);
  return problem && last ? { ...answer, value: { ...last, isLive: false } } : answer;
}

/** Grams if it is about grams, else records or points. */
function amountOf({ batch, counts, figures, credits, points }: Effects): string {
  if (figures) return massText(sum(figures.map(({ grams }) => grams)));
  if (batch?.grams) return massText(batch.grams);
  if (credits?.length) return massText(sum(credits.map(({ amount }) => amount)));
  const records = sum(Object.values(counts ?? {}));
  if (records)
    return say(
      `${count(records)} 条记录`,
      `${count(records)} ${records === 1n ? 'record' : 'records'}`,
    );
  const [first] = points ?? [];
  return first ? say(`${count(first.amount)} 积分`, `${count(first.amount)} points`) : '';
}

interface Listed {
  index: number;
  leaf: RangeLeaf;
  title: string;
  signers: string;
  isNew: boolean;
}

function Row({ index, leaf, title, signers, isNew }: Listed): View {
  const isRefused = leaf.outcome === 'refused';
  return html`<li class="${isRefused ? 'off' : ''} ${isNew ? 'new' : ''}">
    <a href=${to('leaf', `${index}`)} data-fact data-mark="checked">
      <${Mark} is="checked" /> <code>${index}</code> ${title}
    </a>
    <b class="amount">${isRefused ? '' : amountOf(leaf.effects as Effects)}</b>
    <p data-signers>
      ${say('签名方：', 'Signer: ')}
      ${signers}
      ${leaf.order && html`<span data-withheld>
        ${' · '}
        <a href=${to('declarations', leaf.order)}>
          ${say('文字已由登记机构屏蔽', 'Text withheld by a registrar')}
        </a>
      </span>`}
    </p>
    <p>${moment(leaf.time)}</p>
  </li>`;
}

function Entries({ part, members }: { part: Part; members: Member[] }): View {
  const { wanted, from, leaves, checkpoint } = part;
  const sizeAtFirst = useRef(checkpoint.size).current;
  const rows = leaves.map(
    (leaf, i) => html`<${Row}
      key=${from + i}
      index=${from + i}
      leaf=${leaf}
      title=${part.titles[i]?.()}
      signers=${signersText(leaf, members)}
      isNew=${from + i >= sizeAtFirst}
    />`,
  );
  const at = (first: number): string => `${to('log')}?from=${Math.max(0, first)}`;
  return html`
    <ol class="entries log">${rows.reverse()}</ol>
    <p class="below">
      ${from > 0 && html`<a class="button quiet" href=${at(from - shown)}>
        ${say('更早', 'Earlier')}
      </a>`}
      ${wanted !== null && html`<a
        class="button quiet"
        href=${from + 2 * shown < checkpoint.size ? at(from + shown) : to('log')}
      >
        ${say('更近', 'Later')}
      </a>`}
      <a class="button quiet" href=${to('blocks')}>${say('区块', 'Blocks')}</a>
    </p>
  `;
}

export default function Log({ query }: Place): View {
  const from = query.get('from') ?? '';
  const wanted = /^\d+$/.test(from) ? Number(from) : null;
  const answer = usePart(wanted);
  const members = useAll<Member>('v1/members').value ?? [];
  if (!answer.value) return Instead(answer);
  return html`<article>
    <${Checkpoint} newest=${answer.value} members=${members} />
    <h2>${wanted === null ? say('最新条目', 'Newest entries') : say('日志条目', 'Entries')}</h2>
    <p class="soft">
      ${say(
        '记录只能追加，不可修改。您的浏览器已验证以下每条记录都包含在上面的默克尔根中；签名方的名称、批次类别和拒绝原因的说明由本节点提供。赠送积分不产生减排量，无需核查。',
        'The log is append-only. Your browser proves each entry against the root above. This node names the signers, the kinds of batches and the reasons. Bonus points claim no saving, so they need no verifier.',
      )}
    </p>
    <${Entries} part=${answer.value} members=${members} />
    <${Cosigned} ...${answer.value} />
  </article>`;
}
