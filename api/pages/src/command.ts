// Commands as the ledger takes them: a text with its type and id, and signatures over it.
import { fromBase64, toBase64, toHex, utf8 } from '../../js/src/bytes.js';
import type { BodyOf, CommandType } from '../../js/src/contract.js';
import { commandType } from '../../js/src/hash.js';
import { client } from './parts/client.js';
import type { Key } from './parts/key.js';
import { unprovenTwin } from './unproven.js';

export interface Command {
  id: string;
  signed: number;
  not_after: number;
  /** What a signature covers. */
  text: string;
}

const secondVersions: CommandType[] = [
  'redemption.confirm',
  'redemption.refund',
  'offer.publish',
  'offer.revise',
];

/** A batch that was submitted under rules 1 or 2 takes version 1 of the verdict, which names no method. */
function versionOf(type: CommandType, body: object): number {
  if (type === 'activity.attest') return 'method' in body ? 3 : 1;
  return secondVersions.includes(type) ? 2 : 1;
}

export const fresh = (): string => toHex(crypto.getRandomValues(new Uint8Array(16)));

/** The command itself, or the earlier one that it repeats if that may have been executed. */
export function orEarlier(command: Command): Command {
  const text = unprovenTwin(command.text) ?? command.text;
  const { id, not_after } = JSON.parse(text) as Command;
  return { ...command, id, not_after, text };
}

/** A command, which the ledger takes for so many milliseconds. It executes each id once. Without an id, see orEarlier(). */
export function compose<T extends CommandType>(
  ledger: string,
  type: T,
  body: BodyOf<T>,
  validMs: number,
  givenId?: string,
): Command {
  const [id, signed, v] = [givenId ?? fresh(), client.now(), versionOf(type, body)];
  const not_after = signed + validMs;
  const text = JSON.stringify({ type, v, ledger, id, not_after, salt: fresh(), body });
  const command = { id, signed, not_after, text };
  return givenId ? command : orEarlier(command);
}

interface Envelope {
  payloadType: string;
  payload: string;
  signatures: { keyid: string; sig: string }[];
}

/** The signed text of an envelope that somebody else has made. Null if it is none. */
export function textIn(envelope: string): string | null {
  try {
    const { payloadType, payload } = JSON.parse(envelope) as Envelope;
    const bytes = fromBase64(payload);
    return payloadType === commandType && bytes ? new TextDecoder().decode(bytes) : null;
  } catch {
    return null;
  }
}

/** The envelope with one more signature. REQUIRES: textIn() can read it. */
export function withSignature(envelope: string, key: Key): string {
  const { signatures, ...rest } = JSON.parse(envelope) as Envelope;
  const sig = toBase64(key.sign(commandType, textIn(envelope) ?? ''));
  const others = signatures.filter(({ keyid }) => keyid !== key.id);
  return JSON.stringify({ ...rest, signatures: [...others, { keyid: key.id, sig }] });
}

/** What is sent. Without a key it can only be tried, and the ledger executes nothing. */
export function envelopeOf({ text }: Command, key: Key | null): string {
  const signatures = key ? [{ keyid: key.id, sig: toBase64(key.sign(commandType, text)) }] : [];
  return JSON.stringify({ payloadType: commandType, payload: toBase64(utf8(text)), signatures });
}
