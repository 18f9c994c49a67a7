// Sign-up and sign-in through the operator's gateway, the return from an OpenID provider, and the wait of a phone
// whose key the account does not accept yet: during a recovery, or until another app or phone has approved it.
import { appTexts } from '../../../js/src/app/app_texts.js';
import type { Acceptance, Me, Rebinding } from '../../../js/src/gateway.js';
import type { Refusal } from '../../../js/src/client.js';
import { recall, recallJson, remember } from '../memory.js';
import { Code } from '../parts/code.js';
import { Waiting, troubleOf } from '../parts/marks.js';
import { useQuestion } from '../parts/question.js';
import { fieldsOf, told, useWork } from '../parts/work.js';
import { to } from '../route.js';
import { say, time, titleOf } from '../text.js';
import { type View, html, useAnswer, useEffect, useState } from '../view.js';
import { ConfirmationCode, forgetKey, joinRow } from './apps.js';
import { DemoRecovery, termsText } from './demo.js';
import { notEarning, useEarning } from './earning.js';
import { plainly, sayPlainly } from './elder.js';
import { AccountForCalls, CodeAfterLogin } from './help.js';
import { Row, Screen, Sheet, aside, disc, go, head, point, useInterval } from './layout.js';
import { Rebind } from './rebinding.js';
import { type Shown, type Visit, keepNewKey, renewKey } from './session.js';
import { RebindingWarning, SuspensionWarning } from './warnings.js';
import { Welcome, enter, swapInTab } from './welcome.js';

/** What the sign-up form asked. `claim` is the code for an account that a service desk opened. */
interface Answers {
  acceptance: Acceptance;
  claim: string;
}

export const useAbout = ({ gateway }: Visit) =>
  useAnswer('about', async () => gateway && told(gateway.about()));

/** What to do on the return. The holder of an account has a `change`. */
interface Errand {
  answers?: Answers;
  change?: 'setPhone' | 'addLogin' | 'replaceLogin';
  /** The link to end, of a frozen account. */
  unlink?: string;
}

export async function leaveForLogin({ gateway }: Visit, errand: Errand = {}): Promise<void> {
  if (!gateway) return;
  const { url, attempt } = await gateway.beginLogin();
  swapInTab('login', JSON.stringify({ attempt, ...errand }));
  location.assign(url);
}

/** How the account of a taken phone number got it: by a login that this one can replace, or at a counter. */
type Taken = 'rebind' | Answers;

/** Calls `setTaken` if the phone number has an account, and the person can do something about it. */
async function openAccount(
  { gateway, reopen }: Visit,
  { acceptance, claim }: Answers,
  setTaken: (taken: Taken) => void,
): Promise<void> {
  keepNewKey();
  try {
    await (claim ? gateway?.claim(claim, acceptance) : gateway?.signUp(acceptance));
  } catch (fault) {
    const problem = { ...(fault as Refusal).problem } as Record<string, unknown>;
    if (problem.can_rebind) return setTaken('rebind');
    if (problem.from_counter) return setTaken({ acceptance, claim });
    throw fault;
  }
  remember('rebinding', null);
  return enter(reopen, claim ? '' : 'link');
}

/** A counter has typed this person's number: for their own account, or by mistake. */
function TypedAtCounter({ acceptance, ...visit }: Visit & Answers): View {
  const { isBusy, fault, run } = useWork();
  const [taken, setTaken] = useState<Taken>();
  if (taken === 'rebind')
    return html`<${Rebind} ...${visit} check=${() => leaveForLogin(visit)} />`;
  const answers = { acceptance: { ...acceptance, no_counter_account: true }, claim: '' };
  return html`<${Screen} back="">
    <h1>${say('该手机号已在服务网点登记', 'A service desk has recorded this number')}</h1>
    ${point(
      'me',
      say('您在网点开过户', 'If it opened an account for you'),
      say(
        '请到网点领取认领码。两个账户无法合并',
        'Ask there for a claim code. Two accounts cannot be merged',
      ),
    )}
    <div class="w-actions">
      <button
        class="quiet"
        data-own-number
        disabled=${isBusy}
        onClick=${() => run(() => openAccount(visit, answers, setTaken))}
      >
        ${say('我没有在网点开过户，继续开通', 'No desk opened one for me: continue')}
      </button>
    </div>
    ${fault}
  <//>`;
}

