// Kills programs in the middle of their work, and starts them again.
import assert from 'node:assert/strict';
import { once } from 'node:events';
import net from 'node:net';
import { setTimeout as sleep } from 'node:timers/promises';
import { launch } from '../../machine.mjs';
import { city, folder, port, ports, startNode, stopNode } from '../world.mjs';
import { oneIn, pick, random } from './chance.mjs';
import { ledger, note } from './journal.mjs';

function crash(victim, when) {
  note(`  kill of ${victim.member} ${when}`);
  return victim === ledger ? stopNode().then(startNode) : victim.restart();
}

export async function sometimesKilling(victims, work) {
  const [kills, victim, delayMs] = [oneIn(10), pick(victims), random(30)];
  const [result] = await Promise.all([work(), kills && sleep(delayMs).then(() => crash(victim, `after ${delayMs} ms`))]);
  return result;
}

/** By gateway: `(requestLine) => boolean`, which may withhold the node's answer. */
const traps = new Map();

/** Relays the gateway's connections to the node. An HTTP proxy would cost as much CPU as all programs together. */
export async function addRelay(gateway) {
  const relay = net.createServer({ noDelay: true }, (near) => {
    const far = net.connect({ host: '127.0.0.1', port: ports.city, noDelay: true });
    let requestLine;
    let isWithheld = false;
    near.on('data', (bytes) => {
      requestLine ??= bytes.toString('latin1', 0, 200).split(' HTTP/')[0];
      far.write(bytes);
    });
    far.on('data', (bytes) => {
      if (requestLine) isWithheld ||= traps.get(gateway)?.(requestLine);
      requestLine = undefined;
      if (!isWithheld) near.write(bytes);
    });
    near.on('error', () => {}).on('close', () => far.destroy());
    far.on('error', () => {}).on('close', () => near.end());
  });
  await once(relay.listen(port(), '127.0.0.1').unref(), 'listening');
  gateway.set({ nodes: [`http://127.0.0.1:${relay.address().port}`] });
}

/**
 * Resolves when the node has answered one of the gateway's first requests about batches, and withholds that answer.
 * After a loss, those are the requests that reconcile.
 */
function setTrap(gateway) {
  let left = random(8);
  return new Promise((resolve) => {
    traps.set(gateway, (requestLine) => {
      const isReached = gateway.isUp() && requestLine.includes(' /v1/activities') && left-- === 0;
      if (isReached) resolve(`at ${requestLine}`);
      return isReached;
    });
  });
}

/** Runs `cause` and then the gateway's jobs. Kills the victim when the gateway reaches the trap. */
export async function killDuringJobs(gateway, cause, victim = gateway) {
  const reached = setTrap(gateway);
  await cause();
  const jobs = gateway.jobs();
  const when = await Promise.race([reached, jobs.then(() => 'after the jobs')]);
  traps.delete(gateway);
  await Promise.all([crash(victim, when), jobs]);
}

/** Tells the gateway to use the successor. That command reconciles too, so both die when one reaches the trap. */
export async function killDuringAcceptance(gateway) {
  await gateway.jobs(); // a job that began on the old ledger must not reach the trap
  const reached = setTrap(gateway);
  const command = launch('tanji-gateway', ['recover', '--ledger', city.ledger], { cwd: `${folder}/${gateway.folder}` });
  const when = await Promise.race([reached, command.ended.then((status) => `after \`recover --ledger\` ended with ${status}`)]);
  traps.delete(gateway);
  command.kill('SIGKILL');
  await crash(gateway, when);
  assert.ok([0, 'SIGKILL'].includes(await command.ended), command.output);
}
