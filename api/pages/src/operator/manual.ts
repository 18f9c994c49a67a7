// The manual of this very version, which the node serves with the page.
import { askText } from '../node.js';
import { Problems, Waiting } from '../parts/marks.js';
import { say } from '../text.js';
import { type View, html, useAnswer, useEffect } from '../view.js';
import { Markdown } from './markdown.js';

export const firstPage = '#manual/operating.md';

/** Reads `#manual/storage.md/make-room`. Null if the manual is not open. */
export function pageOf(hash: string): { file: string; chapter: string } | null {
  const [, file, chapter = ''] = hash.match(/^#manual\/([\w-]+\.md)(?:\/(.*))?$/) ?? [];
  return file ? { file, chapter: decodeURIComponent(chapter) } : null;
}

export function Manual({ file, chapter }: { file: string; chapter: string }): View {
  const { value, problem } = useAnswer(file, () => askText(`manual/${file}`));
  useEffect(() => {
    const place = document.getElementById(chapter);
    if (place) place.focus();
    else scrollTo(0, 0);
  }, [value, file, chapter]);
  return html`<section lang="en">
    <p lang=${document.documentElement.lang}>
      <a href="#">${say('← 节点状态', '← Node status')}</a>
      ${' · '}
      <a href=${firstPage}>${say('手册目录（英文）', 'Contents of the manual')}</a>
    </p>
    ${problem && html`<${Problems} problem=${problem} />`}
    ${!value && !problem && Waiting()}
    ${value && html`<${Markdown} text=${value} page=${file} />`}
  </section>`;
}
