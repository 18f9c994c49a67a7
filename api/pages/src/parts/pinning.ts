// Shows the pinned ledger's ID at a till or a verifier's console, and lets somebody pin another one.
import { sha256Hex } from '../../../js/src/hash.js';
import { type Pin, pinOfFile, pinOfGenesis } from '../../../js/src/proof/pin.js';
import { askText } from '../node.js';
import { keepPin, recallPin } from '../proof/pin.js';
import { say } from '../text.js';
import { type View, html } from '../view.js';
import { useWork } from './work.js';

async function pinIn(file: File): Promise<Pin> {
  const pin = pinOfFile(await file.text());
  if (pin) return pin;
  throw new Error(say('这不是账本的创世文件。', 'This is not the genesis file of a ledger.'));
}

async function pinOfId(typed: string): Promise<Pin> {
  const genesis = await askText('v1/genesis');
  if (sha256Hex(genesis) === typed.replace(/\s/g, '').toLowerCase()) return pinOfGenesis(genesis);
  throw new Error(
    say(
      '该编号与本节点的账本不符，请核对全部 64 位。',
      'This node has a ledger with another ID. Check all 64 digits.',
    ),
  );
}

/** The page loads again, because it keeps proofs that it made under the earlier pin. */
function replacePin(pin: Pin): void {
  keepPin(pin);
  if (!recallPin())
    throw new Error(say('此浏览器不允许保存数据。', 'This browser stores nothing.'));
  location.reload();
}

const grouped = (id: string): string => id.replace(/.{8}(?!$)/g, '$& ');

/** Here the right ID does not vouch for the keys. */
const Unconfirmed = ({ policy }: Pin): View => html`<div class="note" data-unconfirmed>
  <p>
    ${say(
      '签名密钥未经确认：本账本更换过节点，账本编号不足以证明这些密钥。请向另一家成员单位核对其 /log/policy 的 SHA-256 是否如下，并锁定 tanji trust update 保存的策略文件。',
      'The signers are unconfirmed: this ledger has changed its nodes, and its ID does not prove their keys. Compare this SHA-256 with that of another member’s /log/policy, and pin the file that tanji trust update saves.',
    )}
  </p>
  <p><code>${grouped(sha256Hex(policy))}</code></p>
</div>`;

export function Pinning(): View {
  const { isBusy, run, fault } = useWork();
  const pin = recallPin();
  const pinned = pin?.ledger;
  const submit = (event: SubmitEvent): void => {
    event.preventDefault();
    const form = new FormData(event.currentTarget as HTMLFormElement);
    const file = form.get('genesis') as File;
    run(async () => replacePin(await (file.size ? pinIn(file) : pinOfId(`${form.get('ledger')}`))));
  };
  return html`
    ${pin?.isUnconfirmed && Unconfirmed(pin)}
    <details class="opens" data-pin=${pinned ?? 'none'}>
      <summary>
        ${pinned
          ? `${say('已锁定账本：', 'Ledger pinned: ')}${grouped(pinned.slice(0, 16))}…`
          : say('首次登录时自动锁定账本', 'The first sign-in pins the ledger')}
      </summary>
      ${pinned && html`<p><code>${grouped(pinned)}</code></p>`}
      <form class="fields" onSubmit=${submit}>
        <p>
          ${say(
            '请向本节点运营方以外的成员单位索取账本编号或创世文件，用于核对或手动锁定。锁定后页面将重新加载。',
            'Get the ledger ID or the genesis file from a member that does not run this node. Compare it, or pin it here, which reloads the page.',
          )}
        </p>
        <label>
          ${say('账本编号', 'Ledger ID')} <input name="ledger" autocomplete="off" />
        </label>
        <label>
          ${say('或创世文件', 'Or the genesis file')} <input name="genesis" type="file" />
        </label>
        <p class="buttons">
          <button disabled=${isBusy}>${say('锁定账本', 'Pin the ledger')}</button>
        </p>
        ${fault}
      </form>
    </details>
  `;
}
