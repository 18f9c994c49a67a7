// One declaration: on its own page with a QR code to print, and as the result of a scan. Its content always comes
// from the proven log entry. The node only adds what happened later.
import { verifyCompact } from '../../../js/src/compact.js';
import type { Leaf } from '../../../js/src/proof/verify.js';
import { publicPages, textForCode } from '../code_address.js';
import { ask, askJson, nodeAddress } from '../node.js';
import { Code } from '../parts/code.js';
import {
  type Body,
  type Declaration,
  grouped,
  isCurrent,
  pathOf,
  stateNames,
  stateOf,
  today,
  validity,
} from '../parts/declarations.js';
import { chosen } from '../parts/files.js';
import { Instead, Mark, Waiting, troubleOf } from '../parts/marks.js';
import { useMembers } from '../parts/names.js';
import { SyntheticLabel, useSynthetic } from '../parts/synthetic.js';
import { Withheld, orderReasons } from '../parts/withheld.js';
import { proveLeaf } from '../proof/leaf.js';
import { orderIn, withheldKind } from '../proof/mask.js';
import { withSignatures } from '../proof/signature.js';
import { fail, mustHold, trust } from '../proof/trust.js';
import { to } from '../route.js';
import { type Bilingual, say, time, titleOf } from '../text.js';
import { type View, html, useAnswer, useState } from '../view.js';
import {
  type Kind,
  compareFile,
  fieldLabels,
  figureLabel,
  findings,
  roleName,
  useKinds,
} from './kinds.js';

interface Shown {
  /** Of an applied `declaration.file`. */
  leaf: Leaf;
  /** Null without an answer from the node. */
  told: Declaration | null;
  /** The ID of the order that withholds its text. */
  order?: string;
  names?: Map<string, Bilingual>;
  isSynthetic?: boolean;
  children?: View;
}

const bodyOf = ({ payload }: Leaf): Body => (JSON.parse(payload) as { body: Body }).body;

/** The field that compares a file, and a headline if the declared file contradicts the declaration. */
function useFileCheck(
  body: Body,
  kind: Kind | undefined,
): { field: View; conflict: string | null } {
  const [{ file, attempt }, setChosen] = useState({ file: null as File | null, attempt: 0 });
  const { value, check } = useAnswer(
    `${attempt} ${say('zh', 'en')} ${JSON.stringify(kind)}`,
    async () => file && compareFile(file, body, kind),
  );
  const texts = {
    same: say(
      '文件与声明一致，未比对其中的数据。',
      'This is the declared file. No figures were compared.',
    ),
    agrees: say(
      '文件与声明一致，以下数据相符：',
      'This is the declared file, and these figures match:',
    ),
    changed: say(
      '文件已被修改，或不是所声明的文件。',
      'The file was changed, or is not the declared one.',
    ),
    differs: say('声明的数据与文件不一致。', 'The figures differ from the file.'),
    outlasts: say('声明的有效期超出了文件的有效期。', 'The declaration outlasts its file.'),
    subject: say(
      '这是所声明的文件，但其中的对象与声明不同：',
      'This is the declared file, but it has another subject:',
    ),
    malformed: say(
      '这是所声明的文件，其中含有数据，但无法比对。',
      'This is the declared file, but the figures that it states cannot be compared.',
    ),
    unreadable: say(
      '这是所声明的文件，但无法读取其中的数据。',
      'This is the declared file, but its figures cannot be read.',
    ),
  };
  const field = html`<div class="noprint">
    <p class="fields">
      <label>
        ${say('比对文件（不会上传）', 'Compare a file (it is not uploaded)')}
        <input
          type="file"
          name="declared"
          onChange=${chosen((next) => setChosen({ file: next, attempt: attempt + 1 }))}
        />
      </label>
    </p>
    <div aria-live="polite">
      ${file &&
        !value &&
        (check
          ? html`<p class="alarm">${say('无法读取文件。', 'The file cannot be read.')}</p>`
          : Waiting())}
      ${value && html`<div
        class=${['same', 'agrees'].includes(value.result) && !value.warnings.length
          ? 'note'
          : 'alarm'}
        data-file=${value.result}
      >
        <p class="soft"><bdi>${file?.name}</bdi></p>
        <strong>${texts[value.result]}</strong>
        ${[...value.details, ...value.warnings].map((detail) => html`<p>${detail}</p>`)}
      </div>`}
    </div>
  </div>`;
  return { field, conflict: value?.isRefuted ? say('与文件不符', 'Contradicts its file') : null };
}

