import type { InstantUs } from '../../engine/kernel/units.ts';
import type { View } from '../../projection/view.ts';
import { RunReader } from './run-reader.ts';
import type { Value } from './value.ts';
import type { ShownLine } from '../history/shown-line.ts';

/** Expressions about the run (`lessons/README.md`) that somebody wants answered whenever they come to something else. */
export interface ReadingsWatch {
  readonly expressions: readonly string[];
  /** Events before this are of no interest. */
  readonly openedUs: InstantUs;
}

export interface Readings {
  readonly values: Readonly<Record<string, Value>>;
  /** Of which moment they are. */
  readonly atUs: InstantUs;
}

/** Answers one watch, on whatever line is shown. */
export class WatchedReadings {
  private readonly watch: ReadingsWatch;
  private reader: RunReader | null = null;
  private told: string | null = null;

  constructor(watch: ReadingsWatch) {
    this.watch = watch;
  }

  /** Null: nothing is new. Nothing is said of a moment before the one that the watch begins at. */
  next(shown: ShownLine, view: View): Readings | null {
    const { expressions, openedUs } = this.watch;
    if (view.nowUs < openedUs) return null;
    if (this.reader?.shown !== shown) this.reader = new RunReader(shown, openedUs);
    const values = this.reader.read(expressions, view);
    const said = `${view.nowUs === openedUs}${JSON.stringify(values)}`;
    if (said === this.told) return null;
    this.told = said;
    return { values, atUs: view.nowUs };
  }
}
