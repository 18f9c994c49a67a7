// A provider's service desk: a clerk requests the code that links a card, and ends the link of the card that it replaces.
import type { Refused } from '../../node.js';
import { Code } from '../../parts/code.js';
import { say, time } from '../../text.js';
import { type View, html, useState } from '../../view.js';
import { localTime, startOfDay } from '../../zone.js';
import { type GatewayInfo, type PendingApproval, lastAnswerMs, post } from '../api.js';
import {
  type OfficeContext,
  type RequestKind,
  Form,
  chips,
  facts,
  field,
  textOf,
} from '../parts.js';
import { NotEarning } from './earning.js';
import { sayRides } from '../wording.js';

type Task = 'change' | 'link' | 'unlink';

interface Unlinked {
  hint: string;
  wasLinked: boolean;
  untilMs: number;
  /** The case in which a manager decides. Until then the card stays linked. */
  approval?: number;
}

interface Ticket {
  ticket: string;
  expires_at: number;
}

interface Result {
  request?: PendingApproval;
  old?: Unlinked;
}

const plain = { autocomplete: 'off', maxlength: 64 };

const walletField = (): View =>
  field(
    say('钱包编号（见其钱包的绑定页）', 'Wallet number, from their page for linking'),
    'wallet',
    plain,
  );

/** A card or meter number without spaces, because people type it in the groups in which it is printed. */
function numberIn(data: FormData, name: string): string {
  const text = textOf(data, name).normalize('NFKC');
  return /^[\d ]+$/.test(text) ? text.replace(/ /g, '') : text;
}

/**
 * Rethrows a refusal with its errors about `card` or `meter` moved to the form's field `name`, so that the message
 * has that field's label.
 */
const errorAtField =
  (name: string) =>
  (error: Refused): never => {
    for (const each of (error.problem as { errors?: { pointer: string }[] }).errors ?? []) {
      each.pointer = each.pointer.replace(/^\/(card|meter)$/, `/${name}`);
    }
    throw error;
  };

/** Converts a time in the ledger's zone, such as `2026-12-20T10:42`, to Unix milliseconds. */
const msOf = (local: string): number =>
  startOfDay(local.slice(0, 10)) + Date.parse(`1970-01-01T${local.slice(11)}Z`);

// Ends the link of the card in the field `name`. Its rides up to `untilMs` still count. 0 withdraws the consent.
async function unlink(data: FormData, name: string, untilMs: number): Promise<Unlinked> {
  const number = numberIn(data, name);
  const { ended = [], approval } = await post<{ ended?: string[]; approval?: number }>(
    'v1/links/end',
    {
      [textOf(data, 'kind')]: number,
      ...(untilMs ? { until: Math.floor(untilMs / 1000) } : { withdraw: true }),
    },
  ).catch(errorAtField(name));
  return { hint: number.slice(-4), wasLinked: ended.length > 0, untilMs, approval };
}

// The request comes first, so that a refused new card leaves the old one linked.
async function issue(data: FormData): Promise<Result> {
  const kind = textOf(data, 'kind');
  const [number, old] = [numberIn(data, 'number'), numberIn(data, 'old')];
  if (number === old) {
    throw new Error(say('新旧号码相同。', 'The old and the new number are the same.'));
  }
  const request = await post<PendingApproval>('v1/link-tickets', {
    [kind]: number,
    wallet: numberIn(data, 'wallet'),
    first_day: textOf(data, 'first_day') || null,
    ...(data.has('any_shape') && { any_shape: true }),
  }).catch(errorAtField('number'));
  if (!old) return { request };
  const nowMs = lastAnswerMs();
  const lost = textOf(data, 'until');
  const untilMs = lost ? Math.min(msOf(lost), nowMs) : nowMs;
  return { request, old: await unlink(data, 'old', untilMs) };
}

const approvalNote = (text: string, approval: number): View => html`<p class="note">
  ${text} <a href="#/cases/request/${approval}">${say('工单', 'case')} ${approval}</a>
</p>`;

function withdrawalNote({ hint, wasLinked, approval }: Unlinked): View {
  if (approval) {
    const text = say(
      '尚未撤回：未报送的记录会随之删除，需主管复核：',
      'Not withdrawn yet. Any unsent records would be deleted, so a manager must approve:',
    );
    return approvalNote(text, approval);
  }
  return html`<p>
    ${say(
      `尾号 ${hint} 的记录不再报送。`,
      `No more records of the number ending ${hint} are sent. `,
    )}
    ${!wasLinked &&
      say(
        '该号码当前没有绑定，请核对是否输错。',
        'It had no live link, so check that you typed it correctly.',
      )}
  </p>`;
}

