// One delivery: its balance, and the decisions on it, each after a preview.
import type { Page } from '../../node.js';
import { saveCsv } from '../../parts/tables.js';
import { count, say, time } from '../../text.js';
import { type View, html, useState } from '../../view.js';
import { get, getPages, isPendingApproval, post, useGet, useLoaded } from '../api.js';
import { type Preview, previewView } from './preview.js';
import { type Receipt, Upload } from './upload.js';
import {
  type Delivery,
  doubtsOf,
  fileText,
  groupOf,
  holdTexts,
  nameOfFile,
  outcomeText,
} from './words.js';
import { Dialog, Failure, Form, chips, facts, pendingNote, whenLoaded } from '../parts.js';
import { reportsOnlyRides, sayRides } from '../wording.js';

export interface OpenedDelivery {
  file: Delivery;
  /** The upload's receipt, if the file has just been uploaded. */
  receipt?: Receipt;
  /** The delivery that this upload is meant to replace. */
  replaced?: Delivery;
}

interface DecisionProps extends OpenedDelivery {
  /** Closes the dialog, and says what happened. */
  finish: (notice: string) => void;
}

interface Line {
  line: number;
  outcome: string;
  reason: string | null;
}

async function saveLines({ delivery }: Delivery, outcome: string): Promise<void> {
  const lines: Line[] = [];
  const path = `v1/deliveries/${delivery}/rows?outcome=${outcome}`;
  for await (const { data } of getPages<Page<Line>>(path)) data.forEach((line) => lines.push(line));
  const columns = [
    { name: say('行号', 'line'), plain: ({ line }: Line) => line },
    { name: say('结果', 'outcome'), plain: () => outcomeText(outcome) },
    { name: say('错误代码', 'error'), plain: ({ reason }: Line) => reason },
  ];
  saveCsv(
    `delivery-${delivery}-${outcome}`,
    columns,
    lines.sort((a, b) => a.line - b.line),
  );
}

function Balance({ file }: { file: Delivery }): View {
  const [error, setError] = useState<unknown>(null);
  const row = ([outcome, rows]: [string, number]): [string, View] => [
    outcomeText(outcome),
    html`
      ${groupOf(outcome) === 'lost' && outcome !== file.state && html`<button
        class="plain"
        onClick=${() => saveLines(file, outcome).catch(setError)}
      >
        ${say('下载行号', 'Download lines')}
      </button>`} ${count(rows)}
    `,
  ];
  const largestFirst = Object.entries(file.balance).sort(([, a], [, b]) => b - a);
  return html`<section>
    <h3>${say(`${count(file.rows)} 行的去向`, `What became of its ${count(file.rows)} rows`)}</h3>
    ${facts(largestFirst.map(row))}
    <small>
      ${reportsOnlyRides()
        ? say('闸机的一次出行占两行。', 'A ride through gates has two rows.')
        : say(
            '“已计入”的行会报送到账本，但不符合方法学条件的不得积分，例如已申领绿证的电量。',
            'Counted rows go to the ledger. Those that the methodology excludes earn nothing, such as power with a green certificate.',
          )}
    </small>
    ${error && html`<${Failure} error=${error} />`}
  </section>`;
}

/** Shows the preview, and sends the decision with its digest. */
function Decision({
  file,
  verb,
  body = {},
  needsApproval,
  finish,
}: DecisionProps & { verb: 'accept' | 'withdraw'; body?: object; needsApproval: boolean }): View {
  const path = `v1/deliveries/${file.delivery}/${verb}`;
  const loaded = useLoaded(path + JSON.stringify(body), () =>
    post<{ preview: Preview }>(`${path}?dry_run=true`, body),
  );
  const name = nameOfFile(file);
  const [button, notice] =
    verb === 'accept'
      ? [say('采纳', 'Accept'), say(`已采纳 ${name}。`, `${name} was accepted.`)]
      : [say('撤回', 'Withdraw'), say(`已撤回 ${name}。`, `${name} was withdrawn.`)];
  const decide = async (digest: string): Promise<unknown> => {
    const answer = await post(path, { ...body, digest }).catch((error: unknown) => {
      loaded.reload(); // the preview may have changed
      throw error;
    });
    if (!isPendingApproval(answer)) finish(notice);
    return answer;
  };
  return whenLoaded(
    loaded,
    ({ preview }) => html`
      ${previewView(preview)}
      <${Form}
        button=${needsApproval || preview.rides.lowered
          ? say('提交主管复核', 'Request approval')
          : button}
        act=${() => decide(preview.digest)}
      />
    `,
  );
}

/**
 * The delivery to preselect as replaced, or 0. A file that was held as a likely correction defaults to the live
 * file of the same name.
 */
function defaultReplaced({ file, replaced }: OpenedDelivery, live: Delivery[]): number {
  const isNamesake = ({ name }: Delivery): boolean =>
    name === file.name &&
    doubtsOf(file).some((doubt) => ['rides_shifted', 'same_name'].includes(doubt));
  return replaced?.delivery ?? file.replaces ?? live.find(isNamesake)?.delivery ?? 0;
}

