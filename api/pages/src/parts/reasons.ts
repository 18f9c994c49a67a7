// Why a file is not believed: first what is false, in words and not in steps of a proof.
import type { Check, Verdict } from '../../../js/src/proof/verify.js';
import { checkName, checkReason } from '../proof/checks.js';
import { count, moment, say } from '../text.js';
import { type View, html } from '../view.js';

/** Failed checks that do not only follow from an earlier one. */
export const causes = ({ checks }: Verdict): Check[] =>
  checks.filter(({ ok, why }) => !ok && !/^an earlier check failed$|is not proven$/.test(why));

const headings: { [kind: string]: [string, string] } = {
  file: [
    '无法读取：这不是回执或证书。如果是 PDF，请改用二维码的照片或截图',
    'Not readable as a receipt or certificate. If it is a PDF, take a picture of its code',
  ],
  receipt: ['无法读取：这不是回执或证书', 'Not readable as a receipt or certificate'],
  figure: ['验证失败：文件与账本不一致', 'Invalid: the file does not match the ledger'],
  document: [
    '验证失败：所附文档与发布的版本不一致',
    'Invalid: a document differs from the published one',
  ],
  revocation: ['已被撤销，不再有效', 'Revoked: no longer valid'],
  history: [
    '成员签名有效，但与本站的账本历史不一致',
    "Signed by the members, but this site's history differs",
  ],
  log: ['无法证明：不是这个账本签署的', 'Not proven: this ledger has not signed it'],
  path: ['验证失败：与签署的内容不一致', 'Invalid: this is not what was signed'],
  leaf: ['验证失败：与签署的内容不一致', 'Invalid: this is not what was signed'],
  part: ['验证失败：与签署的内容不一致', 'Invalid: this is not what was signed'],
};

/** Causes that a genuine file has too, if this page is too old or trusts other keys. */
const undecided =
  /^its version is unknown$|^its leaf is newer |belongs to another (ledger|log)$|the policy does not contain$/;

/** What is wrong with an invalid file, by the first cause. */
export function wrongness(verdict: Verdict): string {
  const { kind = '', why = '' } = causes(verdict)[0] ?? {};
  if (undecided.test(why))
    return say(
      '无法判断真伪：请联网后在签发账本的网站验证',
      'Not proven, and not refuted: check it online, on the site of its ledger',
    );
  return say(...(headings[kind] ?? ['无法证明：有验证步骤未通过', 'Not proven: a check failed']));
}

const figures: { [name: string]: [string, string] } = {
  grams: ['注销的减排量', 'Retired'],
  beneficiary: ['受益人', 'Beneficiary'],
  purpose: ['用途', 'Purpose'],
  statement: ['声明', 'Statement'],
  class: ['类别', 'Class'],
  time: ['时间', 'Time'],
  id: ['编号', 'ID'],
  tonnes: ['整吨', 'Whole tonnes'],
  tonnes_exact: ['吨', 'Tonnes'],
};

/** A figure of a certificate as people read it. */
function figureText(name: string, json: string): string {
  let value: unknown;
  try {
    value = JSON.parse(json);
  } catch {
    return json;
  }
  if (name === 'grams' && /^\d+$/.test(`${value}`)) return `${count(`${value}`)} g`;
  if (name === 'time' && typeof value === 'number') return moment(value);
  if (value === null) return say('无', 'nothing');
  return typeof value === 'string' ? value : json;
}

/** One cause. For a figure: what the file says, and what the ledger says. */
function Reason({ check }: { check: Check }): View {
  const [, said, held] = /^the file says (.*), the ledger (.*)$/s.exec(check.why) ?? [];
  if (said === undefined || held === undefined) {
    const step = checkName(check);
    return html`<p>
      ${say(`“${step}”未通过：${checkReason(check)}`, `Failed at “${step}”: ${check.why}`)}
    </p>`;
  }
  const name = check.name.replace(/^\//, '');
  const title = figures[name] ? say(...figures[name]) : name;
  const [shown, proven] = [figureText(name, said), figureText(name, held)];
  return html`<p>
    ${title}
    ${say('：', ': ')}
    <b>
      ${say(
        `此文件写的是 ${shown}，账本记的是 ${proven}`,
        `this file says ${shown}, the ledger says ${proven}`,
      )}
    </b>
  </p>`;
}

export const Reasons = ({ verdict }: { verdict: Verdict }): View => html`<div
  class="alarm"
  role="alert"
>
  ${causes(verdict).map((check) => html`<${Reason} check=${check} />`)}
</div>`;
