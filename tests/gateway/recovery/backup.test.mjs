// Backups: the warnings without one, their retention, what they contain, and what `check` finds.
import assert from 'node:assert/strict';
import fs from 'node:fs';
import { basename } from 'node:path';
import { test } from 'node:test';
import { fileURLToPath } from 'node:url';
import { postmaster, psql, server } from '../databases.mjs';
import { lacks, launch } from '../machine.mjs';
import { gateways } from './gateways.mjs';
import { DAY, HOUR, advance, at, chat, city, folder, found, fresh, hire, isPostgres, metro } from './world.mjs';
import { ok, person, ports, read, request, run, until, wallet, write } from './world.mjs';

const isFirstDay = !city.ledger;
await found();

const inProject = (file) => fileURLToPath(new URL(`../../../${file}`, import.meta.url));
const backUpTo = async (to) => basename((await wallet.tool(`backup --to ${folder}/${to}`)).trim());
const filesIn = (name) => fs.readdirSync(`${folder}/${name}`).sort();
let manager;

async function todays(kind) {
  manager ??= await hire(wallet, 'manager', 'backups');
  return ok(await manager.call('/v1/today')).items.filter((item) => item.kind === kind);
}

async function doctors(code) {
  const { findings } = JSON.parse(await run('tanji', 'doctor --json --dir city'));
  return findings.find((each) => each.code === code && each.who.includes('city'))?.problem ?? '';
}

/** Today, the chat, `check` and `doctor` report this cause, or none. */
async function expectGap(cause, advice = /^$/) {
  ok(await wallet.call('/v1/jobs', { jobs: ['backup_age', 'backup_alarm'] }, fresh(), { instance: 0 }));
  const reported = await todays('backup_due');
  assert.equal(reported[0]?.causes[0], cause);
  assert.equal((await doctors('gateway_backup')) !== '', cause !== undefined);
  assert.match(/warning: .*backup.*/.exec(await wallet.tool('check'))?.[0] ?? '', advice);
  if (cause) await until(() => chat.of('city').some((line) => advice.test(line)));
}

async function expectOfNode(warning, finding = warning) {
  const { warnings } = ok(await request(`http://127.0.0.1:${ports.city + 2}/admin/status`));
  assert.match(warnings.find((line) => line.includes('backup')) ?? '', warning);
  assert.match(await doctors('node_backup'), finding);
}

test('after the first day, a backup that is missing, old or on the same disk is reported', async () => {
  assert.ok(isFirstDay, 'this file has to be the first on its city');
  assert.match(wallet.approved, /tanjid backup [^]*tanji-gateway backup /);
  const backUpBoth = () => Promise.all([backUpTo('near'), run('tanjid', `backup --data-dir ${city.data} --to node-near`)]);
  await wallet.restart({ 'backup.external': undefined });
  await expectGap();
  await expectOfNode(/^$/);

  await advance(27 * HOUR);
  await expectGap('never', /no backup of the gateway is known/);
  await expectOfNode(/never been backed up/, /no backup for over a day/);

  await backUpBoth();
  await expectGap('same_disk', /on the same disk/);
  await expectOfNode(/own disk/);

  for (const name of ['near', 'node-near']) write(`${name}/copied-elsewhere`, '');
  await advance(2000);
  await backUpBoth();
  await wallet.backup();
  await expectGap();
  await expectOfNode(/^$/);

  await advance(27 * HOUR);
  await expectGap('old', /last backup is of/);
  await expectOfNode(/27 hours old/, /no backup for over a day/);

  await wallet.restart({ 'backup.external': true });
  assert.deepEqual([await todays('backup_due'), await doctors('gateway_backup')], [[], '']);
});

