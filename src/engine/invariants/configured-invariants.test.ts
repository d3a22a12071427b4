import { describe, expect, test } from 'vitest';
import type { Packet } from '../machine/contract.ts';
import type { Command } from '../world/command.ts';
import type { ClusterSpec, Scenario } from '../world/scenario.ts';
import {
  acknowledged,
  appends,
  check,
  elected,
  highWatermark,
  leads,
  on,
  type HostEvent,
} from './check.test-support.ts';
import { newChecker, newTraceChecker, observePackets, violationsOf } from './checker.ts';

interface Settings {
  readonly topic?: Record<string, string>;
  readonly producer?: Record<string, string>;
  readonly cluster?: Partial<ClusterSpec>;
  readonly commands?: readonly Command[];
}

function violations(trace: readonly HostEvent[], { topic = {}, producer = {}, ...more }: Settings = {}): string[] {
  const cluster = {
    mode: 'zookeeper',
    brokerConfigs: {},
    topics: [{ topic: 'orders', configs: topic }],
    producers: [{ name: 'p', config: { configs: producer } }],
    consumers: [],
    ...more.cluster,
  };
  const commands = (more.commands ?? []).map((command, id) => ({ id, atUs: 0, command }));
  return check(trace, {}, newChecker({ scenario: { cluster } as Scenario, commands, firstCommandId: 0 })).violations;
}

const startsWith = (isr: number[], replicas = [1, 2, 3]): HostEvent[] => [
  elected(1, 0, isr, 'newPartition', replicas),
  leads(1, 0, 0, isr),
];
const commits = (...followers: number[]): HostEvent[] => [
  appends(1, 0, 0),
  ...followers.map((id) => appends(id, 0, 0, 100, 'follower')),
  highWatermark(1, 0, 1),
];
const expands = (id: number, isr: number[]): HostEvent => [
  'b1',
  { type: 'IsrChangeRequested', ...on(1), leaderEpoch: 0, change: 'expand', replicas: [id], isr },
];

describe('an election from outside the ISR that the controller calls clean', () => {
  const trace = [...startsWith([1, 2]), ...commits(2), acknowledged(0), elected(3, 1, [3]), leads(3, 1, 0, [3])];
  const enabled = { 'unclean.leader.election.enable': 'true' };
  const election = { type: 'electLeaders', electionType: 'UNCLEAN', topic: 'orders' } as const;

  test.each<[string, Settings]>([
    ['by default', {}],
    [
      'if the topic disables it',
      { topic: { 'unclean.leader.election.enable': 'false' }, cluster: { brokerConfigs: enabled } },
    ],
    ['if it was requested for another partition', { commands: [{ ...election, partition: 1 }] }],
  ])('is a violation %s, and so is the loss', (_, settings) => {
    expect(violations(trace, settings)).toEqual(['unclean-only-if-allowed', 'acknowledged-records']);
  });

  test.each<[string, Settings]>([
    ['the topic', { topic: enabled }],
    ['the brokers', { cluster: { brokerConfigs: enabled } }],
    ['a config change', { commands: [{ type: 'alterConfig', topic: 'orders', set: enabled }] }],
    ['an operator', { commands: [{ ...election, partition: 0 }] }],
    ['a real client', { commands: [{ type: 'addExternalClient', name: 'kcat', clientId: 'kcat' }] }],
  ])('can be permitted by %s', (_, settings) => {
    expect(violations(trace, settings)).toEqual([]);
  });

  test('is permitted for the last known leader only while the ELR is empty', () => {
    const offline = [...startsWith([1]), elected(-1, 1, [])].map(([host, event]): HostEvent => [
      host,
      event.type === 'LeaderElected' ? { ...event, metadataOffset: 1 } : event,
    ]);
    const elr: HostEvent = [
      'c',
      { type: 'ElrChanged', ...on(1), topicId: 'first', elr: [2], previousElr: [], metadataOffset: 2 },
    ];
    const kraft: Settings = { cluster: { mode: 'kraft' } };
    expect(violations([...offline, elected(1, 2, [1])], kraft)).toEqual([]);
    expect(violations([...offline, elr, elected(2, 2, [2])], kraft)).toEqual([]);
    expect(violations([...offline, elected(2, 2, [2])], kraft)).toEqual(['unclean-only-if-allowed']);
    expect(violations([...offline, elr, elected(1, 2, [1])], kraft)).toEqual(['unclean-only-if-allowed']);
  });
});

describe('the ISR', () => {
  test('may be joined only with the committed record', () => {
    expect(violations([...startsWith([1, 2]), ...commits(2, 3), expands(3, [1, 2, 3])])).toEqual([]);
    expect(violations([...startsWith([1, 2]), ...commits(2), expands(3, [1, 2, 3])])).toEqual([
      'isr-has-committed-records',
    ]);
  });

  test('must have a record before it is committed', () => {
    expect(violations([...startsWith([1, 2, 3]), ...commits(2)])).toEqual(['isr-has-committed-records']);
  });
});

