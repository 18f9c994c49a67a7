// Deliveries: uploads, the files that wait for a person, rejected rides, and each file's balance.
import { count, dayNames, say, time } from '../../text.js';
import { type View, html, useState } from '../../view.js';
import { startOfDay } from '../../zone.js';
import { type Paged, get, post, useGet, usePages } from '../api.js';
import { FileDialog, type OpenedDelivery } from './file.js';
import { aliasView, requestView } from './preview.js';
import { type Rejects, refusedRides, rejectsView } from './rejects.js';
import { Sample } from './sample.js';
import { type Receipt, Upload } from './upload.js';
import { type Delivery, type Group, holdTexts, nameOfFile, rowsIn } from './words.js';
import {
  type Column,
  type OfficeContext,
  type RequestKind,
  Form,
  Pager,
  pagedTable,
  tag,
} from '../parts.js';
import { sayRides } from '../wording.js';

export const deliveryRequests = (): Record<string, RequestKind> => ({
  station_alias: { title: say('修正站名', 'Name a station'), preview: aliasView },
  delivery_correction: {
    title: sayRides('采纳调低出行的文件', 'Accept a file that lowers rides'),
    preview: requestView,
  },
  delivery_withdrawal: { title: say('撤回文件', 'Withdraw a file'), preview: requestView },
  delivery_replacement: { title: say('替换文件', 'Replace a file'), preview: requestView },
  delivery_recomputation: { title: say('重算文件', 'Recompute a file'), preview: requestView },
});

function stateTag({ state, approval }: Delivery): View {
  if (approval && state === 'held') return tag(say('待复核', 'Awaits approval'));
  if (state === 'live') return tag(say('已采纳', 'Accepted'), 'good');
  if (state === 'held') return tag(say('暂缓', 'Held'), 'lit');
  return tag(state === 'reading' ? say('读取中', 'Reading') : say('已撤回', 'Withdrawn'));
}

function fileColumns(
  hasScenes: boolean,
  rejects: Rejects | null | undefined,
  open: (opened: OpenedDelivery) => void,
): Column<Delivery>[] {
  const nameCell = (file: Delivery): View => {
    const { first_day: first, last_day: last } = file;
    const days = first && last && dayNames(startOfDay(first), startOfDay(last));
    const refused = refusedRides(file, rejects);
    const details = [
      time(file.arrived * 1000),
      days && sayRides(`${days}的出行`, `rides of ${days}`),
      hasScenes && file.scene,
    ];
    return html`
      <button class="plain" onClick=${() => open({ file })}><b>${nameOfFile(file)}</b></button>
      <small>${details.filter(Boolean).join(' · ')}</small>
      ${refused > 0 &&
        tag(
          sayRides(
            `同期 ${count(refused)} 次出行被账本拒收`,
            `Rides of these days that the ledger refuses: ${count(refused)}`,
          ),
          'lit',
        )}
    `;
  };
  const rows = (title: string, group: Group): Column<Delivery> => ({
    title,
    cell: (file) => html`<span class=${group}>${count(rowsIn(file, group))}</span>`,
    isNumber: true,
  });
  return [
    { title: say('文件', 'File'), cell: nameCell },
    { title: say('总行数', 'Rows'), cell: (file) => count(file.rows), isNumber: true },
    rows(say('未绑定等', 'Not linked'), 'unlinked'),
    rows(say('重复或旧值', 'Repeated or old'), 'old'),
    rows(say('未计入', 'Not counted'), 'lost'),
    rows(say('可报送', 'Reportable'), 'counted'),
    { title: say('状态', 'State'), cell: stateTag, isNumber: true },
  ];
}

const awaited = (approval: number): string =>
  say(`等待主管复核工单 ${approval}。`, `It waits for the approval of case ${approval}.`);

function heldView(held: Paged<Delivery>, open: (opened: OpenedDelivery) => void): View {
  if (!held.value?.data.length && !held.back) return null;
  return html`<section>
    <h2>${say('等待处理的文件', 'Files that wait for you')}</h2>
    ${held.value?.data.map(
      (file) => html`<div class="note reject">
        <div>
          <b>${nameOfFile(file)}</b>
          ${(file.approval ? [awaited(file.approval)] : holdTexts(file)).map(
            (text) => html`<small>${text}</small>`,
          )}
        </div>
        <button class="small" onClick=${() => open({ file })}>
          ${file.approval ? say('查看', 'View') : say('预览', 'Preview')}
        </button>
      </div>`,
    )}
    <${Pager} list=${held} />
  </section>`;
}

