// The sample mini-program passes WeChat's own compilers for templates and styles, and stays below 1 MB with the SDK.
import assert from 'node:assert/strict';
import { spawnSync } from 'node:child_process';
import { chmodSync, readFileSync, readdirSync, statSync } from 'node:fs';
import { fileURLToPath } from 'node:url';

const kit = fileURLToPath(new URL('..', import.meta.url));
const sample = `${kit}sample/wechat`;
const filesIn = (folder) => readdirSync(folder, { recursive: true }).filter((path) => statSync(`${folder}/${path}`).isFile());
const bytesIn = (folder) => filesIn(folder).reduce((sum, path) => sum + statSync(`${folder}/${path}`).size, 0);

const unshare = ['unshare', '--map-root-user', '--net'];
const run = ([program, ...words]) => spawnSync(program, words, { cwd: sample, encoding: 'utf8', maxBuffer: 1 << 24 });
const canUnshare = run([...unshare, 'true']).status === 0;

function compile(name, extension) {
  const program = `${kit}node_modules/miniprogram-compiler/bin/linux/${name}`;
  const sources = filesIn(sample).filter((path) => path.endsWith(extension)).map((path) => `./${path}`);
  chmodSync(program, 0o755);
  const options = name === 'wcsc' ? ['-pc', `${sources.length}`] : [];
  const { status, stdout, stderr } = run([...(canUnshare ? unshare : []), program, ...options, ...sources]);
  assert.deepEqual({ status, stderr }, { status: 0, stderr: '' });
  return stdout;
}

const { pages } = JSON.parse(readFileSync(`${sample}/app.json`, 'utf8'));
assert.deepEqual(pages.map((page) => page.split('/')[1]).sort(), readdirSync(`${sample}/pages`).sort());
let bytes = bytesIn(sample) + bytesIn(`${kit}dist/cjs`);
if (process.platform === 'linux' && process.arch === 'x64') {
  const [templates, styles] = [compile('wcc', '.wxml'), compile('wcsc', '.wxss')];
  for (const page of pages) assert.ok(templates.includes(`./${page}.wxml`), page);
  bytes += Buffer.byteLength(templates + styles);
  console.log(`mini-program: ${pages.length} pages compile${canUnshare ? ' without a network' : ''}`);
} else {
  console.log("mini-program: not compiled, because this test runs WeChat's compilers for Linux on x86-64");
}
console.log(`mini-program: ${bytes} bytes`);
assert.ok(bytes < 1_000_000);
