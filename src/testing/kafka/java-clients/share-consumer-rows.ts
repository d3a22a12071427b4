import type { ShareConsumerSpec } from '../../../engine/client/share-consumer/share-consumer-state.ts';
import type { TimedCommand } from '../../../engine/world/scenario.ts';
import { errorsOf, stop, write, writer } from './consumer-steps.ts';
import { eventsOf, type ClientEvent, type Row } from './row.ts';

const TOPICS: Row['topics'] = [{ topic: 't', partitionCount: 1 }];
const EXPLICIT = { 'share.acknowledgement.mode': 'explicit' };
const ONE_AT_A_TIME = { 'share.acquire.mode': 'record_limit', 'max.poll.records': '1' };

function member(atMs: number, name: string, spec: Partial<ShareConsumerSpec>): TimedCommand {
  return {
    atMs,
    command: { type: 'addShareConsumer', name, config: { topic: 't', group: 'g', configs: {}, ...spec } },
  };
}

/** Writes the values in one batch, and then starts the member `c1`. Its locks last 15 seconds. */
function scriptOf(values: readonly string[], spec: Partial<ShareConsumerSpec>): TimedCommand[] {
  const set = { 'share.auto.offset.reset': 'earliest', 'share.record.lock.duration.ms': '15000' };
  return [
    writer({ 'linger.ms': '300' }),
    { atMs: 0, command: { type: 'alterConfig', group: 'g', set } },
    ...write(0, values),
    member(3000, 'c1', spec),
  ];
}

function offsetsOf(events: readonly ClientEvent[], client = 'c1'): number[] {
  return eventsOf(events, 'ShareRecordProcessed', client).map(({ offset }) => offset);
}

/** Returns the offsets that were processed in their second delivery. */
function repeatedOffsets(events: readonly ClientEvent[]): number[] {
  return eventsOf(events, 'ShareRecordProcessed').flatMap((event) => (event.deliveryCount === 2 ? [event.offset] : []));
}

export const SHARE_CONSUMER_ROWS: readonly Row[] = [
  {
    name: 'share consumer: a released record is delivered again before later ones, up to the limit',
    topics: TOPICS,
    script: scriptOf(['poison', 'a', 'b'], { configs: ONE_AT_A_TIME, poisonValue: 'poison', processingMs: 200 }),
    untilMs: 25_000,
    outcome: offsetsOf,
    expected: [0, 0, 0, 0, 0, 1, 2],
  },
  {
    name: 'share consumer: a rejected record is not delivered again',
    topics: TOPICS,
    script: scriptOf(['poison', 'a'], { poisonValue: 'poison', onFailure: 'reject' }),
    untilMs: 22_000,
    outcome: offsetsOf,
    expected: [0, 1],
  },
  {
    name: 'share consumer: a poll that outlasts the lock is repeated whole by default',
    topics: TOPICS,
    script: scriptOf(['a', 'b', 'c'], { processingMs: 6000 }),
    untilMs: 60_000,
    outcome: repeatedOffsets,
    expected: [0, 1, 2],
  },
  {
    name: 'share consumer: a poll that outlasts the lock repeats only its late records in explicit mode',
    topics: TOPICS,
    script: scriptOf(['a', 'b', 'c'], { configs: EXPLICIT, processingMs: 6000 }),
    untilMs: 50_000,
    outcome: repeatedOffsets,
    expected: [2],
  },
  {
    name: 'share consumer: a release throws in implicit mode',
    topics: TOPICS,
    script: scriptOf(['poison'], { configs: { 'share.acknowledgement.mode': 'implicit' }, poisonValue: 'poison' }),
    untilMs: 22_000,
    outcome: (events) => errorsOf(events, 'ConsumerFailed'),
    expected: ['IllegalStateException'],
  },
  {
    name: 'share consumer: the next poll() accepts the records, so another member does not get them',
    topics: TOPICS,
    script: [...scriptOf(['a', 'b'], {}), stop(20_000, 'c1'), ...write(23_000, ['c']), member(23_000, 'c2', {})],
    untilMs: 38_000,
    outcome: (events) => [offsetsOf(events), offsetsOf(events, 'c2')],
    expected: [[0, 1], [2]],
  },
  {
    name: 'share consumer: an invalid topic name throws',
    topics: [],
    script: [member(0, 'c1', { topic: 'bad name' })],
    untilMs: 10_000,
    outcome: (events) => errorsOf(events, 'ConsumerFailed'),
    expected: ['InvalidTopicException'],
  },
];
