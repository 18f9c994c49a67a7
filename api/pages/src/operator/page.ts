// The page of the admin listener: is the node well, and if not, what next.
import { siteLinks } from '../parts/site_links.js';
import { count, languageNow, say, setLanguage, time } from '../text.js';
import { nextTheme, themeName } from '../theme.js';
import { type View, html, useEffect, useLayoutEffect, useState } from '../view.js';
import { Actions } from './actions.js';
import { alarmsOf } from './alarms.js';
import { Chart } from './chart.js';
import { Anchors, Disk, Keeping } from './machine.js';
import { Manual, firstPage, pageOf } from './manual.js';
import { type Moment, type Seen, type Watch, useNode } from './node_state.js';
import { Nodes } from './nodes.js';
import { Verdict } from './verdict.js';
import { Votes } from './votes.js';
import { sizeText } from './words.js';

function Head({ seen, redraw }: { seen: Seen | null; redraw: () => void }): View {
  const change = (): void => {
    setLanguage(languageNow() === 'zh' ? 'en' : 'zh');
    redraw();
  };
  const recolour = (): void => {
    nextTheme();
    redraw();
  };
  const own =
    seen &&
    say(
      `${seen.status.member} 的节点 ${seen.status.node}`,
      `Node ${seen.status.node} of ${seen.status.member}`,
    );
  return html`<header>
    <a class="brand" href="#">${own ?? '碳迹 Tanji'}</a>
    ${seen && html`<a href=${seen.status.pages}>${say('公开页面', 'Public pages')}</a>`}
    <button class="plain" lang=${languageNow() === 'zh' ? 'en' : 'zh'} onClick=${change}>
      ${languageNow() === 'zh' ? 'English' : '中文'}
    </button>
    <button class="plain" onClick=${recolour}>${themeName()}</button>
  </header>`;
}

function Trends({ seen }: { seen: Seen }): View {
  const { history } = seen;
  if (history.length < 2) return null;
  return html`<section>
    <h2>${say('走势', 'Trends')}</h2>
    <div class="columns">
      <${Chart}
        title=${say('可用磁盘空间', 'Free disk space')}
        history=${history}
        value=${(at: Moment) => at.free_bytes}
        text=${sizeText}
      />
      <${Chart}
        title=${say('账本条目', 'Entries of the ledger')}
        history=${history}
        value=${(at: Moment) => at.size}
        text=${count}
      />
    </div>
  </section>`;
}

function Body({ watch, seen }: { watch: Watch; seen: Seen }): View {
  const { status } = seen;
  return html`<div>
    ${!watch.isAnswering && html`<p class="note">
      ${say(
        `以下内容截至 ${time(seen.answered)}。`,
        `What follows is as of ${time(seen.answered)}.`,
      )}
    </p>`}
    <${Votes} proposals=${seen.proposals} status=${status} />
    <${Nodes} status=${status} />
    <div class="columns">
      <${Disk} seen=${seen} />
      <${Keeping} seen=${seen} />
      <${Anchors} metrics=${seen.metrics} />
    </div>
    <${Trends} seen=${seen} />
    ${watch.isAnswering && html`<${Actions} status=${status} askAgain=${watch.askAgain} />`}
  </div>`;
}

/** What stands behind `#`. */
function useHash(): string {
  const [hash, setHash] = useState(location.hash);
  // useEffect would subscribe a frame later, and miss a change until then.
  useLayoutEffect(() => {
    const follow = (): void => setHash(location.hash);
    addEventListener('hashchange', follow);
    return () => removeEventListener('hashchange', follow);
  }, []);
  return hash;
}

export function OperatorPage(): View {
  const [, setDrawn] = useState(0);
  const manual = pageOf(useHash());
  const watch = useNode();
  const { seen } = watch;
  const alarms = alarmsOf(watch);
  const mark = alarms.length ? '⚠ ' : '';
  useEffect(() => {
    document.documentElement.lang = languageNow();
    document.title = `${mark}${seen?.status.member ?? ''} · Tanji`;
  });
  const isWaiting = !seen && watch.isAnswering;
  return html`<div class="frame">
    <${Head} seen=${seen} redraw=${() => setDrawn((n) => n + 1)} />
    <main id="page" tabindex="-1">
      ${manual && html`<${Manual} ...${manual} />`}
      ${!manual && isWaiting && html`<p class="waiting" role="status">
        ${say('正在获取节点状态…', 'Loading node status…')}
      </p>`}
      ${!manual && !isWaiting && html`<${Verdict} watch=${watch} alarms=${alarms} />`}
      ${!manual && seen && html`<${Body} watch=${watch} seen=${seen} />`}
    </main>
    <footer>
      ${say(
        '本页来自此节点，每两秒更新一次。',
        'This page is served by the node and refreshes every two seconds.',
      )}
      ${' '}
      <a href=${firstPage}>${say('手册', 'Manual')}</a>
      ${' · '}
      <a href="metrics">${say('指标', 'Metrics')}</a>
      ${' · '}
      <a href="admin/status">JSON</a>
      ${seen && ` · Tanji ${seen.status.version}`}
      ${siteLinks(seen?.status.footer)}
    </footer>
  </div>`;
}
