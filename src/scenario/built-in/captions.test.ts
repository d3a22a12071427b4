import { describe, expect, test } from 'vitest';
import { playScenario } from '../../runtime/in-process/play-scenario.ts';
import { builtInScenarios } from './built-in-scenarios.ts';
import { openingTimeOf } from './opening-time.ts';
import type { TraceRecord } from '../../engine/machine/contract.ts';

/** A caption appears at most this long after the event that it describes. */
const MAX_DELAY_MS = 1500;
/** A caption that does not pause playback stays at least this long. */
const MIN_READING_MS = 4000;

/** The trace event that each caption describes. The first caption introduces the scenario and has none. */
const EVENTS: Readonly<Record<string, readonly object[]>> = {
  'kill-the-leader': [
    { type: 'ProcessKilled' },
    { type: 'LeaderElected', partition: 0, leader: 2, leaderEpoch: 1 },
    { type: 'ProcessStarting' },
    { type: 'IsrChanged', partition: 0, isr: [2, 3, 1] },
    { type: 'LeaderElected', partition: 0, leader: 1 },
  ],
  'acks1-loses-data': [
    { type: 'ProcessKilled' },
    { type: 'LeaderElected', leader: 2 },
    { type: 'RecordsAcknowledged', baseOffset: 4, values: ['b0'] },
    { type: 'LogTruncated', brokerId: 1, to: 4 },
  ],
  'min-isr-refusal': [
    { type: 'IsrChanged', isr: [1, 3] },
    { type: 'IsrChanged', isr: [1] },
    { type: 'RecordsFailed', error: 'NOT_ENOUGH_REPLICAS' },
    { type: 'ProcessStarting' },
    { type: 'RecordsConsumed', values: ['b-one'] },
    { type: 'RecordsAcknowledged', acks: -1 },
  ],
  'rolling-restart': [
    { type: 'LeaderElected', partition: 0, leader: 2 },
    { type: 'ProcessStarting' },
    { type: 'ControlledShutdownStarted', brokerId: 2 },
    { type: 'ControlledShutdownStarted', brokerId: 3 },
    { type: 'IsrChanged', partition: 1, isr: [1, 2, 3] },
    { type: 'LeaderElected', partition: 2, leader: 3 },
  ],
  'add-a-broker': [
    { type: 'BrokerRegistered', brokerId: 4 },
    { type: 'ReassignmentStarted', partition: 0 },
    { type: 'ReassignmentCompleted', partition: 0 },
    { type: 'ReassignmentStarted', partition: 1 },
    { type: 'LeaderElected', partition: 1, leader: 3 },
    { type: 'LeaderElected', partition: 0, leader: 4 },
  ],
  'zookeeper-majority': [
    { type: 'ZooKeeperQuorumLost' },
    { type: 'RecordsConsumed', values: ['while-no-quorum'] },
    { type: 'ProcessKilled' },
    { type: 'ZooKeeperLeaderEstablished' },
    { type: 'LeaderElected', partition: 0, leader: 2 },
  ],
  'zombie-controller': [
    { type: 'ProcessPaused' },
    { type: 'ControllerElected', brokerId: 3, controllerEpoch: 2 },
    { type: 'ControlRequestRefused' },
    { type: 'ControllerResigned', brokerId: 1 },
    { type: 'LogTruncated', brokerId: 1 },
  ],
  'before-leader-epochs': [
    { type: 'ProcessKilled' },
    { type: 'ProcessKilled' },
    { type: 'LeaderElected', leader: 2 },
    { type: 'LogTruncated', brokerId: 3 },
  ],
  compaction: [
    { type: 'LogCleaned', brokerId: 1, records: 9, kept: 6 },
    { type: 'LogCleaned', brokerId: 1, tombstones: 1 },
    { type: 'SegmentsDeleted', brokerId: 1, logStartOffset: 16 },
    { type: 'LogCleaned', brokerId: 1, tombstones: 0 },
  ],
  'one-disk-of-two': [
    { type: 'LogDirFailed', brokerId: 1 },
    { type: 'IsrChanged', partition: 3, isr: [3, 2] },
    { type: 'TopicCreated', topic: 'later' },
    { type: 'DiskHealed' },
    { type: 'IsrChanged', topic: 'orders', partition: 2, isr: [2, 3, 1] },
  ],
  'one-consumer-too-many': [
    { type: 'GroupMemberAdded', clientId: 'consumer-4' },
    { type: 'PartitionsAssigned', client: 'consumer-4', partitions: [] },
    { type: 'ProcessKilled' },
    { type: 'PartitionsAssigned', client: 'consumer-4', generation: 3 },
    { type: 'GroupMemberAdded', clientId: 'consumer-1' },
    { type: 'PartitionsAdded' },
    { type: 'PartitionsAssigned', client: 'consumer-4', partitions: ['orders-3'] },
  ],
  rebalance: [
    { type: 'ProcessStarting' },
    { type: 'PartitionsRevoked', client: 'eager-2' },
    { type: 'PartitionsAssigned', client: 'eager-3' },
    { type: 'PartitionsRevoked', client: 'coop-2', partitions: ['orders-3'] },
    { type: 'PartitionsAssigned', client: 'coop-3', partitions: ['orders-3'] },
  ],
  batching: [
    { type: 'ProducerReplaced' },
    { type: 'RecordsAcknowledged', recordCount: 5 },
    { type: 'ProducerReplaced' },
    { type: 'ProducerReplaced' },
  ],
  'compression-race': [
    { type: 'SegmentRolled', topic: 'lines-none', baseOffset: 151 },
    { type: 'SegmentRolled', topic: 'lines-lz4', baseOffset: 451 },
    { type: 'SegmentRolled', topic: 'lines-zstd', baseOffset: 725 },
  ],
  'duplicates-and-idempotence': [
    { type: 'RecordsAppended', topic: 'careless', role: 'leader', baseOffset: 1 },
    { type: 'RecordsAcknowledged', client: 'careless', baseOffset: 2, values: ['paid'] },
    { type: 'RequestRefused', topic: 'careless', error: 'NOT_ENOUGH_REPLICAS' },
    { type: 'RecordsAppended', topic: 'careless', role: 'leader', baseOffset: 4 },
    { type: 'RecordsAcknowledged', client: 'careful', values: ['cancelled'] },
  ],
  transactions: [
    { type: 'RecordsConsumed', client: 'uncommitted', values: ['transfer-1'] },
    { type: 'RecordsConsumed', client: 'committed', values: ['transfer-1'] },
    { type: 'TransactionAborted' },
    { type: 'TransactionBegun' },
    { type: 'TransactionStateChanged', producerEpoch: 1, state: 'PrepareAbort' },
    { type: 'ProducerFailed', error: 'PRODUCER_FENCED' },
  ],
};

