#!/usr/bin/env node
// npm runs this before it packs the kit, and where somebody installs it from this folder or from the
// repository. Then the tools for the build may still be missing.
import { execSync } from 'node:child_process';
import { existsSync } from 'node:fs';

process.chdir(import.meta.dirname);
const run = (command) => execSync(command, { stdio: ['ignore', 'ignore', 'inherit'] });
if (!existsSync('node_modules/esbuild')) run('npm ci --ignore-scripts --silent');
run('node build.mjs');
run('node node_modules/@typescript/native/bin/tsc -p tsconfig.pack.json');
