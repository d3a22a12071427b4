import type { PermittedLoss, Loss } from '../../engine/invariants/invariant.ts';
import type { InstantUs } from '../../engine/kernel/units.ts';
import type { World } from '../../engine/world/world-state.ts';
import type { BranchHistory } from './branch-history.ts';
import { diffViews } from '../../projection/diff-view.ts';
import { projectView } from '../../projection/cluster/project.ts';
import { fullViewDelta } from '../../projection/apply-delta.ts';
import { type View, type ViewDelta } from '../../projection/view.ts';
import { newExplanationContext, type ExplanationContext } from '../../projection/why/explanation-context.ts';
import type { Recorded, RecordedRun } from './recorded-run.ts';

/** A branch as it is displayed, either at its head or at a past time. */
export class BranchView {
  readonly line: BranchHistory;
  readonly recorded: RecordedRun;
  /** The displayed time, or null for the head. */
  seekUs: InstantUs | null = null;

  constructor(line: BranchHistory, recorded: RecordedRun) {
    this.line = line;
    this.recorded = recorded;
  }

  lookAt(atUs: InstantUs): void {
    this.seekUs = atUs >= this.line.world.nowUs ? null : Math.max(this.line.startUs, Math.floor(atUs));
    if (this.seekUs !== null) return;
    this.line.clearSeekCache();
    this.recorded.clearPastCache();
  }

  /** Returns a view of one time, which later seeks and steps of this branch do not change. */
  fixedAt(atUs: InstantUs): BranchView {
    const fixed = new BranchView(this.line.fork(atUs), this.recorded);
    fixed.seekUs = fixed.line.world.nowUs;
    return fixed;
  }

  world(): World {
    const { line, seekUs } = this;
    return seekUs === null || seekUs === line.world.nowUs ? line.world : line.worldAt(seekUs);
  }

  written(): Recorded {
    return this.seekUs === null ? this.recorded.atHead() : this.recorded.before(this.seekUs);
  }

  losses(): readonly Loss[] {
    return this.recorded.losses().filter((loss) => loss.at.atUs < this.world().nowUs);
  }

  project(): View {
    const { events, violations, commits, processing, records } = this.written();
    const world = this.world();
    return projectView({
      world,
      checkerState: {
        violations: violations.slice(),
        losses: this.losses().slice(),
        permittedLosses: this.permittedLosses(),
      },
      events,
      commits,
      records,
      processing: processing(),
      shareLedgers: this.recorded.shares.stateBefore(this.seekUs ?? Infinity),
      load: this.recorded.load?.at(world) ?? null,
      crossZoneTraffic: this.recorded.crossZone.at(world.nowUs),
    });
  }

  private permittedLosses(): PermittedLoss[] {
    const { nowUs } = this.world();
    return this.recorded.permittedLosses().filter(({ at }) => at.atUs < nowUs);
  }

  /** Returns what Why? needs to explain the displayed time. */
  explanationContext(): ExplanationContext {
    const world = this.world();
    const notableEvents = this.recorded.visibleRecordsBefore(world.nowUs);
    const lost = [...this.losses(), ...this.permittedLosses()];
    return newExplanationContext({
      world,
      view: this.project(),
      notableEvents,
      lost,
      startUs: this.line.startUs,
      loggedRecord: (id) => this.recorded.logs.recordOf(id),
      replay: (...range) => this.line.replay(...range),
    });
  }
}

/**
 * Remembers the last view sent to the page and computes the delta to the next one. The first delta is complete, because
 * a page that attaches again still shows an old view.
 */
export class ViewDiffer {
  private view: View | null = null;

  next(projected: View): ViewDelta {
    const delta = this.view === null ? fullViewDelta(projected) : diffViews(this.view, projected);
    this.view = projected;
    return delta;
  }
}
