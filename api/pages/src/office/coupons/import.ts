// Imports codes for one offer: choose a file and its column, see the counts, and confirm.
import { useMemo } from 'preact/hooks';
import { hiddenRowsText, linesText } from '../../parts/table_file.js';
import { count, say } from '../../text.js';
import { type View, html, useState } from '../../view.js';
import { post, useLoaded } from '../api.js';
import {
  type Cell,
  type CodeColumn,
  columnsIn,
  expiryOf,
  faultOf,
  spellingsOf,
  statusOf,
  unusedStatus,
  withPartner,
} from './file.js';
import { FileDrop } from '../deliveries/upload.js';
import { Action, Form, textOf, whenLoaded } from '../parts.js';

interface ImportProps {
  offer: string;
  /** How many unsold codes the offer has before the import. */
  left: number;
  /** Of the offer. */
  lastDay: string;
  done: (notice: string) => void;
}

type Spellings = ReturnType<typeof spellingsOf>;
type Chosen = ImportProps & { validUntil?: number };
type Imported = { added: number; respelled: number };

const examplesMax = 5;

const chunksOf = <T>(items: T[], size: number): T[][] =>
  Array.from({ length: Math.ceil(items.length / size) }, (_, n) =>
    items.slice(n * size, (n + 1) * size),
  );

/** The gateway ignores known codes, so a retry is safe. */
async function sendCodes(
  { offer, validUntil }: Chosen,
  all: Spellings,
  isDryRun: boolean,
): Promise<Imported> {
  const total = { added: 0, respelled: 0 };
  for (const spellings of chunksOf(all, 250)) {
    const body = { codes: spellings.map(({ code }) => code), spellings, valid_until: validUntil };
    const answer = await post<Imported>(`v1/offers/${offer}/codes?dry_run=${isDryRun}`, body);
    total.added += answer.added;
    total.respelled += answer.respelled;
  }
  return total;
}

async function importCodes(chosen: Chosen, all: Spellings): Promise<string> {
  const added = count((await sendCodes(chosen, all, false)).added);
  return say(
    `已导入 ${added} 个券码，几秒后上架。`,
    `${added} codes were imported. They go on sale within seconds.`,
  );
}

/** Begins at the end, because the gateway renumbers the codes behind those that it deletes. */
async function withdrawCodes(offer: string, all: Spellings): Promise<string> {
  const texts = all.flatMap(({ code, others }) => [code, ...others]);
  const path = `v1/offers/${offer}/codes/withdraw`;
  let total = 0;
  for (const codes of chunksOf(texts.reverse(), 1000))
    total += (await post<{ withdrawn: number }>(path, { codes })).withdrawn;
  return say(`已撤回 ${count(total)} 个未售券码。`, `Unsold codes withdrawn: ${count(total)}.`);
}

const withdrawAction = ({ offer, done }: ImportProps, codes: Spellings): View => html`<div
  class="row"
>
  <${Action}
    label=${say('撤回这批券码', 'Withdraw these codes')}
    button=${say('撤回其中未售的券码', 'Withdraw the unsold ones')}
    isDangerous
    act=${() => withdrawCodes(offer, codes).then(done)}
  >
    <p>
      ${say(
        `从本权益中撤回所选 ${count(codes.length)} 个券码中尚未售出的部分，其他券码不受影响。`,
        `Of the chosen codes (${count(codes.length)}), this offer loses those that are unsold. It keeps its other codes.`,
      )}
    </p>
  <//>
</div>`;

const respelledQuestion = (total: number, areNew: boolean, toggle: () => void): View => html`<div
  class="note"
>
  ${say(
    `有 ${count(total)} 个券码曾以其他写法导入（如带单引号、缺少开头的 0 或密码），为避免重复发放，已略去。如需更正写法，请先撤回这批券码，再重新导入。`,
    `Codes that were imported in another spelling, such as with an apostrophe, or without zeros or PIN, are left out (${count(total)}). To correct them, withdraw these codes and import them again.`,
  )}
  <br />
  <label class="choice">
    <input type="checkbox" checked=${areNew} onChange=${toggle} />
    ${say(' 它们是不同的券码，一并导入', ' They are different codes: import them too')}
  </label>
</div>`;

const cellText = ({ line, text }: Cell): string =>
  say(`第 ${line} 行「${text.slice(0, 40)}」`, `line ${line}: ${text.slice(0, 40)}`);

