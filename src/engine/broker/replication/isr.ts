import { assignFields } from '../../kernel/mutable.ts';
import type { SystemInput } from '../../kernel/system.ts';
import { type BrokerId, type BrokerEpoch, NO_EPOCH } from '../../kernel/units.ts';
import { mapValues } from '../../kernel/persistent-map.ts';
import { ZERO_UUID } from '../../protocol/codec.ts';
import type { ErrorName } from '../../protocol/errors.ts';
import type { AlterPartitionResponsePartitionData } from '../../protocol/generated/alter-partition-response.ts';
import type { WireMessage } from '../../protocol/wire.ts';
import { copyBroker, getPartition, putPartition, replicationContext, type BrokerState } from '../state/broker-state.ts';
import type { BrokerScope, AlterPartitionResult, AlterPartitionItem } from '../contract/contract.ts';
import { isIsrEligible, controllerNode } from '../metadata/metadata-cache.ts';
import { completeAllOperations } from '../purgatory/completion.ts';
import {
  onAlterPartitionInput,
  completeAlterPartition,
  submitAlterPartition,
  type AlterPartitionContext,
} from '../controller-client/alter-partition-manager.ts';
import { isCaughtUp, type FollowerReplica } from '../partition/follower-replica.ts';
import { maybeIncrementLeaderHighWatermark } from '../partition/high-watermark.ts';
import { inSetOrder } from '../partition/isr-order.ts';
import {
  copyPartition,
  replicaTraceFields,
  type LeaderRole,
  type Partition,
  type PendingIsr,
  findFollower,
} from '../partition/partition.ts';

/** Requests an ISR expansion if the follower qualifies and no change is pending (Partition.maybeExpandIsr). */
export function maybeExpandIsr(
  state: BrokerState,
  partition: Partition,
  follower: FollowerReplica,
  scope: BrokerScope,
): BrokerState {
  const { role } = partition;
  if (role.kind !== 'leader' || !mayJoin(state, partition, role, follower)) return state;
  const isr = inProposalOrder(state, [...role.committedIsr, follower.brokerId]);
  return requestIsrChange(state, partition, role, { change: 'expand', replicas: [follower.brokerId], isr }, scope);
}

/**
 * Returns whether a follower is alive and has reached both the high watermark and the start of the leader's epoch. The
 * second check came with KIP-320, because committed records can lie above a new leader's high watermark.
 */
function mayJoin(state: BrokerState, partition: Partition, role: LeaderRole, follower: FollowerReplica): boolean {
  if (role.pendingIsr !== null || role.committedIsr.includes(follower.brokerId)) return false;
  if (follower.logEndOffset < partition.log.highWatermark) return false;
  if (state.features.fencesLeaderEpochs && follower.logEndOffset < role.epochStartOffset) return false;
  return isIsrEligible(state.metadata, follower);
}

/** Runs the `isr-expiration` task for all leader replicas (ReplicaManager.maybeShrinkIsr). */
export function shrinkIsrs(state: BrokerState, scope: BrokerScope): BrokerState {
  let next = state;
  for (const partition of mapValues(state.partitions)) {
    const { role } = partition;
    if (role.kind !== 'leader' || role.pendingIsr !== null) continue;
    const replicas = outOfSyncReplicas(next, partition, role, scope);
    if (replicas.length === 0) continue;
    const isr = inProposalOrder(
      state,
      role.committedIsr.filter((replica) => !replicas.includes(replica)),
      role.committedIsr.length,
    );
    next = requestIsrChange(next, partition, role, { change: 'shrink', replicas, isr }, scope);
  }
  return next;
}

/** Returns the ISR members that are behind the leader and have not been caught up for `replica.lag.time.max.ms`. */
function outOfSyncReplicas(
  state: BrokerState,
  partition: Partition,
  role: LeaderRole,
  scope: BrokerScope,
): readonly BrokerId[] {
  const at = {
    leaderEndOffset: partition.log.logEndOffset,
    nowMs: scope.context.nowMs,
    maxLagMs: state.config.replicaLagTimeMaxMs,
    sessions: state.fetchSessions,
  };
  return role.committedIsr.filter((replica) => {
    if (replica === state.identity.brokerId) return false;
    const follower = role.followers.find((each) => each.brokerId === replica);
    return follower === undefined || !isCaughtUp(follower, at);
  });
}

