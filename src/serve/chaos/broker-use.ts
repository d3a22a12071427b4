import { GROUP_METADATA_TOPIC, TRANSACTION_STATE_TOPIC } from '../../engine/broker/metadata/internal-topics.ts';
import { topicNameOf } from '../../engine/broker/metadata/metadata-cache.ts';
import { partitionName } from '../../engine/kernel/partition-name.ts';
import type { RequestFrame, RequestFrameOf } from '../../engine/protocol/wire.ts';
import { clusterImage } from '../../engine/world/cluster-image.ts';
import type { World } from '../../engine/world/world-state.ts';
import { runningBrokers } from '../../projection/leaders.ts';
import type { ReceivedRequest } from '../gateway/traffic.ts';
import { coordinatorFor, coordinatorsOf } from '../inspect/leaders.ts';

/** What a client uses a broker for. `name` is a client id, a group id or a transactional id. */
export interface BrokerUse {
  readonly role: 'writeLeader' | 'readLeader' | 'groupCoordinator' | 'transactionCoordinator';
  readonly name: string;
}

export function keyOfUse({ role, name }: BrokerUse): string {
  return `${role} ${name}`;
}

export function isLeaderUse(use: BrokerUse | null): boolean {
  return use?.role === 'writeLeader' || use?.role === 'readLeader';
}

export function brokerUseOf(frame: RequestFrame): BrokerUse | null {
  switch (frame.api) {
    case 'Produce':
      return { role: 'writeLeader', name: frame.clientId };
    case 'Fetch':
    case 'ShareFetch':
      return { role: 'readLeader', name: frame.clientId };
    case 'Heartbeat':
    case 'OffsetCommit':
      return { role: 'groupCoordinator', name: frame.body.groupId };
    case 'ConsumerGroupHeartbeat':
    case 'ShareGroupHeartbeat':
      return frame.body.memberEpoch > 0 ? { role: 'groupCoordinator', name: frame.body.groupId } : null;
    case 'EndTxn':
      return { role: 'transactionCoordinator', name: frame.body.transactionalId };
    default:
      return null;
  }
}

/** Returns whether a broker has the role for which a request came to it. A client's metadata may be out of date. */
export function hasRole(world: World, { frame, brokerId }: ReceivedRequest, { role, name }: BrokerUse): boolean {
  if (role === 'groupCoordinator' || role === 'transactionCoordinator') {
    const topic = role === 'groupCoordinator' ? GROUP_METADATA_TOPIC : TRANSACTION_STATE_TOPIC;
    return coordinatorFor(coordinatorsOf(world, topic), name)?.brokerId === brokerId;
  }
  const led = clusterImage(world).partitions.filter(({ leader }) => leader === brokerId);
  // A fetch within a session need not name its partitions.
  if (frame.api !== 'Produce') return led.some(({ topic }) => !topic.startsWith('__'));
  const written = writtenPartitions(world, frame);
  return led.some(({ key }) => written.includes(key));
}

export function writtenPartitions(world: World, { body }: RequestFrameOf<'Produce'>): string[] {
  return body.topicData.flatMap((topic) =>
    topic.partitionData.map(({ index }) => partitionName(topicNamed(world, topic), index)),
  );
}

/** Returns the name of a topic that a request gives by name or by id. An unknown id is returned as it is. */
export function topicNamed(
  world: World,
  { name, topicId }: { readonly name: string; readonly topicId: string },
): string {
  return name || (runningBrokers(world).flatMap(({ metadata }) => topicNameOf(metadata, topicId) ?? [])[0] ?? topicId);
}
