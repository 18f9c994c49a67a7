// Families, classes and companies that add up their savings. An invitation is a link: `#/wallet/groups?invitation=…`.
import type { Me } from '../../../js/src/gateway.js';
import { nodeAddress } from '../node.js';
import { Code } from '../parts/code.js';
import { fieldsOf, useWork } from '../parts/work.js';
import { to } from '../route.js';
import { count, massText, say } from '../text.js';
import { type View, html, useState } from '../view.js';
import { Row, Screen, Sheet, disc, go, head } from './layout.js';
import { obstacleTo } from './obstacle.js';
import type { Shown } from './session.js';

type Group = Me['groups'][0];

function Invitation({ invitation }: Group): View {
  const address = `${nodeAddress()}${to('wallet', 'groups')}?${new URLSearchParams({ invitation })}`;
  return html`
    <${Code} text=${address} title=${say('邀请二维码', 'Invitation code')} />
    <div class="fields">
      <label>
        ${say('邀请链接，7 天内有效', 'Invitation link, valid for 7 days')}
        <input
          readonly
          data-invitation
          value=${address}
          onFocus=${(event: Event) => (event.target as HTMLInputElement).select()}
        />
      </label>
    </div>
  `;
}

const NewGroupFields = (): View => html`
  <label>
    ${say('小组名称', 'Name')}
    <input name="name" required maxlength="40" autocomplete="off" />
  </label>
  <label>
    ${say('类型', 'Kind')}
    <select name="kind">
      <option value="family">${say('家庭', 'Family')}</option>
      <option value="class">${say('班级', 'Class')}</option>
      <option value="company">${say('单位', 'Company')}</option>
    </select>
  </label>
`;

export function Groups({ gateway, overview, query, refresh }: Shown): View {
  const { me } = overview;
  const { isBusy, fault, run } = useWork();
  const [chosen, choose] = useState<Group | null>(null);
  const invitation = query.get('invitation');
  const change = (changes: object, form?: HTMLFormElement): void =>
    run(async () => {
      await gateway?.me(changes);
      form?.reset();
      choose(null);
      go('groups');
      refresh();
    });
  const submit = (event: SubmitEvent): void => {
    const field = fieldsOf(event);
    const wish = invitation
      ? { join_group: invitation }
      : { new_group: { name: field('name'), kind: field('kind') } };
    change({ ...wish, share_grams: field('share') !== '' }, event.currentTarget as HTMLFormElement);
  };
  const action = invitation
    ? say('接受邀请，加入小组', 'Accept the invitation')
    : say('创建小组', 'Create a group');
  return html`<${Screen} back="me" heading=${say('我的小组', 'Groups')}>
    <p class="soft">
      ${say(
        '和家人、同学、同事一起减排。本月合计每晚更新。',
        "Save together with family, classmates or colleagues. This month's sums update nightly.",
      )}
    </p>
    ${me?.groups.map(
      (group) => html`<${Row}
        data-group
        lead=${disc('home')}
        onClick=${() => choose(group)}
        title=${group.name}
        detail=${say(
          `${count(group.people)} 人`,
          `${count(group.people)} ${group.people === 1 ? 'person' : 'people'}`,
        )}
        end=${group.grams === null
          ? html`<small>${say('暂无合计', 'No sum yet')}</small>`
          : html`<b>${massText(group.grams)}</b>`}
      />`,
    )}
    ${head(action)}
    <form class="fields" onSubmit=${submit}>
      ${!invitation && html`<${NewGroupFields} />`}
      <label class="check">
        <input type="checkbox" name="share" required />
        ${say(
          '我同意计入小组合计，组员可能由此推算出我的减排量',
          'Add my savings to the sum. Members may infer them from it',
        )}
      </label>
      ${obstacleTo('join', { overview }) ?? html`<button disabled=${isBusy || !me}>
        ${action}
      </button>`}
      ${!chosen && fault}
    </form>
    ${chosen && html`<${Sheet} title=${chosen.name} close=${() => choose(null)}>
      <${Invitation} ...${chosen} />
      ${fault}
      <div class="w-actions">
        <button
          class="w-danger"
          disabled=${isBusy}
          onClick=${() => change({ leave_group: chosen.id })}
        >
          ${say('退出小组', 'Leave the group')}
        </button>
      </div>
    <//>`}
  <//>`;
}
