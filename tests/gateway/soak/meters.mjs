// What the city's processes use, by /proc and PostgreSQL's statistics.
import fs from 'node:fs';
import { sum } from '../books.mjs';
import { psql } from '../databases.mjs';
import { read, write } from '../founding.mjs';
import { run } from '../machine.mjs';

/** @typedef {Record<string, number>} ByName */
/** @type {Map<string, {pid: number, data?: string}>} */
const servers = new Map();
const postmaster = parseInt(read('postgresql/postmaster.pid'));
await psql('postgres', 'CREATE EXTENSION pg_stat_statements');

function procFile(pid, name) {
  try {
    return fs.readFileSync(`/proc/${pid}/${name}`, 'utf8');
  } catch {
    return ''; // the process has ended
  }
}

const statOf = (pid) => procFile(pid, 'stat').replace(/.*\) /, '').split(' ').map(Number);
/** With its ended children. */
const secondsOf = (pid) => sum(statOf(pid).slice(11, 15)) / 100;
const mibOf = (pid, file, field) => (RegExp(`^${field}:\\s*(\\d+)`, 'm').exec(procFile(pid, file))?.[1] ?? 0) / 1024;
const peakOf = ({ pid }) => mibOf(pid, 'status', 'VmHWM');
const postgresPids = () => [postmaster, ...fs.readdirSync('/proc').filter((pid) => pid > 0 && statOf(pid)[1] === postmaster)];
const eachServer = (measure) => Object.fromEntries([...servers].map(([name, server]) => [name, measure(server)]));

/** Names a server's process, and a node's folder. @type {(name: string, child: {pid: number}, data?: string) => void} */
export function meter(name, { pid }, data) {
  servers.set(name, { pid, data });
}

/** Since the start. `driver` is this script with the commands that it ran. @returns {ByName} */
export const cpuSeconds = () => ({
  ...eachServer(({ pid }) => secondsOf(pid)),
  PostgreSQL: sum(postgresPids().map(secondsOf)),
  driver: secondsOf('self'),
});

/** PostgreSQL's is its present size, with shared pages counted once. @returns {ByName} */
export const peakMib = () => ({ ...eachServer(peakOf), PostgreSQL: sum(postgresPids().map((pid) => mibOf(pid, 'smaps_rollup', 'Pss'))) });

/** Each node's folder, each gateway's database, and PostgreSQL's whole folder. @returns {Promise<ByName>} */
export async function diskMb() {
  const databases = JSON.parse(await psql('postgres', 'SELECT json_object_agg(datname, pg_database_size(oid)) FROM pg_database'));
  const sizes = {};
  for (const [name, { data }] of [...servers, ['PostgreSQL', { data: 'postgresql' }]]) {
    // du fails if a server deletes a file meanwhile, but still prints the sum.
    sizes[name] = (data ? /^\d+/m.exec(await run('du', `-sb ${data}`, { status: null }))[0] : databases[name]) / 1e6;
  }
  return sizes;
}

/** Writes the costliest SQL statements since the last call to a file. @param {string} file */
export async function saveStatements(file) {
  const rows = await psql('postgres', `
    SELECT datname, round(total_exec_time), calls, rows, shared_blks_hit + shared_blks_read, left(regexp_replace(query, '\\s+', ' ', 'g'), 300)
    FROM pg_stat_statements JOIN pg_database ON oid = dbid ORDER BY 5 DESC LIMIT 100;
    SELECT pg_stat_statements_reset()`);
  write(file, `database|ms|calls|rows|pages|statement\n${rows}`);
}
