// Parts of the pages' sources as a module that Node.js runs.
import { fileURLToPath, pathToFileURL } from 'node:url';
import { build } from 'esbuild';
import { kitPackages } from '../kit_packages.mjs';

// Node.js's own warns at each use, unless it has a file. The parts work without one.
delete globalThis.localStorage;

/**
 * What `contents` exports, with paths relative to api/pages. `file` is where the bundle goes. The parts speak
 * `language`: Node.js would take it from the machine's locale.
 */
export async function loadParts(contents, file, language = 'en') {
  await build({
    stdin: { contents, resolveDir: fileURLToPath(new URL('..', import.meta.url)) },
    define: { SAVED: 'false', EARLY: '[]', 'navigator.language': `"${language}"`, 'document.baseURI': '"http://node.example/"' },
    alias: kitPackages,
    ...{ bundle: true, format: 'esm', target: 'es2022', outfile: file },
  });
  return import(pathToFileURL(file));
}
