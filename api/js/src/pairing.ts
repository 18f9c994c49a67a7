// Adds an app to an account without a camera, by two texts that the holder copies (docs/formats.md §22).
// A new key can spend and forfeit all points, and anybody who knows the account's ID can make a `join` text. So a
// pasted one must repeat a random salt that this wallet has just given out, and each salt works once.
import type { Outcome, Problem } from './contract.js';
import type { Inside } from './inside.js';
import { type phoneCalls, readJoin } from './phones.js';
import { type Refusal, refuse } from './refusal.js';

const validMs = 600_000;
const accountCodeForm = /tanji-account:([0-9a-f]{32})\.([0-9a-f]{32})\b/;

const refusal = (code: Problem['code'], detail_zh: string, detail: string): Refusal =>
  refuse({ code, detail, detail_zh });

export function pairingCalls(inside: Inside, phones: ReturnType<typeof phoneCalls>) {
  const { state, now, update } = inside;

  /** Returns the name that the new app claims. Call it within `update`: another window may have used the salt. */
  function check(text: string): string {
    if (accountCodeForm.test(text)) {
      throw refusal(
        'key_not_proven',
        '这是账户口令。请先把它粘贴到新应用，再复制那里的确认口令',
        'This is the account code. Paste it into the new app, and copy its confirmation code',
      );
    }
    const join = readJoin(inside, text);
    if (!join) {
      throw refusal(
        'key_not_proven',
        '这不是本账户的确认口令，请在新应用中重新复制',
        'This is not a confirmation code for this account. Copy it again in the new app',
      );
    }
    if (join.salt !== state.pairing?.salt) {
      throw refusal(
        'forbidden',
        '此口令已使用，或与您最近复制的账户口令不符。如果是别人发来的，请勿使用，谨防诈骗',
        'This code was used, or does not answer your latest account code. If somebody sent it to you, it is a fraud',
      );
    }
    if (now() > state.pairing.until) {
      throw refusal(
        'command_expired',
        '口令已超过 10 分钟，请重新复制账户口令',
        'The code is over ten minutes old. Copy a new account code',
      );
    }
    return join.name;
  }

  return {
    /** In an app of the account: the account code, valid for ten minutes. It ends any earlier one. */
    async beginPairing(): Promise<string> {
      const salt = await inside.fresh();
      await update(() => (state.pairing = { salt, until: now() + validMs }));
      return `tanji-account:${state.account}.${salt}`;
    },

    /** In the new app: takes the account of a pasted account code, and returns the confirmation code. */
    async answerPairing(pasted: string): Promise<string> {
      const [, account, salt] = accountCodeForm.exec(pasted) || [];
      if (!account) {
        throw refusal(
          'bad_request',
          '这不是账户口令，请在已开通账户的应用中复制',
          'This is not an account code. Copy one in the app that has your account',
        );
      }
      const text = await phones.join(account, salt);
      await update(() => (state.pairingAnswer = { text, until: now() + validMs }));
      return text;
    },

    /** That confirmation code while it is valid and unused, because the phone may restart the app meanwhile. */
    pairingAnswer: (): string | null =>
      state.pairingAnswer && now() <= state.pairingAnswer.until ? state.pairingAnswer.text : null,

    /** In the first app: refuses what `finishPairing` would, and returns the new app's unsigned name. */
    async checkPairing(pasted: string): Promise<string> {
      let name = '';
      await update(() => (name = check(pasted.trim())));
      return name;
    },

    /** Adds the new app, which can use the account at once. Get the holder's approval first. */
    async finishPairing(pasted: string): Promise<Outcome> {
      await update(() => {
        check(pasted.trim());
        state.pairing = null;
      });
      return phones.addPhone(pasted.trim());
    },
  };
}
