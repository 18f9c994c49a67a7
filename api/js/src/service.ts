// Messages, help, the download of one's data, and the texts of later screens, so that the web wallet and the
// mini-program say the same. They are apart from `app.ts`, so that a wallet can load them after its first screen.
import { actionCalls } from './app/actions.js';
import { boardCalls } from './app/board.js';
import { openContext } from './app/context.js';
import { downloadCalls } from './app/download.js';
import { emissionCalls } from './app/emissions.js';
import { helpCalls } from './app/help.js';
import { leavingCalls } from './app/leaving.js';
import { messageCalls } from './app/messages.js';
import { pendingCalls } from './app/pending.js';
import type { Gateway } from './gateway.js';
import type { Wallet } from './wallet.js';

export type { Action } from './app/actions.js';
export { appTexts, approvalText, appsMax } from './app/app_texts.js';
export { boardRules } from './app/board.js';
export type { Board } from './app/board.js';
export type { CheckIn } from './app/daily.js';
export type { Download } from './app/download.js';
export type { MonthEmissions } from './app/emissions.js';
export { inEverydayWords } from './app/everyday.js';
export { caseTitles, textLengthMax } from './app/help.js';
export type { Case, Complaint, Help, SupportCode } from './app/help.js';
export type { Consequences, Effect } from './app/leaving.js';
export { groupMemberReads, readsCaveat } from './app/member_reads.js';
export type { MemberReads } from './app/member_reads.js';
export type { Message, MessageDay, Messages } from './app/messages.js';
export type { DayOutcome } from './app/outcomes.js';
export type { Pending } from './app/pending.js';
export { refusalText } from './app/refusals.js';
export { rideStatus, rideTexts, usedWh } from './app/ride_texts.js';
export type { ReadsOfDay, StaffRead } from './app/staff_reads.js';
export { suspensionOf, suspensionText, whileSuspended } from './app/suspension.js';
export { causeText, monthText, poolingStopPending, poolingTerms } from './app/texts.js';

/** Shares the wallet's store with `openApp`. Without a gateway there are the ledger's messages and the download. */
export function openService(wallet: Wallet, gateway?: Gateway | null) {
  const context = openContext(wallet, gateway || null);
  return {
    ...actionCalls(context),
    ...boardCalls(context),
    ...emissionCalls(context),
    ...messageCalls(context),
    ...pendingCalls(context),
    ...helpCalls(context),
    ...downloadCalls(context),
    ...leavingCalls(context),
  };
}

export type Service = ReturnType<typeof openService>;
