// The keys with which a shop sells. Its owner adds tills and ends them, also one that was stolen.
import type { KeyAdd, Member, MemberKey, Sale } from '../../../js/src/contract.js';
import { Camera } from '../parts/camera.js';
import { Code, readPhoto } from '../parts/code.js';
import { Problems, Waiting } from '../parts/marks.js';
import { save } from '../parts/tables.js';
import { count, day, say, short, time } from '../text.js';
import { type View, html, useAnswer, useLast, useState } from '../view.js';
import { fieldsOf, useWork } from '../wallet/work.js';
import { localTime } from '../zone.js';
import { type Act, Sign } from './act.js';
import { client, read } from './client.js';
import { joinAddress, readRequest } from './join.js';
import { type Till, numberOf, readList } from './till.js';
import { clock, goods, pointsText, tillText } from './words.js';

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
  if (row.purposes.includes('command') || row.purposes.includes('governor')) return say('店主', 'the owner');
  if (row.types) return say('服务密钥', 'service key');
  return say('只看销售', 'reads the sales');
}

const monthMs = 30 * 86_400_000;

/** What it has sold lately: for a till that was stolen. */
function Sold({ till, row }: { till: Till; row: MemberKey }): View {
  const [from, to] = [client.now() - monthMs, client.now()].map((ms) => localTime(ms).slice(0, 10));
  const { value, problem } = useAnswer(`sold by ${row.keyid}`, () =>
    readList<Sale>(till, `/v1/sales?merchant=${till.shop}&from=${from}&to=${to}&key=${row.keyid}`, 100),
  );
  if (problem) return html`<${Problems} problem=${problem} />`;
  if (!value) return Waiting();
  if (!value.length) return html`<p class="soft">${say('30 天内没有销售。', 'Nothing was sold in 30 days.')}</p>`;
  return html`<ul class="rows">
    ${value.map((sale) => html`<li>
      <time>${clock(sale.time)}</time> <span>${goods(sale.title, sale.quantity)}</span>
      <span class="amount">${sale.kind === 'refund' ? '−' : ''}${pointsText(sale.points)}</span>
    </li>`)}
  </ul>`;
}

function ending(row: MemberKey, name: string, reason: string): Act {
  return {
    type: 'key.revoke',
    body: { key: row.keyid, reason },
    says: [
      say(`${name}立即停用。`, `${name} ends at once.`),
      say('它之前卖出的仍然有效。停用后不能恢复，只能另外添加。', 'What it has sold stays sold. It cannot come back, only a new one can be added.'),
    ],
  };
}

