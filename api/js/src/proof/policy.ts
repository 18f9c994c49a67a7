// Policies: whose signatures make a checkpoint good (docs/formats.md §5).
import { fromBase64, toHex } from '../bytes.js';
import { sha256 } from '../hash.js';
import { must } from './check.js';

export interface Key {
  /** The name and the id in its signature lines. */
  line: string;
  /** Of a cosigner, as the policy calls it. Empty for the log's keys. */
  witness: string;
  key: Uint8Array;
}

interface Group {
  name: string;
  threshold: number;
  members: string[];
}

export interface Policy {
  /** The tree size from which it holds. */
  from: number;
  origin: string;
  keys: Key[];
  groups: Group[];
  /** The witness or group that has to be satisfied, or 'none'. */
  quorum: string;
}

const wrong = 'a wrong line'; // readPolicy says which
const logType = 1;
const cosignType = 4;

/** Reads `name+id+base64(type ‖ key)`. Null if the key has a type that this program cannot check. */
function readKey(text: string, type: number, witness: string): Key | null {
  const [, name, id, typed = ''] = /^([^\s+]+)\+([0-9a-f]{8})\+(\S+)$/.exec(text) || [];
  const bytes = fromBase64(typed);
  must(name && bytes && bytes.length > 1, wrong);
  if (bytes[0] !== logType && bytes[0] !== cosignType) return null;
  const isRight = toHex(sha256(`${name}\n`, bytes)).slice(0, 8) === id;
  must(bytes[0] === type && bytes.length === 33 && isRight, wrong);
  return { line: `${name} ${id}`, witness, key: bytes.slice(1) };
}

class Reader {
  policy: Policy;
  /** Witnesses and groups, and whether each of them is in a group already. */
  names = new Map<string, boolean>([['none', true]]);

  constructor(from: number) {
    this.policy = { from, origin: '', keys: [], groups: [], quorum: '' };
  }

  read(line: string): void {
    const [word = '', ...words] = line.trim().split(/[ \t]+/);
    if (!word || word[0] === '#') return;
    const [first = '', second = '', ...members] = words;
    if (word === 'log') {
      this.addKey(readKey(first, logType, ''));
    } else if (word === 'witness') {
      this.name(first);
      this.addKey(readKey(second, cosignType, first));
    } else if (word === 'group') {
      for (const member of members) {
        must(this.names.get(member) === false, wrong);
        this.names.set(member, true);
      }
      const threshold = second === 'any' ? 1 : second === 'all' ? members.length : Number(second);
      must(threshold >= 1 && threshold <= members.length, wrong);
      this.name(first);
      this.policy.groups.push({ name: first, threshold, members });
    } else {
      must(word === 'quorum' && !this.policy.quorum && this.names.has(first), wrong);
      this.policy.quorum = first;
    }
  }

  private name(name: string): void {
    must(name && !this.names.has(name), wrong);
    this.names.set(name, false);
  }

  // One key under two names would make one signature count twice.
  private addKey(key: Key | null): void {
    if (!key) return;
    const isNew = this.policy.keys.every(
      (known) => !known.witness !== !key.witness || toHex(known.key) !== toHex(key.key),
    );
    must(isNew, wrong);
    if (!key.witness) {
      const origin = key.line.slice(0, -9);
      must([origin, ''].includes(this.policy.origin), wrong);
      this.policy.origin = origin;
    }
    this.policy.keys.push(key);
  }
}

function readPolicy(section: string): Policy {
  const reader = new Reader(
    Number((/^# tanji policy \d+ from size (\d+)/.exec(section) || [])[1] || 0),
  );
  for (const line of section.split('\n')) {
    try {
      reader.read(line);
    } catch {
      must(false, `the policy cannot be used: ${line}`);
    }
  }
  must(reader.policy.quorum && reader.policy.origin, 'the policy has no quorum or no log');
  return reader.policy;
}

/** Reads a policy file, which may have a policy for each range of tree sizes. */
export function readPolicies(file: string): Policy[] {
  return file
    .split(/^(?=# tanji policy \d+ from size \d+\r?$)/m)
    .filter((section) => /^# tanji policy|^\s*[^#\s]/m.test(section))
    .map(readPolicy)
    .sort((a, b) => a.from - b.from);
}

/** The ledger's id, if the policy file states it. */
export const ledgerOf = (file: string): string =>
  (/^# ledger ([0-9a-f]{64})/m.exec(file) || [])[1] || '';

/** Whether these witnesses, named as in the policy, are enough. */
export function isMet(policy: Policy, signed: Set<string>): boolean {
  const met = new Set(signed).add('none');
  for (const { name, threshold, members } of policy.groups) {
    if (members.filter((member) => met.has(member)).length >= threshold) met.add(name);
  }
  return met.has(policy.quorum);
}
