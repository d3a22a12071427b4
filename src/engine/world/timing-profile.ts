import { assert } from '../kernel/assert.ts';
import type { LinkTable, MachineProfile } from '../machine/contract.ts';
import type { ClusterMode, TimingName } from './scenario.ts';
import { minimalServerConfigs } from '../configs/config-tables.ts';
import { numberConfig } from '../configs/effective-configs.ts';

/**
 * All timing constants of a run. `kafka` uses Kafka's defaults with sub-millisecond links. `classroom` slows links to
 * hundreds of milliseconds and shortens long timeouts to seconds, so that a user can follow events. `fast` is for
 * real clients: its links are very short and a failover takes about two seconds. A profile lists
 * everything that it changes and is rejected if its values are inconsistent.
 */
export interface TimingProfile {
  readonly name: TimingName;
  readonly machine: MachineProfile;
  readonly links: LinkTable;
  readonly zookeeper: ZooKeeperTiming;
  /** How long a fetch of the metadata log waits for records. Kafka hard-codes 500 (KafkaRaftClient.MAX_FETCH_WAIT_MS). */
  readonly raftFetchWaitMs: number;
  /** The overrides of Kafka's default configs for each kind of process. */
  readonly brokerConfigs: Readonly<Record<string, string>>;
  readonly producerConfigs: Readonly<Record<string, string>>;
  readonly consumerConfigs: Readonly<Record<string, string>>;
  readonly adminConfigs: Readonly<Record<string, string>>;
  /** The default durations of a processor's own steps. */
  readonly processor: { readonly processingMs: number; readonly commitDelayMs: number };
  /** The time that an application takes for a line, apart from any call in which it blocks. */
  readonly lineUs: number;
}

export interface ZooKeeperTiming {
  readonly tickTime: number;
  readonly initLimit: number;
  readonly syncLimit: number;
  /** The value of FastLeaderElection.finalizeWait, which ZooKeeper hard-codes as 200. */
  readonly finalizeWaitMs: number;
  readonly snapCount?: number;
  readonly snapRetainCount?: number;
  /** FastLeaderElection's minimum and maximum notification timeouts, which ZooKeeper hard-codes as 200 and 60000. */
  readonly minNotificationMs: number;
  readonly maxNotificationMs: number;
}

const MEGABIT = 125_000;
const LAN_BYTES_PER_SECOND = 1000 * MEGABIT;

const KAFKA: TimingProfile = {
  name: 'kafka',
  machine: {
    processStartUs: 900_000,
    loopbackUs: 20,
    restartDelayUs: 5_000_000,
    tcpRetransmitUs: 200_000,
    tcpMaxRetransmitUs: 5_000_000,
    tcpUserTimeoutUs: 900_000_000,
    deviceFlushUs: 2_000,
    deviceBytesPerSecond: 400_000_000,
    deviceSeekUs: 4_000,
    dirtyWritebackCentisecs: 500,
    dirtyExpireCentisecs: 3_000,
    dirtyBackgroundBytes: 0,
    dirtyBackgroundRatio: 10,
    dirtyBytes: 0,
    dirtyRatio: 20,
    memoryBytes: 8_589_934_592,
    readAheadKb: 128,
    hardware: null,
  },
  links: {
    zookeeperToZookeeper: { latencyUs: 500, jitterUs: 100, lossPerMillion: 0, bytesPerSecond: LAN_BYTES_PER_SECOND },
    brokerToZookeeper: { latencyUs: 500, jitterUs: 100, lossPerMillion: 0, bytesPerSecond: LAN_BYTES_PER_SECOND },
    brokerToBroker: { latencyUs: 500, jitterUs: 100, lossPerMillion: 0, bytesPerSecond: LAN_BYTES_PER_SECOND },
    clientToBroker: { latencyUs: 500, jitterUs: 100, lossPerMillion: 0, bytesPerSecond: LAN_BYTES_PER_SECOND },
  },
  zookeeper: {
    tickTime: 2000,
    initLimit: 10,
    syncLimit: 5,
    finalizeWaitMs: 200,
    minNotificationMs: 200,
    maxNotificationMs: 60_000,
  },
  raftFetchWaitMs: 500,
  brokerConfigs: {},
  producerConfigs: {},
  consumerConfigs: {},
  adminConfigs: {},
  processor: { processingMs: 5, commitDelayMs: 20 },
  lineUs: 500,
};

