import { type BrokerState, copyBroker, enqueueCoordinatorEvent } from './state/broker-state.ts';
import type { ErrorName } from '../protocol/errors.ts';
import type { MetadataDelta, ClusterChange } from '../metadata/metadata-delta.ts';
import type { BrokerScope } from './contract/contract.ts';
import { assignFields } from '../kernel/mutable.ts';
import { applyConfigs } from './configs/apply-configs.ts';
import { stopReplicas } from './replication/stop-replicas.ts';
import { applyPartitionStates } from './apply-partition-states.ts';
import { updateMetadata, deletedPartitions } from './metadata/metadata-cache.ts';
import { applyClientQuota } from './quotas/client-throttling.ts';

export interface AppliedDelta {
  readonly state: BrokerState;
  /** One error for each stopped replica and then for each partition state of the delta, in their order. */
  readonly errors: readonly ErrorName[];
}

/** Applies a metadata delta from the control plane. The caller ends the step with `finishStep`. */
export function applyDelta(state: BrokerState, delta: MetadataDelta, scope: BrokerScope): AppliedDelta {
  const { controllerEpoch = state.controllerEpoch, configs = [], cluster, stoppedReplicas, partitionStates } = delta;
  let next: BrokerState = assignFields(copyBroker(state), { controllerEpoch });
  for (const change of configs) next = applyConfigs(next, change, scope);
  for (const change of delta.clientQuotas ?? []) next = applyClientQuota(next, change, scope);
  if (cluster !== undefined) next = applyClusterChange(next, cluster);
  const stopped = stopReplicas(next, stoppedReplicas ?? [], scope);
  if (partitionStates === undefined) return stopped;
  const applied = applyPartitionStates(stopped.state, delta, scope);
  return { state: applied.state, errors: [...stopped.errors, ...applied.errors] };
}

function applyClusterChange(state: BrokerState, change: ClusterChange): BrokerState {
  const next: BrokerState = assignFields(copyBroker(state), { metadata: updateMetadata(state.metadata, change) });
  const partitions = deletedPartitions(state.metadata, change);
  return partitions.length === 0 ? next : enqueueCoordinatorEvent(next, { type: 'partitionsDeleted', partitions });
}