function Status({ leaf, told, conflict }: Shown & { conflict: string | null }): View {
  const state = stateOf(bodyOf(leaf), told?.state);
  const headline = state === 'valid' ? conflict : null;
  return html`<div
    class=${state === 'valid' && !conflict ? 'noprint' : ''}
    data-state=${headline ? 'conflict' : state}
    data-online=${String(told !== null)}
  >
    <p class="big"><b>${headline ?? stateNames()[state]}</b></p>
    <p class="soft">
      ${told
        ? say(
            '签名已验证，最新状态由本站提供。',
            'The signatures are verified. This site supplied the current state.',
          )
        : say(
            `签名已验证，有效期按本机日期 ${today()} 判断。是否已被替代或撤回，需联网查询。`,
            `The signatures are verified, and this device's date is ${today()}. Only an online check shows whether it was replaced or withdrawn.`,
          )}
    </p>
    ${state === 'replaced' && html`<p>
      <a href=${to('declarations', told?.ended_by ?? '')}>
        ${say('查看新声明', 'View its replacement')}
      </a>
    </p>`}
  </div>`;
}

function factsOf({ leaf, names }: Shown, kind: Kind | undefined): [name: string, shown: unknown][] {
  const body = bodyOf(leaf);
  const labels = fieldLabels(kind);
  const nameOf = (member: string): string => titleOf(names?.get(member), member);
  const signers = body.signers.some(({ member }) => member === body.owner)
    ? body.signers
    : [{ member: body.owner, role: null }, ...body.signers];
  const withRoles = signers.map(
    ({ member, role }) =>
      nameOf(member) + (role ? say(`（${roleName(role)}）`, ` (${roleName(role)})`) : ''),
  );
  const reason =
    body.kind === withheldKind && orderReasons.find((each) => each.includes(body.note ?? ''));
  return [
    [labels.subject, body.subject],
    ...body.figures.map(({ name, value, unit }): [string, unknown] => [
      figureLabel(kind, name),
      html`<b>${unit ? grouped(value) : value}</b> <bdi>${unit}</bdi>`,
    ]),
    [labels.note, reason ? say(...reason) : body.note],
    [say('有效期', 'Validity'), validity(body)],
    [say('声明方', 'Declared by'), nameOf(body.owner)],
    [say('签署方', 'Signed by'), withRoles.join(' · ')],
    [say('提交时间', 'Filed'), time(leaf.time)],
    [
      labels.about,
      body.about !== null && html`<a href=${to('leaf', `${body.about}`)}>${body.about}</a>`,
    ],
    [
      say('原声明', 'Supersedes'),
      body.replaces &&
        html`<a href=${to('declarations', body.replaces)}><code>${body.replaces}</code></a>`,
    ],
    [
      orderIn(leaf)
        ? say('屏蔽后条目的哈希', 'Hash of the masked entry')
        : say('文件哈希', 'File SHA-256'),
      body.digest && html`<code>${body.digest}</code>`,
    ],
    [say('编号', 'ID'), html`<code>${leaf.id}</code>`],
  ];
}

function Sheet(shown: Shown): View {
  const { leaf, told, order, isSynthetic, children } = shown;
  const body = bodyOf(leaf);
  const kind = useKinds().get(body.kind);
  const { field, conflict } = useFileCheck(body, kind);
  const warnings: unknown[] = body.withdrawn ? [] : findings(body, kind);
  if (told?.duplicate_of) {
    warnings.push(html`<a href=${to('declarations', told.duplicate_of)}>
      ${say('重复声明：同一文件此前已有声明。', 'Duplicate: this file was declared earlier.')}
    </a>`);
  }
  return html`<div class="declaration">
    <${Status} ...${shown} conflict=${conflict} />
    ${order && html`<${Withheld} order=${order} />`}
    <section class="sheet">
      ${isSynthetic && html`<${SyntheticLabel} />`}
      <h1><span><bdi>${body.title}</bdi></span> <span>${titleOf(kind?.label, body.kind)}</span></h1>
      ${orderIn(leaf) && html`<p>
        ${say(
          `本决定撤回前，节点将第 ${body.about} 条记录的文字显示为 ***，并保留原文作为证据。`,
          `Until this order is withdrawn, nodes show *** for the text of entry ${body.about}. They keep the original as evidence.`,
        )}
      </p>`}
      ${warnings.length > 0 && html`<div class="alarm">
        ${warnings.map((warning) => html`<p data-finding><strong>${warning}</strong></p>`)}
      </div>`}
      <dl class="facts">
        ${factsOf(shown, kind).map(
          ([name, value]) =>
            value &&
            html`<div data-fact data-mark="checked">
              <dt>${name}</dt>
              <dd><bdi>${value}</bdi></dd>
            </div>`,
        )}
      </dl>
      ${children}
    </section>
    ${body.digest && !order && !orderIn(leaf) && field}
  </div>`;
}

/** For the proven leaf of a `declaration.file`. A rejected command has a leaf too, so a proof alone is not enough. */
export function ScannedDeclaration({
  index,
  ...shown
}: Omit<Shown, 'told'> & { index: number }): View {
  const { id, outcome } = shown.leaf;
  const { value } = useAnswer(id, async () =>
    nodeAddress() ? askJson<Declaration>(pathOf(id)) : null,
  );
  if (outcome === 'applied')
    return html`<${Sheet} ...${shown} told=${value?.leaf === index ? value : null} />`;
  return html`<h2 data-state="forged">
    <${Mark} is="wrong" /> ${say(
      '验证失败：账本已拒绝此声明',
      'Invalid: the ledger rejected this declaration',
    )}
  </h2>`;
}

function mustDeclare(leaf: Leaf | null, id: string): void {
  if (leaf?.id !== id || leaf.type !== 'declaration.file' || leaf.outcome !== 'applied')
    fail('leaf', 'the entry is not that of this declaration');
}

async function readCode(id: string): Promise<string> {
  const { policy } = await trust();
  const text = (await (await ask(`${pathOf(id)}/code`, 'text/plain')).text()).trim();
  const verdict = await withSignatures((isSigned) => verifyCompact(text, policy, isSigned));
  mustHold(verdict);
  mustDeclare(verdict.leaf, id);
  return text;
}

function PrintedCode({ id, leaf }: Declaration): View {
  const { value, check, problem } = useAnswer(id, () => readCode(id));
  if (problem?.status === 404) {
    return html`<p class="note" data-no-code>
      ${say('内容超出二维码容量。', 'This declaration is too long for a QR code.')}
      ${' '}
      <a href=${to('leaf', `${leaf}`)}>
        ${say('可保存回执用于离线验证。', 'Its receipt also verifies offline.')}
      </a>
    </p>`;
  }
  if (!value) return troubleOf({ check, problem }) ?? Waiting();
  return html`<figure>
    <${Code}
      text=${textForCode(value, publicPages('', nodeAddress()))}
      title=${say('声明的二维码', 'QR code of the declaration')}
    />
    <figcaption>
      <p lang="zh">在任一记账单位网站的“证书验真”页面扫码，离线也可验证。</p>
      <p lang="en">
        Scan it on the page “Verify a certificate” of any member, even without a network.
      </p>
    </figcaption>
  </figure>`;
}

async function readProven(id: string): Promise<Shown & { told: Declaration }> {
  const told = await askJson<Declaration>(pathOf(id));
  const { leaf, order } = await proveLeaf(told.leaf);
  mustDeclare(leaf, id);
  return { leaf, told, order };
}

export function OneDeclaration({ id }: { id: string }): View {
  const names = useMembers();
  const isSynthetic = useSynthetic();
  const { value, check, problem } = useAnswer(id, () => readProven(id));
  if (!value) return Instead({ check, problem });
  const { told } = value;
  return html`<article class="declaration">
    <${Sheet} ...${value} names=${names} isSynthetic=${isSynthetic}>
      ${!value.order && html`<${PrintedCode} ...${told} id=${id} />`}
    <//>
    <p class="below">
      <button onClick=${() => print()}>${say('打印', 'Print')}</button>
      ${isCurrent(told.state) && html`<a
        class="button quiet"
        href=${to('declarations', 'withdraw', id)}
      >
        ${orderIn(value.leaf) ? say('解除屏蔽', 'Lift the order') : say('撤回', 'Withdraw')}
      </a>`}
      <a href=${to('leaf', `${told.leaf}`)}>${say('日志条目与回执', 'Log entry and receipt')}</a>
    </p>
  </article>`;
}
