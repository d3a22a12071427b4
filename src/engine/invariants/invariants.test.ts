import { describe, expect, test } from 'vitest';
import type { TraceRecord } from '../machine/contract.ts';
import type { FeatureSwitches } from '../protocol/features.ts';
import { breachesOf, lossesOf, newChecker, observe } from './checker.ts';

type Event = TraceRecord['event'];
type Told = readonly [host: string, event: Event];

/** Checks a synthetic trace whose events are one microsecond apart. */
function watch(
  lines: readonly Told[],
  features: FeatureSwitches = {},
): { readonly breaches: string[]; readonly losses: string[] } {
  const checker = newChecker(features);
  lines.forEach(([host, event], i) =>
    observe(checker, { id: { atUs: i, host, step: i } as unknown as TraceRecord['id'], host, event }),
  );
  return {
    breaches: breachesOf(checker).map((one) => one.invariant),
    losses: lossesOf(checker).map((one) => `${one.kind} from ${one.fromOffset}`),
  };
}

const on = (brokerId: number) => ({ brokerId, topic: 'orders', partition: 0 });
const starting = (brokerId: number): Told => [
  `b${brokerId}`,
  { type: 'BrokerStarting', brokerId, cleanShutdownFound: true, logCount: 1 },
];
const registered = (brokerId: number): Told => [`b${brokerId}`, { type: 'BrokerRegistered', brokerId, brokerEpoch: 1 }];
const poweredOff = (brokerId: number): Told => [
  `b${brokerId}`,
  {
    type: 'PoweredOff',
    lostBytes: 9,
    lostFiles: ['orders-0/00000000000000000000.log'],
    lostFileBytes: [9],
    tornFiles: [],
  },
];
const recovered = (brokerId: number, logEndOffset: number): Told => [
  `b${brokerId}`,
  {
    type: 'LogRecovered',
    ...on(brokerId),
    logEndOffset,
    discardedBytes: 0,
    segments: [0],
    cutReason: 'none',
    indexProblems: [],
  },
];
const elected = (
  leader: number,
  leaderEpoch: number,
  isr: number[],
  strategy: 'offline' | 'unclean' | 'newPartition' = 'offline',
  replicas = [1, 2, 3],
): Told => [
  'b9',
  {
    type: 'LeaderElected',
    topic: 'orders',
    topicId: 'first',
    partition: 0,
    leader,
    leaderEpoch,
    isr,
    replicas,
    controllerEpoch: 1,
    strategy,
  },
];
const leads = (brokerId: number, leaderEpoch: number, logEndOffset = 0): Told => [
  `b${brokerId}`,
  {
    type: 'BecameLeader',
    ...on(brokerId),
    topicId: 'first',
    leaderEpoch,
    isr: [1, 2, 3],
    logEndOffset,
    highWatermark: 0,
  },
];
const appends = (
  brokerId: number,
  leaderEpoch: number,
  baseOffset: number,
  batchCrc = 100 + baseOffset,
  role: 'leader' | 'follower' = 'leader',
): Told => {
  const batch = {
    baseOffset,
    logEndOffset: baseOffset + 1,
    sizeBytes: 70,
    batchCrc,
    sentCrc: batchCrc,
    producer: null,
  };
  return [`b${brokerId}`, { type: 'RecordsAppended', ...on(brokerId), role, leaderEpoch, ...batch }];
};
const highWatermark = (
  brokerId: number,
  leaderEpoch: number,
  to: number,
  role: 'leader' | 'follower' = 'leader',
  previous = to - 1,
): Told => [
  `b${brokerId}`,
  { type: 'HighWatermarkAdvanced', ...on(brokerId), role, leaderEpoch, highWatermark: to, previous },
];
const acknowledged = (baseOffset: number, acks: -1 | 1 = -1): Told => {
  const batch = { baseOffset, recordCount: 1, values: ['v'], sentCrc: 100 + baseOffset };
  return ['p', { type: 'RecordsAcknowledged', client: 'p', topic: 'orders', partition: 0, acks, ...batch, nodeId: 1 }];
};
const consumed = (nextOffset: number, upTo: number): Told => [
  'c',
  {
    type: 'RecordsConsumed',
    client: 'c',
    topic: 'orders',
    partition: 0,
    baseOffset: 0,
    nextOffset,
    highWatermark: upTo,
    values: [],
    isolation: 'read_uncommitted',
  },
];

