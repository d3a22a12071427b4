import type { Command } from '../../engine/world/command.ts';
import { say, span, type Sentence } from '../narration/sentence.ts';
import {
  controllerIdOf,
  isKRaft,
  idList,
  isrChange,
  offsetRange,
  partitionName,
  registeredBroker,
} from '../narration/format.ts';
import { externalFactsEnglish } from './external-en.ts';
import { isr, Leader, watermarkSpan, highWatermarkEnglish } from './high-watermark-en.ts';
import type { ElectionEvent } from '../view.ts';
import { clock, seconds, type WhyTemplates } from './templates.ts';
import { brokerIdOf, type Servers } from '../../engine/metadata/hosts.ts';
import { addsClient } from '../../engine/world/client-kinds.ts';
import { applicationFactsEnglish, applicationSubjectsEnglish } from './application-en.ts';
import { pluralize } from '../words-en.ts';
import { leader, brokers } from '../narration/narration-en.ts';
import { problemWordsEn } from '../network/problem-words-en.ts';

function machine(servers: Servers, host: string): string {
  const brokerId = brokerIdOf(servers, host);
  if (brokerId !== null) return `broker ${brokerId}`;
  const nodeId = controllerIdOf(servers, host);
  return nodeId === null ? host : `controller ${nodeId}`;
}

function Machine(servers: Servers, host: string): string {
  return machine(servers, host)
    .replace(/^broker /, 'Broker ')
    .replace(/^controller /, 'Controller ');
}

/** Formats a client id. Followers use ids such as `broker-1`. */
function sender(clientId: string): string {
  return clientId.replace(/^broker-(\d+)$/, 'Broker $1');
}

/** Formats a range as `offset 4` or `offsets 4–6`. */
function offsets({ baseOffset, logEndOffset }: { readonly baseOffset: number; readonly logEndOffset: number }): string {
  return `${logEndOffset - baseOffset <= 1 ? 'offset' : 'offsets'} ${offsetRange(baseOffset, logEndOffset)}`;
}

function lostOffsets({ offset, end }: { readonly offset: number; readonly end: number }): string {
  return offsets({ baseOffset: offset, logEndOffset: end });
}

const REBALANCE_REASONS = {
  memberJoined: 'joined',
  memberRejoined: 'rejoined',
  leaderRejoined: 'rejoined as the group leader',
  protocolsChanged: 'changed its subscription or assignors',
  partitionsRevoked: 'revoked partitions',
  memberLeft: 'left',
  sessionExpired: 'missed its session timeout',
  syncExpired: 'did not request its assignment',
  assignmentNotStored: 'did not receive its assignment',
  overCapacity: 'exceeded group.max.size',
} as const;

const ELECTION_KINDS: Readonly<Partial<Record<ElectionEvent['strategy'], string>>> = {
  unclean: ', in an unclean election',
  eligible: ', from the eligible leader replicas (ELR)',
  lastKnownLeader: ', as its last known leader',
};