async function sendNow(): Promise<void> {
  const jobs = ['rides_derive', 'rides_send'];
  if ((await post<{ failed: string[] }>('v1/jobs', { jobs })).failed.length)
    throw new Error(
      say(
        '未能全部报送。原因见“工单”中的异常，网关会自动重试。',
        'Not everything was sent. The alarms under Cases say why, and the gateway tries again.',
      ),
    );
}

/**
 * Chooses the delivery to preview, since an upload creates one for each scene. Other deliveries whose scene uses
 * none of the rows change nothing, so they are accepted here.
 */
async function fileToPreview({ data }: Receipt): Promise<Delivery | undefined> {
  const isIdle = ({ rows, balance }: Delivery): boolean => balance['left_out'] === rows;
  const first = data.find((each) => !isIdle(each)) ?? data[0];
  for (const each of data) {
    if (each !== first && isIdle(each) && each.reason === 'asked' && !each.replaces)
      await post(`v1/deliveries/${each.delivery}/accept`).catch(() => null); // on failure it stays held
  }
  return first;
}

export function Deliveries(context: OfficeContext): View {
  const list = usePages<Delivery>('v1/deliveries');
  const held = usePages<Delivery>('v1/deliveries?state=held');
  const rejects = useGet<Rejects>('v1/rejects');
  const [opened, setOpened] = useState<OpenedDelivery | null>(null);
  const [notice, setNotice] = useState('');
  const show = (text: string, next: OpenedDelivery | null = null): void => {
    setNotice(text);
    setOpened(next);
    for (const each of [list, held, rejects]) each.reload();
  };
  const changed = (text: string): void =>
    show(
      `${text} ${say('变化将随每日任务报送，也可以立即报送。', 'Any changes go to the ledger with the daily run, or with “Send now”.')}`,
    );
  const uploaded = async (receipt: Receipt, replaced?: Delivery): Promise<void> => {
    const file = await fileToPreview(receipt);
    show('', file && { file, receipt, replaced });
  };
  const send = async (): Promise<void> => {
    await sendNow();
    const { refused } = await get<Rejects>('v1/rejects');
    show(
      refused?.length
        ? sayRides(
            '账本拒收了部分出行，原因见下。',
            'The ledger refuses some rides. The reasons are below.',
          )
        : say(
            '已报送。经核查机构核证后，积分到账。',
            'Sent. Points arrive when the verifier has signed.',
          ),
    );
  };
  const hasScenes = new Set(list.value?.data.map(({ scene }) => scene)).size > 1;
  return html`
    <header class="row apart">
      <h1>${say('数据报送', 'Deliveries')}</h1>
      <${Form} button=${say('立即报送', 'Send now')} act=${send} />
    </header>
    <${Upload}
      title=${say('把文件拖到这里', 'Drop a file here')}
      hint=${say(
        '先预览，采纳后才计入。每晚自动送达的文件也列在下面。',
        'It counts after you accept its preview. Files that arrive by themselves are listed too.',
      )}
      done=${uploaded}
    />
    <p class="news" role="status" data-news>${notice}</p>
    ${heldView(held, setOpened)}
    ${rejectsView(rejects, changed)}
    <section>
      <h2>
        ${say('文件', 'Files')} <small>
          ${say(
            '点击文件名，可查看明细、替换或撤回',
            'Open a file to see its balance, replace it or withdraw it',
          )}
        </small>
      </h2>
      ${pagedTable(
        list,
        fileColumns(hasScenes, rejects.value, setOpened),
        say('还没有文件。', 'No file has arrived.'),
      )}
    </section>
    <${Sample} ...${context} />
    ${opened && html`<${FileDialog}
      key="${opened.file.delivery} ${opened.receipt?.upload}"
      ...${opened}
      close=${() => show('')}
      finish=${changed}
      uploaded=${uploaded}
    />`}
  `;
}
