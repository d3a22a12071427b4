import { describe, expect, test } from 'vitest';
import { fixtureView } from '../../../testing/fixtures/fixture-view.ts';
import { dropOn, type DragItem } from './drag.ts';

const VIEW = fixtureView('cluster:brokers=5,replicas=6', 0);
const FIRST = VIEW.partitions[0];

describe('dropping on another machine', () => {
  test('cuts the link between the two machines, or heals it if it is cut', () => {
    const cable: DragItem = { kind: 'cable', host: 'b1' };
    expect(dropOn(VIEW, cable, 'b2')).toEqual({ id: 'cut', command: { type: 'cutLink', from: 'b1', to: 'b2' } });
    const cut = { ...VIEW, links: [{ a: 'b1', b: 'b2', cut: 'both' as const, slow: false }] };
    expect(dropOn(cut, cable, 'b2')).toEqual({ id: 'heal', command: { type: 'healLink', from: 'b1', to: 'b2' } });
    expect(dropOn(VIEW, { kind: 'cable', host: 'producer-1' }, 'consumer-1')).toEqual({ id: 'noCable', command: null });
  });

  test('moves a replica to a broker without one and keeps the order of the others', () => {
    const replica: DragItem = { kind: 'replica', host: 'b2', key: FIRST?.key ?? '' };
    expect(FIRST?.replicas).toEqual([1, 2, 3]);
    expect(dropOn(VIEW, replica, 'b5')).toEqual({
      id: 'move',
      command: { type: 'alterPartitionReassignments', topic: 'orders', partition: 0, replicas: [1, 5, 3] },
    });
    expect(dropOn(VIEW, { ...replica, host: 'b1' }, 'b5').id).toBe('moveLead');
    expect(dropOn(VIEW, replica, 'b3')).toEqual({ id: 'has', command: null });
    expect(dropOn(VIEW, replica, 'zk1')).toEqual({ id: 'noBroker', command: null });
  });
});
