// The verifier console: the batches that wait, and the work on one of them.
import { useLive } from '../live.js';
import { menuLink } from '../parts/workplace.js';
import { FailedCheck, Problems, Waiting } from '../parts/marks.js';
import { Pinning } from '../parts/pinning.js';
import { StaffFrame } from '../parts/staff_frame.js';
import { type Place, to } from '../route.js';
import { say, titleOf } from '../text.js';
import { type View, html, useAnswer, useState } from '../view.js';
import type { Office } from '../verifier/access.js';
import { VerifierBatch } from '../verifier/batch.js';
import { FindBatch } from '../verifier/find_batch.js';
import { MonthLink, MonthlySample, useGateway } from '../verifier/month.js';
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
    <h1>${say('核查台', 'Verifier console')}</h1>
    <${Pinning} />
    <${WaitingList} verifier=${verifier} version=${version} />
    <${MonthLink} verifier=${verifier} />
    <${OpenHanded} verifier=${verifier} />
    <${FindBatch} verifier=${verifier} />
    <${Signed} verifier=${verifier} version=${version} />
    <button class="actions" onClick=${close}>${closeText(verifier.office)}</button>
  </div>`;
}

function Links({ isSample, office }: { isSample: boolean; office?: Office }): View {
  const hasSamples = useGateway() ?? office;
  const batches = { title: say('批次', 'Batches'), icon: 'M5 3h14v18H5zM9 8h6M9 12h6M9 16h3' };
  const sample = {
    title: say('月度抽样', 'Monthly sample'),
    icon: 'M4 5h16v15H4zM4 10h16M8 3v4M16 3v4',
  };
  return html`
    ${menuLink(to('verifier'), batches, !isSample)}
    ${hasSamples && menuLink(to('verifier', 'samples'), sample, isSample)}
    ${office && html`<hr /><a class="outside" href="./">${say('运营后台', 'Back office')}</a>`}
  `;
}

export default function Page({ rest, office }: Place & { office?: Office }): View {
  const [id, month] = rest;
  const [version, setVersion] = useState(0);
  const again = (): void => setVersion((now) => now + 1);
  const { value, problem, check } = useAnswer('verifier', () => verifierNow(office), version);
  const close = (): void => {
    closeDesk();
    again();
  };
  const verifier = value?.verifier;
  return html`<${StaffFrame}
    name="verifier"
    product=${say('碳迹核查台', 'Verifier console')}
    owner=${verifier && titleOf(verifier.name, verifier.member)}
    links=${html`<${Links} isSample=${id === 'samples'} office=${office} />`}
    path=${rest}
  >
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
        <button class="primary" onClick=${again}>${say('重试', 'Try again')}</button>
        <button onClick=${close}>${closeText(office)}</button>
      </p>
    `}
    ${check && html`<${FailedCheck} check=${check} />`}
    ${!verifier && ((value ?? problem ?? check) ? html`<${Pinning} />` : Waiting())}
  <//>`;
}
