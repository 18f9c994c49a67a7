// The node's `api.footer`: filing numbers, and where to complain. Every frame shows it.
import type { FooterLink, Root } from '../../../js/src/contract.js';
import { askRoot, isSaved, nodeAddress } from '../node.js';
import { say } from '../text.js';
import { type View, html, useAnswer } from '../view.js';

/** A saved page reads from any node, so it checks the scheme itself. */
const linkOf = ({ text, url }: FooterLink): View =>
  url && /^https?:\/\//.test(url)
    ? html`<a href=${url} target="_blank" rel="noopener noreferrer">${text}</a>`
    : html`<span>${text}</span>`;

export const siteLinks = (links: FooterLink[] | undefined): View =>
  links?.length ? html`<p class="site-links">${links.map(linkOf)}</p>` : null;

/** A saved page names its node, and a served page offers the saved one. */
export const pageSource = (): View =>
  isSaved
    ? `${say('节点', 'Node')} ${nodeAddress()}`
    : html`<a href="pages/tanji.html">${say('下载离线版', 'Download the offline version')}</a>`;

export const SiteLinks = (): View => siteLinks(useAnswer('root', askRoot<Root>).value?.footer);
