import type { InstantUs } from '../../engine/kernel/units.ts';
import type { Packet, TraceRecord } from '../../engine/machine/contract.ts';
import type { World } from '../../engine/world/world-state.ts';
import type { RunReplayer } from '../flow/recording.ts';
import { historyUntil, newHistory, packHistory, prependHistory, sampleCount, type MetricsHistory } from './history.ts';
import { newMetricsRecorder, SAMPLE_US, WINDOW_US, type MetricsRecorder } from './recorder.ts';

/**
 * How long before the first sample counting starts: the rate window plus the longest that a request can wait for its
 * response.
 */
const LEAD_US = WINDOW_US + 60_000_000;

/**
 * Records the metrics of a run that is opened partway through. Earlier samples are backfilled by replay, and only on
 * request.
 */
export class BackfillRecorder {
  private readonly past: RunReplayer;
  private readonly recorder: MetricsRecorder;
  private readonly countsFromUs: InstantUs;
  /** The number of initial samples that have not been taken. */
  private missing: number;
  /** The backfill in progress, or null if none is running. */
  private filling: Generator<void, MetricsHistory> | null = null;

  private constructor(
    past: RunReplayer,
    history: MetricsHistory,
    { missing, countsFromUs }: { readonly missing: number; readonly countsFromUs: InstantUs },
  ) {
    this.past = past;
    this.recorder = newMetricsRecorder(history);
    this.missing = missing;
    this.countsFromUs = countsFromUs;
  }

  /** Creates a recorder that is fed from time zero, for a run that is first displayed at `shownUs`. */
  static fromZero(past: RunReplayer, shownUs: InstantUs): BackfillRecorder {
    const missing = shownUs > LEAD_US ? samplesUntil(shownUs) : 0;
    return new BackfillRecorder(past, newHistory(missing), { missing, countsFromUs: Math.max(0, shownUs - LEAD_US) });
  }

  /** Creates a recorder that is fed from `atUs` on and has no earlier samples. */
  static startingAt(past: RunReplayer, atUs: InstantUs): BackfillRecorder {
    return new BackfillRecorder(past, newHistory(samplesUntil(atUs)), { missing: 0, countsFromUs: atUs });
  }

  /** Creates the recorder of a branch that forks at `atUs` and is fed from there. */
  fork(past: RunReplayer, atUs: InstantUs): BackfillRecorder {
    const isKept = samplesUntil(atUs) >= this.recorder.history.first;
    const missing = isKept ? this.missing : samplesUntil(atUs);
    const history = isKept ? historyUntil(this.recorder.history, atUs) : newHistory(missing);
    const fork = new BackfillRecorder(past, history, { missing, countsFromUs: 0 });
    // Replay the last window, which rates and averages depend on.
    Array.from(
      replayInto(fork.recorder, past, {
        fromUs: Math.max(0, samplesUntil(atUs - WINDOW_US) * SAMPLE_US),
        untilUs: atUs,
      }),
    );
    return fork;
  }

  traced(record: TraceRecord): void {
    if (record.id.atUs >= this.countsFromUs) this.recorder.traced(record);
  }

  sent(world: World, packets: readonly Packet[]): void {
    if (world.nowUs >= this.countsFromUs) this.recorder.sent(world, packets);
  }

  /** Takes a sample. Call it every `SAMPLE_US`, with the world at exactly that time. */
  sample(world: World): void {
    takeSample(this.recorder, world);
  }

  /** Returns the samples taken so far, and schedules the backfill that `catchUp` performs. */
  soFar(): MetricsHistory {
    if (this.missing > 0)
      this.filling ??= replayInto(newMetricsRecorder(), this.past, { fromUs: 0, untilUs: this.missing * SAMPLE_US });
    return this.recorder.history;
  }

  /**
   * Returns all retained samples, finishing the backfill first. The first call can take as long as opening the run did.
   */
  whole(): MetricsHistory {
    const history = this.soFar();
    while (!this.hasCaughtUp()) this.catchUp();
    return history;
  }

  /** Advances the backfill. Returns true if this call completed it. */
  catchUp(): boolean {
    const counted = this.filling?.next();
    if (counted?.done !== true) return false;
    // If old samples have been dropped in the meantime, the backfilled ones would have been dropped too.
    if (this.recorder.history.first === this.missing) prependHistory(this.recorder.history, counted.value);
    [this.missing, this.filling] = [0, null];
    return true;
  }

  /** Compresses some of the older samples. */
  pack(): void {
    packHistory(this.recorder.history);
  }

  hasCaughtUp(): boolean {
    return this.filling === null;
  }
}

function samplesUntil(atUs: InstantUs): number {
  return Math.floor(atUs / SAMPLE_US);
}

/** Takes a sample, or only advances the window if the sample already exists or precedes the history. */
function takeSample(recorder: MetricsRecorder, world: World): void {
  if (samplesUntil(world.nowUs) > sampleCount(recorder.history)) recorder.sample(world);
  else recorder.pass(world);
}

/** Roughly the number of simulation steps that fit in one frame. */
const STEPS_PER_YIELD = 1500;

/**
 * Replays a time range into a recorder, yielding periodically, and returns its history. `fromUs` must be a sample time.
 */
function* replayInto(
  recorder: MetricsRecorder,
  past: RunReplayer,
  { fromUs, untilUs }: { readonly fromUs: InstantUs; readonly untilUs: InstantUs },
): Generator<void, MetricsHistory> {
  const world = past.worldAt(fromUs);
  const sink = { trace: recorder.traced, packets: (packets: readonly Packet[]): void => recorder.sent(world, packets) };
  let pausedAt = world.stepCount;
  for (let atUs = fromUs + SAMPLE_US; atUs <= untilUs; atUs += SAMPLE_US) {
    past.run(world, atUs, sink);
    takeSample(recorder, world);
    if (world.stepCount - pausedAt < STEPS_PER_YIELD) continue;
    pausedAt = world.stepCount;
    yield;
  }
  past.run(world, untilUs, sink);
  return recorder.history;
}
