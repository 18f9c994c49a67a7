// Lets members of the test city grant points. It changes the programme and adds a scheme, so a test that uses it
// needs a city of its own.
import fs from 'node:fs';
import { city, fresh, gateways } from './city.mjs';
import { members } from './settings.mjs';

export const governors = ['registry', ...Object.keys(gateways)].map(city.key);
const terms = JSON.parse(fs.readFileSync(`${city.packs}/green-points.json`));

/** Publishes the programme's next version. Earlier changes stay. */
export async function changeProgramme(changes) {
  Object.assign(terms, changes, { version: (await city.get('/v1/programmes/green-points')).version + 1 });
  await city.apply('programme.publish', { ...terms, earns_from: null, budgets: terms.budgets ?? [] }, governors, 2);
}

export const setBudget = (day, month, member = 'wallet') => changeProgramme({ budgets: [{ member, day: `${day}`, month: `${month}` }] });
export const setReview = (people) => city.apply('scheme.review', { scheme: 'bonus', people }, governors);

export async function addGrantScheme() {
  const scheme = {
    ...{ scheme: 'bonus', title: { zh: '赠送积分', en: 'Bonus points' }, authority: 'SYNTHETIC', issues: 'grants', accepts: ['platform-rule'] },
    ...{ reserve_ppm: 0, correction_days: 90, obligation_days: 90, registrar: null, recovery_days: 1 },
  };
  await city.apply('scheme.publish', scheme, governors, 2);
  await city.tanji(['publish', 'methodology', `${city.packs}/grant.json`, '--scheme', 'bonus'], { by: 'all' });
  await changeProgramme({ schemes: ['bonus', 'sz-ph'] });
}

export const addGrantRole = (member) => city.apply('role.grant', { member, role: 'provider', scope: ['grant'], rank: 'app', until: null }, governors);

/** Adds [grants] without pauses, and the API key `grants`, to the default settings. They apply from the next restart. */
export function addGrantSection(gateway) {
  fs.writeFileSync(`${gateway.folder}/grant.secret`, `${fresh()}${fresh()}\n`, { mode: 0o600 });
  gateway.defaults.grants = { programme: 'green-points', secret: 'grant.secret', single_seconds: 0, list_seconds: 0 };
  gateway.defaults.api_key.push(gateway.apiKey('grants', ['grants']));
}

export async function addGrantKey(gateway) {
  const types = new Set([...members[gateway.member].types, 'activity.attest', 'activity.revoke', 'activity.submit']);
  gateway.key = await city.addServiceKey(gateway.member, `${gateway.folder}/granting.key`, [...types]);
  gateway.defaults.key = 'granting.key';
}

/** All of the above, for one gateway. */
export async function allowGrants(gateway, day, month) {
  await addGrantScheme();
  await setReview(0);
  await addGrantRole(gateway.member);
  await setBudget(day, month, gateway.member);
  addGrantSection(gateway);
  await addGrantKey(gateway);
  await gateway.restart();
}
