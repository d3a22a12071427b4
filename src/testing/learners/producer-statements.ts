import type { ProducerState } from '../../engine/client/producer/producer-state.ts';
import { arrayToList } from '../../engine/kernel/persistent-array.ts';
import { mapGet, mapValues } from '../../engine/kernel/persistent-map.ts';
import { BATCH_OVERHEAD_BYTES } from '../../engine/protocol/record-batch.ts';
import { recordSizeUpperBound } from '../../engine/protocol/record-size.ts';
import type { TraceEvent } from '../../projection/view.ts';
import type { Oracle } from './oracle.ts';
import type { Statement } from './statements.ts';

export interface ShownProducer {
  readonly oracle: Oracle;
  readonly host: string;
  readonly state: ProducerState | null;
}

function eventsOf<Type extends TraceEvent['type']>(
  { trace }: Oracle,
  host: string,
  type: Type,
): readonly Extract<TraceEvent, { type: Type }>[] {
  return trace.flatMap((record) =>
    record.host === host && record.event.type === type ? [record.event as Extract<TraceEvent, { type: Type }>] : [],
  );
}

function keyOf({ topic, partition }: { readonly topic: string; readonly partition: number }): string {
  return `${topic}-${partition}`;
}

/** Returns the values of the records that the user has sent. */
function sentValues({ world }: Oracle): readonly (string | null)[] {
  return world.commands.flatMap(({ command }) => (command.type === 'produce' ? [command.value] : []));
}

/** The sentences of the narrator on Producer. */
export const PRODUCER_STATEMENTS: readonly Statement<ShownProducer>[] = [
  [
    /Your record waits in a batch for (\S+)\./g,
    ({ oracle, state }, key = '') =>
      state !== null &&
      (mapGet(state.queues, key) ?? []).some(({ records }) =>
        arrayToList(records).some(({ value }) => value === sentValues(oracle).at(-1)),
      ),
  ],
  [
    /Your record was sent to broker (\d+) in a batch of (\d+)\./g,
    ({ oracle, state }, id, count) =>
      state !== null &&
      mapValues(state.requests).some(
        ({ nodeId, batches }) =>
          nodeId === Number(id) &&
          batches.some(
            ({ records }) =>
              records.length === Number(count) &&
              arrayToList(records).some(({ value }) => value === sentValues(oracle).at(-1)),
          ),
      ),
  ],
  [
    /The producer sends a batch for (\S+) again\./g,
    ({ oracle, host }, key) => eventsOf(oracle, host, 'ProduceRetried').some((event) => keyOf(event) === key),
  ],
  [
    /recognized the retry, and did not store it again\. ?Its log already had sequence (\d+)/g,
    ({ oracle, host, state }, sequence) =>
      eventsOf(oracle, host, 'ProduceRetried').length > 0 &&
      oracle.trace.some(
        ({ event }) =>
          event.type === 'RecordsAppended' &&
          event.producer?.baseSequence === Number(sequence) &&
          event.producer.producerId === state?.transactionManager?.producerId,
      ),
  ],
  [
    /Broker (\d+) stored the retry, so (\S+) has those records twice\./g,
    ({ oracle, host }, id, key) => {
      const retried = new Set(eventsOf(oracle, host, 'ProduceRetried').map(({ sentCrc }) => sentCrc));
      return eventsOf(oracle, `b${id}`, 'RecordsAppended').some(
        (event) => keyOf(event) === key && retried.has(event.sentCrc),
      );
    },
  ],
  [
    /The producer gave up on (\d+) records? for (\S+)\./g,
    ({ oracle, host }, count, key) =>
      eventsOf(oracle, host, 'RecordsFailed').reduce(
        (sum, event) => sum + (keyOf(event) === key ? event.recordCount : 0),
        0,
      ) >= Number(count),
  ],
  [
    /buffer\.memory is full, so send\(\) blocks/g,
    ({ state }) => {
      const record = state?.blocked[0]?.record.record;
      if (state === null || record === undefined) return false;
      // A record that is larger than batch.size gets a buffer of its own size.
      const wantedBytes = Math.max(state.settings.batchSizeBytes, BATCH_OVERHEAD_BYTES + recordSizeUpperBound(record));
      return state.usedBytes + wantedBytes > state.settings.bufferBytes;
    },
  ],
  [
    /because broker (\d+) has not answered (?:a request|(\d+) requests)/g,
    ({ state }, id, count = '1') =>
      state !== null &&
      mapValues(state.requests).filter(({ nodeId }) => nodeId === Number(id)).length === Number(count),
  ],
  [/With linger\.ms=0, a batch is ready at once/g, ({ state }) => state?.settings.lingerMs === 0],
  [
    /is closing, to restart with the new configs/g,
    ({ state }) => typeof state?.successor === 'object' && state.successor !== null,
  ],
  [
    /restarted with the new configs\. ?(?:It had no buffered records|Before it closed, it finished sending (\d+))/g,
    ({ oracle: { trace, world }, host }, count = '0') => {
      const own = trace.filter((record) => record.host === host);
      const [previousUs = 0, endUs = 0] = [
        0,
        ...own.flatMap(({ id, event }) => (event.type === 'ProducerReplaced' ? [id.atUs] : [])),
      ].slice(-2);
      const deliveredSince = (fromUs: number): number =>
        own.flatMap(({ id, event }) =>
          event.type === 'RecordsAcknowledged' && id.atUs >= fromUs && id.atUs <= endUs ? event.values : [],
        ).length;
      // Any change since the restart before may be the one that began this restart.
      return world.commands.some(
        ({ atUs, command }) =>
          command.type === 'alterProducer' &&
          atUs >= previousUs &&
          atUs <= endUs &&
          deliveredSince(atUs) === Number(count),
      );
    },
  ],
];
