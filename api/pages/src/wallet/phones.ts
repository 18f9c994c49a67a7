// The apps and phones of an account, its phone number, and where this one has its key.
import { appTexts } from '../../../js/src/service.js';
import type { Phone } from '../../../js/src/types.js';
import type { Wallet } from '../../../js/src/wallet.js';
import { nodeAddress } from '../node.js';
import { Code } from '../parts/code.js';
import { Problems, Waiting } from '../parts/marks.js';
import { useQuestion } from '../parts/question.js';
import { save } from '../parts/save.js';
import { told, useWork } from '../parts/work.js';
import { to } from '../route.js';
import { say, time, titleOf } from '../text.js';
import { type View, html, useAnswer, useState } from '../view.js';
import { LeaveApp, approval, forgetKey } from './apps.js';
import { sayPlainly } from './elder.js';
import { keyFileOf } from './key_file.js';
import { Row, Screen, disc } from './layout.js';
import { obstacleTo } from './obstacle.js';
import { ScanJoin } from './scan.js';
import { type Shown, isAccountFrozen, isKept, keep, ownSeed } from './session.js';
import { leaveForLogin, useAbout } from './sign_in.js';
import { parts } from './words.js';

function Device({ phone, ...shown }: Shown & { phone: Phone }): View {
  const { wallet, refresh, overview } = shown;
  const { ask, asked } = useQuestion();
  const { keyid, name, isThis, from, until } = phone;
  const isClaimant = !isThis && !until && /^(recovering|disputed)$/.test(overview.state);
  const other = isClaimant
    ? say('申请找回账户的手机', 'The phone that asks for the account')
    : say('其他应用或手机', 'Another app or phone');
  const title = name || (isThis ? say('这部手机', 'This phone') : other);
  const act = (work: () => Promise<unknown>) => async (): Promise<string> => {
    await told(work()).finally(refresh); // `stopPhone` can fail after its freeze
    return '';
  };
  const remove = (): void =>
    ask({
      title: say(`移除“${title}”？`, `Remove “${title}”?`),
      text: titleOf(appTexts.removal),
      button: say('移除', 'Remove it'),
      act: act(() => wallet.removePhone(keyid)),
    });
  const stop = (): void =>
    ask({
      title: say(`“${title}”丢失或被盗？`, `Is “${title}” lost or stolen?`),
      text: titleOf(appTexts.stopping),
      button: say('马上冻结', 'Freeze it now'),
      act: act(() => wallet.stopPhone(keyid)),
    });
  return html`<li>
    <${Row}
      lead=${disc('phone', isThis)}
      title=${title}
      end=${isThis && name && html`<small>${say('本应用', 'This app')}</small>`}
      detail=${parts(
        from ? say(`${time(from)} 起`, `Since ${time(from)}`) : '',
        until ? say(`${time(until)} 停用`, `Ends ${time(until)}`) : '',
      )}
    />
    ${phone.vouched === false && html`<p data-unvouched>
      ${sayPlainly(
        '这部手机可能受每日额度限制。向登记机构出示身份证明、账户编号和此密钥编号，即可解除：',
        'A daily limit may apply to this phone. To lift it, show a registrar your ID, the number of your account and this key: ',
      )}
      <code>${keyid}</code>
    </p>`}
    ${!isThis && !isClaimant && !overview.obstacles.freeze && html`<p class="buttons">
      <button data-stop=${keyid} onClick=${stop}>${say('丢失或被盗', 'Lost or stolen')}</button>
      ${!overview.obstacles.rekey && html`<button class="quiet" onClick=${remove}>
        ${say('移除', 'Remove')}
      </button>`}
    </p>`}
    ${asked}
  </li>`;
}

/** The new phone opens this address with its camera, and then shows a code that this one scans. */
function AddPhone({ wallet, done }: { wallet: Wallet; done: () => void }): View {
  const address = `${nodeAddress()}${to('wallet', 'join', wallet.account())}`;
  const { fault, run } = useWork();
  const { ask, asked } = useQuestion();
  const [isAdded, setAdded] = useState(false);
  async function add(text: string): Promise<void> {
    await wallet.addPhone(text);
    setAdded(true);
    done();
  }
  const approve = (text: string): void =>
    run(async () => ask(approval(wallet.checkPhone(text), () => add(text))));
  return html`<details class="opens">
    <summary>${say('添加一部手机', 'Add a phone')}</summary>
    <ol>
      <li>
        ${say(
          '用新手机扫描此码，或在新手机上打开本页并输入账户编号。',
          'Scan this with the new phone. Or open this page there, and enter the number of your account.',
        )}
        <${Code}
          text=${address}
          title=${say('在新手机上打开的网址', 'Address for the new phone')}
        />
        <code data-account>${wallet.account()}</code>
      </li>
      <li>
        ${say('新手机会显示一个码。请在这里扫描它。', 'The new phone shows a code. Scan it here.')}
        <${ScanJoin} take=${approve} />
      </li>
    </ol>
    ${fault}
    ${asked}
    <p role="status">
      ${isAdded && say('新手机现在可以使用这个账户。', 'The new phone can use the account now.')}
    </p>
  </details>`;
}

