// What the holder has to know first: the account is frozen or suspended, or somebody changes its keys or its login.
import { suspensionOf, suspensionText } from '../../../js/src/app/suspension.js';
import type { Home } from '../../../js/src/contract.js';
import type { Gateway, Me, Suspension } from '../../../js/src/gateway.js';
import { useQuestion } from '../parts/question.js';
import { told } from '../parts/work.js';
import { to } from '../route.js';
import { day, say, time, titleOf } from '../text.js';
import { type View, html, useAnswer, useState } from '../view.js';
import type { Shown } from './session.js';

type Warning = Home['warnings'][0];

const canStop = ({ kind }: Warning): boolean => /^(removal|recovery|closing)$/.test(kind);

function howItEnds(warning: Warning): string {
  const { kind, until } = warning;
  if (until && canStop(warning))
    return say(`${time(until)} 生效。`, `It takes effect on ${time(until)}.`);
  if (kind === 'disputed')
    return say('裁定前，账户保持冻结。', 'Until then, the account is frozen.');
  if (kind !== 'frozen') return '';
  return say(
    '找回账户或经钱包运营方核实后，才会解冻。',
    'It lasts until the account is recovered, or the operator of the wallet lifts it.',
  );
}

export function SuspensionWarning({
  gateway,
  reason,
  until,
  children,
}: Suspension & { gateway?: Gateway; children?: View }): View {
  const hotline = useAnswer('about', async () => gateway && told(gateway.about())).value?.hotline;
  const { title, text } = suspensionText(reason, day(until * 1000));
  return html`<div class="alarm" role="alert" data-warning="suspended">
    <strong>${titleOf(title)}</strong>
    <p>${titleOf(text)}</p>
    ${hotline && html`<p>
      <a href="tel:${hotline}">${say(`拨打 ${hotline}`, `Call ${hotline}`)}</a>
    </p>`}
    ${children}
  </div>`;
}

export function RebindingWarning({
  gateway,
  me,
  done,
}: {
  gateway: Gateway | undefined;
  me: Me | null | undefined;
  done: () => void;
}): View {
  const { ask, asked } = useQuestion();
  const [isCancelled, setCancelled] = useState(false);
  const cancel = (): void =>
    ask({
      title: say('取消换绑？', 'Cancel the change of login?'),
      text: say(
        '账户将保留现在的登录方式，运营方核实后会为您解冻。如果是您本人申请的，请不要取消。',
        'The account keeps its login, and the operator ends the freeze after a check. Do not cancel if you asked for this yourself.',
      ),
      button: say('不是我，取消换绑', 'It was not me: cancel it'),
      act: async () => {
        if (gateway) setCancelled((await told(gateway.cancelRebinding())).cancelled);
        done();
        return '';
      },
    });
  if (isCancelled && !me?.rebinds_at) {
    return html`<p class="w-aside" role="status">
      ${say(
        '已取消换绑，并已通知运营方为您解冻。',
        'The change is cancelled. The operator was asked to end the freeze.',
      )}
    </p>`;
  }
  if (!me?.rebinds_at) return null;
  const at = time(me.rebinds_at * 1000);
  return html`<div class="alarm" role="alert" data-warning="rebinding">
    <strong>${say('有人申请换绑您的账户', 'Another login has asked for your account')}</strong>
    <p>
      ${say(
        `对方验证了您的手机号。如不取消，账户将于 ${at} 转给对方的登录账号。`,
        `It has proved your phone number, and gets the account on ${at} unless you cancel.`,
      )}
    </p>
    <button onClick=${cancel}>${say('取消换绑', 'Cancel the change')}</button>
    ${asked}
  </div>`;
}

export function Warnings({ wallet, gateway, overview: { home, me, state }, refresh }: Shown): View {
  const { ask, asked } = useQuestion();
  const stop = (): void =>
    ask({
      title: say('阻止这次变更？', 'Stop this change?'),
      text:
        state === 'closing'
          ? say(
              '账户将保留。已作废的积分、已注销的减排量和已删除的数据不会恢复。',
              'The account stays open. Forfeited points, retired grams and deleted data do not come back.',
            )
          : say(
              '如果是您自己换手机，或者被移除的手机已丢失、被盗，请不要阻止。阻止找回后，账户会冻结，直至登记机构裁定。',
              'Do not stop it if you are changing phones yourself, or if the phone that is removed was lost or stolen. ' +
                'Stopping a recovery freezes the account until a registrar rules.',
            ),
      button: say('不是我，阻止', 'It was not me: stop it'),
      act: async () => {
        await told(wallet.object());
        refresh();
        return '';
      },
    });
  // A suspension and a dispute say themselves how their freeze ends.
  const isExplained = state === 'suspended' || state === 'disputed';
  const warnings = home.warnings.filter(({ kind }) => kind !== 'frozen' || !isExplained);
  return html`<div>
    ${state === 'suspended' && html`<${SuspensionWarning}
      gateway=${gateway}
      ...${suspensionOf(home, me)}
    >
      <p><a href=${to('wallet', 'help')}>${say('帮助与反馈', 'Help')}</a></p>
    <//>`}
    <${RebindingWarning} gateway=${gateway} me=${me} done=${refresh} />
    ${warnings.map(
      (warning) => html`<div class="alarm" role="alert" data-warning=${warning.kind}>
        <strong>${titleOf(warning.text)}</strong>
        <p>${howItEnds(warning)}</p>
        ${warning.kind === 'disputed' && html`<p>
          ${say(
            '如果账户是您的，请向登记机构出示身份证明和本机的密钥编号：',
            'If the account is yours, show the registrar your ID and the key of this phone: ',
          )}
          <code>${wallet.keyId}</code>
        </p>`}
        ${canStop(warning) && html`<button
          class=${warning.kind === 'removal' ? 'quiet' : ''}
          onClick=${stop}
        >
          ${say('阻止', 'Stop it')}
        </button>`}
      </div>`,
    )}
    ${asked}
  </div>`;
}
