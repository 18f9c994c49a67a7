// How much of an inventory is covered, by what, and how to cover the rest.
import type { CreditClass, InventoryView, Ledger, Retirement } from '../../../js/src/contract.js';
import { wayOf } from '../activities.js';
import type { Page } from '../node.js';
import { Command } from '../operator/command.js';
import { List, useList } from '../parts/tables.js';
import { regionName } from '../regions.js';
import { to } from '../route.js';
import { type Bilingual, count, dayName, say, sum, titleOf } from '../text.js';
import { type View, html, useJson, useState } from '../view.js';
import { Bar } from './bars.js';
import { tonnesText } from './sums.js';
import { isMember } from './words.js';
import { whPerCertificate } from './year.js';

type Names = Map<string, Bilingual>;

function Retirements({ id, names }: { id: string; names: Names }): View {
  const list = useList<Retirement>(`v1/inventories/${id}/retirements`);
  const row = ({ id: its, account, account_is: kind, grams, class: unit, time }: Retirement): object => ({
    link: to('retirements', its),
    title: kind === 'commitment' ? say('一位市民', 'a citizen') : titleOf(names.get(account), isMember(account) ? account : say('一个场所', 'a place')),
    amount: tonnesText(grams),
    below: `${dayName(time)} · ${wayOf(unit.split(':')[1] ?? '')}`,
  });
  return html`<${List} name="" fields=${[]} list=${list} row=${row} />`;
}

/** `sz-ph:metro-shenzhen@1:440300:2026` as `地铁 · 深圳 · 2026` */
const className = (name: string): string => {
  const [, methodology = '', region = '', year = ''] = name.split(':');
  return [wayOf(methodology), regionName(region), year].join(' · ');
};

/** The commands that cover it, ready to copy: the holder, the exact grams and the inventory are filled in. */
function HowToCover({ inventory: { id, account, uncovered, filed } }: { inventory: InventoryView }): View {
  const { value } = useJson<Page<CreditClass>>('v1/classes?limit=500');
  const [chosen, setChosen] = useState('');
  const classes = value?.data ?? [];
  const unit = chosen || (classes[0]?.class ?? 'CLASS');
  const choose = (event: Event): void => setChosen((event.currentTarget as HTMLSelectElement).value);
  const retire = `tanji retire --inventory ${id} --purpose neutrality --account ${account} --class ${unit} --amount ${uncovered}g --key holder.pem`;
  const power = sum(filed.lines.filter(({ source }) => source === 'power').map(({ amount }) => amount));
  const claim = `tanji inventory green ${id} --month ${filed.to.slice(0, 7)} --codes certificates.xlsx --proof cancelled.pdf --key holder.pem`;
  const rules = useJson<Ledger>('v1/ledger').value?.rules ?? 0;
  const outside = `tanji inventory credits ${id} --registry CCER --serials FIRST..LAST --proof cancelled.pdf --key holder.pem`;
  return html`<details class="opens" data-how>
    <summary>${say('怎么抵消', 'How to cover it')}</summary>
    ${power >= whPerCertificate &&
    html`<p>${say('用电可以先用绿证抵消，每张代表 1000 度。请填绿证的月份：', 'Green certificates cover the electricity, 1,000 kWh each. Use them first, with their month:')}</p>
      <${Command} text=${claim} />`}
    ${rules >= 4 &&
    html`<p>${say('也可以使用在其他登记系统注销的碳信用（如 CCER），每个代表一吨：', 'Credits that were cancelled in another registry, such as CCERs, cover one tonne each:')}</p>
      <${Command} text=${outside} />`}
    <p>${say('其余的注销减排量。账户里要有这么多克；赞助方和市民也可以用自己的账户来抵消。', 'Retire grams for the rest. The account has to hold them. Sponsors and citizens can do it with their own accounts, too.')}</p>
    ${classes.length > 1 &&
    html`<p><label>${say('哪一种减排量', 'Which grams')} <select name="class" value=${unit} onChange=${choose}>${classes.map(({ class: each }) => html`<option value=${each} selected=${each === unit}>${className(each)}</option>`)}</select></label></p>`}
    <${Command} text=${retire} />
    <p class="soft">${say('账户有哪些减排量：', 'What the account holds: ')}<code>tanji show account ${account} ${isMember(account) ? '--token-file member.token' : '--key holder.pem'}</code></p>
  </details>`;
}

export function Cover({ inventory, names }: { inventory: InventoryView; names: Names }): View {
  const { id, emitted, green, outside, credits, retired, uncovered, certificates, givers, state } = inventory;
  const parts = [
    { look: 'green', name: say('绿证', 'Green certificates'), grams: green },
    { look: 'outside', name: say('外部碳信用', 'Outside credits'), grams: outside },
    { look: 'retired', name: say('注销的减排量', 'Retired grams'), grams: retired },
    { look: 'left', name: say('还没有抵消', 'Not covered yet'), grams: uncovered },
  ].filter(({ grams }) => grams !== '0');
  return html`<section>
    <h2>${say('用什么抵消', 'What covers it')}</h2>
    <${Bar} parts=${parts.filter(({ look }) => look !== 'left')} whole=${emitted} />
    <ul class="legend">
      ${parts.map(({ look, name, grams }) => html`<li class=${look}>${name} <b class="amount">${tonnesText(grams, emitted)}</b> <span class="soft">${say(`${count(grams)} 克`, `${count(grams)} g`)}</span></li>`)}
    </ul>
    ${certificates > 0 &&
    html`<p>${say(`${count(certificates)} 张绿证，每张代表 1000 度绿电。同一张证在这本账里只能用一次。`, `${count(certificates)} green certificates, each for 1,000 kWh. The ledger takes each of them once.`)}</p>`}
    ${credits > 0 &&
    html`<p data-outside>${say(`${count(credits)} 吨碳信用来自其他登记系统（如 CCER）。是否已经注销，以该系统为准。`, `${count(credits)} t of credits are from another registry, such as CCERs. Only that registry can confirm their cancellation.`)}</p>`}
    ${givers !== null && html`<p>${say(`${count(givers)} 人在这段时间捐了减排量。`, `${count(givers)} people gave grams in this time.`)}</p>`}
    ${state === 'filed' && uncovered !== '0' && html`<${HowToCover} inventory=${inventory} />`}
    ${retired !== '0' && html`<${Retirements} id=${id} names=${names} />`}
  </section>`;
}
