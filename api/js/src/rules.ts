// Ledgers on older rules can be read, and can vote and change keys. Everything else waits for the vote.
import type { Bilingual } from './contract.js';

const oldestWritable = 4;

/** What to show in place of an action on a ledger with these rules. Null if they allow it. */
export const voteFirst = (rules: number): Bilingual | null =>
  rules >= oldestWritable
    ? null
    : {
        zh: `此操作需要更新的规则：本账本为第 ${rules} 版。请先表决：各治理成员运行 tanji rules activate latest`,
        en: `This needs newer rules: this ledger has rules ${rules}. Vote first: each governor runs tanji rules activate latest`,
      };
