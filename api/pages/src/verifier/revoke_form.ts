// Which records are taken back, and why. Nothing is chosen in advance.
import type { RevocationResult } from '../../../js/src/contract.js';
import type { Command } from '../command.js';
import { localText } from '../parts/evaluate.js';
import { digestOf } from '../parts/files.js';
import { hiddenRowsText, linesText } from '../parts/table_file.js';
import { type Reason, reasonNames, reasonText } from '../parts/taken_back.js';
import { useWork } from '../parts/work.js';
import { count, say, sum } from '../text.js';
import { type View, html, useState } from '../view.js';
import { faultIn, numberCounting, recordsIn, textOfRecords } from './chosen.js';
import { gramsText } from './computation.js';
import { rangesOf } from './notes.js';
import { type Review, type Reviewed, recordsAt } from './review.js';
import { type FoundRides, findRides } from './rides_in_file.js';
import type { Verifier } from './session.js';

const shownMost = 10;

interface Chosen {
  /** Without the erased ones. */
  records: Reviewed[];
  /** With them. */
  number: number;
}

/** What would be taken back, as the node says before anything is signed. */
export interface Tried extends Chosen {
  command: Command;
  isAll: boolean;
  reason: Reason;
  isFree: boolean;
  result: Partial<RevocationResult>;
}

export function gramsOf({ records, number }: Chosen): string {
  const grams = gramsText(sum(records.map(({ ug }) => ug)));
  const erased = count(number - records.length);
  return number > records.length
    ? say(`${grams}（不含已清除的 ${erased} 条）`, `${grams} (without the ${erased} erased)`)
    : grams;
}

/** The first of the chosen rides, so that somebody sees whether they are the right ones. */
export function Rides({ review, records }: { review: Review; records: Reviewed[] }): View {
  const more = records.length - shownMost;
  return html`<ul class="rides">
    ${records.slice(0, shownMost).map(
      ({ index, record, ug }) => html`<li>
        <b>${index}</b> <span>${localText(record.start, review.method)}</span> <span>
          ${gramsText(ug)}
        </span>
      </li>`,
    )}
    ${more > 0 && html`<li class="soft">
      ${say(`另有 ${count(more)} 条`, `and ${count(more)} more`)}
    </li>`}
  </ul>`;
}

function foundText({ records, unclear, unknown, hiddenRows }: FoundRides): string {
  return [
    say(`找到 ${records.length} 条记录。`, `${records.length} records found.`),
    unclear.length &&
      say(
        `第 ${linesText(unclear)} 行符合多条记录，没有选入，请自行核实。`,
        `Line ${linesText(unclear)} fits several records, so none was chosen for it.`,
      ),
    unknown.length &&
      say(
        `第 ${linesText(unknown)} 行不是本批次的出行。`,
        `Line ${linesText(unknown)} is not a ride of this batch.`,
      ),
    hiddenRows && hiddenRowsText(hiddenRows),
  ]
    .filter(Boolean)
    .join(say('', ' '));
}

interface Choosing {
  review: Review;
  text: string;
  choose: (text: string) => void;
}

/** By their numbers, or by a file with the rides. */
function Some({ review, text, choose }: Choosing): View {
  const { isBusy, run, fault } = useWork();
  const [hint, setHint] = useState('');
  const read = (event: Event): void => {
    const input = event.currentTarget as HTMLInputElement;
    const [file] = input.files ?? [];
    if (!file) return;
    run(async () => {
      const found = await findRides(file, review);
      choose(textOfRecords(found.records));
      setHint(`${file.name}: ${foundText(found)}`);
    });
  };
  return html`<div>
    <label>
      ${say('记录编号', 'Numbers of the records')}
      <input
        name="records"
        value=${text}
        placeholder="3, 10-14"
        autocomplete="off"
        onInput=${(event: Event) => choose((event.currentTarget as HTMLInputElement).value)}
      />
    </label>
    <label>
      ${say('或从文件中查找出行', 'Or find the rides in a file')} <input
        name="rides"
        type="file"
        disabled=${isBusy}
        onChange=${read}
      />
      <small>
        ${say(
          'rows.csv 或工作底稿的一部分，或带有时间和数值的表格。文件不会上传。',
          'A part of rows.csv or of working papers, or a table with times and amounts. The file stays on this device.',
        )}
      </small>
    </label>
    <p role="status" data-found>${hint}</p>
    ${fault}
  </div>`;
}

