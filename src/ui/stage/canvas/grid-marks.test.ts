import { describe, expect, test } from 'vitest';
import { fixtureView } from '../../../testing/fixtures/fixture-view.ts';
import { layoutReplicaGrid, gridCellAt, gridCells } from '../../layout/replica-grid.ts';
import { replicationTable } from '../detailed/replication-table.ts';
import { countReplicas, gridMarks, markOf, updateMarks } from './grid-marks.ts';

const VIEW = fixtureView('cluster:brokers=8,replicas=60,topics=3', 0);
const FIELD = layoutReplicaGrid({ x: 9, y: 50, width: 160, height: 200 }, [
  { topic: 'orders', count: 30 },
  { topic: 'clicks', count: 30 },
  { topic: 'payments', count: 30 },
]);

function marksOf(brokerId: number): ReturnType<typeof gridMarks> {
  const broker = VIEW.brokers.find((row) => row.brokerId === brokerId);
  if (broker === undefined) throw new Error(`expected a broker ${brokerId}`);
  const places = gridCells(FIELD, { brokerId, partitions: VIEW.partitions });
  return gridMarks(broker, places, VIEW);
}

describe('a broker in the dense layout', () => {
  test('has a mark for each replica with its role and fill level', () => {
    const marks = marksOf(1);
    const counts = countReplicas(1, VIEW.partitions);
    expect(marks).toHaveLength(60);
    expect(marks.filter((mark) => mark.appearance === 'leader')).toHaveLength(counts.leaders);
    expect(marks.every((mark) => mark.wet > 0 && mark.wet <= mark.full && mark.full <= 1)).toBe(true);
    expect(marksOf(4).filter((mark) => mark.appearance === 'out')).toHaveLength(countReplicas(4, VIEW.partitions).out);
    expect(marksOf(7).every((mark) => mark.isDead)).toBe(true);
  });

  test('shows the replicas of a partition that is being created as new, not out of sync', () => {
    const partitions = VIEW.partitions.map((row) => ({ ...row, leader: null, isr: [] }));
    const [broker] = VIEW.brokers;
    if (broker === undefined) throw new Error('expected a broker');
    const noMetadata = {
      ...broker,
      replicas: broker.replicas.map((replica) => ({ ...replica, role: 'none' as const })),
    };
    const marks = gridMarks(noMetadata, gridCells(FIELD, { brokerId: 1, partitions }), { ...VIEW, partitions });
    expect(countReplicas(1, partitions)).toEqual({ leaders: 0, inSync: 0, out: 0 });
    expect(new Set(marks.map((mark) => mark.appearance))).toEqual(new Set(['coming']));
  });

  test('computes the same marks incrementally as from scratch, even if only another broker received records', () => {
    const [first, second] = VIEW.brokers;
    if (first === undefined || second === undefined) throw new Error('expected two brokers');
    const withSecond = (replicas: typeof second.replicas): typeof VIEW => ({
      ...VIEW,
      brokers: VIEW.brokers.with(1, { ...second, replicas }),
    });
    const before = { marks: marksOf(1), view: VIEW };
    const view = withSecond(second.replicas.map((one, i) => (i % 2 === 0 ? { ...one, logEndOffset: 9000 } : one)));
    const marks = updateMarks(before, first, view);
    expect(marks).not.toEqual(before.marks);
    expect(marks).toEqual(gridMarks(first, gridCells(FIELD, { brokerId: 1, partitions: VIEW.partitions }), view));
    // The reused index finds the updated marks.
    const now = marks ?? [];
    for (const mark of now) expect(markOf(now, mark.key)).toBe(mark);
    expect(updateMarks(before, first, withSecond(second.replicas.slice(1)))).toBeNull();
    expect(updateMarks(before, first, withSecond(second.replicas.toReversed()))).toBeNull();
    expect(updateMarks(before, { ...first, process: 'killed' }, VIEW)).toBeNull();
  });

  test('draws a lagging replica short but with water, even without a leader', () => {
    const partitions = VIEW.partitions.map((row) => ({ ...row, leader: -1 }));
    const brokers = VIEW.brokers.map((row) => ({
      ...row,
      replicas: row.replicas.map((one) => ({ ...one, logEndOffset: row.brokerId === 1 ? 100 : 500 })),
    }));
    const [behind] = brokers;
    if (behind === undefined) throw new Error('expected a broker');
    const marks = gridMarks(behind, gridCells(FIELD, { brokerId: 1, partitions }), { ...VIEW, brokers, partitions });
    expect(new Set(marks.flatMap(({ full, wet }) => [full, wet]))).toEqual(new Set([1 / 16]));
  });

  test('hit-tests the mark under the pointer, or the nearest one within a small distance', () => {
    const places = gridCells(FIELD, { brokerId: 1, partitions: VIEW.partitions });
    for (const place of places)
      expect(gridCellAt(FIELD, places, { x: place.x + place.width / 2, y: place.y + 2 })?.key).toBe(place.key);
    expect(gridCellAt(FIELD, places, { x: -40, y: -40 })).toBeNull();
  });

  test('counts each follower once in the replication table, and out-of-sync ones separately', () => {
    const table = replicationTable(VIEW.partitions);
    const copies = VIEW.partitions.reduce((sum, row) => sum + row.replicas.length - 1, 0);
    expect(table.pairs.reduce((sum, pair) => sum + pair.count, 0)).toBe(copies);
    expect(table.pairs.filter((pair) => pair.behind > 0).map((pair) => pair.follower)).toEqual(
      expect.arrayContaining([4, 7]),
    );
    expect(table.of(1, 1)).toBeNull();
  });
});
