import { listWithAnd, nounFor } from '../../words-en.ts';

/** Formats ids as `broker 1` or `brokers 1, 2 and 3`. */
export function brokers(ids: readonly number[], noun = 'broker'): string {
  return `${nounFor(ids.length, noun)} ${listWithAnd(ids)}`;
}

function are(ids: readonly number[]): string {
  return `${brokers(ids, 'Broker')} ${ids.length === 1 ? 'is' : 'are'}`;
}

/** English strings for the narrator's reports on the current state of a partition. */
export const situationEn = {
  zone: {
    isOff: (rack: string) => `Zone ${rack} is powered off.`,
    isIsolated: (rack: string) => `Zone ${rack} is isolated.`,
    stillAvailable: (key: string) => `${key} still takes writes.`,
    noProducer: 'Nothing is written, because no producer is running.',
  },
  noTopics: 'This cluster has no topics yet.',
  empty: 'No partition has a leader yet.',
  lost: (key: string, count: number) => `${key} lost ${count} acknowledged ${count === 1 ? 'record' : 'records'}.`,
  lostDetail: (count: number) =>
    `The producer received an acknowledgment, but the leader’s log no longer contains ${count === 1 ? 'that record' : 'those records'}.`,
  leaderIs: {
    killedByUser: (id: number) => `You killed broker ${id}.`,
    killed: (id: number) => `Broker ${id} was killed.`,
    paused: (id: number) => `Broker ${id} is paused.`,
    starting: (id: number) => `Broker ${id} is starting.`,
    logOffline: (id: number) => `Broker ${id}’s log directory has failed.`,
    notNotified: (id: number) => `Broker ${id} was elected but has not been notified.`,
    down: (id: number) => `Broker ${id} is down.`,
  },
  untilElection: 'The partition is unavailable until a new leader is elected.',
  unavailable: 'The partition is unavailable.',
  noLeader: (key: string) => `${key} has no leader and is unavailable.`,
  successors: {
    isr: 'an in-sync follower',
    elr: 'a follower that has every committed record',
    lastKnownLeader: 'the last leader',
    unclean: 'an out-of-sync replica, which may lack committed records',
  },
  electing: (successor: string) => `The controller will elect ${successor}.`,
  awaitsPreferred: (ids: readonly number[]) =>
    `The controller passed over ${brokers(ids)}, whose disk is new. A preferred leader election would elect it without the old records.`,
  chosen: (id: number) => `The controller has elected broker ${id}.`,
  notifying: 'The partition is unavailable until the controller’s decision reaches that broker.',
  allDown: 'All brokers are down.',
  allCrashed:
    'A crashed broker may have lost records, so the controller waits for each one that was in sync. Then it elects the last leader.',
  delayedController:
    'Network delays can make the controller’s writes to ZooKeeper time out, so an election may never finish.',
  noneEligible: 'No replica is known to have every committed record, so only an unclean election can give it a leader.',
  noReplica: 'No replica is available to take over.',
  cutFromController: (id: number) => `The leader, broker ${id}, cannot reach the controller.`,
  leaderIsolated: (id: number) => `The leader, broker ${id}, is isolated, so new records cannot be committed.`,
  shrinkDelayed: 'The leader’s link to the controller is delayed, so its request to shrink the ISR can time out.',
  isrFrozen: 'So the leader cannot shrink the ISR.',
  rolledBack: (key: string, count: number) => `${key} lost ${count} committed ${count === 1 ? 'record' : 'records'}.`,
  rolledBackDetail: (before: number, after: number) =>
    `A broker with a shorter log became the leader, so the high watermark fell from ${before} to ${after}.`,
  deleting: (topic: string) => `Topic ${topic} is being deleted.`,
  deletingDetail: 'It disappears once every replica has deleted its log.',
  deletionWaits: (ids: readonly number[]) =>
    `Every replica must delete its log, so the deletion waits for ${brokers(ids)} to return.`,
  choiceCutOff: (id: number) => `The controller’s choice is broker ${id}, but the link between them is cut.`,
  moving: (key: string) => `${key} is being reassigned.`,
  repair: {
    advice: (goal: string, steps: readonly string[]) => `${goal}, ${steps.join(', then ')}.`,
    goals: {
      leader: 'To get a leader',
      quorum: 'To restore the quorum',
      writes: 'To accept them again',
      commits: 'To end the wait',
    },
    actions: {
      healDisk: (names: string) => `repair the disk of ${names}`,
      freeDisk: (names: string) => `free the disk of ${names}`,
      rejoin: (names: string) => `restore the links of ${names}`,
      speed: (names: string) => `remove the network delay of ${names}`,
      resume: (names: string) => `resume ${names}`,
      kill: (names: string) => `kill ${names}`,
      start: (names: string) => `restart ${names}`,
    },
    machines: (brokerIds: readonly number[], controllerIds: readonly number[], hosts: readonly string[]) =>
      listWithAnd([
        ...hosts,
        ...(controllerIds.length === 0 ? [] : [brokers(controllerIds, 'controller')]),
        ...(brokerIds.length === 0 ? [] : [brokers(brokerIds)]),
      ]),
    resumeShutdown: (names: string) => `First resume ${names}, so that the shutdown can finish.`,
    awaitsShutdown: (names: string) => `Waiting for ${names} to shut down.`,
    awaitsBrokers: (ids: readonly number[]) => `Waiting for ${brokers(ids)} to rejoin the cluster.`,
    newDisk: 'With a new disk, you may then have to run an election.',
    beyondRepair: 'Too many voters have lost their disks to restore the quorum.',
    awaitsQuorum: 'The quorum’s servers are electing their leader.',
  },
  safeOn: (ids: readonly number[]) => `Every committed record is safe on ${brokers(ids)}.`,
  areDown: (ids: readonly number[]) => `${are(ids)} down.`,
  noCandidate:
    'No in-sync replica is available to take over, nor any other that is sure to have every committed record.',
  onlyReplica: 'The partition has only one replica, so no other broker can take over.',
  noQuorumDetail: 'Current leaders keep working, but no leader can be elected and no ISR can change.',
  diverged: (id: number, offset: number) => `Broker ${id}’s log diverges from the leader’s at offset ${offset}.`,
  divergedDetail: (key: string) => `Two replicas of ${key} do not have the same records from that offset on.`,
  waiting: (ids: readonly number[]) => `New records cannot be committed without ${brokers(ids)}.`,
  waitingForDown: (ids: readonly number[]) => `${are(ids)} down, so new records cannot be committed yet.`,
  waitingDetail:
    'A record is committed once every in-sync replica (ISR) has it. A follower that misses new records is removed from the ISR after a timeout.',
  catchingUp: (id: number) => `Broker ${id} is back, but not in sync yet.`,
  catchingUpDetail:
    'It returns as a follower, fetches the records that it missed, and then rejoins the in-sync replicas (ISR).',
  rejoined: (id: number) => `Broker ${id} caught up and joined the ISR.`,
  rejoinedDetail: 'As an in-sync replica, it has every committed record and can be elected leader.',
  preferredDetail: (id: number) =>
    `Broker ${id} is the preferred leader, but it stays a follower until a preferred leader election runs.`,
  elected: (key: string, id: number) => `Broker ${id} is the new leader of ${key}.`,
  electedDetail: {
    fromIsr: 'The controller elected it from the in-sync replicas (ISR), and clients switch to it by themselves.',
    eligible:
      'The ISR was empty, so the controller elected an eligible leader replica (ELR), which has every committed record.',
    lastKnownLeader: 'It was the last leader, but it did not shut down cleanly, so committed records may be missing.',
    preferred: 'It is the preferred leader: the first broker in the partition’s replica list.',
    unclean: 'This was an unclean election: the broker was not in sync, so committed records may be missing.',
  },
  nothingLost: 'No acknowledged record was lost.',
  belowMinIsr: (key: string) => `${key} rejects writes with acks=all.`,
  belowMinIsrDetail: (inSync: number, wanted: number) =>
    `Only ${inSync} ${inSync === 1 ? 'replica is' : 'replicas are'} in sync, and min.insync.replicas requires ${wanted}.`,
  underReplicated: (key: string, inSync: number, wanted: number) =>
    `${key} is under-replicated: ${inSync} of ${wanted} replicas ${inSync === 1 ? 'is' : 'are'} in sync.`,
  underReplicatedDetail: (leader: number, missing: readonly number[]) =>
    `Broker ${leader} is the leader. ${are(missing)} out of the ISR, so commits do not wait for ${missing.length === 1 ? 'it' : 'them'}.`,
  stoppedFetching: (brokerId: number) =>
    `Broker ${brokerId} could not append what it fetched, and waits for a restart or an election. One cause is an old segment that is larger than segment.bytes.`,
  healthy: (key: string, leader: number, count: number) =>
    count === 1
      ? `Broker ${leader} is the leader and only replica of ${key}.`
      : `Broker ${leader} is the leader of ${key}, and ${count === 2 ? 'both' : `all ${count}`} replicas are in sync.`,
  healthyDetail: 'Consumers can read a record once every in-sync replica has it.',
};
