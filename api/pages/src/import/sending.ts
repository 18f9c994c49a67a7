// From a preview to the ledger: whose key signs, and what became of it.
import { html } from 'htm/preact';
import type { VNode } from 'preact';
import { useState } from 'preact/hooks';
import { type Bilingual, count, massText, say, titleOf } from '../text.js';

export interface Keys {
  node: string;
  salts: string[];
  event_keys: string[];
  keys: ({ member: string; file: string } & Bilingual)[];
}

/** With whose key and which salt an import is sent. */
export interface Sender {
  company: string;
  salt: string;
}

interface Choosing {
  keys: Keys;
  folder: string;
  /** Looks again: in another folder, or after it has made a salt. */
  look: (asked: { folder?: string; makes_salt?: boolean }) => void;
  choose: (sender: Sender) => void;
}

const fileName = (path: string): string => path.split('/').at(-1) ?? path;

function Missing({ keys, folder, look }: Choosing): VNode {
  const [place, setPlace] = useState('');
  const missing = [
    ...(keys.keys.length
      ? []
      : [say('贵公司的密钥（.key 或 .pem 文件）', 'the key of your company, a .key or .pem file')]),
    ...(keys.event_keys.length
      ? []
      : [say('联盟的事件密钥（.hex 文件）', 'the event key of the consortium, a .hex file')]),
  ];
  const submit = (event: Event): void => {
    event.preventDefault();
    look({ folder: place });
  };
  return html`<section data-question="keys">
    <h1 tabindex="-1">${say('还缺少密钥文件', 'Key files are missing')}</h1>
    <ul>${missing.map((name) => html`<li>${name}</li>`)}</ul>
    <p>
      ${say(
        `请向贵公司的系统管理员索取，放入 ${folder} 下的 keys 文件夹后重新查找。文件不会上传。`,
        `Ask your system administrator for them, put them in a folder named keys in ${folder}, and search again. They stay on this machine.`,
      )}
    </p>
    <form class="below" onSubmit=${submit}>
      <label>
        ${say('或在此文件夹中查找', 'Or look in this folder')} <input
          name="folder"
          value=${place}
          onInput=${(event: Event) => setPlace((event.currentTarget as HTMLInputElement).value)}
        />
      </label>
      <button>${say('重新查找', 'Search again')}</button>
    </form>
  </section>` as VNode;
}

const NoSalt = ({ folder, look }: Choosing): VNode =>
  html`<section data-question="salt">
    <h1 tabindex="-1">
      ${say('贵公司以前导入过数据吗？', 'Has your company imported data before?')}
    </h1>
    <p>
      ${say(
        '程序用一份秘密文件（账户盐）把卡号变成账户。以前导入过，就要用同一份，否则同一张卡会记到别的账户。',
        'A secret file, the account salt, turns cards into accounts. If you have imported before, use the same one: otherwise a card gets another account.',
      )}
    </p>
    <div class="below">
      <button onClick=${() => look({ makes_salt: true })}>
        ${say('没有，新建一份', 'No, make a new one')}
      </button>
      <button class="quiet" onClick=${() => look({})}>
        ${say(`导入过，已放入 ${folder}，重新查找`, `Yes, it is now in ${folder}: search again`)}
      </button>
    </div>
  </section>` as VNode;

/** Asks only what the files leave open. */
export function SenderQuestion(choosing: Choosing): VNode {
  const { keys, choose } = choosing;
  const [salt, setSalt] = useState(keys.salts.length === 1 ? keys.salts[0] : '');
  if (!keys.keys.length || !keys.event_keys.length) return Missing(choosing);
  if (!keys.salts.length) return NoSalt(choosing);
  const title = salt
    ? say('请选择您的公司', 'Choose your company')
    : say('用哪一份账户盐？', 'Which account salt?');
  return html`<section data-question="sender">
    <h1 tabindex="-1">${title}</h1>
    <div class="choices">
      ${salt
        ? keys.keys.map(
            (key) => html`<button
              class="choice"
              onClick=${() => choose({ company: key.member, salt })}
            >
              ${titleOf(key)}
              <small>${fileName(key.file)}</small>
            </button>`,
          )
        : keys.salts.map(
            (file) => html`<button class="choice" onClick=${() => setSalt(file)}>${file}</button>`,
          )}
    </div>
  </section>` as VNode;
}

export interface Report {
  records: number;
  outcomes: { [outcome: string]: number };
  expected_grams: string;
  accounts_opened: number;
  batches: string[];
  /** Records that stay here until there are enough people. */
  waiting?: number;
}

/** What the ledger said. */
export function Sent({ report, node }: { report: Report; node: string }): VNode {
  const { counted = 0, cut = 0, conflict = 0, capped = 0 } = report.outcomes;
  const taken = counted + cut;
  const others = [
    ...(conflict
      ? [
          say(
            `${count(conflict)} 条以前已经计入，没有重复计算。`,
            `${count(conflict)} were counted before and do not count twice.`,
          ),
        ]
      : []),
    ...(capped
      ? [say(`${count(capped)} 条超过了上限。`, `${count(capped)} are above the limit.`)]
      : []),
    ...(report.waiting
      ? [
          say(
            `${count(report.waiting)} 条以前排队的记录仍在等待，因为其卡号尚未开户。`,
            `${count(report.waiting)} queued records still wait, because their cards have no account.`,
          ),
        ]
      : []),
    ...(report.accounts_opened
      ? [
          say(
            `为 ${count(report.accounts_opened)} 人开立了账户。`,
            `${count(report.accounts_opened)} people got an account.`,
          ),
        ]
      : []),
  ];
  return html`<section data-sent=${taken}>
    <h1 class="finding" tabindex="-1">
      <span>${say('账本已计入', 'The ledger has counted')}</span>
      <b style=${{ '--em': '5' }}>
        ${count(taken)}
        <span>${say('条', taken === 1 ? 'record' : 'records')}</span>
      </b>
    </h1>
    ${taken > 0 && html`<p class="big said">
      ${say(
        `约减排 ${massText(report.expected_grams)}，核查通过后发放。`,
        `They save about ${massText(report.expected_grams)}, which is issued after verification.`,
      )}
    </p>`}
    ${others.map((text) => html`<p>${text}</p>`)}
    ${report.batches.map(
      (id) => html`<p>
        <a href="${node}/#/batches/${id}" target="_blank" rel="noreferrer">
          ${say('在账本里查看这一批', 'See this batch in the ledger')}
        </a>
      </p>`,
    )}
  </section>` as VNode;
}
