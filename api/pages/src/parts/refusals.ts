// Why something was refused, in the language of the page. Every screen shows refusals through this.
import type { refusalText } from '../../../js/src/app/refusals.js';
import { say, time, titleOf } from '../text.js';

let sentenceOf: typeof refusalText | undefined;

/** The sentences would slow the first screen down, so they come with the later ones: see `sentences.ts`. */
export const learnSentences = (given: typeof refusalText): void => void (sentenceOf = given);

export function reasonText(problem: Parameters<typeof refusalText>[0]): string {
  const { detail = '', detail_zh } = problem;
  return sentenceOf ? titleOf(sentenceOf(problem, time)) : say(detail_zh || detail, detail);
}
