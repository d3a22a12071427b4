import { canTransition, applyTransition, type TransitionTable } from '../../kernel/transition-table.ts';
import { mapGet, mapSet } from '../../kernel/persistent-map.ts';
import type { LeaderEpoch, PartitionId } from '../../kernel/units.ts';
import { logSizeBytes, segmentList } from '../../log/log-state.ts';
import { batchesBetween } from '../../log/read.ts';
import { copyBroker, getPartition, partitionKey, type BrokerState } from '../state/broker-state.ts';
import type { BrokerScope } from '../contract/contract.ts';
import { COORDINATOR_LOADING } from '../contract/owners.ts';
import type { CoordinatorTopic } from '../metadata/internal-topics.ts';
import type { CoordinatorPartitionState, CoordinatorPartition } from '../state/inbox.ts';

const COORDINATOR_PARTITION_TRANSITIONS: TransitionTable<CoordinatorPartitionState> = {
  initial: 'Resigned',
  states: {
    Resigned: { on: { LOADING: 'Loading' } },
    Loading: { on: { LOADED: 'Loaded', RESIGNED: 'Resigned' } },
    Loaded: { on: { RESIGNED: 'Resigned' } },
  },
};

/**
 * Loading reads at the same rate as broker startup. It runs as a scheduler task, so even a short log takes a minimum
 * time.
 */
const LOAD_BYTES_PER_SECOND = 150_000_000;
const MIN_LOAD_US = 1_000;
const MICROSECONDS_PER_SECOND = 1_000_000;

/**
 * Starts loading a partition that this broker now leads. `onLoadingTimer` runs after a delay proportional to the log
 * size.
 */
export function beginLoading(
  state: BrokerState,
  elected: { readonly topic: CoordinatorTopic; readonly partition: PartitionId; readonly leaderEpoch: LeaderEpoch },
  scope: BrokerScope,
): BrokerState {
  const { topic, partition, leaderEpoch } = elected;
  const key = partitionKey(topic, partition);
  const before = coordinatorPartition(state, key);
  const hosted = getPartition(state, key);
  if (
    hosted === null ||
    (before !== null &&
      (leaderEpoch < before.coordinatorEpoch ||
        !canTransition(COORDINATOR_PARTITION_TRANSITIONS, before.state, 'LOADING')))
  )
    return state;
  const { log } = hosted;
  for (const { paths, sizeBytes } of segmentList(log))
    if (sizeBytes > 0) scope.effects.push({ type: 'read', path: paths.log, position: 0, sizeBytes, by: 'read' });
  const waitUs = MIN_LOAD_US + Math.ceil((logSizeBytes(log) / LOAD_BYTES_PER_SECOND) * MICROSECONDS_PER_SECOND);
  scope.effects.push({ type: 'setTimer', owner: COORDINATOR_LOADING, name: key, atUs: scope.context.nowUs + waitUs });
  const loading = applyTransition(
    COORDINATOR_PARTITION_TRANSITIONS,
    before?.state ?? COORDINATOR_PARTITION_TRANSITIONS.initial,
    'LOADING',
  );
  return putCoordinatorPartition(state, { key, topic, partition, coordinatorEpoch: leaderEpoch, state: loading });
}

/**
 * Marks a partition as loaded, or returns null if leadership was lost during loading. The coordinator must read
 * `storedBatches` in the same step.
 */
export function finishLoading(
  state: BrokerState,
  key: string,
): { readonly state: BrokerState; readonly loaded: CoordinatorPartition } | null {
  const loading = coordinatorPartition(state, key);
  if (loading === null || loading.state !== 'Loading') return null;
  const loaded: CoordinatorPartition = {
    ...loading,
    state: applyTransition(COORDINATOR_PARTITION_TRANSITIONS, loading.state, 'LOADED'),
  };
  return { state: putCoordinatorPartition(state, loaded), loaded };
}

/**
 * Resigns from a partition after a leader change or topic deletion, so that the caller can unload it. Returns null for
 * a stale or duplicate event.
 */
export function resign(
  state: BrokerState,
  resigned: {
    readonly topic: CoordinatorTopic;
    readonly partition: PartitionId;
    readonly leaderEpoch: LeaderEpoch | null;
  },
  scope: BrokerScope,
): BrokerState | null {
  const before = coordinatorPartition(state, partitionKey(resigned.topic, resigned.partition));
  if (before === null) return null;
  const coordinatorEpoch = resigned.leaderEpoch ?? before.coordinatorEpoch;
  if (
    coordinatorEpoch < before.coordinatorEpoch ||
    !canTransition(COORDINATOR_PARTITION_TRANSITIONS, before.state, 'RESIGNED')
  )
    return null;
  if (before.state === 'Loading')
    scope.effects.push({ type: 'cancelTimer', owner: COORDINATOR_LOADING, name: before.key });
  return putCoordinatorPartition(state, {
    ...before,
    coordinatorEpoch,
    state: applyTransition(COORDINATOR_PARTITION_TRANSITIONS, before.state, 'RESIGNED'),
  });
}

/** Returns the reason why this broker cannot act as coordinator for the partition, or null if it can. */
export function coordinatorError(
  state: BrokerState,
  topic: CoordinatorTopic,
  partition: PartitionId,
): 'NOT_COORDINATOR' | 'COORDINATOR_LOAD_IN_PROGRESS' | null {
  const known = coordinatorPartition(state, partitionKey(topic, partition));
  if (known === null || known.state === 'Resigned') return 'NOT_COORDINATOR';
  return known.state === 'Loading' ? 'COORDINATOR_LOAD_IN_PROGRESS' : null;
}

/** Returns all batches in the partition's log, including uncommitted ones. */
export function storedBatches(state: BrokerState, key: string): readonly Uint8Array[] {
  const hosted = getPartition(state, key);
  return hosted === null ? [] : batchesBetween(hosted.log, hosted.log.logStartOffset, hosted.log.logEndOffset);
}

export function coordinatorPartition(state: BrokerState, key: string): CoordinatorPartition | null {
  return mapGet(state.coordinatorPartitions, key) ?? null;
}

function putCoordinatorPartition(state: BrokerState, partition: CoordinatorPartition): BrokerState {
  const next = copyBroker(state);
  next.coordinatorPartitions = mapSet(state.coordinatorPartitions, partition.key, partition);
  return next;
}
