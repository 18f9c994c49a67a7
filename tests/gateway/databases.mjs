// The database of one gateway, from outside: a SQLite file, or a database of a PostgreSQL server that runs
// in the city's folder.
import assert from 'node:assert/strict';
import { execFileSync, spawn } from 'node:child_process';
import fs from 'node:fs';
import { createInterface } from 'node:readline';
import { until } from './http.mjs';
import { folder, fresh, isPostgres, launch, mustKeepRunning, port, run } from './machine.mjs';

/** These programs keep the real clock. */
const env = { PATH: process.env.PATH, LC_ALL: 'C.UTF-8' };

// It closes the file after each task, because tests replace it, and an open connection would keep its write-ahead log.
const sqliteScript = `
import json, sqlite3, sys
from contextlib import closing

def perform(task, file, argument):
    with closing(sqlite3.connect(file, timeout=120, isolation_level=None)) as database:
        database.row_factory = sqlite3.Row
        if task == "sql":
            return [dict(row) for row in database.execute(argument)]
        if task == "dump":
            return "\\n".join(database.iterdump())
        with closing(sqlite3.connect(argument)) as copy:
            database.backup(copy)

for line in sys.stdin:
    try:
        reply = {"result": perform(*json.loads(line))}
    except sqlite3.Error as error:
        reply = {"error": str(error)}
    print(json.dumps(reply, default=bytes.hex), flush=True)
`;

/** Starting Python costs far more than a query. Concurrent queries each get their own, as one may wait for a lock. */
const idleWorkers = [];

/** It ends when its input closes, and keeps this process alive only during a task. */
function startWorker() {
  const child = spawn('python3', ['-I', '-S', '-c', sqliteScript], { cwd: folder, env, stdio: ['pipe', 'pipe', 'inherit'] });
  child.unref();
  return { child, replies: createInterface({ input: child.stdout })[Symbol.asyncIterator]() };
}

async function askSqlite(task, file, argument = null) {
  const worker = idleWorkers.pop() ?? startWorker();
  worker.child.stdout.ref();
  worker.child.stdin.write(`${JSON.stringify([task, file, argument])}\n`);
  const line = await worker.replies.next();
  assert.ok(!line.done, `Python ended during: ${task} ${argument}`);
  worker.child.stdout.unref();
  idleWorkers.push(worker);
  const { result, error } = JSON.parse(line.value);
  assert.ok(!error, `${error}: ${argument}`);
  return result;
}

export function sqlite(file) {
  const clear = () => ['', '-wal', '-shm'].forEach((end) => fs.rmSync(file + end, { force: true }));
  return {
    address: file,
    sql: (text) => askSqlite('sql', file, text),
    dump: () => askSqlite('dump', file),
    clear,
    async backup() {
      const copy = `${folder}/backup-${fresh()}`;
      await askSqlite('backup', file, copy);
      return copy;
    },
    restore(copy) {
      clear();
      fs.copyFileSync(copy, file);
      fs.chmodSync(file, 0o600);
    },
  };
}

const idOf = (flag) => Number(execFileSync('id', [flag, 'postgres']));
/** PostgreSQL and PgBouncer refuse to run as root. */
export const serverUser = () => (process.getuid() === 0 ? { uid: idOf('-u'), gid: idOf('-g') } : {});

/** The server's `start()`, `stop()` and `pause()`, and the `options` with which its own programs run. */
export const postmaster = { options: null, start: null, stop: null, pause: null };

/** Pauses a server with all its sessions. Returns the function that resumes them. */
function pauseFamily({ pid }) {
  process.kill(pid, 'SIGSTOP');
  const children = fs.readFileSync(`/proc/${pid}/task/${pid}/children`, 'utf8').split(' ').filter(Boolean).map(Number);
  for (const each of children) process.kill(each, 'SIGSTOP');
  return () => [...children, pid].forEach((each) => process.kill(each, 'SIGCONT'));
}