const SCENARIOS = builtInScenarios.filter(({ name }) => name !== 'first-look' && name !== 'default-cluster');

describe.each(SCENARIOS)('the captions of $name', (scenario) => {
  const { name, captions = [] } = scenario;

  test('each appear just after the event that they describe', () => {
    const trace: TraceRecord[] = [];
    playScenario({ ...scenario, claims: [] }, { onTrace: (record) => trace.push(record) });
    expect(EVENTS[name]).toHaveLength(captions.length - 1);
    for (const [i, { atMs, text }] of captions.slice(1).entries()) {
      const recent = trace.filter(({ id }) => id.atUs < atMs * 1000 && id.atUs >= (atMs - MAX_DELAY_MS) * 1000);
      expect
        .soft(
          recent.map(({ event }) => event),
          text.en,
        )
        .toContainEqual(expect.objectContaining(EVENTS[name]?.[i]));
    }
  });

  test('pause once, and otherwise stay long enough to be read', () => {
    expect(captions.filter(({ pauses }) => pauses === true)).toHaveLength(1);
    const hurried = captions.filter(
      ({ atMs, pauses }, i) =>
        pauses !== true &&
        (captions[i + 1]?.atMs ?? Infinity) - Math.max(atMs, openingTimeOf(scenario) / 1000) < MIN_READING_MS,
    );
    expect(hurried).toEqual([]);
  });
});