/** Broker 1 leads epoch 0, and the record at offset 0 is committed, acknowledged and in all three logs. */
const ONE_RECORD: readonly Told[] = [
  ...[1, 2, 3].flatMap((id) => [starting(id), registered(id)]),
  elected(1, 0, [1, 2, 3], 'newPartition'),
  leads(1, 0),
  appends(1, 0, 0),
  appends(2, 0, 0, 100, 'follower'),
  appends(3, 0, 0, 100, 'follower'),
  highWatermark(1, 0, 1),
  acknowledged(0),
];

describe('acknowledged records', () => {
  test('reports nothing after a clean failover', () => {
    expect(watch([...ONE_RECORD, elected(2, 1, [2, 3]), leads(2, 1, 1)])).toEqual({ breaches: [], losses: [] });
  });

  test('reports a violation when a later leader lacks the record without a fault', () => {
    const lines = [
      ...ONE_RECORD,
      ['b2', { type: 'LogTruncated', ...on(2), from: 1, to: 0, leaderEpoch: 0, reason: 'divergingEpoch' }] as const,
      elected(2, 1, [2, 3]),
      leads(2, 1, 0),
    ];
    expect(watch(lines)).toEqual({ breaches: ['acknowledged-records'], losses: [] });
  });

  test('reports a violation when recovery after a kill loses the record', () => {
    expect(watch([...ONE_RECORD, recovered(2, 0), elected(2, 1, [2, 3]), leads(2, 1, 0)]).breaches).toEqual([
      'acknowledged-records',
    ]);
  });

  test('reports an unclean election as a loss', () => {
    const behind = ONE_RECORD.filter(([host, event]) => !(host === 'b3' && event.type === 'RecordsAppended'));
    expect(watch([...behind, elected(3, 1, [3], 'unclean'), leads(3, 1, 0)])).toEqual({
      breaches: [],
      losses: ['unclean election from 0'],
    });
  });

  test('counts the acknowledged records in a loss', () => {
    const checker = newChecker();
    const second = [appends(1, 0, 1), appends(2, 0, 1, 101, 'follower'), highWatermark(1, 0, 2), acknowledged(1)];
    const lines = [
      ...ONE_RECORD.filter(([host, { type }]) => host !== 'b3' || type !== 'RecordsAppended'),
      ...second,
      elected(3, 1, [3], 'unclean'),
      leads(3, 1, 0),
    ];
    lines.forEach(([host, event], i) =>
      observe(checker, { id: { atUs: i, host, step: i } as unknown as TraceRecord['id'], host, event }),
    );
    expect(lossesOf(checker)).toMatchObject([{ fromOffset: 0, recordCount: 2 }]);
  });

  test('reports power cuts on all in-sync replicas as a loss', () => {
    const lines = [
      ...ONE_RECORD,
      elected(-1, 1, [1]),
      poweredOff(1),
      recovered(1, 0),
      registered(1),
      elected(1, 2, [1]),
      leads(1, 2, 0),
    ];
    expect(watch(lines)).toEqual({ breaches: [], losses: ['power cut of every in-sync copy from 0'] });
  });

  test('reports a loss when an ISR member that lost its tail becomes leader', () => {
    const lines = [...ONE_RECORD, poweredOff(2), recovered(2, 0), registered(2), elected(2, 1, [2, 3]), leads(2, 1, 0)];
    expect(watch(lines)).toEqual({ breaches: [], losses: ['power cut of a replica counted in sync from 0'] });
  });

  test('reports acknowledging an uncommitted record as a violation except with acks=1', () => {
    const start = ONE_RECORD.slice(0, -2);
    expect(watch([...start, acknowledged(0)]).breaches).toEqual(['acknowledged-records']);
    expect(watch([...start, acknowledged(0, 1)]).breaches).toEqual([]);
  });

  test('also protects records that a stale leader commits with its ISR', () => {
    const late = [
      ...ONE_RECORD,
      elected(2, 1, [1, 2, 3]),
      appends(1, 0, 1),
      appends(2, 0, 1, 101, 'follower'),
      highWatermark(1, 0, 2),
      acknowledged(1),
    ];
    expect(watch([...late, leads(2, 1, 2)]).breaches).toEqual([]);
    expect(watch([...late, elected(3, 2, [3]), leads(3, 2, 1)]).breaches).toEqual(['acknowledged-records']);
  });
});

