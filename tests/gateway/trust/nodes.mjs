// A founded city whose gateways list four nodes, and trust the first. All four are proxies of the one real node, so
// a dishonest one has no key: like a real one, it cannot forge a quorum.
import assert from 'node:assert/strict';
import { Proxy, advance, alarms, found, gateways, give, grant, fresh, node, port, until, wallet } from '../recovery/world.mjs';

export const nodes = [];
while (nodes.length < 4) nodes.push(await Proxy.start(port(), () => node));
export const [trusted, ...others] = nodes;
export const trusting = (proxy) => ({ nodes: nodes.map((each) => each.url), trusted_nodes: [proxy.url] });

await found({ before: () => gateways.forEach((each) => each.set(trusting(trusted))) });

export const alarmed = (member, text) => until(() => alarms(member).find((line) => line.includes(text)), `${member}: ${text}`);
export const refusal = ({ status, body }) => `${status} ${body.code}`;

/** The command that a request submits or tries, if it has one. */
export function commandIn({ method, text }) {
  if (method !== 'POST') return undefined;
  const { payload, signatures } = JSON.parse(text.split('\n')[0]);
  return { ...JSON.parse(Buffer.from(payload, 'base64')), signatures };
}
export const isSubmission = (asked) => asked.method === 'POST' && !asked.path.includes('dry_run');

/** The reply with other members, if it is a success. */
export const changed = (reply, change) => (reply.status === 200 ? { ...reply, body: { ...reply.body, ...change(reply.body) } } : reply);

export async function pay(people, points) {
  await give(...people.map((each) => grant(each, fresh(), points)));
  await until(async () => {
    await advance(61_000);
    assert.deepEqual(await wallet.jobs('grants'), []);
    return (await people.at(-1).points()) >= points;
  });
}
