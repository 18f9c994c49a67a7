// The monthly sample of the batches that the verifier's gateway has signed. The gateway names the drawn records and
// takes the result. The records come from the node, and this browser computes them again.
import type { Ledger, Problem } from '../../../js/src/contract.js';
import { sha256Hex } from '../../../js/src/hash.js';
import { recallJson, remember } from '../memory.js';
import { Refused, askJson, nodeAddress } from '../node.js';
import { client } from '../parts/client.js';
import { reasonText } from '../parts/refusals.js';
import { Problems, Waiting } from '../parts/marks.js';
import { useMembers } from '../parts/names.js';
import { csvText, save } from '../parts/tables.js';
import { fieldsOf, useWork } from '../parts/work.js';
import { to } from '../route.js';
import { count, massText, monthName, say } from '../text.js';
import { type View, html, useAnswer, useJson, useState } from '../view.js';
import { localTime } from '../zone.js';
import { providerLists } from './month_lists.js';
import {
  type Drawn,
  type Findings,
  type Provided,
  type Sampled,
  SampledRecord,
  nameOf,
  paperColumns,
  readProvided,
  readSampled,
} from './month_records.js';
import type { Verifier } from './session.js';

interface Month {
  month: string;
  final: boolean;
  batches: number;
  grams: number;
  records: Drawn[];
  result: { checked: number; wrong: string[]; unchecked: string[]; report: string } | null;
  stops: boolean;
  open_months: string[];
}
type Ask = (body?: object) => Promise<Month>;

/** The API key stays in memory, and only for the console in which it was entered. */
const apiKeys = new WeakMap<Verifier, string>();

async function askGateway(url: string, key: string, body?: object): Promise<Month> {
  const headers = {
    Authorization: `Bearer ${key}`,
    ...(body && { 'Content-Type': 'application/json' }),
  };
  const options = {
    headers,
    cache: 'no-store',
    ...(body && { method: 'POST', body: JSON.stringify(body) }),
  } as const;
  const response = await fetch(new URL(url, nodeAddress()), options).catch(() => null);
  const answer: unknown = await response?.json().catch(() => null);
  if (response?.ok && answer) return answer as Month;
  const problem = (answer ?? {}) as Partial<Problem>;
  const silent = say(
    '网关没有响应。请确认它的 origins 设置包含本页的地址。',
    "The gateway does not answer. Check that its setting origins has this page's address.",
  );
  throw new Refused({
    status: response?.status ?? 0,
    code: problem.code ?? 'no_answer',
    detail: problem.code ? reasonText(problem) : silent,
  });
}

export const useGateway = (): string | undefined =>
  useJson<Ledger>('v1/ledger').value?.gateways?.verifier;

function lastMonth(): string {
  const first = Date.parse(`${localTime(client.now()).slice(0, 7)}-01`);
  return new Date(first - 1).toISOString().slice(0, 7);
}

export function MonthLink({ verifier }: { verifier: Verifier }): View {
  if (!useGateway() && !verifier.office) return null;
  return html`<section>
    <h2>${say('月度抽样', 'Monthly sample')}</h2>
    <p>
      ${say(
        '网关每天签署的批次未经人工查看。每月 20 日前须核查上月的样本。',
        "No person sees the batches that the gateway signs. Check last month's sample before the 20th.",
      )}
    </p>
    <a class="button" data-month href=${to('verifier', 'samples', lastMonth())}>
      ${monthName(lastMonth())}
    </a>
  </section>`;
}

function Result({ month, ask, changed }: { month: Month; ask: Ask; changed: () => void }): View {
  const { isBusy, run, fault } = useWork();
  if (!month.result) return null;
  const { checked, wrong, report } = month.result;
  return html`<section data-result>
    <h2>${say('已提交的结果', 'Reported result')}</h2>
    <p>
      ${say(
        `核查 ${checked} 条，错误 ${wrong.length} 条。工作底稿的 SHA-256：`,
        `${checked} records checked, ${wrong.length} wrong. SHA-256 of the working papers: `,
      )}
      <code>${report}</code>
    </p>
    ${month.stops && html`
      <p class="alarm">
        ${say(
          '程序已暂停签署。请撤销错误记录并查明原因，然后解除暂停。',
          'The program has stopped signing. Revoke the wrong records and find the cause, then lift the stop.',
        )}
      </p>
      <button
        class="primary"
        data-lift
        disabled=${isBusy}
        onClick=${() => run(() => ask({ lift: true }).then(changed))}
      >
        ${say('解除暂停', 'Resume signing')}
      </button>
    `}
    ${fault}
  </section>`;
}

