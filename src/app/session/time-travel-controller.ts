import type { InstantUs } from '../../engine/kernel/units.ts';
import type { BranchesStatus, FromViewPort, SeekTarget } from '../../runtime/api/messages.ts';
import { INITIAL_TIME_STATUS, type BranchId, type TimeStatus } from '../../runtime/api/time.ts';

export interface TimeTravelControllerOptions {
  /** Asks the history Worker to show the cluster at another time. */
  readonly showTime: (at: SeekTarget) => void;
  /** Reports the past time that is now displayed, or null at the head. */
  readonly viewed: (atUs: InstantUs | null) => void;
  /** Suspends the machines at the head. */
  readonly hold: () => void;
  /** Releases the machines, optionally restoring the previous playback state. */
  readonly release: (resumePlayback: boolean) => void;
  /** Fast-forwards the machines to a time and pauses. The response is `ranPast` if they are already beyond it. */
  readonly runTo: (atUs: InstantUs) => void;
  /** Plays the machines to a time at the current pace, and pauses. */
  readonly playTo: (atUs: InstantUs) => void;
  readonly play: () => void;
  readonly notify: (status: TimeStatus) => void;
}

type SeekResult = Extract<FromViewPort, { type: 'looked' }>;

/** A past time and the run's trace hash at that time. */
export interface PastPosition {
  readonly atUs: InstantUs;
  readonly hash: string;
}

/**
 * Tracks the displayed time, with one seek in flight at a time. A newer seek replaces a queued one, while steps
 * accumulate.
 */
export class TimeTravelController {
  status: TimeStatus = INITIAL_TIME_STATUS;
  /** The displayed past time, or null at the head. */
  past: PastPosition | null = null;
  /** The time that a replay has reached. */
  replayUs = 0;
  private readonly options: TimeTravelControllerOptions;
  private seekTargets: SeekTarget[] = [];
  /** The seek that is in flight. */
  private asked: SeekTarget | null = null;
  private resumePlayback = true;
  /** The target of the latest `reach`, until another request replaces it. */
  private reachTargetUs: InstantUs | null = null;
  /** Whether the current replay plays on beyond the head, even if the run was paused there. */
  private playsOn = false;
  private leftFrom: 'live' | 'history' = 'live';

  constructor(options: TimeTravelControllerOptions) {
    this.options = options;
  }

  seekTo(atUs: InstantUs): void {
    if (this.leaveLiveMode()) this.queueSeek(atUs);
  }

  reach(atUs: InstantUs): void {
    if (!this.leaveLiveMode()) return;
    this.resumePlayback = false;
    this.reachTargetUs = atUs;
    this.queueSeek(atUs);
  }

  /** Handles the case where the machines were ahead of the history Worker. */
  ranPast(atUs: InstantUs): void {
    if (atUs === this.reachTargetUs && this.status.mode === 'live') this.reach(atUs);
  }

  step(target: SeekTarget): void {
    if (!this.leaveLiveMode()) return;
    this.resumePlayback = false;
    this.seekTargets.push(target);
    this.sendNextSeek();
  }

  returnToLive(resumePlayback: boolean): void {
    if (!this.isInPast()) return;
    // Otherwise the next replay frame would replace this request.
    this.stay();
    this.resumePlayback = resumePlayback;
    this.reachTargetUs = null;
    this.seekTargets = [{ kind: 'edge' }];
    this.sendNextSeek();
  }

  /** Starts replaying from `fromUs`. With `untilUs`, it pauses there, even if that is beyond the head. */
  replayHistory(fromUs: InstantUs, untilUs: InstantUs | null = null): void {
    if (this.status.mode !== 'history') return;
    this.replayUs = fromUs;
    this.playsOn = false;
    this.reachTargetUs = untilUs;
    if (untilUs !== null) this.resumePlayback = false;
    this.notify({ mode: 'replaying' });
  }

  /** Replays from `fromUs`, and plays on beyond the head. */
  play(fromUs: InstantUs): void {
    this.replayHistory(fromUs);
    this.reachTargetUs = null;
    this.playsOn = true;
  }

  /** Pauses the replay. */
  stay(): void {
    if (this.status.mode === 'replaying') this.notify({ mode: 'history' });
  }

