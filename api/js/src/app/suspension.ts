// What the holder of a suspended account reads, so that all wallets say the same.
import type { Bilingual, Home } from '../contract.js';
import type { Me, Suspension } from '../gateway.js';

export const suspensionReasons: { [reason: string]: Bilingual } = {
  fraud: { zh: '作弊或骗取积分', en: 'Fraud' },
  unlawful_content: { zh: '发布违法信息', en: 'Unlawful content' },
  legal_order: { zh: '有关机关要求', en: 'Order of an authority' },
  other: { zh: '其他', en: 'Other' },
};

/** In place of an action. */
export const whileSuspended: Bilingual = {
  zh: '账户已封禁，暂时无法进行此操作。如有疑问，请联系客服。',
  en: 'You cannot do this while your account is suspended. Customer service can help.',
};

/** Of an account in the state `suspended`. Until the gateway has told the reason, it is `other`. */
export const suspensionOf = ({ warnings }: Home, me: Me | null): Suspension =>
  me?.suspension || { reason: 'other', until: (warnings[0]?.until || 0) / 1000 };

/** It replaces the warning `frozen`. `until` is the day on which it ends, as the reader writes it. */
export function suspensionText(reason: string, until: string): Record<'title' | 'text', Bilingual> {
  const { zh, en } = suspensionReasons[reason] || { zh: reason, en: reason };
  return {
    title: { zh: `账户已封禁至 ${until}`, en: `Your account is suspended until ${until}` },
    text: {
      zh: `原因：${zh}。期间不能获得或使用积分，也不能找回账户。封禁前已上传的记录仍照常计分。如有异议，请联系客服。`,
      en: `Reason: ${en}. Meanwhile you cannot earn or spend points, or recover the account. Records already reported still earn their points. To object, contact customer service.`,
    },
  };
}
