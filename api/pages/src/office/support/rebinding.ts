// Rebinding: what a clerk does with a case of the kind `rebind`, and what the manager approves.
import { say } from '../../text.js';
import { type View, html } from '../../view.js';
import { post, useGet } from '../api.js';
import { type RequestKind, Form, facts, textOf, whenLoaded } from '../parts.js';

interface RebindingState {
  state: string;
  case: number;
  phone: string | null;
  links: { id: string; hint: string }[];
  approval: number | null;
}

const checks = (): Record<string, string> => ({
  id_document: say('已查验本人身份证件', 'I have seen their ID'),
  account_details: say('对方说对了已绑的卡号', 'They named the linked cards'),
});

const effect = (): string =>
  say(
    '批准后账户立即冻结，并通知原登录账号。三天内无人取消，新登录账号即可找回账户。',
    'The approval freezes the account and tells its old login. If nobody cancels within three days, the new login can recover it.',
  );

const verifiedPhone = (phone: string | null): [string, View] => [
  say('新登录账号已验证的手机号', 'The new login has proved'),
  say(`尾号 ${phone}`, `the number ending in ${phone}`),
];

const preview = (details: { case: number; phone: string; identified_by: string }): View => html`
  ${facts([
    [
      say('用户的申请', "The person's request"),
      html`<a href="#/cases/citizen/${details.case}">${say('工单', 'Case')} ${details.case}</a>`,
    ],
    verifiedPhone(details.phone),
    [say('客服的核实说明', 'The clerk states'), checks()[details.identified_by] ?? ''],
  ])}
  <p>${effect()}</p>
`;

export const rebindingRequests = (): Record<string, RequestKind> => ({
  rebind_login: { title: say('换绑登录账号', 'Rebind a login'), preview },
});

const stoppedNote = (account: string, state: string): View => html`
  <p class="note">
    ${state === 'cancelled'
      ? say(
          '该账户的某部手机或登录账号取消了换绑。',
          'A phone or login of the account has cancelled the rebinding. ',
        )
      : say(
          '新登录账号已另行开户，换绑未完成。',
          'The rebinding failed, because the new login has another account by now. ',
        )}
    ${say(
      '账户仍处于冻结状态。请核实持有人身份，并询问手机是否都在身边。如有手机丢失，切勿解冻，请指令密钥的保管人代为找回；否则请其签署解冻。然后答复本工单。',
      'The account is still frozen. Identify the holder, and ask whether a phone is missing. If so, a thaw would serve its thief: ' +
        'have the keeper of the command key recover the account. Otherwise have them sign a thaw. Then answer this case.',
    )}
  </p>
  <p><a href="#/support/${account}">${say('前往解冻', 'Go to the thaw')}</a></p>
`;

/** What a clerk does with an open case of the kind `rebind`. */
export function Rebinding({
  id,
  account,
  changed,
}: {
  id: number;
  account: string;
  changed: () => void;
}): View {
  const path = `v1/people/${account}/login`;
  const loaded = useGet<RebindingState>(path);
  const request = async (data: FormData): Promise<void> => {
    await post(path, { case: id, identified_by: textOf(data, 'identified_by') });
    loaded.reload();
    changed();
  };
  const form = (hasCards: boolean): View => html`<${Form}
    button=${say('申请换绑', 'Request the rebinding')}
    act=${request}
  >
    <p>
      ${say(
        '手机号可能被回收后再次放号，请先核实申请人就是账户持有人。',
        'Numbers get reassigned, so first make sure that the person holds this account.',
      )}
    </p>
    ${Object.entries(checks())
      .filter(([value]) => hasCards || value === 'id_document')
      .map(
        ([value, text]) => html`<p>
          <label class="check">
            <input type="radio" name="identified_by" value=${value} required /> ${text}
          </label>
        </p>`,
      )}
    <p class="soft">${effect()}</p>
  <//>`;
  const view = ({ state, phone, links, approval }: RebindingState): View => {
    if (state === 'cancelled' || state === 'refused') return stoppedNote(account, state);
    return html`
      ${facts([
        verifiedPhone(phone),
        [
          say(
            '已绑卡号的尾号（请对方先说，不要念出）',
            'Linked cards end in (ask; do not read out)',
          ),
          links.map(({ hint }) => hint).join(say('、', ', ')) || say('未绑卡', 'No cards'),
        ],
      ])}
      ${approval
        ? html`<p class="note" role="status">
            ${say('已提交，等待主管复核：', 'Submitted. It waits for a manager: ')}
            <a href="#/cases/request/${approval}">${say('工单', 'case')} ${approval}</a>
          </p>`
        : form(links.length > 0)}
      <p class="soft">
        ${say(
          '答复本工单即拒绝换绑。答复内容只有账户持有人能看到，申请人只会看到“未通过”。',
          'An answer to this case refuses the rebinding. Only the holder reads it; the applicant sees “not approved”.',
        )}
      </p>
    `;
  };
  return html`<div class="panel">${whenLoaded(loaded, view)}</div>`;
}