interface Checking {
  verifier: Verifier;
  month: Month;
  records: Sampled[];
  ask: Ask;
  changed: () => void;
}

/** The finding for each record: the reported one, or else the one that this browser keeps. */
function useFindings(verifier: Verifier, month: Month, records: Sampled[]) {
  const kept = `sample ${verifier.ledger} ${month.month}`;
  const [own, setOwn] = useState(() => recallJson<Findings>(kept) ?? {});
  const { result } = month;
  const findings: Findings = {};
  for (const record of records) {
    const name = nameOf(record);
    const reported =
      result &&
      (result.wrong.includes(name)
        ? 'wrong'
        : result.unchecked.includes(name)
          ? 'unchecked'
          : 'fine');
    findings[name] = {
      is: reported ?? own[name]?.is ?? (record.read ? '' : 'unchecked'),
      note: own[name]?.note ?? '',
    };
  }
  const named = (is: string): string[] =>
    Object.keys(findings).filter((name) => findings[name]?.is === is);
  const change = (made: Findings): void =>
    setOwn((now) => {
      remember(kept, JSON.stringify({ ...now, ...made }));
      return { ...now, ...made };
    });
  return { findings, named, change };
}

function Check({ verifier, month, records, ask, changed }: Checking): View {
  const { findings, named, change } = useFindings(verifier, month, records);
  const [provided, setProvided] = useState<Provided>({ numbers: {}, rows: {} });
  const { isBusy, run, fault } = useWork();
  const reading = useWork();
  const members = useMembers();
  const { result } = month;
  const take = (event: Event): void => {
    const files = [...((event.currentTarget as HTMLInputElement).files ?? [])];
    reading.run(async () => setProvided(await readProvided(files, records, provided)));
  };
  const savePapers = (): string => {
    const text = csvText(paperColumns(findings, provided), records);
    save(`sample-${month.month}.csv`, 'text/csv', text);
    return text;
  };
  const report = (): void =>
    run(async () => {
      await ask({
        wrong: named('wrong'),
        unchecked: named('unchecked'),
        report: sha256Hex(savePapers()),
      });
      changed();
    });
  const done = records.length - named('').length;
  return html`<section>
    <h2>
      ${say('样本', 'The sample')} <small>
        ${say(`${done} / ${records.length} 已有结论`, `${done} of ${records.length} done`)}
      </small>
    </h2>
    <p>
      ${say(
        '把清单分别发给各报送方。对方主管在运营后台的“数据报送”中点击“下载行程编号”，再把压缩包发回。然后逐条与报送方的原始数据比对。核查结果保存在此浏览器中。',
        "Send each provider its list. Its manager presses “Download ride numbers” under Deliveries in the back office, and sends you the archive. Then compare each record with the provider's source data. Your findings stay in this browser.",
      )}
    </p>
    ${providerLists(month.month, records, provided, members)}
    <p>
      <label>
        ${say(
          '选择报送方发回的文件（无需解压）',
          'Choose the files that came back (no need to unzip)',
        )} <input name="provided" type="file" multiple onChange=${take} />
      </label>
    </p>
    ${reading.fault}
    ${records.map(
      (record) => html`<${SampledRecord}
        key=${nameOf(record)}
        sampled=${record}
        members=${members}
        provided=${provided}
        findings=${findings}
        change=${result ? null : change}
      />`,
    )}
    ${!result && html`<p>
      ${say(
        '结果提交后不能更改，此后的每份核查声明都会公开引用。请保存同时下载的工作底稿。',
        'The result cannot be changed, and every later statement quotes it in public. Keep the working papers that are saved with it.',
      )}
    </p>`}
    <p class="buttons">
      ${!result && html`<button
        class="primary"
        data-report
        disabled=${isBusy || done < records.length}
        onClick=${report}
      >
        ${say(
          `提交结果：错误 ${named('wrong').length} 条`,
          `Report the result: ${named('wrong').length} wrong`,
        )}
      </button>`}
      <button data-save="papers" onClick=${savePapers}>${say('导出 CSV', 'Save as CSV')}</button>
    </p>
    ${fault}
  </section>`;
}

