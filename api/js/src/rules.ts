// Ledgers on older rules can be read, and can vote and change keys. Everything else waits for the vote.
import type { Bilingual } from './contract.js';

const oldestWritable = 4;

/** What to show in place of an action on a ledger with these rules. Null if they allow it. */
export const voteFirst = (rules: number): Bilingual | null =>
  rules >= oldestWritable
    ? null
    : {
        zh: `此操作需要第 ${oldestWritable} 版规则，本账本为第 ${rules} 版。须先由治理成员表决：tanji rules activate latest`,
        en: `This needs rules ${oldestWritable}, and this ledger has rules ${rules}. The governors must first vote: tanji rules activate latest`,
      };