test("Today, `check` and `doctor` warn until the manual's command has checked the secrets, and again after a change", async () => {
  const page = fs.readFileSync(inProject('docs/operating/backup.md'), 'utf8');
  const [command] = /tar -xOPf[^`]*--secrets -/.exec(page);
  assert.ok(fs.readFileSync(inProject('docs/zh/operating/backup.md'), 'utf8').includes(command));
  const [home, secret] = [`${folder}/${wallet.folder}`, `${wallet.folder}/token.secret`];
  const pack = (from, ...more) => run('tar', ['-cPf', 'tanji-secrets.tar', '--exclude=*.sqlite*', '--exclude=*.counters*', ...more, from], { status: null });
  const checkArchive = (status) =>
    run('sh', ['-c', command.replace('~', folder).replaceAll('/var/lib/tanji-gateway', home).replace('runuser -u tanji-gateway --', '')], { status });
  async function expectUnchecked(files) {
    ok(await wallet.call('/v1/jobs', { jobs: ['backup_age'] }, fresh(), { instance: 0 }));
    const named = /a restore needs (.*), which no/.exec(await wallet.tool('check'))?.[1].split(', ') ?? [];
    assert.deepEqual(named.map((file) => basename(file)), files);
    assert.deepEqual((await todays('secrets_unchecked')).map((item) => item.count), files.length ? [files.length] : []);
    assert.equal((await doctors('gateway_secrets')) !== '', files.length > 0);
  }
  const all = ['gateway.key', 'gateway.secret', 'gateway.toml', 'grant.secret', 'privacy-policy.txt', 'token.secret'];
  await advance(27 * HOUR);
  await expectUnchecked([]);
  fs.rmSync(`${home}/secrets-kept-elsewhere`);
  await expectUnchecked(all);

  await pack(home, '--exclude=grant.secret');
  assert.match(await checkArchive(1), /lacks the current \S+grant.secret: pack it again/);
  await expectUnchecked(all);
  await pack(home);
  assert.match(await checkArchive(0), /the archive has all 6 files/);
  await expectUnchecked([]);

  const before = read(secret);
  write(secret, fresh() + fresh());
  await expectUnchecked(['token.secret']);
  write(secret, before);
  write(`${wallet.folder}/secrets-kept-elsewhere`, '');

  await pack(`${folder}/${metro.folder}`);
  await metro.tool(`check --secrets ${folder}/tanji-secrets.tar`);
  write(`${metro.folder}/event-keys/next.hex`, fresh() + fresh());
  assert.match(await metro.tool(`check --secrets ${folder}/tanji-secrets.tar`, { status: 1 }), /lacks the current \S+event-keys\/next.hex:/);
  fs.rmSync(`${folder}/${metro.folder}/event-keys/next.hex`);
});

test("the archive of secrets needs a map's table of any size, and a skipped file is named", async () => {
  const [table, log] = [`${metro.folder}/metro-distances.csv`, `${metro.folder}/event-keys/large.log`];
  const pack = () => run('tar', ['-cf', 'tables.tar', '--exclude=*.sqlite*', '--exclude=*.log', metro.folder], { status: null });
  const check = (status) => metro.tool(`check --secrets ${folder}/tables.tar`, { status });
  const before = read(table);
  await pack();
  write(table, before + `${' '.repeat(1000)}\n`.repeat(1100));
  write(log, read(table));
  assert.match(await check(1), /lacks the current \S+metro-distances.csv:/);
  await pack();
  assert.match(await check(0), /not looked for in the archive: \S+large.log is longer/);
  write(table, before);
  fs.rmSync(`${folder}/${log}`);
});

test('a folder keeps the last two copies, one for each day of a week, and files of others', async () => {
  await at(20);
  const nameAt = (ago) => `gateway-${new Date(Date.now() - ago).toISOString().replace(/:|\.\d+/g, '')}.${isPostgres ? 'sql' : 'sqlite'}`;
  const kept = [...[HOUR, DAY, 6 * DAY].map(nameAt), 'gateway-2020-01-31.sqlite'];
  const dropped = [...[-400 * DAY, 2 * HOUR, DAY + HOUR, 8 * DAY].map(nameAt), `${nameAt(3 * HOUR)}.part`];
  fs.mkdirSync(`${folder}/li's`);
  for (const name of [...kept, ...dropped]) write(`li's/${name}`, '');
  kept.push(await backUpTo("li's"));
  assert.deepEqual(filesIn("li's"), kept.sort());
  for (const words of ['backup', 'backup copy --to folder']) assert.match(await wallet.tool(words, { status: 2 }), /either FILE or --to/);
});

test("the timer's copy restores the logins, Today and doctor show the recovery, and later backups spare that copy", async () => {
  const me = await person();
  const unit = inProject('docs/systemd/tanji-gateway-backup.service');
  const words = ['tanji-gateway', 'backup', '-c', `${wallet.folder}/gateway.toml`, '--to', 'timer'];
  if (!lacks('systemd-analyze', 'seccomp')) words.unshift(inProject('tests/end_to_end/under_unit.py'), unit);
  await run('env', ['LSAN_OPTIONS=detect_leaks=0', ...words]); // the unit forbids ptrace, which that check needs
  const [copy] = filesIn('timer');
  assert.equal(fs.statSync(`${folder}/timer/${copy}`).mode & 0o77, 0);
  assert.deepEqual(await wallet.sql("SELECT value FROM marks WHERE name = 'backup.copy'"), []);
  await advance(2000);
  await wallet.restore(`${folder}/timer/${copy}`);
  assert.equal((await me.logIn()).account, me.account);
  manager = await hire(wallet, 'manager', 'restorer');
  assert.equal((await todays('recovery_open')).length, 1);
  assert.match(await doctors('recovery_open'), /recovery is not finished/);
  assert.match(await wallet.tool('check'), /a recovery is open.*tanji-gateway recover -c \//);
  await wallet.finish();
  assert.deepEqual(await todays('recovery_open'), []);
  await until(async () => !(await doctors('recovery_open')));
  const later = [];
  while (later.length < 3) {
    await advance(2000);
    later.push(await backUpTo('timer'));
  }
  assert.deepEqual(filesIn('timer'), [copy, ...later.slice(1)]);
});

test('a backup right after a restore does not displace the newer copy of the lost period', async () => {
  const older = await backUpTo('displaced');
  await advance(2000);
  const newer = await backUpTo('displaced');
  await advance(2000);
  await wallet.load(`${folder}/displaced/${older}`);
  assert.match(await wallet.tool(`backup --to ${folder}/displaced`), /the folder has a newer copy/);
  assert.deepEqual(filesIn('displaced'), [older, newer]);
  await wallet.start();
  await wallet.finish();
  const later = [];
  while (later.length < 3) {
    await advance(2000);
    later.push(await backUpTo('displaced'));
  }
  assert.deepEqual(filesIn('displaced'), [newer, ...later.slice(1)]);
});

test('slow backups are paced, unless a person asks for one, and the gap is shown', async () => {
  const takes = (seconds) => wallet.sql(`UPDATE marks SET value = '${seconds}' WHERE name = 'backup.seconds'`);
  const after = async (time, words) => (await advance(time), backUpTo(words));
  const isCopy = /^gateway-.*Z/;
  await wallet.restart({ 'backup.external': undefined });
  fs.mkdirSync(`${folder}/paced`);
  write('paced/copied-elsewhere', '');
  assert.match(await backUpTo('paced --paced'), isCopy);
  await takes(180);
  assert.match(await after(2000, 'paced --paced'), isCopy);
  assert.deepEqual(await todays('backup_slow'), []);

  await takes(600);
  const before = filesIn('paced');
  await advance(3 * HOUR);
  assert.match(await wallet.tool(`backup --to ${folder}/paced --paced`), /no backup is due: .*10 minutes.*every 4 hours/);
  assert.deepEqual(filesIn('paced'), before);
  assert.match(await wallet.tool('check'), /a restore can lose 5 hours/);
  assert.equal((await todays('backup_slow'))[0].count, 5);
  assert.match(await after(HOUR, 'paced --paced'), isCopy);
  assert.deepEqual(await todays('backup_slow'), [], 'that copy was quick');

  for (const [time, words] of [[2000, 'paced'], [2000, 'new-disk --paced'], [21 * HOUR, 'paced --paced']]) {
    await takes(3 * 3600);
    assert.match(await after(time, words), isCopy);
  }
  assert.match(await wallet.tool('backup copy --paced', { status: 2 }), /needs --to/);
});

test('from 50 GB on, `check` asks for base backups, unless other tools make them', async () => {
  assert.doesNotMatch(await wallet.tool('check'), /base backups/);
  await wallet.stop(); // its checkpoints would truncate the SQLite file
  const [{ oid }] = isPostgres ? await wallet.sql('SELECT oid FROM pg_database WHERE datname = current_database()') : [{}];
  const sparse = isPostgres ? `${folder}/postgresql/base/${oid}/ballast` : wallet.database.address;
  for (const isExternal of [false, true]) {
    wallet.set({ 'backup.external': isExternal });
    fs.appendFileSync(sparse, '');
    fs.truncateSync(sparse, 47 * 2 ** 30);
    assert.equal(/has 50 GB.*base backups with archived WAL/.test(await wallet.tool('check')), !isExternal);
  }
  if (isPostgres) fs.rmSync(sparse);
  else await wallet.sql('VACUUM');
  await wallet.start();
});

/** Writes settings with another database, and returns the option that names them. */
function withDatabase(address) {
  write(`${wallet.folder}/other.toml`, `database = "${address}"\n${read(`${wallet.folder}/gateway.toml`).replace(/^database.*/m, '')}`);
  return '-c other.toml';
}

async function copyWithDamagedUsers() {
  const copy = await wallet.backup();
  const overwrite = (file, place) => fs.writeFileSync(file, fs.readFileSync(file).fill(0xee, place, place + 4096));
  if (!isPostgres) {
    const select = 'import sqlite3, sys; print(*sqlite3.connect(sys.argv[1]).execute(sys.argv[2]).fetchone())';
    const page = await run('python3', ['-c', select, copy, "SELECT rootpage FROM sqlite_master WHERE name = 'users'"]);
    overwrite(copy, (page - 1) * 4096);
    return copy;
  }
  await psql('postgres', 'CREATE DATABASE intact;');
  await psql('intact', fs.readFileSync(copy, 'utf8'));
  // This strategy leaves no page in the server's cache.
  await psql('postgres', 'CREATE DATABASE damaged TEMPLATE intact STRATEGY file_copy;');
  overwrite(`${folder}/postgresql/${(await psql('damaged', "SELECT pg_relation_filepath('users')")).trim()}`, 0);
  return `${server}/damaged`;
}

test('a damaged database fails `check`, and its backup replaces no older one', async () => {
  await person();
  const settings = withDatabase(await copyWithDamagedUsers());
  assert.match(await wallet.tool(`check ${settings}`, { status: 5 }), /the database is damaged/);
  if (!isPostgres) assert.match(await wallet.tool(`run ${settings}`, { status: 5 }), /the database is damaged/);
  const older = `gateway-2020-01-31T000000Z.${isPostgres ? 'sql' : 'sqlite'}`;
  fs.mkdirSync(`${folder}/spared`);
  write(`spared/${older}`, '');
  assert.match(await wallet.tool(`backup ${settings} --to ${folder}/spared`, { status: isPostgres ? 2 : 5 }), /malformed|damaged|invalid page/);
  assert.deepEqual(filesIn('spared'), [older]);
});

test('a backup with one changed value is not restored', async () => {
  await wallet.sql("INSERT INTO marks VALUES ('canary', 'as written')");
  const copy = await wallet.backup();
  const bytes = fs.readFileSync(copy);
  bytes.write('A', bytes.indexOf('as written'));
  fs.writeFileSync(copy, bytes);
  if (isPostgres) {
    await psql('postgres', 'CREATE DATABASE changed;');
    await assert.rejects(psql('changed', bytes.toString()), /a value has changed/);
  } else {
    fs.truncateSync(copy, 2 ** 30); // too large for a check at every start
    for (const command of ['check', 'run', 'recover'])
      assert.match(await wallet.tool(`${command} ${withDatabase(copy)}`, { status: 5 }), /a value has changed/);
  }
});

test('damage in a database that is in use is an alarm', { skip: isPostgres }, async () => {
  const script = 'import sqlite3, sys; sqlite3.connect(sys.argv[1], 30).executescript("PRAGMA writable_schema = ON;" + sys.argv[2])';
  const defineIndex = (column) =>
    run('python3', ['-c', script, wallet.database.address, `UPDATE sqlite_master SET sql = 'CREATE INDEX canary ON marks (${column})' WHERE name = 'canary'`]);
  await wallet.sql('CREATE INDEX canary ON marks (name)');
  await defineIndex('value');
  assert.deepEqual(await wallet.jobs('integrity'), ['integrity']);
  assert.match(wallet.log(), /alarm job_failed: the job integrity failed: the database is damaged/);
  await defineIndex('name');
  await wallet.sql('DROP INDEX canary');
  assert.deepEqual(await wallet.jobs('integrity'), []);
});

test('a backup logs in with a password, and a truncated dump restores nothing', { skip: !isPostgres }, async () => {
  const password = `${fresh()}@ #'$`;
  write('postgresql/pg_hba.conf', `host all keeper 127.0.0.1/32 scram-sha-256\n${read('postgresql/pg_hba.conf')}`);
  await psql('postgres', `CREATE USER keeper IN ROLE tanji PASSWORD $p$${password}$p$; SELECT pg_reload_conf(); CREATE DATABASE cut;`);
  const as = (secret) => withDatabase(wallet.database.address.replace('tanji@', `keeper:${encodeURIComponent(secret)}@`));
  await until(async () => /authentication failed/.test(await wallet.tool(`backup ${folder}/${fresh()} ${as('wrong')}`, { status: null })));
  await wallet.tool(`backup ${folder}/keeper.sql ${as(password)}`);
  const dump = read('keeper.sql');
  await psql('cut', dump.slice(0, dump.indexOf('COPY users')));
  assert.equal(await psql('cut', "SELECT count(*) FROM pg_tables WHERE schemaname = 'public'"), '0\n');
});

test('`check` warns of a standby until it is synchronous', { skip: !isPostgres }, async () => {
  const standbyIs = (state) => until(async () => (await psql('postgres', 'SELECT sync_state FROM pg_stat_replication')).trim() === state);
  const waitFor = (names) => psql('postgres', `ALTER SYSTEM SET synchronous_standby_names = '${names}'; SELECT pg_reload_conf();`);
  assert.doesNotMatch(await wallet.tool('check'), /synchronous/);
  fs.mkdirSync(`${folder}/wal`);
  const standby = launch(`${process.env.TANJI_POSTGRESQL}/pg_receivewal`, ['--synchronous', '-D', 'wal', '-d', server]);
  await standbyIs('async');
  assert.match(await wallet.tool('check'), /standby is asynchronous/);
  await waitFor('*');
  await standbyIs('sync');
  assert.doesNotMatch(await wallet.tool('check'), /synchronous/);
  await waitFor('');
  standby.kill();
});

test("the manual's base backup and archived WAL restore a login that is newer than the base backup", { skip: !isPostgres }, async () => {
  const chapterWith = (words, page) => fs.readFileSync(inProject(page), 'utf8').split('\n## ').find((chapter) => chapter.includes(words));
  const blocksOf = (words, page) => chapterWith(words, page).match(/(?<=\n```sh\n)[^`]+/g);
  const blocksIn = (docs) => [...blocksOf('pg_basebackup', `${docs}/operating/backup.md`), ...blocksOf('recovery.signal', `${docs}/operating/restore.md`)];
  assert.deepEqual(blocksIn('docs/zh'), blocksIn('docs'));
  const [, archive, baseBackup, monitor, restore, awaitReplay, begin] = blocksIn('docs');
  const env = { ...postmaster.options.env, BACKUP: `${folder}/pitr`, PATH: `${process.env.TANJI_POSTGRESQL}:${process.env.PATH}` };
  const play = (block, status = 0) => run('sh', ['-ec', block], { ...postmaster.options, env, cwd: folder, status });
  if (postmaster.options.uid) fs.chownSync(folder, postmaster.options.uid, postmaster.options.gid);
  await Promise.all(gateways.map((each) => each.kill()));
  await psql('postgres', 'DROP DATABASE IF EXISTS damaged;');
  await play(archive);
  await postmaster.stop('SIGINT');
  await postmaster.start();
  await play(monitor, 1);
  for (let week = 0; week < 3; week += 1) await play(baseBackup);
  const bases = filesIn('pitr').filter((name) => name.startsWith('base-'));
  assert.equal(bases.length, 2);
  assert.equal(filesIn('pitr/wal').find((name) => /^\w{24}\.gz$/.test(name)), `${/\w{24}/.exec(read(`pitr/${bases[0]}/backup_label`))}.gz`);

  await wallet.start();
  const me = await person({ card: null });
  const segment = (await psql('postgres', 'SELECT pg_walfile_name(pg_switch_wal())')).trim();
  await until(() => filesIn('pitr/wal').includes(`${segment}.gz`));
  await play(monitor);
  await wallet.kill();
  await postmaster.stop('SIGQUIT');
  for (const name of filesIn(wallet.folder).filter((each) => each.endsWith('.counters'))) fs.rmSync(`${folder}/${wallet.folder}/${name}`);

  await play(restore);
  await postmaster.start();
  await play(awaitReplay);
  await wallet.tool(begin.split('-- tanji-gateway ')[1].trim());
  await wallet.tool('check');
  await Promise.all(gateways.map((each) => each.start()));
  assert.equal((await me.logIn()).account, me.account);
  manager = await hire(wallet, 'manager', 'replayer');
  assert.equal((await todays('recovery_open')).length, 1);
  await wallet.finish();
  assert.deepEqual(await todays('recovery_open'), []);
  await play(baseBackup);
});
