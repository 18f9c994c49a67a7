// The sheet on which a holder deletes their activity data (docs/rules.md, account.erase).
import type { AccountView, Ledger, Scheme } from '../../../js/src/contract.js';
import { Problems, Waiting } from '../parts/marks.js';
import { fieldsOf, told, useWork } from '../parts/work.js';
import { day, say, time } from '../text.js';
import { type View, html, useAnswer, useAll, useEffect, useJson, useState } from '../view.js';
import { dayMs } from '../zone.js';
import { Sheet, point } from './layout.js';
import type { Shown } from './session.js';

type Erasing = Shown & { close: () => void };

const knownSinceRules = 3;
/** For so long, nodes can have old blocks with what was erased. */
const blocksStayMs = 7 * dayMs;
const lookAgainMs = 1000;

/** What an erasure does, for somebody who has not decided yet. */
function Effects({ overview: { me, home } }: Shown): View {
  const schemes = useAll<Scheme>('v1/schemes').value ?? [];
  const days = Math.max(0, ...schemes.map((each) => each.correction_days));
  const period = days
    ? say(`（目前为核证后 ${days} 天）`, `, at present ${days} days after verification`)
    : '';
  const total = me
    ? say(
        '减排数据中，运营方只保留一个数：累计减排。',
        'Of your savings, the operator keeps one number: your total. ',
      )
    : say('累计减排将重新计算。', 'Your total starts again. ');
  return html`
    <small>
      ${say(
        '删除后无法恢复。证书和券码请先保存。',
        'This cannot be undone. Save your certificates and voucher codes first. ',
      )}
      ${home.holds.length > 0 &&
        say(
          '如有券码尚未收到，请收到后再删除。',
          'If you are waiting for a voucher code, delete after it has arrived.',
        )}
    </small>
    ${point(
      'bin',
      say('将删除', 'Deleted'),
      say(
        '出行和用电记录、明细、已完成的订单。小街会从头再建。',
        'Trips and power use, your activity list and finished orders. Your street starts again. ',
      ) + (me?.groups.length ? say('您也会退出所有小组。', 'You leave all groups.') : ''),
    )}
    ${point(
      'lock',
      say('会保留', 'Kept'),
      say('积分、可捐减排量、待领取的礼品。', 'Points, savings to give and rewards to collect. ') +
        total +
        say(
          `账本保留每条记录的账户编号和克数至更正期满${period}，此后只留克数。`,
          `Each record keeps your account number and its grams until corrections close${period}. Then only the grams stay.`,
        ),
    )}
    ${point(
      'clock',
      say('何时生效', 'When'),
      say('本机立即删除，各单位 7 天内删除。', 'Here at once, everywhere within 7 days. ') +
        (home.waiting?.length
          ? say('待核证的行程，核证后删除。', 'Waiting trips go after verification.')
          : ''),
    )}
  `;
}

/** What became of the newest request. */
function Newest({
  erasure,
  now,
}: {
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
          `每批给了您多少克，更正时还需要，${day(rest)}删除。`,
          `How many grams each batch gave you is still needed for corrections, and goes on ${day(rest)}.`,
        )}
    </p>
  </div>`;
}

function Form(shown: Erasing): View {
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
    ${value?.newest && html`<${Newest} erasure=${value.newest} now=${wallet.now()} />`}
  `;
  if (version)
    return html`
      ${progress}
      <div class="w-actions"><button onClick=${close}>${say('完成', 'Done')}</button></div>
    `;
  return html`<form onSubmit=${erase}>
    <${Effects} ...${shown} />
    ${progress}
    ${links.length > 0 && html`<p>
      ${say(
        '尚未到账的出行可能不再获得积分。',
        'Rides that are not yet credited may earn no points.',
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
  const { value: ledger, problem } = useJson<Ledger>('v1/ledger');
  if (problem) return html`<${Problems} problem=${problem} />`;
  if (!ledger) return Waiting();
  if (ledger.rules >= knownSinceRules) return html`<${Form} ...${shown} />`;
  return html`<p data-cannot-erase>
    ${say(
      `当前账本（规则 ${ledger.rules}）暂不支持删除，需由成员单位升级到规则 ${knownSinceRules}。`,
      `This ledger cannot delete data under rules ${ledger.rules}. Its members must first upgrade it to rules ${knownSinceRules}.`,
    )}
  </p>`;
}

export const Erase = (shown: Erasing): View => html`<${Sheet}
  title=${say('删除我的行为数据', 'Delete my activity data')}
  close=${shown.close}
>
  <${Content} ...${shown} />
<//>`;
