import { producersInEnglish } from './producers-en.ts';
import { consumersInEnglish } from './consumers-en.ts';
import { membersInEnglish } from './members-en.ts';
import { coordinatorsInEnglish } from './coordinators-en.ts';
import { groupsInEnglish } from './groups-en.ts';
import { DETAIL, say, span, type Span } from './sentence.ts';
import {
  MAX_NAMED_ITEMS,
  byteSize,
  controllerIdOf,
  isKRaft,
  isServer,
  idList,
  isrChange,
  offsetRange,
  partitionName,
  registeredBroker,
  type Templates,
  reasonOf,
} from './format.ts';
import { brokerIdOf, quorumIdOf, type Servers } from '../../engine/metadata/hosts.ts';
import { quorumInEnglish } from './quorum-en.ts';
import { faultsInEnglish } from './faults-en.ts';
import { shareGroupsInEnglish } from './share-groups-en.ts';
import { errorReasonsEn } from './error-reasons-en.ts';
import { listWithAnd, pluralize } from '../words-en.ts';
import { applicationsInEnglish } from './applications-en.ts';

const DISCONNECTIONS = {
  refused: 'was refused a connection to',
  unknownHost: 'could not resolve the name',
  wrongBroker: 'reached the wrong broker at',
  disconnected: 'lost a connection to',
  requestTimeout: 'timed out waiting for a response from',
  setupTimeout: 'timed out connecting to',
} as const;

function Machine(servers: Servers, host: string): string {
  const brokerId = brokerIdOf(servers, host);
  if (brokerId !== null) return `Broker ${brokerId}`;
  if (controllerIdOf(servers, host) !== null) return `Controller ${controllerIdOf(servers, host)}`;
  return quorumIdOf(servers, host) === null ? host : `ZooKeeper server ${host}`;
}

function machine(servers: Servers, host: string): string {
  return Machine(servers, host).replace(/^(Broker|Controller) /, (noun) => noun.toLowerCase());
}

export function leader(id: number): Span {
  return span('leader', `broker ${id}`);
}

function epoch(value: number): Span {
  return span('leader', `leader epoch ${value}`);
}

/** Formats ids as `broker 1` or `brokers 1, 2`. */
export function brokers(ids: readonly number[]): string {
  return `${ids.length === 1 ? 'broker' : 'brokers'} ${idList(ids, '?')}`;
}

/** Formats hosts as `zk1, broker 2 and producer-1`, or as `7 machines` if there are many. */
function peers(servers: Servers, hosts: readonly string[]): string {
  if (hosts.length > MAX_NAMED_ITEMS) return `${hosts.length} machines`;
  const names = hosts.map((host) => (quorumIdOf(servers, host) === null ? machine(servers, host) : host));
  return listWithAnd(names);
}

const CUT_REASONS = {
  incompleteBatch: 'was incomplete',
  recordSize: 'had an invalid size',
  magic: 'had an unknown magic byte',
  crc: 'had an invalid checksum',
  offset: 'had an invalid offset',
  controlRecord: 'followed an unreadable transaction marker',
  none: 'was corrupt',
} as const;
const DELETION_REASONS = {
  logStartOffset: 'all below the log start offset',
  'retention.bytes': 'because the log exceeded retention.bytes',
  'retention.ms': 'older than retention.ms',
} as const;
const TRUNCATION_REASONS = {
  divergingEpoch: 'where its log diverged from the leader’s',
  highWatermark: 'its high watermark',
  outOfRange: 'because its offset was out of the leader’s range',
} as const;
const STRATEGIES = {
  offline: 'from the ISR',
  reassign: 'for a reassignment',
  preferred: 'because it is the preferred leader',
  controlledShutdown: 'because the old leader is shutting down',
  unclean: 'although it was not in the ISR',
  eligible: 'from the eligible leader replicas, because the ISR was empty',
  lastKnownLeader: 'because it was the last leader, although it may have lost records',
  newPartition: 'because it is the first live replica',
} as const;

