// What the owner of a shop signs. It stands there in words first, and is sent only after that.
import type { BodyOf, CommandType } from '../../../js/src/contract.js';
import { type Command, compose, envelopeOf } from '../command.js';
import { Signing, sendProven } from '../parts/signing.js';
import { type View, html, useRef, useState } from '../view.js';
import type { Till } from './till.js';

export interface Act<T extends CommandType = CommandType> {
  type: T;
  body: BodyOf<T>;
  /** What it does: the first sentence says it, the others say what follows. */
  says: string[];
  /** Throws if what the body was made from has changed since. */
  checkIsCurrent?: () => Promise<void>;
}

const hourMs = 3_600_000;

interface Acting {
  till: Till;
  act: Act;
  done: () => void;
  back: () => void;
}

/** Shows the act and signs it with the key that is open. */
export function Sign({ till, act, done, back }: Acting): View {
  // Composed once: a second attempt after a lost answer sends the same command.
  const [command] = useState<Command>(() => compose(till.ledger, act.type, act.body, hourMs));
  const wasSent = useRef(false); // then the change may be its own
  const sign = async (): Promise<void> => {
    if (!wasSent.current) await act.checkIsCurrent?.();
    wasSent.current = true;
    await sendProven(envelopeOf(command, till.signer));
  };
  return html`<${Signing}
    says=${act.says}
    text=${command.text}
    sign=${sign}
    done=${done}
    back=${back}
  />`;
}
