// The office's sections. The gateway's parts and the person's roles select those that are shown.
import { say } from '../text.js';
import { Budget } from './budget/budget.js';
import { Cases } from './cases/cases.js';
import { Coupons } from './coupons/coupons.js';
import { Decisions } from './decisions/decisions.js';
import { Deliveries } from './deliveries/deliveries.js';
import type { Section } from './parts.js';
import { Photos } from './photos.js';
import { StaffAndAudit } from './staff/staff.js';
import { Support } from './support/support.js';
import { Today } from './today/today.js';
import { Withholding } from './withholding.js';

export const sections = (): Section[] => [
  {
    name: 'today',
    title: say('今日', 'Today'),
    icon: 'M4 21V10l8-6.5 8 6.5v11zM9.7 12h4.6v4.6H9.7z',
    roles: ['clerk', 'data', 'manager', 'finance'],
    Screen: Today,
  },
  {
    name: 'support',
    title: say('客服', 'Customer service'),
    icon: 'M12 3.8a4.2 4.2 0 1 0 0 8.4 4.2 4.2 0 0 0 0-8.4zM4 21c0-4.2 3.4-6.5 8-6.5s8 2.3 8 6.5z',
    roles: ['clerk', 'manager'],
    parts: ['wallet', 'rides'],
    Screen: Support,
  },
  {
    name: 'cases',
    title: say('工单', 'Cases'),
    icon: 'M4 4.5h16v12h-9l-4.5 4v-4H4zM8.5 9h7M8.5 12.3h4',
    roles: ['clerk', 'data', 'manager', 'finance', 'administrator'],
    Screen: Cases,
  },
  {
    name: 'deliveries',
    title: say('数据报送', 'Deliveries'),
    icon: 'M6 3h8l4.5 4.5V21H6zM12 17v-6M9.5 13.3l2.5-2.5 2.5 2.5',
    roles: ['data', 'manager'],
    parts: ['rides'],
    Screen: Deliveries,
  },
  {
    name: 'coupons',
    title: say('券码', 'Coupons'),
    icon: 'M3 6h18v4a2 2 0 0 0 0 4v4H3v-4a2 2 0 0 0 0-4zM15 8.5V10M15 14v1.5',
    roles: ['data', 'manager'],
    parts: ['shop'],
    Screen: Coupons,
  },
  {
    name: 'photos',
    title: say('权益照片', 'Photographs'),
    icon: 'M3 5h18v14H3zM3 16l5-5 5 5 3-3 5 5M15.5 9h1',
    roles: ['clerk', 'manager'],
    parts: ['wallet'],
    Screen: Photos,
  },
  {
    name: 'withholding',
    title: say('屏蔽内容', 'Withhold text'),
    icon: 'M12 3a9 9 0 1 0 0 18 9 9 0 0 0 0-18zM5.6 5.6l12.8 12.8',
    roles: ['manager'],
    Screen: Withholding,
  },
  {
    name: 'budget',
    title: say('预算与活动', 'Budget and campaigns'),
    icon: 'M12 3a9 9 0 1 0 0 18 9 9 0 0 0 0-18zM9 7.5l3 4 3-4M12 11.5V17M9 12h6M9 14.6h6',
    roles: ['finance', 'manager'],
    Screen: Budget,
  },
  {
    name: 'decisions',
    title: say('决议', 'Decisions'),
    icon: 'M4 4h16v16H4zM8.2 12.2l2.8 2.8 5-6',
    roles: ['finance', 'manager'],
    Screen: Decisions,
  },
  {
    name: 'staff',
    title: say('员工与审计', 'Staff and audit'),
    icon: 'M5 10.5h14v10H5zM8.2 10.5v-3a3.8 3.8 0 0 1 7.6 0v3',
    roles: ['administrator', 'auditor', 'manager'],
    Screen: StaffAndAudit,
  },
];
