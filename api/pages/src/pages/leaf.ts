// One entry of the log, as the members have signed it.
import type { Figure, Member } from '../../../js/src/contract.js';
import { wayOf } from '../activities.js';
import { type Effects, explainEntry, subjects, titleOfEntry } from '../entries.js';
import { monthWords } from '../first/words.js';
import { askText } from '../node.js';
import { AnchorNote } from '../parts/anchor.js';
import { type Fact, FactList, Sources, fromEntry, useProof } from '../parts/facts.js';
import { Instead } from '../parts/marks.js';
import { signersText } from '../parts/signers.js';
import { saveProof } from '../parts/save.js';
import { withheldIn } from '../parts/withheld.js';
import { placeName } from '../places.js';
import type { ProvenLeaf } from '../proof/leaf.js';
import { regionName } from '../regions.js';
import { type Place, to } from '../route.js';
import { count, massText, moment, say } from '../text.js';
import { type View, html, useAll, useAnswer, useJson } from '../view.js';

interface Content {
  block: number;
  code: string | null;
  reason: string | null;
  effects: Effects;
}

const moves = (of: Effects['credits'], isPoints: boolean): View => html`<div>
  ${of?.map(({ unit, from, to: end, amount }) => {
    const what = isPoints
      ? say(`${count(amount)} 积分`, `${count(amount)} points`)
      : `${massText(amount)} (${wayOf(unit.split(':')[1] ?? '')})`;
    return html`<div>
      ${what}
      ${say('：', ': ')}
      ${placeName(from, isPoints)} → ${placeName(end, isPoints)}
    </div>`;
  })}
</div>`;

function figureText({ class: unit, region, month, grams, basis }: Figure): string {
  const reasons = {
    crowd: say(
      '人数已足够，含此前未公布的部分',
      'it covers enough people, and includes what was not published before',
    ),
    tonnes: say(
      '尚未分区公布的部分，按整吨计',
      'whole tonnes of what is not yet published by district',
    ),
    venues: say('只涉及场所，不涉及个人', 'it concerns only venues'),
    whole: say('整批撤销', 'a whole batch was revoked'),
  };
  const cell = [
    wayOf(unit.split(':')[1] ?? ''),
    region && regionName(region),
    month && monthWords(month, ''),
  ];
  const where = cell.filter(Boolean).join(say('，', ', '));
  return say(
    `${massText(grams)}（${where}）：${reasons[basis]}`,
    `${massText(grams)} (${where}): ${reasons[basis]}`,
  );
}

// Anybody can write anything into a command that the ledger refuses.
const notShown = (): string =>
  say(
    '被拒绝的指令不在此显示内容，全文见回执。',
    'The content of a rejected command is only in its receipt.',
  );

/** What happened, for everybody. */
function plainFacts({ leaf }: ProvenLeaf, members: Member[]): Fact[] {
  const { effects } = leaf as unknown as Content;
  const facts: Fact[] = [];
  if (leaf.outcome !== 'applied')
    facts.push({
      name: say('结果', 'Outcome'),
      shown: say('已拒绝，未产生变更', 'refused, so nothing has changed'),
    });
  if (effects?.figures)
    facts.push({
      name: say('公布的减排量', 'Published'),
      shown: effects.figures.map((each) => html`<div>${figureText(each)}</div>`),
    });
  if (effects?.replaced)
    facts.push({
      name: say('替换的记录', 'Records replaced'),
      shown: count(effects.replaced.records),
    });
  if (effects?.credits)
    facts.push({ name: say('减排量', 'Grams'), shown: moves(effects.credits, false) });
  if (effects?.points)
    facts.push({ name: say('积分', 'Points'), shown: moves(effects.points, true) });
  const signers = { name: say('签名方', 'Signer'), shown: signersText(leaf, members) };
  return [...facts.map((fact) => ({ ...fact, ...fromEntry })), signers];
}

