import { LOSS_CAUSES_EN, type LossCause } from '../scenario/claims/describe-claim-en.ts';
import type { Recording } from '../scenario/recording/recording.ts';
import { pluralize } from '../projection/words-en.ts';

/** The strings that `run` prints besides the narration and the claims. */
export interface RunStrings {
  heading(run: { readonly seed: number; readonly timing: string; readonly untilMs: number }): string;
  readonly claims: string;
  readonly noClaims: string;
  readonly claimsOfOtherMode: string;
  readonly holds: string;
  readonly fails: string;
  readonly later: string;
  found(text: string): string;
  readonly invariantsHold: string;
  broken(invariant: string, detail: string): string;
  lost(loss: { readonly kind: LossCause; readonly partition: string; readonly fromOffset: number }): string;
  lostWithAcksOne(loss: {
    readonly recordCount: number;
    readonly partition: string;
    readonly fromOffset: number;
  }): string;
  refused(command: string, reason: string): string;
  hash(run: { readonly hash: string; readonly engineVersion: number; readonly stepCount: number }): string;
  total(count: { readonly holding: number; readonly failing: number; readonly later: number }): string;
  unexpected(count: number): string;
  otherEngine(versions: { readonly recorded: number; readonly current: number }): string;
  readonly endedEarly: Readonly<Record<Exclude<Recording['end'], 'stopped'>, string>>;
  readonly replayMatches: string;
  readonly replayNotCompared: string;
  replayDiverged(interval: { readonly fromUs: number; readonly toUs: number }): string;
  replayDiffers(recordedHash: string): string;
}

export const runStringsEn: RunStrings = {
  heading: ({ seed, timing, untilMs }) => `seed ${seed}, ${timing} timing, until ${untilMs / 1000} s`,
  claims: 'Claims',
  claimsOfOtherMode: 'The claims are not checked, because they were written for the other mode.',
  noClaims: 'This scenario has no claims.',
  holds: 'holds',
  fails: 'FAILS',
  later: 'later',
  found: (text) => `found: ${text}`,
  invariantsHold: 'No invariant was violated.',
  broken: (invariant, detail) => `VIOLATED invariant ${invariant}: ${detail}`,
  lost: ({ kind, partition, fromOffset }) =>
    `Data loss (expected after ${LOSS_CAUSES_EN[kind]}): ${partition} from offset ${fromOffset}`,
  lostWithAcksOne: ({ recordCount, partition, fromOffset }) =>
    `Data loss with acks=1: ${pluralize(recordCount, 'record')} of ${partition} from offset ${fromOffset}`,
  refused: (command, reason) => `REJECTED ${command}: ${reason}`,
  hash: ({ hash, engineVersion, stepCount }) =>
    `trace hash ${hash} (engine version ${engineVersion}, ${stepCount} steps)`,
  total: ({ holding, failing, later }) =>
    `${holding} claims hold, ${failing} fail${later === 0 ? '' : `, ${later} not evaluated because the run ended first`}`,
  unexpected: (count) => `${count} ${count === 1 ? 'command was' : 'commands were'} rejected unexpectedly`,
  otherEngine: ({ recorded, current }) =>
    `This recording was made by engine version ${recorded}, and this is version ${current}. The replay may differ from the recorded run.`,
  endedEarly: {
    limit: 'The recording reached its limit, so the rest of the run is missing.',
    failed: 'The recorded cluster stopped with an internal error. Use --until with a later time to reproduce it.',
    interrupted:
      'The recording has no end, because its process was killed or is still running. Its last moments may be missing.',
  },
  replayMatches: 'The trace hash matches the recording.',
  replayNotCompared: 'The trace hash was not compared, because the recording has none for this time and seed.',
  replayDiverged: ({ fromUs, toUs }) =>
    `The replay diverged between ${fromUs / 1e6} s and ${toUs / 1e6} s. Use --requests to list the recorded requests and records.`,
  replayDiffers: (recordedHash) => `The trace hash DIFFERS from the recording's, which is ${recordedHash}.`,
};
