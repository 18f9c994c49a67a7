// What all parts of the test city share: its folder, ports, processes and the SDK. Importing this file puts the
// script under tests/story.
import { spawn, spawnSync } from 'node:child_process';
import { createHash, randomBytes } from 'node:crypto';
import fs from 'node:fs';
import { createRequire } from 'node:module';
import path from 'node:path';
import { fileURLToPath, pathToFileURL } from 'node:url';
import { enterStory, freePorts } from '../end_to_end/story.mjs';

export { mustKeepRunning, shiftClock } from '../end_to_end/story.mjs';

enterStory();

export const root = fileURLToPath(new URL('../..', import.meta.url)).replace(/\/$/, '');
export const programs = path.resolve(process.env.TANJI_PROGRAMS);
export const gatewayProgram = path.resolve(process.env.TANJI_GATEWAY || `${programs}/tanji-gateway`);
export const isPostgres = Boolean(process.env.TANJI_POSTGRESQL);
export const folder = process.env.TANJI_STORY;
export const fresh = () => randomBytes(16).toString('hex');
export const sha256 = (text) => createHash('sha256').update(text).digest('hex');

/** A value for a test's `skip`: false, or the reason that tests/needs gives. Throws where that forbids skipping. */
export function lacks(...needs) {
  const { status, stderr } = spawnSync(`${root}/tests/needs`, needs, { encoding: 'utf8' });
  if (status !== 0 && status !== 77) throw new Error(stderr);
  process.stderr.write(stderr);
  return status === 77 && stderr.replaceAll('skipped: ', '').trim();
}

// --- sanitizers ---

export const isSanitized = spawnSync('grep', ['-q', '__asan_init', gatewayProgram]).status === 0;
// Reports go to files, because many tests expect a gateway to fail or kill it.
const sanitizerOptions = {
  ASAN_OPTIONS: `${process.env.ASAN_OPTIONS}:log_path=${folder}/sanitizer`,
  UBSAN_OPTIONS: `print_stacktrace=1:log_path=${folder}/sanitizer`,
};

function sanitizerReports() {
  const files = fs.readdirSync(folder).filter((name) => name.startsWith('sanitizer.'));
  const texts = files.map((name) => fs.readFileSync(`${folder}/${name}`, 'utf8'));
  return texts.filter((text) => /ERROR: |runtime error: |fatal error|CHECK failed/.test(text));
}

// --- ports ---

const portCount = 200;
const firstPort = freePorts(portCount);
let portsUsed = 0;

/** The first of `count` ports that nothing else uses. */
export function port(count = 1) {
  portsUsed += count;
  if (portsUsed > portCount) throw new Error(`the tests need more than ${portCount} ports`);
  return firstPort + portsUsed - count;
}

// --- processes ---

// Scripts measure, so their programs wait for the disk. Those of tests do so only with TANJI_FSYNC=1.
const isDurable = process.env.TANJI_FSYNC || !process.argv[2]?.endsWith('.test.mjs');
const inherited = ['HOME', 'LC_ALL', 'NO_COLOR', 'TANJI_TEST_CLOCK', 'TANJI_TEST_DATE_SHIFT_S'];
export const env = {
  ...Object.fromEntries(inherited.map((name) => [name, process.env[name]])),
  ...{ PATH: `${path.dirname(gatewayProgram)}:${programs}:${process.env.PATH}`, ...sanitizerOptions },
  ...{ LD_PRELOAD: `${folder}/clock.so${isDurable ? '' : ` ${folder}/no_sync.so`}`, TANJI_TEST_TIME_PASSES: '1' },
};
const children = new Set();

/** Starts a process that ends with this one. `ended` resolves to its status or signal, `output` has both streams. */
export function launch(program, words, { log, input, lastSignal = 'SIGKILL', ...options } = {}) {
  const child = spawn(program, words.map(String), { cwd: folder, env, ...options });
  Object.assign(child, { output: '', lastSignal });
  children.add(child);
  for (const stream of [child.stdout, child.stderr]) {
    stream.setEncoding('utf8').on('data', (text) => {
      child.output += text;
      if (log) fs.appendFileSync(log, text);
    });
  }
  child.stdin.on('error', () => {}).end(input);
  child.ended = new Promise((resolve, reject) => {
    child.on('error', reject).on('close', (status, signal) => {
      children.delete(child);
      resolve(status ?? signal);
    });
  });
  return child;
}

export const isAlive = (child) => children.has(child);

/** Runs a program to its end, which has to be `status` unless that is null. Returns its output. */
export async function run(program, words, { status = 0, ...options } = {}) {
  const child = launch(program, typeof words === 'string' ? words.split(' ') : words, options);
  const found = await child.ended;
  if (status !== null && found !== status) {
    throw new Error(`${path.basename(program)} ${words}: status ${found}, not ${status}\n${child.output}`);
  }
  return child.output;
}

export async function stopAll() {
  await Promise.all([...children].map((child) => (child.kill(child.lastSignal), child.ended)));
}

/** How run.mjs ends the city. While a file is imported, it may add or remove the audit, or stop more gently. */
export const ending = { audit: null, stop: stopAll };

process.on('exit', () => {
  for (const child of children) child.kill(child.lastSignal);
  for (const report of sanitizerReports()) {
    fs.writeSync(2, `A sanitizer fails this run:\n${report}\n`);
    process.exitCode = 1;
  }
});
for (const signal of ['SIGINT', 'SIGTERM']) process.on(signal, () => process.exit(1));

// --- the SDK, bundled from its sources, because another test may be rewriting api/js/dist ---

await createRequire(`${root}/api/js/`)('esbuild').build({
  stdin: { contents: "export * from './index.ts'; export * from './app.ts'; export * from './hash.ts'; export * from './partner.ts'; export * from './proof/tree.ts';", resolveDir: `${root}/api/js/src` },
  ...{ outfile: `${folder}/sdk.mjs`, bundle: true, format: 'esm', logLevel: 'error' },
});
export const sdk = await import(pathToFileURL(`${folder}/sdk.mjs`));
export const { keyOf } = sdk;
/** The seed is the end of a PKCS#8 file. */
export const keyIn = (file) => keyOf(Buffer.from(fs.readFileSync(file, 'utf8').replace(/-----.*-----/g, ''), 'base64').subarray(-32));
export const base64 = (bytes) => Buffer.from(bytes).toString('base64');

/** A DSSE envelope, signed by one key or several. */
export function envelopeOf(keys, payloadType, payload) {
  const text = typeof payload === 'string' ? payload : JSON.stringify(payload);
  const signatures = [keys].flat().map((key) => ({ keyid: key.id, sig: base64(key.sign(payloadType, text)) }));
  return { payloadType, payload: base64(text), signatures };
}
