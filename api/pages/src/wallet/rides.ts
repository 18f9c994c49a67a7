// The holder's trips by day, and one trip with its arithmetic, its settlement and its proof.
import {
  type Proof,
  type Ride,
  type RideDay,
  type RideDetail,
  joinDays,
  rateText,
  settledText,
} from '../../../js/src/app.js';
import { AnchorNote } from '../parts/anchor.js';
import { iconFor, picture, pictureFor } from '../parts/icons.js';
import { Waiting, troubleOf } from '../parts/marks.js';
import { useQuestion } from '../parts/question.js';
import { save } from '../parts/save.js';
import { told } from '../parts/work.js';
import { membersOf } from '../proof/trust.js';
import { regionName } from '../regions.js';
import { to } from '../route.js';
import { count, decimal, say, time, titleOf } from '../text.js';
import { type View, html, useAnswer, useState } from '../view.js';
import { localTime } from '../zone.js';
import { WaitingRides, failedProof } from './home.js';
import {
  Row,
  Screen,
  Sheet,
  aside,
  disc,
  fact,
  figure,
  head,
  more,
  point,
  stacked,
  ticked,
} from './layout.js';
import { Lines } from './lists.js';
import type { Shown } from './session.js';
import { dayName, gramsText, kwhText, modeName, parts, signedGrams } from './words.js';

const clock = (ms: number): string => localTime(ms).slice(11, 16);

function statusOf({ status, grams }: Ride): string {
  const names = {
    counted: grams < 0 ? say('高于基准，抵减同期减排量', 'Above the baseline') : '',
    cut: say('超出上限，部分计入', 'Partly counted: limit reached'),
    capped: say('已达上限，未计入', 'Not counted: limit reached'),
    zero: say('未产生减排', 'No saving'),
    ineligible: say('不符合计入条件', 'Not eligible'),
    conflict: say('重复报送，未计入', 'Not counted: reported twice'),
    excluded: say('核证未通过', 'Excluded by the verifier'),
    revoked: say('已撤销', 'Revoked'),
    replaced: say('已更正', 'Replaced by a correction'),
  };
  return names[status];
}

export function Rides(shown: Shown): View {
  const { app, overview, version } = shown;
  const row = (ride: Ride): View => html`<${Row}
    data-trip=${ride.mode}
    lead=${disc(iconFor(ride.title))}
    href=${to('wallet', 'ride', ride.batch, `${ride.index}`)}
    title="${modeName(ride)} ${ride.metres === null
      ? ''
      : `${decimal(Math.round(ride.metres / 100), 1, 1)} ${say('公里', 'km')}`}"
    detail=${parts(
      ride.energy
        ? say(`用电 ${kwhText(ride.energy.wh)}`, `${kwhText(ride.energy.wh)} used`)
        : clock(ride.start),
      statusOf(ride),
    )}
    end=${html`<b>${signedGrams(ride.grams)}</b>`}
  />`;
  const group = ({ day, grams, rides }: RideDay): View => html`<div>
    ${head(
      day === overview.today ? say('今天', 'Today') : dayName(day),
      html`<small>${say(`已核证 ${gramsText(grams)}`, `${gramsText(grams)} verified`)}</small>`,
    )}
    ${rides.map(row)}
  </div>`;
  return html`
    <${WaitingRides} ...${shown} />
    <${Lines}
      name="wallet rides"
      read=${app.rides}
      version=${version}
      rows=${(days: RideDay[]) => joinDays([], days).map(group)}
      empty=${say('暂无已核证的记录', 'No verified records yet')}
    />
  `;
}

function Arithmetic({ arithmetic, energy, explanation, methodology }: RideDetail): View {
  const term = (value: number, digits: number, unit: string): View => html`<span>
    <b>${value.toLocaleString('en', { maximumFractionDigits: digits })}</b>
    <small>${unit}</small>
  </span>`;
  const line = (name: string, micrograms: string): View =>
    fact(name, `${decimal(micrograms, 6, 1)} ${say('克', 'g')}`);
  return html`
    ${head(
      say('怎么算的', 'How it is worked out'),
      more(say('方法学来源', 'Source'), to('methodologies', methodology)),
    )}
    ${arithmetic
      ? html`<p class="w-times">
          ${term(arithmetic.km, 3, say('公里', 'km'))}×${term(
            arithmetic.gramsPerKm,
            3,
            say('克/公里', 'g/km'),
          )}=${term(arithmetic.grams, 1, say('克', 'g'))}
        </p>`
      : explanation &&
        html`<dl class="w-sum">
          ${energy && fact(say('平时用电', 'Usual electricity use'), kwhText(energy.usualWh))}
          ${energy && fact(say('实际用电', 'Electricity used'), kwhText(energy.wh))}
          ${line(say('基准排放', 'Baseline emissions'), explanation.baseline)}
          ${line(say('实际排放', 'Actual emissions'), explanation.project)}
          ${explanation.leakage !== '0' && line(say('泄漏排放', 'Leakage'), explanation.leakage)}
          ${explanation.discount_ppm > 0 &&
            fact(say('保守折减', 'Discount'), `${decimal(explanation.discount_ppm, 4, 2)}%`)}
          ${line(say('减排量', 'Saving'), explanation.micrograms)}
        </dl>`}
  `;
}

