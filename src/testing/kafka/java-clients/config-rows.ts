import type { Command } from '../../../engine/world/command.ts';
import { eventsOf, type Row } from './row.ts';

type Configs = Readonly<Record<string, string>>;

/** A client's configs, and the exception of its constructor or null if it starts. */
type Start = readonly [Configs, string | null];

const PRODUCER_STARTS: readonly Start[] = [
  [{}, null],
  [
    { 'delivery.timeout.ms': '5000' },
    'ConfigException: delivery.timeout.ms should be equal to or larger than linger.ms + request.timeout.ms',
  ],
];

function startRows(kind: string, starts: readonly Start[], addition: (configs: Configs) => Command): readonly Row[] {
  return starts.map(([configs, expected]) => ({
    name: `config: ${kind} with ${JSON.stringify(configs)} ${expected === null ? 'starts' : 'fails to start'}`,
    topics: [],
    script: [{ atMs: 0, command: addition(configs) }],
    untilMs: 1,
    outcome: (events) =>
      eventsOf(events, 'ClientStartFailed').map(({ error, message }) => `${error}: ${message}`)[0] ?? null,
    expected,
  }));
}

/** The rows that check which configs the clients' constructors accept. */
export const CONFIG_ROWS: readonly Row[] = [
  ...startRows('a producer', PRODUCER_STARTS, (configs) => ({
    type: 'addProducer',
    name: 'client',
    config: { configs, topic: 't', recordsPerSecond: 0, keyCount: 0, valueBytes: 0 },
  })),
];
