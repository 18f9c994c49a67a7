// Lists the operator's staff and the members that have read the data of this account.
import {
  type MemberReads,
  type StaffRead,
  groupMemberReads,
  readsCaveat,
} from '../../../js/src/service.js';
import type { Reads } from '../../../js/src/types.js';
import { useMembers } from '../parts/names.js';
import { to } from '../route.js';
import { day, dayName, say, time, titleOf } from '../text.js';
import { type View, html, useState } from '../view.js';
import { plainly } from './elder.js';
import { Screen, head } from './layout.js';
import { Lines } from './lists.js';
import { serviceOf, useOffice } from './service.js';
import type { Shown } from './session.js';

type Read = Reads['data'][0];

/** Many of them become one line. */
const readsAtOnce = 200;

const row = ({ newest, name, task, text, notes, batch }: MemberReads): View => html`
  <span><b>${titleOf(name)}</b> <span class="soft">${plainly(titleOf(task))}</span></span>
  <span class="soft">${dayName(newest.time)}</span>
  <small data-read=${newest.what}>${titleOf(text)}</small>
  <small>
    ${notes.map((note) => titleOf(note)).join(' · ')}
    ${notes.length > 0 && batch && ' · '}
    ${batch && html`<a href=${to('batches', batch)}>${say('看这一批', 'See the batch')}</a>`}
  </small>
`;

function ByStaff(shown: Shown): View {
  const { staffReads, groupReads } = serviceOf(shown);
  const rows = (reads: StaffRead[]): View[] =>
    groupReads(reads).map(
      (each) => html`
        <b>${titleOf(each.title)}</b>
        <small data-staff-reads=${each.reads.length}>${titleOf(each.text)}</small>
        <small>${time(each.time)}</small>
      `,
    );
  return html`
    ${head(say('运营方的客服', "The operator's staff"))}
    <${Lines}
      name="wallet staff reads"
      read=${staffReads}
      version=${shown.version}
      rows=${rows}
      empty=${say('近 190 天没有客服查看过', 'Nobody in the last 190 days')}
    />
    ${head(say('成员单位', 'Organisations'))}
  `;
}

export function Readers(shown: Shown): View {
  const { wallet, version } = shown;
  const hasOffice = useOffice(shown);
  const names = useMembers();
  const [newest, setNewest] = useState<Reads | null>(null);
  const read = async ({ before }: { before: string }): Promise<Reads> => {
    const reads = await wallet.reads({ before, limit: readsAtOnce });
    if (!before) setNewest(reads);
    return reads;
  };
  const naming = { day, member: (member: string) => titleOf(names.get(member), member) };
  const rows = (reads: Read[]): View[] => groupMemberReads(reads, naming).map(row);
  return html`<${Screen} back="me">
    <h1>${say('谁看过我的数据', 'Who has read my data')}</h1>
    <p class="soft">
      ${say(
        '只有职责需要时才能查看，查看会留下记录。',
        'Organisations may read only for a task, and reads are logged.',
      )}
    </p>
    ${hasOffice && html`<${ByStaff} ...${shown} />`}
    <${Lines}
      name="wallet reads"
      read=${read}
      version=${version}
      rows=${rows}
      empty=${say('暂无查看记录', 'No reads are logged')}
    />
    ${newest && html`<p class="w-aside">${titleOf(readsCaveat(newest, naming))}</p>`}
    <small>
      ${say(
        '公众能看到捐赠和兑换的数额，但看不到是谁；行程只公布整批的总数。',
        'The public sees amounts given and spent, but not by whom, and trips only as the total of a batch.',
      )}
    </small>
  <//>`;
}
