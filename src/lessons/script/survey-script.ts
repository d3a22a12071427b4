import type { InstantUs } from '../../engine/kernel/units.ts';
import type { ScriptStep } from '../format/lesson.ts';
import type { ScriptPlayer } from './play-script.ts';
import { awaitedEventsOf, firstAfterEachStep, type RunEvent } from './run-events.ts';
import { timeOf } from './step-outcome.ts';

/** What a script leads to. */
export interface Survey {
  readonly events: readonly RunEvent[];
  /** Kafka's errors, with the time of the action that each answers. */
  readonly errors: readonly { readonly atUs: InstantUs; readonly message: string }[];
}

/** This is longer than a consumer's default session timeout. */
const AFTERWARDS_US = 60_000_000;

/** Plays a script and the minute after it. */
export function surveyScript(player: ScriptPlayer, steps: readonly ScriptStep[]): Survey {
  const stepsUs = player.play(steps).map(timeOf);
  const run = player.atEnd();
  run.runTo(run.nowUs + AFTERWARDS_US);
  const { commands } = run.shown.world();
  const messages = new Set(
    commands.flatMap(({ command }) => (command.type === 'produce' ? (command.value ?? []) : [])),
  );
  const records = run.shown.recorded.recordsBetween(run.openedUs, run.nowUs);
  const events = records.flatMap((record) =>
    awaitedEventsOf(record, messages).map((at) => ({ at, atUs: record.id.atUs })),
  );
  return {
    events: firstAfterEachStep(events, stepsUs),
    errors: records.flatMap(({ event }) =>
      event.type === 'CommandRefused' ? [{ atUs: commands[event.commandId]?.atUs ?? 0, message: event.message }] : [],
    ),
  };
}
