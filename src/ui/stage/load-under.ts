import type { Point } from '../layout/geometry.ts';
import { fieldPlaces, placeAt, pointIn, type ReplicaField } from '../layout/replica-field.ts';
import type { StagePartition } from '../layout/stage-types.ts';
import type { Load } from './carry.ts';

interface Shown {
  readonly field: ReplicaField | null;
  readonly partitions: readonly StagePartition[];
  readonly focus: string | null;
  readonly brokers: readonly { readonly host: string; readonly brokerId: number }[];
}

/**
 * Returns what a drag from an element moves: a replica, or else the end of a network link. Without a point (keyboard),
 * a replica grid yields the focused partition.
 */
export function loadUnder(
  target: Element,
  at: Point | null,
  { field, partitions, focus, brokers }: Shown,
): Load | null {
  const host = target.closest<SVGElement>('[data-host]')?.dataset['host'];
  if (host === undefined) return null;
  const tank = target.closest<SVGElement>('[data-partition]')?.dataset['partition'];
  if (tank !== undefined) return { kind: 'replica', host, key: tank };
  const hit = target.closest('[data-field]')?.querySelector('.hit') ?? null;
  const brokerId = brokers.find((broker) => broker.host === host)?.brokerId;
  if (hit === null || field === null || brokerId === undefined) return { kind: 'cable', host };
  const places = fieldPlaces(field, { brokerId, partitions });
  const place =
    at === null
      ? places.find((one) => one.key === focus)
      : placeAt(field, places, pointIn(field, hit.getBoundingClientRect(), at));
  return place === undefined || place === null ? { kind: 'cable', host } : { kind: 'replica', host, key: place.key };
}