function inProposalOrder({ features }: BrokerState, isr: readonly BrokerId[], shrunkFrom = 0): readonly BrokerId[] {
  return features.isrOrder === 'ascending' ? isr.slice().sort((a, b) => a - b) : inSetOrder(isr, shrunkFrom);
}

type IsrChange = Pick<PendingIsr, 'change' | 'replicas' | 'isr'>;

function requestIsrChange(
  state: BrokerState,
  partition: Partition,
  role: LeaderRole,
  change: IsrChange,
  scope: BrokerScope,
): BrokerState {
  const { leaderEpoch, partitionEpoch } = partition;
  const pendingIsr: PendingIsr = { ...change, leaderEpoch, partitionEpoch };
  scope.effects.push({
    type: 'trace',
    event: {
      type: 'IsrChangeRequested',
      ...replicaTraceFields(partition, state.identity.brokerId),
      leaderEpoch,
      ...change,
    },
  });
  return submit(
    putPartition(state, assignFields(copyPartition(partition), { role: { ...role, pendingIsr } })),
    partition.key,
    scope,
  );
}

/** Submits a pending change, or abandons it if another one for the partition is already queued. */
function submit(state: BrokerState, key: string, scope: BrokerScope): BrokerState {
  const partition = getPartition(state, key);
  if (partition === null || partition.role.kind !== 'leader' || partition.role.pendingIsr === null) return state;
  const { isr, leaderEpoch, partitionEpoch } = partition.role.pendingIsr;
  const item: AlterPartitionItem = {
    key,
    topic: partition.topic,
    topicId: partition.log.topicId ?? ZERO_UUID,
    partition: partition.partition,
    isr,
    ...(state.metadata.quorumLeader === undefined ? {} : { brokerEpochs: brokerEpochsOf(state, partition.role, isr) }),
    leaderEpoch,
    partitionEpoch,
  };
  const { next, accepted } =
    state.features.isrWriter === 'leader'
      ? write(state, partition, item, scope)
      : submitToController(state, item, scope);
  return accepted
    ? next
    : putPartition(next, assignFields(copyPartition(partition), { role: { ...partition.role, pendingIsr: null } }));
}

function brokerEpochsOf(state: BrokerState, role: LeaderRole, isr: readonly BrokerId[]): readonly BrokerEpoch[] {
  return isr.map((replica) =>
    replica === state.identity.brokerId ? state.brokerEpoch : (findFollower(role, replica)?.brokerEpoch ?? NO_EPOCH),
  );
}

interface Submitted {
  readonly next: BrokerState;
  readonly accepted: boolean;
}

function submitToController(state: BrokerState, item: AlterPartitionItem, scope: BrokerScope): Submitted {
  const { manager, accepted } = submitAlterPartition(state.alterPartition, item, alterPartitionContext(state), scope);
  return { next: assignFields(copyBroker(state), { alterPartition: manager }), accepted };
}

/** Asks the control plane to store the ISR directly. Only one write per partition can be in flight. */
function write(
  state: BrokerState,
  { controllerEpoch }: Partition,
  item: AlterPartitionItem,
  scope: BrokerScope,
): Submitted {
  if (state.isrWritesInFlight.includes(item.key)) return { next: state, accepted: false };
  scope.effects.push({ type: 'writeIsr', item, controllerEpoch });
  return {
    next: assignFields(copyBroker(state), { isrWritesInFlight: [...state.isrWritesInFlight, item.key] }),
    accepted: true,
  };
}

/** Handles the result of a direct ISR write. */
export function onIsrWritten(state: BrokerState, response: AlterPartitionResult, scope: BrokerScope): BrokerState {
  const isrWritesInFlight = state.isrWritesInFlight.filter((key) => key !== response.item.key);
  return onIsrResult(assignFields(copyBroker(state), { isrWritesInFlight }), response, scope);
}

function alterPartitionContext(state: BrokerState): AlterPartitionContext {
  const { metadata, identity, brokerEpoch } = state;
  return { brokerId: identity.brokerId, brokerEpoch, controller: controllerNode(metadata) };
}