function OwnKey({ reopen }: { reopen: () => void }): View {
  const [isStored, setStored] = useState(isKept);
  const { ask, asked } = useQuestion();
  const change = (event: Event): void => {
    keep((event.currentTarget as HTMLInputElement).checked);
    setStored(isKept());
  };
  const forget = (): void =>
    ask({
      title: sayPlainly('退出并删除本机密钥？', 'Sign out and delete the key?'),
      text: sayPlainly(
        '如果没有备份密钥，也没有别的手机能用这个账户，就只有钱包运营方能帮您找回。',
        'Without a copy of the key or another phone, only the operator of the wallet can get you back in.',
      ),
      button: say('确认退出', 'Sign out'),
      act: async () => forgetKey({ reopen }),
    });
  return html`<details class="opens">
    <summary>${sayPlainly('本机密钥与退出登录', 'Your key, and signing out')}</summary>
    <div>
      <label class="check">
        <input type="checkbox" name="keep" checked=${isStored} onChange=${change} />
        ${sayPlainly(
          '在此浏览器中保存密钥。能打开此浏览器的人都可以使用您的积分。',
          'Keep the key in this browser. Anyone who can open the browser can then use your points.',
        )}
      </label>
      <p class="buttons">
        <button
          class="quiet"
          onClick=${() => save('wallet.key', 'application/x-pem-file', keyFileOf(ownSeed()))}
        >
          ${sayPlainly('将密钥存为文件', 'Save the key as a file')}
        </button>
        <a class="button quiet" href=${to('wallet', 'backup')}>
          ${sayPlainly('无法下载？复制密钥', 'No download? Copy the key')}
        </a>
        <button class="quiet" data-close onClick=${forget}>
          ${sayPlainly('退出并删除本机密钥', 'Sign out and delete the key')}
        </button>
      </p>
    </div>
    ${asked}
  </details>`;
}

/** Each change takes a login, from which the browser returns to `devices/CHANGE`. */
function NumberAndLogin(shown: Shown): View {
  const { value: about } = useAbout(shown);
  const { fault, run } = useWork();
  const { me } = shown.overview;
  if (!me || !about?.logins.includes('oidc')) return null;
  const results: Record<string, string | undefined> = {
    setPhone: say('手机号已保存。', 'Your phone number is saved.'),
    addLogin: say('登录账号已绑定。', 'Your account has its login.'),
    replaceLogin: say('登录账号已更换。', 'Your account has the new login.'),
  };
  return html`
    ${about.phone && html`<${Row}
      lead=${disc('phone', Boolean(me.phone))}
      onClick=${() => run(() => leaveForLogin(shown, { change: 'setPhone' }))}
      title=${me.phone
        ? say(`手机号 · 尾号 ${me.phone}`, `Phone number ending in ${me.phone}`)
        : say('验证手机号', 'Verify your phone number')}
      detail=${me.phone
        ? say(
            '换号后，请先在登录服务中修改，再点此更新',
            'New number? Change it at your login service, then tap here',
          )
        : say('登录账号丢失时，可凭手机号申请换绑', 'It gets you back in if you lose your login')}
    />`}
    ${me.may_replace_login && html`<${Row}
      lead=${disc('me')}
      onClick=${() => run(() => leaveForLogin(shown, { change: 'replaceLogin' }))}
      title=${say('更换登录账号', 'Use a new login')}
      detail=${say(
        '人工找回后 30 天内可更换一次',
        'Once, within 30 days of a recovery by the operator',
      )}
    />`}
    ${fault}
    <p role="status">${results[shown.rest[0] ?? '']}</p>
  `;
}

export function Phones(shown: Shown): View {
  const { wallet, version, refresh, reopen } = shown;
  const mayRekey = !shown.overview.obstacles.rekey;
  const { value: phones, problem } = useAnswer(
    'wallet phones',
    () => told(wallet.phones()),
    version,
  );
  return html`<${Screen} back="me" heading=${say('我的设备', 'Devices')}>
    ${problem && html`<${Problems} problem=${problem} />`}
    ${!problem && !phones && Waiting()}
    <ul class="w-entries">
      ${phones?.map((phone) => html`<${Device} key=${phone.keyid} ...${shown} phone=${phone} />`)}
    </ul>
    ${isAccountFrozen(shown)
      ? html`<p class="w-aside" data-frozen>${titleOf(appTexts.whileFrozen)}</p>`
      : obstacleTo('rekey', shown)}
    ${mayRekey && html`<${Row}
      lead=${disc('phone')}
      href=${to('wallet', 'apps')}
      title=${say('在其他应用中使用', 'Use in another app')}
      detail=${say('复制口令即可，无需相机', 'Copy a code; no camera needed')}
    />`}
    ${mayRekey && phones?.some(({ isThis }) => !isThis) && html`<${LeaveApp} ...${shown} />`}
    ${!isAccountFrozen(shown) && html`<${NumberAndLogin} ...${shown} />`}
    ${mayRekey && html`<${AddPhone} wallet=${wallet} done=${refresh} />`}
    <${OwnKey} reopen=${reopen} />
  <//>`;
}
