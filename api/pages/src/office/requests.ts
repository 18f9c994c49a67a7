// The requests that a manager approves, by kind: their titles, and their previews in words.
import { say } from '../text.js';
import { campaignRequests } from './budget/budget.js';
import { deliveryRequests } from './deliveries/deliveries.js';
import { goodwillRequests } from './cases/goodwill.js';
import { rebindingRequests } from './support/rebinding.js';
import type { RequestKind } from './parts.js';
import { invitationLink, staffPreview } from './staff/staff.js';
import { stationPreview } from './deliveries/stations.js';
import { cardRequests } from './support/cards.js';
import { privacyRequests } from './support/privacy.js';
import { suspensionRequests } from './support/suspension.js';

export const requestKinds = (): Record<string, RequestKind | undefined> => ({
  ...deliveryRequests(),
  ...campaignRequests(),
  ...rebindingRequests(),
  ...goodwillRequests(),
  ...cardRequests(),
  ...privacyRequests(),
  ...suspensionRequests(),
  station: { title: say('修改车站里程', "Change a station's distances"), preview: stationPreview },
  staff_invitation: {
    title: say('邀请员工', 'Invite staff'),
    preview: staffPreview,
    result: invitationLink,
  },
  staff_reset: {
    title: say('重置员工登录', 'Reset a staff login'),
    preview: staffPreview,
    result: invitationLink,
  },
  staff_roles: { title: say('调整员工角色', 'Change staff roles'), preview: staffPreview },
});
