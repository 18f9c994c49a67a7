// A new till makes its own key and shows it as a code. The owner of the shop scans that code and accepts it, so no
// secret leaves the till.
import { toBase64 } from '../../../js/src/bytes.js';
import type { KeyAdd, Ledger, NewKey, OwnedKey } from '../../../js/src/contract.js';
import { type Refused, nodeAddress } from '../node.js';
import { read } from '../parts/client.js';
import { Code } from '../parts/code.js';
import { keyOf } from '../parts/key.js';
import { Problems, Waiting } from '../parts/marks.js';
import { to } from '../route.js';
import { say } from '../text.js';
import { type View, html, useAnswer, useEffect, useState } from '../view.js';
import { forgetSecret, keepSecret, keptSecret } from './key.js';
import { openWith } from './till.js';

const proofType = 'application/vnd.tanji.key-proof+json';
const askAgainMs = 2_000;

/** The address that the owner shows to a new till. */
export const joinAddress = (shop: string): string => `${nodeAddress()}${to('shop', 'join', shop)}`;

/** The same text as a file of `tanji key request`. */
export function requestOf(secret: Uint8Array, ledger: string, member: string): string {
  const key = keyOf(secret);
  const own = toBase64(key.publicKey);
  const claim = JSON.stringify({ ledger, member, purpose: 'member', public: own });
  const proof = toBase64(key.sign(proofType, claim));
  const entry: NewKey = { public: own, purposes: ['till'], until: null, refund_limit: null, proof };
  return JSON.stringify({ member, key: entry } satisfies KeyAdd);
}

/** The request in a scanned or chosen text. Null for anything else. */
export function readRequest(text: string): KeyAdd | null {
  try {
    const { member, key } = JSON.parse(text) as KeyAdd;
    const isWhole =
      typeof member === 'string' && typeof key.public === 'string' && typeof key.proof === 'string';
    return isWhole && Array.isArray(key.purposes) ? { member, key } : null;
  } catch {
    return null;
  }
}

function newSecret(): Uint8Array {
  const secret = keptSecret('new till key') ?? crypto.getRandomValues(new Uint8Array(32));
  keepSecret(secret, 'new till key');
  return secret;
}

interface Joining {
  shop: string;
  opened: () => void;
}

export function Join({ shop, opened }: Joining): View {
  const [{ secret }] = useState(() => ({ secret: newSecret() }));
  const [attempt, setAttempt] = useState(0);
  const { value: request, problem } = useAnswer(`join ${shop}`, async () => {
    const { ledger } = await read<Ledger>('/v1/ledger');
    return requestOf(secret, ledger, shop);
  });
  const { value: owned } = useAnswer(
    'accepted',
    () =>
      read<OwnedKey>(`/v1/keys/${keyOf(secret).id}`).catch((fault: Refused) => {
        if (fault.problem.status === 404) return null;
        throw fault;
      }),
    attempt,
  );
  useEffect(() => {
    const timer = setInterval(() => setAttempt((n) => n + 1), askAgainMs);
    return () => clearInterval(timer);
  }, []);
  useEffect(() => {
    if (!owned) return;
    const end = (): void => {
      forgetSecret('new till key');
      opened();
    };
    // Nobody else has this key, so it stays until the till is open. Without an answer, the next attempt opens it.
    const isUseless = ({ problem: { code } }: Refused): boolean =>
      code === 'key' || code === 'closed';
    void openWith(secret, true).then(end, (fault: Refused) => isUseless(fault) && end());
  }, [owned]);
  return html`<section>
    <h1>${say('绑定收银台', 'Set up this till')}</h1>
    <p>
      ${say(
        '请店主在“设备管理”中点击“添加收银台”并扫描此码，绑定后将自动进入收银台。',
        'Ask the owner to choose “Add a till” under “Devices” and scan this code. The till then opens automatically.',
      )}
    </p>
    ${problem && html`<${Problems} problem=${problem} />`}
    ${!request && !problem && Waiting()}
    ${request && html`<div>
      <${Code} text=${request} title=${say('本机绑定码', 'Pairing code')} />
      <details>
        <summary>${say('无法扫码？', 'No camera?')}</summary>
        <p><code data-request>${request}</code></p>
      </details>
    </div>`}
    <p class="soft">
      ${say(
        '密钥保存在此浏览器中，使用本机的人均可核销。',
        'The key stays in this browser. Anyone who can open it can use the till.',
      )}
    </p>
  </section>`;
}
