import type { InstantUs } from '../../engine/kernel/units.ts';
import type { EventsOf } from '../../engine/world/markers.ts';
import type { BranchesStatus, FromViewPort, LookAt } from '../../runtime/api/messages.ts';
import { AT_THE_BEGINNING, type BranchId, type TimeStatus } from '../../runtime/api/time.ts';

export interface TimeKeeperOptions {
  /** Asks whoever keeps the past to show a moment; `looked` is the answer. */
  readonly look: (at: LookAt) => void;
  /** Lets the machines wait at the edge. */
  readonly hold: () => void;
  /** Lets them go on; with `playOn` as they were doing when they were held. */
  readonly release: (playOn: boolean) => void;
  /** Lets them hurry on to a moment and stand there; `ranPast` is the answer when they are beyond it already. */
  readonly runTo: (atUs: InstantUs) => void;
  readonly tell: (status: TimeStatus) => void;
}

type Looked = Extract<FromViewPort, { type: 'looked' }>;

/** A moment of the past, with the run's trace hash there. */
export interface PastMoment {
  readonly atUs: InstantUs;
  readonly hash: string;
}

/** Where the reader stands in time. One wish is under way at a time: of moments wished for meanwhile the newest counts, of steps each. */
export class TimeKeeper {
  status: TimeStatus = AT_THE_BEGINNING;
  /** What is shown; null at the edge. */
  past: PastMoment | null = null;
  private readonly options: TimeKeeperOptions;
  private wishes: LookAt[] = [];
  private asked = false;
  private playOn = true;
  private watchedUs = 0;
  /** The moment of the latest `reach`, until something else is wished for. */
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

  /** The machines were further than the history knew. */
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
    // Else the next frame of what is watched again would take the place of this wish.
    this.stay();
    this.playOn = playOn;
    this.reachedForUs = null;
    this.wishes = [{ kind: 'edge' }];
    this.lookNext();
  }

  /** `fromUs` is the moment that is shown. */
  watchAgain(fromUs: InstantUs): void {
    if (this.status.standing !== 'history') return;
    this.watchedUs = fromUs;
    this.reachedForUs = null;
    this.tell({ standing: 'replaying' });
  }

  /** Stops watching again, where it is. */
  stay(): void {
    if (this.status.standing === 'replaying') this.tell({ standing: 'history' });
  }

  /** Once a frame: so much virtual time passes at the reader's speed. */
  passed(virtualUs: number): void {
    if (this.status.standing !== 'replaying') return;
    this.watchedUs += virtualUs;
    this.lookNextAt(this.watchedUs);
  }

  looked({ atUs, atEdge, edgeUs, hash, kept }: Looked): void {
    this.asked = false;
    this.past = atEdge ? null : { atUs, hash };
    if (!this.isInPast()) return;
    // What is watched again asks for more in every frame.
    if (atEdge && this.status.standing === 'replaying') this.wishes = [];
    if (atEdge && this.wishes.length === 0) {
      this.options.release(this.playOn);
      if (this.reachedForUs !== null) this.options.runTo(this.reachedForUs);
      return this.tell({ standing: 'live', edgeUs, kept });
    }
    if (edgeUs !== this.status.edgeUs || kept.momentCount !== this.status.kept.momentCount) this.tell({ edgeUs, kept });
    this.lookNext();
  }

  /** The run leaves for another line of commands; `travelled` says that it is there, or has stayed. */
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

  /** Another run. */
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

  /** False while the run is on its way to another line. */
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
