// Working papers: what was looked at and found, so that somebody else can check it again.
import { localText } from '../parts/evaluate.js';
import { type Field, csvText, save } from '../parts/tables.js';
import { count, say, time, titleOf } from '../text.js';
import { type View, html } from '../view.js';
import { isoTime } from '../zone.js';
import { gramsText } from './computation.js';
import { findingOf } from './notes.js';
import { type Reviewed, givenBy } from './review.js';
import { type Work, evidenceOf, evidenceText, findingText, rowIs, rowOf, rowText } from './work.js';

/** The drawn records in their order, then those that the verifier wanted to see beside them. */
export interface Looked {
  sample: Reviewed[];
  others: Reviewed[];
}

interface Row {
  reviewed: Reviewed;
  /** In the order of the draw. Null if it was not drawn. */
  drawn: number | null;
}

const rowsIn = ({ sample, others }: Looked): Row[] => [
  ...sample.map((reviewed, i) => ({ reviewed, drawn: i + 1 })),
  ...others.map((reviewed) => ({ reviewed, drawn: null })),
];

const timeIfAny = (ms: number): string => (ms ? isoTime(ms) : '');

/** The names of the columns are the same in all languages, for programs. */
function columnsOf(work: Work): Field<Row>[] {
  const { review, notes } = work;
  const { batch, method, sample, draw, submission } = review;
  const given = [...method.inputs.map(({ input }) => input), ...method.keys.map(({ key }) => key)];
  const valueOf = ({ reviewed }: Row, name: string): string => {
    const { inputs, keys } = givenBy(method, reviewed.record);
    return inputs[name] ?? keys[name] ?? '';
  };
  return [
    { name: 'batch', plain: () => batch.id },
    { name: 'record', plain: ({ reviewed }) => reviewed.index },
    { name: 'drawn', plain: ({ drawn }) => drawn },
    { name: 'record_hash', plain: ({ reviewed }) => reviewed.hash },
    { name: 'start', plain: ({ reviewed }) => localText(reviewed.record.start, method) },
    { name: 'end', plain: ({ reviewed }) => localText(reviewed.record.end, method) },
    { name: 'account', plain: ({ reviewed }) => reviewed.record.account },
    ...given.map((name) => ({ name, plain: (row: Row) => valueOf(row, name) })),
    { name: 'computed_ug', plain: ({ reviewed }) => String(reviewed.computed.micrograms) },
    { name: 'ledger_ug', plain: ({ reviewed }) => String(reviewed.ug) },
    { name: 'outcome', plain: ({ reviewed }) => reviewed.outcome },
    { name: 'computation', plain: ({ reviewed }) => (reviewed.agrees ? 'same' : 'different') },
    { name: 'file', plain: ({ reviewed }) => rowOf(work, reviewed.index)?.file ?? '' },
    { name: 'line', plain: ({ reviewed }) => rowOf(work, reviewed.index)?.line ?? '' },
    {
      name: 'row',
      plain: ({ reviewed }) =>
        ({
          missing: 'missing',
          wrong: 'different',
          listed: 'listed',
          unfound: 'not_found',
          checked: 'same',
        })[rowIs(work, reviewed)],
    },
    { name: 'evidence_sha256', plain: ({ reviewed }) => reviewed.record.evidence },
    {
      name: 'evidence',
      plain: ({ reviewed }) =>
        ({ none: '', missing: 'missing', checked: 'same', wrong: 'different' })[
          evidenceOf(work, reviewed).is
        ],
    },
    { name: 'evidence_file', plain: ({ reviewed }) => evidenceOf(work, reviewed).name },
    { name: 'finding', plain: ({ reviewed }) => findingOf(notes, reviewed.index).is },
    { name: 'note', plain: ({ reviewed }) => findingOf(notes, reviewed.index).note },
    { name: 'found_at', plain: ({ reviewed }) => timeIfAny(findingOf(notes, reviewed.index).at) },
    // With these, anybody can draw the sample again (docs/formats.md, "Sampling seed").
    ...(draw
      ? [{ name: 'draw_proof', plain: () => draw.proof ?? '' }]
      : [
          { name: 'tree_size', plain: () => sample.size },
          { name: 'tree_root', plain: () => sample.root },
        ]),
    { name: 'log_entry', plain: () => submission.index },
  ];
}