function AgeQuestion({
  isChild,
  setChild,
}: {
  isChild: boolean;
  setChild: (isChild: boolean) => void;
}): View {
  const age = (value: string, text: string): View => html`<label class="w-option">
    <input
      type="radio"
      name="age"
      value=${value}
      required
      onChange=${() => setChild(value === 'under')}
    />
    ${text}
  </label>`;
  return html`
    <fieldset>
      <legend>${say('您的年龄', 'Your age')}</legend>
      ${age('over', say('已满 14 周岁', '14 or older'))}
      ${age('under', say('未满 14 周岁', 'Under 14'))}
    </fieldset>
    <div role="status">
      ${isChild &&
        aside(
          say('需要监护人同意', 'A guardian must agree'),
          say(
            '请由监护人陪同，到运营方的服务网点开通。',
            "Visit the operator's service desk together to open your account.",
          ),
        )}
    </div>
  `;
}

function PolicyConsent({ read }: { read: () => void }): View {
  return html`<div class="w-head">
    <label class="check">
      <input type="checkbox" name="policy" required />
      ${say('我已阅读并同意隐私政策', 'I accept the privacy policy')}
    </label>
    <button type="button" class="plain" data-policy onClick=${read}>
      ${say('查看全文', 'Read it')}
    </button>
  </div>`;
}

export function SignUp(visit: Visit & { isLoggedIn?: boolean; isLost?: boolean }): View {
  const answer = useAbout(visit);
  const { isBusy, fault, run } = useWork();
  const [isChild, setChild] = useState(false);
  const [isReading, setReading] = useState(false);
  const [isLoggedIn, setLoggedIn] = useState(visit.isLoggedIn);
  const [taken, setTaken] = useState<Taken>();
  const isEarning = useEarning(visit);
  const { gateway } = visit;
  if (!gateway) return html`<${Welcome} ...${visit} />`;
  if (taken === 'rebind')
    return html`<${Rebind} ...${visit} check=${() => leaveForLogin(visit)} />`;
  if (taken) return html`<${TypedAtCounter} ...${visit} ...${taken} />`;
  const title = html`<h1>${say('开通碳账户', 'Open a carbon account')}</h1>`;
  if (!answer.value) return html`<${Screen} back="">${title}${troubleOf(answer) ?? Waiting()}<//>`;
  const { logins, policy, phone } = answer.value;
  const isOpenId = logins.includes('oidc');
  if (!isOpenId && !logins.includes('demo')) {
    return html`<${Screen} back="">
      ${title}
      <p>
        ${say(
          '请在运营方的小程序或服务网点开通。',
          "Sign up in the operator's mini-program or at its service desk.",
        )}
      </p>
    <//>`;
  }
  const submit = (event: SubmitEvent): void => {
    const field = fieldsOf(event);
    const answers = {
      acceptance: { policy: policy.digest, over_14: field('age') === 'over' },
      claim: field('claim'),
    };
    run(async () => {
      if (!isLoggedIn && isOpenId) return leaveForLogin(visit, { answers });
      if (!isLoggedIn) await gateway.login({ login: 'demo' });
      setLoggedIn(true);
      return openAccount(visit, answers, setTaken);
    });
  };
  return html`<${Screen} back="">
    ${title}
    <p class="soft">
      ${isOpenId
        ? say(
            '验证身份后开通，手机丢了也能找回账户',
            'Your login gets you back in if you lose your phone',
          )
        : say('演示账户，无需手机号', 'A demo account needs no phone number')}
    </p>
    ${!isEarning && notEarning()}
    ${visit.isLost &&
      aside(
        say('您的账户需要重新开通', 'Your account has to be opened again'),
        say(
          '因系统故障，开户记录已丢失。重新开通后账户编号不变，请再核对绑定的卡。',
          'A system fault has lost it. It keeps its number. Check your linked cards afterwards.',
        ),
      )}
    ${phone && isOpenId && html`<p class="soft">
      ${say(
        '开通须验证手机号，一个手机号只能开通一个账户。如该号码已有账户，可在下一步申请换绑。',
        'You need a verified phone number, and each has one account. If yours already has one, you can ask for it next.',
      )}
    </p>`}
    <form class="fields" onSubmit=${submit}>
      <${AgeQuestion} isChild=${isChild} setChild=${setChild} />
      <${PolicyConsent} read=${() => setReading(true)} />
      <details>
        <summary>
          ${say('我有服务网点给的认领码', 'I have a claim code from a service desk')}
        </summary>
        <label>${say('认领码', 'Claim code')}<input name="claim" autocomplete="off" /></label>
      </details>
      <button data-sign-up disabled=${isBusy || isChild}>
        ${isBusy ? say('正在开通…', 'Opening…') : say('立即开通', 'Open now')}
      </button>
      ${fault}
    </form>
    ${!visit.isLost && html`
      ${head(say('已在其他应用开通？', 'Have an account in another app?'))}
      ${joinRow()}
    `}
    ${aside(
      say('这部手机就是账户的钥匙', 'This phone becomes the key to your account'),
      sayPlainly(
        '密钥保存在此浏览器中，请勿使用公用设备。登录信息不写入账本。',
        'The key stays in this browser, so do not use a shared device. Your login never enters the ledger.',
      ),
    )}
    ${isReading && html`<${Sheet}
      title=${say('隐私政策', 'Privacy policy')}
      close=${() => setReading(false)}
    >
      <p class="w-terms">${termsText(policy.text)}</p>
    <//>`}
  <//>`;
}

