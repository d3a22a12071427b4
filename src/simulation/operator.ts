import type { Command } from '../engine/world/command.ts';
import { runnerOf, type World } from '../engine/world/world-state.ts';
import type { PartitionView } from '../projection/view.ts';
import { clusterImage, serversOf } from '../engine/world/cluster-image.ts';
import { brokerHost } from '../engine/metadata/hosts.ts';
import { withSmallSegments } from '../engine/log/log-config.ts';
import { scenarioFeatures } from '../engine/world/scenario-features.ts';
import { controllersOf } from '../engine/world/control-plane-spec.ts';
import { activeControllerOf } from '../engine/world/quorum-image.ts';
import { votersOf } from '../engine/control-plane/kraft/raft/raft-state.ts';
import type { Prng } from './prng.ts';

/** The stable topic, which always exists and is continuously written and read. */
export const STABLE_TOPIC = 'orders';
/** The churned topic, which is repeatedly deleted and recreated. */
export const CHURNED_TOPIC = 'carts';
/** With six keys, each of four partitions gets at least one. */
const MAX_PARTITIONS = 4;

/** Returns the next random admin operation, or null if the chosen one does not apply now. */
export function nextOperation(world: World, prng: Prng): Command | null {
  const { topics, partitions } = clusterImage(world);
  const churned = topics.find((one) => one.topic === CHURNED_TOPIC);
  const chosen = partitions[prng.below(Math.max(1, partitions.length))];
  if (world.scenario.cluster.dynamicQuorum === true && prng.below(4) === 0) return voterChange(world, prng);
  switch (prng.below(13)) {
    case 0:
    case 1:
    case 2:
    case 3:
      return churned === undefined ? creation(prng) : { type: 'deleteTopic', topic: CHURNED_TOPIC };
    case 4:
    case 5:
    case 6:
      return chosen === undefined ? null : reassignment(world, chosen, prng);
    case 7:
      return cancellation(partitions);
    case 8: {
      const topic = topics[prng.below(Math.max(1, topics.length))];
      return topic === undefined || topic.partitionCount >= MAX_PARTITIONS
        ? null
        : { type: 'createPartitions', topic: topic.topic, totalCount: topic.partitionCount + 1 };
    }
    case 9:
      return chosen === undefined
        ? null
        : { type: 'electLeaders', electionType: 'PREFERRED', topic: chosen.topic, partition: chosen.partition };
    case 10:
      // Unclean elections are only requested for the topic whose records are expendable.
      return chosen?.topic === CHURNED_TOPIC
        ? { type: 'electLeaders', electionType: 'UNCLEAN', topic: CHURNED_TOPIC, partition: chosen.partition }
        : null;
    case 11:
      return alteration(world, prng);
    default:
      return world.seed % 4 === 1 && brokerIdsOf(world).length === world.scenario.cluster.brokers.length
        ? { type: 'addBroker', brokerId: brokerIdsOf(world).length + 1 }
        : null;
  }
}

/**
 * Returns the host to restart to unblock a stuck topic deletion, or null. After a controller failover, a deletion can
 * wait for a reassignment that needs a leader, which is never elected for a topic being deleted
 * (KafkaController.fetchTopicDeletionsInProgress). It resumes when a broker with one of the replicas starts.
 */
export function stuckDeletion(world: World): string | null {
  const { partitions, pendingDeletions: deletions } = clusterImage(world);
  const moving = partitions.find(
    (part) => deletions.includes(part.topic) && part.adding.length + part.removing.length > 0,
  );
  return moving?.replicas[0] === undefined ? null : brokerHost(moving.replicas[0]);
}

/** Returns the removal of a random controller from the voters, or its return if it is not one. */
function voterChange(world: World, prng: Prng): Command | null {
  const controllers = controllersOf(world.scenario.cluster);
  // Next to a voter that has lost its disk, removing another could leave the quorum without a majority forever.
  const replaced = controllers.find(({ host }) =>
    world.commands.some(({ command }) => command.type === 'replaceDisk' && command.machine === host),
  );
  const chosen = replaced ?? controllers[prng.below(controllers.length)];
  const active = activeControllerOf(world);
  if (chosen === undefined || active === null) return null;
  const { nodeId: controllerId, host } = chosen;
  // As in Kafka, a leader that removes itself from two voters and stops before the other has the record leaves no
  // electable voter: the other needs its vote, and has the shorter log.
  if (controllerId === active.config.nodeId && votersOf(active.raft).length === 2) return null;
  return votersOf(active.raft).some(({ id }) => id === controllerId)
    ? { type: 'removeRaftVoter', controllerId }
    : { type: 'addRaftVoter', controllerId, host };
}

function brokerIdsOf(world: World): number[] {
  return serversOf(world).flatMap(({ brokerId }) => brokerId ?? []);
}

function creation(prng: Prng): Command {
  return {
    type: 'createTopic',
    topic: CHURNED_TOPIC,
    partitionCount: 1 + prng.below(2),
    replicationFactor: 1 + prng.below(3),
  };
}

