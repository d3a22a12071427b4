import type { Command } from '../../engine/world/command.ts';
import { say, span, type Sentence } from '../narration/sentence.ts';
import { idList, isrChange, pluralize, offsetRange, partitionName, registeredBroker } from '../narration/format.ts';
import { isr, leader, Leader, watermarkSpan, highWatermarkEnglish } from './high-watermark-english.ts';
import { clock, seconds, type WhyTemplates } from './templates.ts';
import { brokerIdOf, type Servers } from '../../engine/metadata/hosts.ts';

function machine(servers: Servers, host: string): string {
  const brokerId = brokerIdOf(servers, host);
  return brokerId === null ? host : `broker ${brokerId}`;
}

function Machine(servers: Servers, host: string): string {
  const brokerId = brokerIdOf(servers, host);
  return brokerId === null ? host : `Broker ${brokerId}`;
}

/** Formats a client id. Followers use ids such as `broker-1`. */
function sender(clientId: string): string {
  return clientId.replace(/^broker-(\d+)$/, 'Broker $1');
}

function brokers(ids: readonly number[]): string {
  return `${ids.length === 1 ? 'broker' : 'brokers'} ${idList(ids, '?')}`;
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
  memberRejoined: 'joined again',
  leaderRejoined: 'leads it and joined again',
  protocolsChanged: 'came with another subscription or other assignors',
  partitionsRevoked: 'had given up partitions',
  memberLeft: 'left',
  sessionExpired: 'was silent for too long',
  syncExpired: 'did not ask for its assignment',
  assignmentNotStored: 'could not be given its assignment',
  overCapacity: 'was one too many',
} as const;

