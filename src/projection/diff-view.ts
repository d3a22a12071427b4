import { patchOf, type Patch } from './patch.ts';
import { ROW_KEYS, type RowKey, type RowsDelta, type View, type ViewDelta } from './view.ts';

/**
 * Returns the delta between two views. Identical objects are skipped without comparison, and equal values are omitted.
 */
export function diffViews(previous: View, next: View): ViewDelta {
  return {
    nowUs: next.nowUs,
    ...diffSection('commands', previous, next),
    ...diffSection('run', previous, next),
    ...diffSection('quorum', previous, next),
    ...diffSection('metadata', previous, next),
    ...diffSection('topics', previous, next),
    ...diffSection('applications', previous, next),
    ...diffSection('admins', previous, next),
    ...diffSection('links', previous, next),
    ...diffSection('pendingFaults', previous, next),
    ...diffSection('zones', previous, next),
    ...diffSection('network', previous, next),
    ...diffSection('load', previous, next),
    ...diffSection('crossZoneTraffic', previous, next),
    ...diffSection('lostAcknowledgment', previous, next),
    ...diffSection('ownRecord', previous, next),
    ...diffSection('unseenMessageCount', previous, next),
    ...diffSection('invariants', previous, next),
    ...diffSection('lostRecordCount', previous, next),
    ...diffSection('hasLostToOldBug', previous, next),
    ...diffSection('commits', previous, next),
    ...diffSection('losses', previous, next),
    ...diffSection('configs', previous, next),
    ...diffRows('partitions', previous.partitions, next.partitions, ROW_KEYS.partitions),
    ...diffRows('brokers', previous.brokers, next.brokers, ROW_KEYS.machines),
    ...diffRows('producers', previous.producers, next.producers, ROW_KEYS.machines),
    ...diffRows('consumers', previous.consumers, next.consumers, ROW_KEYS.machines),
    ...diffRows('externals', previous.externals, next.externals, ROW_KEYS.machines),
    ...diffRows('machines', previous.machines, next.machines, ROW_KEYS.machines),
    ...diffRows('groups', previous.groups, next.groups, ROW_KEYS.groups),
    ...diffRows('shareGroups', previous.shareGroups, next.shareGroups, ROW_KEYS.groups),
    ...diffRows('processing', previous.processing, next.processing, ROW_KEYS.groups),
    ...diffRows('messages', previous.messages, next.messages, ROW_KEYS.messages),
    ...diffEvents(previous, next),
  };
}

function diffSection<Key extends keyof View>(key: Key, previous: View, next: View): Partial<Pick<View, Key>> {
  return patchOf(previous[key], next[key]) === undefined ? {} : ({ [key]: next[key] } as unknown as Pick<View, Key>);
}

function diffRows<Name extends string, Row>(
  name: Name,
  previous: readonly Row[],
  next: readonly Row[],
  keyOf: (row: Row) => RowKey,
): Partial<Record<Name, RowsDelta<Row>>> {
  if (Object.is(previous, next)) return {};
  const known = new Map(previous.map((row) => [keyOf(row), row]));
  const whole: Row[] = [];
  const patches: (readonly [RowKey, Patch])[] = [];
  for (const row of next) {
    const before = known.get(keyOf(row));
    const patch = before === undefined ? undefined : patchOf(before, row);
    if (before === undefined) whole.push(row);
    else if (patch !== undefined) patches.push([keyOf(row), patch]);
  }
  const order = next.map(keyOf);
  const isSameOrder = order.length === previous.length && previous.every((row, i) => keyOf(row) === order[i]);
  if (isSameOrder && patches.length === 0) return {};
  const value: RowsDelta<Row> = isSameOrder ? { whole, patches } : { order, whole, patches };
  return { [name]: value } as Partial<Record<Name, RowsDelta<Row>>>;
}

/**
 * Diffs the event lists. Usually events were only appended, but after a branch switch the lists differ from the fork
 * point on.
 */
function diffEvents({ events: previous }: View, { events: next }: View): Pick<ViewDelta, 'events'> {
  if (Object.is(previous, next)) return {};
  const parting = next.findIndex((entry, i) => entry !== previous[i]);
  const keep = parting < 0 ? next.length : parting;
  return keep === next.length && keep === previous.length ? {} : { events: { keep, added: next.slice(keep) } };
}