function Counts({ cells, ...props }: Chosen & { cells: Cell[] }): View {
  const { left, done } = props;
  const [areNew, setAreNew] = useState(false);
  const spellings = useMemo(() => spellingsOf(cells), [cells]);
  const loaded = useLoaded(`${cells.length}`, () => sendCodes(props, spellings, true));
  const codes = areNew ? spellings.map(({ code }) => ({ code, others: [] })) : spellings;
  const added = (loaded.value?.added ?? 0) + (areNew ? (loaded.value?.respelled ?? 0) : 0);
  const figure = (name: string, value: number): View => html`<div>
    <dt>${name}</dt>
    <dd>${count(value)}</dd>
  </div>`;
  return whenLoaded(
    loaded,
    ({ respelled }) => html`
      ${respelled > 0 && respelledQuestion(respelled, areNew, () => setAreNew(!areNew))}
      <dl class="counts">
        ${figure(say('可导入', 'New'), added)}
        ${figure(say('文件内重复', 'Repeated in the file'), cells.length - codes.length)}
        ${figure(say('以前导入过', 'Imported before'), codes.length - added)}
        ${figure(say('导入后库存', 'Stock afterwards'), left + added)}
      </dl>
      ${added < codes.length && html`<p class="soft">
        ${say(
          '以前导入过的券码不再导入。如果它们属于其他权益（包括已下架的）且未售出，请先打开该权益撤回。',
          'Codes that were imported before are skipped. ' +
            'If another offer has them unsold, also a closed one, open it and withdraw them first.',
        )}
      </p>`}
      ${added > 0 && html`<${Form}
        button=${say(`导入 ${count(added)} 个券码`, `Import ${count(added)} codes`)}
        act=${() => importCodes(props, codes).then(done)}
        beside=${html`<small>
          ${say(
            '导入后，后台只显示券码的末两位',
            'Afterwards the office shows only the last two characters of a code',
          )}
        </small>`}
      />`}
      ${added < codes.length && left > 0 && withdrawAction(props, codes)}
    `,
  );
}

function statusQuestion(
  column: CodeColumn,
  cells: Cell[],
  accepted: string[],
  accept: (statuses: string[]) => void,
): View {
  const heading = column.statuses.map((each) => each.heading).join(' / ');
  const totals = new Map<string, number>();
  for (const status of cells.map((cell) => statusOf(column, cell)))
    totals.set(status, (totals.get(status) ?? 0) + 1);
  const choice = ([status, total]: [string, number]): View => {
    const isChecked = accepted.includes(status);
    const toggle = (): void =>
      accept(isChecked ? accepted.filter((each) => each !== status) : [...accepted, status]);
    return html`
      <br />
      <label class="choice">
        <input type="checkbox" checked=${isChecked} onChange=${toggle} />
        ${` ${status} (${count(total)})`}
      </label>
    `;
  };
  return html`<div class="note">
    ${say(
      `请按「${heading}」勾选仍可使用的券码：`,
      `Which values of “${heading}” mean that a code can still be used?`,
    )}
    ${[...totals].map(choice)}
  </div>`;
}

const partnerQuestion = (heading: string, joins: boolean, toggle: () => void): View => html`<div
  class="note"
>
  <label class="choice">
    <input type="checkbox" checked=${joins} onChange=${toggle} />
    ${say(
      ` 用户还需要「${heading}」：按“卡号 / 密码”一并发放`,
      ` Customers also need “${heading}”: send both, as “number / PIN”`,
    )}
  </label>
</div>`;

