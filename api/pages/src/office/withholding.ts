// Finds the entries that show a text. The registrar signs the orders on the node's signing page.
import { titleOfEntry } from '../entries.js';
import { visible } from '../parts/changes.js';
import { type Found, findEntries, findEntry, mentions, searchKey } from '../parts/text_search.js';
import { withheldKind } from '../proof/mask.js';
import { say, time } from '../text.js';
import { type View, html, useState } from '../view.js';
import { keyAdvice, openSigning } from './decisions/parts.js';
import { withLanguage } from './node_link.js';
import { type Column, type OfficeContext, Form, field, table, tag, textOf } from './parts.js';

/** `#12` names an entry, because digits alone may be a phone number. */
async function search(query: string, progress: (share: number) => void): Promise<Found[]> {
  const [, digits] = /^[#＃]\s*(\d{1,15})$/.exec(query) ?? [];
  if (digits) return findEntry(Number(digits), progress);
  const wanted = searchKey(query);
  const found = await findEntries(0, (_index, leaf) => mentions(leaf, wanted), progress);
  // An order would not help if the text is in a field that stays.
  return found.map((each) =>
    mentions(each.masked?.leaf, wanted) ? { ...each, masked: null } : each,
  );
}

export function Withholding({ about }: OfficeContext): View {
  const [found, setFound] = useState<Found[] | null>(null);
  const [share, setShare] = useState(1);
  const find = async (data: FormData): Promise<void> => {
    setFound(null);
    setFound(await search(textOf(data, 'query'), setShare).finally(() => setShare(1)));
  };
  const sign = async (data: FormData): Promise<void> => {
    if (!data.has('leaf')) throw new Error(say('请至少勾选一条。', 'Tick at least one entry.'));
    openSigning(`${about.office.node}/#/proposals/withhold?leaves=${data.getAll('leaf')}`);
  };
  const link = (path: string, text: string): View => html`<a
    href=${withLanguage(`${about.office.node}/#/${path}`)}
    target="_blank"
    rel="noreferrer"
  >
    ${text}
  </a>`;
  const choice = ({ index, masked, isWithheld, isCopy }: Found): View => {
    if (isWithheld) return tag(say('已屏蔽', 'Withheld'), 'good');
    if (!masked) return tag(say('不能屏蔽', 'Cannot be withheld'));
    return html`<label>
      <input type="checkbox" name="leaf" value=${index} defaultChecked />
      ${isCopy
        ? say(' 屏蔽（重复了前文）', ' Withhold this repetition')
        : say(' 屏蔽', ' Withhold')}
    </label>`;
  };
  const columns: Column<Found>[] = [
    {
      title: say('条目', 'Entry'),
      cell: ({ index, leaf }) =>
        link(`leaf/${index}`, `#${index} ${titleOfEntry(leaf.type, leaf.outcome)}`),
    },
    { title: say('时间', 'Time'), cell: ({ leaf }) => time(leaf.time) },
    {
      title: say('文字', 'Text'),
      cell: ({ masked }) => html`<bdi>${visible([...(masked?.hidden ?? [])].join(' · '))}</bdi>`,
    },
    { title: say('处理', 'Action'), cell: choice },
  ];
  const rows = table(
    columns,
    found ?? [],
    say(
      '没有找到。如果尚未屏蔽，请换一段更短的文字；权益的地址、须知和照片，请按权益名称查找。',
      "Nothing was found. Unless it is withheld already, try a shorter part. For an offer's address, terms or photograph, search for its title.",
    ),
  );
  const canSign = found?.some(({ masked, isWithheld }) => masked && !isWithheld);
  return html`
    <div class="row apart">
      <h1>${say('屏蔽内容', 'Withhold text')}</h1>
      ${link(`declarations?kind=${withheldKind}`, say('查看或解除屏蔽决定', 'View or lift orders'))}
    </div>
    <p class="soft">
      ${say(
        '登记机构可以屏蔽权益、声明、排放清单和注销记录中的文字。决议、批次和商户名称不能屏蔽。',
        "A registrar can withhold the text of offers, declarations, inventories and retirements, but not of decisions, batches or shops' names.",
      )}
    </p>
    <${Form}
      button=${say('查找', 'Search')}
      act=${find}
      beside=${share < 1 && html`<progress value=${share} />`}
    >
      ${field(
        say('被投诉的文字，或条目编号（如 #120）', 'Quoted text, or an entry such as #120'),
        'query',
        { pattern: '.*\\S.*' },
      )}
    <//>
    ${found && html`<section data-found>
      ${canSign
        ? html`<${Form} button=${say('去签名页', 'Go to the signing page')} act=${sign}>
            ${rows}
            <p class="soft">${keyAdvice()}</p>
          <//>`
        : rows}
    </section>`}
  `;
}
