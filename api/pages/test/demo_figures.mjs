// In a new `tanjid demo --city`, the office's Today and Budget agree with the node, and the verifier has a sample.
/* global fetch */
import assert from 'node:assert/strict';
import { setTimeout as sleep } from 'node:timers/promises';

async function ask(url, token, body) {
  const headers = { 'Content-Type': 'application/json', ...(token && { Authorization: `Bearer ${token}` }) };
  const reply = await fetch(url, { headers, ...(body && { method: 'POST', body: JSON.stringify(body) }) });
  assert.ok(reply.ok, `${url}: ${reply.status}`);
  return reply.json();
}

const sum = (numbers) => numbers.reduce((all, each) => all + Number(each), 0);

async function compareRides(url, { yesterday, members }) {
  const { deliveries } = await ask(`${url}/v1/report`);
  assert.deepEqual(deliveries.filter(({ state }) => state === 'missing'), []);
  for (const [provider, rides] of Object.entries({ metro: 14, ev: 12, wallet: 0 })) {
    const own = deliveries.filter((each) => each.provider === provider && each.last?.day === yesterday);
    assert.equal(sum(own.map(({ last }) => last.records)), rides, provider);
    assert.deepEqual(members.find(({ member }) => member === provider).rides?.outcomes ?? { issued: 0 }, { issued: rides });
  }
}

/** A gram earns a point, so the budget's points for rides are the grams that the registrar sees issued. */
async function compareBudget(alliance, { money, costs: [{ nights, week }] }) {
  const { months } = money.programmes[0].all;
  const classes = await ask(`${alliance.url}/v1/classes`, alliance.token('registry'));
  assert.equal(sum(months.map(({ awarded }) => awarded.points)), sum(classes.data.map(({ issued }) => issued)));
  const ended = months.at(-2);
  const bars = nights.filter(({ day }) => day.startsWith(ended.month));
  assert.equal(bars.at(-1).points, Number(ended.awarded.points));
  assert.deepEqual([nights.length, week.days], [93, 7]);
  return ended.month;
}

/** The node counts in the background, so this tries again. It ends at midnight, when yesterday is another day. */
export async function figuresAgree(alliance, isDayOfStart) {
  const { wallet, verico } = alliance.facts.gateways;
  const { token } = await ask(`${wallet.office}/v1/session/demo`, '', { role: 'manager' });
  const today = await ask(`${wallet.office}/v1/today`, token); // before any job could have run again
  for (let attempts = 1; isDayOfStart(); attempts += 1) {
    try {
      await compareRides(alliance.url, today);
      const month = await compareBudget(alliance, await ask(`${wallet.office}/v1/budget`, token));
      const { records } = await ask(`${verico.url}/v1/samples/${month}`, verico.api_key);
      assert.equal(sum(records.map(({ draws }) => draws)), 73);
      return;
    } catch (error) {
      if (attempts === 60) throw error;
      await sleep(1_000);
    }
  }
}
