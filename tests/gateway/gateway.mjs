// One member's gateway under test: one process on SQLite, or two on PostgreSQL. Requests reach it through a
// proxy that alternates between the instances, and it reaches the node through another. It starts at its
// first use.
import assert from 'node:assert/strict';
import fs from 'node:fs';
import { setTimeout as sleep } from 'node:timers/promises';
import { isDeepStrictEqual } from 'node:util';
import { databaseOf } from './databases.mjs';
import { Proxy, request, until } from './http.mjs';
import { ledger } from './ledger.mjs';
import { folder, fresh, gatewayProgram, isAlive, isPostgres, isSanitized, launch, mustKeepRunning, port, run, sha256 } from './machine.mjs';
import { observerOf } from './repeats.mjs';
import { commonSettings } from './settings.mjs';
import { withUnsetFields } from './unset_fields.mjs';

const isTable = (value) => value?.constructor === Object;

/** Tables are merged, other values replace, and `undefined` removes. */
function merged(base, changes) {
  const result = { ...base };
  for (const [name, value] of Object.entries(changes)) {
    if (value === undefined) delete result[name];
    else result[name] = isTable(value) ? merged(isTable(base[name]) ? base[name] : {}, value) : value;
  }
  return result;
}

const tomlPairs = (table) => Object.entries(table).map(([name, value]) => `${JSON.stringify(name)} = ${tomlValue(value)}`);
function tomlValue(value) {
  if (Array.isArray(value)) return `[${value.map(tomlValue).join(', ')}]`;
  return isTable(value) ? `{ ${tomlPairs(value).join(', ')} }` : JSON.stringify(value);
}

const keySalt = fresh();
const highLimits = Object.fromEntries(['points', 'tickets', 'users', 'codes'].map((name) => [`${name}_a_day`, 1e9]));

export class Gateway {
  #children = [];
  /** Resolves when the instances are ready. Null before the first use. */
  #started = null;
  #turn = 0;
  restores = 0;

  static async create(member, { types, scopes, files }) {
    const gateway = Object.assign(new Gateway(), { member, scopes, folder: `${folder}/${member}` });
    fs.mkdirSync(`${gateway.folder}/inbox`, { recursive: true });
    for (const [name, text] of Object.entries({ ...files, 'gateway.secret': fresh() + fresh(), 'gateway.log': '', 'secrets-kept-elsewhere': '' })) {
      fs.writeFileSync(`${gateway.folder}/${name}`, text, { mode: 0o600 });
    }
    gateway.keyFile = `${gateway.folder}/gateway.key`;
    gateway.key = await ledger.addServiceKey(member, gateway.keyFile, types);
    gateway.database = await databaseOf(member);
    gateway.instances = (isPostgres ? [port(), port()] : [port()]).map((at) => ({ port: at, url: `http://127.0.0.1:${at}` }));
    gateway.node = await Proxy.start(port(), () => ledger.url);
    gateway.front = await Proxy.start(port(), () => gateway.#next(), observerOf(gateway), withUnsetFields);
    gateway.url = gateway.front.url;
    return gateway;
  }

  /** Sets the default settings. */
  configure(own) {
    const all = [...this.scopes, 'jobs', 'metrics'];
    const api_key = [
      this.apiKey('all', all, highLimits),
      this.apiKey('expired', all, { expires: new Date(Date.now() - 2 * 86_400_000).toISOString().slice(0, 10) }),
      ...all.map((scope) => this.apiKey(scope, [scope])),
    ];
    this.defaults = { ...commonSettings(this.member), nodes: [this.node.url], database: this.database.address, ...own, api_key };
    this.settings = structuredClone(this.defaults);
    this.#write('gateway.toml', this.settings, this.instances[0].port);
  }

  secretOf = (name) => `test_${sha256(`${keySalt} ${this.member} ${name}`)}`;
  apiKey = (name, scopes, more = {}) => ({ name, sha256: sha256(this.secretOf(name)), scopes, ...more });

  // --- processes ---

  #write(file, settings, at) {
    const officePort = this.instances.find((each) => each.port === at)?.officePort ?? 0;
    const office = settings.office && { office: { listen: `127.0.0.1:${officePort}`, ...settings.office } };
    // The gate files of the tests are Shenzhen Tong's, and a gateway assumes no carrier.
    const gates = settings.rides?.map === 'metro-gates' && { rides: { operator: 'SZT', ...settings.rides } };
    const lines = tomlPairs({ listen: `127.0.0.1:${at}`, ...settings, ...office, ...gates });
    fs.writeFileSync(`${this.folder}/${file}`, `${lines.join('\n')}\n`, { mode: 0o600 });
  }