describe('log matching', () => {
  const parted = [
    ...ONE_RECORD.map((line): Told =>
      line[0] === 'b3' && line[1].type === 'RecordsAppended' ? appends(3, 0, 0, 999, 'follower') : line,
    ),
    appends(1, 0, 1),
  ];

  test('reports a follower that appends after a different batch than its leader', () => {
    expect(watch([...parted, appends(2, 0, 1, 101, 'follower')]).breaches).toEqual([]);
    expect(watch([...parted, appends(3, 0, 1, 101, 'follower')])).toEqual({ breaches: ['log-matching'], losses: [] });
  });

  test('reports divergence once as a loss under legacy truncation', () => {
    const lines = [...parted, appends(3, 0, 1, 101, 'follower'), appends(1, 0, 2), appends(3, 0, 2, 102, 'follower')];
    expect(watch(lines, { truncation: 'highWatermark' })).toEqual({
      breaches: [],
      losses: ['truncation by an older rule from 0'],
    });
    expect(watch(lines, { truncation: 'commonEpoch' }).breaches).toEqual(['log-matching']);
  });

  test("attributes a leader's missing records to earlier legacy truncation", () => {
    const cut: Told = [
      'b2',
      { type: 'LogTruncated', ...on(2), from: 1, to: 0, leaderEpoch: 1, reason: 'highWatermark' },
    ];
    const lines = [...ONE_RECORD, elected(3, 1, [2, 3]), cut, elected(2, 2, [2]), leads(2, 2, 0)];
    expect(watch(lines, { truncation: 'highWatermark' })).toEqual({
      breaches: [],
      losses: ['truncation by an older rule from 0'],
    });
    expect(watch(lines).breaches).toEqual(['acknowledged-records']);
  });
});

describe('logs below the high watermark', () => {
  test('reports a follower with a different record below its high watermark', () => {
    const other = ONE_RECORD.map((line): Told =>
      line[0] === 'b3' && line[1].type === 'RecordsAppended' ? appends(3, 0, 0, 999, 'follower') : line,
    );
    expect(watch([...other, highWatermark(3, 0, 1, 'follower')]).breaches).toEqual(['committed-prefix']);
    expect(watch([...ONE_RECORD, highWatermark(3, 0, 1, 'follower')]).breaches).toEqual([]);
  });

  test('allows a difference only in an epoch that was rewritten after a power cut', () => {
    const again = [
      ...ONE_RECORD,
      poweredOff(1),
      recovered(1, 0),
      registered(1),
      leads(1, 0, 0),
      appends(1, 0, 0, 777),
      highWatermark(1, 0, 1),
    ];
    expect(watch([...again, highWatermark(3, 0, 1, 'follower')])).toEqual({
      breaches: [],
      losses: ['power cut of a replica counted in sync from 0'],
    });
    const later = [
      ...again,
      elected(2, 1, [2, 3]),
      leads(2, 1, 1),
      appends(2, 1, 1),
      appends(3, 1, 1, 999, 'follower'),
      highWatermark(2, 1, 2),
      highWatermark(3, 1, 2, 'follower', 1),
    ];
    expect(watch(later).breaches).toEqual(['committed-prefix']);
  });
});

