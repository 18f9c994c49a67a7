// Published documents never change, and many have their texts in one language only. The translations of
// those that ship with Tanji are in translations.json.
import { texts, names } from './translations.json';
import { type Bilingual, languageNow } from './text.js';

type Translations = { [original: string]: Partial<Bilingual> };

const numbers = /(^|[^A-Za-z\d.])(\d+(?:\.\d+)?)/g;

/**
 * A text of a document in the language of the reader, or as it was published. Texts that differ only in their
 * numbers have one translation, with `#` for each number.
 */
export function translated(original: string): string {
  const own = (texts as Translations)[original]?.[languageNow()];
  if (own) return own;
  const found = [...original.matchAll(numbers)].map(([, , number]) => number);
  const like = (texts as Translations)[original.replace(numbers, '$1#')]?.[languageNow()];
  return like?.replace(/#/g, () => found.shift() ?? '') ?? original;
}

/** The language of a text that could not be translated, for those who hear the page. */
export const languageOf = (text: string): string | null => {
  const isChinese = /\p{Script=Han}/u.test(text);
  const own = isChinese ? 'zh' : 'en';
  return own === languageNow() ? null : own;
};

/** `distance_m` in a formula as `distance`. Names that are not known here stay as they are. */
export const namedInWords = (formula: string): string =>
  formula.replace(
    /[a-z][a-z0-9_]*/g,
    (name) => (names as Translations)[name]?.[languageNow()] ?? name,
  );
