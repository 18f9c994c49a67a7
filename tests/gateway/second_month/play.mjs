// A city's second month, for a reader who has the manual and a browser. This script is the rest of the world: time,
// riders, providers' files and IT staff. It prints the address at which the reader gets each task and the books.
//
//     TANJI_PROGRAMS=build/release node tests/gateway/second_month/play.mjs
import assert from 'node:assert/strict';
import { createHmac } from 'node:crypto';
import fs from 'node:fs';
import { request, serve } from '../http.mjs';
import { folder, port, shiftClock } from '../machine.mjs';
import { chat } from '../stand_ins.mjs';
import { applyForMembership, callGateway, installBusGateway, invitations, members, nodeUrl, tanji, write, year } from './consortium.mjs';
import { Rider, dayOf, doubleDay, gateFile, numberOf, rideOn, riders, tripFile } from './riders.mjs';

const dayMs = 86_400_000;
const providers = () => ['metro', 'bike', 'bus'].filter((each) => members().includes(each));
fs.mkdirSync(`${folder}/desk`);

async function runJobs() {
  for (const member of [...providers(), 'certco', ...providers(), 'city']) await callGateway(member, '/v1/jobs', {});
}

function deliver(provider, name, text) {
  write(`${provider}/inbox/.part`, text);
  fs.renameSync(`${folder}/${provider}/inbox/.part`, `${folder}/${provider}/inbox/${name}`);
}

function putOnDesk(name, text) {
  write(`desk/${name}`, text);
  return `${folder}/desk/${name}`;
}

/** From 1 December on, one gate of three riders has another name. */
const spelledOn = (day) => (station, rider) => (day >= `${year}-12-01` && rider.number <= 3 && station === '罗湖' ? '罗湖站' : station);
const fileOf = (provider, day, rides) => (provider === 'metro' ? gateFile(rides, spelledOn(day)) : tripFile(rides));

/** Plays the days until 09:00 of this date. `exports[provider](day, rides)` may return another file, or null for none. */
async function playUntil(date, exports = {}) {
  while (dayOf(Date.now()) < date) {
    const day = dayOf(Date.now());
    shiftClock(Date.parse(`${day}T09:00:00+08:00`) + dayMs - Date.now());
    for (const provider of providers()) {
      // People link their cards at 09:00, so rides count from the second day.
      const rides = day > `${year}-11-22` ? rideOn(provider, day) : [];
      const file = exports[provider] ? exports[provider](day, rides) : fileOf(provider, day, rides);
      if (file && rides.length) deliver(provider, `${provider}-${day}.csv`, file);
    }
    await runJobs();
  }
}

const december = (day) => `${year}-12-${`${day}`.padStart(2, '0')}`;
const withZone = (time) => `${time.replace(' ', 'T')}+08:00`;
const shifted = (time) => new Date(Date.parse(`${time}Z`) - 8 * 3_600_000).toISOString().slice(0, 19).replace('T', ' ');

/** Yields each task. */
async function* month() {
  for (let n = 0; n < 30; n += 1) await new Rider().signUp('metro', ...(n < 24 ? ['bike'] : []));
  await tanji('offer publish cafe.coffee --title 咖啡立减 --title-en Coffee --price 2000 --key cafe/member/cafe.key');
  const links = Object.entries(invitations).filter(([, each]) => each).map(([member, each]) => `${member}\n${each.join('\n')}`);
  yield `The consortium was founded this morning. Its node is ${nodeUrl}. Each member's key is ${folder}/MEMBER/member/MEMBER.key.
Enrol in the offices that you will need, within a day: at least those of city and metro, with the staff that you want.\n${links.join('\n')}`;

  await playUntil(`${year}-11-27`);
  const [caller, , , changer, loser, drinker, corrected] = riders;
  const order = await drinker.buyCoffee();
  await corrected.buyCoffee();
  await playUntil(december(6));
  await drinker.ask('/cases', { kind: 'no_goods', order, text: '店员扫了码才说咖啡机坏了，没有给我咖啡。' });
  await loser.takePhone();
  await loser.logIn();
  await loser.ask('/rebinding', {});
  drinker.due += 2000;
  yield `1. A rider calls the city from ${caller.phoneNumber}: "My metro rides have had no points for days." Tell them why, and get them their points.
   /support-code?phone=… reads their wallet's code to you.
2. Somebody got no coffee. The café confirms that by telephone. Give back its price, 2,000 points, and answer.
3. The owner of ${loser.phoneNumber} has lost phone and WeChat login, and has shown an ID at your counter. Get them their account back.`;

  await playUntil(december(10));
  const { account, evidence } = await loser.logIn();
  if (account) await loser.wallet.recover(account, evidence, loser.cosign);
  shiftClock(3 * 3_600_000);
  const [oldCard, newCard] = [changer.cards.metro, '689900017'];
  yield `It is noon. A rider at the metro's counter has lost card ${oldCard} after this morning's ride at 08:04, and bought ${newCard}.
Change the card; both of today's rides must count. /consent?phone=${changer.phoneNumber}&ticket=… scans your code with their phone.`;

  await playUntil(december(11), { metro: (day, rides) => fileOf('metro', day, rides.map((ride) => (ride.rider === changer && ride.start.includes(' 18:') ? { ...ride, card: newCard } : ride))) });
  changer.cards.metro = newCard;
  const late = [];
  await playUntil(december(14), { metro: (day, rides) => void late.push(putOnDesk(`metro-${day}.csv`, fileOf('metro', day, rides))) });
  yield `What needs a person this morning? Look as the city and as the bureau. Afterwards a colleague brings these files:\n${late.join('\n')}`;

  let rightFile, bikeRides;
  await playUntil(december(15), {
    metro(day, rides) {
      rightFile = putOnDesk(`metro-${day}-right.csv`, fileOf('metro', day, rides));
      return fileOf('metro', day, rides.map((ride) => ({ ...ride, start: shifted(ride.start), end: shifted(ride.end) })));
    },
    bike: (day, rides) => tripFile((bikeRides = rides)),
  });
  // The bicycle company cancels a ride, restores it, and later sends the same export with other line ends.
  const ride = bikeRides.find(({ rider }) => rider === corrected);
  const fields = { card: ride.card, number: numberOf(ride), start: withZone(ride.start), end: withZone(ride.end), distance_m: 10_000 };
  for (const cancelled of [true, false]) {
    await callGateway('bike', '/v1/rides', { rides: [{ ...fields, cancelled }] });
    await runJobs();
  }
  deliver('bike', 'again.csv', tripFile(bikeRides).replaceAll('\n', '\r\n'));
  await runJobs();
  yield `1. The metro says that yesterday's file had its times in UTC. The right one is ${rightFile}.
2. Close November, so that the café is paid by metro and bicycles.
3. Check November's sample in the verifier's back office. Its command key is in ${folder}/certco/member.`;

  await playUntil(december(17));
  yield `1. Admit a bookshop: ${await applyForMembership('books', 'Bookshop', '书店')}
2. Admit the bus company, which reports under bus-shenzhen: ${await applyForMembership('bus', 'Buses', '公交')}
3. Make ${doubleDay} a day of double points.
4. From 1 January, a kilometre by metro saves 44.9 g.
5. Give a sign-up bonus of 2,000 points from today until the end of the month, for at most 50 people.`;

  while ((await request(`${nodeUrl}/v1/members/bus`)).status !== 200) yield 'The bus company still waits for its admission.';
  await installBusGateway();
  shiftClock(60_000);
  for (const rider of riders.slice(8)) await rider.linkCard('bus');
  await playUntil(december(18));
  const newcomers = [new Rider(), new Rider()];
  for (const rider of newcomers) Object.assign(await rider.signUp('bike'), { due: 2000 });
  await playUntil(december(26));
  yield 'The IT staff have installed the gateway of the bus company. Does anything need a person? What has December cost the metro so far?';

  await playUntil(`${year + 1}-01-03`);
  yield 'It is 3 January. Does anything need a person? Then read /books.';
}