describe('compacted logs', () => {
  const cleaned = (endOffset: number): Told => [
    'b1',
    {
      type: 'LogCleaned',
      ...on(1),
      endOffset,
      records: 1,
      kept: 1,
      tombstones: 0,
      bytesBefore: 70,
      bytesAfter: 70,
      segments: [0],
      cleanedSegments: [0],
    },
  ];

  test('allows different batches only in the compacted range', () => {
    const again = [appends(3, 0, 0, 999, 'follower'), highWatermark(3, 0, 1, 'follower')];
    const others = ONE_RECORD.filter(([host, event]) => host !== 'b3' || event.type !== 'RecordsAppended');
    expect(watch([...others, cleaned(1), ...again]).breaches).toEqual([]);
    expect(watch([...others, cleaned(0), ...again]).breaches).toEqual(['committed-prefix']);
  });

  test('does not count compacted or deleted records as lost', () => {
    const without = [
      ...ONE_RECORD.filter(([host, event]) => host !== 'b3' || event.type !== 'RecordsAppended'),
      cleaned(1),
      acknowledged(0),
    ];
    expect(watch([...without, elected(3, 1, [3]), leads(3, 1, 1)]).breaches).toEqual([]);
  });
});

describe('leaders and epochs', () => {
  test('reports two elected or acting leaders in one epoch', () => {
    expect(watch([...ONE_RECORD, elected(2, 0, [1, 2, 3])]).breaches).toEqual(['one-leader-an-epoch']);
    expect(watch([...ONE_RECORD, leads(2, 0, 1)]).breaches).toEqual(['one-leader-an-epoch']);
    expect(watch([...ONE_RECORD, elected(-1, 1, [1]), elected(1, 2, [1])]).breaches).toEqual([]);
  });

  test('reports a repeated controller epoch and a decreasing leader epoch or high watermark', () => {
    const controller: Told = ['b1', { type: 'ControllerElected', brokerId: 1, controllerEpoch: 4 }];
    const next: Told = ['b2', { type: 'ControllerElected', brokerId: 2, controllerEpoch: 5 }];
    expect(watch([controller, controller]).breaches).toEqual(['epochs-never-go-back']);
    expect(watch([controller, next, controller]).breaches).toEqual(['epochs-never-go-back']);
    expect(watch([next, controller]).breaches).toEqual([]);
    expect(watch([...ONE_RECORD, elected(2, 3, [2]), elected(3, 2, [3])]).breaches).toEqual(['epochs-never-go-back']);
    expect(watch([...ONE_RECORD, highWatermark(1, 0, 0, 'leader', 0)]).breaches).toEqual(['epochs-never-go-back']);
  });

  test("allows a deposed controller's late election unless its leader epoch exceeds its successor's", () => {
    const by = (controllerEpoch: number, leader: number, leaderEpoch: number): Told => {
      const [host, event] = elected(leader, leaderEpoch, [leader]);
      return [host, { ...event, controllerEpoch } as Told[1]];
    };
    expect(watch([by(2, 1, 3), by(1, 2, 2), by(2, 1, 3)]).breaches).toEqual([]);
    expect(watch([by(2, 1, 3), by(1, 2, 4)]).breaches).toEqual(['epochs-never-go-back']);
    expect(watch([by(2, 1, 3), by(2, 2, 2)]).breaches).toEqual(['epochs-never-go-back']);
  });

  test('reports an ISR that is empty, has duplicates, lacks its leader or includes a non-replica', () => {
    for (const isr of [[], [1, 1], [2, 3]])
      expect(watch([elected(1, 0, isr)]).breaches).toContain('isr-within-replicas');
    expect(watch([elected(1, 0, [1, 4])]).breaches).toEqual(['isr-within-replicas']);
    expect(watch([elected(1, 0, [1, 3])]).breaches).toEqual([]);
  });
});