export function SignIn(visit: Visit): View {
  const answer = useAbout(visit);
  const about = answer.value;
  const { fault, run } = useWork();
  return html`<${Screen} back="">
    <h1>${say('在这部手机上登录', 'Sign in on this phone')}</h1>
    <div class="w-roomy">
      ${joinRow()}
      ${about?.logins.includes('oidc') && html`<${Row}
        lead=${disc('me')}
        data-recover
        onClick=${() => run(() => leaveForLogin(visit))}
        title=${recall('rebinding')
          ? say('查询换绑进度', 'Check my request')
          : say('验证身份，找回账户', 'Recover my account')}
        detail=${say(
          '手机丢失或数据被清除时使用，有等待期',
          'If your phone or its data is gone; has a waiting period',
        )}
      />`}
      <${Row}
        lead=${disc('lock')}
        href=${to('wallet', 'key')}
        title=${sayPlainly('用密钥登录', 'With a key')}
        detail=${sayPlainly('选择密钥文件，或粘贴备份的文字', 'Choose its file, or paste its text')}
      />
    </div>
    ${visit.gateway && !about && (troubleOf(answer) ?? Waiting())}
    ${about?.logins.includes('demo') && !about.logins.includes('oidc') && DemoRecovery()}
    ${fault}
  <//>`;
}

/** The new key cannot log in before the recovery ends, so the browser remembers its date. */
const rememberRecovery = (recovery: Me['recovery']): void =>
  remember('recovery', JSON.stringify(recovery ?? { at: 0, disputed: false }));

/** The gateway learns the date from the ledger's notices, a moment after the request. */
async function pollRecovery({ gateway }: Visit): Promise<Me['recovery']> {
  for (let delayMs = 250; delayMs <= 16_000; delayMs *= 2) {
    await new Promise((resolve) => setTimeout(resolve, delayMs));
    const me = await gateway?.me().catch(() => null);
    if (me?.recovery !== null) return me?.recovery ?? null;
  }
  return null;
}

function awaitRecovery({ reopen }: Visit, recovery: Me['recovery']): void {
  rememberRecovery(recovery);
  remember('rebinding', null);
  go();
  reopen();
}

const failedRecovery = (): View =>
  point(
    'stop',
    say('上次找回未成功', 'Your last recovery has failed'),
    titleOf(appTexts.recoveryFailed),
  );

/** A ruling or a clerk has ended the login with which this phone began a recovery. */
function LoginEnded({ reopen }: Visit): View {
  const restart = (): void => {
    remember('recovery', null);
    renewKey('');
    go();
    reopen();
  };
  return html`<${Screen} back="">
    <h1 data-login-ended>
      ${say('这个登录账号已无法打开原账户', 'This login no longer opens the account')}
    </h1>
    ${failedRecovery()}
    <div class="w-actions">
      <button class="quiet" onClick=${restart}>${say('重新开始', 'Start again')}</button>
    </div>
  <//>`;
}

