// Retirements: grams that were used for good. Each has a certificate.
import type { Retirement, RetirementCertificate } from '../../../js/src/contract.js';
import type { Check, Verdict } from '../../../js/src/proof/verify.js';
import { wayOf } from '../activities.js';
import { askJson, askText, readPages } from '../node.js';
import { CheckList, FailedCheck, Instead, type Standing } from '../parts/marks.js';
import { useFounders } from '../parts/names.js';
import { hiddenName, nameOn } from '../parts/retired.js';
import { saveProof } from '../parts/save.js';
import { type Certified, Sheet } from '../parts/sheet.js';
import { useSynthetic } from '../parts/synthetic.js';
import { Entry, Nothing } from '../parts/tables.js';
import { WithheldCertificate } from '../parts/withheld.js';
import { checkFile } from '../proof/file.js';
import { trust } from '../proof/trust.js';
import { type Place, to } from '../route.js';
import { dayName, massText, say } from '../text.js';
import { type View, html, useAnswer } from '../view.js';
import { batchesOf } from './batches.js';

interface Retired {
  id: string;
  command: string;
  time: number;
  outcome: string;
  /** Null for members and venues, which retire in the open. */
  public: { beneficiary: string | null } | null;
  effects: { credits?: { unit: string; amount: string }[]; inventory?: { title: string } };
}

// An answer has so many events at most. With more entries, it could leave out the newest.
const leavesOfPage = 500;
const pagesSearched = 10;

/** For whom members and venues retired, by the id of the retirement. */
async function openBeneficiaries(events: Retired[]): Promise<Map<string, string | null>> {
  const names = new Map<string, string | null>();
  const isMissing = (): boolean =>
    events.some(({ command, public: stated }) => !stated && !names.has(command));
  if (!isMissing()) return names;
  for await (const page of readPages<Retirement>('v1/retirements')) {
    for (const { id, beneficiary } of page.data) names.set(id, beneficiary);
    if (!isMissing()) break;
  }
  return names;
}

interface Newest {
  events: Retired[];
  open: Map<string, string | null>;
  isAll: boolean;
}

/** The newest ones. The node has no list with those of users, but each is public as an event. */
async function newest(): Promise<Newest> {
  const { size, history } = await askJson<{ size: number; history?: { leaf: number } }>(
    'v1/ledger',
  );
  const oldest = Math.max(0, (history?.leaf ?? 0) - 1);
  const events: Retired[] = [];
  let from = size;
  for (let n = 0; n < pagesSearched && from > oldest && events.length < 50; n += 1) {
    from = Math.max(oldest, from - leavesOfPage);
    const path = `v1/events?after=${from}.0&types=credit.retire&limit=${leavesOfPage}`;
    const page = await askJson<{ events: Retired[] }>(path);
    const known = new Set(events.map(({ id }) => id));
    const happened = page.events.filter(
      ({ id, outcome }) => !known.has(id) && outcome === 'applied',
    );
    events.push(...happened.reverse());
  }
  return { events, open: await openBeneficiaries(events), isAll: from === 0 };
}

function Retirements(): View {
  const { value, check, problem } = useAnswer('retirements', newest);
  if (!value) return Instead({ check, problem });
  return html`<article>
    <h1>${say('注销记录', 'Retirements')}</h1>
    <p class="soft">
      ${say(
        '用于抵消排放的减排量将被注销，不可再次使用。每笔注销均有证书。',
        'Credits that offset emissions are retired and cannot be used again. Each retirement has a certificate.',
      )}
    </p>
    <ol class="entries">
      ${value.events.map(({ command, time: at, public: stated, effects }) => {
        const [credit] = effects.credits ?? [];
        const name = effects.inventory?.title ?? stated?.beneficiary ?? value.open.get(command);
        return html`<${Entry}
          link=${to('retirements', command)}
          title=${name ? html`<bdi>${name}</bdi>` : hiddenName()}
          amount=${massText(credit?.amount ?? 0)}
          below=${`${dayName(at)} · ${wayOf(credit?.unit.split(':')[1] ?? '')}`}
        />`;
      })}
    </ol>
    ${!value.events.length && html`<${Nothing}>
      ${value.isAll
        ? say('暂无注销记录。', 'No retirements yet.')
        : say('近期没有注销记录。', 'No recent retirements.')}
    <//>`}
    ${!value.isAll && html`<p class="soft">
      ${say(
        '仅显示最近的记录，更早的记录可按编号搜索。',
        'Only recent ones are listed. Search for the id of an earlier one.',
      )}
    </p>`}
  </article>`;
}

interface Certificated {
  text: string;
  file: RetirementCertificate;
  verdict: Verdict;
}

async function readCertificate(id: string): Promise<Certificated> {
  const { policy } = await trust();
  const text = await askText(`v1/retirements/${encodeURIComponent(id)}/certificate`);
  const verdict = await checkFile(text, policy);
  return { text, file: JSON.parse(text) as RetirementCertificate, verdict };
}

/** Each figure of a certificate is a check of its own. */
export const standingIn =
  (checks: Check[]) =>
  (figure: string): Standing =>
    checks.some(({ kind, name, ok }) => kind === 'figure' && name === `/${figure}` && ok)
      ? 'checked'
      : 'told';

/** What the file says. Its checks say what is proven. */
export function certifiedIn(file: RetirementCertificate, signers: string[]): Certified {
  const { figure, name } = nameOn(file);
  const isHidden = figure === 'beneficiary' && file.beneficiary === null;
  return {
    ...{
      holder: file.account,
      class: file.class,
      grams: file.grams,
      beneficiary: isHidden ? null : name,
      namedBy: figure,
    },
    ...{
      purpose: file.purpose,
      statement: file.statement,
      time: file.time,
      first: file.first,
      last: file.last,
      id: file.id,
      signers,
    },
  };
}

function Certificate({ id }: { id: string }): View {
  const names = useFounders();
  const isSynthetic = useSynthetic();
  const { value, check, problem } = useAnswer(`certificate ${id}`, () => readCertificate(id));
  if (problem?.code === 'withheld') return html`<${WithheldCertificate} id=${id} />`;
  if (!value) return Instead({ check, problem });
  const { text, file, verdict } = value;
  const failed = verdict.checks.find(({ ok }) => !ok) ?? null;
  const checks = verdict.ok && file.id === id ? verdict.checks : [];
  return html`<article>
    ${failed && html`<${FailedCheck} check=${failed} />`}
    <${Sheet}
      of=${certifiedIn(file, verdict.cosigners)}
      names=${names}
      isSynthetic=${isSynthetic}
      standing=${standingIn(checks)}
    />
    <p class="below">
      <a class="button" href=${to('certificate', id)}>
        ${say('打印证书（含二维码）', 'Print with a QR code')}
      </a>
      <button class="quiet" onClick=${() => saveProof(id, text)}>
        ${say('保存证书文件', 'Save the certificate')}
      </button>
    </p>
    <p><a href=${batchesOf(file.class)}>${say('减排量来源', 'Origin of these credits')}</a></p>
    <details class="opens">
      <summary>${say('验证详情', 'Proof')}</summary>
      <${CheckList} checks=${verdict.checks.filter(({ kind }) => kind !== 'figure')} />
      <p><a href=${to('leaf', `${file.leaf_index}`)}>${say('查看日志条目', 'Log entry')}</a></p>
    </details>
  </article>`;
}

export default function Page({ rest: [id] }: Place): View {
  return id ? html`<${Certificate} id=${id.toLowerCase()} />` : html`<${Retirements} />`;
}
