// The link from the first page to the wallet.
import { recallJson } from '../memory.js';
import { to } from '../route.js';
import { say } from '../text.js';
import { type View, html } from '../view.js';

export function Newcomer({ canSignUp }: { canSignUp?: boolean }): View {
  const isNew = canSignUp && !recallJson<{ account: string }>('wallet')?.account;
  return html`<p class="newcomer noprint">
    ${say('低碳出行，积分换好礼', 'Travel green, earn rewards')}
    <a class="button" href=${to('wallet')}>
      ${isNew ? say('开通碳账户', 'Open an account') : say('我的碳账户', 'My account')}
    </a>
  </p>`;
}
