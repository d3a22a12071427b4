import type { InstantUs } from '../../engine/kernel/units.ts';
import type { Packet, TraceRecord } from '../../engine/machine/contract.ts';
import type { World } from '../../engine/world/world-state.ts';
import type { RunAgain } from '../flow/recording.ts';
import { historyUntil, newHistory, packHistory, prependHistory, sampleCount, type MetricsHistory } from './history.ts';
import { newMetricsRecorder, SAMPLE_US, WINDOW_US, type MetricsRecorder } from './recorder.ts';

/** Counting begins so long before the first sample: its window, and the longest that a request may wait for its answer. */
const LEAD_US = WINDOW_US + 60_000_000;

/** The metrics of a run that is opened in its middle. What came before is counted only if somebody asks, by playing it again. */
export class LateRecorder {
  private readonly past: RunAgain;
  private readonly recorder: MetricsRecorder;
  private readonly countsFromUs: InstantUs;
  /** How many samples of the beginning were never taken. */
  private missing: number;
  /** Takes them, a stretch at a time; null until somebody has asked for them. */
  private filling: Generator<void, MetricsHistory> | null = null;

  private constructor(
    past: RunAgain,
    history: MetricsHistory,
    { missing, countsFromUs }: { readonly missing: number; readonly countsFromUs: InstantUs },
  ) {
    this.past = past;
    this.recorder = newMetricsRecorder(history);
    this.missing = missing;
    this.countsFromUs = countsFromUs;
  }

  /** To be fed from virtual zero on, by a run that is first looked at when it is at `shownUs`. */
  static fromZero(past: RunAgain, shownUs: InstantUs): LateRecorder {
    const missing = shownUs > LEAD_US ? samplesUntil(shownUs) : 0;
    return new LateRecorder(past, newHistory(missing), { missing, countsFromUs: Math.max(0, shownUs - LEAD_US) });
  }

  /** For a run that goes another way from `atUs` on, and is fed from there. */
  fork(past: RunAgain, atUs: InstantUs): LateRecorder {
    const isKept = samplesUntil(atUs) >= this.recorder.history.first;
    const missing = isKept ? this.missing : samplesUntil(atUs);
    const history = isKept ? historyUntil(this.recorder.history, atUs) : newHistory(missing);
    const fork = new LateRecorder(past, history, { missing, countsFromUs: 0 });
    // Rates and averages are of the last seconds.
    Array.from(
      playInto(fork.recorder, past, { fromUs: Math.max(0, samplesUntil(atUs - WINDOW_US) * SAMPLE_US), untilUs: atUs }),
    );
    return fork;
  }

  traced(record: TraceRecord): void {
    if (record.id.atUs >= this.countsFromUs) this.recorder.traced(record);
  }

  sent(world: World, packets: readonly Packet[]): void {
    if (world.nowUs >= this.countsFromUs) this.recorder.sent(world, packets);
  }

  /** To be called every `SAMPLE_US`, on a world that stands at that instant. */
  sample(world: World): void {
    takeSample(this.recorder, world);
  }

  /** The samples that have been taken. Those before them come with `catchUp`, once somebody has asked for these. */
  soFar(): MetricsHistory {
    if (this.missing > 0)
      this.filling ??= playInto(newMetricsRecorder(), this.past, { fromUs: 0, untilUs: this.missing * SAMPLE_US });
    return this.recorder.history;
  }

  /** Every sample that is kept. The first call may take as long as it took to open the run. */
  whole(): MetricsHistory {
    const history = this.soFar();
    while (!this.hasCaughtUp()) this.catchUp();
    return history;
  }

  /** Counts on in the past. True when that has just become part of the history. */
  catchUp(): boolean {
    const counted = this.filling?.next();
    if (counted?.done !== true) return false;
    // Where samples have been let go since, those before them would have been too.
    if (this.recorder.history.first === this.missing) prependHistory(this.recorder.history, counted.value);
    [this.missing, this.filling] = [0, null];
    return true;
  }

  /** Packs some of the older samples. */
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

/** One that the recorder's history begins after, or has already, only moves the window. */
function takeSample(recorder: MetricsRecorder, world: World): void {
  if (samplesUntil(world.nowUs) > sampleCount(recorder.history)) recorder.sample(world);
  else recorder.pass(world.nowUs);
}

/** About as much as a frame has time for. */
const STEPS_AT_ONCE = 1500;

/** `fromUs` is the instant of a sample. Pauses now and then, and ends with what the recorder has. */
function* playInto(
  recorder: MetricsRecorder,
  past: RunAgain,
  { fromUs, untilUs }: { readonly fromUs: InstantUs; readonly untilUs: InstantUs },
): Generator<void, MetricsHistory> {
  const world = past.worldAt(fromUs);
  const sink = { trace: recorder.traced, packets: (packets: readonly Packet[]): void => recorder.sent(world, packets) };
  let pausedAt = world.stepCount;
  for (let atUs = fromUs + SAMPLE_US; atUs <= untilUs; atUs += SAMPLE_US) {
    past.run(world, atUs, sink);
    takeSample(recorder, world);
    if (world.stepCount - pausedAt < STEPS_AT_ONCE) continue;
    pausedAt = world.stepCount;
    yield;
  }
  past.run(world, untilUs, sink);
  return recorder.history;
}
