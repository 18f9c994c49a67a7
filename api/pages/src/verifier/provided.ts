// The place for the provider's files, and what each of them is.
import { digestOf } from '../parts/files.js';
import { Mark } from '../parts/marks.js';
import { count, say } from '../text.js';
import { type View, html, useState } from '../view.js';
import { type Digested, readRowList } from './files.js';
import type { Change, Notes } from './notes.js';
import type { Review } from './review.js';
import { isTableOf } from './source.js';

interface Providing {
  review: Review;
  notes: Notes;
  change: Change;
  /** Keeps a file, because it may be the table that was imported. */
  keep: (file: File) => void;
}

const evidenceIn = ({ records }: Review): Set<string | null> =>
  new Set(records.map(({ record }) => record.evidence));

/** Files that fit are counted, and only the others are named. */
function Known({ review, notes }: Providing): View {
  const evidence = evidenceIn(review);
  const fitting = notes.files.filter(({ digest }) => evidence.has(digest)).length;
  const others = notes.files.filter(({ digest }) => !evidence.has(digest));
  const isTable = ({ name }: Digested): boolean => isTableOf(name, notes.rows);
  const { encoding, fault } = notes.source;
  return html`<ul class="files">
    <${ListedRows} review=${review} notes=${notes} />
    ${others.filter(isTable).map(
      ({ name }) => html`<li>
        <${Mark} is="told" /> ${name}: ${say('导入的原始表格', 'the table that was imported')}
        ${encoding && ` · ${encoding.toUpperCase()}`}
        ${fault && ` · ${fault}`}
      </li>`,
    )}
    ${fitting > 0 && html`<li data-file="checked">
      <${Mark} is="checked" /> ${say(
        `${count(fitting)} 个文件是本批次记录的证据`,
        `${count(fitting)} files are evidence of records here`,
      )}
    </li>`}
    ${others
      .filter((file) => !isTable(file))
      .map(
        ({ name, digest }) => html`<li data-file="wrong">
          <${Mark} is="wrong" /> ${name}:${' '}
          ${say(
            '不是本批次任何记录的证据。它被改过，或属于别的批次。',
            'not the evidence of any record here. It was changed, or belongs to another batch.',
          )}
          <br />
          <small>SHA-256 <code>${digest}</code></small>
        </li>`,
      )}
  </ul>`;
}

function ListedRows({ review, notes }: Pick<Providing, 'review' | 'notes'>): View {
  const number = Object.keys(notes.rows).length;
  if (!number) return null;
  return html`<li data-file="rows">
    <${Mark} is="told" /> rows.csv: ${say(
      `含本批次 ${count(number)} / ${count(review.batch.count)} 条记录`,
      `rows of ${count(number)} of the ${count(review.batch.count)} records`,
    )}
  </li>`;
}

export function Provided(providing: Providing): View {
  const { review, change, keep } = providing;
  const [isOver, setOver] = useState(false);
  const [hint, setHint] = useState('');
  const takeOne = async (file: File): Promise<string> => {
    const rows = await readRowList(file, review.batch.id);
    if (rows && !Object.keys(rows).length) {
      return say(`${file.name} 中没有本批次的记录。`, `${file.name} has no row of this batch.`);
    }
    if (rows) {
      change({ rows });
      return '';
    }
    const digest = await digestOf(file);
    keep(file);
    change((now) => ({
      files: [
        ...now.files.filter(({ name }) => name !== file.name),
        { name: file.name, digest, chosenFor: null },
      ],
    }));
    return '';
  };
  const take = async (files: Iterable<File>): Promise<void> => {
    const faults: string[] = [];
    for (const file of [...files]) {
      setHint(say(`正在读取 ${file.name}…`, `Reading ${file.name}…`));
      const fault = await takeOne(file).catch(() =>
        say(`无法读取 ${file.name}。`, `${file.name} cannot be read.`),
      );
      if (fault) faults.push(fault);
    }
    setHint(faults.join(' '));
  };
  const over = (event: DragEvent): void => {
    event.preventDefault();
    setOver(true);
  };
  const drop = (event: DragEvent): void => {
    event.preventDefault();
    setOver(false);
    void take(event.dataTransfer?.files ?? []);
  };
  return html`<section>
    <h2>${say('报送方的文件', "The provider's files")}</h2>
    <div
      class="drop ${isOver ? 'over' : ''}"
      onDrop=${drop}
      onDragOver=${over}
      onDragLeave=${() => setOver(false)}
    >
      <label>
        ${say(
          '把 rows.csv、原始表格和证据文件放到这里，或者选择文件',
          'Drop rows.csv, the table and evidence here, or choose them',
        )}
        <br />
        <input
          name="provided"
          type="file"
          multiple
          onChange=${(event: Event) =>
            void take((event.currentTarget as HTMLInputElement).files ?? [])}
        />
      </label>
      <p class="soft">
        ${say(
          '报送方的 tanji import 在表格旁写出 rows.csv，其中有每条记录对应的行。文件不会上传。',
          'tanji import has written rows.csv beside the table of the provider. It leads from each record to its row. No file leaves this device.',
        )}
      </p>
    </div>
    <p role="status" data-hint>${hint}</p>
    <${Known} ...${providing} />
  </section>`;
}