function Column({ column, ...props }: ImportProps & { column: CodeColumn }): View {
  const { codes, unusual, hiddenRows, statuses, partner } = column;
  const all = [...codes, ...unusual];
  const [takesAll, setTakesAll] = useState(false);
  const [joins, setJoins] = useState(!partner?.isGuess);
  const [accepted, accept] = useState(
    [...new Set(all.map((cell) => statusOf(column, cell)))].filter((each) =>
      each.split(' / ').every((status) => unusedStatus.test(status)),
    ),
  );
  const candidates = takesAll ? all : codes;
  const chosen = candidates.filter(
    (cell) => !statuses.length || accepted.includes(statusOf(column, cell)),
  );
  const joined = partner && withPartner(chosen, partner, joins);
  const fault = faultOf(chosen, all) ?? joined?.fault;
  const further = linesText(unusual.slice(examplesMax).map(({ line }) => line));
  const examples = unusual.slice(0, examplesMax).map(cellText).join(say('；', '; '));
  return html`
    ${unusual.length > 0 && html`<div class="note">
      ${say(
        `有 ${count(unusual.length)} 行不像其他券码，可能是标题，或券码、密码丢了开头的 0：`,
        `Lines that look unlike the other codes, such as titles, or codes or PINs without their leading zeros (${count(unusual.length)}): `,
      )}
      ${examples}
      ${further && say(`；以及第 ${further} 行`, `; and line ${further}`)}
      <br />
      <label class="choice">
        <input type="checkbox" checked=${takesAll} onChange=${() => setTakesAll(!takesAll)} />
        ${say(' 它们也是券码，一并导入', ' They are codes: import them too')}
      </label>
    </div>`}
    ${hiddenRows > 0 && html`<p class="note">${hiddenRowsText(hiddenRows)}</p>`}
    ${statuses.length > 0 && statusQuestion(column, candidates, accepted, accept)}
    ${partner && partnerQuestion(partner.heading, joins, () => setJoins(!joins))}
    ${fault
      ? html`<p class="failure" role="alert">${fault}</p>`
      : html`<${Counts}
          key=${`${joins} ${accepted}`}
          ...${props}
          cells=${joined?.cells ?? chosen}
          validUntil=${expiryOf(column, chosen)}
        />`}
  `;
}

function otherSheetsNote(columns: CodeColumn[], chosen: CodeColumn): View {
  const others = columns.filter(({ sheet, codes }) => sheet !== chosen.sheet && codes.length);
  const names = [...new Set(others.map(({ sheet }) => sheet))].join(say('、', ', '));
  if (!names) return null;
  return html`<p class="note">
    ${say(
      `本次不导入其他工作表（${names}）。如其中也有券码，请再次选择该文件，并选中相应的列。`,
      `Other sheets are left out: ${names}. If they have codes too, choose the file again, and then their column.`,
    )}
  </p>`;
}

function Source({ file, ...props }: ImportProps & { file: Blob }): View {
  const loaded = useLoaded(props.lastDay, () => columnsIn(file, props.lastDay));
  const [chosen, choose] = useState(0);
  const option = ({ place, isHidden, heading, codes, unusual }: CodeColumn, n: number): View => {
    const first = codes[0] ?? unusual[0];
    const words = [
      say(`${place} 列`, `Column ${place}`),
      isHidden && say('已隐藏', 'hidden'),
      heading,
      first && cellText(first),
    ];
    return html`<option value=${n}>${words.filter(Boolean).join(' · ')}</option>`;
  };
  return whenLoaded(loaded, (columns) =>
    columns[chosen]
      ? html`
          <label class="field">
            <span>
              ${say('券码所在列，及第一个券码', 'The column of the codes, and its first code')}
            </span>
            <select
              value=${chosen}
              onChange=${(event: Event) =>
                choose(Number((event.target as HTMLSelectElement).value))}
            >
              ${columns.map(option)}
            </select>
          </label>
          ${otherSheetsNote(columns, columns[chosen])}
          <${Column} key=${chosen} ...${props} column=${columns[chosen]} />
        `
      : html`<p class="failure" role="alert">${say('其中没有券码。', 'This has no codes.')}</p>`,
  );
}

export function CouponImport(props: ImportProps): View {
  const [file, setFile] = useState<File | null>(null);
  if (file)
    return html`
      <p class="row apart">
        <span class="soft">${file.name}</span>
        <button class="small" onClick=${() => setFile(null)}>
          ${say('重新选择', 'Start again')}
        </button>
      </p>
      <${Source} key=${props.lastDay} ...${props} file=${file} />
    `;
  const paste = async (data: FormData): Promise<void> =>
    setFile(new File([textOf(data, 'codes')], say('粘贴的券码', 'Pasted codes')));
  return html`
    <${FileDrop}
      title=${say('把券码文件拖到这里', 'Drop a file of codes here')}
      hint=${say(
        '文本、CSV 或 Excel（.xlsx），每行一个',
        'Text, CSV or Excel (.xlsx), one code in a row',
      )}
      take=${setFile}
    />
    <${Form} button=${say('读取', 'Read')} act=${paste}>
      <label class="field">
        <span>${say('或粘贴一列券码', 'Or paste a column of codes')}</span>
        <textarea name="codes" rows="3" required></textarea>
      </label>
    <//>
  `;
}