  #launch(file, settings, at) {
    this.#write(file, settings, at);
    return launch(gatewayProgram, ['run', '-c', file], { cwd: this.folder, log: `${this.folder}/gateway.log` });
  }

  async #launchAll() {
    this.#children = this.instances.map((each, n) => {
      const child = this.#launch(n ? 'second.toml' : 'gateway.toml', this.settings, each.port);
      each.process = child;
      return child;
    });
    const isReady = (child) => child.output.includes('listening on');
    await until(() => this.#children.every((child) => isReady(child) || !isAlive(child)), `${this.member} starts`);
    for (const child of this.#children) {
      assert.ok(isReady(child) || child.killed, `${this.member} did not start:\n${child.output}`);
      mustKeepRunning(child);
    }
  }

  /** Starts it unless it has run before. */
  wake = () => (this.#started ??= this.#launchAll());

  async #next() {
    await this.wake().catch((fault) => console.error(fault.message));
    return this.instances[this.#turn++ % this.instances.length].url;
  }

  async start() {
    await this.#started?.catch(() => {});
    if (this.#started && this.#children.every(isAlive)) return;
    await this.kill();
    await (this.#started = this.#launchAll());
  }

  /** Resolves to the exit statuses. */
  stop(signal = 'SIGTERM') {
    this.#started = Promise.resolve();
    return Promise.all(this.#children.map((child) => (child.kill(signal), child.ended)));
  }

  kill = () => this.stop('SIGKILL');

  pids = () => this.#children.map(({ pid }) => pid);

  /** Like `kill`, but a sanitized gateway first gets ten seconds to exit, because only then does it look for leaks. */
  async end() {
    if (isSanitized) await Promise.race([this.stop(), sleep(10_000, null, { ref: false })]);
    await this.kill();
  }

  /** `changes` apply to the default settings. */
  async restart(changes = {}) {
    await this.end();
    this.settings = merged(structuredClone(this.defaults), changes);
    await (this.#started = this.#launchAll());
  }

  /** Starts another process with these settings, which has to exit by itself. */
  async refusal(changes) {
    const child = this.#launch('refused.toml', merged(this.defaults, changes), 0);
    await until(() => !isAlive(child) || child.output.includes('listening on'));
    child.kill('SIGKILL');
    assert.doesNotMatch(child.output, /listening on/, 'the gateway started');
    return { status: await child.ended, output: child.output };
  }

  /** Kills it `before` or `after` the node gets its next command that `matches`. Resolves when it is dead. */
  crash(when, matches = () => true) {
    return new Promise((resolve) => {
      this.node.intercept = async (asked, forward) => {
        const isCommand = asked.method === 'POST' && !/dry_run|recompute/.test(asked.path);
        if (!isCommand || !matches(asked)) return forward();
        this.node.intercept = () => null;
        if (when === 'after') await forward({ signal: undefined });
        await this.kill();
        this.node.intercept = null;
        resolve();
        return null;
      };
    });
  }

  async reset() {
    this.node.reset();
    this.front.reset();
    this.office?.reset();
    if (!this.#started) return;
    const isUnchanged = isDeepStrictEqual(this.settings, this.defaults);
    if (!isUnchanged || !this.#children.length || !this.#children.every(isAlive)) await this.restart();
  }

  run = (words, options) => run(gatewayProgram, words, { cwd: this.folder, ...options });

  // --- requests ---

  async call(method, path, body, { as = 'all', bearer = as && this.secretOf(as), idempotencyKey, headers, instance } = {}) {
    await this.wake();
    const key = idempotencyKey === undefined && method === 'POST' ? fresh() : idempotencyKey;
    const all = { ...(bearer && { authorization: `Bearer ${bearer}` }), ...(key && { 'idempotency-key': key }) };
    for (const [name, value] of Object.entries(headers ?? {})) all[name.toLowerCase()] = value;
    const { url } = instance === undefined ? this : this.instances[instance % this.instances.length];
    return request(url + path, { method, headers: all, body });
  }

  get = (path, options) => this.call('GET', path, undefined, options);
  post = (path, body, options) => this.call('POST', path, body, options);

  async ok(path, body, options) {
    const reply = await this.call(body === undefined ? 'GET' : 'POST', path, body, options);
    assert.ok(reply.status >= 200 && reply.status < 300, `${this.member} ${path}: ${reply.status} ${reply.text}`);
    return reply.body;
  }

  /** Runs all jobs, or those named, and sends what is due. Returns the names of those that failed. */
  runJobs = async (...jobs) => (await this.ok('/v1/jobs', jobs.length ? { jobs } : {})).failed;

  async metrics() {
    const lines = (await this.ok('/metrics')).split('\n').filter((line) => line && !line.startsWith('#'));
    return Object.fromEntries(lines.map((line) => [line.slice(0, line.lastIndexOf(' ')), Number(line.split(' ').at(-1))]));
  }

  // --- what it stores ---

  log = () => fs.readFileSync(`${this.folder}/gateway.log`, 'utf8');
  sql = (text) => this.wake().then(() => this.database.sql(text));
  dump = () => this.wake().then(() => this.database.dump());
  backup = () => this.wake().then(() => this.database.backup());

  /** It stops cleanly, and so saves its write counters: a killed gateway may or may not notice the restore. */
  async restore(backup, { finishes = true } = {}) {
    await this.stop();
    await this.database.restore(backup);
    this.restores += 1;
    await this.start();
    if (finishes) await this.finishRecovery();
  }

  finishRecovery = () => this.run('recover --finish --yes');

  /** Lets the rides go that may be older than what a restore has lost. Returns how many deliveries had some. */
  async releaseHeldRides() {
    const { deliveries } = JSON.parse(/^\{.*\}$/m.exec(await this.run('recover --json'))[0]);
    for (const delivery of deliveries) await this.run(`recover --delivery ${delivery} --yes`);
    return deliveries.length;
  }

  /** Its recovery stays open. */
  async loseDatabase() {
    await this.kill();
    await this.database.clear();
    await this.run('recover --begin');
    await this.start();
  }
}