  /** Advances the replay by one frame's virtual time. */
  passed(virtualUs: number): void {
    if (this.status.mode !== 'replaying') return;
    this.replayUs += virtualUs;
    if (this.reachTargetUs !== null && this.replayUs >= this.reachTargetUs) this.reach(this.reachTargetUs);
    else this.queueSeek(this.replayUs);
  }

  looked({ atUs, atHead, headUs, lastActionUs, hash, kept: retained }: SeekResult): void {
    this.asked = null;
    this.setPast(atHead ? null : { atUs, hash });
    if (!this.isInPast()) return;
    // A replay queues a new seek on every frame.
    if (atHead && this.status.mode === 'replaying') this.seekTargets = [];
    if (atHead && this.seekTargets.length === 0) {
      this.options.release(this.resumePlayback);
      this.continueFromHead();
      return this.notify({ mode: 'live', headUs, kept: retained });
    }
    const { status } = this;
    if (
      headUs !== status.headUs ||
      lastActionUs !== status.lastActionUs ||
      retained.checkpointCount !== status.kept.checkpointCount
    )
      this.notify({ headUs, lastActionUs, kept: retained });
    this.sendNextSeek();
  }

  /** Returns the time at which a branch would fork: that of the latest seek, even if it is not displayed yet. */
  forkUs(displayedUs: InstantUs): InstantUs {
    const target = this.seekTargets.at(-1) ?? this.asked;
    if (this.status.mode !== 'history') return displayedUs;
    const headUs = Math.max(this.status.headUs, displayedUs);
    if (target?.kind === 'edge') return headUs;
    return target?.kind === 'moment' ? Math.max(0, Math.min(Math.round(target.atUs), headUs)) : displayedUs;
  }

  /** Starts a branch switch, which `travelled` completes. */
  travel(): void {
    if (this.status.mode !== 'branching') this.leftFrom = this.status.mode === 'live' ? 'live' : 'history';
    this.seekTargets = [];
    this.notify({ mode: 'branching' });
  }

  travelled(arrived: boolean): void {
    if (arrived) this.setPast(null);
    this.notify({ mode: arrived ? 'live' : this.leftFrom });
  }

  branches(branches: BranchesStatus): void {
    const { comparedWith } = this.status;
    const isThere = branches.openBranch !== comparedWith && branches.branches.some((one) => one.id === comparedWith);
    this.notify({ ...branches, comparedWith: isThere ? comparedWith : null });
  }

  compares(comparedWith: BranchId | null): void {
    this.notify({ comparedWith });
  }

  /** Resets the state for another run. */
  forget(): void {
    this.past = null;
    this.seekTargets = [];
    this.asked = null;
    if (this.status === INITIAL_TIME_STATUS) return;
    this.status = INITIAL_TIME_STATUS;
    this.options.notify(this.status);
  }

  private continueFromHead(): void {
    const { options, reachTargetUs } = this;
    const isReplay = this.status.mode === 'replaying';
    if (reachTargetUs !== null) (isReplay ? options.playTo : options.runTo)(reachTargetUs);
    else if (isReplay && this.playsOn) options.play();
  }

  private setPast(past: PastPosition | null): void {
    if (past?.atUs !== this.past?.atUs) this.options.viewed(past?.atUs ?? null);
    this.past = past;
  }

  private notify(change: Partial<TimeStatus>): void {
    this.status = { ...this.status, ...change };
    this.options.notify(this.status);
  }

  private isInPast(): boolean {
    return this.status.mode === 'history' || this.status.mode === 'replaying';
  }

  /** Leaves live mode. Returns false during a branch switch. */
  private leaveLiveMode(): boolean {
    const { mode } = this.status;
    if (mode === 'branching') return false;
    this.reachTargetUs = null;
    if (mode === 'live') {
      this.options.hold();
      this.resumePlayback = true;
    }
    if (mode !== 'history') this.notify({ mode: 'history' });
    return true;
  }

  private queueSeek(atUs: InstantUs): void {
    this.seekTargets = [{ kind: 'moment', atUs }];
    this.sendNextSeek();
  }

  private sendNextSeek(): void {
    const target = this.asked === null ? this.seekTargets.shift() : undefined;
    if (target === undefined) return;
    this.asked = target;
    this.options.showTime(target);
  }
}
