import type { InstantUs } from '../../engine/kernel/units.ts';
import type { View } from '../../projection/view.ts';
import { RunEvaluator } from './run-evaluator.ts';
import type { Value } from './value.ts';
import type { BranchView } from '../history/branch-view.ts';
import type { SharedCommand } from '../../scenario/links/shared-run.ts';

/** A subscription to the values of expressions (see `docs/reference/lesson-format.md`). */
export interface ReadingsWatch {
  readonly expressions: readonly string[];
  /** Earlier events are ignored. */
  readonly openedUs: InstantUs;
}

export interface Readings {
  readonly values: Readonly<Record<string, Value>>;
  /** The time at which the values were evaluated. */
  readonly atUs: InstantUs;
  /** The commands that were issued up to that time. */
  readonly commands: readonly SharedCommand[];
  /** Whether the branch has already been played beyond that time. */
  readonly isPast: boolean;
}

/** Evaluates one subscription's expressions on the displayed branch. */
export class WatchedReadings {
  private readonly watch: ReadingsWatch;
  private reader: RunEvaluator | null = null;
  private lastSent: string | null = null;

  constructor(watch: ReadingsWatch) {
    this.watch = watch;
  }

  /** Returns the current values, or null if they are unchanged or the view is before the subscription's start time. */
  next(shown: BranchView, view: View): Readings | null {
    const { expressions, openedUs } = this.watch;
    if (view.nowUs < openedUs) return null;
    if (this.reader?.shown !== shown) this.reader = new RunEvaluator(shown, openedUs);
    const values = this.reader.read(expressions, view);
    const commands = shown.world().commands.slice();
    const isPast = shown.seekUs !== null;
    const serialized = JSON.stringify([view.nowUs === openedUs, isPast, commands.length, values]);
    if (serialized === this.lastSent) return null;
    this.lastSent = serialized;
    return { values, atUs: view.nowUs, commands, isPast };
  }
}
