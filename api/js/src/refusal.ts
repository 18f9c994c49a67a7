// Every refusal is made here. The build keeps this file readable, because Node.js prints the line that
// made an error which nobody catches.
import type { Problem } from './contract.js';

/** A refusal, or no answer at all. `message` is English, `problem.detail_zh` Chinese. */
export class Refusal extends Error {
  /** What programs look at, for example 'insufficient_points'. 'unreachable': no node answered. */
  declare code: string;
  declare problem: Partial<Problem>;
  /** The command may have been executed, and is sent again by itself. So nobody should repeat it. */
  declare isPending: boolean;

  constructor(problem: Partial<Problem>, isPending?: boolean) {
    super(problem.detail);
    this.code = problem.code || 'unreachable';
    this.problem = { detail_zh: problem.title, ...problem } as Partial<Problem>;
    this.isPending = !!isPending;
  }
}
Refusal.prototype.name = 'Refusal';

export const refuse = (problem: Partial<Problem>, isPending?: boolean): Refusal =>
  new Refusal(problem, isPending);
