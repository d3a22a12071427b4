import type { Scenario } from '../engine/world/scenario.ts';
import type { TraceRecord } from '../engine/machine/contract.ts';
import { importanceOf, narrate } from '../projection/narration/narrate.ts';
import { plainText } from '../projection/narration/sentence.ts';
import { newEventDeduplicator } from '../projection/narration/event-deduplicator.ts';
import { formatTime, printable, type Io } from '../kafka-tools/output.ts';
import type { World } from '../engine/world/world-state.ts';
import { serversOf } from '../engine/world/cluster-image.ts';
import type { Language } from '../engine/kernel/language.ts';

export interface NarratorOptions {
  readonly language: Language;
  /** Also prints every raw event as one line of JSON after its time and machine. */
  readonly trace: boolean;
  /** The scenario whose manually produced records are tracked by value, or null to track none. */
  readonly scenario: Scenario | null;
}

/**
 * Creates a trace listener that narrates notable events and the outcome of the scenario's manually produced records.
 */
export function newNarrator(options: NarratorOptions, io: Io): (record: TraceRecord, world: World) => void {
  const dedupe = newEventDeduplicator();
  const manualValues = new Set(
    (options.scenario?.commands ?? []).flatMap(({ command }) =>
      command.type === 'produce' && command.value !== null ? [command.value] : [],
    ),
  );
  return ({ id, host, event }, world) => {
    if (options.trace) io.out(`${formatTime(id.atUs)}  ${host} ${printable(JSON.stringify(event))}`);
    const values =
      event.type === 'RecordsAcknowledged' || event.type === 'RecordsConsumed' || event.type === 'RecordsFailed'
        ? event.values.filter((value) => manualValues.has(value))
        : [];
    if ((importanceOf(event) === 'quiet' && values.length === 0) || !dedupe.isFirstReport(event)) return;
    const sentence = plainText(narrate(serversOf(world), options.language, { event, host }));
    io.out(
      `${formatTime(id.atUs)}  ${printable(values.length === 0 ? sentence : `${sentence} (${values.join(', ')})`)}`,
    );
  };
}
