// Checks a receipt or a certificate that somebody has. It needs no network. If there is one, the node of the page
// must not have another entry in its place.
import type { CompactVerdict } from '../../../js/src/compact.js';
import type { RetirementCertificate } from '../../../js/src/contract.js';
import type { Verdict } from '../../../js/src/proof/verify.js';
import { codeIn, hasCode } from '../code_address.js';
import { ScannedDeclaration } from '../declaration/sheet.js';
import { titleOfEntry } from '../entries.js';
import { Today } from '../inventory/corrected.js';
import { DoorSheet, inventoryIn } from '../inventory/paper.js';
import { remember } from '../memory.js';
import { nodeAddress } from '../node.js';
import { readPhoto } from '../parts/code.js';
import { CodeReader } from '../parts/code_reader.js';
import { Facts, fromEntry } from '../parts/facts.js';
import { CheckList, Mark } from '../parts/marks.js';
import { useFounders } from '../parts/names.js';
import { Reasons, wrongness } from '../parts/reasons.js';
import { Sheet, certifiedBy } from '../parts/sheet.js';
import { isSyntheticName } from '../parts/synthetic.js';
import { useTrust } from '../parts/trust_bar.js';
import { checkChosen, pin, policyForFiles } from '../proof/file.js';
import type { Place } from '../route.js';
import { count, say, time } from '../text.js';
import { type View, html, useAnswer, useEffect, useState } from '../view.js';
import { certifiedIn, standingIn } from './retirements.js';

const fileBytesMax = 1 << 20;

interface Checked {
  name: string;
  verdict: Verdict;
  retirement: RetirementCertificate | null;
}

function readRetirement(text: string): RetirementCertificate | null {
  try {
    const file = JSON.parse(text) as RetirementCertificate;
    return file.certificate === 1 && typeof file.receipt === 'object' ? file : null;
  } catch {
    return null;
  }
}

/** The text of a file, or of the code in a photo. Null for a photo without a code. */
async function textIn(file: File): Promise<string | null> {
  if (file.type.startsWith('image/')) return readPhoto(file);
  return file.size <= fileBytesMax ? file.text() : '';
}

const isOfCode = (verdict: Verdict): verdict is CompactVerdict => 'name' in verdict;

const isDeclaration = ({ ok, leaf }: Verdict): boolean => ok && leaf?.type === 'declaration.file';

function heading(verdict: Verdict): string {
  if (verdict.standing === 'invalid') return wrongness(verdict);
  return verdict.ok
    ? say('验证通过', 'Genuine')
    : say('签名单位数量不足', 'Too few members have signed it yet');
}

/** The figures of a certificate or declaration, if that is what was checked. A wrong one shows none. */
function Content({
  verdict,
  retirement,
  ...named
}: Omit<Checked, 'name'> & Pick<Parameters<typeof Sheet>[0], 'names' | 'isSynthetic'>): View {
  if (isDeclaration(verdict))
    return html`<${ScannedDeclaration} leaf=${verdict.leaf} index=${verdict.index} ...${named} />`;
  if (isOfCode(verdict)) {
    // A gift's code is also on its recipient's sheet, and does not say which paper was scanned.
    const [certified, inventory] = [certifiedBy(verdict), inventoryIn(verdict)];
    return html`<div>
      ${certified && inventory && html`<p class="note">
        ${say(
          '此二维码印在两种文件上：本笔注销的证书，以及下方受益方的排放公示（含全部抵消量）。请与标题和编号相同的一份核对。',
          'This code is printed on two papers: the certificate of one retirement and, below it, the recipient’s statement of all its offsets. Compare yours with the one that has its title and ID.',
        )}
      </p>`}
      ${certified && html`<${Sheet} of=${certified} ...${named} />`}
      ${inventory && html`
        <${DoorSheet} of=${inventory} ...${named} />
        <${Today} id=${inventory.id} />
      `}
    </div>`;
  }
  if (!retirement) return null;
  const certified = certifiedIn(retirement, verdict.cosigners);
  return html`<${Sheet} of=${certified} standing=${standingIn(verdict.checks)} ...${named} />`;
}

/** A saved page without a node knows no names of members. */
function NamedContent(shown: Omit<Checked, 'name'>): View {
  const genesis = useTrust().value?.genesis;
  // With a genesis file of the reader's own, the certificate can belong to another ledger.
  const isSynthetic =
    isSyntheticName(genesis?.name) &&
    shown.verdict.receipts[0]?.checkpoint?.origin === genesis?.origin;
  return html`<${Content} ...${shown} names=${useFounders()} isSynthetic=${isSynthetic} />`;
}