export const whyEnglish = (servers: Servers): WhyTemplates => ({
  subjects: {
    waterStands: highWatermarkEnglish.waterStands,
    leads: ({ key, leader: id, leaderEpoch }) =>
      say`Why does ${leader(id)} lead ${key}, in ${span('leader', `epoch ${leaderEpoch}`)}?`,
    nobodyLeads: ({ key }) => say`Why does nobody lead ${key}?`,
    inIsr: ({ key, brokerId }) => say`Why is broker ${brokerId} in the ISR of ${key}?`,
    outOfIsr: ({ key, brokerId }) => say`Why is broker ${brokerId} ${span('out', 'out of the ISR')} of ${key}?`,
    produceWaits: ({ host }) => say`Why does ${host} wait?`,
    produceDone: ({ host }) => say`Why has ${host} nothing to wait for?`,
    produceRefused: ({ host, error }) => say`Why did ${host} get ${span('out', error)}?`,
    consumerIdle: ({ host }) => say`Why has ${host} nothing to read?`,
    consumerStands: ({ host }) => say`Why does ${host} read nothing?`,
    consumerLags: ({ host, lag }) => say`Why is ${host} ${pluralize(lag, 'record')} behind?`,
    machineUp: ({ host }) => say`Why is ${machine(servers, host)} at work?`,
    machineDown: ({ host }) => say`Why does ${machine(servers, host)} say nothing?`,
    controller: ({ brokerId }) => say`Why is ${span('control', `broker ${brokerId}`)} the controller?`,
    noController: () => say`Why is there no controller?`,
    quorum: () => say`Why can ZooKeeper decide?`,
    noQuorum: () => say`Why does ZooKeeper answer nobody?`,
    message: ({ from, to, api, answer: explanation }) =>
      say`Why does ${machine(servers, from)} ${explanation ? 'answer' : 'send'} ${api} to ${machine(servers, to)}?`,
    recordLost: (lost) =>
      say`Why ${lost.end - lost.offset === 1 ? 'is the record' : 'are the records'} at ${lostOffsets(lost)} of ${lost.key} ${span('out', 'lost')}?`,
    event: () => [],
  },
  facts: {
    ...highWatermarkEnglish.facts,
    mayLag: (fact) =>
      fact.isOver
        ? say`It has been late since ${clock(fact.untilUs)} (replica.lag.time.max.ms, ${seconds(fact.maxLagMs)}), and its leader wants it out.`
        : say`It may stay in the ISR until ${clock(fact.untilUs)} (replica.lag.time.max.ms, ${seconds(fact.maxLagMs)}).`,
    staysWhile: (fact) =>
      say`It stays in the ISR unless it is behind for ${seconds(fact.maxLagMs)} (replica.lag.time.max.ms).`,
    scenarioBegan: () => say`That belongs to the beginning of this scenario.`,
    ordinary: () => say`That is the ordinary course of things: nothing special led to it.`,
    untraced: () => say`No earlier event was found that led to it.`,
    answers: (fact) => say`It answers a ${fact.api} request.`,
    saysAgain: (fact) => say`${Machine(servers, fact.from)} says this again and again; nothing special led to it.`,
    isLeader: (fact) => say`${Leader(fact.brokerId)} leads, and the others are measured by its log.`,
    starts: (fact) => say`Broker ${fact.brokerId} is starting and reads its logs.`,
    askedIn: (fact) => say`Broker ${fact.brokerId} has caught up, and ${leader(fact.leader)} has it taken in now.`,
    isrStands: (fact) =>
      fact.leader < 0
        ? say`The controller takes brokers that are gone out of the ISR, but never the last one.`
        : say`The ISR stands as it was: ${leader(fact.leader)} cannot change it now, and the controller has not yet.`,
    lastToCopy: (fact) => say`Broker ${fact.brokerId} was the last in the ISR to copy offset ${fact.offset}.`,
    outOfDate: (fact) => say`${sender(fact.from)} still went by what it knew of the leader before.`,
    ahead: (fact) => say`${sender(fact.from)} knew of a newer epoch that broker ${fact.brokerId} had not heard of yet.`,
    timedOut: () => say`The request’s time was over before its records were committed (acks=all).`,
    sequenceGap: (fact) =>
      say`Broker ${fact.brokerId} takes the batches of ${fact.client} only in their order, and an earlier one was missing in its log.`,
    batchRefused: (fact) => say`Broker ${fact.brokerId} had refused an earlier batch: ${span('out', fact.error)}.`,
    lacksBatch: (fact) =>
      fact.writer === fact.brokerId
        ? say`Broker ${fact.writer} had written it, and had lost it since.`
        : say`Broker ${fact.writer} had written it, but broker ${fact.brokerId} had no copy.`,
    unheardOf: (fact) =>
      say`Broker ${fact.brokerId} had not yet heard of ${fact.key} from the controller (UpdateMetadata).`,
    noSuchPartition: (fact) => say`Broker ${fact.brokerId} knew no partition ${fact.key}.`,
    waterHeld: () => say`The high watermark stands still while too few replicas are in sync.`,
    leadsUnawares: (fact) => say`Broker ${fact.brokerId} had not yet heard that it is the leader (LeaderAndIsr).`,
    followsBehind: (fact) => say`Broker ${fact.brokerId} was a follower, and had not copied that far yet.`,
    startsBlank: () => say`A broker starts without metadata: it keeps them in memory only.`,
    deposed: (fact) =>
      say`Broker ${fact.brokerId} had not heard that ${leader(fact.leader)} had taken its place as the leader.`,
    outOfRange: (fact) =>
      say`${sender(fact.from)} asked for offset ${fact.offset}, and the log of broker ${fact.brokerId} ${fact.offset > fact.bound ? 'ended' : 'began'} at ${fact.bound}.`,
    removedFirst: (fact) =>
      say`A new controller first removes a leader that is gone, and elects only then: the removal took epoch ${fact.leaderEpoch}.`,
    oldController: (fact) =>
      say`Broker ${fact.brokerId} had sent it as the controller of epoch ${fact.controllerEpoch}.`,
    newerController: (fact) =>
      say`Broker ${fact.brokerId} had heard from the controller of epoch ${fact.controllerEpoch}, and obeys no older one.`,
    oldRegistration: (fact) =>
      say`Broker ${fact.controllerId} had addressed it to broker ${fact.brokerId} in its broker epoch ${fact.brokerEpoch}.`,
    registeredAgain: (fact) =>
      say`Broker ${fact.brokerId} had registered in ZooKeeper again, which gave it broker epoch ${fact.brokerEpoch}.`,
    oldLeader: (fact) => say`Broker ${fact.brokerId} had asked in a leader epoch of ${fact.key} that was over.`,
    ineligible: (fact) =>
      say`To the controller broker ${fact.brokerId} was ${fact.isStopping ? 'shutting down' : 'not registered'}, and it accepts no ISR with such a broker.`,
    oldProducer: (fact) =>
      say`${fact.client} still had epoch ${fact.producerEpoch} of ${fact.transactionalId}, and only the newest epoch may write.`,
    idTaken: (fact) =>
      say`${fact.client} had asked for ${fact.transactionalId} too (InitProducerId), so the coordinator raised the epoch.`,
    turnedDown: (fact) => say`${Machine(servers, fact.host)} refused the ${fact.api} request.`,
    answeredLate: (fact) => say`${Machine(servers, fact.host)} could not finish ${fact.api} within the request’s time.`,
    stoppedAt: (fact) => say`The command stopped at what ${machine(servers, fact.host)} answered to ${fact.api}.`,
    gaveUp: (fact) => say`The admin client gave up after ${seconds(fact.waitedMs)} (default.api.timeout.ms).`,
    commandGiven: (fact) => say`Somebody had given the command ${span('strong', fact.name)} at ${clock(fact.atUs)}.`,
    noSuchTopic: (fact) => say`There was no topic ${fact.topic}.`,
    tooFewBrokers: (fact) =>
      say`Each of ${fact.replicationFactor} replicas needs a broker of its own, and ${pluralize(fact.count, 'broker')} ${fact.count === 1 ? 'was' : 'were'} registered.`,
    ledAlready: (fact) => say`${Leader(fact.leader)} led ${fact.key} already, so there was nothing to elect.`,
    preferredUnfit: (fact) =>
      say`Broker ${fact.brokerId} is the preferred leader, and may lead only while it is at work and in the ISR.`,
    noReplicaAlive: (fact) =>
      say`No replica of ${fact.key} was at work, so even an unclean election had nobody to choose.`,
    groupActive: (fact) => say`Group ${fact.group} still had members, whose commits would overwrite the new offset.`,
    controllerNeeded: (fact) => say`Only the controller can do this, and that was broker ${fact.brokerId}.`,
    lagged: (fact) =>
      say`Broker ${fact.brokerId} had not kept up with ${leader(fact.leader)} for ${seconds(fact.maxLagMs)} (replica.lag.time.max.ms).`,
    sessionExpired: (fact) =>
      say`ZooKeeper had no word from broker ${fact.brokerId} for ${seconds(fact.timeoutMs)} and ended its session.`,
    sessionLasts: (fact) =>
      say`ZooKeeper waits ${seconds(fact.timeoutMs)} for a word from it; only then can another one lead.`,
    needsHighWatermark: (fact) =>
      say`Broker ${fact.brokerId} last asked for offset ${fact.offset}; it gets in once it reaches the high watermark, ${watermarkSpan(fact.highWatermark)}.`,
    caughtUp: (fact) => say`Broker ${fact.brokerId} has all that the leader has, up to ${fact.offset}.`,
    quorum: (fact) =>
      fact.running < fact.needed
        ? say`At most ${fact.running} of ${fact.servers} ZooKeeper servers ${fact.running === 1 ? 'is' : 'are'} together, and a majority is ${fact.needed}.`
        : say`${fact.running} of ${fact.servers} ZooKeeper servers are together, and have yet to agree on a leader.`,
    epochEnded: (fact) =>
      say`The log of ${leader(fact.leader)}, which leads, does not have these records from ${fact.offset} on.`,
    cutsToWater: () =>
      say`Without leader epochs a follower cuts all above its own high watermark, whatever the leader has.`,
    notPromised: () => say`Nobody had been told that these records were kept.`,
    notCopied: (fact) =>
      fact.as === 'loser'
        ? say`Broker ${fact.brokerId} was in the ISR, but had lost its copy of ${lostOffsets(fact)}.`
        : say`Broker ${fact.brokerId} had no copy of ${lostOffsets(fact)}, and ${fact.as === 'member' ? 'was in the ISR all the same' : 'was not in the ISR'}.`,
    acknowledged: (fact) => {
      const retained = `${lostOffsets(fact)} ${fact.end - fact.offset === 1 ? 'was' : 'were'} kept`;
      return fact.acks === -1
        ? say`${fact.client} had been told that ${retained} (acks=all).`
        : say`${fact.client} asked for acks=${fact.acks}, so broker ${fact.brokerId} alone said that ${retained}.`;
    },
    requestAt: (fact) => say`Its request for ${fact.key} is with ${leader(fact.brokerId)}, or on the way.`,
    acksAll: (fact) =>
      say`${Leader(fact.brokerId)} has written the batch, and answers once the high watermark is at ${watermarkSpan(fact.requiredOffset)} (acks=all).`,
    recordsWait: (fact) =>
      say`${pluralize(fact.count, 'record')} for ${fact.key} ${fact.count === 1 ? 'is' : 'are'} not acknowledged yet.`,
    awaitsCoordinator: (fact) =>
      say`It waits for the coordinator of ${fact.transactionalId} to answer ${fact.operation}; no record leaves before that.`,
    lingers: () =>
      say`The batch waits to be filled (linger.ms), for a request that is under way, or to be tried again.`,
    allAcknowledged: (fact) =>
      fact.count === 0
        ? say`It has sent nothing yet.`
        : say`No record is waiting; ${pluralize(fact.count, 'record')} ${fact.count === 1 ? 'was' : 'were'} acknowledged.`,
    membersAndPartitions: (fact) =>
      say`Group ${fact.group} has ${pluralize(fact.members, 'member')} for ${pluralize(fact.partitions, 'partition')}.`,
    assigned: (fact) =>
      say`${fact.partitions.join(', ')} ${fact.partitions.length === 1 ? 'is' : 'are'} given to it, and it is about to hear of that.`,
    oneMemberEach: () => say`A partition is read by one member alone, so that its order is kept.`,
    readAll: (fact) =>
      fact.position === 0
        ? say`Nothing is committed in ${fact.key} yet.`
        : say`It has read all that is committed in ${fact.key}, up to ${watermarkSpan(fact.position)}.`,
    dryRecords: (fact) =>
      say`${pluralize(fact.count, 'record')} above ${fact.count === 1 ? 'is' : 'are'} not committed, and nobody may read ${fact.count === 1 ? 'it' : 'them'} yet.`,
    paused: () => say`Its application has paused it: it stays in its group and fetches nothing.`,
    processing: (fact) =>
      say`Its application takes ${fact.processingMs} ms for each record; ${fact.waiting} ${fact.waiting === 1 ? 'waits' : 'wait'} in it.`,
    behind: (fact) =>
      say`It has read ${fact.key} up to ${fact.position}; the high watermark is at ${watermarkSpan(fact.highWatermark)}.`,
    onTheWay: (fact) => say`The next records come with the next answer of ${leader(fact.brokerId)}.`,
    openTransaction: (fact) =>
      say`A transaction is open from offset ${fact.offset} on, and read_committed waits for its end.`,
    rebalancing: (fact) =>
      fact.readsOn
        ? say`Group ${fact.group} is rebalancing; its members read on meanwhile, and give up only what moves.`
        : say`Group ${fact.group} is rebalancing, and nobody has partitions until that is done.`,
    looksUp: () => say`It has just started, and looks for its topic.`,
    seeks: () => say`It has yet to find out at which offset to begin.`,
    noGroupYet: () => say`It is in no group yet: it looks for its coordinator or waits to be let in.`,
  },
  events: {
    ProcessKilled: (_, host) => say`${Machine(servers, host)} was ${span('out', 'killed')} (SIGKILL).`,
    ProcessStopping: (_, host) => say`${Machine(servers, host)} was told to stop (SIGTERM).`,
    ProcessPaused: (_, host) => say`${Machine(servers, host)} was ${span('out', 'stopped')} where it stood (SIGSTOP).`,
    ProcessResumed: (_, host) => say`${Machine(servers, host)} went on (SIGCONT).`,
    ProcessStarting: (_, host) => say`${Machine(servers, host)} was started.`,
    PoweredOff: (_, host) => say`${Machine(servers, host)} ${span('out', 'lost power')}.`,
    LinkCut: (event, host) =>
      say`The cable between ${machine(servers, host)} and ${machine(servers, event.to)} was ${span('out', 'cut')}.`,
    LinkHealed: (event, host) =>
      say`The cable between ${machine(servers, host)} and ${machine(servers, event.to)} was mended.`,
    BrokerFailureHandled: (event, host) =>
      say`The controller, ${machine(servers, host)}, saw that ${brokers(event.brokerIds)} ${event.brokerIds.length === 1 ? 'was' : 'were'} gone.`,
    BrokerStartupHandled: (event, host) =>
      say`The controller, ${machine(servers, host)}, saw ${brokers(event.brokerIds)} come.`,
    TopicCreated: (event) => say`Topic ${event.topic} was created.`,
    TopicDeletionQueued: (event) => say`The controller began to delete topic ${event.topic}.`,
    BrokerRegistered: (event) => say`Broker ${event.brokerId} registered in ZooKeeper.`,
    LeaderElected: (event) =>
      event.leader < 0
        ? say`The controller left ${partitionName(event)} without a leader, with the ISR ${isr(event.isr)}.`
        : say`The controller made ${leader(event.leader)} the leader of ${partitionName(event)}, in epoch ${event.leaderEpoch}${event.strategy === 'unclean' ? ', by an unclean election' : ''}.`,
    IsrChanged: (event) => {
      const { removed, added } = isrChange(event);
      if (removed.length > 0)
        return say`The ISR of ${partitionName(event)} became ${isr(event.isr)}, without broker ${idList(removed, '?')}.`;
      return say`The ISR of ${partitionName(event)} became ${isr(event.isr)}${added.length === 0 ? '' : `, with broker ${idList(added, '?')}`}.`;
    },
    IsrChangeRequested: (event) =>
      event.change === 'expand'
        ? say`Broker ${idList(event.replicas, '?')} had caught up, and ${leader(event.brokerId)} asked to take it in.`
        : say`${Leader(event.brokerId)} asked to take broker ${idList(event.replicas, '?')} out.`,
    BecameLeader: (event) => say`${Leader(event.brokerId)} heard that it leads, in epoch ${event.leaderEpoch}.`,
    BecameFollower: (event) => say`Broker ${event.brokerId} was told to follow ${leader(event.leader)}.`,
    LeaderEpochRaised: (event) => say`${partitionName(event)} began epoch ${event.leaderEpoch} under the same leader.`,
    ReassignmentStarted: (event) =>
      say`A move of ${partitionName(event)} began${event.adding.length === 0 ? '' : `, towards ${brokers(event.adding)}`}${event.removing.length === 0 ? '' : `, away from ${brokers(event.removing)}`}.`,
    LogDirFailed: (event) =>
      say`Broker ${event.brokerId} took its log directory ${event.dir} ${span('out', 'offline')} (${event.error}).`,
    LogDirFailureHandled: () => say`The controller heard that a log directory had failed.`,
    DiskBroken: (_, host) => say`A disk of ${machine(servers, host)} ${span('out', 'broke')}.`,
    DiskFilled: (_, host) => say`The disk of ${machine(servers, host)} was ${span('out', 'full')}.`,
    PageCorrupted: (event, host) => say`A bit of ${event.path} ${span('out', 'flipped')} on ${machine(servers, host)}.`,
    TransactionBegun: (event) => say`${event.client} began a transaction.`,
    LogTruncated: (event) =>
      say`Broker ${event.brokerId} cut its log of ${partitionName(event)} back from ${event.from} to ${event.to}.`,
    RecordsAppended: (event) =>
      event.role === 'leader'
        ? say`${Leader(event.brokerId)} wrote ${offsets(event)}.`
        : say`Broker ${event.brokerId} copied ${offsets(event)}.`,
    HighWatermarkAdvanced: (event) =>
      say`The high watermark rose from ${event.previous} to ${watermarkSpan(event.highWatermark)}.`,
    RequestRefused: (event) => say`Broker ${event.brokerId} refused it: ${span('out', event.error)}.`,
    RecordsFailed: (event) => say`${event.client} gave up ${pluralize(event.recordCount, 'record')}.`,
    ControllerElected: (event) =>
      say`${span('control', `Broker ${event.brokerId}`)} was the first to create /controller.`,
    ZooKeeperSessionClosed: (event) =>
      say`${registeredBroker(event) === null ? 'A client' : `Broker ${registeredBroker(event)}`} closed its ZooKeeper session.`,
    ZooKeeperQuorumLost: (event) => say`zk${event.server} ${span('out', 'fell out of the quorum')}.`,
    ZooKeeperLeaderEstablished: (event) =>
      say`zk${event.server} was elected, with ${event.followers.length === 0 ? 'nobody' : event.followers.map((id) => `zk${id}`).join(' and ')}.`,
    GroupRebalanceStarted: (event) =>
      say`${event.clientId} ${REBALANCE_REASONS[event.reason]}, so group ${event.groupId} rebalanced.`,
    GroupMemberRemoved: (event) =>
      event.reason === 'left'
        ? say`${event.clientId} left group ${event.groupId}.`
        : say`The coordinator had waited for ${event.clientId} in vain.`,
  },
  command: (command) => commandInEnglish(servers, command),
});

