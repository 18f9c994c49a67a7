// The keys with which a shop sells. Its owner adds tills and ends them, also one that was stolen.
import type { KeyAdd, Member, MemberKey, Sale } from '../../../js/src/contract.js';
import { Camera } from '../parts/camera.js';
import { client, read } from '../parts/client.js';
import { Code, readPhoto } from '../parts/code.js';
import { Problems, Waiting } from '../parts/marks.js';
import { save } from '../parts/tables.js';
import { fieldsOf, useWork } from '../parts/work.js';
import { count, day, say, short, time } from '../text.js';
import { type View, html, useAnswer, useLast, useState } from '../view.js';
import { dayMs, localTime } from '../zone.js';
import { type Act, Sign } from './act.js';
import { joinAddress, readRequest } from './join.js';
import { SaleLine } from './sales.js';
import { type Till, numberOf, readList } from './till.js';
import { WholeNumber } from './whole_number.js';
import { tillText } from './words.js';

interface Managing {
  till: Till;
  done: () => void;
}

interface Row extends Managing {
  member: Member;
  row: MemberKey;
}

function nameOfKey(row: MemberKey, member: Member): string {
  const number = numberOf(row.keyid, member);
  if (number) return tillText(number);
  if (row.purposes.includes('command') || row.purposes.includes('governor'))
    return say('店主', 'owner');
  if (row.types) return say('服务密钥', 'service key');
  return say('只读密钥', 'read-only key');
}

const salesMax = 100;
const monthMs = 30 * dayMs;

/** What it has sold lately: for a till that was stolen. */
function Sold({ till, row }: { till: Till; row: MemberKey }): View {
  const [from, to] = [client.now() - monthMs, client.now()].map((ms) => localTime(ms).slice(0, 10));
  const { value, problem } = useAnswer(`sold by ${row.keyid}`, () =>
    readList<Sale>(
      till,
      `/v1/sales?merchant=${till.shop}&from=${from}&to=${to}&key=${row.keyid}`,
      salesMax + 1,
    ),
  );
  if (problem) return html`<${Problems} problem=${problem} />`;
  if (!value) return Waiting();
  if (!value.length)
    return html`<p class="soft">${say('近 30 天无流水。', 'No sales in the last 30 days.')}</p>`;
  return html`<ul class="rows">
    ${value.slice(0, salesMax).map((sale) => html`<${SaleLine} till=${till} sale=${sale} />`)}
    ${value.length > salesMax && html`<li class="soft">
      ${say(
        `仅显示 ${salesMax} 笔，其余请导出流水查看。`,
        `Only ${salesMax} sales are shown. Export the sales to see all.`,
      )}
    </li>`}
  </ul>`;
}

function ending(row: MemberKey, name: string, reason: string): Act {
  return {
    type: 'key.revoke',
    body: { key: row.keyid, reason },
    says: [
      say(`${name}立即停用。`, `Deactivate ${name} now.`),
      say(
        '已核销的订单不受影响。停用后不可恢复，需重新添加。',
        'Its past sales remain valid. This cannot be undone.',
      ),
    ],
  };
}

