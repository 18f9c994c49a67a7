// The frame of all screens for staff: office, till, verifier console and signing page. Its styles are office/frame.css.
import { say } from '../text.js';
import { type View, html } from '../view.js';
import { languageButton, skipLink } from './window.js';

export const officeName = (): string => say('碳迹运营后台', 'Tanji back office');

export const brand = (owner: string, product: string): View => html`<div class="brand">
  <svg width="30" height="30" viewBox="0 0 30 30" aria-hidden="true">
    <rect width="30" height="30" rx="7" fill="#1a2a21" />
    <path d="M8 7h6v7H8zM16 7h6v7h-6zM8 16h6v7H8z" fill="#ffc53d" />
    <path d="M16 16h6v7h-6z" fill="#5c7065" />
  </svg>
  <div><b>${owner}</b><small>${product}</small></div>
</div>`;

export interface MenuItem {
  title: string;
  /** An SVG path in a box of 24 × 24. */
  icon: string;
}

export const menuLink = (
  href: string,
  { title, icon }: MenuItem,
  isCurrent: boolean,
): View => html`<a href=${href} aria-current=${isCurrent ? 'page' : undefined}>
  <svg class="icon" viewBox="0 0 24 24" aria-hidden="true"><path d=${icon} /></svg>
  ${title}
</a>`;

interface WorkplaceProps {
  menu: View;
  /** The class of `main`. */
  name?: string;
  foot: View;
  children: View;
}

export const Workplace = ({ menu, name, foot, children }: WorkplaceProps): View => html`<div
  class="workplace"
>
  ${skipLink()}
  <nav>${menu}</nav>
  <div class="workspace">
    <main id="page" tabindex="-1" class=${name}>${children}</main>
    ${foot && html`<footer>${foot}</footer>`}
  </div>
</div>`;

/** The frame of the office's login. */
export const Entrance = ({ owner, children }: { owner: string; children: View }): View => html`<main
  class="entrance"
>
  <div class="row apart">${brand(owner, officeName())}${languageButton()}</div>
  ${children}
</main>`;