/** Somebody who has lost a phone must not open a second account by mistake. */
function NoAccount({ signUp, ...visit }: Visit & { signUp: () => void }): View {
  const { fault, run } = useWork();
  return html`<${Screen} back="signin">
    <h1>${say('这个登录账号没有碳账户', 'This login has no carbon account')}</h1>
    <p>
      ${say(
        '如果您开过户，请改用开户时的登录账号，或联系运营方。两个账户无法合并。',
        'If you have one, use the login that opened it, or contact the operator. Two accounts cannot be merged.',
      )}
    </p>
    <div class="w-actions">
      <button class="quiet" data-no-account onClick=${signUp}>
        ${say('开通新账户', 'Open a new account')}
      </button>
      <button onClick=${() => run(() => leaveForLogin(visit))}>
        ${say('换个账号登录', 'Use another login')}
      </button>
    </div>
    ${fault}
  <//>`;
}

function Recover(visit: Visit & { hasFailed: boolean }): View {
  const [version, setVersion] = useState(0);
  const { value: me } = useAnswer('me', async () => visit.gateway?.me(), version);
  const { isBusy, fault, run } = useWork();
  const submit = (event: SubmitEvent): void => {
    const lost = fieldsOf(event)('lost') !== '';
    run(async () => {
      keepNewKey();
      await visit.gateway?.recover({ lost });
      rememberRecovery(null); // in case the page closes during the poll
      awaitRecovery(visit, await pollRecovery(visit));
    });
  };
  if (me?.suspension)
    return html`<${Screen} back="signin" heading=${say('登录', 'Sign in')}>
      <${SuspensionWarning} gateway=${visit.gateway} ...${me.suspension} />
      <${CodeAfterLogin} ...${visit} />
    <//>`;
  return html`<${Screen} back="signin">
    <h1>${say('找回您的碳账户', 'Recover your account')}</h1>
    <${RebindingWarning} gateway=${visit.gateway} me=${me} done=${() => setVersion(version + 1)} />
    ${visit.hasFailed && failedRecovery()}
    ${recall('rebinding') &&
      point(
        'tick',
        say('换绑已完成', 'The account has your new login'),
        say('还差最后一步：把账户找回到这部手机', 'One step is left: move it to this phone'),
      )}
    <p class="soft">
      ${say(
        '您已有账户。如果它在其他应用或手机上还能打开，且没有手机被盗，则无需找回：',
        'You already have an account. If another app or phone still opens it, and none was stolen, you need no recovery:',
      )}
    </p>
    ${joinRow()}
    <p class="soft">
      ${say(
        '否则请申请找回。等待期结束后，账户转到这里，其他应用和手机全部停用。',
        'Otherwise, recover it. After a waiting period it moves here, and all your other apps and phones stop working.',
      )}
    </p>
    <form class="fields" onSubmit=${submit}>
      <label class="check">
        <input type="checkbox" name="lost" defaultChecked />
        ${say(
          '旧手机丢失或被盗，同时冻结账户',
          'My old phone is lost or stolen: also freeze the account',
        )}
      </label>
      <button data-recover-now disabled=${isBusy}>${say('申请找回', 'Start the recovery')}</button>
      ${fault}
    </form>
    <${CodeAfterLogin} ...${visit} />
  <//>`;
}

