// Shows the text of the manual. Nothing in it becomes HTML by itself.
import { Lexer, type MarkedToken, type Token, type Tokens } from 'marked';
import { Command } from '../parts/shell_command.js';
import { type View, html } from '../view.js';

/** The name of a heading in a link, as in docs/. */
export const anchorOf = (title: string): string =>
  title
    .toLowerCase()
    .replace(/[^\p{L}\p{N} _-]/gu, '')
    .replaceAll(' ', '-');

/**
 * Links between pages of the manual become addresses of this page. Others lead nowhere from here, because the node has
 * only the contents, operating.md, and the folder beside it.
 */
function placeOf(href: string, page: string): string | null {
  if (/^https?:/.test(href)) return href;
  const [file = '', anchor] = href.split('#');
  const isHere =
    !file || (page === 'operating.md' ? /^operating\/[\w-]+\.md$/ : /^[\w-]+\.md$/).test(file);
  return isHere
    ? `#manual/${(file || page).replace(/^operating\//, '')}${anchor ? `/${anchor}` : ''}`
    : null;
}

function Link({ link, page }: { link: Tokens.Link; page: string }): View {
  const place = placeOf(link.href, page);
  const title = link.tokens.map((token) => shown(token, page));
  return place ? html`<a href=${place}>${title}</a>` : html`<span>${title}</span>`;
}

function Table({ table, page }: { table: Tokens.Table; page: string }): View {
  const cell = ({ tokens }: Tokens.TableCell): unknown[] =>
    tokens.map((token) => shown(token, page));
  const heading = (each: Tokens.TableCell): View =>
    each.text ? html`<th scope="col">${cell(each)}</th>` : html`<td></td>`;
  const nameOf = (i: number): string => table.header[i]?.text.replaceAll('`', '') ?? '';
  return html`<table class="cards">
    <thead><tr>${table.header.map(heading)}</tr></thead>
    <tbody>
      ${table.rows.map(
        (row) => html`<tr>
          ${row.map((each, i) => html`<td data-name=${nameOf(i)}><span>${cell(each)}</span></td>`)}
        </tr>`,
      )}
    </tbody>
  </table>`;
}

function Heading({ heading, page }: { heading: Tokens.Heading; page: string }): View {
  const title = heading.tokens.map((token) => shown(token, page));
  const id = anchorOf(heading.text.replaceAll('`', ''));
  if (heading.depth === 1) return html`<h1>${title}</h1>`;
  return heading.depth === 2
    ? html`<h2 id=${id} tabindex="-1">${title}</h2>`
    : html`<h3 id=${id} tabindex="-1">${title}</h3>`;
}

function shown(given: Token, page: string): unknown {
  const token = given as MarkedToken;
  const within = (tokens: Token[] = []): unknown[] => tokens.map((each) => shown(each, page));
  switch (token.type) {
    case 'heading':
      return html`<${Heading} heading=${token} page=${page} />`;
    case 'paragraph':
      return html`<p>${within(token.tokens)}</p>`;
    case 'table':
      return html`<${Table} table=${token} page=${page} />`;
    case 'code':
      return html`<${Command} text=${token.text} />`;
    case 'list': {
      const items = token.items.map(({ tokens }) => html`<li>${within(tokens)}</li>`);
      return token.ordered ? html`<ol>${items}</ol>` : html`<ul>${items}</ul>`;
    }
    case 'strong':
      return html`<strong>${within(token.tokens)}</strong>`;
    case 'em':
      return html`<em>${within(token.tokens)}</em>`;
    case 'codespan':
      return html`<code>${token.text}</code>`;
    case 'link':
      return html`<${Link} link=${token} page=${page} />`;
    case 'text':
      return token.tokens ? within(token.tokens) : token.text;
    case 'escape':
      return token.text;
    case 'space':
    case 'html': // the comment that marks a generated page
    case 'image': // the node does not have the pictures
      return '';
    default:
      return token.raw;
  }
}

/** A whole page of the manual. Links in it are relative to `page`. */
export const Markdown = ({ text, page }: { text: string; page: string }): View => html`<div
  class="manual"
>
  ${new Lexer().lex(text).map((token) => shown(token, page))}
</div>`;

/** One sentence. */
export const Sentence = ({ text }: { text: string }): View => html`<span>
  ${Lexer.lexInline(text).map((token) => shown(token, 'alarms.md'))}
</span>`;