async function books() {
  await runJobs();
  const lines = [];
  for (const rider of riders) {
    const points = await rider.points().catch(({ message }) => message);
    if (points !== rider.due) lines.push(`${rider.phoneNumber} has ${points}, and should have ${rider.due}`);
  }
  return [...lines, `${riders.length - lines.length} of ${riders.length} riders have exactly the points of the books`].join('\n');
}

/** RFC 6238, on the moved clock. */
function authenticatorCode(key) {
  const bits = [...key.replace(/\s/g, '')].map((letter) => 'ABCDEFGHIJKLMNOPQRSTUVWXYZ234567'.indexOf(letter).toString(2).padStart(5, '0'));
  const secret = Buffer.from(bits.join('').match(/.{8}/g).map((byte) => parseInt(byte, 2)));
  const mac = createHmac('sha1', secret).update(Buffer.from(Math.floor(Date.now() / 30_000).toString(16).padStart(16, '0'), 'hex')).digest();
  return `${(mac.readUInt32BE(mac[19] & 15) & 0x7fffffff) % 1_000_000}`.padStart(6, '0');
}

async function letMinutesPass() {
  await runJobs();
  shiftClock(6 * 60_000);
  for (const member of [...members().reverse(), 'bureau']) await callGateway(member, '/v1/jobs', {});
}

const tasks = month();
let task;
async function nextTask() {
  await runJobs();
  const { value = 'The month is over.' } = await tasks.next();
  await letMinutesPass();
  return (task = `${dayOf(Date.now())}\n${value}`);
}

const riderOf = (query) => riders.find(({ phoneNumber }) => phoneNumber === query.get('phone')) ?? assert.fail('nobody has this number');
const pages = {
  '/task': () => task,
  '/next': nextTask,
  '/wait': () => letMinutesPass().then(() => 'Six minutes have passed, and all jobs have run.'),
  '/books': books,
  '/now': () => Date.now(),
  '/authenticator': (query) => authenticatorCode(query.get('key')),
  '/chat': () => chat.lines.slice(-40).map(({ text }) => text).join('\n'),
  '/support-code': async (query) => (await riderOf(query).ask('/support-code', {})).code,
  '/messages': async (query) => JSON.stringify(await riderOf(query).ask('/messages').catch(() => riderOf(query).logIn().then(({ rebinding }) => ({ rebinding })))),
  '/consent': async (query) => JSON.stringify(await riderOf(query).consent(query.get('ticket'))),
  '/end': () => setTimeout(process.exit, 100) && 'Goodbye.',
};

await nextTask();
const at = port();
await serve(at, async ({ path }) => {
  const { pathname, searchParams } = new URL(path, nodeUrl);
  const page = async () => (pages[pathname] ?? (() => Object.keys(pages).join('\n')))(searchParams);
  return { status: 200, body: `${await page().catch((error) => error.stack)}\n` };
});
console.log(`The tasks are at http://127.0.0.1:${at}/task, and the browser's clock must be set to /now.`);
