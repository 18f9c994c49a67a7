// Closing the account (注销账号): its consequences, the waiting period, and the screen of a closed account.
import { appTexts } from '../../../js/src/service.js';
import { Waiting, troubleOf } from '../parts/marks.js';
import { useQuestion } from '../parts/question.js';
import { told, useWork } from '../parts/work.js';
import { say, time, titleOf } from '../text.js';
import { type View, html, useAnswer } from '../view.js';
import { LeaveApp, forgetKey } from './apps.js';
import { plainly, sayPlainly } from './elder.js';
import { effectList, saveFirst } from './erase.js';
import { Screen, go } from './layout.js';
import { serviceOf } from './service.js';
import type { Shown, Visit } from './session.js';

function Pending(visit: Visit & { closesAt: number }): View {
  const { closesAt } = visit;
  const { ask, asked } = useQuestion();
  const change = (): void =>
    ask({
      title: say('改用其他账户？', 'Use another account?'),
      text: plainly(titleOf(appTexts.afterClosure)),
      button: sayPlainly('删除密钥', 'Delete the key'),
      act: async () => forgetKey(visit, 'join'),
    });
  return html`
    <h2>${say('注销申请已提交', 'Your account is being closed')}</h2>
    <p>
      ${say(
        `账号将于 ${time(closesAt)} 注销，您无需再操作。`,
        `It closes on ${time(closesAt)}. You need not do anything more.`,
      )}
    </p>
    <button class="plain" onClick=${change}>${say('改用其他账户', 'Use another account')}</button>
    ${asked}
  `;
}

export function Closure(shown: Shown): View {
  const { app, overview, version, refresh } = shown;
  const { closesAt, isClosureUnfinished } = overview;
  const answer = useAnswer('closure', () => told(serviceOf(shown).explainClosure()), version);
  const { isBusy, fault, run } = useWork();
  const submit = (event: SubmitEvent): void => {
    event.preventDefault();
    run(() => app.closeAccount().finally(refresh));
  };
  async function stay(): Promise<void> {
    await app.keepAccount();
    refresh();
    go('me');
  }
  function question(): View {
    if (!answer.value) return troubleOf(answer) || Waiting();
    const { obstacle, effects } = answer.value;
    if (obstacle) return html`<p class="w-aside">${plainly(titleOf(obstacle))}</p>`;
    return html`<form onSubmit=${submit}>
      ${isClosureUnfinished && !isBusy && html`<p class="w-aside" role="status">
        ${say('注销尚未完成，请再次确认。', 'The closure is unfinished. Please confirm again.')}
      </p>`}
      ${saveFirst(shown)}
      ${effectList(effects)}
      <label class="check">
        <input type="checkbox" required />
        ${say(
          '我已了解，积分和数据无法恢复',
          'I understand that my points and data cannot be restored',
        )}
      </label>
      <div class="w-actions">
        <button class="w-danger" disabled=${isBusy}>
          ${isBusy
            ? say('正在处理，请勿关闭本页…', 'Working. Keep this page open…')
            : say('确认注销', 'Close for good')}
        </button>
      </div>
    </form>`;
  }
  return html`<${Screen} back="me" heading=${say('注销账号', 'Close my account')}>
    ${!closesAt && answer.value?.isShared && html`<div class="w-aside">
      <${LeaveApp} ...${shown} />
    </div>`}
    ${closesAt ? html`<${Pending} ...${shown} closesAt=${closesAt} />` : question()}
    ${fault}
    <div class="w-actions">
      <button class="quiet" disabled=${isBusy} onClick=${() => run(stay)}>
        ${closesAt ? say('撤销注销', 'Cancel the closure') : say('暂不注销', 'Keep my account')}
      </button>
    </div>
  <//>`;
}

export function Closed(visit: Visit): View {
  return html`<${Screen}>
    <h1>${say('账号已注销', 'Your account is closed')}</h1>
    <p>${sayPlainly('本机的密钥已失效。', 'The key on this phone no longer works.')}</p>
    <div class="w-actions">
      <button onClick=${() => forgetKey(visit)}>
        ${say('清除本机数据', "Clear this phone's data")}
      </button>
    </div>
  <//>`;
}
