import { describe, expect, test } from 'vitest';
import type { TraceRecord } from '../machine/contract.ts';
import { lossesOf, newTraceChecker, observe } from './checker.ts';
import {
  acknowledged,
  elected,
  check,
  type HostEvent,
  on,
  leads,
  appends,
  highWatermark,
  type TraceEvent,
} from './check.test-support.ts';

const starting = (brokerId: number): HostEvent => [
  `b${brokerId}`,
  { type: 'BrokerStarting', brokerId, cleanShutdownFound: true, logCount: 1 },
];
const registered = (brokerId: number): HostEvent => [
  `b${brokerId}`,
  { type: 'BrokerRegistered', brokerId, brokerEpoch: 1 },
];
const poweredOff = (brokerId: number): HostEvent => [
  `b${brokerId}`,
  {
    type: 'PoweredOff',
    lostBytes: 9,
    lostFiles: ['orders-0/00000000000000000000.log'],
    lostFileBytes: [9],
    tornFiles: [],
  },
];
const recovered = (brokerId: number, logEndOffset: number): HostEvent => [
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
const consumed = (nextOffset: number, upTo: number): HostEvent => [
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
const ONE_RECORD: readonly HostEvent[] = [
  ...[1, 2, 3].flatMap((id) => [starting(id), registered(id)]),
  elected(1, 0, [1, 2, 3], 'newPartition'),
  leads(1, 0),
  appends(1, 0, 0),
  appends(2, 0, 0, 100, 'follower'),
  appends(3, 0, 0, 100, 'follower'),
  highWatermark(1, 0, 1),
  acknowledged(0),
];

/** The same record, committed while broker 3 is outside the ISR and lacks it. */
const WITHOUT_BROKER_3 = ONE_RECORD.filter(([host, { type }]) => host !== 'b3' || type !== 'RecordsAppended').map(
  ([host, event]): HostEvent => [host, 'isr' in event ? { ...event, isr: [1, 2] } : event],
);

describe('acknowledged records', () => {
  test('reports nothing after a clean failover', () => {
    expect(check([...ONE_RECORD, elected(2, 1, [2, 3]), leads(2, 1, 1)])).toEqual({ violations: [], losses: [] });
  });

  test('reports a violation when a later leader lacks the record without a fault', () => {
    const lines = [
      ...ONE_RECORD,
      ['b2', { type: 'LogTruncated', ...on(2), from: 1, to: 0, leaderEpoch: 0, reason: 'divergingEpoch' }] as const,
      elected(2, 1, [2, 3]),
      leads(2, 1, 0),
    ];
    expect(check(lines)).toEqual({ violations: ['acknowledged-records'], losses: [] });
  });

  test('reports a violation when recovery after a kill loses the record', () => {
    expect(check([...ONE_RECORD, recovered(2, 0), elected(2, 1, [2, 3]), leads(2, 1, 0)]).violations).toEqual([
      'acknowledged-records',
    ]);
  });

  test('reports an unclean election as a loss', () => {
    expect(check([...WITHOUT_BROKER_3, elected(3, 1, [3], 'unclean'), leads(3, 1, 0)])).toEqual({
      violations: [],
      losses: ['unclean election from 0'],
    });
  });

  test('counts the acknowledged records in a loss', () => {
    const checker = newTraceChecker();
    const second = [appends(1, 0, 1), appends(2, 0, 1, 101, 'follower'), highWatermark(1, 0, 2), acknowledged(1)];
    const lines = [...WITHOUT_BROKER_3, ...second, elected(3, 1, [3], 'unclean'), leads(3, 1, 0)];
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
    expect(check(lines)).toEqual({ violations: [], losses: ['power cut of every in-sync copy from 0'] });
  });

  test('reports a loss when an ISR member that lost its tail becomes leader', () => {
    const lines = [...ONE_RECORD, poweredOff(2), recovered(2, 0), registered(2), elected(2, 1, [2, 3]), leads(2, 1, 0)];
    expect(check(lines)).toEqual({ violations: [], losses: ['power cut of a replica counted in sync from 0'] });
  });

  test('reports acknowledging an uncommitted record as a violation except with acks=1', () => {
    const start = ONE_RECORD.slice(0, -2);
    expect(check([...start, acknowledged(0)]).violations).toEqual(['acknowledged-records']);
    expect(check([...start, acknowledged(0, 1)]).violations).toEqual([]);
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
    expect(check([...late, leads(2, 1, 2)]).violations).toEqual([]);
    expect(check([...late, elected(3, 2, [3]), leads(3, 2, 1)]).violations).toEqual(['acknowledged-records']);
  });
});

describe('log matching', () => {
  const diverged = [...WITHOUT_BROKER_3, appends(3, 0, 0, 999, 'follower'), appends(1, 0, 1)];

  test('reports a follower that appends after a different batch than its leader', () => {
    expect(check([...diverged, appends(2, 0, 1, 101, 'follower')]).violations).toEqual([]);
    expect(check([...diverged, appends(3, 0, 1, 101, 'follower')])).toEqual({
      violations: ['log-matching'],
      losses: [],
    });
  });

  test('reports divergence once as a loss under legacy truncation', () => {
    const lines = [...diverged, appends(3, 0, 1, 101, 'follower'), appends(1, 0, 2), appends(3, 0, 2, 102, 'follower')];
    expect(check(lines, { truncation: 'highWatermark' })).toEqual({
      violations: [],
      losses: ['truncation by an older rule from 0'],
    });
    expect(check(lines, { truncation: 'commonEpoch' }).violations).toEqual(['log-matching']);
  });

  test("attributes a leader's missing records to earlier legacy truncation", () => {
    const cut: HostEvent = [
      'b2',
      { type: 'LogTruncated', ...on(2), from: 1, to: 0, leaderEpoch: 1, reason: 'highWatermark' },
    ];
    const lines = [...ONE_RECORD, elected(3, 1, [2, 3]), cut, elected(2, 2, [2]), leads(2, 2, 0)];
    expect(check(lines, { truncation: 'highWatermark' })).toEqual({
      violations: [],
      losses: ['truncation by an older rule from 0'],
    });
    expect(check(lines).violations).toEqual(['acknowledged-records']);
  });
});

describe('logs below the high watermark', () => {
  test('reports a follower with a different record below its high watermark', () => {
    const other = [...WITHOUT_BROKER_3, appends(3, 0, 0, 999, 'follower')];
    expect(check([...other, highWatermark(3, 0, 1, 'follower')]).violations).toEqual(['committed-prefix']);
    expect(check([...ONE_RECORD, highWatermark(3, 0, 1, 'follower')]).violations).toEqual([]);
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
    expect(check([...again, highWatermark(3, 0, 1, 'follower')])).toEqual({
      violations: [],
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
    expect(check(later).violations).toEqual(['isr-has-committed-records', 'committed-prefix']);
  });
});

describe('compacted logs', () => {
  const cleaned = (endOffset: number): HostEvent => [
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
    expect(check([...WITHOUT_BROKER_3, cleaned(1), ...again]).violations).toEqual([]);
    expect(check([...WITHOUT_BROKER_3, cleaned(0), ...again]).violations).toEqual(['committed-prefix']);
  });

  test('goes on checking after a leader that never had the compacted offsets', () => {
    const copied = [elected(2, 0, [2]), cleaned(4), leads(2, 0), appends(2, 0, 4), highWatermark(2, 0, 5)];
    const different = [appends(3, 0, 4, 999, 'follower'), highWatermark(3, 0, 5, 'follower')];
    expect(check([...copied, acknowledged(4)]).violations).toEqual([]);
    expect(check([...copied, ...different]).violations).toContain('committed-prefix');
  });

  test('does not count compacted or deleted records as lost', () => {
    const without = [...WITHOUT_BROKER_3, cleaned(1), acknowledged(0)];
    expect(check([...without, elected(3, 1, [3]), leads(3, 1, 1)]).violations).toEqual([]);
  });
});

describe('leaders and epochs', () => {
  test('reports two elected or acting leaders in one epoch', () => {
    expect(check([...ONE_RECORD, elected(2, 0, [1, 2, 3])]).violations).toEqual(['one-leader-an-epoch']);
    expect(check([...ONE_RECORD, leads(2, 0, 1)]).violations).toEqual(['one-leader-an-epoch']);
    expect(check([...ONE_RECORD, elected(-1, 1, [1]), elected(1, 2, [1])]).violations).toEqual([]);
  });

  test('reports a repeated controller epoch and a decreasing leader epoch or high watermark', () => {
    const controller: HostEvent = ['b1', { type: 'ControllerElected', brokerId: 1, controllerEpoch: 4 }];
    const next: HostEvent = ['b2', { type: 'ControllerElected', brokerId: 2, controllerEpoch: 5 }];
    expect(check([controller, controller]).violations).toEqual(['epochs-never-go-back']);
    expect(check([controller, next, controller]).violations).toEqual(['epochs-never-go-back']);
    expect(check([next, controller]).violations).toEqual([]);
    expect(check([...ONE_RECORD, elected(2, 3, [2]), elected(3, 2, [3])]).violations).toEqual(['epochs-never-go-back']);
    expect(check([...ONE_RECORD, highWatermark(1, 0, 0, 'leader', 0)]).violations).toEqual(['epochs-never-go-back']);
  });

  test("allows a deposed controller's late election unless its leader epoch exceeds its successor's", () => {
    const by = (controllerEpoch: number, leader: number, leaderEpoch: number): HostEvent => {
      const [host, event] = elected(leader, leaderEpoch, [leader]);
      return [host, { ...event, controllerEpoch } as HostEvent[1]];
    };
    expect(check([by(2, 1, 3), by(1, 2, 2), by(2, 1, 3)]).violations).toEqual([]);
    expect(check([by(2, 1, 3), by(1, 2, 4)]).violations).toEqual(['epochs-never-go-back']);
    expect(check([by(2, 1, 3), by(2, 2, 2)]).violations).toEqual(['epochs-never-go-back']);
  });

  test('reports an ISR that is empty, has duplicates, lacks its leader or includes a non-replica', () => {
    for (const isr of [[], [1, 1], [2, 3]])
      expect(check([elected(1, 0, isr)]).violations).toContain('isr-within-replicas');
    expect(check([elected(1, 0, [1, 4])]).violations).toEqual(['isr-within-replicas']);
    expect(check([elected(1, 0, [1, 3])]).violations).toEqual([]);
  });
});

describe('a recreated topic', () => {
  const recreated = ([host, event]: HostEvent): HostEvent => [
    host,
    'topicId' in event ? { ...event, topicId: 'second' } : event,
  ];
  const deleted = (brokerId: number): HostEvent => [
    `b${brokerId}`,
    { type: 'ReplicaStopped', ...on(brokerId), deleted: true },
  ];
  const follows = (brokerId: number, topicId: string): HostEvent => [
    `b${brokerId}`,
    { type: 'BecameFollower', ...on(brokerId), topicId, leader: 1, leaderEpoch: 0, logEndOffset: 0 },
  ];
  const second = [
    recreated(elected(2, 0, [1, 2, 3], 'newPartition')),
    recreated(leads(2, 0)),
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
      appends(1, 0, 0, 555, 'follower'),
      highWatermark(2, 0, 1),
      acknowledged(0, -1, 555),
      highWatermark(3, 0, 1, 'follower'),
    ];
    expect(check([...remade, ...written])).toEqual({ violations: [], losses: [] });
    expect(
      check([...remade, ...written, deleted(1), recreated(elected(1, 1, [1, 3])), recreated(leads(1, 1))]).violations,
    ).toEqual(['acknowledged-records']);
  });

  test('does not affect the checks on remaining replicas of the old topic', () => {
    expect(check([...ONE_RECORD, ...second, elected(3, 1, [3]), leads(3, 1)]).violations).toEqual([]);
    const cut: HostEvent = [
      'b3',
      { type: 'LogTruncated', ...on(3), from: 1, to: 0, leaderEpoch: 0, reason: 'divergingEpoch' },
    ];
    const before = [...ONE_RECORD, follows(3, 'first'), recreated(elected(2, 0, [1, 2, 3], 'newPartition'))];
    expect(check([...before, cut, elected(3, 1, [3]), leads(3, 1)]).violations).toEqual(['acknowledged-records']);
  });

  test('allows late client events for the old topic', () => {
    const remade = [...ONE_RECORD, ...second];
    expect(check([...remade, consumed(1, 1), acknowledged(0)]).violations).toEqual([]);
    expect(check([...remade, consumed(2, 2)]).violations).toEqual(['consumers-below-high-watermark']);
    expect(check([...remade, acknowledged(1)]).violations).toEqual(['acknowledged-records']);
  });
});

describe('consumers and ZooKeeper', () => {
  test('reports a consumer that reads at or above the high watermark', () => {
    expect(check([...ONE_RECORD, consumed(1, 1)]).violations).toEqual([]);
    expect(check([...ONE_RECORD, consumed(2, 1)]).violations).toEqual(['consumers-below-high-watermark']);
    expect(check([...ONE_RECORD, consumed(2, 2)]).violations).toEqual(['consumers-below-high-watermark']);
  });

  test('reports different trees at one zxid, two leaders in one epoch and a decreasing zxid', () => {
    expect(check([applied(1, 5, { digest: 7 }), applied(2, 5, { digest: 7 })]).violations).toEqual([]);
    expect(check([applied(1, 5, { digest: 7 }), applied(2, 5, { digest: 8 })]).violations).toEqual([
      'zookeeper-agreement',
    ]);
    expect(check([established(1), established(2)]).violations).toEqual(['zookeeper-agreement']);
    expect(check([applied(1, 5), applied(1, 4)]).violations).toEqual(['epochs-never-go-back']);
  });

  test('reports a vote for a server with an older history', () => {
    const vote = { type: 'ZooKeeperVoted', server: 1, forServer: 2, round: 1, ownEpoch: 2, ownZxid: 5 } as const;
    const count = (epoch: number, zxid: number) => check([['zk1', { ...vote, epoch, zxid }]]).violations.length;
    expect([count(2, 5), count(3, 4), count(2, 4), count(1, 6)]).toEqual([0, 0, 1, 1]);
  });

  test('reports a leader without a quorum or without earlier committed transactions', () => {
    const looking = [1, 2, 3].map((server): HostEvent => [
      `zk${server}`,
      { type: 'ZooKeeperLooking', server, round: 1 },
    ]);
    expect(check([...looking, established(3, { followers: [2] })]).violations).toEqual([]);
    expect(check([...looking, established(3)]).violations).toEqual(['zookeeper-agreement']);
    expect(check([applied(1, 5), established(2, { zxid: 4 })]).violations).toEqual(['zookeeper-agreement']);
    const following: HostEvent = [
      'zk2',
      { type: 'ZooKeeperFollowing', server: 2, leader: 1, epoch: 1, zxid: 5, digest: 8 },
    ];
    expect(check([applied(1, 5, { digest: 7 }), following]).violations).toEqual(['zookeeper-agreement']);
  });

  test('reports an ephemeral znode that exists after its session has closed', () => {
    const e = { path: '/e', version: 0, owner: 's' } as const;
    const closed: HostEvent = [
      'zk1',
      { type: 'ZooKeeperSessionClosed', server: 1, sessionId: 's', expired: false, ephemerals: [] },
    ];
    const made = applied(1, 1, { changes: [{ event: 'created', ...e }] });
    expect(check([made, applied(1, 2, { changes: [{ event: 'deleted', ...e }] }), closed]).violations).toEqual([]);
    expect(check([made, applied(1, 2), closed]).violations).toEqual(['znodes-keep-their-rules']);
    expect(check([closed, made]).violations).toEqual(['znodes-keep-their-rules']);
  });

  test('reports a session that expires in an epoch without a leader', () => {
    const expired: HostEvent = [
      'zk1',
      { type: 'ZooKeeperSessionClosed', server: 1, sessionId: 's', expired: true, ephemerals: [] },
    ];
    expect(check([established(1), applied(1, 2 * 4294967296 + 1), expired]).violations).toEqual([]);
    expect(check([established(1), applied(1, 3 * 4294967296 + 1), expired]).violations).toEqual([
      'znodes-keep-their-rules',
    ]);
  });

  test('reports a skipped znode version and a controller epoch bump without an election', () => {
    const set = (path: string, version: number) => ({ event: 'dataChanged', path, version, owner: null }) as const;
    const create = (path: string) => ({ event: 'created', path, version: 0, owner: null }) as const;
    expect(
      check([applied(1, 1, { changes: [create('/a')] }), applied(1, 2, { changes: [set('/a', 1)] })]).violations,
    ).toEqual([]);
    expect(
      check([applied(1, 1, { changes: [create('/a')] }), applied(1, 2, { changes: [set('/a', 2)] })]).violations,
    ).toEqual(['znodes-keep-their-rules']);
    expect(
      check([applied(1, 1, { changes: [create('/controller'), set('/controller_epoch', 1)] })]).violations,
    ).toEqual([]);
    expect(check([applied(1, 1, { changes: [set('/controller_epoch', 1)] })]).violations).toEqual([
      'znodes-keep-their-rules',
    ]);
  });
});

type Applied = Extract<TraceEvent, { type: 'ZooKeeperTransactionApplied' }>;
type Established = Extract<TraceEvent, { type: 'ZooKeeperLeaderEstablished' }>;

function applied(server: number, zxid: number, params: Partial<Applied> = {}): HostEvent {
  return [
    `zk${server}`,
    {
      type: 'ZooKeeperTransactionApplied',
      server,
      zxid,
      kind: 'create',
      path: '/a',
      digest: 7,
      changes: [],
      ...params,
    },
  ];
}

function established(server: number, params: Partial<Established> = {}): HostEvent {
  return [
    `zk${server}`,
    { type: 'ZooKeeperLeaderEstablished', server, epoch: 2, followers: [], zxid: 0, digest: 0, ...params },
  ];
}
