// An account's state, and what it rules out. Both wallets offer an action only if it has no obstacle here.
import type { Bilingual, Home } from '../contract.js';
import { whileSuspended } from './suspension.js';

/** The first that applies. `removing`: the removal of a phone is pending. */
export type AccountState =
  'suspended' | 'disputed' | 'recovering' | 'frozen' | 'closing' | 'removing' | 'active';

/**
 * `spend`: redeem, give, offset, pool, or cancel an order. `link`: link a card. `join`: found or join a group.
 * `rekey`: add or remove an app or phone, also this one. `freeze`: report a phone as stolen.
 * `records`: see or download rides and other records.
 */
export type AccountAction =
  'spend' | 'link' | 'join' | 'rekey' | 'freeze' | 'erase' | 'close' | 'records';

export interface Standing {
  state: AccountState;
  /** What to say in place of an action. */
  obstacles: { [action in AccountAction]?: Bilingual };
}

const whileFrozen = {
  zh: '账户已冻结，暂时无法进行此操作。如有疑问，请联系客服。',
  en: 'You cannot do this while your account is frozen. Customer service can help.',
};
const recordsHidden = {
  zh: '账户冻结或封禁期间，无法查看或下载出行等记录，以免被他人看到。',
  en: 'Your trips and other records are hidden while the account is frozen or suspended, to keep them from others.',
};
const whileClosing = {
  zh: '账号正在注销，撤销注销后才能进行此操作。',
  en: 'Your account is being closed. Cancel the closure to do this.',
};
const whileChanging = {
  zh: '账户正在变更设备，变更生效或被阻止后才能进行此操作。',
  en: "You can do this once the change of your account's devices has taken effect, or is stopped.",
};

const blocked = (why: Bilingual, ...actions: AccountAction[]): Standing['obstacles'] =>
  Object.assign({}, ...actions.map((action) => ({ [action]: why })));

/** It follows the ledger alone, because the gateway's profile may be older. */
export function standingOf({ warnings = [] }: Partial<Home> = {}): Standing {
  const find = (kind: string) => warnings.find((each) => each.kind === kind);
  const frozen = find('frozen');
  const states: [AccountState, unknown][] = [
    ['suspended', frozen?.suspended],
    ['disputed', find('disputed')],
    ['recovering', find('recovery')],
    ['frozen', frozen],
    ['closing', find('closing')],
    ['removing', find('removal')],
  ];
  const [state = 'active'] = states.find(([, applies]) => applies) || [];
  const why = state === 'suspended' ? whileSuspended : whileFrozen;
  if (frozen)
    return {
      state,
      obstacles: {
        ...blocked(why, 'spend', 'link', 'join', 'rekey', 'freeze', 'erase', 'close'),
        records: recordsHidden,
      },
    };
  if (state === 'closing')
    return { state, obstacles: blocked(whileClosing, 'spend', 'link', 'rekey', 'close') };
  return {
    state,
    obstacles: warnings.length ? blocked(whileChanging, 'rekey', 'erase', 'close') : {},
  };
}
