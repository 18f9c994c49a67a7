// What places, events and companies emitted, and whether it is covered.
import type { Inventory } from '../../../js/src/contract.js';
import { InventoryForm } from '../inventory/form.js';
import { periodName, standing, verifiedBy } from '../inventory/words.js';
import { SignSecond } from '../inventory/second.js';
import { tonnes, tonnesText } from '../inventory/sums.js';
import { listPath } from '../node.js';
import { useMembers } from '../parts/names.js';
import { type Field, List, useList } from '../parts/tables.js';
import { type Place, to } from '../route.js';
import { say, titleOf } from '../text.js';
import { type View, html } from '../view.js';

const fields = (): Field<Inventory>[] => [
  { name: say('编号', 'Id'), plain: ({ id }) => id },
  { name: say('名称', 'Title'), plain: ({ title }) => title },
  { name: say('从', 'From'), plain: ({ from }) => from },
  { name: say('到', 'To'), plain: ({ to: last }) => last },
  { name: say('排放（吨）', 'Emitted (t)'), plain: ({ emitted }) => tonnes(emitted) },
  { name: say('绿证抵消（克）', 'Covered by green certificates (g)'), plain: ({ green }) => green },
  { name: say('注销抵消（克）', 'Covered by retirements (g)'), plain: ({ retired }) => retired },
  { name: say('核查', 'Verified by'), plain: ({ verifier }) => verifier },
  { name: say('状态', 'State'), plain: ({ state }) => state },
  { name: say('外部碳信用抵消（克）', 'Covered by outside credits (g)'), plain: ({ outside }) => outside },
];

function Inventories({ query }: Place): View {
  const names = useMembers();
  const account = query.get('account');
  const list = useList<Inventory>(listPath('v1/inventories', { account }));
  const row = (each: Inventory): object => ({
    link: to('inventory', each.id),
    title: html`<bdi>${each.title}</bdi>`,
    amount: tonnesText(each.emitted),
    below: [periodName(each.from, each.to), standing(each), verifiedBy(each.verifier, names)].join(' · '),
    isOff: each.state === 'replaced',
  });
  return html`<article>
    <h1>${account ? titleOf(names.get(account), account) : say('谁做到了碳中和', 'Who is carbon neutral')}</h1>
    <p class="soft">
      ${say(
        '场所、活动和企业在这里公开排放清单，再用绿证和减排量抵消。全部抵消了，才算碳中和。',
        'Places, events and companies say here what they emitted, and cover it with green certificates and saved grams. Those that have covered all of it are carbon neutral.',
      )}
    </p>
    <${List} name=${say('排放清单', 'inventories')} fields=${fields()} list=${list} row=${row} />
    <p class="below"><a class="button" href=${to('inventories', 'new')}>${say('填写排放清单', 'Make an inventory')}</a> <a href=${to('inventories', 'sign')}>${say('核查机构签署', 'Sign as a verifier')}</a></p>
  </article>`;
}

export default function Page(place: Place): View {
  const [part, corrects] = place.rest;
  if (part === 'new') return html`<${InventoryForm} corrects=${corrects} />`;
  return part === 'sign' ? html`<${SignSecond} />` : html`<${Inventories} ...${place} />`;
}