function oldCardNote({ hint, wasLinked, untilMs, approval }: Unlinked): View {
  if (approval) {
    const text = sayRides(
      `旧卡（尾号 ${hint}）尚未解绑：${time(untilMs)} 之后的出行将被删除，需主管复核：`,
      `The old card, ending ${hint}, is still linked. Any rides after ${time(untilMs)} would be deleted, so a manager must approve:`,
    );
    return approvalNote(text, approval);
  }
  return wasLinked
    ? html`<p>
        ${sayRides(
          `旧卡（尾号 ${hint}）已解绑。${time(untilMs)} 之前的出行照常计分，数据晚到也不影响；已有积分不变。`,
          `The old card, ending ${hint}, is unlinked. Its rides up to ${time(untilMs)} still count, even if their data comes later. Earlier points stay.`,
        )}
      </p>`
    : html`<p class="note">
        ${say(
          `旧卡（尾号 ${hint}）当前没有绑定，未作改动。如果号码输错了，请重新办理，否则真正的旧卡仍会计分。`,
          `The old card, ending ${hint}, had no link, so nothing was ended. If you mistyped it, start again; otherwise the real one stays linked.`,
        )}
      </p>`;
}

const requestNote = ({ approval }: PendingApproval): View =>
  approvalNote(
    say(
      '绑卡须经主管复核。请主管当着持卡人的面批准，批准后主管会看到绑定码：',
      'A manager must approve the link while the holder is present, and then sees the code:',
    ),
    approval,
  );

function ticketView({ ticket, expires_at }: Ticket, context: OfficeContext): View {
  const page = (context.about as GatewayInfo & { wallet_page?: string }).wallet_page;
  const text = page ? `${page}#/wallet/link?ticket=${ticket}` : ticket;
  const until = localTime(expires_at * 1000).slice(11, 16);
  return html`<div class="panel">
    <h2>${say('请用户扫码', 'Have the holder scan this')}</h2>
    <${Code} text=${text} title=${say('绑定码', 'Linking code')} />
    <p>
      ${say(
        `用户在钱包的绑定页选择「扫描或输入绑定码」，确认授权后才算绑定。仅限申请时填写的钱包使用一次，${until} 前有效；过期后请用「绑定新卡」重新申请。`,
        `In their wallet they choose “Scan or enter a linking code”, and agree; only then is it linked. It works once, only in the wallet of the request, until ${until}. After that, request another with “Link a card”.`,
      )}
    </p>
    <label class="field">
      <span>
        ${page
          ? say('也可把这个链接发给用户本人', 'Or send this link, to the holder only')
          : say('也可把绑定码发给用户本人', 'Or send this code, to the holder only')}
      </span>
      <input
        readonly
        value=${text}
        onFocus=${(event: Event) => (event.target as HTMLInputElement).select()}
      />
    </label>
    ${!page && html`<p class="soft">
      ${say(
        '如需可直接点开的链接，请运维人员在 [office] 中设置 wallet_page。',
        'For a link that opens the wallet, ask your IT staff to set wallet_page under [office].',
      )}
    </p>`}
  </div>`;
}

const linkingView = (card: {
  hint: string;
  ended: number | null;
  first_day: string | null;
}): View => html`
  ${facts([
    [say('尾号', 'Number ending in'), card.hint],
    [say('本单位解绑时间', 'Unlinked by us'), card.ended ? time(card.ended * 1000) : '–'],
    [say('从哪天起计分', 'Counts from'), card.first_day ?? say('绑定时', 'The moment of linking')],
  ])}
  <p class="note">
    ${sayRides(
      '该钱包将能看到这张卡的出行并获得积分。请当面核实持卡人身份，照其卡面和手机输入号码，不要听同事转述。申请一小时后失效。',
      "That wallet will see the card's rides, and get their points. Identify the holder, and type the numbers from their card and phone, never from a colleague. The request lasts an hour.",
    )}
  </p>
`;

const unlinkingView = (card: { hint: string; until: number }): View =>
  facts([
    [say('尾号', 'Number ending in'), card.hint],
    [
      sayRides('计分截至', 'Rides count until'),
      card.until ? time(card.until * 1000) : say('已撤回授权', 'Consent withdrawn'),
    ],
    [sayRides('此后未报送的出行', 'Later unsent rides'), say('全部删除', 'Deleted')],
  ]);

