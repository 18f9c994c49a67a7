// How the console reads what is not public: at a node with a token, or through the verifier's back office.
import type { Activity, RecordView } from '../../../js/src/contract.js';
import { ask, readAll } from '../node.js';
import { client, read } from '../parts/client.js';

export interface Access {
  /** The batches without a verdict, with their amounts. */
  readWaiting(): Promise<Activity[]>;
  readBatch<T = Activity>(batch: string, part?: 'sample' | 'conflicts'): Promise<T>;
  readRecord(batch: string, index: number): Promise<RecordView>;
  /** One JSON object in each line. */
  readRecords(batch: string): Promise<string>;
  /** Of an unsigned command. It needs a credential, because it tells what single records give. */
  dryRun<T>(batch: string, act: string, envelope: string): Promise<T>;
}

/** The back office that serves the console. Its login replaces token, API key and sampling key. */
export interface Office {
  member: string;
  access: Access;
  /** The proof of a batch's sample, by the gateway's sampling key. */
  draw(batch: string): Promise<{ proof: string }>;
  /** Reads a monthly sample, or reports on it. */
  sample<T>(month: string, body?: object): Promise<T>;
}

export const accessAtNode = (headers: { [name: string]: string }): Access => ({
  readWaiting: () =>
    readAll('/v1/activities', { state: 'submitted' }, (path) => read(path, headers)),
  readBatch: (batch, part) => read(`/v1/activities/${batch}${part ? `/${part}` : ''}`, headers),
  readRecord: (batch, index) => read(`/v1/records/${batch}/${index}`, headers),
  readRecords: async (batch) =>
    (await ask(`v1/activities/${batch}/records`, 'application/x-ndjson', headers)).text(),
  dryRun: (batch, act, envelope) =>
    client.call(
      `/v1/activities/${batch}/${act}?dry_run=true`,
      { 'Content-Type': 'application/json', ...headers },
      envelope,
    ),
});
