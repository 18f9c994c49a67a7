// Declarations on the pages of what they concern: objections to a batch, a shop's low-carbon label, and an
// organisation's targets. These repeat the node's answer, and link to the page that proves it.
import type { Activity } from '../../../js/src/contract.js';
import { to } from '../route.js';
import { day, say, titleOf } from '../text.js';
import { type View, html } from '../view.js';
import {
  type Declaration,
  figureOf,
  grouped,
  isCurrent,
  stateNames,
  useDeclarations,
  validity,
} from './declarations.js';
import { useMembers } from './names.js';
import { Entry } from './tables.js';

const isOpenObjection = ({ kind, state }: Declaration): boolean =>
  kind === 'objection' && isCurrent(state);

/** Oldest first. */
function Thread({ rows }: { rows: Declaration[] }): View {
  const members = useMembers();
  const answered = new Set(
    rows.filter(({ kind }) => kind === 'answer').map(({ replaces }) => replaces),
  );
  const tagOf = (row: Declaration): string => {
    if (isOpenObjection(row)) return say('待处理', 'Open');
    if (row.kind === 'objection' && answered.has(row.id)) return say('已答复', 'Answered');
    return isCurrent(row.state) ? '' : stateNames()[row.state];
  };
  const item = (row: Declaration): View => {
    const who = titleOf(members.get(row.owner), row.owner);
    return html`<li class="card" key=${row.id}>
      <a href=${to('declarations', row.id)}>
        ${row.kind === 'answer'
          ? say(`${who}的答复`, `Answer by ${who}`)
          : say(`${who}的异议`, `Objection by ${who}`)}
      </a>
      ${' '}
      <small>${day(row.time)}</small> ${tagOf(row) && html`<span
        class="tag ${isOpenObjection(row) ? 'bad' : ''}"
      >
        ${tagOf(row)}
      </span>`}
      <p><bdi>${row.note ?? row.title}</bdi></p>
      ${isOpenObjection(row) && html`<a
        class="button quiet noprint"
        href=${to('declarations', 'new', 'answer', row.id)}
      >
        ${say('答复', 'Answer')}
      </a>`}
    </li>`;
  };
  return html`<ol class="works">${[...rows].reverse().map(item)}</ol>`;
}

export function Objections({ batch }: { batch: Activity }): View {
  const { value, check, problem } = useDeclarations({ about: batch.leaves[0] ?? 0 });
  if (check || problem)
    return html`<p class="note">
      ${say('异议信息加载失败，请刷新重试。', 'Objections could not be loaded. Reload the page.')}
    </p>`;
  const rows = value?.filter(({ kind }) => kind === 'objection' || kind === 'answer') ?? [];
  if (!rows.length) return null;
  const open = rows.filter(isOpenObjection).length;
  return html`<section class="declared" data-objections=${open}>
    <h2>${say('异议与答复', 'Objections and answers')}</h2>
    ${open > 0 && batch.state === 'submitted' && html`<p class="alarm">
      ${say(
        '本批次有待处理的异议。核查机构可以驳回该批次，或等待登记机构答复。',
        'An objection is open. A verifier can reject this batch, or wait for the registrar’s answer.',
      )}
    </p>`}
    <${Thread} rows=${rows} />
  </section>`;
}

/** The ID of each owner's label. Anybody can declare one, so it counts only if a registrar signed. */
export function useLowCarbonLabels(): Map<string, string> {
  const { value } = useDeclarations({ kind: 'low-carbon-place', state: 'valid' });
  const granted = value?.filter(({ signers }) => signers.some(({ role }) => role === 'registrar'));
  return new Map(granted?.reverse().map(({ owner, id }) => [owner, id]));
}

export const LowCarbonLabel = ({ id }: { id: string | undefined }): View =>
  id
    ? html`<p>
        <a class="tag low-carbon" href=${to('declarations', id)}>
          ${say('低碳场所', 'Low-carbon place')}
        </a>
      </p>`
    : null;

export function Targets({ owner }: { owner: string }): View {
  const { value } = useDeclarations({ kind: 'target', owner, state: 'current' });
  if (!value?.length) return null;
  const item = (target: Declaration): View => {
    const tonnes = target.figures.find(({ name }) => name === 'tonnes');
    const year = figureOf(target, 'year') ?? '–';
    return html`<${Entry}
      link=${to('declarations', target.id)}
      title=${html`<bdi>${target.title}</bdi>`}
      amount=${tonnes && `${grouped(tonnes.value)} ${tonnes.unit}`}
      below=${`${say('目标年份', 'Target year')} ${year} · ${target.state === 'valid' ? validity(target) : stateNames()[target.state]}`}
    />`;
  };
  return html`<section class="declared" data-targets>
    <h2>${say('排放目标', 'Emissions targets')}</h2>
    <ol class="entries">${value.map(item)}</ol>
  </section>`;
}