function Entry({ verdict }: { verdict: Verdict }): View {
  const { leaf } = verdict;
  if (!leaf) return null;
  const parts = verdict.receipts.flatMap((receipt) => receipt.parts);
  const facts = [
    {
      name: say('内容', 'Description'),
      shown: titleOfEntry(leaf.type, leaf.outcome),
      ...fromEntry,
    },
    { name: say('时间', 'Time'), shown: time(leaf.time), ...fromEntry },
    {
      name: say('公开内容', 'Public data'),
      shown: html`<pre>${JSON.stringify(leaf.effects, null, 1)}</pre>`,
      ...fromEntry,
    },
    ...parts.map(({ kind, text }) => ({
      name: kind,
      shown: html`<pre>${text}</pre>`,
      ...fromEntry,
    })),
  ];
  return html`<${Facts} facts=${facts} proof=${{ leaves: [leaf], isDone: true, failed: null }} />`;
}

function Result({ name, verdict, retirement }: Checked): View {
  const { ok, checks, cosigners } = verdict;
  // A code can hold any short entry, also one that retired nothing.
  const isCertificate =
    isOfCode(verdict) &&
    Boolean(verdict.leaf?.effects?.retirement ?? verdict.leaf?.effects?.inventory);
  const hasSheet = retirement !== null || isCertificate || isDeclaration(verdict);
  const namesSigners = hasSheet && Boolean(retirement ?? verdict.leaf?.effects?.retirement);
  const Shown = nodeAddress() ? NamedContent : Content;
  return html`<section role="status" data-verdict=${verdict.standing}>
    ${!isDeclaration(verdict) && html`<h2>
      <${Mark} is=${ok ? 'checked' : 'wrong'} /> ${heading(verdict)}
    </h2>`}
    <p class="soft">${name}</p>
    ${!ok && html`<${Reasons} verdict=${verdict} />`}
    ${ok &&
      (hasSheet
        ? html`<${Shown} verdict=${verdict} retirement=${retirement} />`
        : html`<${Entry} verdict=${verdict} />`)}
    ${ok && html`<p class="soft">
      ${say(`截至 ${time(Date.parse(verdict.time))}`, `As of ${time(Date.parse(verdict.time))}`)}
      ${!namesSigners &&
        say(`，签名单位：${cosigners.join('、')}`, `, signed by ${cosigners.join(', ')}`)}
      <br />
      <code data-place>${verdict.receipts[0]?.checkpoint?.origin} ${verdict.index}</code>
    </p>`}
    <details class="opens">
      <summary>${say('验证步骤', 'Verification steps')} (${count(checks.length)})</summary>
      <${CheckList}
        checks=${[...checks.filter((each) => !each.ok), ...checks.filter((each) => each.ok)]}
      />
    </details>
  </section>`;
}

/** Among the files of a whole folder, nobody should have to look for a false one. */
function Together({ checked }: { checked: Checked[] }): View {
  const wrong = checked.filter(
    ({ verdict }) => !verdict.ok || (isDeclaration(verdict) && verdict.leaf?.outcome !== 'applied'),
  ).length;
  return html`<p class="big" role="status" data-together>
    <${Mark} is=${wrong ? 'wrong' : 'checked'} />
    ${' '}
    ${wrong
      ? say(
          `${checked.length} 份文件里，有 ${wrong} 份没有通过`,
          `${wrong} of ${checked.length} files did not pass`,
        )
      : say(`${checked.length} 份文件全部验证通过`, `All ${checked.length} files are genuine`)}
  </p>`;
}

function Trusted({
  isPinned,
  ledger,
  forget,
}: {
  isPinned: boolean;
  ledger: string;
  forget: () => void;
}): View {
  if (!isPinned) {
    return html`<p class="soft">
      ${say(
        '已按本浏览器保存的账本信息验证。如需使用自己的可信来源，请先选择账本的创世文件。',
        'Checked against the ledger that this browser remembers. To use your own trusted source, choose its genesis.json first.',
      )}
    </p>`;
  }
  return html`<p>
    ${ledger
      ? html`
          ${say(
            '按您放入的创世文件核对。请向一家成员单位核对账本编号：',
            'Checked against the genesis file that you gave. Compare the id of this ledger with one of its members: ',
          )}
          <code data-ledger>${ledger.replace(/.{8}(?!$)/g, '$& ')}</code>
        `
      : say(
          '已按您提供的签名规则验证。请用 tanji verify 确认该规则属于本账本。',
          'Checked against the policy that you provided. Use tanji verify to confirm that it belongs to the ledger.',
        )}
    ${' '}
    <button class="plain" onClick=${forget}>${say('不再使用', 'Remove')}</button>
  </p>`;
}