function KeyRow({ till, member, row, done }: Row): View {
  const [act, setAct] = useState<Act | null>(null);
  const [isOpen, setOpen] = useState(false);
  const [isEnding, setEnding] = useState(false);
  const { from, until, refund_limit: limit } = row;
  const name = nameOfKey(row, member);
  const isLimited = !row.purposes.includes('command') && !row.purposes.includes('governor');
  const hasEnded = until !== null && until <= client.now();
  // Revoking an operator's gateway key cancels citizens' recoveries, which `tanji key revoke` checks.
  const beginsRecoveries = row.types?.includes('account.recover') ?? false;
  const mayEnd = isLimited && !beginsRecoveries && !hasEnded && !act && till.managesTills;
  const end = (event: SubmitEvent): void => setAct(ending(row, name, fieldsOf(event)('reason')));
  return html`<li data-key=${row.keyid} class=${hasEnded ? 'ended' : ''}>
    <span>
      <b>${name}</b>
      ${row.keyid === till.key ? ` · ${say('本机', 'this device')}` : ''}
      <small>
        ${hasEnded
          ? say(`${time(until)} 停用`, `deactivated ${time(until)}`)
          : from && say(`${day(from)} 起`, `since ${day(from)}`)}
        ${limit &&
          say(
            ` · 每日退款限额 ${count(limit)} 积分`,
            ` · refunds up to ${count(limit)} points a day`,
          )}
        ${' · '}
        <code>${short(row.keyid)}</code>
      </small>
    </span>
    ${row.purposes.includes('till') && html`<button
      aria-expanded=${isOpen}
      onClick=${() => setOpen(!isOpen)}
    >
      ${say('查看流水', 'View sales')}
    </button>`}
    ${isOpen && html`<div class="change"><${Sold} till=${till} row=${row} /></div>`}
    ${mayEnd && !isEnding && html`<button data-ask-end onClick=${() => setEnding(true)}>
      ${say('停用…', 'Deactivate…')}
    </button>`}
    ${mayEnd && isEnding && html`<form class="line" onSubmit=${end}>
      <label for="reason-${row.keyid}">${say('停用原因', 'Why deactivate it?')}</label>
      <select id="reason-${row.keyid}" name="reason">
        <option value="not used any more">${say('不再使用', 'not used any more')}</option>
        <option value="stolen or lost">${say('丢失或被盗', 'stolen or lost')}</option>
      </select>
      <button data-end>${say('停用', 'Deactivate')}</button>
      <button type="button" class="plain" onClick=${() => setEnding(false)}>
        ${say('取消', 'Cancel')}
      </button>
    </form>`}
    ${act && html`<${Sign}
      till=${till}
      act=${act}
      back=${() => setAct(null)}
      done=${() => {
        setAct(null);
        done();
      }}
    />`}
  </li>`;
}

/** Takes the request of a new till: with the camera, from a photo or file, or as text. */
function TakeRequest({ till, take }: { till: Till; take: (request: KeyAdd) => void }): View {
  const [isOpen, setOpen] = useState(false);
  const [hint, setHint] = useState('');
  const found = (text: string | null): void => {
    const request = readRequest(text ?? '');
    setOpen(false);
    if (request?.member === till.shop) take(request);
    else if (request)
      setHint(
        say(
          `该绑定码属于其他商户：${request.member}。`,
          `This pairing code is for another shop: ${request.member}.`,
        ),
      );
    else setHint(say('绑定码无效。', 'This is not a pairing code.'));
  };
  const choose = async (event: Event): Promise<void> => {
    const input = event.currentTarget as HTMLInputElement;
    const [file] = input.files ?? [];
    if (file) found(file.type.startsWith('image/') ? await readPhoto(file) : await file.text());
    input.value = '';
  };
  return html`<div>
    <p class="buttons">
      <button class="primary" onClick=${() => setOpen(!isOpen)}>
        ${isOpen ? say('关闭相机', 'Close the camera') : say('扫描绑定码', 'Scan the pairing code')}
      </button>
      <label class="button">
        ${say('照片或文件', 'Photo or file')} <input
          class="unseen"
          type="file"
          accept="image/*,.json"
          onChange=${choose}
        />
      </label>
    </p>
    ${isOpen && html`<${Camera}
      take=${found}
      fail=${() => setOpen(false)}
      accepts=${(text: string) => readRequest(text) !== null}
    />`}
    <form
      class="line"
      data-own-scans
      onSubmit=${(event: SubmitEvent) => found(fieldsOf(event)('request'))}
    >
      <label>
        ${say('或粘贴绑定码', 'Or paste its text')} <input
          name="request"
          required
          autocomplete="off"
          spellcheck=${false}
        />
      </label>
      <button>${say('继续', 'Continue')}</button>
    </form>
    <p role="alert">${hint}</p>
  </div>`;
}

function adding({ member, key }: KeyAdd, number: number, limit: string): Act {
  const isTill = key.purposes.includes('till');
  const points = isTill && limit !== '0' ? limit : null;
  const sees = key.purposes.includes('reader')
    ? say('全店', 'all sales')
    : say('本机', 'its own sales');
  const says = isTill
    ? [
        say(`将此设备添加为 ${number} 号收银台。`, `This device becomes till ${number}.`),
        say(
          `可核销、查看${sees}流水，不可修改价格和权益。`,
          `It can sell and view ${sees}, but not change prices or offers.`,
        ),
        points
          ? say(
              `每日退款限额 ${count(points)} 积分。`,
              `It can refund ${count(points)} points a day at most.`,
            )
          : say('无退款权限。', 'It cannot refund.'),
      ]
    : [say('该密钥可查看全店流水，不可核销。', 'This key can view all sales, but not sell.')];
  return { type: 'key.add', body: { member, key: { ...key, refund_limit: points } }, says };
}

