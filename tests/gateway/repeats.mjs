// With TANJI_REPEATS=FILE, the proxy before a gateway sends the first successful request of each kind again, as a client
// does whose answer was lost. The repeat must get what its row in repeat_table.mjs says, and add no row to the database,
// whose outbox also holds the commands for the ledger. The test itself gets the first answer. FILE gains a line for each
// route that was repeated, for repeated_routes.mjs. A difference fails the process at its exit.
import fs from 'node:fs';
import { isDeepStrictEqual } from 'node:util';
import { repeatTable } from './repeat_table.mjs';
import { checkAnswer, oracle } from './specification.mjs';

const repeated = new Set();
const faults = [];

/** They record requests and the runs of jobs, not effects. */
const logs = ['audit', 'counters', 'login_failures', 'marks'];

process.on('exit', () => {
  for (const fault of faults) fs.writeSync(2, `FAILED, a repeated request: ${fault}\n`);
  if (faults.length) process.exitCode = 1;
});

/** @returns {Promise<Record<string, number>>} by table */
async function rowCounts(database) {
  const tables = (await database.sql("SELECT name FROM sqlite_master WHERE type = 'table'")).map(({ name }) => name);
  const counts = tables.filter((name) => !logs.includes(name)).map((name) => `(SELECT COUNT(*) FROM "${name}") AS "${name}"`);
  return (await database.sql(`SELECT ${counts.join()}`))[0];
}

/** @returns {string} in the words of repeat_table.mjs */
function answerKind(first, second) {
  if (second.status >= 300) return second.body.code;
  return isDeepStrictEqual(first.body, second.body) ? 'same' : 'known';
}

/** Jobs may add rows at any time, so a table counts only if it grows with each of several repeats. */
async function repeat(database, first, sendAgain) {
  let before = await rowCounts(database);
  let growing = Object.keys(before);
  let answer;
  for (let round = 0; round < 3 && growing.length; round++) {
    const reply = await sendAgain();
    const after = await rowCounts(database);
    answer ??= answerKind(first, reply);
    growing = growing.filter((table) => after[table] > before[table]);
    before = after;
  }
  return { answer, growing };
}

/** @returns {Function} the observer for the proxies before this gateway */
export const observerOf = (gateway) => async (asked, reply, sendAgain) => {
  checkAnswer(asked, reply);
  const isWritten = ['POST', 'PUT'].includes(asked.method) && [200, 202].includes(reply.status) && !asked.path.includes('dry_run=true');
  if (!process.env.TANJI_REPEATS || !isWritten) return;
  const route = oracle.find(asked.method, asked.path.split('?')[0]).operationId;
  const fields = asked.method === 'POST' ? Object.keys(JSON.parse(asked.text || '{}')).sort() : [];
  const kind = `${route} {${fields}}`;
  if (repeated.has(kind) || repeatTable[route]?.exempt) return;
  repeated.add(kind);
  const { answer, growing } = await repeat(gateway.database, reply, sendAgain);
  fs.appendFileSync(process.env.TANJI_REPEATS, `${kind} ${answer} ${growing}\n`);
  if (growing.length) faults.push(`${kind} added rows to ${growing}`);
  if (!repeatTable[route]?.includes(answer)) faults.push(`${kind} was answered with “${answer}”`);
};