/** Saves the papers, and returns their text. */
export function savePapers(work: Work, looked: Looked): string {
  const text = csvText(columnsOf(work), rowsIn(looked));
  save(`verification-${work.review.batch.id}.csv`, 'text/csv', text);
  work.change({ isSaved: true });
  return text;
}

/** The same on paper. The screen does not show it. */
function Sheet({ work, looked, verdict }: { work: Work; looked: Looked; verdict: View }): View {
  const { review, notes } = work;
  const { batch, method, sample, draw } = review;
  return html`<article class="onpaper">
    <h1>${say('核查工作底稿', 'Working papers of a verification')}</h1>
    <p>
      ${titleOf(method.title)} (${batch.methodology}). ${say(
        '报送方',
        'Provider',
      )} ${batch.provider}.${' '}
      ${say('批次', 'Batch')} <code>${batch.id}</code>. ${say('记录', 'Records')} ${count(
        batch.count,
      )}.${' '}
      ${say('打印时间', 'Printed')} ${time(Date.now())}.
    </p>
    <p>
      ${draw
        ? say(
            '样本由核查机构的密钥抽取，证明为 ',
            "The verifier's key drew the sample. The proof is ",
          )
        : say(
            `样本由账本在有 ${count(sample.size)} 条条目时抽取，根哈希 `,
            `The ledger drew the sample when its log had ${count(sample.size)} entries, with the root `,
          )}
      <code>${draw ? (draw.proof ?? '–') : sample.root}</code>
    </p>
    ${verdict}
    <table>
      <thead>
        <tr>
          ${[
            say('记录', 'Record'),
            say('开始', 'From'),
            say('结果', 'Result'),
            say('清单', 'List'),
            say('证据', 'Evidence'),
            say('核查结果', 'Finding'),
            say('备注', 'Note'),
          ].map((name) => html`<th scope="col">${name}</th>`)}
        </tr>
      </thead>
      <tbody>
        ${rowsIn(looked).map(({ reviewed, drawn }) => {
          const { is, note } = findingOf(notes, reviewed.index);
          return html`<tr>
            <td>${reviewed.index}${drawn ? '' : ' *'}</td>
            <td>${localText(reviewed.record.start, method)}</td>
            <td>${gramsText(reviewed.ug)}${reviewed.agrees ? '' : ' ✗'}</td>
            <td>${rowText(rowIs(work, reviewed))}</td>
            <td>${evidenceText(evidenceOf(work, reviewed))}</td>
            <td>${findingText(is)}</td>
            <td>${note}</td>
          </tr>`;
        })}
      </tbody>
    </table>
    ${looked.others.length > 0 && html`<p>
      ${say('* 不在抽取的样本中', '* not in the drawn sample')}
    </p>`}
    <ul>
      ${notes.files.map(
        ({ name, digest }) => html`<li>${name}: SHA-256 <code>${digest}</code></li>`,
      )}
    </ul>
  </article>`;
}

export function Papers({
  work,
  looked,
  verdict,
}: {
  work: Work;
  looked: Looked;
  verdict: View;
}): View {
  return html`<section>
    <h2>${say('工作底稿', 'Working papers')}</h2>
    <p>
      ${say(
        '每条看过的记录一行：输入、计算、对照结果、您的结论，以及重新抽样所需的数据。',
        'One row for each record that was looked at: inputs, computation, comparisons, your finding, and what is needed to draw the sample again.',
      )}
    </p>
    <p class="buttons">
      <button data-save="papers" onClick=${() => savePapers(work, looked)}>
        ${say('导出 CSV', 'Save as CSV')}
      </button>
      <button onClick=${() => print()}>${say('打印', 'Print')}</button>
    </p>
    <${Sheet} work=${work} looked=${looked} verdict=${verdict} />
  </section>`;
}