/** What has been checked, newest first, and how to check more. */
function useChecks() {
  const [checked, setChecked] = useState<Checked[]>([]);
  const [pins, setPins] = useState(0);
  const [hint, setHint] = useState('');
  /** So many of the newest were chosen together. */
  const [together, setTogether] = useState(0);
  const { value: known } = useAnswer(`policy ${pins}`, policyForFiles);

  async function check(name: string, text: string): Promise<boolean> {
    setTogether(0);
    const verdict = await checkChosen(text);
    if (!verdict) {
      setHint(say('请先选择账本的创世文件。', 'Choose the genesis.json of the ledger first.'));
      return false;
    }
    const made = { name, verdict, retirement: readRetirement(text) };
    setChecked((all) => [made, ...all]);
    return true;
  }
  async function take(files: Iterable<File>): Promise<void> {
    setHint('');
    const chosen = [...files].sort((a, b) => (a.name < b.name ? -1 : 1));
    const read = await Promise.all(
      chosen.map(async (file) => ({ name: file.name, text: await textIn(file) })),
    );
    // First what says whose signatures count: a whole folder may be chosen at once.
    const others = read.filter(({ text }) => text === null || !pin(text));
    if (others.length < read.length) setPins((n) => n + 1);
    for (const { name, text } of others) {
      if (text === null) {
        setHint(
          say(
            '未识别到二维码，请靠近后重拍。',
            'No QR code was found in this photo. Try a closer shot.',
          ),
        );
      } else if (!(await check(name, codeIn(text)))) {
        return;
      }
    }
    setTogether(others.filter(({ text }) => text !== null).length);
  }
  const forget = (): void => {
    remember('policy', null);
    setPins((n) => n + 1);
  };
  return { checked, together, hint, known, check, take, forget };
}

function FileDrop({ take }: { take: (files: Iterable<File>) => Promise<void> }): View {
  const [isOver, setOver] = useState(false);
  const drop = (event: DragEvent): void => {
    event.preventDefault();
    setOver(false);
    void take(event.dataTransfer?.files ?? []);
  };
  const over = (event: DragEvent): void => {
    event.preventDefault();
    setOver(true);
  };
  return html`<div
    class="drop ${isOver ? 'over' : ''}"
    onDrop=${drop}
    onDragOver=${over}
    onDragLeave=${() => setOver(false)}
  >
    <label>
      <span class="button">${say('选择照片或文件', 'Choose a photo or a file')}</span>
      <input
        type="file"
        multiple
        onChange=${(event: Event) =>
          void take((event.currentTarget as HTMLInputElement).files ?? [])}
      />
    </label>
    <p class="soft">
      ${say(
        '拍摄证书上的二维码即可验证。照片不会上传，离线也可使用。',
        'A photo of its code is enough. It does not leave this device, and no network is needed.',
      )}
    </p>
  </div>`;
}

export default function Verify({ rest = [] }: Partial<Place>): View {
  const { checked, together, hint, known, check, take, forget } = useChecks();

  // Somebody scanned a certificate with an ordinary scanner, which opened its address.
  const scanned = rest.join('/');
  useEffect(() => {
    if (hasCode(scanned)) void check(say('扫描的证书', 'Scanned certificate'), scanned);
  }, [scanned]);
  useEffect(
    () =>
      document
        .querySelector('[data-together], [data-verdict]')
        ?.scrollIntoView({ block: 'nearest' }),
    [checked, together],
  );

  return html`<article>
    <h1>${say('证书验真', 'Verify a certificate')}</h1>
    ${together > 1 && html`<${Together} checked=${checked.slice(0, together)} />`}
    ${checked.map((each, i) => html`<${Result} key=${checked.length - i} ...${each} />`)}
    <section>
      <${FileDrop} take=${take} />
      <${CodeReader} take=${(text: string) => void check(say('证书', 'Certificate'), text)} />
      <p role="alert">${hint}</p>
      ${known && html`<${Trusted} ...${known} forget=${forget} />`}
    </section>
  </article>`;
}
