import type { Codecs } from '../../engine/kernel/codecs.ts';
import type { TraceRecord } from '../../engine/machine/contract.ts';
import { issueCommand, runUntil } from '../../engine/world/world.ts';
import { newWorld } from '../../engine/world/new-world.ts';
import type { SharedRun } from '../../scenario/links/shared-run.ts';
import { commandsOfRun } from '../../scenario/links/exported-scenario.ts';

/** Formats a trace record as one line of JSON with its time, host, step and event. */
export function traceLine({ id, host, event }: TraceRecord): string {
  return JSON.stringify({ atUs: id.atUs, host, step: id.step, event });
}

export interface TraceSink {
  line(text: string): void;
  /** Called once per virtual second. */
  progress(atUs: number): void;
}

const SLICE_US = 1_000_000;

/** Replays a run up to its saved time and emits every trace event. The live run does not record this output. */
export function traceRun(run: SharedRun, codecs: Codecs, sink: TraceSink): void {
  const world = newWorld(run.scenario, run.seed, { codecs });
  const events = { trace: (record: TraceRecord): void => sink.line(traceLine(record)) };
  const playTo = (untilUs: number): void => {
    while (world.nowUs < untilUs) {
      runUntil(world, Math.min(untilUs, world.nowUs + SLICE_US), events);
      sink.progress(world.nowUs);
    }
  };
  for (const { atUs, command } of commandsOfRun(run)) {
    if (atUs > run.momentUs) break;
    playTo(atUs);
    issueCommand(world, command);
  }
  playTo(run.momentUs);
}