function KeyRow({ till, member, row, done }: Row): View {
  const [act, setAct] = useState<Act | null>(null);
  const [isOpen, setOpen] = useState(false);
  const { from, until, refund_limit: limit } = row;
  const name = nameOfKey(row, member);
  const isLimited = !row.purposes.includes('command') && !row.purposes.includes('governor');
  const hasEnded = until !== null && until <= client.now();
  const end = (event: SubmitEvent): void => setAct(ending(row, name, fieldsOf(event)('reason')));
  return html`<li data-key=${row.keyid} class=${hasEnded ? 'ended' : ''}>
    <span>
      <b>${name}</b>${row.keyid === till.key ? ` · ${say('本机', 'this one')}` : ''}
      <small>
        ${hasEnded ? say(`${time(until)} 停用`, `ended ${time(until)}`) : from && say(`${day(from)} 起`, `since ${day(from)}`)}
        ${limit && say(` · 每天最多退 ${count(limit)} 积分`, ` · refunds ${count(limit)} points a day`)}
        ${' · '}<code>${short(row.keyid)}</code>
      </small>
    </span>
    ${row.purposes.includes('till') && html`<button class="quiet" aria-expanded=${isOpen} onClick=${() => setOpen(!isOpen)}>${say('卖了什么', 'What it sold')}</button>`}
    ${isOpen && html`<div class="change"><${Sold} till=${till} row=${row} /></div>`}
    ${isLimited && !hasEnded && !act && till.managesTills && html`<form class="line" onSubmit=${end}>
      <select name="reason" aria-label=${say('原因', 'Why')}>
        <option value="not used any more">${say('不再使用', 'not used any more')}</option>
        <option value="stolen or lost">${say('丢失或被盗', 'stolen or lost')}</option>
      </select>
      <button class="quiet" data-end>${say('停用', 'End it')}</button>
    </form>`}
    ${act && html`<${Sign} till=${till} act=${act} back=${() => setAct(null)} done=${() => { setAct(null); done(); }} />`}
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
    else if (request) setHint(say(`这台设备申请的是 ${request.member} 的收银台。`, `This device wants to be a till of ${request.member}.`));
    else setHint(say('这不是新收银台显示的码。', 'This is not the code that a new till shows.'));
  };
  const choose = async (event: Event): Promise<void> => {
    const input = event.currentTarget as HTMLInputElement;
    const [file] = input.files ?? [];
    if (file) found(file.type.startsWith('image/') ? await readPhoto(file) : await file.text());
    input.value = '';
  };
  return html`<div>
    <p class="buttons">
      <button onClick=${() => setOpen(!isOpen)}>${isOpen ? say('关闭相机', 'Close the camera') : say('扫描它显示的码', 'Scan the code that it shows')}</button>
      <label class="button quiet">${say('照片或文件', 'Photo or file')} <input class="unseen" type="file" accept="image/*,.json" onChange=${choose} /></label>
    </p>
    ${isOpen && html`<${Camera} take=${found} fail=${() => setOpen(false)} accepts=${(text: string) => readRequest(text) !== null} />`}
    <form class="line" onSubmit=${(event: SubmitEvent) => found(fieldsOf(event)('request'))}>
      <label>${say('或粘贴码中的文字', 'Or paste its text')} <input name="request" required autocomplete="off" spellcheck=${false} /></label>
      <button class="quiet">${say('继续', 'Go on')}</button>
    </form>
    <p role="alert">${hint}</p>
  </div>`;
}

function adding({ member, key }: KeyAdd, number: number, limit: string): Act {
  const isTill = key.purposes.includes('till');
  const points = isTill && limit !== '0' ? limit : null;
  const sees = key.purposes.includes('reader') ? say('全店', 'all sales') : say('自己', 'its own sales');
  const says = isTill
    ? [
        say(`这台设备成为 ${number} 号收银台。`, `This device becomes till ${number}.`),
        say(`它可以收积分，看${sees}的销售，不能改价格和权益。`, `It sells and sees ${sees}. It cannot change prices or offers.`),
        points
          ? say(`每天最多退 ${count(points)} 积分。`, `It gives back ${count(points)} points a day at most.`)
          : say('它不能退款。', 'It gives no points back.'),
      ]
    : [say('这个密钥可以看全店的销售，不能收银。', 'This key sees all sales and sells nothing.')];
  return { type: 'key.add', body: { member, key: { ...key, refund_limit: points } }, says };
}

/** Other members decide about the keys of this shop. They get the request as a file. */
function AskOthers({ request }: { request: KeyAdd }): View {
  const name = `${request.member}-till.request.json`;
  return html`<div class="note">
    <p>
      ${say(
        '按本账本现行的规则，由联盟的成员单位添加本店的收银台。请把这个文件发给其中一家。通过后，新设备会自动打开。',
        'Under the rules of this ledger, the members of the alliance add the tills of this shop. Send this file to one of them. Once they agree, the new device opens by itself.',
      )}
    </p>
    <p><button data-file onClick=${() => save(name, 'application/json', JSON.stringify(request))}>${say('保存文件', 'Save the file')}</button></p>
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
        throw new Error(say('这个密钥能代表整个商户，不是收银台的密钥。', 'This key could speak for the whole shop. It is not that of a till.'));
      }
      setAct(adding(request, number, limit));
    });
  };
  if (act) return html`<${Sign} till=${till} act=${act} back=${() => setAct(null)} done=${done} />`;
  if (request && !till.managesTills) return html`<${AskOthers} request=${request} />`;
  if (request) {
    return html`<form class="fields" onSubmit=${look}>
      <label>
        ${say('每天最多退多少积分，0 为不能退款', 'Points that it may give back in a day; 0: none')}
        <input name="limit" required inputmode="numeric" pattern="[0-9]{1,9}" defaultValue="0" />
      </label>
      <button>${say('查看将要签署的内容', 'Show what I sign')}</button>
      ${fault}
    </form>`;
  }
  return html`<ol class="join">
    <li>
      ${say('用新设备扫描此码，或在它的浏览器中打开网址：', 'Scan this with the new device, or open the address there:')}
      <${Code} text=${joinAddress(till.shop)} title=${say('在新收银台上打开的网址', 'Address for the new till')} />
      <code data-address>${joinAddress(till.shop)}</code>
    </li>
    <li>${say('新设备会显示一个码。', 'The new device shows a code.')} <${TakeRequest} till=${till} take=${setRequest} /></li>
  </ol>`;
}

export function Tills({ till, version, done }: Managing & { version: number }): View {
  const [isNew, setNew] = useState(false);
  const { value, problem } = useAnswer('tills', () => read<Member>(`/v1/members/${till.shop}`), version);
  const member = useLast('tills', value); // or what is about to be signed would be gone
  if (!member) return problem ? html`<${Problems} problem=${problem} />` : Waiting();
  const added = (): void => {
    setNew(false);
    done();
  };
  const now = client.now();
  const keys = [...member.keys].sort((a, b) => Number((a.until ?? Infinity) <= now) - Number((b.until ?? Infinity) <= now));
  return html`<section>
    <h2>${say('收银台和密钥', 'Tills and keys')}</h2>
    ${problem && html`<${Problems} problem=${problem} />`}
    <ul class="rows">${keys.map((row) => html`<${KeyRow} key=${row.keyid} till=${till} member=${member} row=${row} done=${done} />`)}</ul>
    ${isNew
      ? html`<${Add} till=${till} member=${member} done=${added} />`
      : html`<p><button data-add onClick=${() => setNew(true)}>${say('添加收银台', 'Add a till')}</button></p>`}
  </section>`;
}