/** Passes an input to the AlterPartition manager and applies the results to the partitions. */
export function onAlterPartition(
  state: BrokerState,
  input: SystemInput<WireMessage, never>,
  scope: BrokerScope,
): BrokerState {
  const { manager, answers: responses } = onAlterPartitionInput(
    state.alterPartition,
    input,
    alterPartitionContext(state),
    scope,
  );
  let next: BrokerState = assignFields(copyBroker(state), { alterPartition: manager });
  if (responses === null) return next;
  for (const response of responses) next = onIsrResult(next, response, scope);
  return assignFields(copyBroker(next), {
    alterPartition: completeAlterPartition(next.alterPartition, alterPartitionContext(next), scope),
  });
}

/**
 * Applies a result only if it matches the pending change, because the epoch or role may have changed since the request.
 */
function onIsrResult(state: BrokerState, response: AlterPartitionResult, scope: BrokerScope): BrokerState {
  const { item } = response;
  const partition = getPartition(state, item.key);
  if (partition === null || partition.role.kind !== 'leader') return state;
  const { pendingIsr } = partition.role;
  if (
    pendingIsr === null ||
    pendingIsr.leaderEpoch !== item.leaderEpoch ||
    pendingIsr.partitionEpoch !== item.partitionEpoch
  )
    return state;
  if (response.error !== null) return onRejected(state, partition, partition.role, response.error, scope);
  return onIsrConfirmed(state, partition, { role: partition.role, pendingIsr, confirmed: response.state }, scope);
}

/** Handles a rejected ISR change (Partition.handleAlterPartitionError). */
function onRejected(
  state: BrokerState,
  partition: Partition,
  role: LeaderRole,
  error: ErrorName,
  scope: BrokerScope,
): BrokerState {
  scope.effects.push({
    type: 'trace',
    event: { type: 'IsrChangeRefused', ...replicaTraceFields(partition, state.identity.brokerId), error },
  });
  const giveUp = (): BrokerState =>
    putPartition(state, assignFields(copyPartition(partition), { role: { ...role, pendingIsr: null } }));
  // A leader that writes its own ISR keeps the cached one and retries indefinitely ("skip updating ISR").
  if (state.features.isrWriter === 'leader') return giveUp();
  switch (error) {
    case 'INELIGIBLE_REPLICA':
    case 'OPERATION_NOT_ATTEMPTED':
      // The controller did not apply the request and never will.
      return giveUp();
    case 'UNKNOWN_TOPIC_OR_PARTITION':
    case 'UNKNOWN_TOPIC_ID':
    case 'FENCED_LEADER_EPOCH':
    case 'INVALID_UPDATE_VERSION':
    case 'INVALID_REQUEST':
    case 'NEW_LEADER_ELECTED':
      // This broker's state is stale, so the change stays pending until the next LeaderAndIsr.
      return state;
    default:
      return submit(state, partition.key, scope);
  }
}

/**
 * Commits the ISR that the controller confirmed, which may advance the high watermark
 * (Partition.handleAlterPartitionUpdate).
 */
export function onIsrConfirmed(
  state: BrokerState,
  partition: Partition,
  change: {
    readonly role: LeaderRole;
    readonly pendingIsr: PendingIsr;
    readonly confirmed: Pick<AlterPartitionResponsePartitionData, 'isr' | 'leaderEpoch' | 'partitionEpoch'>;
  },
  scope: BrokerScope,
): BrokerState {
  const { role, pendingIsr, confirmed } = change;
  if (confirmed.leaderEpoch !== partition.leaderEpoch || confirmed.partitionEpoch < partition.partitionEpoch)
    return state;
  const { leaderEpoch, partitionEpoch } = confirmed;
  const fields = {
    ...replicaTraceFields(partition, state.identity.brokerId),
    isr: confirmed.isr,
    leaderEpoch,
    partitionEpoch,
  };
  scope.effects.push({
    type: 'trace',
    event:
      pendingIsr.change === 'shrink'
        ? { type: 'IsrShrunk', ...fields, removed: pendingIsr.replicas }
        : { type: 'IsrExpanded', ...fields, added: pendingIsr.replicas },
  });
  const committed: Partition = assignFields(copyPartition(partition), {
    partitionEpoch,
    role: { ...role, committedIsr: confirmed.isr, pendingIsr: null },
  });
  const advanced = maybeIncrementLeaderHighWatermark(committed, replicationContext(state), scope);
  const next = putPartition(state, advanced);
  return advanced === committed ? next : completeAllOperations(next, partition.key, scope);
}