export const english = (servers: Servers): Templates => ({
  ZoneFailed: ({ rack, action }) =>
    action === 'powerOff'
      ? say`Zone ${rack} ${span('out', 'lost power')}.${DETAIL} All of its machines are down.`
      : say`Zone ${rack} is ${span('out', 'isolated')}.${DETAIL} Its machines reach only each other.`,
  ZoneRestored: ({ rack, action }) =>
    action === 'start' ? say`The machines of zone ${rack} are starting.` : say`Zone ${rack} is connected again.`,
  SiteReloaded: (event) =>
    say`The whole cluster ${span('out', 'lost power')}.${DETAIL} ${event.lostBytes === 0 ? 'All written data was already on disk' : span('out', `${byteSize(event.lostBytes)} of unflushed data was lost`)}. Every machine is restarting from its disk.`,
  ProcessStarting: (_, host) => say`${Machine(servers, host)} is starting.`,
  ProcessStarted: (_, host) => say`The process on ${machine(servers, host)} is running.`,
  ProcessKilled: (_, host) =>
    say`${Machine(servers, host)} was ${span('out', 'killed')} (SIGKILL).${DETAIL} ${isServer(servers, host) ? 'Its sockets closed; its writes are still in the page cache.' : 'It had no chance to finish its work.'}`,
  ProcessStopping: (_, host) => say`${Machine(servers, host)} is shutting down (SIGTERM).`,
  ProcessExited: (event, host) =>
    say`${Machine(servers, host)} exited with code ${event.code}${event.reason === '' ? '' : `: ${event.reason.replace(/\.$/, '')}`}.`,
  ProcessPaused: (_, host) =>
    say`${Machine(servers, host)} was ${span('out', 'paused')} (SIGSTOP).${DETAIL} Its sockets stay open.`,
  ProcessResumed: (event, host) =>
    say`${Machine(servers, host)} resumed (SIGCONT) with ${event.waitingInputs === 0 ? 'no network messages' : pluralize(event.waitingInputs, 'network message')} queued.`,
  PoweredOff: (event, host) =>
    event.lostBytes === 0
      ? say`${Machine(servers, host)} ${span('out', 'lost power')}.${DETAIL}${isServer(servers, host) ? ' All its data was already on disk.' : ''}`
      : say`${Machine(servers, host)} ${span('out', 'lost power')}; ${span('out', byteSize(event.lostBytes))} of unflushed data in its page cache was lost.`,
  PoweredOn: (_, host) => say`${Machine(servers, host)} powered on.`,
  MachineRetired: (_, host) => say`${Machine(servers, host)} was removed.`,
  LinkCut: (event, host) =>
    say`The network link from ${machine(servers, host)} to ${machine(servers, event.to)} was ${span('out', 'cut')}.`,
  LinkHealed: (event, host) =>
    say`The network link from ${machine(servers, host)} to ${machine(servers, event.to)} was restored.`,
  LinksCut: (event, host) =>
    say`${Machine(servers, host)} is ${span('out', 'isolated')} from ${peers(servers, event.peers)}: no traffic passes in either direction.`,
  LinksHealed: (event, host) => say`${Machine(servers, host)} can reach ${peers(servers, event.peers)} again.`,
  LinkChanged: (event, host) =>
    event.latencyMs !== undefined
      ? say`The network link from ${machine(servers, host)} to ${machine(servers, event.to)} now has a latency of ${event.latencyMs} ms.`
      : say`The settings of the network link from ${machine(servers, host)} to ${machine(servers, event.to)} changed.`,
  ConnectionStep: ({ step, address, outcome }, host) =>
    step === 'metadata'
      ? say`The metadata told ${host} that a leader is at ${address}.`
      : say`${host} ${outcome === 'ok' ? 'connected' : outcome === 'outsideHost' ? 'may or may not be able to connect' : 'could not connect'} to ${step === 'leader' ? 'the leader' : 'its bootstrap server'} at ${address}.`,
  NodeDisconnected: ({ peer, reason }, host) =>
    say`${Machine(servers, host)} ${DISCONNECTIONS[reason]} ${machine(servers, peer)}.`,
  ReplicaFetchFailed: (event) => say`Broker ${event.brokerId} could not fetch from broker ${event.leader}.`,
  ProduceConnectionClosed: (event) =>
    say`Broker ${event.brokerId} closed the connection of ${event.from}, because with acks=0 it cannot report ${event.error}.`,
  MetadataFailed: (event) => say`${event.client} got an error in the metadata for ${event.topic}: ${event.error}.`,
  ConnectionClosed: (event, host) =>
    say`${Machine(servers, host)} lost a connection to ${machine(servers, event.peer)} (${event.reason}).`,
  DiskFilled: (event, host) =>
    event.freeBytes === 0
      ? say`The disk of ${machine(servers, host)} is ${span('out', 'full')}: the next write will fail with ENOSPC.`
      : say`The disk of ${machine(servers, host)} has only ${span('out', byteSize(event.freeBytes))} left.`,
  DiskFreed: (_, host) => say`The disk of ${machine(servers, host)} has free space again.`,
  DiskBroken: (event, host) =>
    say`The disk of ${machine(servers, host)}${under(event.dir)} ${span('out', 'failed')}: all I/O returns EIO.`,
  DiskReplaced: (_, host) =>
    say`The disk of ${machine(servers, host)} was replaced with ${span('out', 'an empty one')}.`,
  DiskHealed: (event, host) => say`The disk of ${machine(servers, host)}${under(event.dir)} was repaired.`,
  DiskSlowed: (event, host) =>
    event.factor === 1
      ? say`The disk of ${machine(servers, host)} is back to normal speed.`
      : say`The disk of ${machine(servers, host)} is ${`${event.factor} times`} slower.`,
  PageCorrupted: (event, host) =>
    say`A bit of ${event.path} ${span('out', 'flipped')} on the disk of ${machine(servers, host)} (page ${event.page}, byte ${event.position}).`,
  LogDirFailed: (event) =>
    say`Broker ${event.brokerId} took its log directory ${event.dir} ${span('out', 'offline')}: ${event.error}.${DETAIL}${event.partitions.length === 0 ? '' : ` Affected replicas: ${event.partitions.join(', ')}.`}`,
  DiskFailed: (event, host) =>
    say`The disk of ${machine(servers, host)} ${span('out', 'failed')} at ${event.path}: ${event.error}.`,

  BrokerStarting: (event) =>
    event.logCount === 0
      ? say`Broker ${event.brokerId} is starting with no logs.`
      : say`Broker ${event.brokerId} is loading ${pluralize(event.logCount, 'log')}; ${event.cleanShutdownFound ? 'its last shutdown was clean' : 'its last shutdown was unclean, so it runs log recovery'}.`,
  BrokerRegistered: (event) =>
    say`Broker ${event.brokerId} registered ${isKRaft(servers) ? 'at the controller' : 'in ZooKeeper'} with broker epoch ${event.brokerEpoch}.`,
  ZooKeeperSessionLost: (event) =>
    event.state === 'expired'
      ? say`Broker ${event.brokerId} learned that its ZooKeeper session ${span('out', 'expired')}.`
      : say`Broker ${event.brokerId} is ${span('out', 'disconnected')} from ZooKeeper and is trying to reconnect.`,
  ZooKeeperSessionBack: (event) =>
    event.state === 'established'
      ? say`Broker ${event.brokerId} has a new ZooKeeper session.`
      : say`Broker ${event.brokerId} reconnected to ZooKeeper in the same session.`,
  ControlledShutdownStarted: (event) =>
    say`Broker ${event.brokerId} asked the controller to move leadership away before it shuts down.`,
  BrokerStopped: (event) =>
    event.clean
      ? say`Broker ${event.brokerId} shut down cleanly and wrote its clean-shutdown marker.`
      : say`Broker ${event.brokerId} shut down ${span('out', 'uncleanly')}.`,
  LogRecovered: (event) =>
    event.discardedBytes === 0
      ? say`Broker ${event.brokerId} recovered ${partitionName(event)} up to offset ${event.logEndOffset}${event.indexProblems.length === 0 ? '' : '; a missing or corrupt index was rebuilt from the log'}.`
      : say`Broker ${event.brokerId} recovered ${partitionName(event)} up to offset ${event.logEndOffset}; the next batch ${CUT_REASONS[event.cutReason]}, so ${span('out', byteSize(event.discardedBytes))} was discarded.`,
  BecameLeader: (event) =>
    say`${span('leader', `Broker ${event.brokerId}`)} became the leader of ${partitionName(event)} in ${epoch(event.leaderEpoch)}, with ISR [${idList(event.isr, 'empty')}].`,
  BecameFollower: (event) =>
    say`Broker ${event.brokerId} became a follower of ${leader(event.leader)} for ${partitionName(event)} in ${epoch(event.leaderEpoch)}.`,
  ReplicaStopped: (event) =>
    say`Broker ${event.brokerId} ${event.deleted ? 'deleted its replica' : 'stopped its replica'} of ${partitionName(event)}.`,
  RecordsAppended: (event) =>
    say`Broker ${event.brokerId} appended ${offsetRange(event.baseOffset, event.logEndOffset)} to ${partitionName(event)}.`,
  SegmentsDeleted: (event) =>
    say`Broker ${event.brokerId} deleted ${pluralize(event.baseOffsets.length, 'segment')} of ${partitionName(event)}, ${DELETION_REASONS[event.reason]}.${DETAIL} The log start offset is now ${event.logStartOffset}.`,
  LogStartOffsetIncremented: (event) =>
    say`On broker ${event.brokerId}, the log start offset of ${partitionName(event)} moved to ${event.logStartOffset}, ${event.reason === 'clientRecordDeletion' ? 'at a client’s request' : 'to match the leader'}.`,
  LogCleaningStarted: (event) =>
    say`The log cleaner on broker ${event.brokerId} is compacting ${partitionName(event)}; offsets ${event.firstDirtyOffset} to ${event.firstUncleanableOffset - 1} are dirty.`,
  LogCleaned: (event) =>
    say`The log cleaner on broker ${event.brokerId} kept ${event.kept} of ${pluralize(event.records, 'record')} in ${partitionName(event)}, the latest for each key${event.tombstones === 0 ? '' : `, including ${pluralize(event.tombstones, 'tombstone')}`}: ${byteSize(event.bytesBefore)} in ${pluralize(event.segments.length, 'segment')} became ${byteSize(event.bytesAfter)} in ${event.cleanedSegments.length}.`,
  LogUncleanable: (event) =>
    say`The log cleaner on broker ${event.brokerId} found a batch in ${partitionName(event)} that ${span('out', 'cannot be read')}.${DETAIL} It will skip this log until the broker restarts.`,
  LogCleaningAborted: (event) =>
    say`The log cleaner on broker ${event.brokerId} stopped compacting ${partitionName(event)} because the log changed.`,
  SegmentRolled: (event) =>
    say`Broker ${event.brokerId} rolled a new segment of ${partitionName(event)} at offset ${event.baseOffset}.`,
  HighWatermarkAdvanced: (event) =>
    say`On broker ${event.brokerId}, the high watermark of ${partitionName(event)} advanced to ${span('water', event.highWatermark)}${event.role === 'leader' ? '' : ', as reported by the leader'}.`,
  LogTruncated: (event) =>
    say`Broker ${event.brokerId} ${span('out', 'truncated')} ${partitionName(event)} from offset ${event.from} to ${span('out', event.to)}, ${TRUNCATION_REASONS[event.reason]}${discarded(event)}.`,
  IsrChangeRequested: (event) =>
    say`Broker ${event.brokerId} asked the controller to ${event.change === 'shrink' ? 'remove' : 'add'} ${brokers(event.replicas)} ${event.change === 'shrink' ? 'from' : 'to'} the ISR for ${partitionName(event)}.`,
  IsrChangeRefused: (event) =>
    say`Broker ${event.brokerId}’s ISR change for ${partitionName(event)} was rejected: ${span('out', event.error)}.`,
  IsrShrunk: (event) =>
    say`The leader, broker ${event.brokerId}, got confirmation that ${brokers(event.removed)} left the ISR for ${partitionName(event)}: [${span('isr', idList(event.isr, 'empty'))}].`,
  IsrExpanded: (event) =>
    say`The leader, broker ${event.brokerId}, got confirmation that ${brokers(event.added)} joined the ISR for ${partitionName(event)}: [${span('isr', idList(event.isr, 'empty'))}].`,
  RequestRefused: (event) =>
    say`Broker ${event.brokerId} rejected a ${event.api} request from ${event.from} for ${event.topic === '' ? 'an unknown topic' : partitionName(event)}: ${span('out', event.error)}${reasonOf(event.error, errorReasonsEn, event.api)}.`,
  ControlRequestRefused: (event) =>
    event.error === 'STALE_CONTROLLER_EPOCH'
      ? say`Broker ${event.brokerId} rejected ${event.api} from broker ${event.controllerId}: ${span('out', event.error)}. Controller epoch ${event.controllerEpoch} is stale; the current one is ${event.latestControllerEpoch}.`
      : say`Broker ${event.brokerId} rejected ${event.api} from controller ${event.controllerId}: ${span('out', event.error)}. It was addressed to an earlier broker epoch.`,
  BrokerConfigChanged: (event) =>
    say`Broker ${event.brokerId} applied ${event.changes.join(', ')}, set for ${event.forAll ? 'the whole cluster' : 'this broker only'}.`,
  TopicConfigChanged: (event) =>
    say`Broker ${event.brokerId} applied ${event.changes.join(', ')} to topic ${event.topic}.`,
  ClientQuotaChanged: ({ brokerId, clientId, kind, quotaBytesPerSecond: quota }) => {
    const subject = clientId === null ? `the default ${kind} quota` : `the ${kind} quota of client id ${clientId}`;
    return quota === null
      ? say`Broker ${brokerId} removed ${subject}.`
      : say`Broker ${brokerId} set ${subject} to ${byteSize(quota)} per second.`;
  },
  ClientThrottled: (event) =>
    say`Broker ${event.brokerId} throttled ${event.from} for ${event.throttleTimeMs} ms: client id ${event.clientId} exceeded its ${event.kind} quota of ${byteSize(event.quotaBytesPerSecond)} per second.`,
  ...coordinatorsInEnglish,
  ...shareGroupsInEnglish,
  ...quorumInEnglish,
  ...groupsInEnglish,
  HighWatermarksCheckpointed: (event) => say`Broker ${event.brokerId} checkpointed its high watermarks to disk.`,

  ControllerElected: (event) =>
    say`${span('control', `Broker ${event.brokerId}`)} became the controller in ${span('control', `controller epoch ${event.controllerEpoch}`)}.`,
  ControllerResigned: (event) =>
    say`Broker ${event.brokerId} is no longer the controller (controller epoch ${event.controllerEpoch}).`,
  BrokerFailureHandled: (event) =>
    say`The controller detected that ${brokers(event.brokerIds)} ${event.brokerIds.length === 1 ? 'is' : 'are'} ${span('out', 'no longer registered')} in ZooKeeper, and is updating ${event.brokerIds.length === 1 ? 'its' : 'their'} partitions.`,
  BrokerStartupHandled: (event) =>
    say`The controller detected that ${brokers(event.brokerIds)} registered, and is sending ${event.brokerIds.length === 1 ? 'it the state of its replicas' : 'them the state of their replicas'}.`,
  LogDirFailureHandled: (event) =>
    say`The controller learned that a log directory failed on ${brokers(event.brokerIds)}, and is checking which replicas are ${span('out', 'offline')}.`,
  LeaderElected: (event) =>
    event.leader < 0
      ? say`${span('out', `${partitionName(event)} has no leader`)} in leader epoch ${event.leaderEpoch}; its ISR is ${event.isr.length === 0 ? 'empty' : `[${idList(event.isr, '')}]`}. Removing a leader and electing one each increment the epoch.`
      : say`The controller elected ${leader(event.leader)} as the leader of ${partitionName(event)} in ${epoch(event.leaderEpoch)}, ${event.strategy === 'unclean' ? span('out', STRATEGIES.unclean) : STRATEGIES[event.strategy]}.${event.removalEpoch === undefined ? '' : ` The old leader was removed in leader epoch ${event.removalEpoch}.`}`,
  IsrChanged: (event) => {
    const { removed, added } = isrChange(event);
    if (removed.length > 0 && added.length === 0)
      return say`The ISR for ${partitionName(event)} shrank to [${span('isr', idList(event.isr, 'empty'))}]: ${span('out', brokers(removed))} ${removed.length === 1 ? 'was' : 'were'} removed.`;
    if (added.length > 0 && removed.length === 0)
      return say`The ISR for ${partitionName(event)} expanded to [${span('isr', idList(event.isr, 'empty'))}]: ${span('isr', brokers(added))} caught up.`;
    if (removed.length === 0)
      return say`The ISR for ${partitionName(event)} is still [${span('isr', idList(event.isr, 'empty'))}].`;
    return say`The ISR for ${partitionName(event)} changed from [${idList(event.previousIsr, 'empty')}] to [${span('isr', idList(event.isr, 'empty'))}].`;
  },
  TopicCreated: (event) =>
    say`Topic ${span('strong', event.topic)} was created with ${pluralize(event.partitionCount, 'partition')}.`,
  LeaderEpochRaised: (event) =>
    say`${partitionName(event)} moved to ${epoch(event.leaderEpoch)} to announce its replicas, [${idList(event.replicas, 'none')}]. The leader is still ${event.leader < 0 ? 'none' : leader(event.leader)}.`,
  PartitionsAdded: (event) =>
    say`Topic ${span('strong', event.topic)} was expanded by ${pluralize(event.partitionCount, 'partition')}.`,
  TopicDeletionQueued: (event) =>
    say`Topic ${span('strong', event.topic)} is marked for ${span('out', 'deletion')}.${DETAIL} The controller will start when all its replicas are reachable.`,
  TopicDeletionHalted: (event) =>
    say`The deletion of topic ${span('strong', event.topic)} ${span('out', 'is waiting')} ${event.waitsFor.length === 0 ? 'for a reassignment to finish' : `for ${brokers(event.waitsFor)}`}.`,
  TopicDeleted: (event) =>
    say`Topic ${span('strong', event.topic)} was ${span('out', 'deleted')} from ${isKRaft(servers) ? 'the metadata' : 'every replica and from ZooKeeper'}.${DETAIL}${isKRaft(servers) ? ' Each broker removes its replicas when it replays the record.' : ''}`,
  ReassignmentStarted: (event) =>
    event.adding.length + event.removing.length === 0
      ? say`The controller is cancelling the reassignment of ${partitionName(event)}.${DETAIL} Its replicas return to [${span('strong', idList(event.replicas, 'none'))}].`
      : say`The controller is reassigning ${partitionName(event)}${event.adding.length === 0 ? '' : `, ${brokers(event.adding)} ${event.adding.length === 1 ? 'is being added' : 'are being added'}`}${event.removing.length === 0 ? '' : `, ${brokers(event.removing)} ${event.removing.length === 1 ? 'is being removed' : 'are being removed'}`}.${DETAIL} Until it finishes, the replicas are [${span('strong', idList(event.replicas, 'none'))}].`,
  ReassignmentCompleted: (event) =>
    say`The reassignment of ${partitionName(event)} finished.${DETAIL} Its replicas are [${span('isr', idList(event.replicas, 'none'))}].`,

  ZooKeeperLooking: (event) => say`zk${event.server} started leader election round ${event.round}.`,
  ZooKeeperVoted: (event) => say`zk${event.server} voted for zk${event.forServer} in round ${event.round}.`,
  ZooKeeperLeaderEstablished: (event) =>
    event.epoch === 0
      ? say`${span('control', `zk${event.server}`)} is running standalone, so its data is not replicated.`
      : say`${span('control', `zk${event.server}`)} became the ZooKeeper leader in epoch ${event.epoch}, with ${event.followers.length === 0 ? 'no followers' : event.followers.map((id) => `zk${id}`).join(', ')}.`,
  ZooKeeperFollowing: (event) => say`zk${event.server} is following zk${event.leader} in epoch ${event.epoch}.`,
  ZooKeeperQuorumLost: (event) =>
    say`zk${event.server} ${span('out', 'left the quorum')} and stopped serving clients.${DETAIL} ZooKeeper needs a majority of its servers to be connected.`,
  ZooKeeperDiskRefused: (event) =>
    say`The disk of zk${event.server} ${span('out', 'failed a write')} (${event.error}), so it serves no clients until the disk recovers.${DETAIL} The other servers continue if they have a quorum.`,
  ZooKeeperTransactionApplied: (event) =>
    say`zk${event.server} applied ${event.kind}${event.path === null ? '' : ` ${event.path}`}.`,
  ZooKeeperSessionCreated: (event) => say`A ZooKeeper session was created with a timeout of ${event.timeoutMs} ms.`,
  ZooKeeperSessionExpiring: () =>
    say`ZooKeeper received no heartbeat within the session timeout and ${span('out', 'expired')} the session.`,
  ZooKeeperSessionClosed: (event) =>
    say`${registeredBroker(event) === null ? 'A ZooKeeper session' : `The ZooKeeper session of broker ${registeredBroker(event)}`} ${event.expired ? span('out', 'expired') : 'was closed'}${event.ephemerals.length === 0 ? '' : `; ephemeral znodes deleted: ${event.ephemerals.join(', ')}`}.`,

  ...faultsInEnglish((host) => machine(servers, host)),
  ...producersInEnglish,
  ...applicationsInEnglish,
  ...consumersInEnglish,
  ...membersInEnglish(servers),
  MetadataUpdated: (event) => say`${event.client} refreshed its metadata.`,
  CommandDone: (event) => say`${event.text}`,
  CommandRefused: (event) => say`Rejected: ${span('out', event.error)}. ${event.message}`,
});

function under(dir: string): string {
  return dir === '' ? '' : ` (${dir})`;
}

/**
 * Names the truncated records. An out-of-range log may restart at another offset, so its two offsets do not describe
 * what was removed.
 */
function discarded({
  from,
  to,
  reason,
}: {
  readonly from: number;
  readonly to: number;
  readonly reason: keyof typeof TRUNCATION_REASONS;
}): string {
  if (reason === 'outOfRange' || to >= from) return '';
  return `, and discarded ${from - to === 1 ? 'record' : 'records'} ${offsetRange(to, from)}`;
}
