// One account in several apps: both sides of adding an app by two copied codes, and removing this app.
// No address fills in a code, because a link could come from anybody.
import { appTexts, approvalText, appsMax } from '../../../js/src/service.js';
import { type Question, useQuestion } from '../parts/question.js';
import { fieldsOf, told, useWork } from '../parts/work.js';
import { to } from '../route.js';
import { say, titleOf } from '../text.js';
import { type View, html, useAnswer, useRef, useState } from '../view.js';
import { copy, notCopied } from './copy.js';
import { sayPlainly } from './elder.js';
import { Row, Screen, aside, disc, go, head } from './layout.js';
import { type Shown, type Visit, close, keepNewKey } from './session.js';
import { enter } from './welcome.js';

const joinTitle = (): string => say('使用已有的碳账户', 'Use the account you already have');
const keepCodes = (): View =>
  aside(say('谨防诈骗', 'Beware of fraud'), titleOf(appTexts.keepCodes));

/** The offer that comes before a second account, and before a recovery. */
export const joinRow = (): View => html`<${Row}
  lead=${disc('phone')}
  href=${to('wallet', 'join')}
  title=${say('用其他应用或手机授权', 'With my other app or phone')}
  detail=${say('同一个账户，积分互通，立即可用', 'The same account and points; works at once')}
/>`;

/** Deletes the key, and shows this screen to the visitor. */
export function forgetKey({ reopen }: Pick<Visit, 'reopen'>, screen = ''): string {
  close();
  go(screen);
  reopen();
  return '';
}

export function approval(name: string, add: () => Promise<unknown>): Question {
  const { title, text } = approvalText(name);
  return {
    title: titleOf(title),
    text: titleOf(text),
    button: say('允许', 'Allow'),
    act: () => told(add()).then(() => ''),
  };
}

/** Shows the code only if the browser refuses to copy it. */
function CopyCode({ title, make }: { title: string; make: () => Promise<string> }): View {
  const field = useRef<HTMLTextAreaElement>(null);
  const { fault, run } = useWork();
  const [isCopied, setCopied] = useState<boolean>();
  async function copyNew(): Promise<void> {
    const value = await make();
    if (field.current) setCopied(await copy(Object.assign(field.current, { value })));
  }
  return html`<div class="fields">
    <button onClick=${() => run(copyNew)}>${title}</button>
    <div class=${isCopied === false ? '' : 'unseen'}>
      <textarea
        ref=${field}
        data-key-text
        aria-label=${title}
        tabindex="-1"
        readonly
        rows="4"
      ></textarea>
    </div>
    <p role="status">
      ${isCopied && say('已复制，10 分钟内有效。', 'Copied. It is valid for ten minutes.')}
      ${isCopied === false && notCopied()}
    </p>
    ${fault}
  </div>`;
}

function PasteCode({
  title,
  take,
}: {
  title: string;
  take: (text: string) => Promise<void>;
}): View {
  const { isBusy, fault, run } = useWork();
  const submit = (event: SubmitEvent): void => {
    const text = fieldsOf(event)('pasted');
    run(() => take(text));
  };
  return html`<form class="fields" onSubmit=${submit}>
    <label>${title}<input name="pasted" required autocomplete="off" spellcheck=${false} /></label>
    <button disabled=${isBusy}>${say('下一步', 'Continue')}</button>
    ${fault}
  </form>`;
}