function CapNote({ status, grams }: Ride): View {
  if (status !== 'cut' && status !== 'capped') return null;
  const counted = gramsText(grams);
  return html`<p class="w-aside" data-cap>
    ${say(
      `方法学对每天或每月可计入的减排设有上限。您已达到上限，本次计入 ${counted}。`,
      `The methodology limits what counts in a day or month. You reached that limit, so this record counts ${counted}.`,
    )}
  </p>`;
}

const Settlement = ({
  rides,
  grams,
  points,
  settledPoints,
  rate,
  isCapped,
  givableGrams,
  bufferGrams,
  bufferPercent,
}: NonNullable<RideDetail['settlement']>): View => html`
  ${head(say('怎么到账的', 'How it was credited'))}
  ${rides > 1 && html`<small>
    ${say(
      `同批 ${rides} 条记录一起结算，共 ${gramsText(grams)}。零头合并计入，相同的记录可能相差 1 克`,
      `Your ${rides} records in this batch are settled together: ${gramsText(grams)}. Fractions add up, so equal records can differ by 1 g`,
    )}
  </small>`}
  <div class="w-ruled" data-settlement>
    <${Row} title=${say('累计减排', 'Saved so far')} end=${html`<b>+${gramsText(grams)}</b>`} />
    <${Row}
      title=${say('积分', 'Points')}
      end=${html`<b>+${count(points)}</b>`}
      detail=${rate &&
        stacked(
          say(`按当日标准：${rateText(rate).zh}`, `That day's rate: ${rateText(rate).en}`),
          isCapped
            ? say('已达积分上限，超出部分不计', 'Fewer, because the points limit was reached')
            : '',
          settledPoints ? titleOf(settledText(points, settledPoints)) : '',
        )}
    />
    <${Row}
      title=${say('可捐减排量', 'Savings to give')}
      end=${html`<b>+${gramsText(givableGrams)}</b>`}
      detail=${bufferGrams > 0 &&
        say(
          `已留出 ${bufferPercent}% 缓冲储备：${gramsText(bufferGrams)}`,
          `After a ${bufferPercent}% buffer of ${gramsText(bufferGrams)}`,
        )}
    />
  </div>
  ${bufferGrams > 0 &&
    aside(
      say(`为什么留 ${bufferPercent}%？`, `Why keep ${bufferPercent}%?`),
      say(
        '万一有记录出错、减排量又已捐出，就用大家留下的这一点补上。缓冲储备不退还，也不影响您的积分和累计减排。',
        'If a record turns out wrong after its grams were given away, this shared buffer covers it. It is not paid back, and it lowers neither your points nor your total.',
      ),
    )}
