// A consortium as `tanji found` makes it, with k = 20, on one machine and a moved clock. Only WeChat and the chat
// robot are stand-ins.
import assert from 'node:assert/strict';
import fs from 'node:fs';
import { adaptGateway, addToken, approvePlan, edit, launchCity, launchNode, read, tanji, write } from '../founding.mjs';
import { request, until } from '../http.mjs';
import { env, folder, fresh, isAlive, launch, port, run, sha256, shiftClock } from '../machine.mjs';
import { weChat } from '../stand_ins.mjs';

export const year = new Date().getUTCFullYear();
shiftClock(Date.parse(`${year}-11-22T09:00:00+08:00`) - Date.now());

// A member's gateway is at its port + 10, and its office at + 11.
const first = port(26);
const ports = { city: first, bureau: first + 4, metro: first + 6, bike: first + 8, certco: first + 12, bus: first + 14 };
export const nodeUrl = (env.TANJI_NODE = `http://127.0.0.1:${first}`);
export const gatewayUrl = (member) => `http://127.0.0.1:${ports[member] + 10}`;
export { read, tanji, write };

write('plan.toml', `name_en = "Shenzhen Trial"
name_zh = "深圳试点"
origin = "log.example/trial"
city = "深圳市"
scheme = "sz-ph"
factors = ["factors", "factors-2", "factors-3", "factors-4"]
methodologies = ["metro-shenzhen", "metro-shenzhen-2", "bus-shenzhen", "bus-shenzhen-2", "bike-demo"]
yuan_per_tonne = 100
accept_risks = ["few-voters", "demo-methodology", "no-caps", "no-anchor"]
[members]
bureau = { name_en = "Bureau", name_zh = "生态环境局", roles = ["registrar"], port = ${ports.bureau} }
metro = { name_en = "Metro", name_zh = "地铁", roles = ["provider"], map = "metro-gates", methodology = "metro-shenzhen", port = ${ports.metro} }
bike = { name_en = "Bikes", name_zh = "单车", roles = ["provider"], carrier = "BIKE", methodology = "bike-demo", port = ${ports.bike} }
certco = { name_en = "Certco", name_zh = "核查中心", roles = ["verifier"], port = ${ports.certco} }
cafe = { name_en = "Café", name_zh = "咖啡馆", roles = ["merchant"] }
[members.city]
name_en = "City Wallet"
name_zh = "市民钱包"
roles = ["operator", "programme"]
node = "127.0.0.1:${first + 1}"
port = ${first}
wechat_appid = "${weChat.appid}"
grant_yuan_day = 500
grant_yuan_month = 5000
`);
/** Ten kilometres apart, which is invented, so that every ride saves whole grams. */
export const stations = ['罗湖', '会展中心', '世界之窗', '机场东'];
write('metro-distances.csv', `from,to,km\n${stations.slice(1).map((name, n) => `${stations[n]},${name},10\n`).join('')}`);

const founders = ['bureau', 'city', 'metro', 'bike', 'certco', 'cafe'];
const printed = await approvePlan(founders, { metro: 'metro-distances.csv' });
/** The links that enrol the first staff, by member. */
export const invitations = Object.fromEntries(founders.map((member) => [member, printed[member].match(/ {2}\w+ http\S+enrol\S+/g)]));

const gateways = new Map();
export const members = () => [...gateways.keys()];

async function startGateway(member) {
  gateways.get(member)?.kill();
  await gateways.get(member)?.ended;
  gateways.set(member, launch('tanji-gateway', ['run', '-c', `${member}/gateway/gateway.toml`], { log: `${folder}/${member}.log` }));
}

const isReady = (member) =>
  until(async () => {
    assert.ok(isAlive(gateways.get(member)), gateways.get(member).output);
    return (await request(`${gatewayUrl(member)}/readyz`)).status === 200;
  });

launchNode();
for (const member of founders.filter((each) => each in ports)) {
  adaptGateway(member);
  await startGateway(member);
}
await launchCity(founders);
await Promise.all(members().map(isReady));

// The node's operator hands these to the members without a node.
for (const member of ['certco', 'city']) write(`${member}/member/${member}.token`, await addToken(member, 'read'));

/** A request of the member's own back end. */
export async function callGateway(member, path, body) {
  const headers = { authorization: `Bearer ${read(`${member}/member/api-key`).trim()}`, 'idempotency-key': fresh() };
  const reply = await request(gatewayUrl(member) + path, { headers, body });
  assert.ok(reply.status === 200, `${member} ${path}: ${reply.status} ${reply.text}`);
  return reply.body;
}

/** Returns the file that a newcomer sends to the consortium. */
export async function applyForMembership(member, english, chinese) {
  fs.mkdirSync(`${folder}/${member}/member`, { recursive: true });
  const key = `${member}/member/${member}.key`;
  await tanji(`key new --out ${key}`);
  await tanji(`member request ${member} --name-en ${english} --name-zh ${chinese} --region 440300 --no-vote --key ${key} --out desk/${member}.request.json`);
  return `${folder}/desk/${member}.request.json`;
}

/** What the IT staff of the bus company and of the city do at a terminal, after the admission. */
export async function installBusGateway() {
  await run('tanji-gateway', 'init --member bus --out bus/gateway');
  await tanji('key add bus/gateway/gateway.request.json --key bus/member/bus.key');
  for (const name of ['event-keys', 'consent.txt']) fs.cpSync(`${folder}/bike/gateway/${name}`, `${folder}/bus/gateway/${name}`, { recursive: true });
  fs.mkdirSync(`${folder}/bus/inbox`);
  write('bus/member/api-key', read('bike/member/api-key'));
  write('bus/gateway/rides.toml', read('bike/gateway/rides.toml').replace('bike-demo@1', 'bus-shenzhen@2').replace('BIKE', 'BUS'));
  write('bus/gateway/gateway.toml', read('bike/gateway/gateway.toml')
    .replace('bike-demo@1', 'bus-shenzhen@2').replace('BIKE', 'BUS').replace(/\/bike\b/g, '/bus').replace(/^first_invitations.*/m, '')
    .replaceAll(`:${ports.bike + 10}`, `:${ports.bus + 10}`).replaceAll(`:${ports.bike + 11}`, `:${ports.bus + 11}`));
  for (const member of ['city', 'bureau']) edit(`${member}/gateway/gateway.toml`, (text) => text.replace('[peers]', `[peers]\nbus = "${gatewayUrl('bus')}"`));
  for (const member of ['city', 'bureau', 'bus']) await startGateway(member);
  await Promise.all(members().map(isReady));
}

export const policyDigest = sha256(read('city/gateway/privacy-policy.txt'));