function Sample({ verifier, name, ask }: { verifier: Verifier; name: string; ask: Ask }): View {
  const [version, setVersion] = useState(0);
  const changed = (): void => setVersion((now) => now + 1);
  const { value, problem } = useAnswer(
    `sample ${name}`,
    async () => {
      const month = await ask();
      return { month, records: await readSampled(verifier, month.records) };
    },
    version,
  );
  if (problem)
    return html`<div>
      <${Problems} problem=${problem} />
      <button class="primary" onClick=${changed}>${say('重试', 'Try again')}</button>
    </div>`;
  if (!value) return Waiting();
  const { month, records } = value;
  const others = month.open_months.filter((each) => each !== name);
  return html`<div>
    <p>
      ${say(
        `程序签署了 ${count(month.batches)} 个批次，共 ${massText(month.grams)}。`,
        `The program signed ${count(month.batches)} batches with ${massText(month.grams)}.`,
      )}
      ${!month.final &&
        say('样本在该月结束后抽取。', ' The sample is drawn when the month has ended.')}
    </p>
    ${others.length > 0 && html`<p>
      ${say('其他未完成的月份：', 'Other open months:')}
      ${others.map(
        (each) => html` <a href=${to('verifier', 'samples', each)}>${monthName(each)}</a>`,
      )}
    </p>`}
    <${Result} month=${month} ask=${ask} changed=${changed} />
    ${month.final && month.batches > 0 && html`<${Check}
      key=${name}
      ...${{ verifier, month, records, ask, changed }}
    />`}
  </div>`;
}

/** The gateway that this node names, if it answers this page and is the member's own. */
async function ownGateway(member: string): Promise<{ gateway?: string }> {
  const gateway = (await askJson<Ledger>('v1/ledger')).gateways?.verifier;
  if (!gateway) return {};
  const about = await fetch(new URL(`${gateway}/v1/gateway`, nodeAddress()))
    .then((response) => response.json() as Promise<{ member?: string }>)
    .catch(() => null);
  return about?.member === member ? { gateway } : {};
}

/** The sample on a node's page, which has no office login. */
function SampleByApiKey({ verifier, name }: { verifier: Verifier; name: string }): View {
  const { value, problem } = useAnswer(`gateway ${verifier.member}`, () =>
    ownGateway(verifier.member),
  );
  const gateway = value?.gateway;
  const [key, setKey] = useState(apiKeys.get(verifier));
  const { isBusy, run, fault } = useWork();
  const url = `${gateway}/v1/samples/${name}`;
  const open = (event: SubmitEvent): void => {
    const typed = fieldsOf(event)('key');
    run(async () => {
      await askGateway(url, typed);
      apiKeys.set(verifier, typed);
      setKey(typed);
    });
  };
  if (!value) return problem ? html`<${Problems} problem=${problem} />` : Waiting();
  return html`<div>
    ${!gateway && html`<p class="soft">
      ${say(
        '请从贵机构的运营后台打开核查台。本页连不上贵机构的网关：节点须在 api.gateways.verifier 中指定它，它的 origins 也须包含本页的地址。',
        "Open the console from your back office. This page reaches your gateway only if the node's api.gateways.verifier names it, and its origins have this page's address.",
      )}
    </p>`}
    ${gateway && key && html`<${Sample}
      verifier=${verifier}
      name=${name}
      ask=${(body?: object) => askGateway(url, key, body)}
    />`}
    ${gateway && !key && html`<form class="fields" data-open="samples" onSubmit=${open}>
      <label>
        ${say('具有 samples 权限的 API 密钥', 'API key with the scope samples')}
        <input name="key" type="password" required pattern="\\s*[!-~]+\\s*" autocomplete="off" />
        <small>${say('只发送给 ', 'It is sent only to ')}<code>${gateway}</code></small>
      </label>
      <button class="primary" disabled=${isBusy}>${say('打开样本', 'Open the sample')}</button>
      ${fault}
    </form>`}
  </div>`;
}

export function MonthlySample({
  verifier,
  name: given,
}: {
  verifier: Verifier;
  name?: string;
}): View {
  const name = given && /^\d{4}-(0[1-9]|1[0-2])$/.test(given) ? given : lastMonth();
  const { office } = verifier;
  return html`<div>
    <h1>${say('月度抽样', 'Monthly sample')} · ${monthName(name)}</h1>
    ${office
      ? html`<${Sample}
          verifier=${verifier}
          name=${name}
          ask=${(body?: object) => office.sample(name, body)}
        />`
      : html`<${SampleByApiKey} verifier=${verifier} name=${name} />`}
  </div>`;
}