describe('a recreated topic', () => {
  const anew = ([host, event]: Told): Told => [host, 'topicId' in event ? { ...event, topicId: 'second' } : event];
  const deleted = (brokerId: number): Told => [
    `b${brokerId}`,
    { type: 'ReplicaStopped', ...on(brokerId), deleted: true },
  ];
  const follows = (brokerId: number, topicId: string): Told => [
    `b${brokerId}`,
    { type: 'BecameFollower', ...on(brokerId), topicId, leader: 1, leaderEpoch: 0, logEndOffset: 0 },
  ];
  const second = [
    anew(elected(2, 0, [1, 2, 3], 'newPartition')),
    anew(leads(2, 0)),
    follows(3, 'second'),
    follows(1, 'second'),
  ];

  test('has its own leaders, epochs and records', () => {
    const remade = [
      ...ONE_RECORD,
      elected(2, 4, [2, 3]),
      leads(2, 4, 1),
      deleted(1),
      deleted(2),
      deleted(3),
      ...second,
    ];
    const written = [
      appends(2, 0, 0, 555),
      appends(3, 0, 0, 555, 'follower'),
      highWatermark(2, 0, 1),
      acknowledged(0),
      highWatermark(3, 0, 1, 'follower'),
    ];
    expect(watch([...remade, ...written])).toEqual({ breaches: [], losses: [] });
    expect(watch([...remade, ...written, anew(elected(1, 1, [1, 3])), anew(leads(1, 1))]).breaches).toEqual([
      'acknowledged-records',
    ]);
  });

  test('does not affect the checks on remaining replicas of the old topic', () => {
    expect(watch([...ONE_RECORD, ...second, elected(3, 1, [3]), leads(3, 1)]).breaches).toEqual([]);
    const cut: Told = [
      'b3',
      { type: 'LogTruncated', ...on(3), from: 1, to: 0, leaderEpoch: 0, reason: 'divergingEpoch' },
    ];
    const before = [...ONE_RECORD, follows(3, 'first'), anew(elected(2, 0, [1, 2, 3], 'newPartition'))];
    expect(watch([...before, cut, elected(3, 1, [3]), leads(3, 1)]).breaches).toEqual(['acknowledged-records']);
  });

  test('allows late client events for the old topic', () => {
    const remade = [...ONE_RECORD, ...second];
    expect(watch([...remade, consumed(1, 1), acknowledged(0)]).breaches).toEqual([]);
    expect(watch([...remade, consumed(2, 2)]).breaches).toEqual(['consumers-below-high-watermark']);
    expect(watch([...remade, acknowledged(1)]).breaches).toEqual(['acknowledged-records']);
  });
});

