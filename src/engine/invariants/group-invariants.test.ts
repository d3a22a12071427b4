import { describe, expect, test } from 'vitest';
import { check, type HostEvent, leads, highWatermark } from './check.test-support.ts';

describe('groups outlive their coordinators', () => {
  const billing = { brokerId: 1, groupId: 'billing' } as const;
  const committed: HostEvent = [
    'b1',
    {
      type: 'OffsetsCommitted',
      ...billing,
      memberId: '',
      generationId: 2,
      offsets: [{ topic: 'orders', partition: 0, offset: 7 }],
    },
  ];
  const assigned: HostEvent = ['b1', { type: 'GroupAssigned', ...billing, generationId: 2, assignment: [] }];
  const loaded = (generationId: number, offsets: Readonly<Record<string, number>>): HostEvent => [
    'b2',
    { type: 'GroupLoaded', brokerId: 2, groupId: 'billing', generationId, memberCount: 0, offsets },
  ];

  test('requires a new coordinator to have all committed offsets and generations', () => {
    expect(check([assigned, committed, loaded(2, { 'orders-0': 7 })]).violations).toEqual([]);
    expect(check([assigned, committed, loaded(2, {})]).violations).toEqual(['groups-outlive-coordinators']);
    expect(check([assigned, committed, loaded(1, { 'orders-0': 7 })]).violations).toEqual([
      'groups-outlive-coordinators',
    ]);
  });

  test('allows offsets that were removed or lost with the log', () => {
    const removed: HostEvent = [
      'b1',
      { type: 'OffsetsRemoved', ...billing, reason: 'expired', partitions: ['orders-0'] },
    ];
    expect(check([committed, removed, loaded(0, {})]).violations).toEqual([]);
    const consumerOffsets = { topic: '__consumer_offsets', partition: 0, leaderEpoch: 1 } as const;
    const advanced: HostEvent = [
      'b1',
      { type: 'HighWatermarkAdvanced', brokerId: 1, ...consumerOffsets, role: 'leader', highWatermark: 5, previous: 4 },
    ];
    const behind: HostEvent = [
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
    expect(check([advanced, committed, behind, loaded(0, {})]).violations).toEqual([]);
  });
});

describe('groups', () => {
  const by = (client: string, generation: number) => ({
    client,
    group: 'billing',
    memberId: `${client}-6f9619ff-8b86-4011-b42d-00c04fc964ff`,
    generation,
  });
  const assigned = (client: string, generation: number, partitions: string[]): HostEvent => [
    client,
    { type: 'PartitionsAssigned', ...by(client, generation), partitions, added: partitions, works: true },
  ];
  const provided = (client: string, baseOffset: number, nextOffset: number): HostEvent => [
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
  ): HostEvent => [
    client,
    { type: 'RecordProcessed', commit, client, topic: 'orders', partition: 0, offset, value: `v${offset}` },
  ];
  const commits = (
    client: string,
    offset: number,
    when: 'auto' | 'beforeProcessing' | 'afterProcessing' = 'auto',
  ): HostEvent => [
    client,
    { type: 'PositionsCommitted', when, ...by(client, 1), offsets: [{ topic: 'orders', partition: 0, offset }] },
  ];
  const committed = [leads(1, 0, 9), highWatermark(1, 0, 9)] as const;
  const groupViolations = (lines: readonly HostEvent[]): string[] =>
    check([...committed, ...lines]).violations.filter((id) => id === 'delivery-as-configured');

  test('reports two owners of a partition only within the same generation', () => {
    const first = assigned('c1', 1, ['orders-0']);
    expect(check([first, assigned('c2', 1, ['orders-0'])]).violations).toEqual(['one-owner-a-generation']);
    expect(check([first, assigned('c2', 2, ['orders-0']), assigned('c2', 2, ['orders-0'])]).violations).toEqual([]);
  });

  test('reports two owners that share a client.id, but not a static member that has moved', () => {
    const idOf = (digit: string): string => `app-${digit.repeat(8)}-0000-0000-0000-000000000000`;
    const owns = (client: string, memberId: string): HostEvent => [
      client,
      { type: 'PartitionsAssigned', ...by(client, 1), memberId, partitions: ['orders-0'], added: [], works: true },
    ];
    const joins = (clientId: string, memberId: string): HostEvent => [
      'b1',
      { type: 'GroupMemberAdded', brokerId: 1, groupId: 'billing', memberId, clientId },
    ];
    const first = [joins('c1', idOf('1')), owns('c1', idOf('1'))];
    expect(check([...first, joins('c2', idOf('2')), owns('c2', idOf('2'))]).violations).toEqual([
      'one-owner-a-generation',
    ]);
    expect(check([...first, owns('c2', idOf('2'))]).violations).toEqual([]);
  });

  test('allows a commit to complete after its member has lost the partition and got it back', () => {
    const returns = (type: 'PartitionsLost' | 'PartitionsRevoked'): HostEvent[] => [
      assigned('c', 1, ['orders-0']),
      provided('c', 0, 2),
      ['c', { type, ...by('c', 1), partitions: ['orders-0'] }],
      assigned('c', 2, ['orders-0']),
    ];
    expect(groupViolations([...returns('PartitionsLost'), commits('c', 2)])).toEqual([]);
    expect(groupViolations([...returns('PartitionsLost'), commits('c', 3)])).toHaveLength(1);
    expect(groupViolations([...returns('PartitionsRevoked'), commits('c', 2)])).toHaveLength(1);
  });

  test('reports commits beyond the received or processed records', () => {
    const start = [assigned('c', 1, ['orders-0']), provided('c', 0, 2)];
    expect(groupViolations([...start, commits('c', 2)])).toEqual([]);
    expect(groupViolations([...start, commits('c', 3)])).toHaveLength(1);
    expect(groupViolations([...start, processes('c', 0), commits('c', 2)])).toHaveLength(1);
    expect(groupViolations([...start, processes('c', 0), commits('c', 2, 'beforeProcessing')])).toEqual([]);
    expect(groupViolations([...start, processes('c', 0), processes('c', 1), commits('c', 2)])).toEqual([]);
  });

  test('reports duplicate processing only for a group that commits before processing', () => {
    const again = (when: 'beforeProcessing' | 'afterProcessing'): readonly HostEvent[] => [
      assigned('c', 1, ['orders-0']),
      provided('c', 0, 1),
      processes('c', 0, when),
      assigned('d', 2, ['orders-0']),
      provided('d', 0, 1),
      processes('d', 0, when),
    ];
    expect(groupViolations(again('afterProcessing'))).toEqual([]);
    expect(groupViolations(again('beforeProcessing'))).toHaveLength(1);
  });

  const isOutOfOrder = (...lines: readonly HostEvent[]): boolean =>
    check(lines).violations.includes('consumed-in-order');

  test('requires a consumer to continue from its position unless it was reset', () => {
    const seek: HostEvent = [
      'c',
      { type: 'PositionReset', client: 'c', topic: 'orders', partition: 0, offset: 50, cause: 'seek', reason: 'seek' },
    ];
    expect(isOutOfOrder(provided('c', 0, 2), provided('c', 2, 3))).toBe(false);
    expect(isOutOfOrder(provided('c', 0, 2), provided('c', 50, 51))).toBe(true);
    expect(isOutOfOrder(provided('c', 0, 2), provided('c', 1, 3))).toBe(true);
    expect(isOutOfOrder(provided('c', 0, 2), seek, provided('c', 50, 51))).toBe(false);
    expect(isOutOfOrder(provided('c', 0, 2), seek, provided('c', 51, 52))).toBe(true);
  });

  test('requires in-order processing and redelivery of unprocessed records', () => {
    const start = [assigned('c', 1, ['orders-0']), provided('c', 0, 3), processes('c', 0)];
    expect(isOutOfOrder(...start, processes('c', 1))).toBe(false);
    expect(isOutOfOrder(...start, processes('c', 2))).toBe(true);
    expect([0, 1, 2, 3].map((from) => isOutOfOrder(...start, provided('c', from, 4)))).toEqual([
      true,
      false,
      true,
      true,
    ]);
  });

  test('lets a processing application rewind to its current records after any number of seeks', () => {
    const seek: HostEvent = [
      'c',
      { type: 'PositionReset', client: 'c', topic: 'orders', partition: 0, offset: 50, cause: 'seek', reason: 'seek' },
    ];
    const twice = [
      assigned('c', 1, ['orders-0']),
      provided('c', 0, 3),
      processes('c', 0),
      seek,
      seek,
      provided('c', 1, 3),
    ];
    expect(isOutOfOrder(...twice)).toBe(false);
    expect(isOutOfOrder(...twice, provided('c', 9, 10))).toBe(true);
    expect(isOutOfOrder(provided('c', 0, 3), seek, processes('c', 0), provided('c', 1, 3))).toBe(false);
  });
});
