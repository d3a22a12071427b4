import type { RecordedCluster } from './recorded-cluster.ts';
import { type Timeline, type TimelineLine, targetsBroker } from './timeline.ts';

/** Something that happened both in the recording and in the replay. */
export interface Point {
  readonly line: TimelineLine;
  /** An action is done to the cluster. A result is a response or a change of the metadata. */
  readonly kind: 'action' | 'result';
  readonly recordedMs: number;
  readonly playedMs: number;
}

/** The verdict on one line, or on another part of a replay. */
export type Verdict = { readonly kind: 'passed' } | { readonly kind: 'failed' | 'skipped'; readonly reason: string };

/** Thrown when a race has another winner than in the recording, and the rest of the timeline depends on the winner. */
export class OtherWinner extends Error {}

/** The state of one replay of a timeline, with one seed. */
export class Replay {
  readonly timeline: Timeline;
  readonly cluster: RecordedCluster;
  readonly points: Point[] = [];
  /** The verdicts by place. A place keeps its first failure. */
  readonly verdicts = new Map<string, Verdict>();
  /** The time of our cluster that corresponds to the start of the recording. */
  startMs = 0;
  /** Maps recorded controller ids to ours where they differ. */
  private readonly controllerIds = new Map<number, number>();

  constructor(timeline: Timeline, cluster: RecordedCluster) {
    this.timeline = timeline;
    this.cluster = cluster;
  }

  /**
   * Returns the time from now until a recorded time. It is measured from the latest point, so that the replay follows
   * the order of the recording even where a timeout took another time.
   */
  msUntil(recordedMs: number): number {
    const latest = this.points.at(-1) ?? { recordedMs: 0, playedMs: this.startMs };
    return Math.max(0, latest.playedMs + recordedMs - latest.recordedMs - this.cluster.nowMs);
  }

  waitUntil(recordedMs: number): void {
    this.cluster.run(this.msUntil(recordedMs));
  }

  /** Records the result of a comparison, where null means that the two sides agree. */
  check(place: TimelineLine | string, difference: string | null): void {
    this.setVerdict(place, difference === null ? { kind: 'passed' } : { kind: 'failed', reason: difference });
  }

  skip(place: TimelineLine | string, reason: string): void {
    this.setVerdict(place, { kind: 'skipped', reason });
  }

  private setVerdict(place: TimelineLine | string, verdict: Verdict): void {
    const name = typeof place === 'string' ? place : `line ${place.line} (${place.event})`;
    if (this.verdicts.get(name)?.kind !== 'failed') this.verdicts.set(name, verdict);
  }

  /** Returns the id of our controller that plays the part of a recorded one. */
  controllerFor(recordedId: number): number {
    return this.controllerIds.get(recordedId) ?? recordedId;
  }

  /**
   * Lets the winner of our election play the part of the recorded winner from now on. Brokers cannot trade places,
   * so the seed is given up if one of the two is a broker that the timeline signals later.
   */
  adoptWinner(line: TimelineLine, winners: { readonly recorded: number; readonly ours: number }): void {
    const displaced = this.controllerFor(winners.recorded);
    if (displaced === winners.ours) return;
    const isSignalled = (id: number): boolean =>
      this.timeline.some((later) => later.line > line.line && later.event === 'signal' && targetsBroker(later, id));
    if ([winners.recorded, winners.ours].some(isSignalled))
      throw new OtherWinner(`line ${line.line}: ${winners.ours} was elected instead of ${winners.recorded}`);
    const other = [...this.controllerIds].find(([, id]) => id === winners.ours)?.[0] ?? winners.ours;
    this.controllerIds.set(winners.recorded, winners.ours).set(other, displaced);
  }
}
