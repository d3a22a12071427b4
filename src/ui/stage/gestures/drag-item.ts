import type { Point } from '../../layout/geometry.ts';
import { gridCells, gridCellAt, pointIn, type ReplicaGrid } from '../../layout/replica-grid.ts';
import type { StagePartition } from '../../layout/stage-types.ts';
import type { DragItem } from './drag.ts';

interface DragContext {
  readonly field: ReplicaGrid | null;
  readonly partitions: readonly StagePartition[];
  readonly focus: string | null;
  readonly brokers: readonly { readonly host: string; readonly brokerId: number }[];
}

/**
 * Returns what a drag from an element moves: a replica, or else the end of a network link. Without a point (keyboard),
 * a replica grid yields the focused partition.
 */
export function dragItemAt(
  target: Element,
  at: Point | null,
  { field, partitions, focus, brokers }: DragContext,
): DragItem | null {
  const host = target.closest<SVGElement>('[data-host]')?.dataset['host'];
  if (host === undefined) return null;
  const tank = target.closest<SVGElement>('[data-partition]')?.dataset['partition'];
  if (tank !== undefined) return { kind: 'replica', host, key: tank };
  const hit = target.closest('[data-field]')?.querySelector('.hit') ?? null;
  const brokerId = brokers.find((broker) => broker.host === host)?.brokerId;
  if (hit === null || field === null || brokerId === undefined) return { kind: 'cable', host };
  const places = gridCells(field, { brokerId, partitions });
  const place =
    at === null
      ? places.find((one) => one.key === focus)
      : gridCellAt(field, places, pointIn(field, hit.getBoundingClientRect(), at));
  return place === undefined || place === null ? { kind: 'cable', host } : { kind: 'replica', host, key: place.key };
}
