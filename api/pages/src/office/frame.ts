// The frame of the office: the session, the menu, and the section that the address names.
import type { Root } from '../../../js/src/contract.js';
import { askRoot, chooseNode } from '../node.js';
import { useMembers } from '../parts/names.js';
import { siteLinks } from '../parts/site_links.js';
import { routeOf } from '../route.js';
import { languageNow, say, titleOf } from '../text.js';
import { type View, html } from '../view.js';
import {
  type GatewayInfo,
  type Role,
  type Staff,
  get,
  hasToken,
  post,
  sessionChanged,
  setToken,
  useLoaded,
} from './api.js';
import { ChangePassword, Enrol, Login } from './login.js';
import { withLanguage } from './node_link.js';
import { type OfficeContext, rolesText, staffName, whenLoaded } from './parts.js';
import { type Section, sections } from './sections.js';
import { languageButton, useEvents } from './window.js';

const logo = html`<svg width="30" height="30" viewBox="0 0 30 30" aria-hidden="true">
  <rect width="30" height="30" rx="7" fill="#1a2a21" />
  <path d="M8 7h6v7H8zM16 7h6v7h-6zM8 16h6v7H8z" fill="#ffc53d" />
  <path d="M16 16h6v7h-6z" fill="#5c7065" />
</svg>`;

const officeName = (): string => say('碳迹运营后台', 'Tanji back office');

const brand = (name: string): View => html`<div class="brand">
  ${logo}
  <div><b>${name}</b><small>${officeName()}</small></div>
</div>`;

async function logOut(): Promise<void> {
  await post('v1/session/end').catch(() => null);
  location.hash = '';
  setToken(null);
}

/** The node's pages that this member's staff use too. */
function nodeLinks({ about }: OfficeContext): View {
  const links: [string, string][] = [
    ['report', say('运行报告', 'Report')],
    ['shop', say('收银台与月度结算', 'Till and payouts')],
  ];
  return links.map(
    ([page, title]) => html`<a
      class="outside"
      href=${withLanguage(`${about.office.node}/#/${page}`)}
      target="_blank"
      rel="noreferrer"
    >
      ${title}
    </a>`,
  );
}

function Menu({
  context,
  offered,
  current,
}: {
  context: OfficeContext;
  offered: Section[];
  current?: Section;
}): View {
  const { about, me } = context;
  const entry = (section: Section): View => html`<a
    href="#/${section.name}"
    aria-current=${section === current ? 'page' : undefined}
  >
    <svg class="icon" viewBox="0 0 24 24" aria-hidden="true"><path d=${section.icon} /></svg>
    ${section.title}
  </a>`;
  return html`<nav>
    ${brand(context.memberName(about.member))}
    ${offered.map(entry)}
    <hr />
    ${about.parts.includes('verdicts') && context.may('data', 'manager') && html`<a
      class="outside"
      href="verifier#/verifier"
    >
      ${say('核查工作台', 'Verifier console')}
    </a>`}
    ${nodeLinks(context)}
    <div class="me">
      <b>${staffName(me)}</b>
      ${me.name && html`<small>${rolesText(me.roles)}</small>`}
      <div class="row">
        ${me.name && html`<${ChangePassword} />`}
        <button class="plain" onClick=${logOut}>${say('退出', 'Log out')}</button>
        ${languageButton()}
      </div>
      ${about.office.demo && html`<p class="note">
        ${say(
          '演示模式：合成数据，任何人都能免密进入。',
          'Demo: synthetic data, and anyone can enter without a password.',
        )}
      </p>`}
    </div>
  </nav>`;
}

function Layout({
  context,
  name,
  foot,
}: {
  context: OfficeContext;
  name: string;
  foot: View;
}): View {
  const offered = context.sections.filter(
    ({ roles, parts }) =>
      context.may(...roles) && (parts?.some((part) => context.about.parts.includes(part)) ?? true),
  );
  const current = offered.find((each) => each.name === name) ?? offered[0];
  return html`<div class="workplace">
    <${Menu} context=${context} offered=${offered} current=${current} />
    <div class="workspace">
      <main class=${current?.name}>${current && html`<${current.Screen} ...${context} />`}</main>
      ${foot && html`<footer>${foot}</footer>`}
    </div>
  </div>`;
}

function SessionGate({ about }: { about: GatewayInfo }): View {
  const sessions = useEvents(sessionChanged);
  const session = useLoaded(
    `session ${sessions}`,
    async () => hasToken() && get<Staff>('v1/session'),
  );
  const members = useMembers();
  const root = useLoaded('root', askRoot<Root>);
  const foot = siteLinks(root.value?.footer);
  const memberName = (slug: string): string => titleOf(members.get(slug), slug);
  const { name, ...place } = routeOf(location.hash);
  const me = session.value;
  if (me && name !== 'enrol') {
    const may = (...roles: Role[]): boolean => roles.some((role) => me.roles.includes(role));
    const context = { ...place, about, me, may, memberName, sections: sections() };
    return html`<${Layout} context=${context} name=${name} foot=${foot} />`;
  }
  return html`<main class="entrance">
    <div class="row apart">${brand(memberName(about.member))}${languageButton()}</div>
    ${name === 'enrol'
      ? html`<${Enrol} about=${about} query=${place.query} />`
      : whenLoaded(session, () => html`<${Login} about=${about} />`)}
    ${foot}
  </main>`;
}

export function Office(): View {
  useEvents('hashchange');
  useEvents('languagechange');
  document.documentElement.lang = languageNow();
  document.title = officeName();
  const about = useLoaded('about', async () => {
    const gateway = await get<GatewayInfo>('v1/gateway');
    chooseNode(gateway.office.node);
    return gateway;
  });
  return whenLoaded(about, (value) => html`<${SessionGate} about=${value} />`);
}
