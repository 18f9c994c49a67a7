// Speaks the nodes' protocol (node/net/wire.h) in place of a member's stopped node, with only that member's keys and
// what the others show in public.
import assert from 'node:assert/strict';
import { randomBytes, sign } from 'node:crypto';
import { once } from 'node:events';
import fs from 'node:fs';
import tls from 'node:tls';
import { Key } from '../../end_to_end/story.mjs';
import { until } from '../http.mjs';
import { folder, run, sdk, sha256 } from '../machine.mjs';
import { city, ports } from '../recovery/node.mjs';

const frames = { hello: 1, vote: 18, voteReply: 19, heartbeat: 21, heartbeatReply: 22, append: 64 };
const lanes = { control: 1, bulk: 2 };
const protocol = 9;
const signedHeaderBytes = 208;

const hex = (text) => Buffer.from(text, 'hex');
const joined = (...parts) => Buffer.concat(parts);
const [u8, u16, u32, u64] = [1, 2, 4, 8].map((bytes) => (value) => hex(BigInt(value).toString(16).padStart(2 * bytes, '0')));
const counted = (count, bytes) => joined(count(bytes.length), bytes);
const frame = (type, ...fields) => counted(u32, joined(u8(type), ...fields));

function stored({ payload, signatures }) {
  const signed = signatures.map(({ keyid, sig }) => joined(hex(keyid), counted(u16, Buffer.from(sig, 'base64'))));
  return joined(u8(1), u8(1), counted(u32, Buffer.from(payload, 'base64')), u8(signed.length), ...signed, u32(0));
}

function onFrames(socket, receive) {
  let unread = Buffer.alloc(0);
  socket.on('data', (bytes) => {
    unread = joined(unread, bytes);
    while (unread.length >= 4 && unread.length >= 4 + unread.readUInt32BE()) {
      const end = 4 + unread.readUInt32BE();
      receive(unread[4], unread.subarray(5, end));
      unread = unread.subarray(end);
    }
  });
}

export class FaultyVoter {
  #process = randomBytes(8);
  #sockets = [];
  #links = new Map();
  #heard = new Set();
  /** By term: each voter's number and signature. */
  #votes = new Map();

  /** `node` is the stopped node's number, and `others` are the members that it talks to. */
  static async start(member, node, others) {
    const pathOf = (name) => `${folder}/${member}/data/keys/${name}.key`;
    const self = Object.assign(new FaultyVoter(), { node, logKey: new Key(fs.readFileSync(pathOf('log'))) });
    const cert = await run('openssl', `req -new -x509 -subj /CN=tanji -key ${pathOf('peer')}`);
    self.identity = { key: fs.readFileSync(pathOf('peer')), cert, ALPNProtocols: ['tanji/1'], rejectUnauthorized: false };
    self.server = tls.createServer(self.identity, (socket) => self.#answer(socket)).listen(ports[member] + 1, '127.0.0.1');
    for (const other of others) {
      self.#links.set(other, { control: await self.#dial(other, lanes.control), bulk: await self.#dial(other, lanes.bulk) });
    }
    await until(() => self.#heard.size === others.length, 'all others have dialled the faulty node');
    return self;
  }

  #hello(lane) {
    const [incarnation, marked, membership, blockVersion] = [u64(1000), joined(u64(1000), u64(1000)), u64(1), u16(1)];
    const self = joined(hex(city.ledger), u64(this.node), incarnation, this.#process, marked, membership, blockVersion);
    return frame(frames.hello, u16(protocol), u16(protocol), u8(lane), self, counted(u8, Buffer.from('faulty')));
  }

  async #dial(member, lane) {
    const socket = tls.connect({ ...this.identity, host: '127.0.0.1', port: ports[member] + 1 }).on('error', () => {});
    this.#sockets.push(socket);
    socket.write(this.#hello(lane));
    const [greeting] = await once(socket, 'data');
    assert.equal(greeting[4], frames.hello, `${member} answers ${greeting}`);
    return socket.resume();
  }

  #answer(socket) {
    this.#sockets.push(socket.on('error', () => {}));
    onFrames(socket, (type, body) => {
      if (type === frames.hello) {
        socket.write(this.#hello(body[4]));
        if (body[4] === lanes.control) this.#heard.add(body.readBigUInt64BE(37));
      } else if (type === frames.voteReply && body[8] === 1) {
        this.#votesOf(Number(body.readBigUInt64BE())).push(body.subarray(10));
      }
    });
  }

  #sign(kind, payload) {
    const type = `application/vnd.tanji.${kind}`;
    return sign(null, joined(Buffer.from(`DSSEv1 ${type.length} ${type} ${payload.length} `), payload), this.logKey.secret);
  }

  #votesOf(term) {
    const own = joined(u64(this.node), this.#sign('vote', joined(hex(city.ledger), u64(term), u64(this.node))));
    return this.#votes.getOrInsert(term, [own]);
  }

  #proof = (term) => joined(u8(this.#votesOf(term).length), ...this.#votesOf(term));
  #tellAll = (bytes) => this.#links.forEach(({ control }) => control.write(bytes));
  votesIn = (term) => this.#votesOf(term).length;

  /** A block that follows `last`, which is another such block or one of the API. */
  block(last, term, { time = Date.now(), commands = [] } = {}) {
    const entries = commands.map(stored);
    const body = joined(...entries.map((entry) => counted(u32, entry)));
    const bodyRoot = entries.length ? sdk.treeRoot(entries.map(sdk.leafHash)) : hex(sha256(''));
    const applied = last.applied ?? joined(u64(last.index), u64(last.size), hex(last.root));
    const signed = joined(
      ...[Buffer.from('TJBK'), u16(1), u8(entries.length ? 1 : 0), u8(1), hex(city.ledger)],
      ...[u64(term), u64(last.index + 1), u64(time), hex(this.logKey.id), u64(1), u32(entries.length), u32(body.length)],
      ...[hex(last.hash), bodyRoot, applied],
    );
    assert.equal(signed.length, signedHeaderBytes);
    const hash = sha256(signed);
    return { term, index: last.index + 1, hash, applied, last, bytes: joined(signed, this.#sign('block-header', signed), body) };
  }

  /** Ends the term of any leader, and asks for votes. */
  campaign(last, term) {
    const { index, bytes } = this.block(last, term);
    this.#tellAll(frame(frames.heartbeatReply, u64(term), u64(0), u64(0), u64(Date.now())));
    this.#tellAll(frame(frames.vote, u64(term), u64(term), u64(index), u8(0), counted(u16, bytes)));
  }

  heartbeat = (term) => this.#tellAll(frame(frames.heartbeat, u64(term), u64(0), u64(0), u64(Date.now()), this.#proof(term)));

  /** Sends a block with the votes that it has for that term, and calls it committed. */
  commit(member, { term, index, last, bytes }) {
    const previous = joined(u64(last.term), u64(last.index), hex(last.hash));
    const append = frame(frames.append, u64(term), previous, u64(index), u16(1), counted(u32, bytes), this.#proof(term));
    this.#links.get(member).bulk.write(append);
  }

  leave() {
    this.server.close();
    for (const socket of this.#sockets) socket.destroy();
  }
}
