// Opens an account: with its key, or as its second app or phone.
import { toHex } from '../../../js/src/bytes.js';
import type { Refusal } from '../../../js/src/client.js';
import { useWork } from '../parts/work.js';
import { say } from '../text.js';
import { type View, html } from '../view.js';
import { JoinApp, keyIsKept } from './apps.js';
import { sayPlainly } from './elder.js';
import { accountIn, seedIn } from './key_file.js';
import { Screen } from './layout.js';
import { type Site, type Visit, begin, close, keep, keepNewKey, sessionAt } from './session.js';
import { enter } from './welcome.js';

const keyFileMax = 10_000;
const accountForm = '[0-9a-f]{32}';

async function seedOf(form: FormData): Promise<string> {
  const file = form.get('file');
  const isChosen = file instanceof File && file.size > 0 && file.size < keyFileMax;
  const seed = seedIn(isChosen ? await file.text() : String(form.get('text')));
  if (seed) return seed;
  throw new Error(
    sayPlainly(
      '这不是密钥文件。密钥文件以 -----BEGIN PRIVATE KEY----- 开头。',
      'This is not a key file. One begins with -----BEGIN PRIVATE KEY-----.',
    ),
  );
}

/** Opens the account if the key belongs to it. */
async function openWithKey(site: Site, form: FormData): Promise<void> {
  begin(String(form.get('account')), await seedOf(form));
  try {
    await (await sessionAt(site)).wallet.home();
  } catch (fault) {
    close();
    if ((fault as Refusal).code !== 'grant_invalid') throw fault;
    throw new Error(
      sayPlainly('这把密钥不属于这个账户。', 'This key does not belong to the account.'),
    );
  }
}

/** Makes a key, which a phone of the account then has to accept. It is kept, because a lost one would block a place. */
async function openAsSecond(form: FormData): Promise<void> {
  const seed = toHex(crypto.getRandomValues(new Uint8Array(32)));
  keepNewKey();
  begin(String(form.get('account')), seed);
  keep(true);
}

function AccountField({ account }: { account: string }): View {
  return html`<label>
    ${say('账户编号', 'Account number')}
    <input
      name="account"
      required
      pattern=${accountForm}
      defaultValue=${account}
      autocomplete="off"
      spellcheck=${false}
      placeholder=${say('32 位', '32 digits')}
    />
  </label>`;
}

function fillAccount(event: Event): void {
  const { form, value } = event.currentTarget as HTMLTextAreaElement;
  const field = form?.elements.namedItem('account') as HTMLInputElement;
  field.value = accountIn(value) ?? field.value;
}

const KeepField = (): View => html`<label class="check">
  <input name="keep" type="checkbox" />
  ${sayPlainly(
    '在此浏览器中保存密钥。否则关闭页面后就会忘记。',
    'Keep the key in this browser. Otherwise it is forgotten when the page is closed.',
  )}
</label>`;

function useOpening(open: (form: FormData) => Promise<void>, reopen: () => void) {
  const { isBusy, fault, run } = useWork();
  const submit = (event: SubmitEvent): void => {
    event.preventDefault();
    const form = new FormData(event.currentTarget as HTMLFormElement);
    run(async () => {
      await open(form);
      if (form.has('keep')) keep(true);
      enter(reopen);
    });
  };
  return { isBusy, fault, submit };
}

export function WithKey({ site, reopen }: Visit): View {
  const { isBusy, fault, submit } = useOpening((form) => openWithKey(site, form), reopen);
  return html`<${Screen} back="">
    <h1>${sayPlainly('用密钥登录', 'Sign in with a key')}</h1>
    <p class="soft">
      ${sayPlainly(
        '密钥只在本机签名，不会上传。请只在您信任的运营方网站上使用。',
        'The key signs on this device and is never uploaded. Use it only on the site of an operator that you trust.',
      )}
    </p>
    <form class="fields" data-open="key" onSubmit=${submit}>
      <${AccountField} account="" />
      <label>
        ${sayPlainly('密钥文件', 'Key file')} <input name="file" type="file" />
      </label>
      <label>
        ${sayPlainly('或粘贴备份的密钥', 'Or paste your key')}
        <textarea
          name="text"
          rows="3"
          onInput=${fillAccount}
          autocomplete="off"
          spellcheck=${false}
          placeholder="-----BEGIN PRIVATE KEY-----"
        ></textarea>
      </label>
      <${KeepField} />
      <button disabled=${isBusy}>
        ${isBusy ? say('正在打开…', 'Opening…') : say('登录', 'Sign in')}
      </button>
    </form>
    ${fault}
    ${site.isDemo && html`<p class="w-aside">
      <code>tanjid demo --keep DIR</code>
      ${say(' 把账户编号写入 ', ' writes account numbers to ')}
      <code>demo.json</code>
      ${sayPlainly('，密钥写入 ', ', and keys to ')}
      <code>keys/wallet-1.key</code>
    </p>`}
  <//>`;
}

/** A scanned address has the account's number, and opens the way by camera alone. */
export function AsSecond(visit: Visit): View {
  const [account = ''] = visit.rest;
  const { isBusy, fault, submit } = useOpening(openAsSecond, visit.reopen);
  const title = say('用另一部手机扫码授权', 'Scan with your other phone');
  const byCamera = html`
    <p class="soft">
      ${say(
        '在已登录的手机上打开「我的 → 我的设备 → 添加一部手机」，即可看到账户编号。',
        'Your other phone shows the account number under Me → Devices → Add a phone.',
      )}
    </p>
    <form class="fields" data-open="join" onSubmit=${submit}>
      <${AccountField} account=${account} />
      <button disabled=${isBusy}>${say('显示连接码', 'Show the pairing code')}</button>
    </form>
    ${fault}
  `;
  return account
    ? html`<${Screen} back=""><h1>${title}</h1>${byCamera}${keyIsKept()}<//>`
    : html`<${JoinApp} ...${visit}><details><summary>${title}</summary>${byCamera}</details><//>`;
}
