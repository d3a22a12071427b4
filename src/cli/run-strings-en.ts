import { LOSS_CAUSES_EN, type LossCause } from '../scenario/claims/describe-claim-en.ts';

/** The strings that `run` prints besides the narration and the claims. */
export interface RunStrings {
  heading(run: { readonly seed: number; readonly timing: string; readonly untilMs: number }): string;
  readonly claims: string;
  readonly noClaims: string;
  readonly holds: string;
  readonly fails: string;
  readonly later: string;
  found(text: string): string;
  readonly invariantsHold: string;
  broken(invariant: string, detail: string): string;
  lost(loss: { readonly kind: LossCause; readonly partition: string; readonly fromOffset: number }): string;
  refused(command: string, reason: string): string;
  hash(run: { readonly hash: string; readonly engineVersion: number; readonly stepCount: number }): string;
  total(count: { readonly holding: number; readonly failing: number; readonly later: number }): string;
  unexpected(count: number): string;
}

export const runStringsEn: RunStrings = {
  heading: ({ seed, timing, untilMs }) => `seed ${seed}, ${timing} timing, until ${untilMs / 1000} s`,
  claims: 'Claims',
  noClaims: 'This scenario has no claims.',
  holds: 'holds',
  fails: 'FAILS',
  later: 'later',
  found: (text) => `found: ${text}`,
  invariantsHold: 'No invariant was violated.',
  broken: (invariant, detail) => `VIOLATED invariant ${invariant}: ${detail}`,
  lost: ({ kind, partition, fromOffset }) =>
    `Data loss (expected after ${LOSS_CAUSES_EN[kind]}): ${partition} from offset ${fromOffset}`,
  refused: (command, reason) => `REJECTED ${command}: ${reason}`,
  hash: ({ hash, engineVersion, stepCount }) =>
    `trace hash ${hash} (engine version ${engineVersion}, ${stepCount} steps)`,
  total: ({ holding, failing, later }) =>
    `${holding} claims hold, ${failing} fail${later === 0 ? '' : `, ${later} not evaluated because the run ended first`}`,
  unexpected: (count) => `${count} ${count === 1 ? 'command was' : 'commands were'} rejected unexpectedly`,
};
