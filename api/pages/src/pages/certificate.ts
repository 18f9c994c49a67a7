// The certificate of a retirement on one sheet of A4. Its QR code opens the page that checks it, and proves
// it without a network.
import { type CompactVerdict, verifyCompact, withName } from '../../../js/src/compact.js';
import type { RetirementCertificate } from '../../../js/src/contract.js';
import { commit } from '../../../js/src/hash.js';
import { addressOfCode, publicPages } from '../code_address.js';
import { ask, askJson, nodeAddress } from '../node.js';
import { Code } from '../parts/code.js';
import { FailedCheck, Problems, Waiting } from '../parts/marks.js';
import { useFounders } from '../parts/names.js';
import { Sheet, certifiedBy } from '../parts/sheet.js';
import { useSynthetic } from '../parts/synthetic.js';
import { WithheldCertificate } from '../parts/withheld.js';
import { withSignatures } from '../proof/signature.js';
import { fail, mustHold, trust } from '../proof/trust.js';
import { type Place, to } from '../route.js';
import { say } from '../text.js';
import { type View, html, useAnswer } from '../view.js';

interface Printable {
  text: string;
  verdict: CompactVerdict;
  /** Null if only this machine can open the node. */
  pages: string | null;
  /** A name was given that no salt of the address opens. */
  isNameLeftOut: boolean;
}

/** The node never learns the name: it stands behind `#`, and is added here. */
async function read(id: string, name: string, salts: string[]): Promise<Printable> {
  const { policy } = await trust();
  const path = `v1/retirements/${encodeURIComponent(id)}/certificate`;
  const [answer, { verify, commitment }] = await Promise.all([
    ask(path, 'text/plain'),
    askJson<RetirementCertificate>(path),
  ]);
  const plain = (await answer.text()).trim();
  const salt = salts.find(
    (each) => /^[0-9a-f]{32}$/.test(each) && commit('beneficiary', each, name) === commitment,
  );
  const text = name && salt ? withName(plain, name, salt) : plain;
  const verdict = await withSignatures((isSigned) => verifyCompact(text, policy, isSigned));
  mustHold(verdict);
  if (verdict.leaf?.id !== id) fail('leaf', 'the certificate is for another retirement');
  return {
    text,
    verdict,
    pages: publicPages(verify, nodeAddress()),
    isNameLeftOut: name !== '' && !salt,
  };
}

function AddName({ id, salts }: { id: string; salts: string[] }): View {
  const [salt = '', ...others] = salts;
  const add = (event: SubmitEvent): void => {
    event.preventDefault();
    const given = new FormData(event.currentTarget as HTMLFormElement);
    const query = new URLSearchParams({
      name: `${given.get('name')}`,
      salt: `${given.get('salt')}`,
    });
    for (const each of others) query.append('salt', each);
    location.hash = `${to('certificate', id)}?${query}`;
  };
  return html`<details class="opens noprint">
    <summary>${say('在证书上显示姓名', 'Show a name on the certificate')}</summary>
    <form class="filters" onSubmit=${add}>
      <label>${say('姓名', 'Name')} <input name="name" required maxlength="80" /></label>
      <label>
        ${say('盐值', 'Salt')} <input name="salt" required pattern="[0-9a-f]{32}" value=${salt} />
      </label>
      <button>${say('显示', 'Show')}</button>
    </form>
    <p class="soft">
      ${say(
        '姓名仅显示在证书上，不写入账本。姓名和盐值见持有人保存的证书文件，不会发送给节点。',
        "The name appears only on the certificate, and is not written to the ledger. Name and salt are in the holder's certificate file, and are not sent to the node.",
      )}
    </p>
  </details>`;
}

/** The code, and where it leads to. */
const Check = ({ text, verdict, pages }: Printable): View => html`<figure>
  <${Code}
    text=${pages ? addressOfCode(text, pages) : text}
    title=${say('证书的二维码', 'QR code of the certificate')}
  />
  <figcaption>
    ${pages
      ? html`
          <p lang="zh">手机扫码即可验真，也可在 <b>${pages}</b> 的“证书验真”页面扫码。</p>
          <p lang="en">
            Scan it with any phone to see whether this certificate is genuine, or scan it on the page “Verify a certificate” of <b>
              ${pages}
            </b>.
          </p>
        `
      : html`
          <p lang="zh">在任一记账单位网站的“证书验真”页面扫码，离线也可验证。</p>
          <p lang="en">
            Scan this code on the page “Verify a certificate” of any member. It works without a network.
          </p>
        `}
    <p><code>${verdict.receipts[0]?.checkpoint?.origin} ${verdict.index}</code></p>
  </figcaption>
</figure>`;

const Hint = (): View => html`<p class="note noprint">
  ${say(
    '这个网页只有本机能打开，所以二维码里没有网址。运营方设置 ',
    'Only this machine can open these pages, so the code has no address. Once the operator has set ',
  )}
  <code>api.public_url</code>
  ${say(
    ' 以后，普通手机扫码就能打开。',
    ', any phone that scans it opens the page that checks it.',
  )}
</p>`;

export default function Certificate({ rest: [given = ''], query }: Place): View {
  const names = useFounders();
  const isSynthetic = useSynthetic();
  const id = given.toLowerCase();
  const [name, salts] = [query.get('name') ?? '', query.getAll('salt')];
  const { value, check, problem } = useAnswer(`print ${id} ${name} ${salts}`, () =>
    read(id, name, salts),
  );
  if (!value && !check && !problem) return Waiting();
  if (problem?.code === 'withheld') return html`<${WithheldCertificate} id=${id} />`;
  const certified = value && certifiedBy(value.verdict);
  return html`<article>
    ${check && html`<${FailedCheck} check=${check} />`}
    ${problem && html`<${Problems} problem=${problem} />`}
    ${value?.isNameLeftOut && html`<p class="note noprint" role="status" data-no-name>
      ${say(
        '无法显示这个姓名，证书本身有效。请核对写法，或在领取证书的手机上打开，或使用保存的证书文件。',
        'This name cannot be shown, but the certificate is valid. Check its spelling, or use the phone that made it or the saved file.',
      )}
    </p>`}
    ${certified && html`<${Sheet} of=${certified} names=${names} isSynthetic=${isSynthetic} onPaper>
      <${Check} ...${value} />
    <//>`}
    ${value && html`<p class="below">
      <button onClick=${() => print()}>${say('打印', 'Print')}</button>
    </p>`}
    ${value && !value.pages && html`<${Hint} />`}
    <${AddName} id=${id} salts=${salts} />
  </article>`;
}
