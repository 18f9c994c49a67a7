// The sheet on which a holder saves a copy of their data. Browsers allow one file for each tap.
import { Waiting, troubleOf } from '../parts/marks.js';
import { reasonText } from '../parts/refusals.js';
import { save } from '../parts/save.js';
import { told } from '../parts/work.js';
import { count, languageNow, say, titleOf } from '../text.js';
import { type View, html, useAnswer, useState } from '../view.js';
import { Sheet } from './layout.js';
import { obstacleTo } from './obstacle.js';
import { serviceOf } from './service.js';
import type { Shown } from './session.js';
import { gramsText } from './words.js';

function Files(shown: Shown): View {
  const [attempt, setAttempt] = useState(0);
  const answer = useAnswer(`download ${attempt}`, () =>
    told(serviceOf(shown).download(languageNow())),
  );
  const { value: files } = answer;
  const failed = html`
    <p>${say('数据没有取全，未生成文件。', 'Some data could not be read, so no file was made.')}</p>
    <p class="fault" role="alert">${answer.problem && reasonText(answer.problem)}</p>
    <div class="w-actions">
      <button onClick=${() => setAttempt(attempt + 1)}>${say('重试', 'Try again')}</button>
    </div>
  `;
  const waiting = html`
    <p>${say('正在汇总，记录多时需要几分钟。', 'Collecting it. Many records take minutes.')}</p>
    ${Waiting()}
  `;
  return html`
    ${files
      ? html`
          <p data-download>
            ${say(
              `共 ${count(files.records)} 条记录，累计减排 ${gramsText(files.totalGrams)}。`,
              `Records: ${count(files.records)}. Saved so far: ${gramsText(files.totalGrams)}.`,
            )}
          </p>
          <small>
            ${say(
              '表格列出每条记录；完整数据还包含积分、兑换、授权、反馈和查看记录。文件含有您的出行时间，请妥善保管。',
              'The table lists each record. The full data adds points, orders, consents, requests and reads. Both show when you travelled, so keep them safe.',
            )}
          </small>
          ${files.notes.map((note) => html`<p class="w-aside">${titleOf(note)}</p>`)}
          <div class="w-actions">
            <button class="quiet" onClick=${() => save(`${files.name}.csv`, 'text/csv', files.csv)}>
              ${say('表格（CSV）', 'Table (CSV)')}
            </button>
            <button onClick=${() => save(`${files.name}.json`, 'application/json', files.json)}>
              ${say('完整数据（JSON）', 'Full data (JSON)')}
            </button>
          </div>
        `
      : troubleOf(answer)
        ? failed
        : waiting}
  `;
}

export const Download = (shown: Shown & { close: () => void }): View => html`<${Sheet}
  title=${say('下载我的数据', 'Download my data')}
  close=${shown.close}
>
  ${obstacleTo('records', shown) ?? html`<${Files} ...${shown} />`}
<//>`;
