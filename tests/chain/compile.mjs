#!/usr/bin/env node
// Compiles the anchor contracts and compares the results with the committed files.
// `npm run compile` writes them instead.
import { readFileSync, writeFileSync } from 'node:fs';
import solc from 'solc';

const shipped = new URL('../../packs/anchor-contract/', import.meta.url);
// Of the first contract only the running code ships, because proofs name its hash.
const folders = { TanjiAnchors: new URL('.', import.meta.url), TanjiAnchors2: shipped };
const settings = {
  evmVersion: 'london', // later versions use an instruction that older chains lack
  viaIR: true,
  optimizer: { enabled: true, runs: 200 },
  metadata: { appendCBOR: false }, // so that a comment changes no bytecode
  outputSelection: {
    '*': { '*': ['abi', 'evm.bytecode.object', 'evm.deployedBytecode.object'] },
  },
};

let different = 0;
for (const [name, folder] of Object.entries(folders)) {
  const source = `${name}.sol`;
  const sources = { [source]: { content: readFileSync(new URL(source, folder), 'utf8') } };
  const output = JSON.parse(solc.compile(JSON.stringify({ language: 'Solidity', sources, settings })));
  for (const problem of output.errors ?? []) console.error(problem.formattedMessage);
  if (output.errors?.length) process.exit(1);
  const { abi, evm } = output.contracts[source][name];

  const files = {
    [`${name}.abi`]: JSON.stringify(abi, null, 2),
    [`${name}.bin`]: evm.bytecode.object,
    [`${name}.bin-runtime`]: evm.deployedBytecode.object,
  };
  for (const [file, text] of Object.entries(files)) {
    const path = new URL(file, file.endsWith('.bin-runtime') ? shipped : folder);
    if (process.argv.includes('--write')) {
      writeFileSync(path, `${text}\n`);
    } else if (readFileSync(path, 'utf8') !== `${text}\n`) {
      console.error(`${file} is not what ${source} compiles to: run npm run compile`);
      different += 1;
    }
  }
  console.log(`${name}: ${evm.deployedBytecode.object.length / 2} bytes by solc ${solc.version()}`);
}
process.exitCode = different ? 1 : 0;