describe('min ISR', () => {
  const before37: Settings = {
    topic: { 'min.insync.replicas': '2' },
    cluster: { features: { holdsBelowMinIsr: false } },
  };

  test('forbids acks=all with a smaller ISR, whatever acks the producer reports', () => {
    const trace = [...startsWith([1]), ...commits(), acknowledged(0, 1)];
    expect(violations(trace, before37)).toEqual(['acks-need-min-isr']);
    expect(violations(trace, { ...before37, producer: { acks: '1' } })).toEqual([]);
  });

  test('counts a replica that is joining', () => {
    expect(violations([...startsWith([1]), expands(2, [1, 2]), ...commits(2), acknowledged(0)], before37)).toEqual([]);
  });

  test('holds the high watermark, and is capped at the replication factor', () => {
    const settings = { topic: { 'min.insync.replicas': '2' } };
    expect(violations([...startsWith([1]), ...commits()], settings)).toEqual(['acks-need-min-isr']);
    expect(violations([...startsWith([1], [1]), ...commits(), acknowledged(0)], settings)).toEqual([]);
  });
});

describe('acknowledgements', () => {
  test('must name the offset of their own batch', () => {
    expect(violations([...startsWith([1]), ...commits(), acknowledged(0, -1, 999)])).toEqual(['acknowledged-records']);
  });

  /** Commits one record for each sequence number, and acknowledges all but the skipped offset. */
  const writes = (sequences: readonly number[], skipped: number): HostEvent[] =>
    sequences.flatMap((baseSequence, offset): HostEvent[] => {
      const [host, event] = appends(1, 0, offset);
      const producer = { producerId: 7, producerEpoch: 0, baseSequence, isTransactional: false, marker: null };
      const appended: HostEvent = [host, event.type === 'RecordsAppended' ? { ...event, producer } : event];
      return [appended, highWatermark(1, 0, offset + 1), ...(offset === skipped ? [] : [acknowledged(offset)])];
    });

  test('must not follow a second copy of a sequence number', () => {
    expect(violations([...startsWith([1]), ...writes([0, 1, 1], 1)])).toContain('written-once');
  });

  test('must account for every committed batch of an idempotent producer, unless it failed', () => {
    const trace = [...startsWith([1]), ...writes([...Array(13).keys()], 1)];
    const failure = { recordCount: 1, values: ['v'], error: 'TimeoutException', message: '' };
    const settings = { producer: { 'request.timeout.ms': '0' } };
    expect(violations(trace, settings)).toEqual(['written-once']);
    expect(
      violations([['p', { type: 'RecordsFailed', client: 'p', ...on(1), ...failure }], ...trace], settings),
    ).toEqual([]);
  });

  test('of a real client may skip a batch, because its failures are not reported', () => {
    const trace = writes([...Array(13).keys()], 1).map(([host, event]): HostEvent => [
      host,
      event.type === 'RecordsAcknowledged'
        ? { ...event, sequence: { producerId: 7, baseSequence: event.baseOffset } }
        : event,
    ]);
    expect(violations([...startsWith([1]), ...trace], { producer: { 'request.timeout.ms': '0' } })).toEqual([]);
  });
});

test('reports a metadata record that only a minority of a static quorum has', () => {
  const role = {
    type: 'RaftRoleChanged',
    role: 'Follower',
    epoch: 1,
    leaderId: 1,
    isVoter: true,
    reason: 'started',
  } as const;
  const voters = [1, 2, 3].map((nodeId): HostEvent => ['c', { ...role, nodeId }]);
  const has = (nodeId: number): HostEvent => [
    'c',
    { type: 'MetadataBatchAppended', nodeId, baseOffset: 0, endOffset: 1, epoch: 1, batchCrc: 7 },
  ];
  const replayed: HostEvent = ['c', { type: 'MetadataReplayed', nodeId: 1, endOffset: 1, epoch: 1, imageChecksum: 7 }];
  expect(violations([...voters, has(1), has(2), replayed])).toEqual([]);
  expect(violations([...voters, has(1), replayed])).toEqual(['committed-metadata-survives']);
});

test('reports a replica that returns to an older leader epoch without a restart', () => {
  const restart: HostEvent = ['b1', { type: 'ProcessStarted', incarnation: 2 }];
  expect(violations([leads(1, 1), restart, leads(1, 0)])).toEqual([]);
  expect(violations([leads(1, 1), leads(1, 0)])).toEqual(['epochs-never-go-back']);
});

