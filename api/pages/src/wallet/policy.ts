// The operator's privacy policy. After a change it replaces the home screen, until the holder accepts it or leaves.
import { Waiting, troubleOf } from '../parts/marks.js';
import { told, useWork } from '../parts/work.js';
import { say } from '../text.js';
import { type View, html, useAnswer } from '../view.js';
import { termsText } from './demo.js';
import { Screen, go } from './layout.js';
import type { Shown } from './session.js';

export function Policy({ gateway, overview: { needsPolicy }, version, refresh }: Shown): View {
  const answer = useAnswer('policy', async () => gateway && told(gateway.about()), version);
  const { isBusy, fault, run } = useWork();
  if (!answer.value) return troubleOf(answer) || Waiting();
  const { digest, text } = answer.value.policy;
  const accept = async () => gateway?.me({ policy: digest }).finally(refresh);
  const heading = needsPolicy
    ? say('隐私政策已更新', 'Our privacy policy has changed')
    : say('隐私政策', 'Privacy policy');
  return html`<${Screen} back="me" heading=${heading}>
    <p class="w-terms">${termsText(text)}</p>
    ${fault}
    ${needsPolicy && html`<div class="w-actions">
      <button disabled=${isBusy} onClick=${() => run(accept)}>
        ${say('同意并继续', 'Accept and continue')}
      </button>
      <button class="quiet" onClick=${() => go('close')}>
        ${say('不同意，注销账号', 'Decline, and close my account')}
      </button>
    </div>`}
  <//>`;
}
