// For a verifier whose key draws the wrong records from a batch.
import type { Problem } from '../node.js';
import { useWork } from '../parts/work.js';
import { say } from '../text.js';
import { type View, html, useEffect, useState } from '../view.js';
import type { Verifier } from './session.js';

/** On the page of a batch that this verifier cannot accept, because it has no draw key from before. */
export const NoDrawKey = (): View => html`<p class="alarm" role="status" data-no-draw>
  ${say(
    '贵机构没有本批次报送之前登记的抽样密钥，因此只能否决。否决后，报送方可以马上重新报送。不想否决，就请另一家核查机构来核查。如果还没有登记新的抽样密钥，请先运行 tanji key draw。',
    'Your organisation has no sampling key from before this batch, so you can only reject it. Then the provider can send its records again at once. If you do not want that, another verifier can check it. Run tanji key draw first if you have no new sampling key yet.',
  )}
  ${say(
    '例外：逐条核查全部记录后，无需抽样也可以接受。',
    ' The exception: if you check every record, you can accept it without a sample.',
  )}
</p>`;

interface OtherDrawKey {
  verifier: Verifier;
  batch: string;
  /** Why the key does not draw from this batch. */
  problem: Problem;
  chosen: () => void;
}

/** In place of a batch. Another key file draws until the desk is closed, and signs nothing. */
export function OtherDrawKey({ verifier, batch, problem, chosen }: OtherDrawKey): View {
  const { isBusy, run, fault } = useWork();
  const [name, setName] = useState('');
  const [hint, setHint] = useState('');
  // Each wrong file brings a new problem with the same text.
  useEffect(
    () => setHint(name && say(`${name} 也不是。`, `${name} is not the right one either.`)),
    [problem],
  );
  const choose = (event: Event): void => {
    const [file] = (event.currentTarget as HTMLInputElement).files ?? [];
    if (!file) return;
    setName(file.name);
    run(async () => {
      verifier.drawWith(await file.text());
      chosen();
    });
  };
  const goOn = (): void => {
    verifier.undrawn.add(batch);
    chosen();
  };
  return html`<section>
    <h1>${say('需要另一把抽样密钥', 'A different sampling key is required')}</h1>
    <p class="alarm" role="alert" data-draw-key>${problem.detail}</p>
    <label>
      ${say('抽样密钥文件', 'Sampling key file')} <input
        name="draw-key"
        type="file"
        disabled=${isBusy}
        onChange=${choose}
      />
    </label>
    <p class="soft">
      ${say(
        '它只用来抽取样本。签署仍使用您自己的密钥。',
        'It only draws the sample. You still sign with your own key.',
      )}
    </p>
    <p role="status">${hint}</p>
    <h2>${say('找不到这把密钥？', 'Is that key lost?')}</h2>
    <p>
      ${say(
        '那么贵机构只能否决本批次，由报送方重新报送。也可以请另一家核查机构来核查。',
        'Then you can only reject this batch, and the provider sends its records again. Or another verifier checks it.',
      )}
    </p>
    <button data-draw-key-lost onClick=${goOn}>
      ${say('密钥已丢失，打开批次', 'It is lost: open the batch')}
    </button>
    ${fault}
  </section>`;
}
