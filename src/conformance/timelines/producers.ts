import type { PendingCall, Outcome } from './recorded-cluster.ts';
import type { Replay } from './replay.ts';
import { type TimelineLine, type Timeline, stringField, numberField } from './timeline.ts';
import { BadInput } from '../checker.ts';
import { TOLERANCE_MS } from './timing.ts';
import { exceptionName } from '../../engine/client/admin/exceptions.ts';
import type { ErrorName } from '../../engine/protocol/errors.ts';
import { reportOutput } from '../../engine/client/command-result.ts';

const CONFIG_NAMES: Readonly<Record<string, string>> = {
  acks: 'acks',
  idempotence: 'enable.idempotence',
  deliveryTimeoutMs: 'delivery.timeout.ms',
  requestTimeoutMs: 'request.timeout.ms',
  maxBlockMs: 'max.block.ms',
  lingerMs: 'linger.ms',
  retries: 'retries',
};

/** Returns whether the line is the result of sending a record. */
export function isProduce({ event, fields }: TimelineLine): boolean {
  return event === 'acked' || (event === 'refused' && 'value' in fields);
}

/** Returns the `producer` line that describes the sender of a record. */
export function producerOf(line: TimelineLine, timeline: Timeline): TimelineLine {
  const name = line.fields['producer'] === undefined ? 'p' : stringField(line, 'producer');
  const found = timeline.findLast(
    (one) => one.event === 'producer' && one.fields['name'] === name && one.line < line.line,
  );
  if (found === undefined) throw new BadInput(`line ${line.line}: no earlier line describes the producer ${name}`);
  return found;
}

/** Translates a `producer` line to Kafka's configs. A setting may also have its Kafka name. */
export function producerConfigs(producer: TimelineLine): Readonly<Record<string, string>> {
  const settings = Object.entries(producer.fields).filter(([field]) => field !== 'name');
  return Object.fromEntries(
    settings.map(([field, value]) => {
      const name = field.includes('.') ? field : CONFIG_NAMES[field];
      if (name === undefined) throw new BadInput(`line ${producer.line}: "${field}" is not a known producer setting`);
      return [name, String(value)];
    }),
  );
}

function hostOf(producer: TimelineLine): string {
  return `producer-${producer.line}`;
}

/** Starts a producer with the recorded settings. */
export function startProducer({ cluster, timeline }: Replay, producer: TimelineLine): void {
  const first = timeline.find((line) => isProduce(line) && producerOf(line, timeline) === producer);
  const topic = first === undefined ? 'unused' : stringField(first, 'topic');
  const config = { configs: producerConfigs(producer), topic, recordsPerSecond: 0, keyCount: 0, valueBytes: 0 };
  cluster.command({ type: 'addProducer', name: hostOf(producer), config });
}

/** Sends a line's record. The text of a successful outcome is the record's offset. */
export function sendRecord({ cluster, timeline }: Replay, line: TimelineLine): PendingCall {
  const client = hostOf(producerOf(line, timeline));
  const value = stringField(line, 'value');
  const partition = numberField(line, 'partition');
  const key = line.fields['key'] === undefined ? null : stringField(line, 'key');
  cluster.runUntil(TOLERANCE_MS, () => cluster.isRunning(client));
  cluster.command({ type: 'produce', client, topic: stringField(line, 'topic'), partition, key, value });
  let outcome: Outcome | undefined;
  cluster.addObserver({
    trace: ({ event, id }) => {
      if (event.type !== 'RecordsAcknowledged' && event.type !== 'RecordsFailed') return;
      if (event.client !== client || event.partition !== partition || !event.values.includes(value)) return;
      const ms = id.atUs / 1000;
      if (event.type === 'RecordsAcknowledged') {
        outcome ??= {
          ms,
          ok: true,
          ...reportOutput(String(event.baseOffset < 0 ? -1 : event.baseOffset + event.values.indexOf(value))),
        };
        return;
      }
      const error = event.error.endsWith('Exception') ? event.error : exceptionName(event.error as ErrorName);
      outcome ??= { ms, ok: false, error, message: event.message };
    },
  });
  return () => outcome;
}
