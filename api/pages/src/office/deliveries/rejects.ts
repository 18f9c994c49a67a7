// The rejected rides that are kept, and the aliases and new stations that let them count.
import { count, say, time } from '../../text.js';
import { type View, html } from '../../view.js';
import { type Loaded, isPendingApproval, post, useGet } from '../api.js';
import { type Delivery, outcomeText } from './words.js';
import { Action, Form, table, textOf, whenLoaded } from '../parts.js';
import { sayRides } from '../wording.js';
import { type StationTable, addedStations, stationAction } from './stations.js';

interface Station {
  scene: string;
  name: string;
  rides: number;
  suggestion: string | null;
}

interface Alias {
  name: string;
  station: string;
  added: number;
}

export interface Rejects {
  reasons: { scene: string; reason: string; rides: number }[];
  /** Absent while an older instance answers. */
  refused?: { scene: string; day: string; reason: string; rides: number }[];
  stations: Station[];
  aliases: Alias[];
}

/** Says what happened, and loads the screen again. */
type Changed = (notice: string) => void;

function stationRow(
  { scene, name, rides, suggestion }: Station,
  tables: StationTable[],
  changed: Changed,
): View {
  const known = tables.find((each) => each.scene === scene);
  const save = async (data: FormData): Promise<unknown> => {
    const station = textOf(data, 'station');
    const answer = await post('v1/aliases', { name, station });
    if (isPendingApproval(answer)) return answer;
    return changed(
      say(
        `已把「${name}」记为「${station}」，相关出行已重试。`,
        `“${name}” now means “${station}”, and its rides were tried again.`,
      ),
    );
  };
  const isMasked = name === '…';
  const title = isMasked
    ? say(
        '有些站名像是卡号：请检查文件的列',
        'Some station names look like cards: check the columns',
      )
    : say(`站名「${name}」不在里程表中`, `“${name}” is not in the table of distances`);
  const counted = sayRides(`${count(rides)} 次出行`, `Rides: ${count(rides)}`);
  return html`<div class="reject" key="${scene} ${name}">
    <div><b>${title}</b><small>${counted}</small></div>
    ${!isMasked && html`<${Form}
      button=${say('记为别名并补发', 'Save alias and retry')}
      act=${save}
    >
      <label class="field">
        <span>${say('对应车站', 'Station')}</span>
        <input name="station" required defaultValue=${suggestion ?? ''} />
      </label>
    <//>`}
    ${!isMasked && known && stationAction(say('这是新车站', 'It is a new station'), known, name)}
  </div>`;
}

function Stations({ unknown, changed }: { unknown: Station[]; changed: Changed }): View {
  return whenLoaded(
    useGet<{ data: StationTable[] }>('v1/stations'),
    ({ data }) => html`
      <div>${unknown.map((each) => stationRow(each, data, changed))}</div>
      ${data.map(addedStations)}
    `,
  );
}

/** How many rides of a file's scene and days the ledger refuses. Files of one day share this number. */
export function refusedRides(file: Delivery, rejects?: Rejects | null): number {
  const { first_day: first, last_day: last } = file;
  if (!first || !last || !file.balance['ride']) return 0;
  return (rejects?.refused ?? [])
    .filter(({ scene, day }) => scene === file.scene && first <= day && day <= last)
    .reduce((sum, { rides }) => sum + rides, 0);
}

function reasonRows(reasons: Rejects['reasons'], prefix = ''): View {
  const sums = new Map<string, number>();
  for (const { reason, rides } of reasons) sums.set(reason, (sums.get(reason) ?? 0) + rides);
  return html`
    ${[...sums].map(
      ([reason, rides]) => html`<div class="reject">
        <span>${prefix}${outcomeText(reason)}</span>
        <span class="soft">
          ${sayRides(`合计 ${count(rides)} 次出行`, `Rides in all: ${count(rides)}`)}
        </span>
      </div>`,
    )}
  `;
}

function aliasTable(aliases: Alias[], changed: Changed): View {
  const remove = async ({ name }: Alias): Promise<void> => {
    await post('v1/aliases', { name });
    changed(say(`已删除别名「${name}」。`, `The alias “${name}” was removed.`));
  };
  const removal = (alias: Alias): View => html`<${Action}
    label=${say('删除', 'Remove')}
    title=${say(`删除别名「${alias.name}」`, `Remove the alias “${alias.name}”`)}
    button=${say('删除', 'Remove')}
    act=${() => remove(alias)}
  >
    <p>
      ${sayRides(
        '已计入的出行保持不变。如果别名有误，请改正后重算相关文件。',
        'Rides that count stay. If the alias was wrong, correct it and recompute their files.',
      )}
    </p>
  <//>`;
  return html`<details>
    <summary>${say(`已有的别名（${aliases.length}）`, `Aliases (${aliases.length})`)}</summary>
    ${table<Alias>(
      [
        { title: say('文件中的站名', 'Name in files'), cell: ({ name }) => name },
        { title: say('对应车站', 'Station'), cell: ({ station }) => station },
        { title: say('添加时间', 'Added'), cell: ({ added }) => time(added * 1000) },
        { title: say('操作', 'Action'), cell: removal, isNumber: true },
      ],
      aliases,
      '',
    )}
  </details>`;
}

export const rejectsView = (loaded: Loaded<Rejects>, changed: Changed): View => html`<section>
  <h2>
    ${sayRides('未计入的出行', 'Rides that do not count')} <small>
      ${say(
        '保留到补报截止日；修正后自动重试，无需重传',
        'Kept until the reporting deadline, and retried without a new file',
      )}
    </small>
  </h2>
  ${whenLoaded(
    loaded,
    (rejects) => html`
      <${Stations} unknown=${rejects.stations} changed=${changed} />
      ${reasonRows(rejects.refused ?? [], say('账本拒收：', 'The ledger refuses: '))}
      ${rejects.reasons.length || rejects.refused?.length
        ? reasonRows(rejects.reasons)
        : html`<p class="soft">
            ${sayRides(
              '已读出的出行没有被拒的。无法识别的行见各文件的明细。',
              "No ride is rejected. Rows that could not be read are in each file's balance.",
            )}
          </p>`}
      ${rejects.aliases.length > 0 && aliasTable(rejects.aliases, changed)}
    `,
  )}
</section>`;
