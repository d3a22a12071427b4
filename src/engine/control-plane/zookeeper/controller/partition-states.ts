import { NO_EPOCH } from '../../../kernel/units.ts';
import { encodeLeaderAndIsr, partitionPath, partitionsPath, statePath } from '../../../protocol/znodes.ts';
import { canTransition, applyTransition } from '../../../kernel/transition-table.ts';
import { PARTITION_TRANSITIONS } from './transitions.ts';
import { createStates } from './state-writes.ts';
import {
  allPartitions,
  isBeingDeleted,
  isReplicaOnline,
  keyOf,
  onlineReplicas,
  partitionOf,
  putPartition,
  runFirst,
  type ControlledPartition,
  type Work,
} from './state.ts';
import type { PlannedWrite, Task } from './steps.ts';
import { guarded } from './zookeeper-calls.ts';

/**
 * Moves partitions to a state (PartitionStateMachine). Invalid transitions are skipped, as in Kafka, which only logs
 * them.
 */
export function transitionPartitions(work: Work, { keys, state }: Extract<Task, { type: 'partitionsTo' }>): void {
  const event = { NewPartition: 'NEW', OfflinePartition: 'OFFLINE', NonExistentPartition: 'NON_EXISTENT' }[state];
  for (const key of keys) {
    const { active } = work.state;
    const part = active === null ? undefined : partitionOf(active, key);
    if (part !== undefined && canTransition(PARTITION_TRANSITIONS, part.state, event))
      putPartition(work, { ...part, state: applyTransition(PARTITION_TRANSITIONS, part.state, event) });
  }
}

/** Moves partitionsWithOfflineLeader to OfflinePartition in memory, before any write or request. */
export function offlineLeaders(work: Work): void {
  const { active } = work.state;
  if (active === null) return;
  const parts = allPartitions(active).filter(
    (part) =>
      part.leaderAndIsr !== null &&
      !isBeingDeleted(active, part.topic) &&
      !isReplicaOnline(active, { key: keyOf(part), brokerId: part.leaderAndIsr.leader }),
  );
  transitionPartitions(work, { type: 'partitionsTo', keys: parts.map(keyOf), state: 'OfflinePartition' });
}

/** Tries to elect leaders for all new and offline partitions (triggerOnlinePartitionStateChange). */
export function triggerOnline(work: Work, topic: string | null): void {
  const { active } = work.state;
  if (active === null) return;
  const parts = allPartitions(active).filter(
    (part) =>
      (part.state === 'OfflinePartition' || part.state === 'NewPartition') &&
      !isBeingDeleted(active, part.topic) &&
      (topic === null || part.topic === topic),
  );
  if (parts.length > 0)
    partitionsOnline(work, {
      type: 'partitionsOnline',
      keys: parts.map(keyOf),
      strategy: 'offline',
      allowUnclean: false,
    });
}

/**
 * Moves partitions to OnlinePartition by initializing the new ones and electing leaders for the rest, then notifies the
 * brokers.
 */
export function partitionsOnline(
  work: Work,
  { keys, strategy, allowUnclean }: Extract<Task, { type: 'partitionsOnline' }>,
): void {
  const { active } = work.state;
  const parts =
    active === null
      ? []
      : keys
          .flatMap((key) => partitionOf(active, key) ?? [])
          .filter((part) => canTransition(PARTITION_TRANSITIONS, part.state, 'ONLINE'));
  const fresh = parts.filter((part) => part.state === 'NewPartition');
  const others = parts.filter((part) => part.state !== 'NewPartition').map(keyOf);
  runFirst(work, [
    ...(others.length > 0
      ? [{ type: 'changeStates', keys: others, change: { type: 'elect', strategy, allowUnclean } } as const]
      : []),
    { type: 'sendBatch' },
  ]);
  if (fresh.length > 0) initialize(work, fresh);
}

/**
 * Writes the initial state, with the online replicas as the ISR and the first as leader
 * (initializeLeaderAndIsrForPartitions). A partition with no online replica stays new.
 */
function initialize(work: Work, parts: readonly ControlledPartition[]): void {
  const { active } = work.state;
  if (active === null) return;
  const writes = parts.flatMap((part): PlannedWrite[] => {
    const isr = onlineReplicas(active, part);
    const [leader] = isr;
    if (leader === undefined) return [];
    const next = { leader, leaderEpoch: NO_EPOCH + 1, isr, controllerEpoch: active.epoch, recovering: false };
    return [{ key: keyOf(part), next, version: -1, recipients: isr, strategy: 'newPartition' }];
  });
  if (writes.length === 0) return;
  const written = parts.filter((part) => writes.some((write) => write.key === keyOf(part)));
  const make = (path: string, data = ''): ReturnType<typeof guarded> =>
    guarded(work, { op: 'create', path, data, ephemeral: false, sequential: false });
  const topics = [...new Set(written.map((part) => part.topic))];
  createStates(work, writes, [
    ...topics.map((topic) => make(partitionsPath(topic))),
    ...written.map((part) => make(partitionPath(part.topic, part.partition))),
    ...written.map((part, i) =>
      make(statePath(part.topic, part.partition), encodeLeaderAndIsr((writes[i] as PlannedWrite).next)),
    ),
  ]);
}