`;

function ProofSheet({
  ride,
  proof,
  close,
}: {
  ride: RideDetail;
  proof: Proof;
  close: () => void;
}): View {
  const [grams, provider, verifier] = [
    gramsText(ride.grams),
    titleOf(ride.providerName),
    titleOf(ride.verifierName),
  ];
  const signers = membersOf(proof.verdict.cosigners ?? []).length;
  const methods = {
    sample: say('抽样核查', 'a sample was checked'),
    all: say('逐条核查', 'all records were checked'),
    program: say('程序自动核查', 'checked automatically'),
  };
  return html`<${Sheet}
    title=${say(`这 ${grams}，有据可查`, `These ${grams} can be traced`)}
    close=${close}
  >
    <div class="w-steps">
      ${point(
        'tick',
        say(`${provider} 报送`, `Sent by ${provider}`),
        parts(
          time(ride.submittedAt),
          say(`同批共 ${count(ride.batchRides)} 条`, `in a batch of ${count(ride.batchRides)}`),
        ),
      )}
      ${verifier &&
        point(
          'tick',
          say(`${verifier} 核证`, `Verified by ${verifier}`),
          parts(time(ride.verifiedAt), ride.method && methods[ride.method]),
        )}
      ${point(
        'tick',
        say(
          `${signers} 家单位 签名入账`,
          `Signed by ${signers} ${signers === 1 ? 'organisation' : 'organisations'}`,
        ),
        say(`账本第 ${proof.verdict.index} 条`, `Ledger entry ${proof.verdict.index}`),
      )}
      ${point(
        'tick',
        say('您的手机 刚刚验真', 'Checked by your phone just now'),
        say(
          '签名有效，记录和减排量与账本一致',
          'The signatures are valid and cover this record and its result',
        ),
      )}
    </div>
    <${AnchorNote}
      look="w-aside"
      entry=${Math.max(...proof.verdict.receipts.map(({ index }) => index))}
    />
    ${aside(
      say('什么情况下它还会是假的？', 'When could it still be false?'),
      say(
        '报送方编造了记录而核证时没发现，或多数签名单位串通作假。',
        'If the provider invented the record and the verifier missed it, or most signers lied together.',
      ),
    )}
    <div class="w-actions">
      <a class="button quiet" href=${to('batches', ride.batch)}>
        ${say('查看这一批', 'See the batch')}
      </a>
      <button
        onClick=${() => save(`trip-${ride.day}-${ride.index}.json`, 'application/json', proof.file)}
      >
        ${say('保存凭证', 'Save the proof')}
      </button>
    </div>
  <//>`;
}

function Dispute({ app, ride }: Shown & { ride: Ride }): View {
  const { ask, asked } = useQuestion();
  const [isSent, setSent] = useState(false);
  const provider = titleOf(ride.providerName);
  const title = ride.energy
    ? say('这不是我家的用电量', 'This is not my reading')
    : say('这不是我的行程', 'This is not my trip');
  const question = {
    title,
    text: say(
      `将通知${provider}核实。如确有误，对应的减排量和积分会被扣回。`,
      `${provider} will be asked to check it. If it is wrong, its savings and points are taken back.`,
    ),
    button: say('提交反馈', 'Report it'),
    act: () =>
      told(app.dispute(ride))
        .then(() => setSent(true))
        .then(() => ''),
  };
  if (isSent)
    return html`<small role="status" data-disputed>
      ${say(`已反馈给${provider}`, `Reported to ${provider}`)}
    </small>`;
  return html`
    <button class="plain" data-dispute onClick=${() => ask(question)}>${title}</button>
    ${asked}
  `;
}

export function OneRide(shown: Shown): View {
  const [batch = '', index] = shown.rest;
  const answer = useAnswer('ride', () => told(shown.app.ride(batch, Number(index))));
  const [isProofOpen, setProofOpen] = useState(false);
  const [ride, heading] = [answer.value, say('记录详情', 'Record')];
  if (!ride)
    return html`<${Screen} back="history" heading=${heading}>${troubleOf(answer) ?? Waiting()}<//>`;
  const { proof, settlement } = ride;
  const sky = html`<div class="w-trip">
    <p>
      ${parts(modeName(ride), say(ride.energy ? '当天减排' : '本次减排', 'CO₂ saved'))}
      <b class="w-figure">${figure([count(ride.grams), say('克', 'g')])}</b>
    </p>
    ${picture(pictureFor(ride.title))}
    <small>
      ${parts(
        ride.energy
          ? dayName(ride.day)
          : time(ride.start) + (ride.metres === null ? '' : `–${clock(ride.end)}`),
        regionName(ride.region),
        statusOf(ride),
      )}
    </small>
  </div>`;
  const foot = html`
    ${proof?.ok && html`<button class="quiet" data-proof onClick=${() => setProofOpen(true)}>
      ${ticked(say('已验真，查看凭证', 'Checked: see the proof'))}
    </button>`}
    ${!proof && html`<small>
      ${say(
        '这条记录未计入或已归档，暂无凭证',
        'No proof: this record does not count, or is archived',
      )}
    </small>`}
    ${ride.canDispute && html`<${Dispute} ...${shown} ride=${ride} />`}
  `;
  return html`<${Screen} back="history" heading=${heading} sky=${sky} foot=${foot}>
    ${proof && !proof.ok && html`<p>${failedProof(proof.reason)}</p>`}
    <${Arithmetic} ...${ride} />
    <${CapNote} ...${ride} />
    ${settlement && html`<${Settlement} ...${settlement} />`}
    ${isProofOpen && html`<${ProofSheet}
      ride=${ride}
      proof=${proof}
      close=${() => setProofOpen(false)}
    />`}
  <//>`;
}
