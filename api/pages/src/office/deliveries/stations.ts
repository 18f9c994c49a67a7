// New stations: data staff propose the distances to their neighbours, and a manager approves them.
import { count, say } from '../../text.js';
import { type View, html, useState } from '../../view.js';
import { post } from '../api.js';
import { Action, facts, field, table, textOf } from '../parts.js';

interface Neighbour {
  station: string;
  metres: number;
}

interface Station {
  name: string;
  neighbours: Neighbour[];
}

/** A scene's table of distances: the stations of its file, and those that staff have added. */
export interface StationTable {
  scene: string;
  stations: string[];
  added: Station[];
}

const neighboursText = (neighbours: Neighbour[]): string =>
  neighbours
    .map(({ station, metres }) => `${station} ${count(metres)} ${say('米', 'm')}`)
    .join(say('；', '; ')) || say('无', 'None');

const effectNote = (): View => html`<p class="soft">
  ${say(
    '批准后自动重试未计入的出行。已计入的出行保持不变；如需更正，请重算相关文件。',
    'After approval, rejected rides are tried again. Rides that count stay: to correct them, recompute their files.',
  )}
</p>`;

function NeighbourFields({
  known,
  neighbours,
}: {
  known: StationTable;
  neighbours: Neighbour[];
}): View {
  const [rows, setRows] = useState(Math.max(neighbours.length, 2));
  const row = (_: unknown, n: number): View => html`<div class="neighbour">
    ${field(say(`相邻车站 ${n + 1}`, `Neighbour ${n + 1}`), 'neighbours', {
      list: 'known-stations',
      required: n === 0,
      defaultValue: neighbours[n]?.station,
    })}
    ${field(say('距离（米）', 'Distance (metres)'), 'metres', {
      type: 'number',
      min: 50, // catches kilometres
      max: 100_000,
      required: n === 0,
      defaultValue: neighbours[n]?.metres,
    })}
  </div>`;
  const names = [...known.stations, ...known.added.map(({ name }) => name)];
  return html`
    <datalist id="known-stations">${names.map((name) => html`<option value=${name} />`)}</datalist>
    ${Array.from({ length: rows }, row)}
    <p>
      <button type="button" class="plain" onClick=${() => setRows(rows + 1)}>
        ${say('再加一个相邻车站', 'Add a neighbour')}
      </button>
    </p>
  `;
}

function neighboursIn(data: FormData): Neighbour[] {
  const distances = data.getAll('metres').map(Number);
  const filled = data
    .getAll('neighbours')
    .map((station, n) => ({ station: String(station).trim(), metres: distances[n] ?? 0 }))
    .filter(({ station, metres }) => station || metres);
  if (filled.some(({ station, metres }) => !station || !metres))
    throw new Error(
      say('每个相邻车站都要填写站名和距离。', 'Give each neighbour a name and a distance.'),
    );
  return filled;
}

/** A button that opens the form for a station. Without a name, the form asks for one. */
export function stationAction(label: string, known: StationTable, name = ''): View {
  const act = (data: FormData): Promise<unknown> =>
    post('v1/stations', {
      scene: known.scene,
      name: textOf(data, 'name'),
      neighbours: neighboursIn(data),
    });
  const neighbours = known.added.find((each) => each.name === name)?.neighbours ?? [];
  return html`<${Action}
    label=${label}
    title=${say('车站里程', "A station's distances")}
    button=${say('提交复核', 'Request approval')}
    act=${act}
  >
    ${field(say('站名（与文件中一致）', 'Name, as in the files'), 'name', {
      defaultValue: name,
      readOnly: name !== '',
    })}
    <${NeighbourFields} known=${known} neighbours=${neighbours} />
    ${effectNote()}
  <//>`;
}

export function addedStations(known: StationTable): View {
  const { scene, stations, added } = known;
  const distances = ({ name, neighbours }: Station): string =>
    stations.includes(name)
      ? say('已改用里程表文件中的数据', "The table's file now has this station")
      : neighboursText(neighbours);
  const actions = ({ name }: Station): View => html`
    ${!stations.includes(name) && stationAction(say('修改', 'Change'), known, name)}
    ${' '}
    <${Action}
      label=${say('删除', 'Remove')}
      title=${say(`删除车站「${name}」`, `Remove the station “${name}”`)}
      button=${say('提交复核', 'Request approval')}
      act=${() => post('v1/stations', { scene, name })}
    >
      ${effectNote()}
    <//>
  `;
  return html`<details data-stations>
    <summary>
      ${say(`新增的车站（${added.length}）`, `Added stations (${added.length})`)} · ${scene}
    </summary>
    ${table<Station>(
      [
        { title: say('车站', 'Station'), cell: ({ name }) => name },
        { title: say('相邻车站', 'Neighbours'), cell: distances },
        { title: say('操作', 'Action'), cell: actions, isNumber: true },
      ],
      added,
      say('新车站可以在开通前添加。', 'You can add a station before it opens.'),
    )}
    <div class="actions">${stationAction(say('新增车站', 'Add a station'), known)}</div>
  </details>`;
}

interface Change {
  scene: string;
  name: string;
  before: Neighbour[];
  after: Neighbour[];
}

export const stationPreview = ({ scene, name, before, after }: Change): View => html`<div
  data-preview
>
  ${facts([
    [say('车站', 'Station'), name],
    [say('场景', 'Scene'), scene],
    [say('现有相邻车站', 'Neighbours now'), neighboursText(before)],
    [say('批准后', 'After approval'), neighboursText(after)],
  ])}
  ${effectNote()}
</div>`;