/** The entry as programs read it. */
function exactFacts({ leaf, body }: ProvenLeaf): Fact[] {
  const { block, code, reason } = leaf as unknown as Content;
  const what = leaf.class === 'open' ? body : leaf.public;
  const isApplied = leaf.outcome === 'applied';
  return [
    { name: say('类型', 'Type'), shown: html`<code>${leaf.type}</code>` },
    ...(isApplied
      ? []
      : [{ name: say('拒绝原因', 'Reason'), shown: html`<code>${code} ${reason}</code>` }]),
    { name: say('区块', 'Block'), shown: html`<a href=${to('blocks', `${block}`)}>${block}</a>` },
    ...(leaf.id
      ? [{ name: say('指令编号', 'Command'), shown: html`<code>${leaf.id}</code>` }]
      : []),
    {
      name: say('公开内容', 'Public data'),
      shown: isApplied ? html`<pre>${JSON.stringify(what, null, 1)}</pre>` : notShown(),
    },
    {
      name: say('签名密钥', 'Signed with'),
      shown: leaf.signers?.map((key) => html`<div><code>${key}</code></div>`) ?? '–',
    },
  ].map((fact) => ({ ...fact, ...fromEntry }));
}

async function saveReceipt(index: number): Promise<void> {
  saveProof(`${index}.receipt`, await askText(`v1/leaves/${index}/receipt`));
}

export default function Entry({ rest: [text = ''] }: Place): View {
  const index = Number(text);
  const { value, check, problem } = useJson<{
    value: { type: string; outcome: string; time: number } | null;
  }>(`v1/leaves/${encodeURIComponent(text)}`);
  const proof = useProof(value ? [index] : []);
  const members = useAll<Member>('v1/members').value ?? [];
  const [proven] = proof.leaves;
  const title = useAnswer(`${proven?.index}`, async () => proven && explainEntry(proven.leaf));
  if (!value) return Instead({ check, problem });
  const type = proven?.leaf.type ?? value.value?.type ?? '';
  const isApplied = proven?.leaf.outcome === 'applied';
  const links = proven && isApplied ? subjects(type, proven.leaf.effects as Effects) : [];
  if (isApplied && type === 'declaration.file') {
    links.push([
      say('声明详情', 'The declaration'),
      to('declarations', `${proven.body.withdrawn ? proven.body.replaces : proven.leaf.id}`),
    ]);
  }
  const at = proven?.leaf.time ?? value.value?.time ?? 0;
  return html`<article>
    <h1>${title.value?.() ?? titleOfEntry(type, proven?.leaf.outcome ?? value.value?.outcome)}</h1>
    <p class="soft" data-fact data-mark=${proven ? 'checked' : 'told'}>
      ${say(`第 ${count(index)} 条 · ${moment(at)}`, `No. ${count(index)} · ${moment(at)}`)}
    </p>
    ${withheldIn(proof)}
    ${links.map(([title, link]) => html`<p><a href=${link}>${title}</a></p>`)}
    ${proven && html`<${FactList} facts=${plainFacts(proven, members)} proof=${proof} />`}
    ${proven && html`<details class="opens">
      <summary>${say(proven.order ? '查看条目数据' : '查看原文', 'Raw entry')}</summary>
      <${FactList} facts=${exactFacts(proven)} proof=${proof} />
    </details>`}
    ${proven && html`<${AnchorNote} entry=${index} />`}
    <${Sources} proof=${proof} indexes=${[index]} />
    <p class="below">
      ${!proven?.order && html`<button class="quiet" onClick=${() => saveReceipt(index)}>
        ${say('保存回执', 'Save the receipt')}
      </button>`}
      ${index > 0 && html`<a class="button quiet" href=${to('leaf', `${index - 1}`)}>
        ${say('上一条', 'Previous')}
      </a>`}
      <a class="button quiet" href=${to('leaf', `${index + 1}`)}>${say('下一条', 'Next')}</a>
    </p>
  </article>`;
}
