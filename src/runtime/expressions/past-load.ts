import type { InstantUs } from '../../engine/kernel/units.ts';
import type { LoadView } from '../../projection/load-view.ts';
import type { BranchView } from '../history/branch-view.ts';

/** What the stage showed under load at one time. */
export type PastLoad = Omit<LoadView, 'changes'>;

const SECOND_US = 1_000_000;

/** Looks up one branch's measurements. Each second is computed once, because expressions read it on every frame. */
export class PastLoads {
  private readonly shown: BranchView;
  private readonly bySecond = new Map<number, PastLoad>();

  constructor(shown: BranchView) {
    this.shown = shown;
  }

  /** Returns the figures at a time, or null if the run has no hardware or the time is not between its start and `nowUs`. */
  at(atUs: InstantUs, nowUs: InstantUs): PastLoad | null {
    const history = this.shown.recorded.load;
    if (history === null || !(atUs >= 0 && atUs <= nowUs)) return null;
    const second = Math.floor(atUs / SECOND_US);
    const load = this.bySecond.get(second) ?? history.at({ ...this.shown.world(), nowUs: atUs });
    // The latest second may not have been measured yet.
    if (load.atUs === second * SECOND_US) this.bySecond.set(second, load);
    return load;
  }
}
