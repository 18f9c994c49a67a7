// A verdict that one person of the verifier has signed, for a colleague to sign, too. It is a file like that of
// `tanji attest --envelope`, so each of them can use the desk or the command line.
import { fromBase64 } from '../../../js/src/bytes.js';
import type { Scheme } from '../../../js/src/contract.js';
import { commandType, signedBytes } from '../../../js/src/hash.js';
import { type Command, textIn } from '../command.js';
import { readAll } from '../node.js';
import type { AnyVerdict } from '../parts/batch_looked.js';
import { client } from '../parts/client.js';
import { verifySignature } from '../proof/ed25519.js';
import { say } from '../text.js';
import { dayMs } from '../zone.js';
import type { Finding } from './notes.js';
import type { Verifier } from './session.js';

export const weekMs = 7 * dayMs - 60_000; // the longest time that the ledger accepts

export interface Handed {
  envelope: string;
  command: Command;
  body: AnyVerdict;
  /** So many people have signed. */
  signatures: number;
}

interface Text {
  type?: string;
  ledger: string;
  id: string;
  not_after: number;
  body: AnyVerdict;
}

/** How many people of the verifier have to sign a verdict in this scheme. */
export async function peopleFor(scheme: string): Promise<number> {
  const data = await readAll<Scheme>('v1/schemes');
  return data.find((each) => each.scheme === scheme)?.reviewers || 1; // 0 is for programs
}

/** Reads the file, and refuses what should not be signed. */
export function readHanded(envelope: string, { ledger, member, key, keys }: Verifier): Handed {
  const text = textIn(envelope);
  const { type, not_after, body, id, ledger: of } = JSON.parse(text ?? '{}') as Text;
  const refuse = (zh: string, en: string): never => {
    throw new Error(say(zh, en));
  };
  if (!text || type !== 'activity.attest')
    return refuse('这不是核查结论的文件。', 'This is not the file of a verdict.');
  if (of !== ledger)
    return refuse('这个结论属于另一个账本。', 'This verdict is for another ledger.');
  if (not_after <= client.now())
    return refuse(
      '文件已过期，请同事重新签署。',
      'The file has expired. Ask your colleague to sign again.',
    );
  const { signatures } = JSON.parse(envelope) as { signatures: { keyid: string; sig: string }[] };
  for (const { keyid, sig } of signatures) {
    const owned = keys.find((each) => each.keyid === keyid);
    const [publicKey, signature] = [fromBase64(owned?.public ?? ''), fromBase64(sig)];
    if (!owned || !publicKey || !signature)
      return refuse(
        `签署人不属于 ${member}。`,
        `Somebody has signed who does not belong to ${member}.`,
      );
    if (!verifySignature(signedBytes(commandType, text), signature, publicKey)) {
      return refuse(
        '文件在签署后被改动过，请同事重新发送。',
        'The file was changed after it was signed. Ask your colleague to send it again.',
      );
    }
  }
  if (signatures.some(({ keyid }) => keyid === key)) {
    return refuse(
      '您已经签署过。请把文件发给另一位同事。',
      'You have signed this already. Send the file to a colleague.',
    );
  }
  return {
    envelope,
    command: { id, signed: 0, not_after, text },
    body,
    signatures: signatures.length,
  };
}

/** What the first person found, record by record. `checked` has the records that the verdict's method stands for. */
export function findingsIn(
  { body }: Handed,
  checked: number[] = [],
): { [record: number]: Finding } {
  const findings: { [record: number]: Finding } = {};
  const note = (ranges: [number, number][], is: Finding['is']): void => {
    for (const [first, last] of ranges) {
      for (let record = first; record <= last; record += 1)
        findings[record] = { is, note: '', at: 0 };
    }
  };
  note('looked' in body ? body.looked : checked.map((record) => [record, record]), 'fine');
  note(body.except, 'except');
  return findings;
}

const open = new Map<string, Handed>();

/** The file that was opened for this batch. It is forgotten when the page is closed. */
export const handedFor = (batch: string): Handed | null => open.get(batch) ?? null;
export const keepHanded = (handed: Handed): unknown => open.set(handed.body.batch, handed);
export const dropHanded = (batch: string): unknown => open.delete(batch);