describe('consumers and ZooKeeper', () => {
  test('reports a consumer that reads at or above the high watermark', () => {
    expect(watch([...ONE_RECORD, consumed(1, 1)]).breaches).toEqual([]);
    expect(watch([...ONE_RECORD, consumed(2, 1)]).breaches).toEqual(['consumers-below-high-watermark']);
    expect(watch([...ONE_RECORD, consumed(2, 2)]).breaches).toEqual(['consumers-below-high-watermark']);
  });

  test('reports different trees at one zxid, two leaders in one epoch and a decreasing zxid', () => {
    expect(watch([applied(1, 5, { digest: 7 }), applied(2, 5, { digest: 7 })]).breaches).toEqual([]);
    expect(watch([applied(1, 5, { digest: 7 }), applied(2, 5, { digest: 8 })]).breaches).toEqual([
      'zookeeper-agreement',
    ]);
    expect(watch([established(1), established(2)]).breaches).toEqual(['zookeeper-agreement']);
    expect(watch([applied(1, 5), applied(1, 4)]).breaches).toEqual(['epochs-never-go-back']);
  });

  test('reports a leader without a quorum or without earlier committed transactions', () => {
    const looking = [1, 2, 3].map((server): Told => [`zk${server}`, { type: 'ZooKeeperLooking', server, round: 1 }]);
    expect(watch([...looking, established(3, { followers: [2] })]).breaches).toEqual([]);
    expect(watch([...looking, established(3)]).breaches).toEqual(['zookeeper-agreement']);
    expect(watch([applied(1, 5), established(2, { zxid: 4 })]).breaches).toEqual(['zookeeper-agreement']);
    const following: Told = ['zk2', { type: 'ZooKeeperFollowing', server: 2, leader: 1, epoch: 1, zxid: 5, digest: 8 }];
    expect(watch([applied(1, 5, { digest: 7 }), following]).breaches).toEqual(['zookeeper-agreement']);
  });

  test('reports an ephemeral znode that exists after its session has closed', () => {
    const e = { path: '/e', version: 0, owner: 's' } as const;
    const closed: Told = [
      'zk1',
      { type: 'ZooKeeperSessionClosed', server: 1, sessionId: 's', expired: false, ephemerals: [] },
    ];
    const made = applied(1, 1, { changes: [{ event: 'created', ...e }] });
    expect(watch([made, applied(1, 2, { changes: [{ event: 'deleted', ...e }] }), closed]).breaches).toEqual([]);
    expect(watch([made, applied(1, 2), closed]).breaches).toEqual(['znodes-keep-their-rules']);
    expect(watch([closed, made]).breaches).toEqual(['znodes-keep-their-rules']);
  });

  test('reports a session that expires in an epoch without a leader', () => {
    const expired: Told = [
      'zk1',
      { type: 'ZooKeeperSessionClosed', server: 1, sessionId: 's', expired: true, ephemerals: [] },
    ];
    expect(watch([established(1), applied(1, 2 * 4294967296 + 1), expired]).breaches).toEqual([]);
    expect(watch([established(1), applied(1, 3 * 4294967296 + 1), expired]).breaches).toEqual([
      'znodes-keep-their-rules',
    ]);
  });

  test('reports a skipped znode version and a controller epoch bump without an election', () => {
    const set = (path: string, version: number) => ({ event: 'dataChanged', path, version, owner: null }) as const;
    const create = (path: string) => ({ event: 'created', path, version: 0, owner: null }) as const;
    expect(
      watch([applied(1, 1, { changes: [create('/a')] }), applied(1, 2, { changes: [set('/a', 1)] })]).breaches,
    ).toEqual([]);
    expect(
      watch([applied(1, 1, { changes: [create('/a')] }), applied(1, 2, { changes: [set('/a', 2)] })]).breaches,
    ).toEqual(['znodes-keep-their-rules']);
    expect(watch([applied(1, 1, { changes: [create('/controller'), set('/controller_epoch', 1)] })]).breaches).toEqual(
      [],
    );
    expect(watch([applied(1, 1, { changes: [set('/controller_epoch', 1)] })]).breaches).toEqual([
      'znodes-keep-their-rules',
    ]);
  });
});

type Applied = Extract<Event, { type: 'ZooKeeperTransactionApplied' }>;
type Established = Extract<Event, { type: 'ZooKeeperLeaderEstablished' }>;

function applied(server: number, zxid: number, facts: Partial<Applied> = {}): Told {
  return [
    `zk${server}`,
    { type: 'ZooKeeperTransactionApplied', server, zxid, kind: 'create', path: '/a', digest: 7, changes: [], ...facts },
  ];
}

