import { partitionsByKey, replicaOn } from '../../../projection/lookup.ts';
import { memoize } from '../../../projection/memoize.ts';
import type { BrokerView, PartitionView, View } from '../../../projection/view.ts';
import type { Rect } from '../../layout/geometry.ts';
import type { GridCell } from '../../layout/replica-grid.ts';
import { windowBase } from '../../layout/tank-window.ts';
import { brokerAppearance, replicaAppearance, type ReplicaAppearance } from '../shared/appearance.ts';
import { committedOffsetOf } from '../../../projection/committed.ts';

/** One replica in the replica grid: its position in the card, its role and its fill level. */
export interface GridMark extends Rect {
  readonly key: string;
  readonly appearance: ReplicaAppearance;
  readonly isDead: boolean;
  /** The high watermark and the log end offset, as fractions of the height. */
  readonly wet: number;
  readonly full: number;
}

/** A bar has fewer rows than a tank, so that even a few records are visible. */
const ROWS = 16;

type GridView = Pick<View, 'brokers' | 'partitions' | 'metadata'>;

/** Returns a broker's marks. A cell stays empty until the broker has created its replica. */
export function gridMarks(broker: BrokerView, places: readonly GridCell[], view: GridView): GridMark[] {
  const markAt = markFactory(broker, view);
  return places.map(markAt).filter((mark) => mark !== null);
}

/** Cached, because every card needs the same result. */
const changesSince = new WeakMap<
  readonly BrokerView[],
  { readonly until: readonly BrokerView[]; readonly changed: ReadonlySet<string> | null }
>();

/**
 * Updates the marks of an earlier view incrementally, since few of the hundreds change per frame. Returns null if
 * anything other than replica state changed.
 */
export function updateMarks(
  before: { readonly marks: readonly GridMark[]; readonly view: GridView },
  broker: BrokerView,
  view: GridView,
): GridMark[] | null {
  const was = before.view.brokers.find(({ host }) => host === broker.host);
  if (
    was === undefined ||
    before.view.partitions !== view.partitions ||
    brokerAppearance(was, before.view.metadata) !== brokerAppearance(broker, view.metadata)
  )
    return null;
  const known = changesSince.get(before.view.brokers);
  const changed = known?.until === view.brokers ? known.changed : changedPartitions(before.view.brokers, view.brokers);
  changesSince.set(before.view.brokers, { until: view.brokers, changed });
  if (changed === null) return null;
  const markAt = markFactory(broker, view);
  const [marks, index] = [before.marks.slice(), indexOf(before.marks)];
  for (const key of changed) {
    const at = index.get(key);
    const mark = at === undefined ? undefined : marks[at];
    if (at !== undefined && mark !== undefined) marks[at] = markAt(mark) ?? mark;
  }
  indexes.set(marks, index);
  return marks;
}

/**
 * Maps partition keys to positions in a card's list of marks. An index stays valid until a mark is added, removed or
 * moved.
 */
const indexes = new WeakMap<readonly GridMark[], ReadonlyMap<string, number>>();

function indexOf(marks: readonly GridMark[]): ReadonlyMap<string, number> {
  const index = indexes.get(marks) ?? new Map(marks.map(({ key }, at) => [key, at]));
  indexes.set(marks, index);
  return index;
}

/** Returns the mark of a partition, or undefined if the card has none. */
export function markOf(marks: readonly GridMark[], key: string | null): GridMark | undefined {
  const at = key === null ? undefined : indexOf(marks).get(key);
  return at === undefined ? undefined : marks[at];
}

/** Returns the partitions with a changed replica, or null if replicas were added, removed or moved. */
function changedPartitions(before: readonly BrokerView[], now: readonly BrokerView[]): ReadonlySet<string> | null {
  if (before.length !== now.length) return null;
  const changed = new Set<string>();
  for (const [at, { replicas }] of now.entries()) {
    const earlier = before[at]?.replicas;
    if (earlier?.length !== replicas.length) return null;
    for (let i = 0; i < replicas.length; i++) {
      const replica = replicas[i];
      if (replica === undefined || replica === earlier[i]) continue;
      if (replica.key !== earlier[i]?.key) return null;
      changed.add(replica.key);
    }
  }
  return changed;
}

const brokersById = memoize((brokers: readonly BrokerView[]) => new Map(brokers.map((row) => [row.brokerId, row])));

function markFactory(broker: BrokerView, view: GridView): (place: Rect & { readonly key: string }) => GridMark | null {
  const partitions = partitionsByKey(view.partitions);
  const brokers = brokersById(view.brokers);
  const isDead = brokerAppearance(broker, view.metadata) === 'dead';
  return ({ key, x, y, width, height }) => {
    const replica = replicaOn(broker, key);
    const partition = partitions.get(key);
    if (replica === undefined || partition === undefined) return null;
    let maxEndOffset = replica.logEndOffset;
    for (const brokerId of partition.replicas)
      maxEndOffset = Math.max(maxEndOffset, replicaOn(brokers.get(brokerId), key)?.logEndOffset ?? 0);
    // A bar has no collapsed row. It shows the newest records, and all earlier ones share one row.
    const base = windowBase(maxEndOffset, ROWS, maxEndOffset);
    const shareOf = (offset: number): number =>
      offset > replica.logStartOffset ? Math.max(1, offset - base) / ROWS : 0;
    return {
      key,
      x,
      y,
      width,
      height,
      appearance: replicaAppearance(replica, partition, broker, isDead),
      isDead: isDead || replica.role === 'failed',
      wet: shareOf(committedOffsetOf(replica)),
      full: shareOf(replica.logEndOffset),
    };
  };
}

/** Returns the marks whose appearance changed, or null if marks were added, removed or moved. */
export function changedMarks(before: readonly GridMark[], now: readonly GridMark[]): GridMark[] | null {
  if (before.length !== now.length) return null;
  const changed: GridMark[] = [];
  for (const [i, mark] of now.entries()) {
    const was = before[i];
    if (was === mark) continue;
    if (was?.key !== mark.key || was.x !== mark.x || was.y !== mark.y) return null;
    if (
      was.appearance !== mark.appearance ||
      was.isDead !== mark.isDead ||
      was.wet !== mark.wet ||
      was.full !== mark.full
    )
      changed.push(mark);
  }
  return changed;
}

/**
 * The numbers of a broker's leader, in-sync and out-of-sync replicas. Partitions that are being created are not
 * counted.
 */
export interface ReplicaCounts {
  readonly leaders: number;
  readonly inSync: number;
  readonly out: number;
}

export function countReplicas(brokerId: number, partitions: readonly PartitionView[]): ReplicaCounts {
  let [leaders, inSync, out] = [0, 0, 0];
  for (const partition of partitions) {
    if (partition.leader === null || !partition.replicas.includes(brokerId)) continue;
    if (partition.leader === brokerId) leaders++;
    else if (partition.isr.includes(brokerId)) inSync++;
    else out++;
  }
  return { leaders, inSync, out };
}
