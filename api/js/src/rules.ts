// What a ledger on older rules cannot do waits for the vote.
import type { Bilingual } from './contract.js';

const rulesFor = { erasure: 3, groups: 3, inventories: 3, declarations: 4, sales: 4, methods: 4 };
export type Feature = keyof typeof rulesFor;

/** What to show in place of the feature on a ledger with these rules. Null if they allow it. */
export const voteFirst = (feature: Feature, rules: number): Bilingual | null =>
  rules >= rulesFor[feature]
    ? null
    : {
        zh: `此操作需要更新的规则：本账本为第 ${rules} 版。请先表决：各治理成员运行 tanji rules activate latest`,
        en: `This needs newer rules: this ledger has rules ${rules}. Vote first: each governor runs tanji rules activate latest`,
      };
