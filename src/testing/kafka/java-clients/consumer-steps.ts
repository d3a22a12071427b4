import type { TimedCommand } from '../../../engine/world/scenario.ts';
import { eventsOf, type ClientEvent } from './row.ts';

/** Adds the producer `p`, which sends only the records of `write` steps. */
export function writer(configs: Readonly<Record<string, string>> = {}): TimedCommand {
  const config = { configs, topic: 't', recordsPerSecond: 0, keyCount: 0, valueBytes: 0 };
  return { atMs: 0, command: { type: 'addProducer', name: 'p', config } };
}

/** Writes values to a partition of the topic `t`. */
export function write(atMs: number, values: readonly string[], partition = 0): TimedCommand[] {
  return values.map((value) => ({
    atMs,
    command: { type: 'produce', client: 'p', topic: 't', partition, key: null, value },
  }));
}

export function stop(atMs: number, machine: string): TimedCommand {
  return { atMs, command: { type: 'stopProcess', machine } };
}

/** Returns the distinct exceptions of one type of event. The simulated application is restarted after it fails. */
export function errorsOf(events: readonly ClientEvent[], type: 'ConsumerFailed' | 'CommitFailed'): string[] {
  return [...new Set(eventsOf(events, type).map(({ error }) => error))];
}
