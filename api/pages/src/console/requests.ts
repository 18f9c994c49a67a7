// What the console asks of the gateway, with the session of the back office.
import type { Activity } from '../../../js/src/contract.js';
import { Refused } from '../node.js';
import { send } from '../office/api.js';
import { reasonText } from '../parts/refusals.js';
import type { Office } from '../verifier/access.js';

/** A GET, or a POST of `body`. A refusal is in the language of the page. */
const ask = <T>(path: string, body?: object): Promise<T> =>
  send<T>(body ? 'POST' : 'GET', path, body).catch(({ problem }: Refused) => {
    throw new Refused({ ...problem, detail: reasonText(problem) });
  });

const batchPath = (batch: string): string => `v1/batches/${encodeURIComponent(batch)}`;

/** The node's answer about a batch. */
const textOf = async (batch: string, rest: string, body?: object): Promise<string> =>
  (await ask<{ text: string }>(batchPath(batch) + rest, body)).text;

const jsonOf = async <T>(batch: string, rest: string, body?: object): Promise<T> =>
  JSON.parse(await textOf(batch, rest, body)) as T;

export const officeOf = (member: string): Office => ({
  member,
  access: {
    readWaiting: async () => (await ask<{ data: Activity[] }>('v1/batches')).data,
    readBatch: (batch, part) => jsonOf(batch, part ? `?part=${part}` : ''),
    readRecord: (batch, index) => jsonOf(batch, `?record=${index}`),
    readRecords: (batch) => textOf(batch, '?part=records'),
    dryRun: (batch, act, envelope) => jsonOf(batch, '/dry-run', { act, envelope }),
  },
  draw: (batch) => ask(`${batchPath(batch)}/draw`),
  sample: (month, body) => ask(`v1/samples/${month}`, body),
});