function established(server: number, facts: Partial<Established> = {}): Told {
  return [
    `zk${server}`,
    { type: 'ZooKeeperLeaderEstablished', server, epoch: 2, followers: [], zxid: 0, digest: 0, ...facts },
  ];
}

describe('groups outlive their coordinators', () => {
  const billing = { brokerId: 1, groupId: 'billing' } as const;
  const committed: Told = [
    'b1',
    {
      type: 'OffsetsCommitted',
      ...billing,
      memberId: '',
      generationId: 2,
      offsets: [{ topic: 'orders', partition: 0, offset: 7 }],
    },
  ];
  const assigned: Told = ['b1', { type: 'GroupAssigned', ...billing, generationId: 2, assignment: [] }];
  const loaded = (generationId: number, offsets: Readonly<Record<string, number>>): Told => [
    'b2',
    { type: 'GroupLoaded', brokerId: 2, groupId: 'billing', generationId, memberCount: 0, offsets },
  ];

  test('requires a new coordinator to have all committed offsets and generations', () => {
    expect(watch([assigned, committed, loaded(2, { 'orders-0': 7 })]).breaches).toEqual([]);
    expect(watch([assigned, committed, loaded(2, {})]).breaches).toEqual(['groups-outlive-coordinators']);
    expect(watch([assigned, committed, loaded(1, { 'orders-0': 7 })]).breaches).toEqual([
      'groups-outlive-coordinators',
    ]);
  });

  test('allows offsets that were removed or lost with the log', () => {
    const removed: Told = ['b1', { type: 'OffsetsRemoved', ...billing, reason: 'expired', partitions: ['orders-0'] }];
    expect(watch([committed, removed, loaded(0, {})]).breaches).toEqual([]);
    const consumerOffsets = { topic: '__consumer_offsets', partition: 0, leaderEpoch: 1 } as const;
    const advanced: Told = [
      'b1',
      { type: 'HighWatermarkAdvanced', brokerId: 1, ...consumerOffsets, role: 'leader', highWatermark: 5, previous: 4 },
    ];
    const behind: Told = [
      'b2',
      {
        type: 'BecameLeader',
        brokerId: 2,
        ...consumerOffsets,
        leaderEpoch: 2,
        topicId: 'first',
        isr: [2],
        logEndOffset: 3,
        highWatermark: 3,
      },
    ];
    expect(watch([advanced, committed, behind, loaded(0, {})]).breaches).toEqual([]);
  });
});

