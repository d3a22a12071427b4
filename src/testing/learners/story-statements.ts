import { mapGet } from '../../engine/kernel/persistent-map.ts';
import { producerInProcess } from '../../engine/machine/process-kinds.ts';
import { consumerOn, hasServerFault, maxDuplicateCount, storedRecords } from './application-oracle.ts';
import type { Oracle } from './oracle.ts';
import { numbersIn, type Statement } from './statements.ts';

/** The learner's last message, where a leader appended it. */
interface OwnRecord {
  readonly key: string;
  readonly offset: number;
}

/** Returns the places at which working leaders store a learner's message that was appended since the last one was sent. */
function ownRecords(oracle: Oracle): readonly OwnRecord[] {
  const sentUs = oracle.world.commands.findLast(({ command }) => command.type === 'produce')?.atUs ?? Infinity;
  return oracle.userPartitions().flatMap(({ key }) => {
    const appends = oracle.trace.flatMap(({ id, event }) =>
      event.type === 'RecordsAppended' && id.atUs >= sentUs && `${event.topic}-${event.partition}` === key ? event : [],
    );
    return [...(storedRecords(oracle, key) ?? [])].flatMap(([offset, { value }]) =>
      ['hello', 'poison'].includes(value) &&
      appends.some((one) => one.baseOffset <= offset && offset < one.logEndOffset)
        ? { key, offset }
        : [],
    );
  });
}

/** Retention or compaction may have removed the record since, which leaves nothing to compare. */
function holdsForOwnRecord(oracle: Oracle, holds: (record: OwnRecord) => boolean): boolean {
  const records = ownRecords(oracle);
  const isCleaned = oracle.trace.some(({ event }) => event.type === 'SegmentsDeleted' || event.type === 'LogCleaned');
  return records.some(holds) || (records.length === 0 && isCleaned);
}

function isCommitted(oracle: Oracle, { key, offset }: OwnRecord): boolean {
  return offset < oracle.logs(key).highWatermark;
}

function requestedIsrChanges({ trace }: Oracle, change: 'shrink' | 'expand'): readonly number[] {
  return trace.flatMap(({ event }) =>
    event.type === 'IsrChangeRequested' && event.change === change ? event.replicas : [],
  );
}

/** The narrator's statements about the steps of a story. */
export const STORY_STATEMENTS: readonly Statement[] = [
  [
    /has your record, not yet committed/g,
    ({ oracle }) => ownRecords(oracle).some((record) => !isCommitted(oracle, record)),
  ],
  [/Your record is committed/g, ({ oracle }) => holdsForOwnRecord(oracle, (record) => isCommitted(oracle, record))],
  [
    /Your record goes to partition (\d+), offset (\d+)/g,
    ({ oracle }, n, offset) => holdsForOwnRecord(oracle, (one) => one.key.endsWith(`-${n}`) && one.offset === +offset),
  ],
  [/has fetched your record/g, ({ oracle }) => holdsForOwnRecord(oracle, (record) => isCommitted(oracle, record))],
  [
    /(\S+) finds the new leader, broker (\d+)/g,
    ({ oracle, partition }, host, id) => {
      const producer = producerInProcess(oracle.runner(host).state.process.state);
      const cached = producer === null ? undefined : mapGet(producer.metadata.topics, partition.topic);
      return partition.leader === +id && cached?.partitions[partition.partition]?.leader === +id;
    },
  ],
  [
    /Broker (\d+) is back, and has truncated (\d+) record/g,
    ({ oracle }, id, count) =>
      oracle.trace.some(
        ({ event }) => event.type === 'LogTruncated' && event.brokerId === +id && event.from - event.to === +count,
      ),
  ],
  [
    /Broker (\d+) has caught up, so the leader asks/g,
    ({ oracle }, id) => requestedIsrChanges(oracle, 'expand').includes(+id),
  ],
  [
    /asks to remove brokers? ((?:\d|, | and )+)/g,
    ({ oracle }, ids) => numbersIn(ids).every((id) => requestedIsrChanges(oracle, 'shrink').includes(id)),
  ],
  [
    /The leader, broker (\d+), is isolated/g,
    ({ oracle, key }, id) =>
      oracle.workingLeader(key) === +id && oracle.stalledFollowers(key).every((other) => oracle.isCut(+id, other)),
  ],
  [/(\w+-\d+) (?:is joining group|restarts with)/g, ({ oracle }, host) => !oracle.isDown(host)],
  [/^(\w+-\d+) has stopped\./g, ({ oracle }, host) => oracle.isDown(host)],
  [
    /(\w+-\d+) needs (\d+) s for each record/g,
    ({ oracle }, host) => !oracle.isDown(host) && (consumerOn(oracle, host)?.partitions.size ?? 0) > 0,
  ],
  [
    /told (\w+-\d+) to read from a follower, broker (\d+)/g,
    ({ oracle }, host, id) =>
      oracle.trace.some(
        ({ event }) => event.type === 'ReadReplicaChanged' && event.client === host && event.replica === +id,
      ),
  ],
  [
    /(?:Its transaction|The transaction of \S+) was aborted/g,
    ({ oracle }) => oracle.trace.some(({ event }) => 'state' in event && event.state === 'PrepareAbort'),
  ],
  [
    /retried, and (\d+) records were stored twice/g,
    ({ oracle }, count) => hasServerFault(oracle) || +count <= maxDuplicateCount(oracle, 'orders'),
  ],
];
