// Sends the commands of one key: that of a custodian's back end, or of a busy till. Commands that wait
// together are signed as a group, with one signature (docs/formats.md §2.8).
import { type PinOptions, isProvenRefusal, pinLedger } from './applied.js';
import { fromBase64, hasLength, toBase64, toHex, utf8 } from './bytes.js';
import { type Doubt, connect, sleep, unprovenRefusal } from './client.js';
import type { GroupAnswers, Ledger, Outcome, Problem } from './contract.js';
import { commandType, groupText, groupType } from './hash.js';
import { type Envelope, type Key, cosign } from './keys.js';
import { groupLeaf, treeRoot } from './proof/tree.js';
import { type Refusal, refuse } from './refusal.js';
import { voteFirst } from './rules.js';
import type { Surroundings } from './types.js';

export { keyOf } from './keys.js';
export { type PartnerOptions, loginTicket } from './partner.js';
export { Refusal } from './refusal.js';
export { overFetch, overHost } from './transport.js';

export interface SenderOptions extends PinOptions, Pick<Surroundings, 'random' | 'patienceMs'> {
  key: Key;
}

export interface Sender {
  /** A new command without signatures, valid for ten minutes. Store it before you send it. */
  command(type: string, body: object, version?: number): Promise<string>;
  /** Signs a command, which others may have signed, and returns its outcome once a receipt proves it. Sending it twice is safe. */
  send(command: string): Promise<Outcome>;
}

interface Waiting {
  envelope: Envelope;
  /** When the patience ends. */
  end: number;
  isAlone: boolean;
  doubt: Required<Doubt>;
  resolve(outcome: Outcome): void;
  reject(refusal: unknown): void;
}

const commandsMax = 500;
const bytesMax = 1_000_000; // a node takes 1 MiB
const signaturesMax = 16;
const requestsMax = 4;
const validMs = 600_000;
const json = { 'Content-Type': 'application/json' };

const unprovenText = {
  detail: 'A node refuses this without proof, but an earlier attempt may have been executed',
  detail_zh: '节点拒绝了这条指令，但没有给出证明，此前的提交可能已经生效',
};

const noReceiptText = {
  detail: 'The node gave no valid receipt. Send the same command again',
  detail_zh: '节点未提供有效回执，请重新发送同一条指令',
};

const isText = (value: unknown): boolean => typeof value === 'string';

/** Whether a node can read the envelope, and nobody has signed it in another group. */
const isPlain = ({ payloadType, payload, signatures }: Envelope): boolean =>
  payloadType === commandType &&
  isText(payload) &&
  !!fromBase64(payload) &&
  signatures.length < signaturesMax &&
  new Set(signatures.map(({ keyid }) => keyid)).size === signatures.length &&
  signatures.every(
    ({ keyid, sig, ...rest }) =>
      isText(keyid) &&
      /^[0-9a-f]{32}$/.test(keyid) &&
      isText(sig) &&
      hasLength(fromBase64(sig), 64) &&
      !('group' in rest),
  );

/** Takes the commands for one request from the front. */
function takeNext(waiting: Waiting[]): Waiting[] {
  let bytes = 0;
  let count = 0;
  for (const { envelope, isAlone } of waiting) {
    bytes += JSON.stringify(envelope).length;
    if (isAlone || bytes > bytesMax || count === commandsMax) break;
    count += 1;
  }
  return waiting.splice(0, count || 1);
}

function signGroup(envelopes: Envelope[], key: Key): string {
  const root = treeRoot(
    envelopes.map(({ payload }) => groupLeaf(fromBase64(payload) as Uint8Array)),
  );
  const sig = toBase64(key.sign(groupType, groupText(envelopes.length, root)));
  const commands = envelopes.map(({ payload, signatures }) => ({ payload, signatures }));
  return JSON.stringify({ signatures: [{ keyid: key.id, sig }], commands });
}

/** The first signer pays for a command, in a group and alone. */
function signAlone(envelope: Envelope, key: Key): string {
  const { signatures } = JSON.parse(
    cosign(JSON.stringify({ ...envelope, signatures: [] }), key),
  ) as Envelope;
  return JSON.stringify({ ...envelope, signatures: [...signatures, ...envelope.signatures] });
}

