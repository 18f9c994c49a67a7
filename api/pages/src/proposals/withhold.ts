// A registrar signs orders to withhold entries. Both hashes of an order come from the proven entry, so neither the
// office nor the node can make it name other numbers.
import { toHex } from '../../../js/src/bytes.js';
import type { Leaf as Listed, OwnedKey } from '../../../js/src/contract.js';
import { sha256Hex } from '../../../js/src/hash.js';
import { leafHash } from '../../../js/src/proof/tree.js';
import { titleOfEntry } from '../entries.js';
import { type Page, askJson } from '../node.js';
import { visible } from '../parts/changes.js';
import { Instead, Waiting, troubleOf } from '../parts/marks.js';
import { Originals, findEntries } from '../parts/text_search.js';
import { orderReasons } from '../parts/withheld.js';
import { forgetLeaves, proveLeaf } from '../proof/leaf.js';
import { maskEntry, withheldKind } from '../proof/mask.js';
import { to } from '../route.js';
import { say } from '../text.js';
import { type View, html, useAnswer, useState } from '../view.js';
import { readSetting } from './proven.js';
import { alarm } from './review.js';
import { type Offer, Signer, elsewhere } from './signing.js';

/** Leaves out what is withheld already, or cannot be, and what the node has only passed off as a copy. */
async function proveEntries(named: number[]) {
  const found = await findEntries(Math.min(...named), (index) => named.includes(index));
  const proven = await Promise.all(found.map(({ index }) => proveLeaf(index)));
  const originals = new Originals();
  return proven.flatMap(({ index, leaf, order }) => {
    const text = JSON.stringify(leaf); // the proof has checked that this is its canonical form
    const masked = order ? null : maskEntry(text);
    if (!masked || !(named.includes(index) || originals.haveCopy(masked))) return [];
    originals.add(masked);
    return [{ ...masked, index, subject: toHex(leafHash(text)), digest: sha256Hex(masked.text) }];
  });
}

function Obedience({ indexes }: { indexes: number[] }): View {
  const read = (index: number) => askJson<Page<Listed>>(`v1/leaves?from=${index}&limit=1`);
  const answer = useAnswer(`${indexes}`, () => Promise.all(indexes.map(read)));
  if (!answer.value) return troubleOf(answer) ?? Waiting();
  const advice = say(
    '请节点的运营方确认该节点已同步到最新区块，并已升级到当前版本。',
    'Ask its operator to check that it has caught up, and runs the current release.',
  );
  if (answer.value.some(({ data }) => !data[0]?.withheld_by))
    return alarm(
      say('决定已记入账本，但本节点仍在显示原文', 'Ordered, but this node still serves the text'),
      advice,
    );
  return html`<p class="note good" role="status" data-outcome>
    <b>${say('本节点已屏蔽这些文字。', 'This node now withholds the text. ')}</b>
    ${say('请同时检查其他对外开放的节点。', 'Check the other public nodes too.')}
  </p>`;
}

/** `leaves` is like `12,40`. */
export function Withhold({ leaves }: { leaves: string }): View {
  const named = (leaves.match(/\d{1,15}/g) ?? []).map(Number);
  const { value, check, problem } = useAnswer(leaves, () =>
    Promise.all([readSetting(), named.length ? proveEntries(named) : []]),
  );
  const [reason, setReason] = useState(0);
  const [isDone, setDone] = useState(false);
  if (!value) return Instead({ check, problem });
  const [setting, entries] = value;
  // The reason is public, and a typed one could repeat the text.
  const reasons = orderReasons.map((each) => say(...each));
  const offer = ({ owner, purposes }: OwnedKey): Offer => {
    const roles = setting.members.find(({ member }) => member === owner)?.roles;
    if (!purposes.includes('command') || !roles?.some(({ role }) => role === 'registrar'))
      return {
        note: say('请选择登记机构的指令密钥。', "Choose a registrar's command key."),
        choices: [],
      };
    const commands = entries.map(({ index, subject, digest }) => ({
      ...{ type: 'declaration.file', v: 1 },
      body: {
        ...{ owner, kind: withheldKind, subject, title: `#${index}`, note: reasons[reason] },
        ...{ digest, media_type: 'application/json', figures: [], from: setting.today },
        ...{ until: null, about: index, signers: [{ member: owner, role: 'registrar' }] },
        ...{ replaces: null, withdrawn: false, definition: null, instruction: null },
      },
    }));
    // The copies go first, so that repeating an interrupted signature finds the rest.
    const label = say('签名并屏蔽', 'Sign and withhold');
    return { choices: [{ label, commands: commands.reverse() }] };
  };
  const done = (): void => {
    forgetLeaves();
    setDone(true);
  };
  const row = ({ index, leaf, hidden }: (typeof entries)[0]): View => html`<div data-entry=${index}>
    <dt>
      <a href=${to('leaf', `${index}`)}>#${index} ${titleOfEntry(leaf.type, leaf.outcome)}</a>
    </dt>
    <dd><bdi>${visible([...hidden].join(' · '))}</bdi></dd>
  </div>`;
  const form = html`
    <dl class="facts">${entries.map(row)}</dl>
    <p>
      ${say(
        '这些文字将显示为 ***，被拒绝的指令则不再显示内容。数量和日期不变，节点保留原文作为证据。每个条目一份决定，决定公开，可以解除。',
        'These texts will appear as ***, and a rejected command loses its content. Amounts and dates stay, and nodes keep the original as evidence. Each entry gets a public order, which can be lifted.',
      )}
    </p>
    <label>
      ${say('理由（公开）：', 'Reason (public): ')}
      <select
        onChange=${(event: Event) => setReason((event.target as HTMLSelectElement).selectedIndex)}
      >
        ${reasons.map((each) => html`<option>${each}</option>`)}
      </select>
    </label>
    <${Signer}
      setting=${setting}
      label=${say('登记机构的指令密钥文件', "The registrar's command key file")}
      offer=${offer}
      done=${done}
    />
    ${elsewhere(`withhold ${named.join(' ')} --key registrar.key`)}
  `;
  const nothing = say(
    '这些条目已被屏蔽、不能屏蔽或不存在。',
    'These entries are withheld already, cannot be withheld, or do not exist.',
  );
  return html`<article>
    <h1>${say('屏蔽内容', 'Withhold text')}</h1>
    ${isDone && html`<${Obedience} indexes=${entries.map(({ index }) => index)} />`}
    ${!isDone && (entries.length ? form : html`<p class="note">${nothing}</p>`)}
    <p>
      <a href="${to('declarations')}?kind=${withheldKind}">
        ${say('查看或解除屏蔽决定', 'View or lift orders')}
      </a>
    </p>
  </article>`;
}
