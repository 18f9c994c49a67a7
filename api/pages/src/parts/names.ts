// Names of members and documents, for lists that have only their short forms.
import type { Document, Member } from '../../../js/src/contract.js';
import { askJson } from '../node.js';
import { to } from '../route.js';
import { type Bilingual, titleOf } from '../text.js';
import { type View, html, useAll, useRef, useState } from '../view.js';
import { useTrust } from './trust_bar.js';

type Names = Map<string, Bilingual>;

/** A member's account has its short name, and a venue's has a hexadecimal ID. */
export const isMember = (account: string): boolean => !/^[0-9a-f]{32}$/.test(account);

/**
 * The names of members. `/v1/members` leaves out shops, of which a city can have thousands. So `get` requests a
 * missing name, once per view, and the view renders again when it arrives. Iterating gives the names known so far.
 */
export function useMembers(): Names {
  const { value: listed } = useAll<Member>('v1/members');
  const [shops, setShops] = useState<Member[]>([]);
  const requested = useRef(new Set<string>()).current;
  const names = new Map([...(listed ?? []), ...shops].map(({ member, name }) => [member, name]));
  const get = (id: string): Bilingual | undefined => {
    if (listed && !names.has(id) && !requested.has(id) && id && isMember(id)) {
      requested.add(id);
      askJson<Member>(`v1/members/${encodeURIComponent(id)}`).then(
        (shop) => setShops((known) => [...known, shop]),
        () => undefined, // the view keeps showing the short name
      );
    }
    return names.get(id);
  };
  return Object.assign(new Map(names), { get });
}

/** The names that the genesis file proves. Later members are shown with their short names. */
export function useFounders(): Names {
  const { value } = useTrust();
  return new Map(value?.genesis.members.map(({ member, name }) => [member, name]));
}

export function useMethodologies(): Names {
  const { value } = useAll<Document>('v1/methodologies');
  return new Map(value?.map(({ ref, title }) => [ref, title as unknown as Bilingual]));
}

export const options = (names: Names): [string, string][] =>
  [...names].map(([name, title]) => [name, titleOf(title, name)]);

export const linkTo = (page: string, name: string | null, names?: Names): View =>
  name ? html`<a href=${to(page, name)}>${titleOf(names?.get(name), name)}</a>` : '–';
