// The founded gateways, and the ways in which their databases go back in time. Each is one process on SQLite, or two
// on PostgreSQL, between which `call` alternates.
import assert from 'node:assert/strict';
import fs from 'node:fs';
import { databaseOf, psql } from '../databases.mjs';
import { adaptGateway, edit, read, write } from '../founding.mjs';
import { Proxy, request, until } from '../http.mjs';
import { folder, fresh, isAlive, isPostgres, launch, mustKeepRunning, port, run } from '../machine.mjs';
import { hooks } from '../stand_ins.mjs';
import { node, ports } from './node.mjs';

class FoundedGateway {
  #turn = 0;

  constructor(member) {
    const firstPorts = [ports[member] + 10, ...(isPostgres ? [port(2)] : [])];
    this.instances = firstPorts.map((at) => ({ port: at, url: `http://127.0.0.1:${at}`, process: null }));
    this.member = member;
    this.folder = `${member}/gateway`;
    this.url = this.instances[0].url;
    this.office = `http://127.0.0.1:${firstPorts[0] + 1}`;
  }

  // --- settings, which apply from the next start ---

  async configure() {
    adaptGateway(this.member);
    this.database = await databaseOf(isPostgres ? this.member : this.folder);
    this.set({ language: 'en', ...(isPostgres && { database: this.database.address }) });
    this.edit((text) => `webhook = { url = "${hooks.url(this.member)}", secret = "${hooks.secret}" }\n${text}`);
  }

  edit = (change) => edit(`${this.folder}/gateway.toml`, change);

  /** Sets values outside the tables. `undefined` removes one. New `nodes` end the founded `trusted_nodes`. */
  set(values) {
    const trust = values.nodes && { trusted_nodes: undefined };
    for (const [name, value] of Object.entries({ ...trust, ...values })) {
      const line = value === undefined ? '' : `${name} = ${JSON.stringify(value)}\n`;
      this.edit((text) => line + text.replace(RegExp(`^${name} *=.*\n`, 'm'), ''));
    }
  }

  /** The proxy through which it reaches the node from now on. The first call restarts it. */
  async proxy() {
    if (!this.node) {
      this.node = await Proxy.start(port(), () => node);
      await this.restart({ nodes: [this.node.url] });
    }
    return this.node;
  }

  // --- processes ---

  isUp = () => this.instances.every((each) => isAlive(each.process));
  log = () => read(`${this.member}.log`);

