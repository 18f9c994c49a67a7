// Imports codes for one offer: choose a file and its column, see the counts, and confirm.
import { hiddenRowsText } from '../parts/table_file.js';
import { count, say } from '../text.js';
import { type View, html, useState } from '../view.js';
import { post, useLoaded } from './api.js';
import {
  type Cell,
  type CodeColumn,
  columnsIn,
  faultOf,
  statusOf,
  unusedStatus,
  withPartner,
} from './coupons_file.js';
import { FileDrop } from './delivery_upload.js';
import { Form, textOf, whenLoaded } from './parts.js';

interface ImportProps {
  offer: string;
  /** How many unsold codes the offer has before the import. */
  left: number;
  done: (added: number) => void;
}

const codesPerRequest = 1000;
const examplesMax = 5;

/** Uploads codes, and returns how many are new. The gateway ignores known codes, so a retry is safe. */
async function sendCodes(offer: string, codes: string[], isDryRun: boolean): Promise<number> {
  let added = 0;
  for (let at = 0; at < codes.length; at += codesPerRequest) {
    const path = `v1/offers/${offer}/codes?dry_run=${isDryRun}`;
    const body = { codes: codes.slice(at, at + codesPerRequest) };
    added += (await post<{ added: number }>(path, body)).added;
  }
  return added;
}

const cellText = ({ line, text }: Cell): string =>
  say(`第 ${line} 行「${text.slice(0, 40)}」`, `line ${line}: ${text.slice(0, 40)}`);

function Counts({ offer, left, done, cells }: ImportProps & { cells: Cell[] }): View {
  const codes = [...new Set(cells.map(({ text }) => text))];
  const loaded = useLoaded(`${cells.length}`, () => sendCodes(offer, codes, true));
  const figure = (name: string, value: number): View => html`<div>
    <dt>${name}</dt>
    <dd>${count(value)}</dd>
  </div>`;
  return whenLoaded(
    loaded,
    (added) => html`
      <dl class="counts">
        ${figure(say('可导入', 'New'), added)}
        ${figure(say('文件内重复', 'Repeated in the file'), cells.length - codes.length)}
        ${figure(say('以前导入过', 'Imported before'), codes.length - added)}
        ${figure(say('导入后库存', 'Stock afterwards'), left + added)}
      </dl>
      ${added > 0 && html`<${Form}
        button=${say(`导入 ${count(added)} 个券码`, `Import ${count(added)} codes`)}
        act=${() => sendCodes(offer, codes, false).then(done)}
        beside=${html`<small>
          ${say(
            '导入后，后台只显示券码的末两位',
            'Afterwards the office shows only the last two characters of a code',
          )}
        </small>`}
      />`}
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
  const [joins, setJoins] = useState(!column.heading || Boolean(partner?.isPin));
  const [accepted, accept] = useState(
    [...new Set(all.map((cell) => statusOf(column, cell)))].filter((each) =>
      unusedStatus.test(each),
    ),
  );
  const candidates = takesAll ? all : codes;
  const chosen = candidates.filter(
    (cell) => !statuses.length || accepted.includes(statusOf(column, cell)),
  );
  const joined = partner && joins ? withPartner(chosen, partner) : null;
  const fault = faultOf(chosen, all) ?? joined?.fault;
  const examples = unusual.slice(0, examplesMax).map(cellText).join(say('；', '; '));
  return html`
    ${unusual.length > 0 && html`<div class="note">
      ${say(
        `有 ${count(unusual.length)} 行不像其他券码，可能是标题，或丢了开头的 0：`,
        `Lines that look unlike the other codes, such as titles or codes without their leading zeros (${count(unusual.length)}): `,
      )}
      ${examples}
      ${unusual.length > examplesMax && ' …'}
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
        />`}
  `;
}

function Source({ file, ...props }: ImportProps & { file: Blob }): View {
  const loaded = useLoaded('columns', () => columnsIn(file));
  const [chosen, choose] = useState(0);
  const option = ({ place, heading, codes, unusual }: CodeColumn, n: number): View => {
    const first = codes[0] ?? unusual[0];
    const words = [say(`${place} 列`, `Column ${place}`), heading, first && cellText(first)];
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
      <${Source} ...${props} file=${file} />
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
