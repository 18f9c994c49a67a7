// The counter: a code comes, and one result fills the screen. A new code removes it at once.
import { recall, remember } from '../memory.js';
import { client } from '../parts/client.js';
import { useScanner } from '../parts/scanner.js';
import { routeOf, to, withFilter } from '../route.js';
import { type View, html, useLayoutEffect, useState } from '../view.js';
import { Earlier } from './earlier.js';
import { TakenOnTrust } from './on_trust.js';
import { type Sent, forget, onItsWay } from './outbox.js';
import { type Shown, codeAtEnd, readShown } from './pickup.js';
import { NoCode, Purchase } from './purchase.js';
import { Result } from './result.js';
import { Scan } from './scan.js';
import type { Till } from './till.js';
import { acceptSent, maySellOffline } from './trusted.js';

interface Seen {
  /** Counts the codes, so that the same one again is asked about again. */
  n: number;
  /** Null: it was no pickup code. */
  shown: Shown | null;
}

const freshMs = 10 * 60_000;

/** When the last sale was signed whose customer had to step aside before its answer came. */
const lastLeft = (): number => Number(recall('left sale'));

/** The page was loaded again while this customer was there. Results from earlier stand in the list. */
const isFresh = ({ signed }: Sent): boolean =>
  client.now() - signed < freshMs && signed > lastLeft();

/** Without a key, a result returns only to the tab that showed it. Browsers that cannot tell count as reloaded. */
const isReloaded = (): boolean =>
  performance
    .getEntriesByType('navigation')
    .every((entry) => !('type' in entry) || entry.type === 'reload');

/** On the shop's other screens, a scanned pickup code opens the counter. */
export function AwayFromCounter(): View {
  const take = (text: string): void => {
    if (readShown(text)) location.hash = `${to('shop')}?code=${encodeURIComponent(text)}`;
  };
  useScanner({ take, codeAtEnd });
  return null;
}

interface Place {
  /** Null while no key is open. Answers to what was sent are shown all the same. */
  till: Till | null;
  kept: Sent[];
  /** What stands below the counter while no customer is there. */
  children?: unknown;
}

export function Counter({ till, kept, children }: Place): View {
  const [seen, setSeen] = useState<Seen | null>(null);
  const [current, setCurrent] = useState(() =>
    till || isReloaded() ? (kept.find(isFresh)?.id ?? '') : '',
  );
  const [isCamera, setCamera] = useState(false);
  const [taken, setTaken] = useState<{ points: string; why: string } | null>(null);
  const ticket = kept.find(({ id }) => id === current);
  const leave = (): void => {
    if (ticket?.answer) forget(ticket);
    else if (ticket && isFresh(ticket)) remember('left sale', `${ticket.signed}`);
    setCurrent('');
    setTaken(null);
  };
  const next = (): void => {
    leave();
    setSeen(null);
  };
  const take = (text: string, isFromCamera = false): void => {
    if (!till) return leave();
    const shown = readShown(text);
    const same = shown && onItsWay(shown.redemption);
    setCamera(isFromCamera);
    setTaken(null);
    if (!same || same.id !== current) leave();
    if (same) setCurrent(same.id); // the same code again is the same sale
    setSeen(same ? null : { n: (seen?.n ?? 0) + 1, shown });
  };
  const sold = (id: string): void => {
    setSeen(null);
    setCurrent(id);
  };
  useScanner(till || ticket ? { take, codeAtEnd } : null);
  // A code in the address counts as scanned, once. The cashier still has to confirm the sale.
  const linked = till && routeOf(location.hash).query.get('code');
  useLayoutEffect(() => {
    if (!linked) return;
    history.replaceState(history.state, '', withFilter('code', ''));
    take(linked);
  }, [linked]);
  if (till && seen) {
    return seen.shown
      ? html`<${Purchase}
          key=${seen.n}
          till=${till}
          shown=${seen.shown}
          sold=${sold}
          next=${next}
        />`
      : html`<${NoCode} key=${seen.n} next=${next} />`;
  }
  // After a refusal the sale still waits for its answer, which replaces the refusal.
  if (taken && !ticket?.answer) return html`<${TakenOnTrust} ...${taken} next=${next} />`;
  if (ticket) {
    const sellOffline =
      till && maySellOffline(till, ticket.about.secret)
        ? () => setTaken({ points: ticket.about.points, why: acceptSent(till, ticket) })
        : null;
    return html`<${Result}
      key=${ticket.id}
      sent=${ticket}
      till=${till}
      next=${next}
      sellOffline=${sellOffline}
    />`;
  }
  return html`<div>
    ${till && html`<${Scan} take=${take} isCamera=${isCamera} />`}
    <${Earlier} kept=${kept} till=${till} show=${(sent: Sent) => setCurrent(sent.id)} />
    ${typeof children === 'function' ? (children as (sent: typeof sold) => View)(sold) : children}
  </div>`;
}
