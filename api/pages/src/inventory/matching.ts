// Patterns that count only after certain text. A lookbehind would say the same, but iOS before 16.4 rejects it.

/** `before` has up to two characters that precede the match, and `rest` begins with the match. */
export type Start = (before: string, rest: string) => boolean;

export const notAfter =
  (ending: RegExp): Start =>
  (before) =>
    !ending.test(before);

/** `pattern` must be global, and match no empty text. */
export function matchesIn(text: string, pattern: RegExp, canStart: Start): RegExpExecArray[] {
  const found = [];
  pattern.lastIndex = 0;
  for (let match = pattern.exec(text); match; match = pattern.exec(text)) {
    const { index } = match;
    if (canStart(text.slice(Math.max(0, index - 2), index), text.slice(index))) found.push(match);
    else pattern.lastIndex = index + 1;
  }
  return found;
}

export function replaceIn(
  text: string,
  pattern: RegExp,
  canStart: Start,
  replace: (match: RegExpExecArray) => string,
): string {
  let [result, end] = ['', 0];
  for (const match of matchesIn(text, pattern, canStart)) {
    result += text.slice(end, match.index) + replace(match);
    end = match.index + match[0].length;
  }
  return result + text.slice(end);
}
