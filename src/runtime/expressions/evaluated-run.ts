import type { InstantUs } from '../../engine/kernel/units.ts';
import { newLoadHistory } from '../../projection/load/load-history.ts';
import type { Packet, TraceRecord } from '../../engine/machine/contract.ts';
import type { Command } from '../../engine/world/command.ts';
import type { Scenario, TimedCommand } from '../../engine/world/scenario.ts';
import { issueCommand } from '../../engine/world/world.ts';
import { newWorld } from '../../engine/world/new-world.ts';
import { codecs } from '../compression/loaded-codecs.ts';
import { BranchHistory } from '../history/branch-history.ts';
import { SAMPLE_US } from '../../projection/metrics/recorder.ts';
import type { View } from '../../projection/view.ts';
import { RecordedRun } from '../history/recorded-run.ts';
import { BranchView } from '../history/branch-view.ts';
import { RunEvaluator } from './run-evaluator.ts';
import type { Value } from './value.ts';

/** Runs a scenario in this thread, recording and evaluating it as the page does. */
export class EvaluatedRun {
  readonly rejections: { readonly command: Command; readonly reason: string }[] = [];
  readonly shown: BranchView;
  private readonly reader: RunEvaluator;
  /** The scripted commands that have not run yet. */
  private readonly pending: TimedCommand[];

  private constructor(
    line: BranchHistory,
    recorded: RecordedRun,
    openedUs: InstantUs,
    pending: readonly TimedCommand[],
  ) {
    this.shown = new BranchView(line, recorded);
    this.reader = new RunEvaluator(this.shown, openedUs);
    this.pending = pending.slice();
  }

  /** Plays a scenario up to `openedUs`, the time from which expressions count events. */
  static start(scenario: Scenario, seed: number, openedUs: InstantUs = 0): EvaluatedRun {
    const line = new BranchHistory(newWorld(scenario, seed, { codecs }));
    const commands = scenario.commands.toSorted((a, b) => a.atMs - b.atMs);
    const run = new EvaluatedRun(line, new RecordedRun(line, null, { newLoadHistory }), openedUs, commands);
    run.runTo(openedUs);
    return run;
  }

  /** Returns an independent copy that continues from now, or from before the commands of an earlier time. */
  fork(atUs?: InstantUs): EvaluatedRun {
    const { line, recorded } = this.shown;
    const other = line.fork(atUs);
    const copy = new RecordedRun(other, recorded);
    // The page does this between frames. Until then, a fork reports its parent's losses.
    while (!copy.hasCaughtUp()) copy.catchUp();
    return new EvaluatedRun(other, copy, this.reader.openedUs, this.pending);
  }

  get nowUs(): InstantUs {
    return this.shown.line.world.nowUs;
  }

  get openedUs(): InstantUs {
    return this.reader.openedUs;
  }

  get hosts(): readonly string[] {
    return this.shown.line.world.topology.hosts;
  }

  view(): View {
    return this.shown.project();
  }

  read(expressions: readonly string[]): Readonly<Record<string, Value>> {
    return this.reader.read(expressions);
  }

  give(command: Command): void {
    const outcome = issueCommand(this.shown.line.world, command);
    if (!outcome.ok) this.rejections.push({ command, reason: outcome.reason });
  }

  runTo(untilUs: InstantUs): void {
    const { line, recorded } = this.shown;
    const { world } = line;
    const sink = {
      trace: (record: TraceRecord): void => recorded.traced(record, world),
      packets: (packets: readonly Packet[]): void => recorded.sent(world, packets),
    };
    const isCommandDue = (): boolean => Math.round((this.pending[0]?.atMs ?? Infinity) * 1000) <= untilUs;
    while (world.nowUs < untilUs || isCommandDue()) {
      const [next] = this.pending;
      const nextUs = next === undefined ? Infinity : Math.round(next.atMs * 1000);
      const sampleUs = (Math.floor(world.nowUs / SAMPLE_US) + 1) * SAMPLE_US;
      line.run(Math.min(untilUs, nextUs, sampleUs), sink);
      if (world.nowUs === sampleUs) recorded.sample(world);
      if (next === undefined || world.nowUs !== nextUs) continue;
      this.pending.shift();
      this.give(next.command);
    }
  }
}
