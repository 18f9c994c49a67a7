// Links from the office to the node's pages, which have another origin and so remember their own language.
import { languageNow } from '../text.js';

/** Adds the office's language to a link. `lang` must be the last parameter, where `../main.ts` looks for it. */
export const withLanguage = (link: string): string =>
  `${link}${link.includes('?') ? '&' : '?'}lang=${languageNow()}`;
