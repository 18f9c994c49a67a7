// How the SDK merges the pages of three lists into messages, and what it asks for the unread mark. The lists are made up.
import assert from 'node:assert/strict';
import { describe, test } from 'node:test';
import { sdk, sha256 } from '../city.mjs';
import { openService } from '../service.mjs';

const now = Date.parse('2026-12-20T04:00Z');
const title = { zh: '积分', en: 'Points' };

/** A phone whose servers give these lists in pages of `size`. `asked` has its requests. */
function phoneWith({ lines = [], messages = [], reads = [], points = [], size = 50, parts = ['office'] }) {
  const asked = [];
  let stored = { account: 'a', utcOffsetMinutes: 480 };
  function page(name, items, cursor) {
    asked.push(name);
    const end = Number(cursor || 0) + size;
    return { data: items.slice(end - size, end), next: end < items.length ? `${end}` : null };
  }
  const wallet = {
    ...{ account: () => 'a', now: () => now, last: () => null, home: async () => ({ points, as_of: { time: now } }) },
    internal: { policy: '', stored: () => stored, save: async (next) => (stored = next()), mine: async (path) => page('history', lines, path.split('cursor=')[1]) },
  };
  const gateway = {
    about: async () => (asked.push('about'), { parts }),
    ask: async (path) => page(path, path.startsWith('/reads') ? reads : messages, path.split('=')[1]),
  };
  return { asked, gateway, app: sdk.openApp(wallet, gateway), service: openService(wallet, gateway) };
}

const bonus = (leaf_index, time) => {
  const source = { kind: 'other', title, grant: { grantor: 'wallet', reasons: ['campaign'], points: '5' } };
  return { leaf_index, time, source, type: 'activity.attest', unit: 'green', amount: '5', balance: '5' };
};
const answer = (id, ms) => ({ id, time: Math.floor(ms / 1000), kind: 'answer', text: 'Done', text_zh: null, points: null });

describe('messages', () => {
  test('pages have whole days, and each item of each list once', async () => {
    for (let seed = 0; seed < 60; seed++) {
      let draws = 0;
      const below = (count) => parseInt(sha256(`${seed} ${draws++}`).slice(0, 8), 16) % count;
      const listOf = (make) => {
        const span = 1 + below(20 * 86_400_000);
        return Array.from({ length: below(14) }, () => now - below(span)).sort((a, b) => a - b).map((ms, n) => make(n + 1, ms)).reverse();
      };
      const reads = listOf((id, ms) => ({ ...answer(id, ms), staff: id, kind: 'days', ground: 'code', case: null }));
      const lists = { lines: listOf(bonus), messages: listOf(answer), reads };
      const { service } = phoneWith({ ...lists, size: 1 + below(5) });
      const days = [];
      for (let page = { next: '' }; page.next !== null; days.push(...page.data)) page = await service.messages({ before: page.next });
      const ids = [...lists.lines.map((each) => `leaf ${each.leaf_index}`), ...lists.messages.map(({ id }) => `staff ${id}`), ...reads.map(({ id }) => `read ${id}`)];
      assert.deepEqual(days.flatMap(({ messages }) => messages.map(({ id }) => id)).sort(), ids.sort(), `seed ${seed}`);
      assert.ok(days.every(({ day }, n) => !n || day < days[n - 1].day), `seed ${seed}`);
    }
  });

  test('the unread mark takes at most one request, and asks no gateway for a route that it lacks', async () => {
    const [lines, messages] = [[bonus(7, now)], []];
    const overview = { today: '2026-12-20', totalGrams: 0, points: [{ available: 5 }] };
    const { app, service, gateway, asked } = phoneWith({ lines, messages });
    const unread = async () => (asked.splice(0), [await app.unread(overview), ...asked]);
    assert.deepEqual([await unread(), await unread()], [[true, 'history'], [true]]);
    await service.messages();
    assert.deepEqual(await unread(), [false, '/messages']);
    messages.push(answer(1, now));
    assert.deepEqual(await unread(), [true, '/messages']);
    gateway.about = () => Promise.reject(new Error('down'));
    const { isComplete, data } = await service.messages();
    assert.deepEqual([isComplete, data[0].messages.length, await unread()], [false, 1, [true]]);

    const old = phoneWith({ parts: ['wallet'] });
    for (let n = 0; n < 3; n++) assert.equal(await old.app.unread({ ...overview, points: [] }), false);
    await old.service.messages();
    assert.equal(await old.service.todaysCheckIn(), null);
    assert.deepEqual([...new Set(old.asked)], ['about', 'history']);
  });

  test('points are announced from 30 days before their last day, until that is read', async () => {
    const shown = async (on) => {
      const points = [{ programme: 'green', title, available: '3200', next_expiring: { on, points: '3200' } }];
      const { service } = phoneWith({ points });
      const read = async () => (await service.messages()).data.flatMap(({ messages }) => messages.map((each) => `${each.title.en} ${each.isUnread}`));
      return [...(await read()), ...(await read())];
    };
    assert.deepEqual(await shown('2027-01-21'), []);
    assert.deepEqual(await shown('2027-01-20'), ['Use 3,200 points by 19 January true', 'Use 3,200 points by 19 January false']);
  });
});
