// What places, events and companies emitted, and whether it is covered.
import type { Inventory } from '../../../js/src/contract.js';
import { InventoryForm } from '../inventory/form.js';
import { ownSavingText, periodName, standing, verifiedBy } from '../inventory/words.js';
import { SignSecond } from '../inventory/second.js';
import { tonnesText } from '../inventory/sums.js';
import { listPath } from '../node.js';
import { useMembers } from '../parts/names.js';
import { Targets } from '../parts/related_declarations.js';
import { type Field, List, useList } from '../parts/tables.js';
import { type Place, to } from '../route.js';
import { decimal, say, titleOf } from '../text.js';
import { type View, html } from '../view.js';

const fields = (): Field<Inventory>[] => [
  { name: say('编号', 'Id'), plain: ({ id }) => id },
  { name: say('名称', 'Title'), plain: ({ title }) => title },
  { name: say('从', 'From'), plain: ({ from }) => from },
  { name: say('到', 'To'), plain: ({ to: last }) => last },
  {
    name: say('排放（吨）', 'Emitted (t)'),
    plain: ({ emitted }) => decimal(emitted, 6, 6).replaceAll(',', ''),
  },
  { name: say('绿证抵消（克）', 'Covered by green certificates (g)'), plain: ({ green }) => green },
  { name: say('注销抵消（克）', 'Covered by retirements (g)'), plain: ({ retired }) => retired },
  { name: say('核查', 'Verified by'), plain: ({ verifier }) => verifier },
  { name: say('状态', 'State'), plain: ({ state }) => state },
  {
    name: say('外部碳信用抵消（克）', 'Offset by external credits (g)'),
    plain: ({ outside }) => outside,
  },
  {
    name: say('抵消量中可能的自身减排（克）', 'Possibly own saving among the offsets (g)'),
    plain: ({ own_saving: grams }) => grams ?? '',
  },
];

function Inventories({ query }: Place): View {
  const names = useMembers();
  const account = query.get('account');
  const list = useList<Inventory>(listPath('v1/inventories', { account }));
  const row = (each: Inventory): object => ({
    link: to('inventory', each.id),
    title: html`<bdi>${each.title}</bdi>`,
    amount: tonnesText(each.emitted),
    below: [
      periodName(each.from, each.to),
      standing(each),
      ...(each.own_saving ? [ownSavingText(each.own_saving)] : []),
      verifiedBy(each.verifier, names),
    ].join(' · '),
    isOff: each.state === 'replaced',
  });
  return html`<article>
    <h1>
      ${account ? titleOf(names.get(account), account) : say('碳中和公示', 'Carbon neutrality')}
    </h1>
    <p class="soft">
      ${say(
        '场所、活动和企业在此公开排放清单，并用绿证和减排量抵消。全部抵消即实现碳中和。',
        'Venues, events and companies publish their emissions here, and offset them with green certificates and credits. A fully offset inventory is carbon neutral.',
      )}
    </p>
    ${account && html`<${Targets} owner=${account} />`}
    <${List} name=${say('排放清单', 'inventories')} fields=${fields()} list=${list} row=${row} />
    <p class="below">
      <a class="button" href=${to('inventories', 'new')}>
        ${say('填写排放清单', 'Create an inventory')}
      </a> <a href=${to('inventories', 'sign')}>${say('核查机构签署', 'Sign as a verifier')}</a>
    </p>
  </article>`;
}

export default function Page(place: Place): View {
  const [part, corrects] = place.rest;
  if (part === 'new') return html`<${InventoryForm} corrects=${corrects} />`;
  return part === 'sign' ? html`<${SignSecond} />` : html`<${Inventories} ...${place} />`;
}