/** Returns a reassignment to random brokers. The stable topic keeps its replication factor. */
function reassignment(world: World, { topic, partition }: PartitionView, prng: Prng): Command {
  const brokers = brokerIdsOf(world);
  const stableCount = world.scenario.cluster.topics[0]?.replicationFactor ?? 1;
  const replicas: number[] = [];
  for (
    const count = topic === STABLE_TOPIC ? stableCount : 1 + prng.below(Math.min(3, brokers.length));
    replicas.length < count;
  )
    replicas.push(...brokers.splice(prng.below(brokers.length), 1));
  return { type: 'alterPartitionReassignments', topic, partition, replicas };
}

function cancellation(partitions: readonly PartitionView[]): Command | null {
  const moving = partitions.find((part) => part.adding.length + part.removing.length > 0);
  return moving === undefined
    ? null
    : { type: 'alterPartitionReassignments', topic: moving.topic, partition: moving.partition, replicas: null };
}

function alteration(world: World, prng: Prng): Command {
  const topic = prng.below(2) === 0 ? STABLE_TOPIC : CHURNED_TOPIC;
  const value = prng.below(2);
  const segmentSize = withSmallSegments(
    { 'segment.bytes': String(1500 + 1500 * value) },
    scenarioFeatures(world.scenario).release,
  );
  switch (prng.below(3)) {
    case 0:
      return { type: 'alterConfig', topic, set: { 'min.insync.replicas': String(1 + value) } };
    case 1:
      return { type: 'alterConfig', topic, set: segmentSize };
    default:
      return { type: 'alterConfig', topic, remove: Object.keys(segmentSize) };
  }
}

/**
 * Returns unclean elections for the partitions that no replica may lead. In KRaft mode, changing `min.insync.replicas`
 * clears the ELR, which leaves a partition that is offline at that moment without any candidate. In ZooKeeper mode, a
 * reassignment that replaces another deletes the replicas that the first was adding, even the last one in the ISR.
 */
export function electionsWithoutCandidate(world: World): Command[] {
  return clusterImage(world)
    .partitions.filter(
      ({ replicas, isr, elr = [], lastKnownElr = [] }) =>
        ![...isr, ...elr, ...lastKnownElr].some((id) => replicas.includes(id)),
    )
    .map(({ topic, partition }) => ({ type: 'electLeaders', electionType: 'UNCLEAN', topic, partition }));
}

/**
 * Returns the reassignments to request again. In ZooKeeper mode, a partition that gets its first leader during a
 * reassignment starts with its target replicas in sync. No ISR change then completes the reassignment, and the start of a
 * broker that it removes does not resume it (KafkaController.onBrokerStartup).
 */
export function overlookedReassignments(world: World): Command[] {
  if (world.scenario.cluster.mode === 'kraft') return [];
  return clusterImage(world).partitions.flatMap(({ topic, partition, replicas, removing, isr, leaderEpoch }) => {
    const target = replicas.filter((id) => !removing.includes(id));
    return leaderEpoch === 0 && removing.length > 0 && target.every((id) => isr.includes(id))
      ? [{ type: 'alterPartitionReassignments', topic, partition, replicas: target }]
      : [];
  });
}

/** Returns whether an operation elects uncleanly, or can leave a partition that needs `electionsWithoutCandidate`. */
export function mayLoseData({ scenario, commands }: World, operation: Command): boolean {
  const isKRaft = scenario.cluster.mode === 'kraft';
  if (operation.type === 'electLeaders') return operation.electionType === 'UNCLEAN';
  if (operation.type === 'alterConfig') return isKRaft && operation.set?.['min.insync.replicas'] !== undefined;
  if (operation.type !== 'alterPartitionReassignments' || isKRaft) return false;
  return commands.some(
    ({ command }) =>
      command.type === operation.type && command.topic === operation.topic && command.partition === operation.partition,
  );
}

/**
 * Returns preferred elections for the offline partitions of which a replica's disk was replaced. KRaft does not elect a
 * replica whose directory id is unknown when its broker is unfenced, nor when it reports the new one
 * (ReplicationControlManager.LeaderAcceptor).
 */
export function electionsAfterReplacedDisk(world: World): Command[] {
  if (world.scenario.cluster.mode !== 'kraft') return [];
  const replaced = world.commands.flatMap(({ command }) => (command.type === 'replaceDisk' ? [command.machine] : []));
  return clusterImage(world)
    .partitions.filter(
      ({ leader, replicas }) => leader === -1 && replicas.some((id) => replaced.includes(brokerHost(id))),
    )
    .map(({ topic, partition }) => ({ type: 'electLeaders', electionType: 'PREFERRED', topic, partition }));
}

/**
 * Returns the host of a ZooKeeper-mode broker whose registration was blocked by one that it never saw succeed, or null.
 * It does not try again when that session ends (KafkaZkClient.CheckedEphemeral.getAfterNodeExists).
 */
export function unregisteredBroker(world: World, lastOwners: ReadonlyMap<string, string>): string | null {
  const blocked = serversOf(world).find(({ host, brokerId }) => {
    const process = runnerOf(world, host)?.state.process.state;
    if (process?.kind !== 'kafka') return false;
    const { registeredSessionId, session } = process.state;
    const owner = lastOwners.get(`/brokers/ids/${brokerId}`);
    return owner !== undefined && registeredSessionId !== owner && registeredSessionId !== session.sessionId;
  });
  return blocked?.host ?? null;
}
