import { nextUpdateUs } from '../../engine/client/shared/metadata.ts';
import type { FileTree } from '../../engine/kernel/files.ts';
import { mapValues } from '../../engine/kernel/persistent-map.ts';
import type { LogState } from '../../engine/log/log-state.ts';
import { consumerInProcess, producerInProcess } from '../../engine/machine/process-kinds.ts';
import { programOf, type Runner } from '../../engine/machine/runner.ts';
import { clusterImage } from '../../engine/world/cluster-image.ts';
import type { IssuedCommand, World } from '../../engine/world/world-state.ts';
import type { ClientsHistory } from '../clients/clients-history.ts';
import { memoize } from '../memoize.ts';
import { readLaneLog } from './lane-log.ts';
import type { LaneLog, LanesView, LaneWatch, ReadRecord, SampleRecords, StaleMetadata } from './lanes-view.ts';
import { shortened, type MessageIdentity } from './log-records.ts';
import { brokerRunner, logParts, logSource } from './replica-log.ts';
import { sessionsOf, transactionsOf } from './coordinator-state.ts';
import { recordWorkOf } from './record-work.ts';
import { retriedCopyCounts, withCopies } from './lane-copies.ts';
import type { RecordHistory } from '../records/record-history.ts';
import { duplicatesBefore } from '../records/retries.ts';

const READ_COUNT = 8;

export function projectLanes(
  world: World,
  { clients: history, records }: { readonly clients: ClientsHistory; readonly records: RecordHistory },
  watches: readonly LaneWatch[],
  mine: MessageIdentity | null,
): LanesView {
  const duplicates = duplicatesBefore(records, world.nowUs);
  const logs = watches.flatMap((watch) => {
    const runner = brokerRunner(world, watch.brokerId);
    if (runner === undefined) return [];
    const source = logSource(runner, watch.key);
    return withCopies(
      world,
      history,
      duplicates,
      laneLog(watch, world, runner, source, mine?.value ?? null, mine?.timestampMs ?? Infinity),
    );
  });
  const reads = readsOf(history, logs);
  const issued = world.commands.filter(({ atUs }) => atUs <= world.nowUs);
  return {
    logs,
    sessions: sessionsOf(world),
    transactions: transactionsOf(world),
    work: world.runners.flatMap((runner) => recordWorkOf(runner, history, reads) ?? []),
    copyCounts: retriedCopyCounts(duplicates),
    grownUs: Object.fromEntries(
      issued.flatMap(({ command, atUs }) => (command.type === 'createPartitions' ? [[command.topic, atUs]] : [])),
    ),
    staleMetadata: staleMetadataOf(world),
    samples: world.runners.flatMap((runner) => samplesOf(runner, issued)),
    reads,
  };
}

const laneLog = memoize(
  (
    watch: LaneWatch,
    { codecs }: World,
    runner: Runner,
    source: LogState | FileTree,
    value: string | null,
    timestampMs: number,
  ) => readLaneLog(logParts(runner, source, watch.key), watch, { codecs, mine: { value, timestampMs } }),
);

function staleMetadataOf(world: World): readonly StaleMetadata[] {
  const { topics } = clusterImage(world);
  return world.runners.flatMap(({ environment, state: { process } }) => {
    const metadata = (consumerInProcess(process.state) ?? producerInProcess(process.state))?.metadata;
    if (metadata === undefined) return [];
    const secondsLeft = metadata.inFlight ? 0 : Math.max(0, Math.ceil((nextUpdateUs(metadata) - world.nowUs) / 1e6));
    return mapValues(metadata.topics)
      .map(({ name, partitions }) => ({
        host: environment.spec.host,
        topic: name,
        partitionCount: partitions.length,
        secondsLeft,
      }))
      .filter((known) =>
        topics.some(({ topic, partitionCount }) => topic === known.topic && partitionCount > known.partitionCount),
      );
  });
}

function samplesOf(runner: Runner, issued: readonly IssuedCommand[]): readonly SampleRecords[] {
  const { host, process: first } = runner.environment.spec;
  const program = programOf(runner);
  if (program.kind !== 'producer' || first.kind !== 'producer') return [];
  const altered = issued.map(({ command }) =>
    command.type === 'alterProducer' && command.client === host ? (command.workload?.recordsPerSecond ?? 0) : 0,
  );
  const recordsPerSecond = altered.findLast((rate) => rate > 0) ?? first.config.workload.recordsPerSecond;
  const { workload } = program.config;
  return [
    {
      host,
      recordsPerSecond,
      isPaused: workload.recordsPerSecond === 0,
      keys: [...new Set([...(first.config.workload.keys ?? []), ...(workload.keys ?? [])])],
    },
  ];
}

function readsOf({ steps }: ClientsHistory, logs: readonly LaneLog[]): LanesView['reads'] {
  const reads = new Map<string, readonly ReadRecord[]>();
  for (const { event } of steps.items.toReversed()) {
    if (event.type !== 'RecordsConsumed') continue;
    const later = reads.get(event.client) ?? [];
    if (later.length >= READ_COUNT) continue;
    const key = `${event.topic}-${event.partition}`;
    const log = logs.find((row) => row.key === key);
    const delivered = (log?.records ?? []).filter(
      ({ offset, control, transaction }) =>
        event.baseOffset <= offset &&
        offset < event.nextOffset &&
        control === null &&
        (event.isolation === 'read_uncommitted' || transaction?.state !== 'aborted'),
    );
    const values = event.values.slice(later.length - READ_COUNT).map(shortened);
    const records = values.map((value, i) => {
      const found = delivered.at(i - values.length);
      const record = found !== undefined && (found.value ?? '') === value ? found : null;
      const hasGaps = event.values.length < event.nextOffset - event.baseOffset;
      const offset = record?.offset ?? (hasGaps ? null : event.nextOffset + i - values.length);
      const identity = offset === null ? null : `${key} ${record?.copyOf ?? offset} ${value}`;
      return { key, offset, value, record, identity };
    });
    reads.set(event.client, [...records, ...later]);
  }
  return [...reads].map(([host, records]) => ({ host, records })).sort((a, b) => (a.host < b.host ? -1 : 1));
}