export const whyEnglish = (servers: Servers): WhyTemplates => ({
  subjects: {
    highWatermarkAt: highWatermarkEnglish.highWatermarkAt,
    leads: ({ key, leader: id, leaderEpoch }) =>
      say`Why is ${leader(id)} the leader of ${key} in ${span('leader', `leader epoch ${leaderEpoch}`)}?`,
    hasNoLeader: ({ key }) => say`Why does ${key} have no leader?`,
    inIsr: ({ key, brokerId }) => say`Why is broker ${brokerId} in the ISR for ${key}?`,
    outOfIsr: ({ key, brokerId }) => say`Why is broker ${brokerId} ${span('out', 'out of the ISR')} for ${key}?`,
    produceWaits: ({ host }) => say`Why is ${host} waiting?`,
    produceDone: ({ host }) => say`Why does ${host} have no pending records?`,
    produceRefused: ({ host, error }) => say`Why did ${host} get ${span('out', error)}?`,
    ...applicationSubjectsEnglish,
    externalFine: ({ name }) => say`Is anything wrong with ${name}?`,
    externalFailing: ({ name }) => say`Why did requests from ${name} fail?`,
    consumerIdle: ({ host }) => say`Why does ${host} have nothing to read?`,
    consumerNotReading: ({ host }) => say`Why is ${host} not reading?`,
    consumerLags: ({ host, lag }) => say`Why is ${host} ${pluralize(lag, 'record')} behind?`,
    machineUp: ({ host }) => say`Why is ${machine(servers, host)} running?`,
    machineDown: ({ host }) => say`Why is ${machine(servers, host)} not responding?`,
    controller: ({ brokerId }) =>
      isKRaft(servers)
        ? say`Why is ${span('control', `controller ${brokerId}`)} the active controller?`
        : say`Why is ${span('control', `broker ${brokerId}`)} the controller?`,
    noController: () => say`Why is there no controller?`,
    quorum: () => say`Why does ZooKeeper have a quorum?`,
    noQuorum: () => (isKRaft(servers) ? say`Why can the metadata not change?` : say`Why is ZooKeeper unavailable?`),
    message: ({ from, to, api, answer: explanation }) =>
      say`Why did ${machine(servers, from)} send this ${api} ${explanation ? 'response' : 'request'} to ${machine(servers, to)}?`,
    recordLost: (lost) =>
      say`Why ${lost.end - lost.offset === 1 ? 'was the record' : 'were the records'} at ${lostOffsets(lost)} of ${lost.key} ${span('out', 'lost')}?`,
    event: () => [],
  },
  facts: {
    ...highWatermarkEnglish.facts,
    ...applicationFactsEnglish,
    ...externalFactsEnglish,
    mayLag: (fact) =>
      fact.isOver
        ? say`It exceeded replica.lag.time.max.ms (${seconds(fact.maxLagMs)}) at ${clock(fact.untilUs)}, so the leader is trying to remove it from the ISR.`
        : say`It can stay in the ISR until ${clock(fact.untilUs)} (replica.lag.time.max.ms, ${seconds(fact.maxLagMs)}).`,
    lagLimit: (fact) =>
      say`It stays in the ISR unless it lags for ${seconds(fact.maxLagMs)} (replica.lag.time.max.ms).`,
    scenarioBegan: () => say`This is part of the scenario’s setup.`,
    ordinary: () => say`This is normal operation, with no special cause.`,
    beforeHistory: () => say`It is older than the history that this cluster keeps, so its causes cannot be traced.`,
    addressProblem: ({ problem }) => say`${problemWordsEn.sentence(problem)}`,
    addressRule: ({ kind }) => say`${problemWordsEn.rules[kind]}`,
    listenerUsed: ({ listener }) =>
      say`The client came in through the listener ${listener}, so the metadata has the addresses that advertised.listeners gives for that name.`,
    untraced: () => say`No earlier event was found that caused it.`,
    answers: (fact) => say`It is the response to a ${fact.api} request.`,
    periodicRequest: (fact) => say`${Machine(servers, fact.from)} sends this regularly, with no special cause.`,
    isLeader: (fact) => say`${Leader(fact.brokerId)} is the leader, and the leader is always in sync.`,
    starts: (fact) => say`Broker ${fact.brokerId} is starting and loading its logs.`,
    isrExpansionRequested: (fact) =>
      say`Broker ${fact.brokerId} has caught up, and ${leader(fact.leader)} is adding it to the ISR.`,
    isrUnchanged: (fact) =>
      fact.leader < 0
        ? say`The controller removes failed brokers from the ISR, but never the last one.`
        : say`The ISR is unchanged: ${leader(fact.leader)} cannot update it now, and the controller has not done so yet.`,
    lastToReplicate: (fact) =>
      say`Broker ${fact.brokerId} was the last in-sync replica to replicate offset ${fact.offset}.`,
    outOfDate: (fact) => say`${sender(fact.from)} had stale metadata about the leader.`,
    ahead: (fact) =>
      say`${sender(fact.from)} had a newer leader epoch, which broker ${fact.brokerId} had not received yet.`,
    timedOut: () => say`The request timed out before its records were committed (acks=all).`,
    sequenceGap: (fact) =>
      say`Broker ${fact.brokerId} accepts batches from ${fact.client} only in sequence, and an earlier batch was missing from its log.`,
    batchRefused: (fact) => say`Broker ${fact.brokerId} had rejected an earlier batch: ${span('out', fact.error)}.`,
    lacksBatch: (fact) =>
      fact.writer === fact.brokerId
        ? say`Broker ${fact.writer} had appended it, but later lost it.`
        : say`Broker ${fact.writer} had appended it, but broker ${fact.brokerId} had not replicated it.`,
    partitionNotInMetadata: (fact) =>
      say`Broker ${fact.brokerId} had not yet received metadata for ${fact.key} from the controller (${isKRaft(servers) ? 'the metadata log' : 'UpdateMetadata'}).`,
    noSuchPartition: (fact) => say`Broker ${fact.brokerId} had no metadata for partition ${fact.key}.`,
    highWatermarkHeld: () => say`The high watermark does not advance while too few replicas are in sync.`,
    notLeadingYet: (fact) =>
      say`Broker ${fact.brokerId} had not yet ${isKRaft(servers) ? 'replayed the metadata record that made it the leader' : 'been notified that it is the leader (LeaderAndIsr)'}.`,
    followerBehindOffset: (fact) => say`Broker ${fact.brokerId} was a follower and had not replicated that far yet.`,
    startsWithoutMetadata: () => say`A broker starts without metadata, because it keeps metadata only in memory.`,
    deposed: (fact) =>
      say`Broker ${fact.brokerId} had not learned that ${leader(fact.leader)} had replaced it as the leader.`,
    outOfRange: (fact) =>
      say`${sender(fact.from)} requested offset ${fact.offset}, but the log on broker ${fact.brokerId} ${fact.offset > fact.bound ? 'ended' : 'started'} at ${fact.bound}.`,
    removedFirst: (fact) =>
      say`A new controller removes a failed leader before it elects a new one. The removal used leader epoch ${fact.leaderEpoch}.`,
    oldController: (fact) => say`Broker ${fact.brokerId} had sent it with controller epoch ${fact.controllerEpoch}.`,
    newerController: (fact) =>
      say`Broker ${fact.brokerId} had already seen controller epoch ${fact.controllerEpoch}, so it rejects older ones.`,
    oldRegistration: (fact) =>
      say`Broker ${fact.controllerId} had addressed it to broker ${fact.brokerId} with broker epoch ${fact.brokerEpoch}.`,
    registeredAgain: (fact) =>
      say`Broker ${fact.brokerId} had re-registered in ZooKeeper and received broker epoch ${fact.brokerEpoch}.`,
    oldLeader: (fact) => say`Broker ${fact.brokerId} had sent the request with a stale leader epoch for ${fact.key}.`,
    ineligible: (fact) =>
      say`The controller saw broker ${fact.brokerId} as ${fact.isStopping ? 'shutting down' : isKRaft(servers) ? 'fenced' : 'not registered'}, and does not allow such a broker in the ISR.`,
    oldProducer: (fact) =>
      say`${fact.client} still had producer epoch ${fact.producerEpoch} for ${fact.transactionalId}, and only the latest epoch can write.`,
    idTaken: (fact) =>
      say`${fact.client} had also initialized ${fact.transactionalId} (InitProducerId), so the coordinator bumped the producer epoch.`,
    adminRejected: (fact) => say`${Machine(servers, fact.host)} rejected the ${fact.api} request.`,
    timeoutResponse: (fact) =>
      say`${Machine(servers, fact.host)} could not complete ${fact.api} before the request timed out.`,
    stoppedAt: (fact) => say`The command failed on the ${fact.api} response from ${machine(servers, fact.host)}.`,
    gaveUp: (fact) => say`The admin client timed out after ${seconds(fact.waitedMs)} (default.api.timeout.ms).`,
    commandIssued: (fact) => say`The command ${span('strong', fact.name)} had been issued at ${clock(fact.atUs)}.`,
    noSuchTopic: (fact) => say`Topic ${fact.topic} did not exist.`,
    tooFewBrokers: (fact) =>
      say`Replication factor ${fact.replicationFactor} needs that many brokers, but only ${pluralize(fact.count, 'broker')} ${fact.count === 1 ? 'was' : 'were'} registered.`,
    alreadyPreferred: (fact) =>
      say`${Leader(fact.leader)} was already the leader of ${fact.key}, so no election was needed.`,
    preferredUnavailable: (fact) =>
      say`Broker ${fact.brokerId} is the preferred leader, but can be elected only while it is running and in the ISR.`,
    noReplicaAlive: (fact) => say`No replica of ${fact.key} was running, so even an unclean election had no candidate.`,
    groupActive: (fact) => say`Group ${fact.group} still had members, whose commits would overwrite the new offset.`,
    controllerNeeded: (fact) => say`Only the controller can do this, and the controller was broker ${fact.brokerId}.`,
    lagged: (fact) =>
      say`Broker ${fact.brokerId} had lagged behind ${leader(fact.leader)} for ${seconds(fact.maxLagMs)} (replica.lag.time.max.ms).`,
    sessionExpired: (fact) =>
      say`ZooKeeper received no heartbeat from broker ${fact.brokerId} for ${seconds(fact.timeoutMs)} and expired its session.`,
    sessionLasts: (fact) =>
      say`Its ZooKeeper session expires after ${seconds(fact.timeoutMs)} without a heartbeat. Only then can a new leader be elected.`,
    fencedAt: (fact) =>
      say`Without a heartbeat, the active controller fences broker ${fact.brokerId} at ${clock(fact.atUs)} (broker.session.timeout.ms, ${seconds(fact.timeoutMs)}). Fencing removes it from every ISR and elects new leaders.`,
    needsHighWatermark: (fact) =>
      say`Broker ${fact.brokerId} last fetched from offset ${fact.offset}. It joins the ISR when it reaches the high watermark, ${watermarkSpan(fact.highWatermark)}.`,
    caughtUp: (fact) => say`Broker ${fact.brokerId} has caught up with the leader, up to offset ${fact.offset}.`,
    quorum: (fact) =>
      fact.running < fact.needed
        ? say`At most ${fact.running} of ${fact.servers} ${isKRaft(servers) ? 'controllers' : 'ZooKeeper servers'} ${fact.running === 1 ? 'is' : 'are'} connected, but a quorum needs ${fact.needed}.`
        : say`${fact.running} of ${fact.servers} ${isKRaft(servers) ? 'controllers' : 'ZooKeeper servers'} are connected, but have not elected a leader yet.`,
    epochEnded: (fact) =>
      say`The leader, ${leader(fact.leader)}, does not have these records from offset ${fact.offset} onward.`,
    truncatesToHighWatermark: () =>
      say`Without leader epochs, a follower truncates to its own high watermark, regardless of the leader’s log.`,
    votes: ({ nodeId, epoch, voters, voterCount }) =>
      say`Controller ${nodeId} won quorum epoch ${epoch} with ${voters.length} of ${pluralize(voterCount, 'vote')}: ${voters.map((id) => (id === nodeId ? 'its own' : `controller ${id}’s`)).join(' and ')}.`,
    skippedEpochs: ({ first, last, candidates }) =>
      say`Each election raises the epoch, and ${first === last ? `quorum epoch ${last}` : `quorum epochs ${first}–${last}`} had no active controller${candidates.length > 1 ? `: controllers ${candidates.join(' and ')} each voted for themselves` : candidates.length === 1 ? `: controller ${candidates.join()} stood, but could not gather a majority` : ''}.`,
    notAcknowledged: () => say`These records had not been acknowledged.`,
    notReplicated: (fact) =>
      fact.as === 'loser'
        ? say`Broker ${fact.brokerId} was in the ISR, but had lost ${lostOffsets(fact)} from its log.`
        : say`Broker ${fact.brokerId} had not replicated ${lostOffsets(fact)}, and ${fact.as === 'member' ? 'was still in the ISR' : 'was not in the ISR'}.`,
    acknowledged: (fact) => {
      const retained = `${lostOffsets(fact)} ${fact.end - fact.offset === 1 ? 'was' : 'were'} written`;
      return fact.acks === -1
        ? say`${fact.client} had received an acknowledgment that ${retained} (acks=all).`
        : say`${fact.client} used acks=${fact.acks}, so only broker ${fact.brokerId} acknowledged that ${retained}.`;
    },
    requestAt: (fact) => say`Its request for ${fact.key} is in flight or waiting on ${leader(fact.brokerId)}.`,
    acksAll: (fact) =>
      say`${Leader(fact.brokerId)} has appended the batch, and will respond when the high watermark reaches ${watermarkSpan(fact.requiredOffset)} (acks=all).`,
    recordsWait: (fact) =>
      say`${pluralize(fact.count, 'record')} for ${fact.key} ${fact.count === 1 ? 'is' : 'are'} not acknowledged yet.`,
    awaitsCoordinator: (fact) =>
      say`It is waiting for the coordinator of ${fact.transactionalId} to respond to ${fact.operation}, and cannot send records until then.`,
    throttled: (fact) => say`${Leader(fact.brokerId)} is throttling it, because its client.id has exceeded a quota.`,
    lingers: () => say`The batch is waiting for more records (linger.ms), for an in-flight request, or for a retry.`,
    allAcknowledged: (fact) =>
      fact.count === 0
        ? say`It has sent nothing yet.`
        : say`No records are waiting; ${pluralize(fact.count, 'record')} ${fact.count === 1 ? 'was' : 'were'} acknowledged.`,
    membersAndPartitions: (fact) =>
      say`Group ${fact.group} has ${pluralize(fact.members, 'member')} for ${pluralize(fact.partitions, 'partition')}.`,
    assigned: (fact) =>
      say`${fact.partitions.join(', ')} ${fact.partitions.length === 1 ? 'is' : 'are'} assigned to it, and it is about to receive the assignment.`,
    oneMemberEach: () => say`Each partition is read by only one member, which preserves the order of its records.`,
    readAll: (fact) =>
      fact.position === 0
        ? say`Nothing is committed in ${fact.key} yet.`
        : say`It has read all committed records in ${fact.key}, up to offset ${watermarkSpan(fact.position)}.`,
    uncommittedRecords: (fact) =>
      say`${pluralize(fact.count, 'record')} beyond that ${fact.count === 1 ? 'is' : 'are'} not committed, so consumers cannot read ${fact.count === 1 ? 'it' : 'them'} yet.`,
    paused: () => say`The application paused it, so it stays in the group but fetches nothing.`,
    processing: (fact) =>
      say`The application takes ${fact.processingMs} ms per record; ${fact.waiting} ${fact.waiting === 1 ? 'is waiting' : 'are waiting'} to be processed.`,
    behind: (fact) =>
      say`It has read ${fact.key} up to offset ${fact.position}; the high watermark is ${watermarkSpan(fact.highWatermark)}.`,
    fetchInFlight: (fact) => say`More records will arrive with the next Fetch response from ${leader(fact.brokerId)}.`,
    openTransaction: (fact) =>
      say`A transaction has been open since offset ${fact.offset}, and read_committed waits for it to end.`,
    rebalancing: (fact) =>
      fact.keepsConsuming
        ? say`Group ${fact.group} is rebalancing. Its members keep reading, and revoke only the partitions that move.`
        : say`Group ${fact.group} is rebalancing, and no member has partitions until it finishes.`,
    looksUp: () => say`It has just started and is fetching metadata for its topic.`,
    processorStep: ({ step }) =>
      ({
        starting: say`It waits for initTransactions(), which first ends any open transaction of its transactional.id.`,
        writing: say`It waits until the output of its last poll is acknowledged.`,
        committing: say`Its output is written, and it polls again after committing its input offsets.`,
        aborting: say`It is aborting its transaction, and will then return to the committed offsets.`,
        fenced: say`It is fenced: another instance took its transactional.id, or its transaction timed out.`,
      })[step],
    seeks: () => say`It is still looking up its starting offset.`,
    noGroupYet: () => say`It has not joined a group yet: it is finding its coordinator or waiting to join.`,
  },
  events: {
    ProcessKilled: (_, host) => say`${Machine(servers, host)} was ${span('out', 'killed')} (SIGKILL).`,
    ProcessStopping: (_, host) => say`${Machine(servers, host)} began a graceful shutdown (SIGTERM).`,
    ProcessPaused: (_, host) => say`${Machine(servers, host)} was ${span('out', 'paused')} (SIGSTOP).`,
    ProcessResumed: (_, host) => say`${Machine(servers, host)} resumed (SIGCONT).`,
    ProcessStarting: (_, host) => say`${Machine(servers, host)} was started.`,
    PoweredOff: (_, host) => say`${Machine(servers, host)} ${span('out', 'lost power')}.`,
    LinkCut: (event, host) =>
      say`The network link between ${machine(servers, host)} and ${machine(servers, event.to)} was ${span('out', 'cut')}.`,
    LinkHealed: (event, host) =>
      say`The network link between ${machine(servers, host)} and ${machine(servers, event.to)} was restored.`,
    BrokerFailureHandled: (event, host) =>
      say`The controller, ${machine(servers, host)}, detected that ${brokers(event.brokerIds)} ${event.brokerIds.length === 1 ? 'was' : 'were'} offline.`,
    BrokerStartupHandled: (event, host) =>
      say`The controller, ${machine(servers, host)}, detected that ${brokers(event.brokerIds)} had registered.`,
    TopicCreated: (event) => say`Topic ${event.topic} was created.`,
    TopicDeletionQueued: (event) => say`The controller began to delete topic ${event.topic}.`,
    BrokerRegistered: (event) =>
      say`Broker ${event.brokerId} registered ${isKRaft(servers) ? 'with the controller' : 'in ZooKeeper'}.`,
    LeaderElected: (event) =>
      event.leader < 0
        ? say`The controller left ${partitionName(event)} without a leader, with ${event.isr.length === 0 ? 'an empty ISR' : 'ISR '}${event.isr.length === 0 ? '' : isr(event.isr)}.`
        : say`The controller elected ${leader(event.leader)} as the leader of ${partitionName(event)} in leader epoch ${event.leaderEpoch}${ELECTION_KINDS[event.strategy] ?? ''}.`,
    IsrChanged: (event) => {
      const { removed, added } = isrChange(event);
      if (removed.length > 0)
        return say`The ISR for ${partitionName(event)} shrank to ${isr(event.isr)}: ${brokers(removed)} ${removed.length === 1 ? 'was' : 'were'} removed.`;
      return say`The ISR for ${partitionName(event)} became ${isr(event.isr)}${added.length === 0 ? '' : `: ${brokers(added)} ${added.length === 1 ? 'was' : 'were'} added`}.`;
    },
    IsrChangeRequested: (event) =>
      event.change === 'expand'
        ? say`Broker ${idList(event.replicas, '?')} had caught up, and ${leader(event.brokerId)} asked to add it to the ISR.`
        : say`${Leader(event.brokerId)} asked to remove ${brokers(event.replicas)} from the ISR.`,
    BecameLeader: (event) => say`${Leader(event.brokerId)} became the leader in leader epoch ${event.leaderEpoch}.`,
    BecameFollower: (event) => say`Broker ${event.brokerId} became a follower of ${leader(event.leader)}.`,
    LeaderEpochRaised: (event) =>
      say`${partitionName(event)} moved to leader epoch ${event.leaderEpoch} with the same leader.`,
    ReassignmentStarted: (event) =>
      say`A reassignment of ${partitionName(event)} started${event.adding.length === 0 ? '' : `, adding ${brokers(event.adding)}`}${event.removing.length === 0 ? '' : `, removing ${brokers(event.removing)}`}.`,
    LogDirFailed: (event) =>
      say`Broker ${event.brokerId} took its log directory ${event.dir} ${span('out', 'offline')} (${event.error}).`,
    LogDirFailureHandled: () => say`The controller learned that a log directory had failed.`,
    DiskReplaced: (_, host) =>
      say`The disk of ${machine(servers, host)} was replaced with ${span('out', 'an empty one')}.`,
    DiskBroken: (_, host) => say`A disk of ${machine(servers, host)} ${span('out', 'failed')}.`,
    DiskFilled: (_, host) => say`The disk of ${machine(servers, host)} was ${span('out', 'full')}.`,
    PageCorrupted: (event, host) => say`A bit of ${event.path} ${span('out', 'flipped')} on ${machine(servers, host)}.`,
    TransactionBegun: (event) => say`${event.client} began a transaction.`,
    LogTruncated: (event) =>
      say`Broker ${event.brokerId} truncated ${partitionName(event)} from offset ${event.from} to ${event.to}.`,
    RecordsAppended: (event) =>
      event.role === 'leader'
        ? say`${Leader(event.brokerId)} appended ${offsets(event)}.`
        : say`Broker ${event.brokerId} replicated ${offsets(event)}.`,
    HighWatermarkAdvanced: (event) =>
      say`The high watermark advanced from ${event.previous} to ${watermarkSpan(event.highWatermark)}.`,
    RequestRefused: (event) => say`Broker ${event.brokerId} rejected it: ${span('out', event.error)}.`,
    RecordsFailed: (event) => say`${event.client} failed to send ${pluralize(event.recordCount, 'record')}.`,
    ControllerElected: (event) =>
      say`${span('control', `Broker ${event.brokerId}`)} was the first to create /controller.`,
    RaftRoleChanged: ({ nodeId, reason }) => {
      if (reason === 'fetchTimeout')
        return say`Controller ${nodeId} could not fetch from the leader of the quorum for controller.quorum.fetch.timeout.ms, and asked for votes.`;
      if (reason === 'leaderResigned')
        return say`The leader of the quorum notified controller ${nodeId} that it had resigned (EndQuorumEpoch).`;
      if (reason === 'checkQuorum')
        return say`Controller ${nodeId} resigned, because no majority of the voters was fetching from it.`;
      return reason === 'discovered'
        ? say`Controller ${nodeId} learned of a newer quorum epoch.`
        : say`Controller ${nodeId} resigned.`;
    },
    ControllerActivated: (event) =>
      say`${span('control', `Controller ${event.nodeId}`)} won the votes of a majority in quorum epoch ${event.controllerEpoch}.`,
    BrokerSessionExpired: (event) =>
      say`The active controller received no heartbeat from broker ${event.brokerId} for ${seconds(event.sessionTimeoutMs)} (broker.session.timeout.ms) and fenced it.`,
    ZooKeeperSessionClosed: (event) =>
      say`${registeredBroker(event) === null ? 'A client' : `Broker ${registeredBroker(event)}`} closed its ZooKeeper session.`,
    ZooKeeperQuorumLost: (event) => say`zk${event.server} ${span('out', 'left the quorum')}.`,
    ZooKeeperLeaderEstablished: (event) =>
      say`zk${event.server} was elected, with ${event.followers.length === 0 ? 'no followers' : event.followers.map((id) => `zk${id}`).join(' and ')}.`,
    GroupRebalanceStarted: (event) =>
      say`${event.clientId} ${REBALANCE_REASONS[event.reason]}, so group ${event.groupId} rebalanced.`,
    GroupMemberRemoved: (event) =>
      event.reason === 'left'
        ? say`${event.clientId} left group ${event.groupId}.`
        : say`The coordinator timed out waiting for ${event.clientId}.`,
  },
  command: (command) => commandInEnglish(servers, command),
});

