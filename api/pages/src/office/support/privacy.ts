// A person's privacy requests at the wallet operator: withdrawn consents, and closing an account without a phone.
import { count, say } from '../../text.js';
import { type View, html, useState } from '../../view.js';
import { isPendingApproval, post, useGet } from '../api.js';
import { withLanguage } from '../node_link.js';
import {
  type OfficeContext,
  type RequestKind,
  Action,
  Dialog,
  facts,
  textOf,
  whenLoaded,
} from '../parts.js';
import { type PersonLink, endingIn } from './days.js';

interface Props {
  account: string;
  hasKeys: boolean;
  isSuspended: boolean;
  /** Empty unless the clerk sees the details. */
  links: PersonLink[];
  reload: () => void;
  context: OfficeContext;
}

interface Balances {
  points: number;
  has_orders: boolean;
  credits: { class: string; grams: number }[];
}

export const privacyRequests = (): Record<string, RequestKind> => ({
  phone_deletion: {
    title: say('删除手机号', 'Delete a phone number'),
    preview: () => html`<p>
      ${say(
        '删除手机号后，持有人丢失登录账号时将无法申请换绑。正在办理的换绑随之取消。',
        'Without the number, a holder who loses their login cannot ask for a rebinding. This also cancels a pending one.',
      )}
    </p>`,
  },
  consent_withdrawal: {
    title: say('撤回绑卡授权', 'Withdraw consent for cards'),
    preview: ({ links }: { links: string[] }) =>
      facts([
        [
          say(
            '将解除的绑定（未报送的记录随之删除）',
            'Links to end, whose unsent records are deleted',
          ),
          count(links.length),
        ],
      ]),
  },
});

function ClosureSteps({ account, context }: Props): View {
  return whenLoaded(
    useGet<Balances>(`v1/people/${account}/closure`),
    ({ points, has_orders, credits }) => {
      if (has_orders)
        return html`<p>
          ${say(
            '还有待核销的订单，请在核销或过期后办理。',
            'An order is reserved. Wait until it is collected, or has expired.',
          )}
        </p>`;
      const query = credits
        .map((each) => `&credit=${each.grams}:${encodeURIComponent(each.class)}`)
        .join('');
      const page = `${context.about.office.node}/#/proposals/close?account=${account}${query}`;
      return html`
        ${facts([
          [say('将作废的积分', 'Points to forfeit'), count(points)],
          [
            say('将注销的减排量（克）', 'Grams to retire'),
            count(credits.reduce((sum, { grams }) => sum + grams, 0)),
          ],
        ])}
        <p>
          ${say(
            '请核实身份，告知上述后果，并请本人签署申请书。随后由保管指令密钥的同事签名。',
            'Identify the person, tell them these amounts, and have them sign a request. The keeper of the command key then signs.',
          )}
        </p>
        <p>
          <a href=${withLanguage(page)} target="_blank" rel="noreferrer">
            ${say('去签名页', 'Go to the signing page')}
          </a>
        </p>
      `;
    },
  );
}

function ClosureAction(props: Props): View {
  const [isOpen, setOpen] = useState(false);
  const title = say('注销账号', 'Close the account');
  const close = (): void => setOpen(false);
  return html`
    <button class="small dangerous" onClick=${() => setOpen(true)}>${title}</button>
    ${isOpen && html`<${Dialog} title=${title} close=${close}>
      <${ClosureSteps} ...${props} />
      <button onClick=${close}>${say('返回', 'Back')}</button>
    <//>`}
  `;
}

function closureAdvice({ hasKeys, isSuspended }: Props): string {
  if (isSuspended)
    return say(
      '封禁期间，用户不能注销或找回账户，须先解除封禁。',
      'The person cannot close or recover the account until the suspension ends.',
    );
  return hasKeys
    ? say(
        '注销账号由用户在钱包的「我的」中办理；手机丢失的，须先找回账户。',
        'The person closes the account under Me in their wallet. After a lost phone, they first recover it.',
      )
    : say(
        '这个账户没有手机，注销账号由主管办理。',
        'This account has no phone, so a manager closes it.',
      );
}

export function PrivacyRequests(props: Props): View {
  const { account, hasKeys, isSuspended, links, reload, context } = props;
  const [isRecorded, setRecorded] = useState(false);
  async function withdraw(data: FormData): Promise<unknown> {
    const [consent, link] = textOf(data, 'consent').split(' ');
    const answer = await post(`v1/people/${account}/withdrawal`, { consent, link });
    setRecorded(!isPendingApproval(answer));
    if (consent === 'phone' && !isPendingApproval(answer)) reload();
    return answer;
  }
  const linkOption = (link: PersonLink): View => html`<option value="links ${link.id}">
    ${say('解绑：', 'End the link: ')}
    ${context.memberName(link.provider)} · ${endingIn(link)}
  </option>`;
  return html`<section>
    <h2>${say('个人信息请求', 'Privacy requests')}</h2>
    <div class="row">
      <${Action}
        label=${say('登记撤回授权', 'Record a withdrawn consent')}
        button=${say('确认撤回', 'Withdraw')}
        isDangerous
        act=${withdraw}
      >
        <p>
          ${say(
            '请先核实本人身份，或凭微信的撤回通知办理。用户会收到消息。手机号删除后，不能再凭它换绑。',
            "First identify the person, or have WeChat's notice. They get a message. Without a number, a lost login cannot be rebound.",
          )}
        </p>
        <label class="field">
          <span>${say('办理事项', 'What to do')}</span>
          <select name="consent">
            <option value="phone">${say('删除手机号', 'Delete the phone number')}</option>
            <option value="pooling">${say('停止平台归集', 'End pooling')}</option>
            <option value="links">${say('解除全部绑定', 'End all links')}</option>
            ${links.filter(({ reason }) => !reason).map(linkOption)}
          </select>
        </label>
      <//>
      ${!hasKeys && !isSuspended && context.may('manager') && html`<${ClosureAction}
        ...${props}
      />`}
      ${isRecorded && html`<span role="status">${say('已办理。', 'Recorded.')}</span>`}
    </div>
    <p class="soft">${closureAdvice(props)}</p>
  </section>`;
}
