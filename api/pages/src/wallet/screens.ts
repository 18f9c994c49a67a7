// The screens that load after home, by their name in `#/wallet/NAME`.
import '../sentences.js';
import type { View } from '../view.js';
import { Actions } from './actions.js';
import { AddApp, OneAccount } from './apps.js';
import { Backup } from './backup.js';
import { Boards } from './board.js';
import { Closed, Closure } from './closure.js';
import { Give } from './give.js';
import { Groups } from './groups.js';
import { Cases, Help } from './help.js';
import { History, Orders } from './history.js';
import { Link } from './links.js';
import { Me } from './me.js';
import { Messages } from './messages.js';
import { Months } from './months.js';
import { needing } from './obstacle.js';
import { AsSecond, WithKey } from './open.js';
import { Order } from './order.js';
import { Phones } from './phones.js';
import { Policy } from './policy.js';
import { PoolingScreen } from './pooling.js';
import { Readers } from './readers.js';
import { Retire } from './retire.js';
import { Rewards } from './rewards.js';
import { OneRide, PendingRide } from './rides.js';
import type { Shown, Visit } from './session.js';
import { ShareStreet } from './share.js';
import { Locked, Login, SignIn, SignUp, leaveForLogin } from './sign_in.js';
import { FinishedYear } from './year.js';

export { Closed, Locked, Login, leaveForLogin };

export const ofVisitor = new Map<string, (visit: Visit) => View>([
  ['join', AsSecond],
  ['key', WithKey],
  ['login', Login],
  ['signin', SignIn],
  ['signup', SignUp],
]);

export const ofAccount = new Map<string, (shown: Shown) => View>([
  ['actions', Actions],
  ['apps', needing('rekey', AddApp)],
  ['backup', Backup],
  ['board', Boards],
  ['cases', Cases],
  ['close', Closure],
  ['devices', Phones],
  ['give', Give],
  ['groups', Groups],
  ['help', Help],
  ['history', History],
  ['join', OneAccount],
  ['link', needing('link', Link)],
  ['login', Login],
  ['me', Me],
  ['messages', Messages],
  ['months', Months],
  ['offset', needing('spend', Retire)],
  ['order', Order],
  ['orders', Orders],
  ['pending', PendingRide],
  ['policy', Policy],
  ['pooling', PoolingScreen],
  ['readers', Readers],
  ['rewards', Rewards],
  ['ride', needing('records', OneRide)],
  ['street', ShareStreet],
  ['year', FinishedYear],
]);
