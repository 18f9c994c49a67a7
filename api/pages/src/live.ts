// Follows what happens on the ledger, so that a page can show it without being asked.
import { nodeAddress } from './node.js';
import { useEffect, useState } from './view.js';

const types =
  'activity.submit,activity.attest,activity.revoke,credit.retire,redemption.confirm,offer.publish,offer.revise';
const pauseMs = 4000;

export interface Live {
  /** Grows when something has happened: use it as the version of answers. */
  version: number;
  isOpen: boolean;
}

/** Several events in a short time count as one. A page in the background follows nothing. */
export function useLive(): Live {
  const [live, setLive] = useState<Live>({ version: 0, isOpen: false });
  useEffect(() => {
    let source: EventSource | null = null;
    let waiting = 0;
    let reopening = 0;
    let wasAway = document.hidden;
    const grow = (): void => {
      waiting = 0;
      setLive((now) => ({ ...now, version: now.version + 1 }));
    };
    const open = (): void => {
      source = new EventSource(`${nodeAddress()}v1/events?after=now&types=${types}`);
      source.onopen = () => setLive((now) => ({ ...now, isOpen: true }));
      source.onerror = () => {
        setLive((now) => ({ ...now, isOpen: false }));
        // A browser reconnects after a lost line, but gives up after an answer such as a proxy's 502.
        if (source?.readyState !== EventSource.CLOSED) return;
        close();
        wasAway = true;
        reopening = window.setTimeout(follow, pauseMs);
      };
      for (const type of types.split(',')) {
        source.addEventListener(type, () => {
          waiting ||= window.setTimeout(grow, pauseMs);
        });
      }
    };
    const close = (): void => {
      source?.close();
      source = null;
    };
    const follow = (): void => {
      if (document.hidden) close();
      else if (!source) {
        open();
        if (wasAway) grow(); // nobody has told what happened meanwhile
      }
      wasAway = document.hidden;
    };
    follow();
    document.addEventListener('visibilitychange', follow);
    return () => {
      document.removeEventListener('visibilitychange', follow);
      clearTimeout(waiting);
      clearTimeout(reopening);
      close();
    };
  }, []);
  return live;
}