/** In an app that has the account. */
export function AddApp({ wallet, refresh }: Shown): View {
  const { value: phones } = useAnswer('phones', () => told(wallet.phones()));
  const { ask, asked } = useQuestion();
  const [isAdded, setAdded] = useState(false);
  async function approve(text: string): Promise<void> {
    const add = async (): Promise<void> => {
      await wallet.finishPairing(text);
      setAdded(true);
      refresh();
    };
    ask(approval(await wallet.checkPairing(text), add));
  }
  const devices = html`<div class="w-actions">
    <a class="button quiet" href=${to('wallet', 'devices')}>${say('我的设备', 'Devices')}</a>
  </div>`;
  function content(): View {
    if (isAdded) {
      return html`
        <h2 role="status">${say('添加成功', 'The app is added')}</h2>
        <p>${say('请回到新应用，账户已可使用。', 'Go back to it: your account is open there.')}</p>
        ${devices}
      `;
    }
    if (phones && phones.length >= appsMax) return html`<p>${titleOf(appTexts.full)}</p>${devices}`;
    return html`
      <p class="soft">
        ${say('同一个账户，积分和绑定的卡互通。', 'One account, with the same points and cards.')}
      </p>
      ${head(say('1. 复制账户口令', '1. Copy the account code'))}
      <${CopyCode}
        title=${say('复制账户口令', 'Copy the account code')}
        make=${wallet.beginPairing}
      />
      ${head(say('2. 到新应用中粘贴', '2. Paste it into the new app'))}
      <p class="soft">
        ${say(
          '打开新应用，点「已在其他应用开通」。粘贴后，复制它给出的确认口令。',
          'Open it, and tap “I use another app”. Paste the code, and copy the confirmation code that it shows.',
        )}
      </p>
      ${head(say('3. 回到这里确认', '3. Come back, and confirm'))}
      <${PasteCode} title=${say('粘贴确认口令', 'Paste the confirmation code')} take=${approve} />
      ${keepCodes()}
    `;
  }
  return html`<${Screen} back="me" heading=${say('在其他应用中使用', 'Use in another app')}>
    ${content()}
    ${asked}
  <//>`;
}

export const keyIsKept = (): View => html`<small>
  ${sayPlainly(
    '密钥将保存在此浏览器中，请勿使用公用设备。',
    'This browser will keep a key, so do not use a shared device.',
  )}
</small>`;

/** In the new app. `children` is the way by camera. */
export function JoinApp({ wallet, gateway, reopen, children }: Visit & { children: View }): View {
  async function join(text: string): Promise<void> {
    keepNewKey();
    await wallet.answerPairing(text);
    gateway?.logOut().catch(() => null); // that login may have another account
    enter(reopen);
  }
  return html`<${Screen} back="">
    <h1>${joinTitle()}</h1>
    <p class="soft">
      ${say(
        '在已开通的应用中打开「我的 → 在其他应用中使用」，复制账户口令，再回到这里。',
        'In the app that has it, open Me → Use in another app. Copy the account code, and come back here.',
      )}
    </p>
    <${PasteCode} title=${say('粘贴账户口令', 'Paste the account code')} take=${join} />
    ${keyIsKept()}
    ${keepCodes()}
    ${children}
  <//>`;
}

/** In the new app, until the first one has approved it. */
export const ConfirmationCode = ({ text }: { text: string }): View => html`
  <h1>${say('还差一步', 'One step is left')}</h1>
  <p class="soft">
    ${say(
      '复制确认口令，回到原应用，粘贴到第 3 步。允许后，这里会自动打开账户。',
      'Copy the confirmation code, go back to your first app, and paste it at step 3. Once you allow it, your account opens here.',
    )}
  </p>
  <${CopyCode}
    title=${say('复制确认口令', 'Copy the confirmation code')}
    make=${async () => text}
  />
  ${keepCodes()}
`;

/** For the holder of an account who wants another one here. */
export const OneAccount = (): View => html`<${Screen} back="me" heading=${joinTitle()}>
  <p>${titleOf(appTexts.oneAccount)}</p>
  <div class="w-actions">
    <a class="button quiet" href=${to('wallet', 'close')}>${say('注销账号', 'Close my account')}</a>
  </div>
<//>`;

export function LeaveApp(visit: Visit): View {
  const { ask, asked } = useQuestion();
  const title = say('移除本应用', 'Remove this app');
  const leave = (): void =>
    ask({
      title: say('移除本应用？', 'Remove this app?'),
      text: titleOf(appTexts.leaving),
      button: say('确认移除', 'Remove it'),
      act: () => told(visit.wallet.leave()).then(() => forgetKey(visit)),
    });
  return html`
    <${Row}
      lead=${disc('out')}
      onClick=${leave}
      title=${title}
      detail=${say(
        '账户和积分保留，在其他应用中照常使用',
        'Your account and points stay in your other apps',
      )}
    />
    ${asked}
  `;
}
