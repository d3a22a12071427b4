import type { FAULT_ACTIONS } from '../../../engine/machine/request-fault.ts';
import { MAX_NAMED_ITEMS } from '../../narration/format.ts';
import { listWithAnd, pluralize } from '../../words-en.ts';
import { adminActionsEn } from './admin-actions-en.ts';
import { clientActionsEn } from './client-actions-en.ts';
import { capitalized, machines, partitions, partitionsWith, subjectWith } from './names-en.ts';

type Names = readonly string[];
/** Some links as the subject of a sentence. */
export interface LinksName {
  readonly text: string;
  readonly isPlural: boolean;
}

type FaultAction = (typeof FAULT_ACTIONS)[number];

const FAULT_EFFECTS: Readonly<Record<FaultAction, readonly [noun: string, effect: string]>> = {
  dropRequest: ['request', 'lost'],
  dropResponse: ['response', 'lost'],
  delayRequest: ['request', 'delayed'],
  delayResponse: ['response', 'delayed'],
  error: ['request', 'rejected'],
};

/** English strings for the stories of actions. A headline has at most ten words. */
export const actionsEn = {
  names: { broker: (id: number) => `broker ${id}`, controller: (id: number) => `controller ${id}` },
  added: (names: Names) => `${subjectWith(names, 'was', 'were')} added.`,
  rejected: 'The request failed.',
  process: {
    asController: {
      kraft: (name: string) => `${name}, the active controller,`,
      zookeeper: (name: string) => `${name}, the controller,`,
    },
    killedByUser: (names: Names) => `You killed ${machines(names).replace(/,$/, '')}.`,
    killProcess: (names: Names) => `${subjectWith(names, 'was', 'were')} killed.`,
    stopProcess: (names: Names) => `${subjectWith(names, 'was', 'were')} told to stop.`,
    pauseProcess: (names: Names) => `${subjectWith(names, 'was', 'were')} paused.`,
    powerOff: (names: Names) => `${capitalized(machines(names))} lost power.`,
    tornPages: (names: Names) => `${capitalized(machines(names))} lost power in mid-write.`,
    resumeProcess: (names: Names) => `${subjectWith(names, 'was', 'were')} resumed.`,
    start: (names: Names) => `${subjectWith(names, 'was', 'were')} restarted.`,
  },
  zone: {
    powerOff: (rack: string) => `Zone ${rack} lost power.`,
    isolate: (rack: string) => `Zone ${rack} was isolated.`,
    start: (rack: string) => `Zone ${rack} was powered on.`,
    reconnect: (rack: string) => `Zone ${rack} was reconnected.`,
    survived: (rack: string) => `The cluster continues without zone ${rack}.`,
    working: (rack: string) => `Zone ${rack} is part of the cluster again.`,
  },
  site: { cause: 'The whole cluster lost power.', working: 'The cluster has restarted from its disks.' },
  network: { cause: 'The network settings were changed.', restarted: 'The brokers run with these settings.' },
  servers: {
    kraft: {
      electing: 'The controllers vote until one has a majority.',
      noMajority: {
        headline: 'The controllers have no majority.',
        detail: 'Metadata cannot change until more than half of them can reach each other.',
      },
      elected: (name: string) => `${capitalized(name)} is now the active controller.`,
      tookOver: 'It won a majority of the votes, and already had the metadata in memory.',
      registering: (names: Names) =>
        `${subjectWith(names, 'has', 'have')} to register, replay the metadata log and be unfenced by the controller.`,
      expiring: (names: Names) => `The controller fences ${machines(names)} only when the heartbeats time out.`,
    },
    zookeeper: {
      electing: 'The ZooKeeper servers elect a leader among themselves.',
      noMajority: {
        headline: 'The ZooKeeper servers have no majority.',
        detail: 'Metadata cannot change until more than half of them can reach each other.',
      },
      elected: (name: string) => `${capitalized(name)} is now the controller.`,
      tookOver: 'It created the znode /controller first, and loaded the cluster’s state from ZooKeeper.',
      registering: (names: Names) =>
        `${subjectWith(names, 'needs', 'need')} a session with a working ZooKeeper server to be registered.`,
      expiring: (names: Names) => `ZooKeeper lists ${machines(names)} as alive until the session expires.`,
    },
    znode: {
      expiring: (name: string) =>
        `ZooKeeper deletes the znode /controller when the session of ${name} expires. Then the other brokers race for it.`,
      racing: 'The znode /controller is gone. The brokers race to create it, and the first becomes the controller.',
      loading: (name: string) => `ZooKeeper has given /controller to ${name}, which next loads the cluster’s state.`,
    },
    writesContinue: 'Partition leaders keep taking writes meanwhile.',
    cutFromLeader: 'Only a server that reaches the quorum’s leader takes part.',
    handingOver: (name: string) => `Before ${name} exits, it asks the controller to move its leaderships away.`,
    electing: (keys: Names) => `${partitionsWith(keys, 'waits', 'wait')} for a new leader to take over.`,
    shrinking: (keys: Names) =>
      `A follower that cannot fetch new records leaves the ISR of ${partitions(keys)} after replica.lag.time.max.ms.`,
    shrunk: (keys: Names) =>
      `The controller has shrunk the ISR of ${partitions(keys)}, and the leader has yet to learn of it.`,
    outdated: (keys: Names) => `The controller has yet to update ${partitions(keys)} for the missing broker.`,
    noticing: (name: string) =>
      `${capitalized(name)} follows the quorum’s leader until a timeout tells it that the link is gone.`,
    reconnecting: (names: Names) =>
      `${subjectWith(names, 'has', 'have')} to reconnect to ZooKeeper before the session expires.`,
    newSession: (names: Names) => `The controller has yet to handle the new session of ${machines(names)}.`,
    findingLeader: (names: Names) => `${subjectWith(names, 'has', 'have')} to find the quorum’s leader and follow it.`,
    lostVote: (name: string) => ({
      headline: `${capitalized(name)} is back, but cannot vote.`,
      detail: 'Its new disk has another directory id, so it only observes until it replaces the old voter.',
    }),
    expanding: (keys: Names) => `A follower of ${partitions(keys)} has to catch up before it rejoins the ISR.`,
    allHealthy: 'Every partition has a leader and all its replicas in sync.',
    noBrokers: 'The cluster has no live broker.',
    without: (names: Names) => `The cluster continues without ${machines(names)}.`,
    working: (names: Names) => `${subjectWith(names, 'is', 'are')} running again.`,
    quorumWithout: (names: Names) => `The quorum continues without ${machines(names)}.`,
    zooKeeperLeader: (id: number) => `The servers elected zk${id} as their leader.`,
    majority: (count: number) => `A majority of its ${count} servers remains, so metadata can still change.`,
    joined: (names: Names) => ({
      headline: `${subjectWith(names, 'has', 'have')} joined, without any replicas.`,
      detail: 'Kafka moves nothing by itself. Move a replica there, or add a topic or a partition.',
    }),
  },
  effects: {
    unflushed: (names: Names) => `${capitalized(machines(names))} lost writes that were only in the page cache.`,
    torn: 'A half-written page will be found by log recovery.',
    controller: (name: string) => `${capitalized(name)} took over as the controller.`,
    elected: (keys: Names) => `${partitionsWith(keys, 'has a new leader', 'have new leaders')}.`,
    unavailable: (keys: Names) => `${partitionsWith(keys, 'is', 'are')} unavailable.`,
    belowMinIsr: (keys: Names) => `${partitionsWith(keys, 'is', 'are')} below min.insync.replicas.`,
    stalled: (keys: Names) => `Commits in ${partitions(keys)} wait for a follower.`,
    underReplicated: (keys: Names) => `${partitionsWith(keys, 'is', 'are')} under-replicated.`,
    coordinators: (groups: Names) =>
      groups.length === 1
        ? `Group ${groups.join()} has a new coordinator.`
        : `${pluralize(groups.length, 'group')} have new coordinators.`,
  },
  disk: {
    fillDisk: (name: string) => `The disk of ${name} was filled.`,
    failDisk: (name: string) => `A disk of ${name} failed.`,
    freeDisk: (name: string) => `The disk of ${name} was freed.`,
    healDisk: (name: string) => `A disk of ${name} was repaired.`,
    replaceDisk: (name: string) => `The disk of ${name} was replaced.`,
    corruptPage: (name: string) => `A bit flipped on the disk of ${name}.`,
    slowDisk: (name: string, factor: number) =>
      factor === 1 ? `The disk of ${name} has its normal speed.` : `The disk of ${name} is ${factor} times slower.`,
    awaitsWrite: 'Nothing happens until a write to that disk fails.',
    exits: (name: string) => `A write failed, so ${name} exits, and it cannot run on that disk.`,
    offline: (name: string) => `${capitalized(name)} continues without that disk.`,
    failsAtStart: (name: string) => ({
      headline: `${capitalized(name)} is not running, so nothing changes yet.`,
      detail: 'It will meet the fault when it next starts.',
    }),
    needsRestart: (name: string) => ({
      headline: `${capitalized(name)} needs a restart to use the disk.`,
      detail: 'Kafka opens its log directories only when it starts.',
    }),
    usable: (name: string) => `${capitalized(name)} can write to its disk.`,
    empty: 'The new disk is empty. A restart gets back only what other servers still have.',
    slow: (name: string) => ({
      headline: `Records take longer to reach the disk of ${name}.`,
      detail:
        'Kafka acknowledges from the page cache by default, so clients hardly notice. A power cut would lose more.',
    }),
    fast: (name: string) => ({
      headline: `The disk of ${name} has its normal speed.`,
      detail: 'Writes spend less time in the page cache before they reach it.',
    }),
    corrupt: (path: string, kind: 'segment' | 'other') => ({
      headline: 'The damage stays hidden until that page is read.',
      detail: `Kafka does not scan ${path}. ${kind === 'segment' ? 'A checksum reveals a damaged batch to a reader that checks it.' : 'Even then, it may go unnoticed.'}`,
    }),
  },
  links: {
    several: (count: number): LinksName => ({ text: `${count} links`, isPlural: true }),
    between: (a: string, b: string): LinksName => ({ text: `The link between ${a} and ${b}`, isPlural: false }),
    of: (name: string, count: number): LinksName => ({ text: `${count} links of ${name}`, isPlural: true }),
    quorum: { kraft: 'the controllers', zookeeper: 'ZooKeeper' },
    split: 'The network was split in two.',
    isolated: (name: string) => `${capitalized(name)} was isolated from the network.`,
    cut: ({ text, isPlural }: LinksName) => `${text} ${isPlural ? 'were' : 'was'} cut.`,
    cutOneWay: (from: Names, to: Names) => `Traffic from ${machines(from)} to ${machines(to)} was cut.`,
    restored: ({ text, isPlural }: LinksName) => `${text} ${isPlural ? 'were' : 'was'} restored.`,
    delayed: ({ text }: LinksName, seconds: number) => `${text} got a ${seconds}\u00a0s delay.`,
    undelayed: ({ text, isPlural }: LinksName) => `${text} ${isPlural ? 'are' : 'is'} no longer delayed.`,
    changed: ({ text, isPlural }: LinksName) => `${text} ${isPlural ? 'were' : 'was'} changed.`,
    unneeded: (host: string) => ({
      headline: `${host} can still reach its leaders.`,
      detail: 'A client talks to the leaders of its partitions. It will miss this link if one of them moves there.',
    }),
    lateHeartbeats: 'A machine whose heartbeats come later than its timeout is treated as failed.',
    noChange: 'The cluster continues despite the cut.',
    settled: 'Requests travel normally there again.',
    leftIsr: (names: Names) => `${capitalized(machines(names))} left the ISR.`,
    tooSlow: 'Over this link, a follower does not catch up within replica.lag.time.max.ms.',
    clientsCutOff: (hosts: Names) =>
      `${hosts.length > MAX_NAMED_ITEMS ? `${hosts.length} clients` : listWithAnd(hosts)} cannot reach every leader.`,
    commitsWait: (names: Names, seconds: number) => ({
      headline: `Commits now wait longer for ${machines(names)}.`,
      detail: `A Fetch and its response take ${seconds}\u00a0s. A follower that does not catch up within replica.lag.time.max.ms leaves the ISR.`,
    }),
    roundTrip: (seconds: number) =>
      `A request and its response take ${seconds}\u00a0s. No in-sync follower fetches that way.`,
    heartbeatsInTime: 'The quorum has its majority, and every running broker has its session.',
    stillFaulty: 'A cut or a delay remains there.',
  },
  fault: {
    acknowledgment: {
      cause: 'An acknowledgment was marked to be lost.',
      awaits:
        'When the producer next sends a record, the leader stores it, but the connection closes before the response arrives.',
      lost: (host: string, key: string, offset: number) =>
        `The leader stored the batch at offset ${offset} of ${key}, but its response was lost. ${host} cannot know that, so it retries.`,
    },
    cause: (api: string, action: FaultAction) =>
      `${api} ${FAULT_EFFECTS[action][0]}s were marked to be ${FAULT_EFFECTS[action][1]}.`,
    awaits: (api: string) => `Nothing happens until the client sends a matching ${api} request.`,
    triggered: (api: string, action: FaultAction) => ({
      headline: `The ${api} ${FAULT_EFFECTS[action][0]} was ${FAULT_EFFECTS[action][1]}.`,
      detail: action.startsWith('drop')
        ? 'The connection closed, so the client cannot know whether the request was handled.'
        : '',
    }),
    unused: { headline: 'The fault ended without matching a request.', detail: '' },
  },
  ...clientActionsEn,
  admin: adminActionsEn,
};
