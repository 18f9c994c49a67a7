// What the JavaScript stories share: waits, programs, ports, signatures and the clock. `helpers` and story.py are its
// counterparts.
import { execFileSync, spawn, spawnSync } from 'node:child_process';
import { createHash, createPrivateKey, createPublicKey, generateKeyPairSync, sign } from 'node:crypto';
import { once } from 'node:events';
import fs from 'node:fs';
import { setTimeout as sleep } from 'node:timers/promises';
import { fileURLToPath } from 'node:url';

const beside = (name) => fileURLToPath(new URL(name, import.meta.url));

/** Outside tests/story, runs this script again under it, and exits with its status. */
export function enterStory() {
  if (process.env.TANJI_STORY) return;
  const words = [process.execPath, ...process.execArgv, ...process.argv.slice(1)];
  process.exit(spawnSync(beside('../story'), words, { stdio: 'inherit' }).status ?? 1);
}

/** For each `until` in progress, a function that describes it. */
const waits = new Set();

/** Polls until `ask` returns something truthy, and returns that. The timeout only ends a test that hangs. */
export async function until(ask, state = `${ask}`, timeoutMs = 600_000) {
  const describe = () => (typeof state === 'function' ? state() : state);
  waits.add(describe);
  try {
    for (let end = performance.now() + timeoutMs, pause = 20; ; pause = Math.min(250, pause * 1.5)) {
      const found = await ask();
      if (found) return found;
      if (performance.now() > end) throw new Error(`never came true: ${describe()}`);
      await sleep(pause);
    }
  } finally {
    waits.delete(describe);
  }
}

// --- programs ---

/** The first of `count` free ports. */
export const freePorts = (count) => Number(execFileSync('python3', [beside('ports.py'), `${count}`]));

const hasEnded = (child) => child.exitCode !== null || child.signalCode !== null;

/** Ends the story if this server exits before the story stops it, because each later wait would run into its timeout. */
export function mustKeepRunning(child, output = () => child.output) {
  const fail = (status, signal) => {
    const awaited = [...waits].map((describe) => `while waiting for: ${describe()}\n`).join('');
    fs.writeSync(2, `FAILED: ${child.spawnargs.join(' ')} ended with ${status ?? signal}\n${awaited}${output().slice(-2000)}\n`);
    process.exit(1);
  };
  const kill = child.kill.bind(child);
  child.kill = (signal) => {
    if (!['SIGSTOP', 'SIGCONT', 'SIGHUP'].includes(signal)) child.off('exit', fail);
    return kill(signal);
  };
  return child.killed ? child : child.on('exit', fail);
}

/** Starts a program with its output in a file, and waits until `isReady`. */
export async function startProgram(words, logFile, isReady) {
  const log = fs.openSync(logFile, 'w');
  const child = spawn(words[0], words.slice(1), { stdio: ['ignore', log, log] });
  const output = () => fs.readFileSync(logFile, 'utf8');
  await until(async () => hasEnded(child) || isReady(), () => `${words[0]} is ready:\n${output()}`);
  if (hasEnded(child)) throw new Error(`${words[0]} does not start:\n${output()}`);
  return mustKeepRunning(child, output);
}

export async function stopProgram(child) {
  if (hasEnded(child)) return;
  child.kill('SIGTERM');
  await once(child, 'exit');
}

// --- signatures ---

/** The bytes that DSSE signs. */
export const pae = (type, payload) => Buffer.from(`DSSEv1 ${type.length} ${type} ${Buffer.byteLength(payload)} ${payload}`);

export class Key {
  constructor(pem) {
    this.secret = createPrivateKey(pem);
    this.public = createPublicKey(this.secret).export({ format: 'der', type: 'spki' }).subarray(-32);
    this.id = createHash('sha256').update('tanji/key@v1\n\x01').update(this.public).digest('hex').slice(0, 32);
  }

  static fresh() {
    return new Key(generateKeyPairSync('ed25519').privateKey.export({ type: 'pkcs8', format: 'pem' }));
  }

  sign(type, payload) {
    return sign(null, pae(type, payload), this.secret);
  }
}

// --- the clock ---

/** Moves the clock of the whole story, also that of this process. Programs have the file mapped, so it is never truncated. */
export function shiftClock(ms) {
  const clock = `${process.env.TANJI_STORY}/clock`;
  const ahead = fs.readFileSync(clock).readBigInt64LE() + BigInt(Math.round(ms)) * 1_000_000n;
  fs.writeFileSync(clock, BigInt64Array.of(ahead), { flag: 'r+' });
}
