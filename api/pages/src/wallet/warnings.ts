// What the holder has to know first: the account is frozen, or somebody changes its keys.
import type { Home } from '../../../js/src/contract.js';
import type { Wallet } from '../../../js/src/wallet.js';
import { useQuestion } from '../parts/question.js';
import { day, say, time, titleOf } from '../text.js';
import { type View, html } from '../view.js';
import { told } from './work.js';

type Warning = Home['warnings'][0];

const canStop = ({ kind }: Warning): boolean => /^(removal|recovery|closing)$/.test(kind);

function untilWhen(warning: Warning): string {
  const { kind, until } = warning;
  if (!until) return '';
  if (canStop(warning)) return say(`${time(until)} 生效。`, `It takes effect on ${time(until)}.`);
  return kind === 'frozen'
    ? say(
        `最晚 ${day(until)} 自动解冻。如需提前解冻，请联系钱包运营方。`,
        `It ends on ${day(until)} at the latest. The operator of the wallet can end it sooner.`,
      )
    : say(`最晚 ${day(until)} 有结果。`, `It is decided by ${day(until)}.`);
}

export function Warnings({
  wallet,
  home,
  done,
}: {
  wallet: Wallet;
  home: Home;
  done: () => void;
}): View {
  const { ask, asked } = useQuestion();
  const stop = (): void =>
    ask({
      title: say('阻止这次变更？', 'Stop this change?'),
      text: say(
        '如果是您自己换手机，或者被移除的手机已丢失、被盗，请不要阻止。',
        'Do not stop it if you are changing phones yourself, or if the phone that is removed was lost or stolen.',
      ),
      button: say('不是我，阻止', 'It was not me: stop it'),
      act: async () => {
        await told(wallet.object());
        done();
        return '';
      },
    });
  return html`<div>
    ${home.warnings.map(
      (warning) => html`<div class="alarm" role="alert" data-warning=${warning.kind}>
        <strong>${titleOf(warning.text)}</strong>
        <p>${untilWhen(warning)}</p>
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