function AcceptForm(props: DecisionProps): View {
  const { file, replaced } = props;
  const [chosen, choose] = useState<number | null>(null);
  const loaded = useLoaded(`replaceable ${file.delivery}`, async () => {
    const { data: recent, next } = await get<Page<Delivery>>('v1/deliveries?state=live');
    const named = replaced?.delivery ?? file.replaces;
    if (named && !recent.some(({ delivery }) => delivery === named))
      recent.push(await get<Delivery>(`v1/deliveries/${named}`));
    return { others: recent.filter(({ scene }) => scene === file.scene), hasOlder: next !== null };
  });
  return whenLoaded(loaded, ({ others, hasOlder }) => {
    const replaces = chosen ?? defaultReplaced(props, others);
    return html`
      <label class="field">
        <span>${say('它替换哪个文件', 'The file that it replaces')}</span>
        <select
          value=${replaces}
          onChange=${(event: Event) => choose(Number((event.target as HTMLSelectElement).value))}
        >
          <option value="0" disabled=${file.state === 'held' && file.replaces !== null}>
            ${say('不替换，作为新文件', 'None: it is a new file')}
          </option>
          ${others.map((each) => html`<option value=${each.delivery}>${fileText(each)}</option>`)}
        </select>
      </label>
      ${hasOlder && html`<p class="soft">
        ${say(
          '这里只列出最近的文件。如需替换更早的文件，请在文件列表中打开它，再上传新文件。',
          'Only recent files are listed. For an older one, open it in the list of files and upload its replacement there.',
        )}
      </p>`}
      <${Decision}
        ...${props}
        verb="accept"
        body=${replaces ? { replaces } : {}}
        needsApproval=${others.some((each) => each.delivery === replaces && each.state === 'live')}
      />
    `;
  });
}

function DiscardForm({ receipt, finish }: DecisionProps): View {
  const discard = async (): Promise<void> => {
    const answer = await post<{ discarded: number[] }>(`v1/uploads/${receipt?.upload}/discard`);
    finish(
      answer.discarded.length
        ? say('已放弃这次上传。', 'The upload was discarded.')
        : say('该文件此前已送达，仍在列表中。', 'This file had arrived before, and stays listed.'),
    );
  };
  return html`<${Form} button=${say('放弃这次上传', 'Discard this upload')} act=${discard}>
    <p>
      ${sayRides('删除这次上传，不改变任何出行。', 'This deletes the upload, and changes no ride.')}
    </p>
  <//>`;
}

type Step = 'balance' | 'accept' | 'discard' | 'withdraw' | 'replace' | 'recompute';

function stepsOf({ file, receipt, replaced }: OpenedDelivery): Step[] {
  if (file.approval) return ['balance'];
  if (file.state === 'held') return ['accept', receipt ? 'discard' : 'withdraw'];
  if (file.state === 'withdrawn') return receipt ? ['accept'] : ['balance', 'accept'];
  if (file.state === 'reading') return ['balance'];
  // A file that counts already can still replace another.
  if (replaced && replaced.delivery !== file.delivery) return ['accept'];
  return ['balance', 'replace', 'withdraw', 'recompute'];
}

function notesOf({ file, receipt }: OpenedDelivery): string[] {
  const isRepeated = receipt?.data.some((each) => each.delivery === file.delivery && each.repeated);
  return [
    isRepeated &&
      say('这些内容此前已送达，就是这个文件。', 'The same rows arrived before, as this file.'),
    receipt?.detail && say(receipt.detail_zh ?? receipt.detail, receipt.detail),
    ...(file.state === 'held' && !file.approval ? holdTexts(file) : []),
  ].filter((note): note is string => Boolean(note));
}

export function FileDialog({
  close,
  uploaded,
  ...opened
}: DecisionProps & {
  close: () => void;
  uploaded: (receipt: Receipt, old: Delivery) => void;
}): View {
  const file = useGet<Delivery>(`v1/deliveries/${opened.file.delivery}`).value ?? opened.file;
  const props = { ...opened, file };
  const steps = stepsOf(props);
  const [chosen, choose] = useState<Step | null>(null);
  const step = steps.find((each) => each === chosen) ?? steps[0] ?? 'balance';
  const isLive = file.state === 'live';
  const views: Record<Step, [string, View]> = {
    balance: [say('明细', 'Balance'), null],
    accept: [
      steps[0] === 'accept' ? say('预览', 'Preview') : say('采纳…', 'Accept…'),
      html`<${AcceptForm} ...${props} />`,
    ],
    discard: [say('放弃…', 'Discard…'), html`<${DiscardForm} ...${props} />`],
    withdraw: [
      say('撤回…', 'Withdraw…'),
      html`<${Decision} key="withdraw" ...${props} verb="withdraw" needsApproval=${isLive} />`,
    ],
    replace: [
      say('替换…', 'Replace…'),
      html`<${Upload}
        title=${say('上传正确的文件', 'Upload the right file')}
        hint=${say('先预览，再由主管复核。', 'A preview and an approval follow.')}
        scene=${file.scene}
        done=${(receipt: Receipt) => uploaded(receipt, file)}
      />`,
    ],
    recompute: [
      say('重算…', 'Recompute…'),
      html`
        <p>
          ${sayRides(
            '以本文件为最新，并按现行的里程表重算它的出行。',
            'This treats the file as the newest, and computes its rides with the present distances.',
          )}
        </p>
        <${Decision} ...${props} verb="accept" body=${{ newest: true }} needsApproval />
      `,
    ],
  };
  const by = file.decided_by?.replace(/^staff /, '');
  return html`<div class="drawer">
    <${Dialog} title=${nameOfFile(file)} close=${close}>
      <button class="small shut" onClick=${close}>${say('关闭', 'Close')}</button>
      <small>
        ${say(`交付单 ${file.delivery}`, `Delivery ${file.delivery}`)} · ${time(
          file.arrived * 1000,
        )}
        ${file.encoding && ` · ${file.encoding}`}
        ${by && say(` · 由 ${by} 处理`, ` · decided by ${by}`)}
      </small>
      ${notesOf(props).map((note) => html`<p class="note">${note}</p>`)}
      ${file.approval && pendingNote(file.approval)}
      ${steps.length > 1 &&
        chips(
          steps.map((each) => [each, views[each][0]]),
          step,
          choose,
        )}
      ${views[step][1]}
      <${Balance} file=${file} />
    <//>
  </div>`;
}