const CLASSROOM: TimingProfile = {
  name: 'classroom',
  machine: {
    ...KAFKA.machine,
    processStartUs: 800_000,
    loopbackUs: 20_000,
    restartDelayUs: 2_000_000,
    tcpRetransmitUs: 500_000,
    tcpMaxRetransmitUs: 2_000_000,
    tcpUserTimeoutUs: 60_000_000,
    deviceFlushUs: 30_000,
    deviceBytesPerSecond: 50_000_000,
    deviceSeekUs: 80_000,
    dirtyWritebackCentisecs: 200,
    dirtyExpireCentisecs: 600,
    // These limits are low enough for a busy producer to visibly reach them.
    dirtyBackgroundBytes: 256 * 1024,
    dirtyBytes: 1024 * 1024,
    readAheadKb: 16,
  },
  links: {
    zookeeperToZookeeper: {
      latencyUs: 120_000,
      jitterUs: 10_000,
      lossPerMillion: 0,
      bytesPerSecond: LAN_BYTES_PER_SECOND,
    },
    brokerToZookeeper: {
      latencyUs: 160_000,
      jitterUs: 20_000,
      lossPerMillion: 0,
      bytesPerSecond: LAN_BYTES_PER_SECOND,
    },
    brokerToBroker: { latencyUs: 300_000, jitterUs: 40_000, lossPerMillion: 0, bytesPerSecond: LAN_BYTES_PER_SECOND },
    clientToBroker: { latencyUs: 350_000, jitterUs: 40_000, lossPerMillion: 0, bytesPerSecond: LAN_BYTES_PER_SECOND },
  },
  zookeeper: {
    tickTime: 1000,
    initLimit: 10,
    syncLimit: 5,
    finalizeWaitMs: 600,
    minNotificationMs: 800,
    maxNotificationMs: 4_000,
  },
  raftFetchWaitMs: 1500,
  brokerConfigs: {
    'replica.lag.time.max.ms': '6000',
    'replica.fetch.wait.max.ms': '1500',
    'replica.fetch.backoff.ms': '1000',
    'replica.high.watermark.checkpoint.interval.ms': '5000',
    'log.flush.offset.checkpoint.interval.ms': '15000',
    'log.flush.start.offset.checkpoint.interval.ms': '15000',
    'log.initial.task.delay.ms': '5000',
    'log.retention.check.interval.ms': '5000',
    'log.segment.delete.delay.ms': '6000',
    'log.cleaner.backoff.ms': '4000',
    'log.cleaner.delete.retention.ms': '20000',
    'offsets.topic.num.partitions': '5',
    'transaction.state.log.num.partitions': '5',
    'auto.leader.rebalance.enable': 'false',
  },
  producerConfigs: {
    'linger.ms': '400',
    'request.timeout.ms': '8000',
    'delivery.timeout.ms': '40000',
    'retry.backoff.ms': '500',
    'retry.backoff.max.ms': '2000',
  },
  consumerConfigs: {
    'fetch.max.wait.ms': '1500',
    'request.timeout.ms': '8000',
    'retry.backoff.ms': '500',
    'retry.backoff.max.ms': '2000',
    'session.timeout.ms': '10000',
    'max.poll.interval.ms': '30000',
  },
  adminConfigs: { 'request.timeout.ms': '8000', 'retry.backoff.ms': '500' },
  processor: { processingMs: 500, commitDelayMs: 2000 },
  lineUs: 20_000,
};

const FAST_LINK = { latencyUs: 20, jitterUs: 0, lossPerMillion: 0, bytesPerSecond: 100 * LAN_BYTES_PER_SECOND };