interface Wanted {
  verifier: Verifier;
  review: Review;
  /** The records that can be taken back. */
  counting: Set<number>;
  tried: (tried: Tried) => void;
  cancel: () => void;
}

export function RevokeForm({ verifier, review, counting, tried, cancel }: Wanted): View {
  const [isAll, setAll] = useState<boolean | null>(null);
  const [text, setText] = useState('');
  const { isBusy, run, fault } = useWork();
  const last = review.batch.count - 1;
  const all = numberCounting(review, counting);
  const chosen = isAll ? [...counting] : recordsIn(text, last);
  const wrong = isAll || !text ? '' : faultIn(chosen, last, counting);
  const indexes = wrong ? [] : (chosen ?? []);
  const records = recordsAt(review, indexes);
  const number = isAll ? all : indexes.length;
  const look = (event: SubmitEvent): void => {
    event.preventDefault();
    const form = new FormData(event.currentTarget as HTMLFormElement);
    const [reason, isFree, file] = [
      form.get('reason') as Reason,
      form.has('free'),
      form.get('evidence') as File,
    ];
    run(async () => {
      const evidence = file.size ? await digestOf(file) : null;
      const ranges = isAll ? null : rangesOf(indexes);
      const body = { batch: review.batch.id, records: ranges, reason, free: isFree, evidence };
      const command = verifier.compose('activity.revoke', body);
      const { result } = await verifier.try<'activity.revoke'>(command);
      tried({ command, records, number, isAll: isAll ?? false, reason, isFree, result });
    });
  };
  const choices: [boolean, string][] = [
    [false, say('一部分记录', 'Some records')],
    [true, say(`全部仍计入的 ${count(all)} 条记录`, `All ${count(all)} records that still count`)],
  ];
  return html`<form class="fields" data-take-back onSubmit=${look}>
    <fieldset>
      <legend>${say('撤销哪些记录', 'Which records')}</legend>
      ${choices.map(
        ([value, name]) => html`<label class="check">
          <input
            type="radio"
            name="which"
            required
            checked=${isAll === value}
            onChange=${() => setAll(value)}
          /> ${name}
        </label>`,
      )}
      ${isAll === false && html`<${Some} review=${review} text=${text} choose=${setText} />`}
      ${wrong && html`<p class="fault" role="alert">${wrong}</p>`}
      ${isAll === false && number > 0 && html`
        <p>
          ${say(
            `已选 ${count(number)} 条，${gramsOf({ records, number })}：`,
            `${count(number)} chosen, ${gramsOf({ records, number })}:`,
          )}
        </p>
        <${Rides} review=${review} records=${records} />
      `}
    </fieldset>
    <label>
      ${say('理由（公开）', 'Reason (public)')}
      <select name="reason" required>
        <option value="">${say('请选择', 'Choose one')}</option>
        ${reasonNames.map((reason) => html`<option value=${reason}>${reasonText(reason)}</option>`)}
      </select>
    </label>
    <label class="check">
      <input name="free" type="checkbox" />
      ${say(
        '允许更正后的批次重新报送这些出行。出行属实、只是报送有误时选择。',
        'A corrected batch may report these rides again. Choose this if they happened and were only reported wrongly.',
      )}
    </label>
    <label>
      ${say('依据文件（选填）', 'Evidence (optional)')} <input name="evidence" type="file" />
      <small>
        ${say(
          '账本只记录它的哈希，原件请自行留存。',
          'The ledger gets only its digest. Keep the file.',
        )}
      </small>
    </label>
    <p class="buttons">
      <button class="primary" disabled=${isBusy || !number}>${say('预览结果', 'Preview')}</button>
      <button type="button" onClick=${cancel}>${say('取消', 'Cancel')}</button>
    </p>
    ${fault}
  </form>`;
}
