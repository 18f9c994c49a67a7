// A one-node city as `tanji found` makes it, with gateways for operator (city), provider (metro), verifier (certco)
// and shop (cafe). WeChat, chat robot and webhook receiver are stand-ins. Tests import everything from here.
import { approvePlan, launchCity, write } from '../founding.mjs';
import { request, until } from '../http.mjs';
import { chat, weChat } from '../stand_ins.mjs';
import { cafe, certco, gateways, metro, wallet } from './gateways.mjs';
import { at, city, members, ok, ports, replaceLedger, startNode } from './node.mjs';
import { coffeePrice } from './people.mjs';
import { stations } from './reports.mjs';

export { addToken, edit, read, tanji, write } from '../founding.mjs';
export { Proxy, request, until } from '../http.mjs';
export { folder, fresh, isPostgres, port, run, sha256 } from '../machine.mjs';
export { chat, hooks, weChat } from '../stand_ins.mjs';
export * from './gateways.mjs';
export * from './node.mjs';
export * from './people.mjs';
export * from './reports.mjs';

const member = (slug, roles, ...more) =>
  `${slug} = { name_en = "${slug}", name_zh = "${slug}", roles = ${JSON.stringify(roles)}, ${[`port = ${ports[slug]}`, ...more].join(', ')} }`;
// The café grants points only so that founding gives it a gateway.
const budget = 'grant_yuan_day = 500, grant_yuan_month = 5000';
export const plan = `name_en = "Trial"
name_zh = "试点"
origin = "log.example/trial"
city = "深圳市"
scheme = "sz-ph"
factors = ["factors", "factors-2", "factors-3", "factors-4"]
methodologies = ["metro-shenzhen", "metro-shenzhen-2"]
yuan_per_tonne = 100
accept_risks = ["few-voters", "no-anchor"]
[members]
${member('city', ['registrar', 'programme', 'operator'], `node = "127.0.0.1:${ports.city + 1}"`, `wechat_appid = "${weChat.appid}"`, budget)}
${member('metro', ['provider'], 'carrier = "SZMC"')}
${member('certco', ['verifier'])}
${member('cafe', ['merchant'], budget)}
`;

export const distances = `from,to,km\n${stations.slice(1).map((name, n) => `${stations[n]},${name},10\n`).join('')}`;

function addGateScene() {
  write('metro/gateway/metro-distances.csv', distances);
  metro.edit((text) => `${text}\n[[rides.scene]]\nname = "gates"\nmap = "metro-gates"\noperator = "SZT"\nmethodology = "metro-shenzhen@2"\nregion = "440300"\n`);
}

/** Founds the city, unless it has been founded. `before` may change settings before the first start. `terms` join the plan. */
export async function found({ before, terms = '' } = {}) {
  if (city.ledger) return;
  write('plan.toml', terms + plan);
  const printed = await approvePlan(members);
  for (const gateway of gateways) {
    gateway.approved = printed[gateway.member];
    await gateway.configure();
  }
  addGateScene();
  await before?.();
  await startNode();
  [city.launched] = await Promise.all([launchCity(members), ...gateways.map((each) => each.start())]);
  ok(await cafe.call('/v1/offers', { offer: 'coffee', title: { zh: '咖啡', en: 'Coffee' }, price: coffeePrice, quantity_max: 100 }));
  await jobs(...gateways);
}

/** Runs the jobs of those gateways that are up, in order. Returns the jobs that failed. */
export async function jobs(...some) {
  const failed = [];
  for (const gateway of some) {
    if (gateway.isUp()) failed.push(...(await gateway.jobs()).map((job) => `${gateway.member} ${job}`));
  }
  return failed;
}

/** The provider's run at 04:00 and the verifier's at 06:00. Returns the jobs that failed. */
export async function night() {
  await at(4.1);
  const failed = await jobs(wallet, metro);
  await at(6.1);
  return [...new Set([...failed, ...(await jobs(certco, metro, wallet, cafe))])];
}

/** Continues on a successor ledger, by default from the last `backUpNode`. The gateways in `accepting` are told to use it. */
export async function successor({ from, restart = true, accepting = gateways } = {}) {
  const restarted = restart ? gateways.filter((each) => each.isUp()) : [];
  await Promise.all(restarted.map((each) => each.stop()));
  await replaceLedger(from);
  await Promise.all(restarted.map((each) => each.start()));
  await Promise.all(accepting.map((each) => each.recover(`--ledger ${city.ledger}`)));
  const hasFollowed = async ({ url }) => (await request(`${url}/v1/gateway`)).body.ledger === city.ledger && (await request(`${url}/readyz`)).status === 200;
  for (const gateway of accepting) for (const instance of gateway.instances) await until(() => !gateway.isUp() || hasFollowed(instance));
}

/** The alarms in one member's chat or in all, without `no_rides`, which only this small city causes. */
export function alarms(slug) {
  const lines = slug ? chat.of(slug) : chat.lines.map(({ text }) => text);
  return [...new Set(lines.filter((line) => line.includes('⚠') && !/no rides have arrived|no delivery for a day/.test(line)))];
}

export function forgetAlarms() {
  chat.lines.length = 0;
}
