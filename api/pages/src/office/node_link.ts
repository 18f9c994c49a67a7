// Links from the office to the node's pages, which have another origin and so remember their own language.
import { languageNow } from '../text.js';
import type { GatewayInfo } from './api.js';

/** The verifier console: that of this office, or the node's if the gateway signs no verdicts. */
export const consoleLink = ({ parts, office }: GatewayInfo): string =>
  `${parts.includes('verdicts') ? 'verifier' : `${office.node}/`}#/verifier`;

/** Adds the office's language to a link. `lang` must be the last parameter, where `../main.ts` looks for it. */
export const withLanguage = (link: string): string =>
  `${link}${link.includes('?') ? '&' : '?'}lang=${languageNow()}`;