/** Asks a node for its time, and for the rules and the voters of the ledger. */
export async function openSender(options: SenderOptions): Promise<Sender> {
  const { key, ledger, patienceMs = 30_000 } = options;
  const client = connect(options.nodes, options.request, patienceMs);
  const [{ rules }, requireApplied] = await Promise.all([
    client.call<Ledger>('/v1/ledger'),
    pinLedger(options, patienceMs),
  ]);
  const tooOld = voteFirst('groups', rules);
  if (tooOld) throw refuse({ code: 'forbidden', detail: tooOld.en, detail_zh: tooOld.zh });
  const fresh = async (): Promise<string> => toHex(Uint8Array.from(await options.random(16)));
  const waiting: Waiting[] = [];
  let requests = 0;
  /** The commands whose `send` has ended with an unknown outcome. */
  const pending = new Set<string>();

  function giveUp(command: Waiting, problem: Partial<Problem>): void {
    const text = problem.reason === unprovenRefusal.reason && unprovenText;
    command.reject(refuse({ ...problem, ...text }, problem.retryable));
  }

  async function onRefusal(command: Waiting, told: Problem): Promise<void> {
    if (told.sentence === 'not_in_groups') return enqueue({ ...command, isAlone: true });
    const { doubt } = command;
    const isBelieved = told.retryable || !doubt.isRaised || (await doubt.isProven(told));
    const problem: Partial<Problem> = isBelieved ? told : unprovenRefusal;
    doubt.isRaised = true;
    const waitMs = (problem.retry_after_s || 0.5) * 1000;
    if (!problem.retryable || Date.now() + waitMs > command.end) giveUp(command, problem);
    else void sleep(waitMs).then(() => enqueue(command));
  }

  async function post(commands: Waiting[]): Promise<void> {
    const [first] = commands as [Waiting];
    if (commands.length === 1) {
      const body = signAlone(first.envelope, key);
      return first.resolve(
        await client.call<Outcome>(
          '/v1/commands?until=certified',
          json,
          body,
          undefined,
          first.doubt,
        ),
      );
    }
    const body = signGroup(
      commands.map(({ envelope }) => envelope),
      key,
    );
    const doubt: Doubt = {
      isRaised: commands.some((command) => command.doubt.isRaised),
      isProven: () => Promise.resolve(false), // a group has no receipt
    };
    const { answers } = await client.call<GroupAnswers>(
      '/v1/groups?until=certified&receipts=true',
      json,
      body,
      undefined,
      doubt,
    );
    commands.forEach((command, i) => {
      command.doubt.isRaised ||= doubt.isRaised;
      const answer = answers[i] as GroupAnswers['answers'][number];
      if (answer.status < 400) command.resolve(answer.body as Outcome);
      else onRefusal(command, answer.body as Problem).catch((fault) => command.reject(fault));
    });
  }

  async function work(): Promise<void> {
    await sleep(0); // what is sent in the same turn goes together
    while (waiting.length) {
      const commands = takeNext(waiting);
      await post(commands).catch((fault: Refusal) =>
        commands.forEach((command) =>
          fault.problem ? giveUp(command, fault.problem) : command.reject(fault),
        ),
      );
    }
    requests -= 1;
  }

  function enqueue(command: Waiting): void {
    waiting.push(command);
    if (requests === requestsMax) return;
    requests += 1;
    void work();
  }

  const answerTo = (command: string): Promise<Outcome> =>
    new Promise((resolve, reject) => {
      const { payloadType, payload, signatures } = JSON.parse(command) as Envelope;
      const envelope = {
        payloadType,
        payload,
        signatures: signatures.filter(({ keyid }) => keyid !== key.id),
      };
      // A node refuses the whole of a group that it cannot read. A broken envelope must not harm the others.
      const isAlone = !isPlain(envelope);
      const doubt: Waiting['doubt'] = {
        isRaised: pending.has(command),
        isProven: (problem) => isProvenRefusal(requireApplied, command, problem),
      };
      enqueue({ envelope, end: Date.now() + patienceMs, isAlone, doubt, resolve, reject });
    });

  return {
    async command(type, body, v = 1) {
      const [id, salt] = [await fresh(), await fresh()];
      const text = JSON.stringify({
        type,
        v,
        ledger,
        id,
        not_after: client.now() + validMs,
        salt,
        body,
      });
      return JSON.stringify({
        payloadType: commandType,
        payload: toBase64(utf8(text)),
        signatures: [],
      });
    },
    async send(command) {
      try {
        const outcome = await answerTo(command);
        await requireApplied(command, outcome).catch((fault: Refusal) => {
          throw fault.isPending ? refuse({ ...fault.problem, ...noReceiptText }, true) : fault;
        });
        pending.delete(command);
        return outcome;
      } catch (fault) {
        if ((fault as Refusal).isPending) pending.add(command);
        else pending.delete(command);
        throw fault;
      }
    },
  };
}
