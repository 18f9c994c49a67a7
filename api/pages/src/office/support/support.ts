// Customer service. At an operator, a clerk finds a person; at a provider, a clerk links and changes cards.
import { to } from '../../route.js';
import { say } from '../../text.js';
import { type View, html, useState } from '../../view.js';
import { post } from '../api.js';
import { type OfficeContext, Form, chips, textOf } from '../parts.js';
import { Cards } from './cards.js';
import { PersonDetail, supportCodeHint } from './person.js';

const withoutNumbers = (): string =>
  say(
    '本钱包开户时不验证手机号，按手机号通常查不到。',
    'This wallet asks for no phone number at sign-up, so a search by number usually finds nobody.',
  );

const advice = ({ about }: OfficeContext): View => html`
  <h1>${say('客服', 'Customer service')}</h1>
  <p>${supportCodeHint()}</p>
  <p>
    ${say(
      '手机丢了：请用户在任意一部手机或电脑上打开钱包，依次点击「已有账户」和「验证身份，找回账户」。登录后即可自行冻结，或获取服务码；已申请找回的，页面上有账户编号。',
      'A lost phone: the person opens the wallet on any other device, and logs in under “Recover my account”. They can then freeze the account, or get a support code. During a recovery, their screen shows the account ID.',
    )}
  </p>
  <p class="soft">
    ${say('不能按卡号或登录名查找。', 'Card numbers and login names cannot be searched. ')}
    ${!about.phone && withoutNumbers()}
  </p>
  <p class="soft">
    ${say(
      '用户无法登录时，可按完整手机号、账户或订单号查找；这时只能看到账户状态，并可冻结。每次查看，用户都能看到记录。',
      'If they cannot log in, search by whole phone number, account or order. That shows only the state of the account, and lets you freeze it. The person sees each of your reads.',
    )}
  </p>
`;

function People({ context }: { context: OfficeContext }): View {
  const [searches, setSearches] = useState(0);
  const [account] = context.rest;
  // A search first clears the previous person, whom a clerk could otherwise mistake for the result of a failed
  // search.
  const find = async (data: FormData): Promise<void> => {
    location.assign(to('support'));
    const found = await post<{ account: string }>('v1/people/find', {
      query: textOf(data, 'query'),
    });
    location.assign(to('support', found.account));
    setSearches(searches + 1);
  };
  return html`
    <div class="search" role="search">
      <${Form} key=${searches} button=${say('查找', 'Find')} act=${find}>
        <label class="field">
          <span>
            ${say(
              '服务码、完整手机号、账户、订单号或微信 OpenID',
              'Support code, whole phone number, account, order or WeChat OpenID',
            )}
          </span>
          <input name="query" required maxlength="64" autocomplete="off" />
        </label>
      <//>
    </div>
    ${account
      ? html`<${PersonDetail} key=${account} account=${account} context=${context} />`
      : advice(context)}
  `;
}

export function Support(context: OfficeContext): View {
  const { parts } = context.about;
  const isAtCards = !parts.includes('wallet') || context.rest[0] === 'cards';
  const tasks: [string, string][] = [
    ['', say('查找用户', 'Find a person')],
    ['cards', say('绑卡与换卡', 'Link or change a card')],
  ];
  return html`
    ${parts.includes('wallet') &&
      parts.includes('rides') &&
      chips(tasks, isAtCards ? 'cards' : '', (task) => location.assign(to('support', task)))}
    <${isAtCards ? Cards : People} context=${context} />
  `;
}