describe('a group coordinator', () => {
  const group = { brokerId: 1, groupId: 'g' };

  test('must not accept a commit from an earlier generation', () => {
    const assigned: HostEvent = ['b1', { type: 'GroupAssigned', ...group, generationId: 2, assignment: [] }];
    const commit = (generationId: number): HostEvent => [
      'b1',
      { type: 'OffsetsCommitted', ...group, memberId: 'm', generationId, offsets: [] },
    ];
    expect(violations([assigned, commit(2)])).toEqual([]);
    expect(violations([assigned, commit(1)])).toEqual(['one-owner-a-generation']);
  });

  test('must not assign a partition that is still being revoked', () => {
    const owns = (clientId: string, partitions: string[], revoking: string[] = []): HostEvent => [
      'b1',
      {
        type: 'GroupMemberReconciled',
        ...group,
        memberId: clientId,
        instanceId: null,
        clientId,
        memberEpoch: 1,
        state: 'STABLE',
        partitions,
        revoking,
      },
    ];
    expect(violations([owns('a', [], ['orders-0']), owns('a', []), owns('b', ['orders-0'])])).toEqual([]);
    expect(violations([owns('a', [], ['orders-0']), owns('b', ['orders-0'])])).toEqual(['one-owner-a-generation']);
  });
});

test.each([
  ['accepts', 0, ['stale-controllers-rejected']],
  ['rejects', 11, []],
])('checks a broker that %s an older controller epoch', (_, errorCode, expected) => {
  const exchange = (correlationId: number, controllerEpoch: number, code: number): Packet[] => {
    const [frame, atUs] = [{ api: 'UpdateMetadata', correlationId }, correlationId * 10];
    return [
      { to: 1, toSocket: 5, arrivesUs: atUs, message: { ...frame, kind: 'request', body: { controllerEpoch } } },
      { from: 1, fromSocket: 5, sentUs: atUs, message: { ...frame, kind: 'response', body: { errorCode: code } } },
    ] as unknown as Packet[];
  };
  const checker = newTraceChecker();
  observePackets(checker, [...exchange(1, 2, 0), ...exchange(2, 1, errorCode)]);
  expect(violationsOf(checker).map(({ invariant }) => invariant)).toEqual(expected);
});

test.each([
  ['a static member that returns with another client id', { instanceId: 'i', clientId: 'pod-2' }, []],
  ['a second owner with the same client id', { instanceId: 'j' }, ['one-owner-a-generation']],
])('one-owner-a-generation judges %s', (_, second, expected) => {
  const first = {
    type: 'GroupMemberReconciled',
    brokerId: 1,
    groupId: 'billing',
    memberId: 'a',
    instanceId: 'i',
    clientId: 'pod-1',
    memberEpoch: 1,
    state: 'STABLE',
    partitions: ['orders-0'],
    revoking: [],
  } as const;
  expect(
    check([
      ['b1', first],
      ['b1', { ...first, memberId: 'b', ...second }],
    ]).violations,
  ).toEqual(expected);
});

describe('a power cut that takes a record from the next leader', () => {
  const recovery = { logEndOffset: 0, discardedBytes: 0, segments: [0], cutReason: 'none', indexProblems: [] } as const;
  const powerCut: HostEvent[] = [
    ['b2', { type: 'PoweredOff', lostBytes: 70, lostFiles: [], lostFileBytes: [], tornFiles: [] }],
    ['b2', { type: 'LogRecovered', ...on(2), ...recovery }],
    elected(2, 1, [2]),
    leads(2, 1, 0, [2]),
  ];
  const committed: HostEvent[] = [
    ['b2', { type: 'BrokerStarting', brokerId: 2, cleanShutdownFound: true, logCount: 1 }],
    ...startsWith([1, 2]),
    ...commits(2),
  ];
  const topic = { 'flush.messages': '1' };
  const cluster = { brokerConfigs: { 'log.flush.interval.messages': '1' } };

  test.each<[string, Settings]>([
    ['the topic flushes', { topic }],
    ['the brokers flush', { cluster }],
  ])('is a violation if it was acknowledged and %s every record', (_, settings) => {
    expect(violations([...committed, acknowledged(0), ...powerCut], settings)).toEqual(['acknowledged-records']);
  });

  test.each<[string, Settings]>([
    ['by default', {}],
    ['if the topic flushes less often than the brokers', { topic: { 'flush.messages': '2' }, cluster }],
    ['if flushing was enabled later', { commands: [{ type: 'alterConfig', topic: 'orders', set: topic }] }],
  ])('is no violation %s', (_, settings) => {
    expect(violations([...committed, acknowledged(0), ...powerCut], settings)).toEqual([]);
  });

  test('is no violation before the acknowledgment, which is all that waits for the flush', () => {
    expect(violations([...committed, ...powerCut], { topic })).toEqual([]);
  });
});
