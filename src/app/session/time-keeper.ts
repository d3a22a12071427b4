import type { InstantUs } from '../../engine/kernel/units.ts';
import type { EventsOf } from '../../engine/world/markers.ts';
import type { BranchesStatus, FromViewPort, LookAt } from '../../runtime/api/messages.ts';
import { AT_THE_BEGINNING, type BranchId, type TimeStatus } from '../../runtime/api/time.ts';

export interface TimeKeeperOptions {
  /** Requests a time from the history Worker, which responds with `looked`. */
  readonly look: (at: LookAt) => void;
  /** Suspends the machines at the head. */
  readonly hold: () => void;
  /** Releases the machines, optionally restoring the previous playback state. */
  readonly release: (playOn: boolean) => void;
  /** Fast-forwards the machines to a time and pauses. The response is `ranPast` if they are already beyond it. */
  readonly runTo: (atUs: InstantUs) => void;
  readonly tell: (status: TimeStatus) => void;
}

type Looked = Extract<FromViewPort, { type: 'looked' }>;

/** A past time and the run's trace hash at that time. */
export interface PastMoment {
  readonly atUs: InstantUs;
  readonly hash: string;
}

/**
 * Tracks the displayed time, with one seek in flight at a time. A newer seek replaces a queued one, while steps
 * accumulate.
 */
export class TimeKeeper {
  status: TimeStatus = AT_THE_BEGINNING;
  /** The displayed past time, or null at the head. */
  past: PastMoment | null = null;
  private readonly options: TimeKeeperOptions;
  private wishes: LookAt[] = [];
  private asked = false;
  private playOn = true;
  private watchedUs = 0;
  /** The target of the latest `reach`, until another request replaces it. */
  private reachedForUs: InstantUs | null = null;
  private leftFrom: 'live' | 'history' = 'live';

  constructor(options: TimeKeeperOptions) {
    this.options = options;
  }

  seekTo(atUs: InstantUs): void {
    if (this.leavePresent()) this.lookNextAt(atUs);
  }

  reach(atUs: InstantUs): void {
    if (!this.leavePresent()) return;
    this.playOn = false;
    this.reachedForUs = atUs;
    this.lookNextAt(atUs);
  }

  /** Handles the case where the machines were ahead of the history Worker. */
  ranPast(atUs: InstantUs): void {
    if (atUs === this.reachedForUs && this.status.standing === 'live') this.reach(atUs);
  }

  step(kind: 'previousEvent' | 'nextEvent', of: EventsOf): void {
    if (!this.leavePresent()) return;
    this.playOn = false;
    this.wishes.push({ kind, of });
    this.lookNext();
  }

  returnToLive(playOn: boolean): void {
    if (!this.isInPast()) return;
    // Otherwise the next replay frame would replace this request.
    this.stay();
    this.playOn = playOn;
    this.reachedForUs = null;
    this.wishes = [{ kind: 'edge' }];
    this.lookNext();
  }

  /** Starts replaying from `fromUs`, the displayed time. */
  watchAgain(fromUs: InstantUs): void {
    if (this.status.standing !== 'history') return;
    this.watchedUs = fromUs;
    this.reachedForUs = null;
    this.tell({ standing: 'replaying' });
  }

  /** Pauses the replay. */
  stay(): void {
    if (this.status.standing === 'replaying') this.tell({ standing: 'history' });
  }

  /** Advances the replay by one frame's virtual time. */
  passed(virtualUs: number): void {
    if (this.status.standing !== 'replaying') return;
    this.watchedUs += virtualUs;
    this.lookNextAt(this.watchedUs);
  }

  looked({ atUs, atEdge, edgeUs, hash, kept }: Looked): void {
    this.asked = false;
    this.past = atEdge ? null : { atUs, hash };
    if (!this.isInPast()) return;
    // A replay queues a new seek on every frame.
    if (atEdge && this.status.standing === 'replaying') this.wishes = [];
    if (atEdge && this.wishes.length === 0) {
      this.options.release(this.playOn);
      if (this.reachedForUs !== null) this.options.runTo(this.reachedForUs);
      return this.tell({ standing: 'live', edgeUs, kept });
    }
    if (edgeUs !== this.status.edgeUs || kept.momentCount !== this.status.kept.momentCount) this.tell({ edgeUs, kept });
    this.lookNext();
  }

  /** Starts a branch switch, which `travelled` completes. */
  travel(): void {
    if (this.status.standing !== 'branching') this.leftFrom = this.status.standing === 'live' ? 'live' : 'history';
    this.wishes = [];
    this.tell({ standing: 'branching' });
  }

  travelled(arrived: boolean): void {
    if (arrived) this.past = null;
    this.tell({ standing: arrived ? 'live' : this.leftFrom });
  }

  branches(branches: BranchesStatus): void {
    const { comparedWith } = this.status;
    const isThere = branches.openBranch !== comparedWith && branches.branches.some((one) => one.id === comparedWith);
    this.tell({ ...branches, comparedWith: isThere ? comparedWith : null });
  }

  compares(comparedWith: BranchId | null): void {
    this.tell({ comparedWith });
  }

  /** Resets the state for another run. */
  forget(): void {
    this.past = null;
    this.wishes = [];
    this.asked = false;
    if (this.status === AT_THE_BEGINNING) return;
    this.status = AT_THE_BEGINNING;
    this.options.tell(this.status);
  }

  private tell(change: Partial<TimeStatus>): void {
    this.status = { ...this.status, ...change };
    this.options.tell(this.status);
  }

  private isInPast(): boolean {
    return this.status.standing === 'history' || this.status.standing === 'replaying';
  }

  /** Leaves live mode. Returns false during a branch switch. */
  private leavePresent(): boolean {
    const { standing } = this.status;
    if (standing === 'branching') return false;
    this.reachedForUs = null;
    if (standing === 'live') {
      this.options.hold();
      this.playOn = true;
    }
    if (standing !== 'history') this.tell({ standing: 'history' });
    return true;
  }

  private lookNextAt(atUs: InstantUs): void {
    this.wishes = [{ kind: 'moment', atUs }];
    this.lookNext();
  }

  private lookNext(): void {
    const wish = this.asked ? undefined : this.wishes.shift();
    if (wish === undefined) return;
    this.asked = true;
    this.options.look(wish);
  }
}
