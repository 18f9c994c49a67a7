// What the wallet says instead of promising points, while no methodology is in force.
import { say } from '../text.js';
import { type View, useAnswer } from '../view.js';
import { aside } from './layout.js';
import type { Session } from './session.js';

/** True until the node has answered. */
export const useEarning = ({ app }: Pick<Session, 'app'>): boolean =>
  useAnswer('earning', () => app.isEarning()).value ?? true;

export const notEarning = (): View =>
  aside(
    say('新的出行不计积分', 'New trips earn no points'),
    say(
      '当前没有生效的计分规则。已有积分到期前仍可使用。',
      'No rules for points are in force. Your points stay valid until they expire.',
    ),
  );