describe('groups', () => {
  const by = (client: string, generation: number) => ({
    client,
    group: 'billing',
    memberId: `${client}-6f9619ff-8b86-4011-b42d-00c04fc964ff`,
    generation,
  });
  const assigned = (client: string, generation: number, partitions: string[]): Told => [
    client,
    { type: 'PartitionsAssigned', ...by(client, generation), partitions, added: partitions, works: true },
  ];
  const given = (client: string, baseOffset: number, nextOffset: number): Told => [
    client,
    {
      type: 'RecordsConsumed',
      client,
      topic: 'orders',
      partition: 0,
      baseOffset,
      nextOffset,
      highWatermark: nextOffset,
      values: Array.from({ length: nextOffset - baseOffset }, (_, i) => `v${baseOffset + i}`),
      isolation: 'read_uncommitted',
    },
  ];
  const processes = (
    client: string,
    offset: number,
    commit: 'auto' | 'beforeProcessing' | 'afterProcessing' = 'auto',
  ): Told => [
    client,
    { type: 'RecordProcessed', commit, client, topic: 'orders', partition: 0, offset, value: `v${offset}` },
  ];
  const commits = (
    client: string,
    offset: number,
    when: 'auto' | 'beforeProcessing' | 'afterProcessing' = 'auto',
  ): Told => [
    client,
    { type: 'PositionsCommitted', when, ...by(client, 1), offsets: [{ topic: 'orders', partition: 0, offset }] },
  ];
  const committed = [leads(1, 0, 9), highWatermark(1, 0, 9)] as const;
  const groupBreaches = (lines: readonly Told[]): string[] =>
    watch([...committed, ...lines]).breaches.filter((id) => id === 'delivery-as-configured');

  test('reports two owners of a partition only within the same generation', () => {
    const first = assigned('c1', 1, ['orders-0']);
    expect(watch([first, assigned('c2', 1, ['orders-0'])]).breaches).toEqual(['one-owner-a-generation']);
    expect(watch([first, assigned('c2', 2, ['orders-0']), assigned('c2', 2, ['orders-0'])]).breaches).toEqual([]);
  });

  test('reports commits beyond the received or processed records', () => {
    const start = [assigned('c', 1, ['orders-0']), given('c', 0, 2)];
    expect(groupBreaches([...start, commits('c', 2)])).toEqual([]);
    expect(groupBreaches([...start, commits('c', 3)])).toHaveLength(1);
    expect(groupBreaches([...start, processes('c', 0), commits('c', 2)])).toHaveLength(1);
    expect(groupBreaches([...start, processes('c', 0), commits('c', 2, 'beforeProcessing')])).toEqual([]);
    expect(groupBreaches([...start, processes('c', 0), processes('c', 1), commits('c', 2)])).toEqual([]);
  });

  test('reports duplicate processing only for a group that commits before processing', () => {
    const again = (when: 'beforeProcessing' | 'afterProcessing'): readonly Told[] => [
      assigned('c', 1, ['orders-0']),
      given('c', 0, 1),
      processes('c', 0, when),
      assigned('d', 2, ['orders-0']),
      given('d', 0, 1),
      processes('d', 0, when),
    ];
    expect(groupBreaches(again('afterProcessing'))).toEqual([]);
    expect(groupBreaches(again('beforeProcessing'))).toHaveLength(1);
  });

  const isOutOfOrder = (...lines: readonly Told[]): boolean => watch(lines).breaches.includes('consumed-in-order');

  test('requires a consumer to continue from its position unless it was reset', () => {
    const seek: Told = [
      'c',
      { type: 'PositionReset', client: 'c', topic: 'orders', partition: 0, offset: 50, reason: 'seek' },
    ];
    expect(isOutOfOrder(given('c', 0, 2), given('c', 2, 3))).toBe(false);
    expect(isOutOfOrder(given('c', 0, 2), given('c', 50, 51))).toBe(true);
    expect(isOutOfOrder(given('c', 0, 2), given('c', 1, 3))).toBe(true);
    expect(isOutOfOrder(given('c', 0, 2), seek, given('c', 50, 51))).toBe(false);
    expect(isOutOfOrder(given('c', 0, 2), seek, given('c', 51, 52))).toBe(true);
  });

  test('requires in-order processing and redelivery of unprocessed records', () => {
    const start = [assigned('c', 1, ['orders-0']), given('c', 0, 3), processes('c', 0)];
    expect(isOutOfOrder(...start, processes('c', 1))).toBe(false);
    expect(isOutOfOrder(...start, processes('c', 2))).toBe(true);
    expect([0, 1, 2, 3].map((from) => isOutOfOrder(...start, given('c', from, 4)))).toEqual([true, false, true, true]);
  });

  test('lets a processing application rewind to its current records after any number of seeks', () => {
    const seek: Told = [
      'c',
      { type: 'PositionReset', client: 'c', topic: 'orders', partition: 0, offset: 50, reason: 'seek' },
    ];
    const twice = [assigned('c', 1, ['orders-0']), given('c', 0, 3), processes('c', 0), seek, seek, given('c', 1, 3)];
    expect(isOutOfOrder(...twice)).toBe(false);
    expect(isOutOfOrder(...twice, given('c', 9, 10))).toBe(true);
    expect(isOutOfOrder(given('c', 0, 3), seek, processes('c', 0), given('c', 1, 3))).toBe(false);
  });
});
