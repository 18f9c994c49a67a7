// The code of a certificate as an address, so that an ordinary scanner opens the page that checks it. The
// certificate stands behind `#`: no node learns which one is looked at, or the name on it.
import { isCompact } from '../../js/src/compact.js';

const place = '#/verify/';

export const addressOfCode = (code: string, pages: string): string =>
  `${pages}${place}${code.trim()}`;

// More letters than these do not fit into a QR code. Without an address they are capitals only, and take less room.
const lettersMost = 2953;

export function textForCode(text: string, pages: string | null): string {
  const address = pages ? addressOfCode(text, pages) : text;
  return address.length > lettersMost ? text : address;
}

/** The code in a scanned or pasted text, which can be such an address. */
export function codeIn(text: string): string {
  const [, behind] = text.split(place, 2);
  if (!behind) return text;
  try {
    return decodeURIComponent(behind);
  } catch {
    return behind;
  }
}

export const hasCode = (text: string): boolean => isCompact(codeIn(text));

const isOfThisMachine = (address: string): boolean =>
  /^(localhost|127(\.\d+){3}|\[::1\])$/.test(new URL(address).hostname);

/**
 * Where everybody can open the pages of the ledger: `api.public_url`, with which the node begins the link
 * `verify` of a certificate, or else the address of this page. Null if only this machine can open it.
 */
export function publicPages(verify: string, page: string): string | null {
  const stated = /^(https?:\/\/.+?)\/v1\//.exec(verify)?.[1];
  if (stated) return `${stated}/`;
  return /^https?:/.test(page) && !isOfThisMachine(page) ? page : null;
}
