#!/usr/bin/env node
// Another EVM chain in the place of anvil, to see that nodes need nothing that only anvil has:
//
//     npm install --prefix /tmp/ganache ganache@7.9.2
//     NODE_PATH=/tmp/ganache/node_modules python3 tests/end_to_end/anchor_chaos.py BUILD \
//         tests/end_to_end/other_chain.mjs --anchors 4 --calm
//
// Takes anvil's options --port and --chain-id, and the few requests with which
// anchor_chaos.py disturbs a chain.
import { createServer } from 'node:http';
import { createRequire } from 'node:module';

const ganache = createRequire(`${process.env.NODE_PATH}/`)('ganache');
const option = (name) => process.argv[process.argv.indexOf(name) + 1];
const chain = ganache.provider({
  logging: { quiet: true },
  chain: { chainId: Number(option('--chain-id')), hardfork: 'shanghai' },
  miner: { blockTime: 1e6, instamine: 'strict' },
});
const ask = (method, ...params) => chain.request({ method, params });

// One snapshot for each block: a chain that goes back to one replaces the blocks after it.
const snapshots = [await ask('evm_snapshot')];
const instead = {
  evm_mine: mine,
  anvil_setBalance: (account, amount) => ask('evm_setAccountBalance', account, amount),
  anvil_reorg: async (depth) => {
    const [snapshot] = snapshots.splice(-depth - 1);
    await ask('evm_revert', snapshot);
    snapshots.push(await ask('evm_snapshot'));
  },
  anvil_setNextBlockBaseFeePerGas: () => null, // this chain sets its fees itself
};

// One request after the other, so that no block is made in the middle of a reorganisation.
let last = Promise.resolve();
const inTurn = (work) => (last = last.then(work, work));

async function mine() {
  await ask('evm_mine');
  snapshots.push(await ask('evm_snapshot'));
}

async function answer({ id, method, params = [] }) {
  try {
    const result = await (instead[method] ?? ((...all) => ask(method, ...all)))(...params);
    return { jsonrpc: '2.0', id, result: result ?? null };
  } catch (error) {
    return { jsonrpc: '2.0', id, error: { code: error.code ?? -32000, message: error.message } };
  }
}

const server = createServer(async (request, reply) => {
  let body = '';
  for await (const part of request) body += part;
  const result = JSON.stringify(await inTurn(() => answer(JSON.parse(body))));
  reply.writeHead(200, { 'Content-Type': 'application/json' }).end(result);
});
server.listen(Number(option('--port')), '127.0.0.1', () => {
  console.log(`Listening on 127.0.0.1:${server.address().port}`);
});
