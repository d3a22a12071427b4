import { describe, expect, test } from 'vitest';
import type { GroupView } from '../groups-view.ts';
import { compareAssignors } from './compare-assignors.ts';

function group(memberCount: number, partitionCount: number): GroupView {
  const members = Array.from({ length: memberCount }, (_, i) => ({
    memberId: `consumer-${i + 1}-x`,
    clientId: `consumer-${i + 1}`,
    host: `consumer-${i + 1}`,
    groupInstanceId: null,
    isLeader: i === 0,
    waitsFor: null,
    assignment: [],
  }));
  const offsets = Array.from({ length: partitionCount }, (_, partition) => ({
    key: `orders-${partition}`,
    topic: 'orders',
    partition,
    committedOffset: 0,
    logEndOffset: 0,
    lag: 0,
    memberId: null,
  }));
  return {
    groupId: 'g',
    coordinator: 1,
    partition: 0,
    protocol: 'classic',
    state: 'Stable',
    generationId: 1,
    protocolName: 'range',
    members,
    offsets,
    lag: 0,
  };
}

describe('assignor comparison', () => {
  test('balances with every assignor, and moves the fewest partitions with the sticky ones when a member joins or leaves', () => {
    const topics = [{ topic: 'orders', partitionCount: 12, internal: false, configs: {}, deletion: null }];
    const rows = compareAssignors(group(3, 12), topics);
    expect(rows.map((row) => row.name)).toEqual(['range', 'roundrobin', 'sticky', 'cooperative-sticky']);
    for (const row of rows) expect(row.spread).toEqual([4, 4, 4]);
    const [range, , sticky, cooperative] = rows;
    // The new member needs three of the twelve partitions, and no others have to move.
    expect([sticky?.movedByJoin, cooperative?.movedByJoin]).toEqual([3, 3]);
    expect(range?.movedByJoin).toBeGreaterThan(3);
    expect([sticky?.movedByLeave, cooperative?.movedByLeave]).toEqual([0, 0]);
    expect(range?.movedByLeave).toBeGreaterThan(0);
  });

  test('has no result for a leaving member when the group has only one', () => {
    const topics = [{ topic: 'orders', partitionCount: 3, internal: false, configs: {}, deletion: null }];
    for (const row of compareAssignors(group(1, 3), topics))
      expect(row).toMatchObject({ spread: [3], movedByJoin: 1, movedByLeave: null });
  });

  test('leaves some members without partitions when there are more members than partitions', () => {
    const topics = [{ topic: 'orders', partitionCount: 2, internal: false, configs: {}, deletion: null }];
    for (const row of compareAssignors(group(3, 2), topics)) expect(row.spread).toEqual([1, 1, 0]);
  });
});