/** Other members decide about the keys of this shop. They get the request as a file. */
function AskOthers({ request }: { request: KeyAdd }): View {
  const name = `${request.member}-till.request.json`;
  return html`<div class="note">
    <p>
      ${say(
        '按本账本现行的规则，由联盟的成员单位添加本店的收银台。请把这个文件发给其中一家。通过后，新设备会自动打开。',
        'On this ledger, the consortium must approve new tills. Send this file to one of its members. The till opens automatically once approved.',
      )}
    </p>
    <p>
      <button
        class="primary"
        data-file
        onClick=${() => save(name, 'application/json', JSON.stringify(request))}
      >
        ${say('保存文件', 'Save the file')}
      </button>
    </p>
  </div>`;
}

function Add({ till, member, done }: Managing & { member: Member }): View {
  const [request, setRequest] = useState<KeyAdd | null>(null);
  const [act, setAct] = useState<Act | null>(null);
  const { run, fault } = useWork();
  const number = member.keys.filter(({ purposes }) => purposes.includes('till')).length + 1;
  const look = (event: SubmitEvent): void => {
    const limit = fieldsOf(event)('limit');
    run(async () => {
      if (!request) return;
      if (request.key.purposes.some((each) => each === 'command' || each === 'governor')) {
        throw new Error(
          say(
            '该密钥申请了店主权限，不能用于收银台。',
            'This key requests owner permissions, so it cannot be added as a till.',
          ),
        );
      }
      setAct(adding(request, number, limit));
    });
  };
  if (act) return html`<${Sign} till=${till} act=${act} back=${() => setAct(null)} done=${done} />`;
  if (request && !till.managesTills) return html`<${AskOthers} request=${request} />`;
  if (request) {
    return html`<form class="fields" onSubmit=${look}>
      <label>
        ${say(
          '每日退款限额（积分），0 表示不可退款',
          'Daily refund limit in points (0 for no refunds)',
        )}
        <${WholeNumber} name="limit" required mayBeZero defaultValue="0" />
      </label>
      <button class="primary">${say('下一步', 'Review')}</button>
      ${fault}
    </form>`;
  }
  return html`<ol class="join">
    <li>
      ${say(
        '用新设备扫描此码，或在它的浏览器中打开网址：',
        'Scan this with the new device, or open the address there:',
      )}
      <${Code}
        text=${joinAddress(till.shop)}
        title=${say('在新收银台上打开的网址', 'Address for the new till')}
      />
      <code data-address>${joinAddress(till.shop)}</code>
    </li>
    <li>
      ${say('新设备将显示绑定码。', 'The new device shows a pairing code.')} <${TakeRequest}
        till=${till}
        take=${setRequest}
      />
    </li>
  </ol>`;
}

export function Tills({ till, version, done }: Managing & { version: number }): View {
  const [isNew, setNew] = useState(false);
  const { value, problem } = useAnswer(
    'tills',
    () => read<Member>(`/v1/members/${till.shop}`),
    version,
  );
  const member = useLast('tills', value); // or what is about to be signed would be gone
  if (!member) return problem ? html`<${Problems} problem=${problem} />` : Waiting();
  const added = (): void => {
    setNew(false);
    done();
  };
  const now = client.now();
  const keys = [...member.keys].sort(
    (a, b) => Number((a.until ?? Infinity) <= now) - Number((b.until ?? Infinity) <= now),
  );
  return html`<section>
    <h2>${say('收银台和密钥', 'Tills and keys')}</h2>
    ${problem && html`<${Problems} problem=${problem} />`}
    <ul class="rows">
      ${keys.map(
        (row) => html`<${KeyRow}
          key=${row.keyid}
          till=${till}
          member=${member}
          row=${row}
          done=${done}
        />`,
      )}
    </ul>
    ${isNew
      ? html`<${Add} till=${till} member=${member} done=${added} />`
      : html`<p>
          <button class="primary" data-add onClick=${() => setNew(true)}>
            ${say('添加收银台', 'Add a till')}
          </button>
        </p>`}
  </section>`;
}
