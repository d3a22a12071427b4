import type { Forfeit, Loss } from '../../engine/invariants/invariant.ts';
import type { InstantUs } from '../../engine/kernel/units.ts';
import type { World } from '../../engine/world/world-state.ts';
import type { Line } from './line.ts';
import { diffViews } from '../../projection/diff-view.ts';
import { projectView } from '../../projection/cluster/project.ts';
import { EMPTY_VIEW, type View, type ViewDelta } from '../../projection/view.ts';
import type { SentMessage } from '../../projection/flow/recording.ts';
import { explain } from '../../projection/why/explain.ts';
import { explainMessage } from '../../projection/why/message-rule.ts';
import { newInquiry, type Inquiry } from '../../projection/why/inquiry.ts';
import type { WhyAnswer, WhyQuestion, WhyStep } from '../../projection/why/why-view.ts';
import type { Recorded, RecordedRun } from './recorded-run.ts';

/** A branch as it is displayed, either at its head or at a past time. */
export class ShownLine {
  readonly line: Line;
  readonly recorded: RecordedRun;
  /** The displayed time, or null for the head. */
  lookedUs: InstantUs | null = null;

  constructor(line: Line, recorded: RecordedRun) {
    this.line = line;
    this.recorded = recorded;
  }

  lookAt(atUs: InstantUs): void {
    this.lookedUs = atUs >= this.line.world.nowUs ? null : Math.max(0, Math.floor(atUs));
    if (this.lookedUs !== null) return;
    this.line.forgetNear();
    this.recorded.forgetPast();
  }

  world(): World {
    return this.lookedUs === null ? this.line.world : this.line.worldAt(this.lookedUs);
  }

  written(): Recorded {
    return this.lookedUs === null ? this.recorded.atEdge() : this.recorded.before(this.lookedUs);
  }

  losses(): readonly Loss[] {
    return this.recorded.losses().filter((loss) => loss.at.atUs < this.world().nowUs);
  }

  project(): View {
    const { events, breaches } = this.written();
    const world = this.world();
    return projectView({
      world,
      ghosts: { breaches: breaches.slice(), losses: this.losses().slice(), forfeits: this.forfeits() },
      events,
    });
  }

  explain(question: WhyQuestion): WhyAnswer | null {
    return explain(this.inquiry(), question);
  }

  /** Returns the causal chain that led to a message. */
  because({ id }: SentMessage): readonly WhyStep[] {
    return explainMessage(this.inquiry(), id)?.steps ?? [];
  }

  private forfeits(): Forfeit[] {
    const { nowUs } = this.world();
    return this.recorded.forfeits().filter(({ at }) => at.atUs < nowUs);
  }

  private inquiry(): Inquiry {
    const world = this.world();
    const told = this.recorded.toldBefore(world.nowUs);
    const lost = [...this.losses(), ...this.forfeits()];
    return newInquiry({
      world,
      view: this.project(),
      told,
      lost,
      replay: (...stretch) => this.line.replay(...stretch),
    });
  }
}

/** Remembers the last view sent to the page and computes the delta to the next one. */
export class ToldView {
  private view: View = EMPTY_VIEW;

  next(projected: View): ViewDelta {
    const delta = diffViews(this.view, projected);
    this.view = projected;
    return delta;
  }
}
