// The sheet on which a holder deletes their activity data (docs/rules.md, account.erase).
import type { AccountView } from '../../../js/src/contract.js';
import type { Consequences, Effect } from '../../../js/src/service.js';
import type { IconName } from '../parts/icons.js';
import { Problems, Waiting } from '../parts/marks.js';
import { fieldsOf, told, useWork } from '../parts/work.js';
import { day, say, time, titleOf } from '../text.js';
import { type View, html, useAnswer, useEffect, useState } from '../view.js';
import { dayMs } from '../zone.js';
import { plainly } from './elder.js';
import { Sheet, point } from './layout.js';
import { serviceOf } from './service.js';
import type { Shown } from './session.js';

type Erasing = Shown & { close: () => void };

/** For so long, nodes can have old blocks with what was erased. */
const blocksStayMs = 7 * dayMs;
const lookAgainMs = 1000;

const effectIcons: Record<Effect['kind'], IconName> = {
  points: 'gift',
  credits: 'heart',
  deleted: 'bin',
  kept: 'lock',
  when: 'clock',
};

export const effectList = (effects: Effect[]): View => html`
  ${effects.map(({ kind, title, text }) =>
    point(effectIcons[kind], titleOf(title), plainly(titleOf(text))),
  )}
`;

export const saveFirst = ({ overview: { home } }: Shown): View => html`<small>
  ${say(
    '删除后无法恢复。证书和券码请先保存。',
    'This cannot be undone. Save your certificates and voucher codes first. ',
  )}
  ${home.holds.length > 0 &&
    say(
      '如有券码尚未收到，请收到后再删除。',
      'If you are waiting for a voucher code, delete after it has arrived.',
    )}
</small>`;

/** What became of the newest request. */
function Newest({
  erasure,
  now,
  keptOrders,
}: Pick<Consequences, 'keptOrders'> & {
  erasure: NonNullable<AccountView['erasure']>;
  now: number;
}): View {
  const { asked_at: asked, texts, rest } = erasure;
  if (!texts) return html`<p class="w-aside" role="status">${say('正在删除…', 'Deleting…')}</p>`;
  const end = asked + blocksStayMs;
  return html`<div class="w-aside" role="status" data-erased>
    <p>
      <b>
        ${say(
          `${time(asked)} 之前的行为数据已删除。`,
          `Your activity before ${time(asked)} is deleted.`,
        )}
      </b>
    </p>
    <p>
      ${end > now &&
        say(
          `节点上的最后副本最迟在${day(end)}删除。`,
          `The last copies on the nodes go by ${day(end)}. `,
        )}
      ${rest &&
        say(
          `更正和上限计数所需的数据，最迟在${day(rest)}删除。`,
          `What corrections and caps still need goes by ${day(rest)}.`,
        )}
    </p>
    ${keptOrders && html`<p>${titleOf(keptOrders)}</p>`}
  </div>`;
}

function Form(shown: Erasing & Consequences): View {
  const { wallet, app, gateway, overview, refresh, close } = shown;
  const { isBusy, fault, run } = useWork();
  const links = overview.me?.links.filter(({ ended }) => !ended) ?? [];
  const [version, setVersion] = useState(0); // 0 until something is erased here
  const lookAgain = (): void => setVersion((now) => now + 1);
  const read = async () => ({ newest: await told(wallet.erasure()) });
  const { value, problem } = useAnswer('wallet erasure', read, version);
  useEffect(() => {
    if (!version || !value?.newest) return undefined;
    if (value.newest.texts) {
      refresh();
      return undefined;
    }
    const timer = setTimeout(lookAgain, lookAgainMs);
    return () => clearTimeout(timer);
  }, [value]);
  const erase = (event: SubmitEvent): void => {
    const ending = fieldsOf(event)('unlink') ? links : [];
    run(async () => {
      for (const { id } of ending) await gateway?.unlink(id);
      await app.erase();
      lookAgain();
    });
  };
  const progress = html`
    ${problem && html`<${Problems} problem=${problem} />`}
    ${value?.newest && html`<${Newest}
      erasure=${value.newest}
      now=${wallet.now()}
      keptOrders=${shown.keptOrders}
    />`}
  `;
  if (version)
    return html`
      ${progress}
      <div class="w-actions"><button onClick=${close}>${say('完成', 'Done')}</button></div>
    `;
  return html`<form onSubmit=${erase}>
    ${saveFirst(shown)}
    ${effectList(shown.effects)}
    ${progress}
    ${links.length > 0 && html`<p>
      ${say(
        '尚未到账的记录可能不再获得积分。',
        'Records that are not yet credited may earn no points.',
      )}
    </p>`}
    ${links.length > 0 && html`<label class="check">
      <input type="checkbox" name="unlink" />
      ${say(
        '同时解除全部绑定，不再同步新记录',
        'Also unlink everything, so that nothing new is sent',
      )}
    </label>`}
    ${fault}
    <div class="w-actions">
      <button class="w-danger" data-erase-now disabled=${isBusy}>
        ${say('永久删除', 'Delete for good')}
      </button>
      <button type="button" class="quiet" disabled=${isBusy} onClick=${close}>
        ${say('暂不删除', 'Keep my data')}
      </button>
    </div>
  </form>`;
}

function Content(shown: Erasing): View {
  const { value, problem } = useAnswer('erasure effects', () =>
    told(serviceOf(shown).explainErasure()),
  );
  if (problem) return html`<${Problems} problem=${problem} />`;
  if (!value) return Waiting();
  if (value.obstacle) return html`<p data-cannot-erase>${plainly(titleOf(value.obstacle))}</p>`;
  return html`<${Form} ...${shown} ...${value} />`;
}

export const Erase = (shown: Erasing): View => html`<${Sheet}
  title=${say('删除我的行为数据', 'Delete my activity data')}
  close=${shown.close}
>
  <${Content} ...${shown} />
<//>`;
