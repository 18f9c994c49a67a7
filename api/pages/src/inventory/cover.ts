// How much of an inventory is covered, by what, and how to cover the rest.
import type { CreditClass, InventoryView, Retirement } from '../../../js/src/contract.js';
import { wayOf } from '../activities.js';
import { isMember } from '../parts/names.js';
import { Command } from '../parts/shell_command.js';
import { List, useList } from '../parts/tables.js';
import { regionName } from '../regions.js';
import { to } from '../route.js';
import { type Bilingual, count, dayName, say, sum, titleOf } from '../text.js';
import { type View, html, useAll, useState } from '../view.js';
import { Bar } from './bars.js';
import { AverageBesideCertificates } from './residual.js';
import { partTexts, tonnesText } from './sums.js';
import { whPerCertificate } from './year.js';

type Names = Map<string, Bilingual>;

function Retirements({ id, names }: { id: string; names: Names }): View {
  const list = useList<Retirement>(`v1/inventories/${id}/retirements`);
  const row = ({
    id: its,
    account,
    account_is: kind,
    grams,
    class: unit,
    time,
  }: Retirement): object => ({
    link: to('retirements', its),
    title:
      kind === 'commitment'
        ? say('一位市民', 'a citizen')
        : titleOf(names.get(account), isMember(account) ? account : say('一个场所', 'a venue')),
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
function HowToCover({
  inventory: { id, account, uncovered, filed },
}: {
  inventory: InventoryView;
}): View {
  const { value } = useAll<CreditClass>('v1/classes');
  const [chosen, setChosen] = useState('');
  const classes = value ?? [];
  const unit = chosen || (classes[0]?.class ?? 'CLASS');
  const choose = (event: Event): void =>
    setChosen((event.currentTarget as HTMLSelectElement).value);
  const retire = `tanji retire --inventory ${id} --purpose neutrality --account ${account} --class ${unit} --amount ${uncovered}g --key holder.pem`;
  const power = sum(
    filed.lines.filter(({ source }) => source === 'power').map(({ amount }) => amount),
  );
  const claim = `tanji inventory green ${id} --month ${filed.to.slice(0, 7)} --codes certificates.xlsx --proof cancelled.pdf --key holder.pem`;
  const outside = `tanji inventory credits ${id} --registry CCER --serials FIRST..LAST --proof cancelled.pdf --key holder.pem`;
  return html`<details class="opens" data-how>
    <summary>
      ${say('填报单位：通过命令行抵消', 'For the organisation: offset from the command line')}
    </summary>
    ${power >= whPerCertificate && html`
      <p>
        ${say(
          '用电可以先用绿证抵消，每张代表 1000 度。请填绿证的月份：',
          'Green certificates cover the electricity, 1,000 kWh each. Use them first, with their month:',
        )}
      </p>
      <${Command} text=${claim} />
    `}
    <p>
      ${say(
        '也可以使用在其他登记系统注销的碳信用（如 CCER），每个代表一吨：',
        'Credits that were cancelled in another registry, such as CCERs, cover one tonne each:',
      )}
    </p>
    <${Command} text=${outside} />
    <p>
      ${say(
        '剩余排放可通过注销减排量抵消，单位账户需有足够余额。',
        "Retire credits from your organisation's account to offset the remaining emissions.",
      )}
    </p>
    ${classes.length > 1 && html`<p>
      <label>
        ${say('减排量类别', 'Credit class')} <select name="class" value=${unit} onChange=${choose}>
          ${classes.map(
            ({ class: each }) => html`<option value=${each} selected=${each === unit}>
              ${className(each)}
            </option>`,
          )}
        </select>
      </label>
    </p>`}
    <${Command} text=${retire} />
    <p class="soft">
      ${say('查询账户余额：', 'Check the balance: ')}
      <code>
        tanji show account ${account} ${isMember(account)
          ? '--token-file member.token'
          : '--key holder.pem'}
      </code>
    </p>
  </details>`;
}

const usualGiftGrams = 500;

/** Leads a citizen to the wallet, which asks before it gives anything. */
function Give({ id, uncovered }: InventoryView): View {
  const grams = Math.min(usualGiftGrams, Number(uncovered));
  return html`
    <p>
      ${say(
        '捐出您的减排量，助力实现碳中和。',
        'Give some of your savings to help it become carbon neutral.',
      )}
    </p>
    <p>
      <a class="button" href=${to('wallet', 'give', id)}>
        ${say(`捐 ${grams} 克`, `Give ${grams} g`)}
      </a>
    </p>
  `;
}

export function Cover({ inventory, names }: { inventory: InventoryView; names: Names }): View {
  const { id, emitted, green, outside, credits, retired, uncovered, certificates, givers, state } =
    inventory;
  const isOpen = state === 'filed' && uncovered !== '0';
  const parts = [
    { look: 'green', name: say('绿证', 'Green certificates'), grams: green },
    { look: 'outside', name: say('外部碳信用', 'External credits'), grams: outside },
    { look: 'retired', name: say('注销的减排量', 'Retired credits'), grams: retired },
    { look: 'left', name: say('待抵消', 'Remaining'), grams: uncovered },
  ].filter(({ grams }) => grams !== '0');
  const texts = partTexts(parts.map(({ grams }) => grams));
  return html`<section>
    <h2>${say('抵消进度', 'Offset progress')}</h2>
    <${Bar} parts=${parts.filter(({ look }) => look !== 'left')} whole=${emitted} />
    <ul class="legend">
      ${parts.map(
        ({ look, name, grams }, i) => html`<li class=${look}>
          ${name} <b class="amount">${texts[i]}</b> <span class="soft">
            ${say(`${count(grams)} 克`, `${count(grams)} g`)}
          </span>
        </li>`,
      )}
    </ul>
    ${isOpen && html`<${Give} ...${inventory} />`}
    ${certificates > 0 && html`<p>
      ${say(
        `${count(certificates)} 张绿证，每张代表 1000 度绿电。同一张证在本账本中只能用一次。`,
        `${count(certificates)} green certificates of 1,000 kWh each. Each can be used only once in this ledger.`,
      )}
    </p>`}
    ${certificates > 0 && state !== 'replaced' && html`<${AverageBesideCertificates}
      inventory=${inventory}
    />`}
    ${credits > 0 && html`<p data-outside>
      ${say(
        `${count(credits)} 吨碳信用来自其他登记系统（如 CCER）。是否已经注销，以该系统为准。`,
        `${count(credits)} t of credits are from another registry, such as CCERs. Only that registry can confirm their cancellation.`,
      )}
    </p>`}
    ${givers !== null && html`<p>
      ${say(
        `本期共有 ${count(givers)} 人捐赠减排量。`,
        `${count(givers)} people donated credits in this period.`,
      )}
    </p>`}
    ${isOpen && html`<${HowToCover} inventory=${inventory} />`}
    ${retired !== '0' && html`<${Retirements} id=${id} names=${names} />`}
  </section>`;
}
