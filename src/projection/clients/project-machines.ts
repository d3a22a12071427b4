import { mapEntries, mapGet, mapValues } from '../../engine/kernel/persistent-map.ts';
import { NEW_APPLICATION } from '../../engine/client/consumer/state/application-state.ts';
import type { ConsumerSettings } from '../../engine/client/consumer/state/consumer-settings.ts';
import {
  UNKNOWN_OFFSET,
  type ConsumedPartition,
  type ConsumerConfig,
  type ConsumerState,
} from '../../engine/client/consumer/state/consumer-state.ts';
import { coordinatorId } from '../../engine/client/consumer/state/coordinator-lookup.ts';
import type { ProducerState } from '../../engine/client/producer/producer-state.ts';
import type { BrokerId } from '../../engine/kernel/units.ts';
import { programOf, type Runner } from '../../engine/machine/runner.ts';
import { isRemoved } from '../../engine/world/client-machines.ts';
import type {
  ApplicationView,
  CachedLeader,
  CompressionView,
  ConsumerView,
  MemberView,
  PositionView,
  ProducerView,
} from '../machines-view.ts';
import type { ProcessView } from '../view.ts';
import {
  consumerInProcess,
  consumerOfProgram,
  producerInProcess,
  startErrorOf,
} from '../../engine/machine/process-kinds.ts';
import { processorOf } from './project-processor.ts';

/** A key's place in this list chooses its shape, which has to be the same on every level. */
const SAMPLE_KEY_COUNT = 12;

/** Returns the `startFailure` of a client's view, or no field if its process has not exited for that reason. */
export function startFailureOf(runner: Runner): Pick<ProducerView, 'startFailure'> {
  const startError = startErrorOf(programOf(runner));
  // A process that was stopped before its configs were changed has not tried them yet.
  return startError === null || runner.state.process.exitReason !== startError.error
    ? {}
    : { startFailure: `${startError.error}: ${startError.message}` };
}

/** Returns the view of a producer machine, or an empty array for any other machine. */
export function producerOf(runner: Runner, process: ProcessView, killed: readonly BrokerId[] = []): ProducerView[] {
  const { spec } = runner.environment;
  const program = programOf(runner);
  if (program.kind !== 'producer' || isRemoved(runner)) return [];
  const { config } = program;
  const state = producerInProcess(runner.state.process.state);
  const settings = state?.settings;
  const manager = state?.transactionManager ?? null;
  const queued = state === null ? [] : mapValues(state.queues).flat();
  const leaders: CachedLeader[] =
    state === null
      ? []
      : mapValues(state.metadata.topics).flatMap((topic) =>
          topic.partitions.map((part) => ({
            key: `${topic.name}-${part.partition}`,
            leader: part.leader,
            leaderEpoch: part.leaderEpoch,
          })),
        );
  const { keys, keyCount } = config.workload;
  const acks = config.configs['acks'] === '0' ? 0 : config.configs['acks'] === '1' ? 1 : -1;
  return [
    {
      host: spec.host,
      name: spec.host,
      process,
      ...startFailureOf(runner),
      acks,
      idempotent: manager !== null,
      topic: config.workload.topic,
      ...(keys === undefined ? {} : { sampleKeys: keys.slice(0, Math.min(keyCount, SAMPLE_KEY_COUNT)) }),
      inFlightCount: state?.requests.size ?? 0,
      maxInFlightPerConnection: settings?.maxInFlight ?? 5,
      compression: compressionOf(state),
      waitingRecordCount: queued.reduce((sum, batch) => sum + batch.records.length, 0) + (state?.blocked.length ?? 0),
      waitsFor: killed.filter((id) => state !== null && hasRecordsFor(state, leaders, id)),
      leaders,
      acknowledgedCount: state?.acknowledged ?? 0,
      failedCount: state?.failed ?? 0,
      lastError: manager?.lastError?.error ?? null,
      transactionState: manager === null || manager.transactionalId === null ? null : manager.state,
    },
  ];
}

/**
 * Returns whether the producer has records for a broker. Keys repeat, so while a keyed workload runs, any partition
 * that has had a batch (and so has a queue) will soon get another.
 */