function commandInEnglish(servers: Servers, command: Command): Sentence {
  switch (command.type) {
    case 'killProcess':
      return say`Somebody killed ${machine(servers, command.machine)}.`;
    case 'stopProcess':
      return say`Somebody told ${machine(servers, command.machine)} to stop.`;
    case 'pauseProcess':
      return say`Somebody stopped ${machine(servers, command.machine)} where it stood.`;
    case 'resumeProcess':
      return say`Somebody let ${machine(servers, command.machine)} go on.`;
    case 'powerOff':
      return say`Somebody cut the power of ${machine(servers, command.machine)}.`;
    case 'start':
      return say`Somebody started ${machine(servers, command.machine)}.`;
    case 'cutLink':
      return say`Somebody cut the cable between ${machine(servers, command.from)} and ${machine(servers, command.to)}.`;
    case 'healLink':
      return say`Somebody mended the cable between ${machine(servers, command.from)} and ${machine(servers, command.to)}.`;
    case 'siteReload':
      return say`The tab was reloaded.`;
    case 'failDisk':
      return say`Somebody broke a disk of ${machine(servers, command.machine)}.`;
    case 'fillDisk':
      return say`Somebody filled the disk of ${machine(servers, command.machine)}.`;
    case 'healDisk':
    case 'freeDisk':
      return say`Somebody put the disk of ${machine(servers, command.machine)} right.`;
    case 'electLeaders':
      return command.electionType === 'PREFERRED'
        ? say`Somebody asked for the preferred leader.`
        : say`Somebody asked for an unclean election.`;
    case 'createTopic':
      return say`Somebody created topic ${command.topic}.`;
    case 'createPartitions':
      return say`Somebody gave topic ${command.topic} more partitions.`;
    case 'deleteTopic':
      return say`Somebody deleted topic ${command.topic}.`;
    case 'alterPartitionReassignments':
      return say`Somebody moved the replicas of ${partitionName(command)}.`;
    case 'produce':
      return say`Somebody had ${command.client} send a record.`;
    case 'beginTransaction':
      return say`Somebody had ${command.client} begin a transaction.`;
    case 'commitTransaction':
      return say`Somebody had ${command.client} commit its transaction.`;
    case 'abortTransaction':
      return say`Somebody had ${command.client} abort its transaction.`;
    case 'addProducer':
    case 'addConsumer':
      return say`Somebody added ${command.name}.`;
    default:
      return say`Somebody gave the command ${span('strong', command.type)}.`;
  }
}
