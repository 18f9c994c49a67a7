// A page that signs commands about one person's account with a command key, and names a file as their evidence.
import type { OwnedKey } from '../../../js/src/contract.js';
import { sha256Hex } from '../../../js/src/hash.js';
import { Instead } from '../parts/marks.js';
import { say } from '../text.js';
import { type View, html, useAnswer, useState } from '../view.js';
import { readSetting } from './proven.js';
import { told, toldNote } from './review.js';
import { type Offer, type Unsigned, Signer, elsewhere } from './signing.js';

interface Props {
  account: string;
  title: string;
  button: string;
  outcome: string;
  commands: (evidence: string) => Unsigned[];
  /** The same for `tanji`, in their order. */
  words: string[];
  children: View;
}

export function AccountCommand({
  account,
  title,
  button,
  outcome,
  commands,
  words,
  children,
}: Props): View {
  const { value: setting, check, problem } = useAnswer('setting', readSetting);
  const [evidence, setEvidence] = useState('');
  const [isDone, setDone] = useState(false);
  if (!/^[0-9a-f]{32}$/.test(account))
    return html`<h1>
      ${say('链接中的账户编号不完整', 'The account in this link is incomplete')}
    </h1>`;
  if (!setting) return Instead({ check, problem });
  const choose = async (event: Event): Promise<void> => {
    const file = (event.currentTarget as HTMLInputElement).files?.[0];
    setEvidence(file ? sha256Hex(new Uint8Array(await file.arrayBuffer())) : '');
  };
  const offer = ({ purposes }: OwnedKey): Offer => {
    if (!purposes.includes('command'))
      return {
        note: say(
          '这个密钥不能签署此操作。请选择指令密钥。',
          'This key cannot sign this. Choose a command key.',
        ),
        choices: [],
      };
    if (!evidence)
      return { note: say('请先选择凭据。', 'Choose the evidence first.'), choices: [] };
    return { choices: [{ label: button, commands: commands(evidence) }] };
  };
  const form = html`
    ${children}
    <label class="key-file">
      <b>${say('凭据文件', 'Evidence file')}</b>
      <input type="file" onChange=${choose} />
    </label>
    <p class="soft">
      ${say(
        '例如通话记录或申请书。账本只记录它的指纹，文件请自行保管。',
        'Such as a note of the call, or a written request. The ledger gets only its digest, so keep the file.',
      )}
      ${evidence && html`<br /><code>SHA-256 ${evidence}</code>`}
    </p>
    <${Signer}
      setting=${setting}
      label=${say('指令密钥文件', 'Command key file')}
      offer=${offer}
      done=${() => setDone(true)}
    />
    ${elsewhere(words.map((each) => `${each} --key command.key`))}
  `;
  return html`<article>
    <h1>${title}</h1>
    <p><code>${account}</code></p>
    ${isDone
      ? html`<p class="note good" role="status" data-outcome>${told(outcome)}</p>${toldNote()}`
      : form}
  </article>`;
}
