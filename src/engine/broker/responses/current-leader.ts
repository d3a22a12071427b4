import { NO_EPOCH, type BrokerId, type LeaderEpoch, type PartitionId } from '../../kernel/units.ts';
import { getPartition, partitionKey, type BrokerState } from '../state/broker-state.ts';
import { findBroker, findPartition } from '../metadata/metadata-cache.ts';
import { leaderOf, NO_LEADER } from '../partition/partition.ts';
import type { LiveBroker } from '../../metadata/metadata-delta.ts';

export interface LeaderIdAndEpoch {
  readonly leaderId: BrokerId;
  readonly leaderEpoch: LeaderEpoch;
}

const UNKNOWN_LEADER: LeaderIdAndEpoch = { leaderId: NO_LEADER, leaderEpoch: NO_EPOCH };

/**
 * Returns the leader according to the hosted replica, or else the metadata cache (KafkaApis.getCurrentLeader). Without
 * leader epoch fencing, no leader is reported.
 */
export function currentLeader(state: BrokerState, topic: string, partition: PartitionId): LeaderIdAndEpoch {
  if (!state.features.fencesLeaderEpochs) return UNKNOWN_LEADER;
  const hosted = getPartition(state, partitionKey(topic, partition));
  if (hosted !== null) return { leaderId: leaderOf(hosted, state.identity.brokerId), leaderEpoch: hosted.leaderEpoch };
  const known = findPartition(state.metadata, topic, partition);
  return known === null ? UNKNOWN_LEADER : { leaderId: known.leader, leaderEpoch: known.leaderEpoch };
}

export interface NodeEndpoint {
  readonly nodeId: BrokerId;
  readonly host: string;
  readonly port: number;
  readonly rack: string | null;
}

const NO_ENDPOINTS: readonly NodeEndpoint[] = [];

/** Returns the distinct endpoints of those brokers that are alive. */
export function endpointsOf(state: BrokerState, brokerIds: readonly BrokerId[]): readonly NodeEndpoint[] {
  if (brokerIds.length === 0) return NO_ENDPOINTS;
  const endpoints: NodeEndpoint[] = [];
  for (const brokerId of brokerIds) {
    const broker = findBroker(state.metadata, brokerId);
    if (broker !== null && !endpoints.some((endpoint) => endpoint.nodeId === brokerId))
      endpoints.push(endpointOf(broker));
  }
  return endpoints;
}

function endpointOf(broker: LiveBroker): NodeEndpoint {
  return { nodeId: broker.brokerId, host: broker.host, port: broker.port, rack: broker.rack };
}
