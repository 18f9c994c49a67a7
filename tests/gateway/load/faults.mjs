// What can go wrong in the city. A fault gets the member whose node leads, and returns the function that ends it.
import fs from 'node:fs';
import { postmaster } from '../databases.mjs';
import { folder } from '../machine.mjs';
import { pick } from './dice.mjs';
import { disks, gateways, members, mount, nodeLinks, nodes, peerLinks, setClock, voters, world } from './servers.mjs';

const { DAY, HOUR } = world;
const MINUTE = 60_000;

async function kill(service) {
  await service.kill();
  return () => service.start();
}

function pause({ process: child }) {
  child.kill('SIGSTOP');
  return () => child.kill('SIGCONT');
}

function cut(link, what) {
  link.loses = what;
  return () => link.repair();
}

function stepClock(member, ms) {
  setClock(member, ms);
  return () => setClock(member, 0);
}

function fill(disk) {
  const { blocks, bfree, bsize } = fs.statfsSync(`${folder}/${disk}`);
  mount('-o', `remount,size=${(blocks - bfree) * bsize + (1 << 20)}`, disk);
  try {
    fs.writeFileSync(`${folder}/${disk}/filler`, Buffer.alloc(2 << 20));
  } catch (error) {
    if (error.code !== 'ENOSPC') throw error;
  }
  return () => {
    mount('-o', 'remount,size=4g', disk);
    fs.rmSync(`${folder}/${disk}/filler`, { force: true });
  };
}

async function stopPostgres() {
  await postmaster.stop('SIGQUIT');
  return postmaster.start;
}

const together = (...ends) => () => Promise.all(ends.map((end) => end()));
const followerOf = (leader) => pick(voters.filter((member) => member !== leader));

/** By what they break, so that faults of different groups can overlap. The café and the bookshop trust cafe and metro. */
export const faults = {
  nodes: {
    'leader killed': (leader) => kill(nodes[leader]),
    'leader paused': (leader) => pause(nodes[leader]),
    'follower killed': (leader) => kill(nodes[followerOf(leader)]),
    'follower paused': (leader) => pause(nodes[followerOf(leader)]),
    'quorum lost': async () => together(await kill(nodes.metro), await kill(nodes.certco)),
    ...(disks.length && { "leader's disk full": (leader) => fill(`${leader}/data`) }),
  },
  gateways: {
    'gateways killed': async () => together(...(await Promise.all(members.map((member) => kill(gateways[member]))))),
    'gateway paused': () => pause(gateways[pick(members)]),
    ...(disks.length && { "gateways' disks full": () => together(fill('metro/gateway'), fill('books/gateway')) }),
  },
  database: {
    'PostgreSQL stopped': stopPostgres,
    'PostgreSQL paused': () => postmaster.pause(),
  },
  links: {
    'leader hears no peer': (leader) => cut(peerLinks[leader], 'requests'),
    'requests lost': () => cut(nodeLinks.books, 'requests'),
    'answers lost': () => together(cut(nodeLinks.metro, 'answers'), cut(nodeLinks.cafe, 'answers')),
  },
  clocks: {
    "leader's clock minutes ahead": (leader) => stepClock(leader, 7 * MINUTE),
    "leader's clock hours ahead": (leader) => stepClock(leader, 5 * HOUR),
    "shops' clocks wrong": () => together(stepClock('cafe', -3 * MINUTE), stepClock('books', 2 * DAY)),
  },
};