function commandInEnglish(servers: Servers, command: Command): Sentence {
  switch (command.type) {
    case 'killProcess':
      return say`A command killed ${machine(servers, command.machine)}.`;
    case 'stopProcess':
      return say`A command shut down ${machine(servers, command.machine)}.`;
    case 'pauseProcess':
      return say`A command paused ${machine(servers, command.machine)}.`;
    case 'resumeProcess':
      return say`A command resumed ${machine(servers, command.machine)}.`;
    case 'powerOff':
      return say`A command powered off ${machine(servers, command.machine)}.`;
    case 'start':
      return say`A command started ${machine(servers, command.machine)}.`;
    case 'cutLink':
      return say`A command cut the network link between ${machine(servers, command.from)} and ${machine(servers, command.to)}.`;
    case 'healLink':
      return say`A command restored the network link between ${machine(servers, command.from)} and ${machine(servers, command.to)}.`;
    case 'zone':
      return say`A command ${{ powerOff: 'powered off', start: 'started', isolate: 'isolated', reconnect: 'reconnected' }[command.action]} zone ${command.rack}.`;
    case 'siteReload':
      return say`The whole cluster lost power.`;
    case 'failDisk':
      return say`A command failed a disk of ${machine(servers, command.machine)}.`;
    case 'fillDisk':
      return say`A command filled the disk of ${machine(servers, command.machine)}.`;
    case 'replaceDisk':
      return say`A command replaced the disk of ${machine(servers, command.machine)}.`;
    case 'healDisk':
    case 'freeDisk':
      return say`A command restored the disk of ${machine(servers, command.machine)}.`;
    case 'electLeaders':
      return command.electionType === 'PREFERRED'
        ? say`A command requested a preferred leader election.`
        : say`A command requested an unclean leader election.`;
    case 'createTopic':
      return say`A command created topic ${command.topic}.`;
    case 'createPartitions':
      return say`A command added partitions to topic ${command.topic}.`;
    case 'deleteTopic':
      return say`A command deleted topic ${command.topic}.`;
    case 'alterPartitionReassignments':
      return say`A command reassigned the replicas of ${partitionName(command)}.`;
    case 'produce':
      return say`A command made ${command.client} send a record.`;
    case 'beginTransaction':
      return say`A command made ${command.client} begin a transaction.`;
    case 'commitTransaction':
      return say`A command made ${command.client} commit its transaction.`;
    case 'abortTransaction':
      return say`A command made ${command.client} abort its transaction.`;
    default:
      if (addsClient(command)) return say`A command added ${command.name}.`;
      return say`The command ${span('strong', command.type)} was issued.`;
  }
}
