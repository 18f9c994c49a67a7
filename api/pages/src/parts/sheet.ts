// What a certificate looks like: how much was retired, for whom and when. On the screen it has the reader's
// language, on paper both.
import type { CompactVerdict } from '../../../js/src/compact.js';
import { wayOf } from '../activities.js';
import { regionName } from '../regions.js';
import {
  type Bilingual,
  type Language,
  count,
  decimal,
  inLanguage,
  languageNow,
  say,
  titleOf,
} from '../text.js';
import { type View, html } from '../view.js';
import { formatted, longDate, shortTime, zoneName } from '../zone.js';
import type { Standing } from './marks.js';
import { purposeName } from './retired.js';
import { SyntheticLabel } from './synthetic.js';

export interface Certified {
  /** Who retired them: a member, or the account of a person. */
  holder: string;
  /** `scheme:methodology:region:year` */
  class: string;
  grams: string;
  /** Null if the name is not public. */
  beneficiary: string | null;
  /** The figure that proves the name. */
  namedBy: string;
  purpose: string;
  statement: string;
  time: number;
  first: string;
  last: string;
  id: string;
  signers: string[];
}

interface Retired {
  account: string;
  class: string;
  amount: string;
  purpose: string;
  beneficiary: string | null;
  statement?: string;
}

/** What the code of a certificate proves, all from the signed entry. Null if that retired nothing. */
export function certifiedBy({ leaf, name, cosigners }: CompactVerdict): Certified | null {
  if (!leaf?.effects.retirement) return null;
  // What the holder asked for. Of a user, the ledger has only this much.
  const stated = leaf.public ?? (JSON.parse(leaf.payload ?? '{}') as { body: unknown }).body;
  const {
    account,
    amount,
    beneficiary,
    purpose,
    statement = '',
    class: unit,
  } = stated as unknown as Retired;
  const { first, last } = leaf.effects.retirement;
  const { id, time: at } = leaf;
  return {
    holder: account,
    class: unit,
    grams: amount,
    beneficiary: leaf.effects.inventory?.title ?? (name || beneficiary),
    namedBy: 'beneficiary',
    purpose,
    statement,
    time: at,
    first,
    last,
    id,
    signers: cosigners,
  };
}

/** All digits, because a certificate leaves nothing out. */
function exactMass(grams: string): [string, string] {
  if (grams.length > 6) return [decimal(grams, 6, 6), say('吨', 't')];
  return grams.length > 3 ? [decimal(grams, 3, 3), say('公斤', 'kg')] : [grams, say('克', 'g')];
}

/** Goes on behind the amount. */
const sentence = ({ beneficiary }: Certified): string =>
  beneficiary
    ? say(
        `二氧化碳减排量已为“${beneficiary}”注销，不可再次使用。`,
        `of saved CO₂ were retired for “${beneficiary}” and cannot be used again.`,
      )
    : say(
        '二氧化碳减排量已注销，不可再次使用。受益人为个人，为保护隐私不公开姓名。',
        'of saved CO₂ were retired for a person whose name is withheld for privacy, and cannot be used again.',
      );

function source({ class: unit }: Certified): string {
  const [scheme = '', method = '', region = '', year = ''] = unit.split(':');
  const from = [wayOf(method), regionName(region), year].join(say('，', ', '));
  return `${from} (${method}, ${scheme})`;
}

/** With the time zone, because a paper is read everywhere. */
const timeText = (ms: number): string =>
  `${formatted(say('zh-CN', 'en-GB'), { ...longDate, ...shortTime }, ms)} (${zoneName()})`;

interface Shown {
  of: Certified;
  names?: Map<string, Bilingual>;
  /** What was checked of a figure, by the name that the file gives it. */
  standing?: (figure: string) => Standing;
  onPaper?: boolean;
  isSynthetic?: boolean;
  /** How others check it. */
  children?: View;
}

export function Sheet({
  of,
  names,
  standing = () => 'checked',
  onPaper,
  isSynthetic,
  children,
}: Shown): View {
  const languages: Language[] = onPaper ? ['zh', 'en'] : [languageNow()];
  /** The same in each language of the sheet, one below the other. */
  const each = (text: () => string): View[] =>
    languages.map((language) => html`<span lang=${language}>${inLanguage(language, text)}</span>`);
  const label = (zh: string, en: string): View[] => each(() => say(zh, en));
  const [figure] = exactMass(of.grams);
  const nameOf = (member: string): string => titleOf(names?.get(member), member);
  const grams = onPaper || languageNow() === 'en' ? 'g CO₂' : '克';
  // Anybody can write a sentence into a file. It stands here only if the ledger has it.
  const isStated = of.statement && standing('statement') === 'checked';
  const rows: [View[], string, unknown][] = [
    [
      label('减排量', 'Retired'),
      'grams',
      `${count(of.grams)} ${grams} (${decimal(of.grams, 6, 6)} t)`,
    ],
    [
      label('注销方', 'Retired by'),
      'account',
      each(() => titleOf(names?.get(of.holder), say('个人账户，姓名不公开', 'a personal account'))),
    ],
    [label('日期', 'Date'), 'time', each(() => timeText(of.time))],
    [label('来源', 'Source'), 'class', each(() => source(of))],
    [label('用途', 'Purpose'), 'purpose', each(() => purposeName(of.purpose))],
    ...(isStated
      ? [[label('声明', 'Statement'), 'statement', of.statement] as [View[], string, unknown]]
      : []),
    [label('减排量序号', 'Serial numbers'), 'first', `${count(of.first)} – ${count(of.last)}`],
    [label('编号', 'ID'), 'id', html`<code>${of.id}</code>`],
  ];
  const isProven = standing('grams') === 'checked' && standing(of.namedBy) === 'checked';
  return html`<section class="sheet ${onPaper ? 'bilingual' : ''}">
    ${isSynthetic && html`<${SyntheticLabel} />`}
    <h1>${label('碳减排量注销证书', 'Certificate of retirement')}</h1>
    <div class="finding" data-fact data-mark=${isProven ? 'checked' : 'told'}>
      <b>${figure}${each(() => exactMass(of.grams)[1])}</b>
      <p class="big">${each(() => sentence(of))}</p>
    </div>
    <dl class="facts">
      ${rows.map(
        ([name, key, shown]) => html`<div data-fact data-mark=${standing(key)}>
          <dt>${name}</dt>
          <dd><span>${shown}</span></dd>
        </div>`,
      )}
    </dl>
    <p class="signers">
      ${label('签名单位', 'Signed by')} <b>${of.signers.map(nameOf).join(' · ')}</b>
    </p>
    ${children}
  </section>`;
}
