import { partitionsByKey, replicaOn } from '../../projection/look-up.ts';
import { remember } from '../../projection/remember.ts';
import type { BrokerView, PartitionView, View } from '../../projection/view.ts';
import type { Rect } from '../layout/geometry.ts';
import type { FieldPlace } from '../layout/replica-field.ts';
import { windowBase } from '../layout/tank-window.ts';
import { brokerLook, replicaLook, type ReplicaLook } from './appearance.ts';

/** One replica among many: where it stands in its card, what part it plays, and how full it is. */
export interface FieldMark extends Rect {
  readonly key: string;
  readonly look: ReplicaLook;
  readonly isDead: boolean;
  /** Shares of its height: up to where water stands, and up to where records do. */
  readonly wet: number;
  readonly full: number;
}

/** Rows of a bar: fewer than in a tank, so that a few records show. */
const ROWS = 16;

type FieldView = Pick<View, 'brokers' | 'partitions' | 'metadata'>;

/** The marks of a broker. A place whose replica it has not been told of stays empty. */
export function fieldMarks(broker: BrokerView, places: readonly FieldPlace[], view: FieldView): FieldMark[] {
  const markAt = marker(broker, view);
  return places.map(markAt).filter((mark) => mark !== null);
}

/** All cards ask the same. */
const changesSince = new WeakMap<
  readonly BrokerView[],
  { readonly until: readonly BrokerView[]; readonly changed: ReadonlySet<string> | null }
>();

/** The same as `fieldMarks`, from those of an earlier view with the same places: of hundreds, a few have changed. Null when more than replicas did. */
export function marksSince(
  before: { readonly marks: readonly FieldMark[]; readonly view: FieldView },
  broker: BrokerView,
  view: FieldView,
): FieldMark[] | null {
  const was = before.view.brokers.find(({ host }) => host === broker.host);
  if (
    was === undefined ||
    before.view.partitions !== view.partitions ||
    brokerLook(was, before.view.metadata) !== brokerLook(broker, view.metadata)
  )
    return null;
  const known = changesSince.get(before.view.brokers);
  const changed = known?.until === view.brokers ? known.changed : changedPartitions(before.view.brokers, view.brokers);
  changesSince.set(before.view.brokers, { until: view.brokers, changed });
  if (changed === null) return null;
  const markAt = marker(broker, view);
  const [marks, index] = [before.marks.slice(), indexOf(before.marks)];
  for (const key of changed) {
    const at = index.get(key);
    const mark = at === undefined ? undefined : marks[at];
    if (at !== undefined && mark !== undefined) marks[at] = markAt(mark) ?? mark;
  }
  indexes.set(marks, index);
  return marks;
}

/** Where in their list the marks of a card are, so that a frame need not look at all of them. It holds for as long as none comes, goes or moves. */
const indexes = new WeakMap<readonly FieldMark[], ReadonlyMap<string, number>>();

function indexOf(marks: readonly FieldMark[]): ReadonlyMap<string, number> {
  const index = indexes.get(marks) ?? new Map(marks.map(({ key }, at) => [key, at]));
  indexes.set(marks, index);
  return index;
}

/** The mark of a partition; undefined where the card has none. */
export function markOf(marks: readonly FieldMark[], key: string | null): FieldMark | undefined {
  const at = key === null ? undefined : indexOf(marks).get(key);
  return at === undefined ? undefined : marks[at];
}

/** Those of which any replica is otherwise; null when replicas came, went or moved. */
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

const brokersById = remember((brokers: readonly BrokerView[]) => new Map(brokers.map((row) => [row.brokerId, row])));

function marker(broker: BrokerView, view: FieldView): (place: Rect & { readonly key: string }) => FieldMark | null {
  const partitions = partitionsByKey(view.partitions);
  const brokers = brokersById(view.brokers);
  const isDead = brokerLook(broker, view.metadata) === 'dead';
  return ({ key, x, y, width, height }) => {
    const replica = replicaOn(broker, key);
    const partition = partitions.get(key);
    if (replica === undefined || partition === undefined) return null;
    let greatestEnd = replica.logEndOffset;
    for (const brokerId of partition.replicas)
      greatestEnd = Math.max(greatestEnd, replicaOn(brokers.get(brokerId), key)?.logEndOffset ?? 0);
    // A bar has no fold: it shows the newest records, and what is below them keeps one row.
    const base = windowBase(greatestEnd, ROWS, greatestEnd);
    const shareOf = (offset: number): number =>
      offset > replica.logStartOffset ? Math.max(1, offset - base) / ROWS : 0;
    return {
      key,
      x,
      y,
      width,
      height,
      look: replicaLook(replica, partition, broker, isDead),
      isDead: isDead || replica.role === 'failed',
      wet: shareOf(replica.highWatermark),
      full: shareOf(replica.logEndOffset),
    };
  };
}

/** The marks that look otherwise than before; null when marks came, went or moved. */
export function changedMarks(before: readonly FieldMark[], now: readonly FieldMark[]): FieldMark[] | null {
  if (before.length !== now.length) return null;
  const changed: FieldMark[] = [];
  for (const [i, mark] of now.entries()) {
    const was = before[i];
    if (was === mark) continue;
    if (was?.key !== mark.key || was.x !== mark.x || was.y !== mark.y) return null;
    if (was.look !== mark.look || was.isDead !== mark.isDead || was.wet !== mark.wet || was.full !== mark.full)
      changed.push(mark);
  }
  return changed;
}

/** How many replicas of a broker lead, are in sync, and are not; whoever is down has none that leads or is in sync. Those of a partition that is being created are none of these. */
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
