// The verifier's desk: the batches that wait, and the work on one of them.
import { useLive } from '../live.js';
import { Problems, Waiting } from '../parts/marks.js';
import type { Place } from '../route.js';
import { say, titleOf } from '../text.js';
import { type View, html, useAnswer, useState } from '../view.js';
import type { Office } from '../verifier/access.js';
import { VerifierBatch } from '../verifier/batch.js';
import { FindBatch } from '../verifier/find_batch.js';
import { MonthLink, MonthlySample } from '../verifier/month.js';
import { Open } from '../verifier/open.js';
import { OpenHanded } from '../verifier/second.js';
import { type Verifier, closeDesk, verifierNow } from '../verifier/session.js';
import { Signed } from '../verifier/signed.js';
import { WaitingList } from '../verifier/waiting.js';

const closeText = (office?: Office): string =>
  office
    ? say('从浏览器中清除密钥', 'Remove the key from this browser')
    : say('退出并清除密钥和令牌', 'Sign out and remove the key and token');

function Home({ verifier, close }: { verifier: Verifier; close: () => void }): View {
  const { version } = useLive();
  return html`<div>
    <h1>${say('核查台', 'Verifier console')} · ${titleOf(verifier.name, verifier.member)}</h1>
    <${WaitingList} verifier=${verifier} version=${version} />
    <${MonthLink} verifier=${verifier} />
    <${OpenHanded} verifier=${verifier} />
    <${FindBatch} verifier=${verifier} />
    <${Signed} verifier=${verifier} version=${version} />
    <button class="quiet" onClick=${close}>${closeText(verifier.office)}</button>
  </div>`;
}

export default function Page({ rest: [id, month], office }: Place & { office?: Office }): View {
  const [version, setVersion] = useState(0);
  const again = (): void => setVersion((now) => now + 1);
  const { value, problem } = useAnswer('verifier', () => verifierNow(office), version);
  const close = (): void => {
    closeDesk();
    again();
  };
  const verifier = value?.verifier;
  return html`<div class="verifier">
    ${verifier && id === 'samples' && html`<${MonthlySample} verifier=${verifier} name=${month} />`}
    ${verifier &&
      id !== 'samples' &&
      (id
        ? html`<${VerifierBatch} verifier=${verifier} id=${id} />`
        : html`<${Home} verifier=${verifier} close=${close} />`)}
    ${value && !verifier && html`<${Open} opened=${again} office=${office} />`}
    ${problem && html`
      <${Problems} problem=${problem} />
      <p class="buttons">
        <button onClick=${again}>${say('重试', 'Try again')}</button>
        <button class="quiet" onClick=${close}>${closeText(office)}</button>
      </p>
    `}
    ${!value && !problem && Waiting()}
  </div>`;
}
