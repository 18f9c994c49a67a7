// How a registrar rules on a disputed recovery.
import { say } from '../../text.js';
import { type View, html } from '../../view.js';
import { facts } from '../parts.js';

export function rulingCommands(account: string): View {
  const command = (keys: string): View => html`<code>
    tanji account settle ${account} ${keys} --evidence FILE --key KEY
  </code>`;
  return facts([
    [say('判给唯一的新手机', 'For the only new phone'), command('--new-keys')],
    [say('判给唯一的旧手机', 'For the only old phone'), command('--old-keys')],
    [say('判给多部手机之一', 'For one of several phones'), command('--keep KEY_ID')],
  ]);
}

/** For the registrar's case. `operator` is the name of the member that sent it. */
export const rulingSteps = (account: string, operator: string): View => html`<div
  class="panel"
  data-ruling
>
  <h2>${say('请裁定账户归谁', 'Rule on who gets the account')}</h2>
  <p>
    ${say(
      `有人申请找回账户，另有人提出了异议。裁定前账户保持冻结。请向${operator}索取证明材料，核实持有人，再用贵方的指令密钥执行下面的一条命令。每部手机的钱包都会显示自己的 KEY_ID。裁定后，本工单自动删除。`,
      `Somebody asked to recover this account, and somebody else objected. It stays frozen until you rule. Ask ${operator} for its evidence, identify the holder, and run one of these commands with your command key. The wallet on each phone shows its KEY_ID. The ruling deletes this case.`,
    )}
  </p>
  ${rulingCommands(account)}
</div>`;
