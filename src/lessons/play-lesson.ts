import type { InstantUs } from '../engine/kernel/units.ts';
import type { Packet, TraceRecord } from '../engine/machine/contract.ts';
import type { Command } from '../engine/world/command.ts';
import type { TimedCommand } from '../engine/world/scenario.ts';
import { issueCommand, newWorld } from '../engine/world/world.ts';
import { codecs } from '../runtime/compression/loaded-codecs.ts';
import { BranchHistory } from '../runtime/history/branch-history.ts';
import { SAMPLE_US } from '../projection/metrics/recorder.ts';
import type { View } from '../projection/view.ts';
import { RecordedRun } from '../runtime/history/recorded-run.ts';
import { BranchView } from '../runtime/history/branch-view.ts';
import type { Lesson } from './format/lesson.ts';
import { openedUsOf, scenarioOf } from './lesson-run.ts';
import { RunEvaluator } from '../runtime/expressions/run-evaluator.ts';
import type { Value } from '../runtime/expressions/value.ts';

/** Runs a lesson's cluster in this thread, recording and evaluating it as the page does. */
export class LessonPlayer {
  readonly rejections: { readonly command: Command; readonly reason: string }[] = [];
  private readonly shown: BranchView;
  private readonly reader: RunEvaluator;
  /** The lesson's scripted commands that have not run yet. */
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

  /** Returns a player at the lesson's opening time. */
  static open(lesson: Lesson, seed: number): LessonPlayer {
    const line = new BranchHistory(newWorld(scenarioOf(lesson), seed, { codecs }));
    const commands = lesson.run.commands.toSorted((a, b) => a.atMs - b.atMs);
    const player = new LessonPlayer(line, new RecordedRun(line, null), openedUsOf(lesson), commands);
    player.runTo(openedUsOf(lesson));
    return player;
  }

  /** Returns an independent copy that continues from the current time. */
  fork(): LessonPlayer {
    const { line, recorded } = this.shown;
    const other = line.fork(line.world.nowUs);
    return new LessonPlayer(other, new RecordedRun(other, recorded), this.reader.openedUs, this.pending);
  }

  get nowUs(): InstantUs {
    return this.shown.line.world.nowUs;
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
    while (world.nowUs < untilUs) {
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