  #launch(instance) {
    const offset = instance.port - this.instances[0].port;
    const file = `${this.folder}/${offset ? 'second' : 'gateway'}.toml`;
    if (offset) write(file, read(`${this.folder}/gateway.toml`).replace(/(?<=^listen = "127.0.0.1:)\d+/gm, (at) => Number(at) + offset));
    instance.process = launch('tanji-gateway', ['run', '-c', file], { log: `${folder}/${this.member}.log` });
    instance.process.on('exit', (_, signal) => {
      if (!signal || ['SIGKILL', 'SIGTERM'].includes(signal)) return;
      console.error(`FAILED, the gateway of ${this.member} crashed with ${signal}:\n${this.log().slice(-2000)}`);
      process.exitCode = 1;
    });
  }

  /** Starts the instances that do not run. Throws the output of one that exits. */
  async start() {
    for (const instance of this.instances) if (!isAlive(instance.process)) this.#launch(instance);
    for (const { process: child } of this.instances) {
      await until(() => child.output.includes('listening on') || !isAlive(child));
      assert.ok(isAlive(child), child.output);
      mustKeepRunning(child);
    }
  }

  stop(signal = 'SIGTERM') {
    for (const each of this.instances) each.process?.kill(signal);
    return Promise.all(this.instances.map((each) => each.process?.ended));
  }

  kill = () => this.stop('SIGKILL');

  async restart(settings = {}) {
    await this.kill();
    this.set(settings);
    await this.start();
  }

  /** Runs a subcommand, and returns both of its streams. */
  tool = (words, options) => run('tanji-gateway', words, { cwd: `${folder}/${this.folder}`, ...options });

  /** Runs `recover` with these options, and returns its JSON. */
  async recover(options = '') {
    const child = launch('tanji-gateway', `recover --json ${options}`.trim().split(' '), { cwd: `${folder}/${this.folder}` });
    let printed = '';
    child.stdout.on('data', (text) => (printed += text));
    assert.equal(await child.ended, 0, child.output);
    return JSON.parse(printed);
  }

  finish = () => this.recover('--finish --yes');

  // --- requests ---

  /** A request of the member's own back end: a POST if it has a body. */
  call(path, body, idempotencyKey = fresh(), { method, instance = this.#turn++ } = {}) {
    const headers = { authorization: `Bearer ${read(`${this.member}/member/api-key`).trim()}`, 'idempotency-key': idempotencyKey };
    return request(this.instances[instance % this.instances.length].url + path, { method, headers, body });
  }

  /** Runs all jobs, or those named. Returns the names of those that failed. */
  async jobs(...jobs) {
    // If the node was down when the clock moved, the gateway runs no job until it has learnt the node's time.
    const reply = await until(async () => {
      const answer = await this.call('/v1/jobs', jobs.length ? { jobs } : {});
      return answer.body.code !== 'clock_wrong' && answer;
    });
    return reply.body.failed ?? ['no answer'];
  }

  sql = (text) => this.database.sql(text);

  // --- going back in time ---

  /** The program's own backup, which carries a mark. */
  async backup(file = `${folder}/backup-${fresh()}`) {
    await this.tool(`backup ${file}`);
    return file;
  }

  async loseDatabase() {
    await this.kill();
    await this.database.clear();
  }

  /** Stops the gateway, and puts a `backup` in its database's place. */
  async load(file) {
    await this.loseDatabase();
    if (isPostgres) await run(`${process.env.TANJI_POSTGRESQL}/psql`, ['-q', this.database.address, '-f', file]);
    else this.database.restore(file);
  }

  /** Restores a `backup` by the manual's steps. */
  async restore(file) {
    await this.load(file);
    await this.tool('check');
    await this.start();
  }

  /** Like the snapshot of a machine's disk: the gateway's folder and its database, without a mark. */
  async snapshot() {
    const home = `${folder}/${this.folder}`;
    const files = `${folder}/snapshot-${fresh()}`;
    const signal = (name) => this.instances.forEach((each) => each.process.kill(name));
    signal('SIGSTOP');
    fs.cpSync(home, files, { recursive: true, filter: (path) => !/gateway\.sqlite(-wal|-shm)?$/.test(path) });
    signal('SIGCONT');
    // The database comes second, so that no file knows of a later write.
    return { files, data: await this.database.backup() };
  }

  /** Boots from a `snapshot`. */
  async revert({ files, data }) {
    await this.kill();
    fs.rmSync(`${folder}/${this.folder}`, { recursive: true });
    fs.cpSync(files, `${folder}/${this.folder}`, { recursive: true });
    await this.database.restore(data);
    await this.start();
  }

  /** A copy of the database alone, without a mark, like a standby that receives nothing further. */
  standby = () => this.database.backup();

  /**
   * Puts a `standby` in the database's place. On PostgreSQL the instances keep running, and lose their connections.
   * SQLite has no failover, so the gateway stops meanwhile.
   */
  async failOver(standby) {
    if (!isPostgres) {
      assert.deepEqual(await this.stop(), [0], this.log().slice(-2000));
      this.database.restore(standby);
      return this.start();
    }
    const promoted = `${this.member}_standby`;
    await psql('postgres', `CREATE DATABASE ${promoted};`);
    await psql(promoted, standby);
    await psql('postgres', `DROP DATABASE ${this.member} WITH (FORCE); ALTER DATABASE ${promoted} RENAME TO ${this.member};`);
    for (const { url } of this.instances) await until(async () => (await request(`${url}/readyz`)).status === 200);
  }
}

export const gateways = Object.keys(ports).map((member) => new FoundedGateway(member));
export const [wallet, metro, certco, cafe] = gateways;
