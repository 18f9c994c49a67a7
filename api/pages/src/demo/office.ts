// The office's side of a demo role: `#/?demo=clerk` logs in and opens the section with the task. Only the gateways of
// `tanjid demo` accept that login; any other office shows its login form.
import { type GatewayInfo, get, post, setToken } from '../office/api.js';
import { routeOf, to } from '../route.js';
import { setLanguage } from '../text.js';
import type { View } from '../view.js';
import { withGuide } from './guide.js';

const remembered = 'tanji.demo role';

async function isDone(role: 'clerk' | 'provider'): Promise<boolean> {
  if (role === 'provider') {
    const { stations } = await get<{ stations: { name: string }[] }>('v1/rejects');
    return stations.every(({ name }) => name !== '车公庙站');
  }
  const { data } = await get<{ data: { kind: string }[] }>('v1/cases?source=citizen&state=open');
  return data.every(({ kind }) => kind !== 'no_points');
}

/** Adds the bar with the role's task, if this tab has entered one. */
export async function enterDemoOffice(page: View): Promise<View> {
  const { query } = routeOf(location.hash);
  const role = query.get('demo') ?? sessionStorage.getItem(remembered);
  if (role !== 'clerk' && role !== 'provider') return page;
  const { office } = await get<GatewayInfo>('v1/gateway');
  if (!office.demo) return page;
  if (query.has('demo')) {
    const [staff, section] = role === 'clerk' ? ['clerk', 'cases'] : ['data', 'deliveries'];
    setLanguage(query.get('lang') === 'en' ? 'en' : 'zh');
    setToken((await post<{ token: string }>('v1/session/demo', { role: staff })).token);
    sessionStorage.setItem(remembered, role);
    history.replaceState(null, '', to(section));
  }
  return withGuide(page, { role, node: `${office.node}/`, isDone: () => isDone(role) });
}
