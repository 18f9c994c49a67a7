// The city of a test file: one ledger, five gateways, and the services around them.
// Importing this file founds it. Tests run one after the other, each with people and cards of its own.
import { Gateway } from './gateway.mjs';
import { ledger } from './ledger.mjs';
import { ending, env, folder, gatewayProgram, isPostgres, isSanitized, port, programs, root, stopAll } from './machine.mjs';
import { members } from './settings.mjs';
import { resetStandIns } from './stand_ins.mjs';

export { Proxy, request, serve, until } from './http.mjs';
export { base64, envelopeOf, fresh, keyIn, keyOf, lacks, launch, run, sdk, sha256 } from './machine.mjs';
export { consentText, policyText } from './settings.mjs';
export { chat, hooks, openId, weChat } from './stand_ins.mjs';

export const gateways = {};
for (const [member, parts] of Object.entries(members)) gateways[member] = await Gateway.create(member, parts);
const urls = Object.fromEntries(Object.values(gateways).map(({ member, url }) => [member, url]));
for (const [member, { settings }] of Object.entries(members)) gateways[member].configure(settings(urls));
export const { wallet, metro, bike, verifier, shop } = gateways;
await ledger.tanji(['key', 'draw', '--draw-key', verifier.keyFile], { by: 'verifier' });

export const city = {
  ...ledger,
  ...{ env, folder, gatewayProgram, isPostgres, isSanitized, port, programs, root },

  async stop() {
    await Promise.all(Object.values(gateways).map((gateway) => gateway.end()));
    await stopAll();
  },

  /** Undoes what a test changed in settings, proxies and stand-ins, and restarts the gateways that it stopped. */
  async reset() {
    resetStandIns();
    await Promise.all(Object.values(gateways).map((gateway) => gateway.reset()));
  },
};

Object.assign(ending, { stop: city.stop, audit: () => city.tanji(`audit ${city.url} --policy ledger/genesis.json`) });
