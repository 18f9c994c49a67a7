// Every step of a verification is a check, and a failed one says why.

export interface Check {
  /**
   * What was checked, in the order of a proof: 'policy' (can it be used?), 'receipt' (can it be
   * read?), 'log', 'cosignature', 'quorum', 'path', 'leaf', 'part'; for whole certificates also
   * 'pair', 'figure', 'document', 'revocation'; for a checkpoint 'consistency'; for an outcome
   * 'command'.
   */
  kind: string;
  /** Who signed, or which part or figure it is. */
  name: string;
  ok: boolean;
  /** Why it failed, in one English sentence. Empty if it did not. */
  why: string;
}

/** What is wrong with the text that is being checked. */
export class Fault extends Error {}

const notReadable = 'it does not have the right form';

export function must(holds: unknown, why: string): asserts holds {
  if (!holds) throw new Fault(why);
}

/** Collects the checks of one proof. After a failed one, those that build on it fail, too. */
export class Report {
  checks: Check[];
  /** Whether everything so far is good enough to build on. */
  sound = true;

  constructor(checks: Check[] = []) {
    this.checks = checks;
  }

  /** Runs a step. What it throws becomes the reason of a failed check. */
  step<Value>(kind: string, name: string, work: () => Value): Value | null {
    let why = '';
    try {
      must(this.sound, 'an earlier check failed');
      return work();
    } catch (fault) {
      why = fault instanceof Fault ? fault.message : notReadable;
      this.sound = false;
      return null;
    } finally {
      this.checks.push({ kind, name, ok: !why, why });
    }
  }
}