/** Where the OpenID provider sends the browser back to. The gateway checks `state` against this tab's attempt. */
export function Login(visit: Visit | Shown): View {
  const { gateway, wallet, query } = visit;
  const { isBusy, fault, run } = useWork();
  const [step, setStep] = useState<
    'unknown' | 'signup' | 'reopen' | 'recover' | 'ended' | Taken | null
  >(null);
  const [asked, setAsked] = useState<Rebinding>();
  const [hasFailed, setFailed] = useState(false);
  async function finish(): Promise<void> {
    const { attempt, answers, change, unlink } = JSON.parse(
      swapInTab('login') || '{}',
    ) as Errand & {
      attempt?: string;
    };
    if ('overview' in visit && !change && !unlink) return go(); // this phone can use its account by now
    const [code, state] = [query.get('code'), query.get('state')];
    history.replaceState(null, '', to('wallet', 'login'));
    if (!gateway || !attempt || !code || !state)
      throw new Error(
        say('登录已取消或已过期，请重试。', 'The login was cancelled or has expired. Try again.'),
      );
    const proof = { login: 'oidc', code, state, attempt } as const;
    if (unlink) {
      await gateway.unlinkByLogin(unlink, proof);
      if ('refresh' in visit) visit.refresh();
      return go('me');
    }
    if (change) {
      await gateway[change](proof);
      if ('refresh' in visit) visit.refresh();
      return go('devices', change);
    }
    const { account, account_lost, rebinding } = await gateway.login(proof);
    if (account_lost && !answers) return setStep('reopen');
    if (!account && rebinding && rebinding.state !== 'done') {
      setAsked(rebinding);
      return setStep('rebind');
    }
    if (!account && recall('recovery')) return setStep('ended');
    if (!account || account_lost)
      return answers ? openAccount(visit, answers, setStep) : setStep('unknown');
    if (rebinding?.state !== 'done') remember('rebinding', null);
    // A key that has opened the account before has ended, so no recovery can be for it.
    if (account !== wallet.account() || wallet.last()) return setStep('recover');
    const { recovery } = await gateway.me();
    if (recovery) return awaitRecovery(visit, recovery);
    // Without a date, the gateway may not have heard of this phone's recovery yet.
    const last = recallJson<Me['recovery']>('recovery');
    if (last?.at || last?.disputed) {
      remember('recovery', null);
      setFailed(true);
    }
    return setStep('recover');
  }
  useEffect(() => run(finish), []);
  if (step === 'rebind') {
    return html`<${Rebind}
      ...${visit}
      asked=${asked}
      check=${() => leaveForLogin(visit)}
      signUp=${() => setStep('signup')}
    />`;
  }
  if (step === 'unknown')
    return html`<${NoAccount} ...${visit} signUp=${() => setStep('signup')} />`;
  if (step === 'ended') return html`<${LoginEnded} ...${visit} />`;
  if (step === 'reopen') return html`<${SignUp} ...${visit} isLoggedIn isLost />`;
  if (step === 'recover' && wallet.last())
    return html`<${Screen} back=""><${Removed} ...${visit} isLoggedIn /><//>`;
  if (step === 'recover') return html`<${Recover} ...${visit} hasFailed=${hasFailed} />`;
  if (step === 'signup') return html`<${SignUp} ...${visit} isLoggedIn />`;
  if (step) return html`<${TypedAtCounter} ...${visit} ...${step} />`;
  return html`<${Screen} back="" heading=${say('登录', 'Sign in')}>
    ${isBusy && Waiting()}
    ${fault}
    ${!isBusy && !wallet.account() && joinRow()}
  <//>`;
}

function RecoveryWait(visit: Visit & NonNullable<Me['recovery']>): View {
  const { fault, run } = useWork();
  const { at, disputed, wallet } = visit;
  const when =
    at && at * 1000 > wallet.now()
      ? say(`如无异议，${time(at * 1000)} 起可用`, `Ready on ${time(at * 1000)}, unless disputed`)
      : say('尚未生效，请查询最新进度', 'Not ready yet: check the status');
  return html`
    <h1 data-recovery>${say('正在找回账户', 'Your account is being recovered')}</h1>
    ${disputed
      ? point(
          'stop',
          say('有人对找回提出了异议', 'Somebody has objected to the recovery'),
          say(
            '登记机构裁定前，账户保持冻结。请携带身份证明联系运营方',
            'The account is frozen until a registrar rules. Contact the operator with proof of your identity',
          ),
        )
      : point(
          'clock',
          when,
          say(
            '为防止冒领，旧手机会收到提醒，并可提出异议。是否有异议，须登录查询',
            'To prevent theft, your old phone is warned and can object. Sign in to see if it has',
          ),
        )}
    ${disputed && html`<p data-key>
      ${say('登记机构需要本机的密钥编号：', 'The registrar needs the key of this phone: ')}
      <code>${wallet.keyId}</code>
    </p>`}
    ${point(
      'metro',
      say('积分照常累计', 'You still earn points'),
      say('等待期间，这部手机不能兑换或捐赠', 'This phone cannot redeem or give until then'),
    )}
    ${point(
      'lock',
      say('请勿清除浏览器数据', "Keep this browser's data"),
      say('可以关闭页面，到时再来', 'You can close the page and come back'),
    )}
    <${AccountForCalls} ...${visit} />
    <div class="w-actions">
      <button class="quiet" onClick=${() => run(() => leaveForLogin(visit))}>
        ${say('登录查询最新进度', 'Sign in to check the status')}
      </button>
    </div>
    ${fault}
  `;
}

/** Only a login tells whether the ledger has lost the account, which the same key then opens again. */
function CheckAccount(visit: Visit & { title: string }): View {
  const { value: about } = useAbout(visit);
  const { fault, run } = useWork();
  return html`
    ${about?.logins.includes('oidc') && html`<${Row}
      lead=${disc('me')}
      data-check-account
      onClick=${() => run(() => leaveForLogin(visit))}
      title=${visit.title}
      detail=${say('验证身份，找回账户', 'Sign in to get your account back')}
    />`}
    ${fault}
  `;
}

