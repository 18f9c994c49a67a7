// The steps of `tanji found`, for the tests that found a city. Each member has a folder of its name, and the member
// `city` runs the only node.
import fs from 'node:fs';
import { folder, launch, mustKeepRunning, run } from './machine.mjs';
import { chat, weChat } from './stand_ins.mjs';

export const read = (file) => fs.readFileSync(`${folder}/${file}`, 'utf8');
export const write = (file, text) => fs.writeFileSync(`${folder}/${file}`, text, { mode: 0o600 });
export const edit = (file, change) => write(file, change(read(file)));
export const tanji = (words) => run('tanji', `--yes ${words}`);

export async function addToken(member, scope, data = 'city/data') {
  return /^\S{32,}$/m.exec(await run('tanjid', `token add --member ${member} --scope ${scope} --days 90 --data-dir ${data}`))[0];
}

/** Takes plan.toml through all steps before the launch. `files` has a member's own file. Returns what `approve` printed, by member. */
export async function approvePlan(founders, files = {}) {
  write('wechat.secret', weChat.secret);
  await tanji('found invite');
  for (const member of founders) {
    const file = { city: 'wechat.secret', ...files }[member];
    await tanji(`found join ${member}.invitation.json --member ${member} --dir ${member}${file ? ` --file ${file}` : ''}`);
  }
  await tanji(`found assemble ${founders.map((member) => `${member}.reply.json`).join(' ')}`);
  const printed = {};
  for (const member of founders) printed[member] = await tanji(`found approve founding.json --dir ${member}`);
  for (const draft of fs.globSync('*/gateway/{privacy-policy,consent}.txt', { cwd: folder })) write(draft, 'Rehearsal only\n');
  return printed;
}

export const launchCity = (founders) => tanji(`found launch --timeout 600 ${founders.map((member) => `${member}.approval.json`).join(' ')}`);

/** Without rate limits: all people share one address, and a day passes in seconds. */
export function launchNode(settings = 'city/node.toml') {
  const unlimited = ['ip', 'member', 'signer', 'compute'].flatMap((name) => ['--set', `rate.${name}=[0,0]`]);
  return mustKeepRunning(launch('tanjid', ['start', '-c', settings, ...unlimited], { log: `${folder}/node.log` }));
}

/** Points a gateway at the stand-ins, and turns off its rate limits, its inbox's quiet time and its warnings about backups. */
export function adaptGateway(member) {
  write(`${member}/gateway/secrets-kept-elsewhere`, '');
  const common = `chat = "${chat.url(member)}"\nchat_lines_a_minute = 1000\nrequests_a_second = 0\nbackup.external = true\n`;
  edit(`${member}/gateway/gateway.toml`, (text) =>
    common + text.replace(/inbox_quiet_s = \d+/, 'inbox_quiet_s = 0').replace('wechat = { ', `wechat = { url = "${weChat.url}", `));
}