function hasRecordsFor(
  { queues, requests, grid, config }: ProducerState,
  leaders: readonly CachedLeader[],
  id: BrokerId,
): boolean {
  if (mapValues(requests).some(({ nodeId }) => nodeId === id)) return true;
  const stackDirection = grid !== null && config.workload.recordsPerSecond > 0 && config.workload.keyCount > 0;
  return leaders.some(({ key, leader }) => {
    const queue = leader === id ? mapGet(queues, key) : undefined;
    return queue !== undefined && (stackDirection || queue.length > 0);
  });
}

function compressionOf(state: ProducerState | null): CompressionView | null {
  if (state === null || state.settings.compression.codec === 'none') return null;
  const { recordBytes, compressedBytes, cpuUs } = state.compressed;
  return { codec: state.settings.compression.codec, recordBytes, compressedBytes, cpuUs };
}

/** Returns the view of a consumer machine, or an empty array for any other machine. */
export function consumerOf(runner: Runner, process: ProcessView): ConsumerView[] {
  const { spec } = runner.environment;
  const config = consumerOfProgram(programOf(runner));
  if (config === null || isRemoved(runner)) return [];
  const state = consumerInProcess(runner.state.process.state);
  const parts = state === null ? [] : mapEntries(state.partitions);
  return [
    {
      host: spec.host,
      name: spec.host,
      process,
      ...startFailureOf(runner),
      topic: config.topic,
      ...(config.moreTopics === undefined ? {} : { moreTopics: config.moreTopics }),
      group: config.group ?? null,
      member: state === null ? null : memberOf(state),
      application: applicationOf(state, config),
      isolation:
        state?.settings.isolation ??
        (config.configs['isolation.level'] === 'read_committed' ? 'read_committed' : 'read_uncommitted'),
      consumedCount: parts.reduce((sum, [, part]) => sum + part.consumed, state?.consumedBefore ?? 0),
      positions: state === null ? [] : parts.map(([key, part]) => positionOf(state, key, part)),
      ...processorOf(runner),
    },
  ];
}

function memberOf({ group }: ConsumerState): MemberView | null {
  if (group === null) return null;
  const { generation, coordinator, settings, state, isLeader, rejoinReason } = group;
  return {
    memberId: generation.memberId,
    instanceId: settings.instanceId,
    state,
    generation: generation.id,
    assignor: generation.protocol,
    isLeader,
    coordinator: coordinator.node === null ? -1 : coordinatorId(coordinator.node),
    rejoinReason,
  };
}

function applicationOf(
  state: ConsumerState | null,
  { processingMs = 0, failEvery = 0, poisonValue, commit, configs }: ConsumerConfig,
): ApplicationView {
  const otherwise = configs['enable.auto.commit'] === 'false' ? 'never' : 'auto';
  const { status, isPaused, records, next, processedCount, failedCount } = state?.application ?? NEW_APPLICATION;
  return {
    status,
    isPaused,
    waitingCount: records.length - next,
    processingMs,
    failEvery,
    commit: commit ?? otherwise,
    processedCount,
    failedCount,
    ...(poisonValue === undefined ? {} : { poisonValue }),
    blockedAt: state?.application.blocked.find(({ key }) => mapGet(state.partitions, key) !== undefined) ?? null,
  };
}

function positionOf(state: ConsumerState, key: string, part: ConsumedPartition): PositionView {
  const { position, highWatermark, committed, paused, topic, partition } = part;
  return {
    key,
    position,
    committed,
    lag: lagOf(state.settings, part),
    isPaused: paused,
    ...(part.preferredReadReplica < 0 ? {} : { readReplica: part.preferredReadReplica }),
    highWatermark: position === null || highWatermark === UNKNOWN_OFFSET ? null : highWatermark,
    leader: mapGet(state.metadata.topics, topic)?.partitions[partition]?.leader ?? -1,
  };
}

/**
 * Returns a consumer's lag as of its last fetch (SubscriptionState.partitionLag), or null if the position or end offset
 * is unknown. With `read_committed`, it counts up to the last stable offset. The page shows `consumerLagOf`, which
 * includes newer records. Group lag, based on committed offsets, is in `groups/`.
 */
export function lagOf(
  { isolation }: Pick<ConsumerSettings, 'isolation'>,
  {
    position,
    highWatermark,
    lastStableOffset,
  }: Pick<ConsumedPartition, 'position' | 'highWatermark' | 'lastStableOffset'>,
): number | null {
  const end = isolation === 'read_committed' ? lastStableOffset : highWatermark;
  // After an offset reset, the position can be past the last fetched end offset.
  return position === null || end === UNKNOWN_OFFSET ? null : Math.max(0, end - position);
}