/** A code is valid for ten minutes, and somebody may just be scanning it. */
const renewMs = 9 * 60_000;

function Pairing(visit: Visit & { restart: () => void }): View {
  const { wallet } = visit;
  const [version, setVersion] = useState(0);
  const answer = useAnswer('join', () => told(wallet.join(wallet.account())), version);
  useInterval(() => setVersion(version + 1), renewMs);
  return html`
    <h1>${say('连接这部手机', 'Connect this phone')}</h1>
    <p class="soft">
      ${say(
        '请在已登录的手机上打开「我的 → 我的设备 → 添加一部手机」，扫描此码。',
        'On a phone that is signed in, open Me → Devices → Add a phone, and scan this code.',
      )}
    </p>
    ${answer.value
      ? html`<div data-join>
          <${Code} text=${answer.value} title=${say('连接码', 'Pairing code')} />
        </div>`
      : (troubleOf(answer) ?? Waiting())}
    <${Row}
      lead=${disc('phone')}
      onClick=${visit.restart}
      title=${say('改用口令连接', 'Use a copied code instead')}
      detail=${say('在同一部手机上，或口令已过期', 'On one phone, or if your code has expired')}
    />
    <${CheckAccount}
      ...${visit}
      title=${say('这部手机之前能用？', 'Did this phone work before?')}
    />
  `;
}

/** This key has opened the account before. It has ended unless the node errs, so the holder confirms its deletion. */
function Removed(visit: Visit & { isLoggedIn?: boolean }): View {
  const { wallet, reopen, isLoggedIn } = visit;
  const { ask, asked } = useQuestion();
  const renew = (): void =>
    ask({
      title: say('重新连接？', 'Connect it again?'),
      text: plainly(titleOf(appTexts.renewing)),
      button: sayPlainly('更换密钥', 'Replace the key'),
      async act() {
        renewKey(wallet.account());
        go();
        reopen();
        return '';
      },
    });
  return html`
    <h1>${titleOf(appTexts.removed)}</h1>
    <p class="soft">${plainly(titleOf(appTexts.comingBack))}</p>
    ${isLoggedIn
      ? html`<p role="status">
          ${say(
            '您的账户仍在，请先重新连接。',
            'Your account still exists. Connect this phone first.',
          )}
        </p>`
      : html`<${CheckAccount}
          ...${visit}
          title=${say('没有做过这些操作？', 'Did you do neither?')}
        />`}
    <div class="w-actions">
      <button data-renew onClick=${renew}>${say('重新连接', 'Connect it again')}</button>
    </div>
    ${asked}
  `;
}

export function Locked(visit: Visit & Pick<Shown, 'refresh'>): View {
  const recovery = recallJson<Me['recovery']>('recovery');
  const { ask, asked } = useQuestion();
  // Asks the node alone, because the gateway limits failed logins.
  useInterval(() => visit.wallet.home().then(visit.refresh, () => null), recovery ? 30_000 : 2000);
  const answer = visit.wallet.pairingAnswer();
  const restart = (screen: string): void =>
    ask({
      title: say('重新开始？', 'Start again?'),
      text: sayPlainly(
        '本机的密钥将被删除，正在进行的找回或连接需要重新申请。',
        'This deletes the key on this phone. A recovery or pairing must then be started again.',
      ),
      button: sayPlainly('删除密钥', 'Delete the key'),
      act: async () => forgetKey(visit, screen),
    });
  return html`<${Screen}
    foot=${html`<button class="plain" onClick=${() => restart(answer ? 'join' : '')}>
      ${say('重新开始', 'Start again')}
    </button>`}
  >
    ${answer && !recovery
      ? html`<${ConfirmationCode} text=${answer} />`
      : html`<${recovery ? RecoveryWait : visit.wallet.last() ? Removed : Pairing}
          ...${visit}
          ...${recovery}
          restart=${() => restart('join')}
        />`}
    ${visit.site.isDemo &&
      !answer &&
      aside(
        say('演示重新启动过？', 'Was the demo restarted?'),
        say(
          '原账户已不存在，请选择「重新开始」。',
          'Then your account is gone. Choose “Start again”.',
        ),
      )}
    ${asked}
  <//>`;
}