/** Returns the server's address without a database. */
export async function startPostgres(bin) {
  const user = serverUser();
  const [data, at] = [`${folder}/postgresql`, port()];
  fs.mkdirSync(data, { mode: 0o700 });
  if (user.uid) fs.chownSync(data, user.uid, user.gid);
  const options = { ...user, env, cwd: data };
  await run(`${bin}/initdb`, ['-D', data, '-U', 'tanji', '-A', 'trust', '-E', 'UTF8', '--no-sync'], options);
  const settings = ['listen_addresses=127.0.0.1', 'unix_socket_directories=', 'max_connections=400', 'shared_buffers=32MB'];
  if (!process.env.TANJI_FSYNC) settings.push('fsync=off');
  settings.push(...(process.env.TANJI_POSTGRESQL_SETTINGS?.split(' ') ?? []));
  const words = ['-D', data, '-p', at, ...settings.flatMap((each) => ['-c', each])];
  postmaster.options = { ...options, env: { ...env, PGDATA: data, PGHOST: '127.0.0.1', PGPORT: at, PGUSER: 'tanji', PGDATABASE: 'postgres' } };
  postmaster.start = async () => {
    const server = launch(`${bin}/postgres`, words, { ...options, log: `${folder}/postgresql.log`, lastSignal: 'SIGQUIT' });
    postmaster.stop = (signal) => (server.kill(signal), server.ended);
    postmaster.pause = () => pauseFamily(server);
    mustKeepRunning(server);
    await until(() => server.output.includes('ready to accept connections'));
  };
  await postmaster.start();
  return `postgresql://tanji@127.0.0.1:${at}`;
}

const bin = process.env.TANJI_POSTGRESQL;
export const server = isPostgres && (await startPostgres(bin));
export const psql = (database, input, at = server) => run(`${bin}/psql`, ['-XAtq', '-v', 'ON_ERROR_STOP=1', `${at}/${database}`], { env, input });

/** Starts PgBouncer for one test, with `[alias, database, pool mode]` entries. Returns its address without a database. */
export async function startPooler(context, databases) {
  const [at, file] = [port(), `${folder}/pgbouncer.ini`];
  const entries = databases.map(([alias, name, mode]) => `${alias} = host=127.0.0.1 port=${new URL(server).port} dbname=${name} user=tanji pool_mode=${mode}`);
  const settings = ['listen_addr = 127.0.0.1', `listen_port = ${at}`, 'unix_socket_dir =', 'auth_type = any'];
  fs.writeFileSync(file, ['[databases]', ...entries, '[pgbouncer]', ...settings, ''].join('\n'));
  fs.chmodSync(file, 0o644);
  const pooler = launch('/usr/sbin/pgbouncer', [file], { ...serverUser(), env: {} });
  context.after(() => pooler.kill('SIGKILL'));
  await until(() => pooler.output.includes('process up'));
  return `postgresql://tanji@127.0.0.1:${at}`;
}

async function postgres(name) {
  const dump = () => run(`${bin}/pg_dump`, [`${server}/${name}`], { env });
  const clear = () => psql('postgres', `DROP DATABASE ${name} WITH (FORCE); CREATE DATABASE ${name};`);
  await psql('postgres', `CREATE DATABASE ${name};`);
  return {
    ...{ address: `${server}/${name}`, dump, clear, backup: dump },
    async sql(text) {
      const hasRows = /^\s*(SELECT|WITH)\b|\bRETURNING\b/i.test(text);
      // Warnings, such as about a connection that has just ended, would precede the JSON.
      const query = `SET client_min_messages = error; WITH found AS (${text}) SELECT json_agg(found) FROM found`;
      const output = await psql(name, hasRows ? query : text);
      return (hasRows && output.trim() && JSON.parse(output)) || [];
    },
    async restore(script) {
      await clear();
      await psql(name, script);
    },
  };
}

/** {address, sql(text), dump(), backup(), restore(backup), clear()} */
export const databaseOf = (name) => (isPostgres ? postgres(name) : sqlite(`${folder}/${name}/gateway.sqlite`));