const linkingRequest = (title: string): RequestKind => ({
  title,
  preview: linkingView,
  confirmation: {
    fields: html`
      ${field(say('持卡人出示的完整卡号', 'Whole number on their card'), 'card', plain)}
      ${walletField()}
    `,
    read: (data) => ({ card: numberIn(data, 'card'), wallet: numberIn(data, 'wallet') }),
  },
  result: ticketView,
});

export const cardRequests = (): Record<string, RequestKind> => ({
  card_linking: linkingRequest(say('绑卡', 'Link a card')),
  card_relinking: linkingRequest(say('重新绑卡', 'Link a card again')),
  card_unlinking: {
    title: sayRides('解绑并删除出行', 'Unlink a card and delete rides'),
    preview: unlinkingView,
  },
});

function cardFields(task: Task): View {
  const isChange = task === 'change';
  const today = localTime(Date.now()).slice(0, 10);
  return html`
    <label class="field">
      <span>${say('类型', 'Kind')}</span>
      <select name="kind">
        <option value="card">${say('卡', 'Card')}</option>
        <option value="meter">${say('表具（如电表）', 'Meter')}</option>
      </select>
    </label>
    ${isChange && field(say('旧卡号', 'Old number'), 'old', plain)}
    ${isChange &&
      field(say('丢失时间（未丢失则不填）', 'Lost at (leave empty if it was not lost)'), 'until', {
        type: 'datetime-local',
        required: false,
      })}
    ${field(isChange ? say('新卡号', 'New number') : say('卡号', 'Number'), 'number', plain)}
    ${task !== 'unlink' && walletField()}
    ${task === 'unlink' && html`<label class="check">
      <input type="checkbox" name="withdraws" />
      ${say(
        '用户撤回授权：此前未报送的记录也不再报送',
        'The holder withdraws consent: send no earlier records either',
      )}
    </label>`}
    ${task !== 'unlink' &&
      field(
        say(
          '从哪天起计分（不填则从绑定时起）',
          'Counts from (leave empty for the moment of linking)',
        ),
        'first_day',
        { type: 'date', required: false, defaultValue: isChange ? today : '' },
      )}
  `;
}

export function Cards(): View {
  const [task, setTask] = useState<Task>('change');
  const [result, setResult] = useState<Result | null>(null);
  const [isUnusual, setUnusual] = useState(false);
  const offerOverride = (error: Refused): never => {
    if (error.problem?.code === 'card_shape') setUnusual(true);
    throw error;
  };
  const tasks: [Task, string][] = [
    ['change', say('换卡', 'Change a card')],
    ['link', say('绑定新卡', 'Link a card')],
    ['unlink', say('解绑', 'Unlink a card')],
  ];
  const choose = (chosen: Task): void => {
    setTask(chosen);
    setUnusual(false);
    setResult(null);
  };
  const buttons = {
    change: say('解绑旧卡，申请绑定码', 'Unlink the old card and request a code'),
    link: say('申请绑定码', 'Request a code'),
    unlink: say('确认解绑', 'End its link'),
  };
  return html`<div class="cards">
    <h1>${say('绑卡与换卡', 'Link or change a card')}</h1>
    <p class="soft">
      ${sayRides(
        '请先核实持卡人身份：所填钱包将能看到这张卡的出行并获得积分。',
        "Identify the holder first: the wallet that you enter sees the card's rides, and gets their points.",
      )}
    </p>
    <${NotEarning} />
    ${chips(tasks, task, choose)}
    ${result
      ? html`
          <div role="status">
            ${result.old && (result.old.untilMs ? oldCardNote : withdrawalNote)(result.old)}
            ${result.request && requestNote(result.request)}
          </div>
          <button onClick=${() => choose(task)}>${say('办理下一位', 'Next person')}</button>
        `
      : html`<${Form}
          key=${task}
          button=${buttons[task]}
          act=${async (data: FormData) =>
            setResult(
              task === 'unlink'
                ? { old: await unlink(data, 'number', data.has('withdraws') ? 0 : Date.now()) }
                : await issue(data).catch(offerOverride),
            )}
        >
          ${cardFields(task)}
          ${isUnusual && html`<label class="check">
            <input type="checkbox" name="any_shape" />
            ${say(
              '已核对大小写和开头的 0：这是新卡种，仍要绑定',
              'I checked capitals and leading zeros: link this new kind of card',
            )}
          </label>`}
        <//>`}
  </div>`;
}