const FAST: TimingProfile = {
  ...KAFKA,
  name: 'fast',
  machine: {
    ...KAFKA.machine,
    processStartUs: 40_000,
    restartDelayUs: 500_000,
    tcpRetransmitUs: 50_000,
    tcpMaxRetransmitUs: 200_000,
    deviceFlushUs: 100,
    deviceBytesPerSecond: 10_000_000_000,
    deviceSeekUs: 50,
  },
  links: {
    zookeeperToZookeeper: FAST_LINK,
    brokerToZookeeper: FAST_LINK,
    brokerToBroker: FAST_LINK,
    clientToBroker: FAST_LINK,
  },
  zookeeper: {
    tickTime: 500,
    initLimit: 4,
    syncLimit: 2,
    finalizeWaitMs: 20,
    // A served cluster's disks are in memory, so old transactions must not pile up.
    snapCount: 4000,
    snapRetainCount: 3,
    minNotificationMs: 50,
    maxNotificationMs: 500,
  },
  brokerConfigs: {
    'replica.lag.time.max.ms': '2000',
    'replica.fetch.backoff.ms': '100',
    'replica.socket.timeout.ms': '2000',
    'controller.socket.timeout.ms': '2000',
    'group.initial.rebalance.delay.ms': '0',
    'group.min.session.timeout.ms': '500',
    'log.initial.task.delay.ms': '1000',
    'log.retention.check.interval.ms': '1000',
    'log.segment.delete.delay.ms': '1000',
    'log.cleaner.backoff.ms': '2000',
    'offsets.topic.num.partitions': '5',
    'transaction.state.log.num.partitions': '5',
    'transaction.abort.timed.out.transaction.cleanup.interval.ms': '2000',
  },
  adminConfigs: { 'request.timeout.ms': '3000', 'retry.backoff.ms': '20' },
};

const PROFILES: Readonly<Record<TimingName, TimingProfile>> = { kafka: KAFKA, classroom: CLASSROOM, fast: FAST };

/** The configs that each profile changes for one control plane. */
const CONTROL_PLANE_CONFIGS: Readonly<
  Record<TimingName, Readonly<Record<ClusterMode, Readonly<Record<string, string>>>>>
> = {
  kafka: { zookeeper: {}, kraft: {} },
  classroom: {
    zookeeper: { 'zookeeper.session.timeout.ms': '6000', 'controlled.shutdown.retry.backoff.ms': '2000' },
    kraft: {
      'broker.session.timeout.ms': '6000',
      'broker.heartbeat.interval.ms': '1500',
      'controller.quorum.election.timeout.ms': '1500',
      'controller.quorum.fetch.timeout.ms': '4000',
      'controller.quorum.request.timeout.ms': '4000',
      'controller.quorum.retry.backoff.ms': '200',
      'controller.socket.timeout.ms': '8000',
      'metadata.max.idle.interval.ms': '5000',
      'share.coordinator.state.topic.num.partitions': '5',
    },
  },
  fast: {
    zookeeper: { 'zookeeper.session.timeout.ms': '1500', 'controlled.shutdown.retry.backoff.ms': '200' },
    kraft: {
      'broker.session.timeout.ms': '1500',
      'broker.heartbeat.interval.ms': '400',
      'controller.quorum.election.timeout.ms': '200',
      'controller.quorum.fetch.timeout.ms': '800',
      'controller.quorum.request.timeout.ms': '800',
      'metadata.max.idle.interval.ms': '0',
      'group.consumer.heartbeat.interval.ms': '500',
      'group.consumer.min.heartbeat.interval.ms': '500',
      'group.share.heartbeat.interval.ms': '500',
      'group.share.min.heartbeat.interval.ms': '500',
      'group.share.min.record.lock.duration.ms': '1000',
      'share.coordinator.state.topic.num.partitions': '5',
    },
  },
};

/** Returns the named profile after validating it. */
export function timingProfile(name: TimingName, mode: ClusterMode = 'zookeeper'): TimingProfile {
  const base = PROFILES[name];
  const inMode = (one: ClusterMode): TimingProfile => ({
    ...base,
    brokerConfigs: { ...CONTROL_PLANE_CONFIGS[name][one], ...base.brokerConfigs },
  });
  const errors = [
    ...validateProfile(inMode('zookeeper')),
    ...(mode === 'kraft' ? validateQuorumTiming(inMode(mode)) : []),
  ];
  assert(errors.length === 0, `a timing profile that fits: ${errors.join('; ')}`);
  return inMode(mode);
}

