import type { Replay } from './replay.ts';
import type { TimelineLine } from './timeline.ts';
import { TOLERANCE_MS, WAIT_LIMIT_MS } from './timing.ts';
import { compareStrings } from '../../engine/kernel/order.ts';

/** A change of our cluster's metadata. Changes with the same key, such as a znode's path, have a fixed order. */
export interface Change {
  readonly ms: number;
  readonly key: string;
  readonly value: unknown;
}

/** Matches recorded changes with ours, one sequence per key. */
export class ChangeMatcher<Ours extends Change = Change> {
  readonly matches = new Map<TimelineLine, Ours>();
  private readonly replay: Replay;
  private readonly sequences = new Map<string, Ours[]>();
  /** The number of each key's changes that have been matched or passed over. */
  private readonly positions = new Map<string, number>();

  constructor(replay: Replay) {
    this.replay = replay;
  }

  add(change: Ours): void {
    this.sequences.set(change.key, [...this.changesOf(change.key), change]);
  }

  changesOf(key: string): readonly Ours[] {
    return this.sequences.get(key) ?? [];
  }

  /** Waits for the next change of a key that has not been matched, which was recorded at `ms`. */
  peek(key: string, ms: number): Ours | undefined {
    const next = (): Ours | undefined => this.changesOf(key)[this.positions.get(key) ?? 0];
    this.replay.cluster.runUntil(this.replay.msUntil(ms) + WAIT_LIMIT_MS, () => next() !== undefined);
    return next();
  }

  /** Waits for our counterpart of a recorded change. The line fails if there is none. */
  expect(recorded: Change & { readonly line: TimelineLine }, agrees?: (ours: Ours) => boolean): Ours | undefined {
    const { replay } = this;
    const { line, key, ms } = recorded;
    const text = canonicalJson(recorded.value);
    const position = this.positions.get(key) ?? 0;
    let next = position;
    replay.cluster.runUntil(replay.msUntil(ms) + WAIT_LIMIT_MS, () => {
      for (const change of this.changesOf(key).slice(next)) {
        if (agrees?.(change) ?? canonicalJson(change.value) === text) return true;
        next += 1;
      }
      return false;
    });
    const found = this.changesOf(key)[next];
    if (found === undefined) {
      const instead = this.changesOf(key)[position];
      replay.check(
        line,
        `${key}: expected ${text}, got ${instead === undefined ? 'no change' : canonicalJson(instead.value)}`,
      );
      return undefined;
    }
    this.positions.set(key, next + 1);
    this.matches.set(line, found);
    replay.points.push({ line, kind: 'result', recordedMs: ms, playedMs: found.ms });
    replay.check(line, null);
    return found;
  }

  /**
   * Fails for each key of which we made a change that Kafka did not make. Call it at the end of the recording. The last
   * moments do not count, because Kafka may have made those changes just afterwards.
   */
  checkUnrecorded(isExcused: (change: Ours, next: Ours | undefined) => boolean): void {
    const matched = new Set(this.matches.values());
    const endMs = this.replay.cluster.nowMs - TOLERANCE_MS;
    for (const [key, changes] of this.sequences) {
      const extra = changes.find((one, i) => !matched.has(one) && one.ms < endMs && !isExcused(one, changes[i + 1]));
      if (extra === undefined) continue;
      const after = this.replay.points.findLast((point) => point.playedMs <= extra.ms)?.line.line ?? 1;
      this.replay.check(key, `became ${canonicalJson(extra.value)} after line ${after}, which was not recorded`);
    }
  }
}

/** Returns JSON with the fields of all objects in alphabetical order. */
export function canonicalJson(data: unknown): string {
  return JSON.stringify(data, (_, value: unknown) => {
    if (typeof value !== 'object' || value === null || Array.isArray(value)) return value;
    return Object.fromEntries(Object.entries(value).sort(([a], [b]) => compareStrings(a, b)));
  });
}
