// Thaws an account, with the command key of its wallet operator or of a registrar.
import { say } from '../text.js';
import { type View, html } from '../view.js';
import { AccountCommand } from './account_command.js';

export const Thaw = ({ account }: { account: string }): View => html`<${AccountCommand}
  account=${account}
  title=${say('解冻账户', 'Thaw an account')}
  button=${say('签名并解冻', 'Sign and thaw')}
  outcome=${say('账户已解冻。', 'The account is thawed.')}
  commands=${(evidence: string) => [{ type: 'account.thaw', v: 1, body: { account, evidence } }]}
  words=${[`account thaw ${account} --evidence FILE`]}
>
  <p>
    ${say(
      '解冻后，持有该账户密钥的任何手机都能立即消费。请先核实本人身份，并确认手机没有落入他人之手。',
      'After a thaw, every phone with a key of this account can spend at once. First identify the holder, and make sure that nobody else has the phone.',
    )}
  </p>
<//>`;