/** Checks the quorum's timeouts against the links between brokers, which controllers in combined mode use. */
function validateQuorumTiming({ brokerConfigs, links, raftFetchWaitMs }: TimingProfile): string[] {
  const roundTripMs = (2 * (links.brokerToBroker.latencyUs + links.brokerToBroker.jitterUs)) / 1000;
  const configs = { ...brokerConfigs, ...minimalServerConfigs('4.4') };
  const minimums: readonly (readonly [string, number])[] = [
    ['controller.quorum.fetch.timeout.ms', raftFetchWaitMs + 2 * roundTripMs],
    ['controller.quorum.request.timeout.ms', raftFetchWaitMs + roundTripMs],
    ['controller.quorum.election.timeout.ms', 2 * roundTripMs],
    ['broker.session.timeout.ms', 2 * (numberConfig('broker', 'broker.heartbeat.interval.ms', configs) + roundTripMs)],
  ];
  return minimums.flatMap(([name, minimumMs]) =>
    numberConfig('broker', name, configs) > minimumMs ? [] : [`${name} above ${minimumMs}`],
  );
}

/** Returns a profile's inconsistencies between timeouts, round trips, ticks and Kafka's limits. */
export function validateProfile(profile: TimingProfile): string[] {
  const errors: string[] = [];
  const roundTripMs = (link: { latencyUs: number; jitterUs: number }): number =>
    (2 * (link.latencyUs + link.jitterUs)) / 1000;
  const { links, zookeeper } = profile;
  const broker = (key: string, kafkaDefault: number): number => Number(profile.brokerConfigs[key] ?? kafkaDefault);
  const check = (holds: boolean, text: string): void => {
    if (!holds) errors.push(text);
  };
  const sessionMs = broker('zookeeper.session.timeout.ms', 18_000);
  const lagMs = broker('replica.lag.time.max.ms', 30_000);
  const fetchWaitMs = broker('replica.fetch.wait.max.ms', 500);
  check(
    sessionMs >= 2 * zookeeper.tickTime && sessionMs <= 20 * zookeeper.tickTime,
    'zookeeper.session.timeout.ms within 2 to 20 ticks',
  );
  check(
    sessionMs / 3 > roundTripMs(links.brokerToZookeeper) * 2,
    'a third of the session time-out above two round trips to ZooKeeper',
  );
  check(
    zookeeper.syncLimit * zookeeper.tickTime > 3 * roundTripMs(links.zookeeperToZookeeper),
    'syncLimit above three round trips of the ensemble',
  );
  check(
    zookeeper.finalizeWaitMs > 2 * roundTripMs(links.zookeeperToZookeeper) ||
      roundTripMs(links.zookeeperToZookeeper) < 10,
    'finalizeWait above two round trips of the ensemble',
  );
  check(
    profile.machine.dirtyWritebackCentisecs <= profile.machine.dirtyExpireCentisecs,
    'dirty_writeback_centisecs at most dirty_expire_centisecs',
  );
  check(fetchWaitMs <= lagMs, 'replica.fetch.wait.max.ms at most replica.lag.time.max.ms');
  check(
    lagMs > 2 * (fetchWaitMs + roundTripMs(links.brokerToBroker)),
    'replica.lag.time.max.ms above two fetch rounds',
  );
  for (const [kind, configs] of [
    ['producer', profile.producerConfigs],
    ['consumer', profile.consumerConfigs],
  ] as const) {
    const requestMs = Number(configs['request.timeout.ms'] ?? 30_000);
    check(requestMs > 3 * roundTripMs(links.clientToBroker), `${kind} request.timeout.ms above three round trips`);
  }
  const consumer = (key: string, kafkaDefault: number): number => Number(profile.consumerConfigs[key] ?? kafkaDefault);
  check(
    consumer('heartbeat.interval.ms', 3000) * 3 + roundTripMs(links.clientToBroker) <=
      consumer('session.timeout.ms', 45_000),
    'three heartbeats and a round trip within session.timeout.ms',
  );
  check(
    consumer('session.timeout.ms', 45_000) >= broker('group.min.session.timeout.ms', 6000),
    'session.timeout.ms at least group.min.session.timeout.ms',
  );
  const lingerMs = Number(profile.producerConfigs['linger.ms'] ?? 0);
  const requestMs = Number(profile.producerConfigs['request.timeout.ms'] ?? 30_000);
  const deliveryMs = Number(profile.producerConfigs['delivery.timeout.ms'] ?? 120_000);
  check(deliveryMs >= lingerMs + requestMs, 'delivery.timeout.ms at least linger.ms + request.timeout.ms');
  return errors;
}
