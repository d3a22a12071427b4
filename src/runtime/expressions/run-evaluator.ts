import type { InstantUs } from '../../engine/kernel/units.ts';
import type { TraceRecord } from '../../engine/machine/contract.ts';
import type { View } from '../../projection/view.ts';
import type { BranchView } from '../history/branch-view.ts';
import { evaluate } from './evaluate.ts';
import type { EvaluationContext } from './evaluation-context.ts';
import { expressionOf } from './expression.ts';
import { PastLoads } from './past-load.ts';
import type { Value } from './value.ts';
import { eventsOf } from './events.ts';

/** Evaluates expressions on one branch at its displayed time. */
export class RunEvaluator {
  readonly shown: BranchView;
  readonly openedUs: InstantUs;
  private readonly events: EventsSince;
  private readonly allEvents: EventsSince;
  private readonly loads: PastLoads;
  private atOpening: EvaluationContext | null = null;

  constructor(shown: BranchView, openedUs: InstantUs) {
    this.shown = shown;
    this.openedUs = openedUs;
    this.events = new EventsSince(shown, openedUs);
    this.allEvents = new EventsSince(shown, 0);
    this.loads = new PastLoads(shown);
  }

  /** Evaluates the expressions. Pass `view` to reuse an existing projection. */
  read(expressions: readonly string[], view: View = this.shown.project()): Readonly<Record<string, Value>> {
    const evidence = this.evidence(view);
    return Object.fromEntries(expressions.map((source) => [source, evaluate(expressionOf(source), evidence)]));
  }

  /** Returns the events since the opening that match a pattern. */
  eventsMatching(pattern: string): readonly TraceRecord[] {
    const { nowUs } = this.shown.world();
    return eventsOf({ happened: (type) => this.events.of(type, nowUs) }, pattern);
  }

  private evidence(view: View): EvaluationContext {
    const { shown, openedUs } = this;
    return {
      view,
      world: shown.world(),
      lostCount: lostRecords(shown),
      metrics: () => shown.recorded.atHead().metrics.whole(),
      openedUs,
      happened: (type) => this.events.of(type, view.nowUs),
      everHappened: (type) => this.allEvents.of(type, view.nowUs),
      loadAt: (atUs) => this.loads.at(atUs, view.nowUs),
      opening: () => (this.atOpening ??= this.openingEvidence()),
    };
  }

  private openingEvidence(): EvaluationContext {
    const { recorded } = this.shown;
    const then = this.shown.fixedAt(this.openedUs);
    const evidence: EvaluationContext = {
      view: then.project(),
      world: then.world(),
      lostCount: lostRecords(then),
      metrics: () => recorded.atHead().metrics.whole(),
      openedUs: this.openedUs,
      happened: () => [],
      everHappened: (type) => this.allEvents.of(type, this.openedUs),
      loadAt: (atUs) => this.loads.at(atUs, this.openedUs),
      opening: () => evidence,
    };
    return evidence;
  }
}

function lostRecords(shown: BranchView): number {
  return shown.losses().reduce((sum, { recordCount }) => sum + recordCount, 0);
}

/** An incremental index of events by type since a start time. It is rebuilt when time moves backwards. */
class EventsSince {
  private readonly shown: BranchView;
  private readonly fromUs: InstantUs;
  private untilUs: InstantUs;
  private readonly byType = new Map<string, TraceRecord[]>();

  constructor(shown: BranchView, fromUs: InstantUs) {
    this.shown = shown;
    this.fromUs = fromUs;
    this.untilUs = fromUs;
  }

  of(type: string, nowUs: InstantUs): readonly TraceRecord[] {
    if (nowUs < this.untilUs) {
      this.byType.clear();
      this.untilUs = this.fromUs;
    }
    for (const record of this.shown.recorded.recordsBetween(this.untilUs, nowUs)) {
      const known = this.byType.get(record.event.type);
      if (known === undefined) this.byType.set(record.event.type, [record]);
      else known.push(record);
    }
    this.untilUs = Math.max(this.untilUs, nowUs);
    return this.byType.get(type) ?? [];
  }
}
