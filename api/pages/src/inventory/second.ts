// A verifier signs an inventory that its holder has signed, and sends it.
import type { InventoryFile } from '../../../js/src/contract.js';
import { textIn, withSignature } from '../command.js';
import { chosen } from '../parts/files.js';
import { Signing, sendProven } from '../parts/signing.js';
import { useWork } from '../parts/work.js';
import { to } from '../route.js';
import { say } from '../text.js';
import { type View, html, useState } from '../view.js';
import { SourceBars } from './bars.js';
import { type Signer, signerIn } from './signer.js';
import { bySource } from './sums.js';
import { saysOf } from './words.js';

interface Handed {
  id: string;
  envelope: string;
  text: string;
  body: InventoryFile;
}

const fileMax = 100_000;

/** Throws unless it is a signed inventory whose sums can be computed. */
function handedIn(envelope: string): Handed {
  const text = textIn(envelope) ?? '';
  const { type, id, body } = JSON.parse(text) as { type: string; id: string; body: InventoryFile };
  if (type !== 'inventory.file') throw new Error(type);
  saysOf(body);
  return { id, envelope, text, body };
}

async function readHanded(file: File): Promise<Handed> {
  const envelope = file.size < fileMax ? await file.text() : '';
  try {
    return handedIn(envelope);
  } catch {
    throw new Error(say('这不是已签署的排放清单。', 'This is not a signed inventory.'));
  }
}

export function SignSecond(): View {
  const { isBusy, run, fault } = useWork();
  const [handed, setHanded] = useState<Handed | null>(null);
  const [signer, setSigner] = useState<Signer | null>(null);
  const open = (file: File): void => run(async () => setHanded(await readHanded(file)));
  const unlock = (file: File): void =>
    run(async () => setSigner(await signerIn(file, handed?.body.verifier ?? '')));
  return html`<article class="inventory making">
    <h1>${say('核查并签署排放清单', 'Sign an inventory as its verifier')}</h1>
    <p class="soft">
      ${say(
        '请选择清单的提交方发给您的文件，先核对，再签署。',
        'Choose the file from the reporting organisation, review it, then sign.',
      )}
    </p>
    ${!signer && html`<p>
      <label class="file">
        <span class="button ${handed ? 'quiet' : ''}">
          ${say('选择清单文件', 'Choose the file')}
        </span>
        <input
          type="file"
          name="handed"
          accept=".json"
          disabled=${isBusy}
          onChange=${chosen(open)}
        />
      </label>
    </p>`}
    ${handed && html`<section>
      <h2><bdi>${handed.body.title}</bdi></h2>
      <p>${saysOf(handed.body)[0]}</p>
      <${SourceBars} sources=${bySource(handed.body.lines)} />
      <p>${say('提交方：', 'Holder: ')}<bdi>${handed.body.account}</bdi></p>
      ${handed.body.replaces && html`<p>
        <a href=${to('inventory', handed.body.replaces)} target="_blank">
          ${say('本清单更正此前的清单', 'It corrects an earlier inventory')}
        </a>
      </p>`}
      <p>${say('核算边界：', 'Boundary: ')}<bdi>${handed.body.boundary}</bdi></p>
      <p>
        ${say('排除项：', 'Exclusions: ')}
        <bdi>${handed.body.left_out ?? say('未说明', 'Not stated')}</bdi>
      </p>
    </section>`}
    ${handed && !signer && html`<p>
      <label class="file">
        <span class="button">${say('选择密钥文件', 'Choose your key file')}</span>
        <input type="file" name="key" disabled=${isBusy} onChange=${chosen(unlock)} />
      </label>
    </p>`}
    ${handed && signer && html`<${Signing}
      says=${saysOf(handed.body)}
      text=${handed.text}
      sign=${() => sendProven(withSignature(handed.envelope, signer.key))}
      done=${() => (location.hash = to('inventory', handed.id))}
      back=${() => setSigner(null)}
    />`}
    ${fault}
  </article>`;
}
