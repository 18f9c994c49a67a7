// What the code at the door proves: what was emitted, and whether all of it is covered. On the screen it has the
// reader's language, on paper both.
import type { CompactVerdict } from '../../../js/src/compact.js';
import type { Inventory, InventoryFile } from '../../../js/src/contract.js';
import { SyntheticLabel } from '../parts/synthetic.js';
import {
  type Bilingual,
  type Language,
  count,
  inLanguage,
  languageNow,
  say,
  titleOf,
} from '../text.js';
import { type View, html } from '../view.js';
import { formatted, longDate } from '../zone.js';
import { tonnesText } from './sums.js';
import { coveredText, ownSavingText, periodName } from './words.js';

export interface Shown extends Pick<
  Inventory,
  'id' | 'title' | 'from' | 'to' | 'emitted' | 'green' | 'retired'
> {
  state: 'filed' | 'neutral';
  verifier?: string;
  /** Grams that credits of other registries cover. */
  outside?: string;
  time: number;
  signers: string[];
  /** When it was filed, which is when the verifier signed. The code does not say it. */
  filed?: number;
  /** As the node reports it. The code does not say it. */
  ownSaving?: string | undefined;
  /** What the holder says beside the figures. It is too long for the code. */
  said?: Pick<InventoryFile, 'boundary' | 'left_out'>;
}

/** What the signed entry says about an inventory. Null if it is about something else. */
export function inventoryIn({ leaf, cosigners }: CompactVerdict): Shown | null {
  const { inventory } = (leaf?.effects ?? {}) as { inventory?: Omit<Shown, 'time' | 'signers'> };
  return leaf && inventory ? { ...inventory, time: leaf.time, signers: cosigners } : null;
}

const coveredOf = (shown: Shown): string =>
  shown.state === 'neutral' ? say('已全部抵消', 'fully offset') : coveredText(shown);

/** `38.52 t of CO₂ emitted, fully offset` */
function emittedOf(shown: Shown): string {
  const [emitted, covered] = [tonnesText(shown.emitted), coveredOf(shown)];
  return say(`排放二氧化碳 ${emitted}，${covered}`, `${emitted} of CO₂ emitted, ${covered}`);
}

const dayOf = (ms: number): string => formatted(say('zh-CN', 'en-GB'), longDate, ms);

/** `绿证 6,469 克，减排量 1,000 克`. What is zero is left out, if the other is not. */
function coversOf({ green, outside, retired }: Shown): string {
  const parts = [
    ...(green === '0'
      ? []
      : [say(`绿证 ${count(green)} 克`, `green certificates ${count(green)} g`)]),
    ...(outside
      ? [say(`外部碳信用 ${count(outside)} 克`, `external credits ${count(outside)} g`)]
      : []),
    ...(retired === '0' && (green !== '0' || outside)
      ? []
      : [say(`减排量 ${count(retired)} 克`, `retired ${count(retired)} g`)]),
  ];
  return parts.join(say('，', ', '));
}

// The code needs most of the page, and leaves one line for each text. A Chinese character is as wide as two letters.
const lineWidth = 50;

/** As much of what the holder says as has room on paper. */
export function startOf(text: string): string {
  let width = 0;
  const letters = [...text];
  const end = letters.findIndex((letter) => (width += letter > '\u2e7f' ? 2 : 1) > lineWidth);
  return end < 0 ? text : `${letters.slice(0, end).join('')}…`;
}

interface Paper {
  of: Shown;
  names?: Map<string, Bilingual>;
  onPaper?: boolean;
  isSynthetic?: boolean;
  /** How others check it. */
  children?: View;
}

export function DoorSheet({ of, names, onPaper, isSynthetic, children }: Paper): View {
  const languages: Language[] = onPaper ? ['zh', 'en'] : [languageNow()];
  /** The same in each language of the sheet, one below the other. */
  const each = (text: () => string): View[] =>
    languages.map((language) => html`<span lang=${language}>${inLanguage(language, text)}</span>`);
  const label = (zh: string, en: string): View[] => each(() => say(zh, en));
  const nameOf = (member: string): string => titleOf(names?.get(member), member);
  const verifier = (): string => {
    if (!of.verifier) return say('自行声明，未经核查', 'Self-declared');
    return [nameOf(of.verifier), ...(of.filed ? [dayOf(of.filed)] : [])].join(say('，', ', '));
  };
  const isNeutral = of.state === 'neutral';
  const { ownSaving } = of;
  const saidOf = (text?: string | null): unknown =>
    text ? html`<bdi>${startOf(text)}</bdi>` : each(() => say('未说明', 'Not stated'));
  const inInventory = each(() => say('详见排放清单', 'See the inventory'));
  const rows: [View[], unknown][] = [
    [label('核算边界', 'Boundary'), of.said ? saidOf(of.said.boundary) : inInventory],
    ...(of.said
      ? [[label('排除项', 'Exclusions'), saidOf(of.said.left_out)] as [View[], unknown]]
      : []),
    [label('核查', 'Verified by'), each(verifier)],
    [
      label(isNeutral ? '完成抵消' : '截至', isNeutral ? 'Fully offset on' : 'As of'),
      each(() => dayOf(of.time)),
    ],
    [label('抵消方式', 'Offset by'), each(() => coversOf(of))],
    // On paper it stands below the code.
    ...(onPaper ? [] : [[label('编号', 'ID'), html`<code>${of.id}</code>`] as [View[], unknown]]),
    [label('签名单位', 'Signed by'), html`<b>${of.signers.map(nameOf).join(' · ')}</b>`],
  ];
  return html`<section class="sheet door ${onPaper ? 'bilingual' : ''}" data-inventory=${of.state}>
    <div class="lead" data-fact data-mark="checked">
      ${isSynthetic && html`<${SyntheticLabel} />`}
      <h1 class=${startOf(of.title) === of.title ? null : 'long'}><bdi>${of.title}</bdi></h1>
      <p>${each(() => periodName(of.from, of.to))}</p>
      <p class="claim">
        ${isNeutral
          ? label('碳中和', 'Carbon neutral')
          : label('碳排放公示', 'Emissions statement')}
      </p>
      <p>${each(() => emittedOf(of))}</p>
    </div>
    ${ownSaving && html`<p class="own-saving" data-own-saving>
      ${each(() => ownSavingText(ownSaving))}
    </p>`}
    <dl class="facts">
      ${rows.map(
        ([name, shown]) => html`<div data-fact data-mark="checked">
          <dt>${name}</dt>
          <dd><span>${shown}</span></dd>
        </div>`,
      )}
    </dl>
    ${children}
  </section>`;
}
