import { required } from '../engine/kernel/assert.ts';
import { patched } from './patch.ts';
import { share } from './share.ts';
import { ROW_KEYS, type Grown, type RowKey, type Rows, type View, type ViewDelta } from './view.ts';

/**
 * Returns the view with a delta applied. Unchanged parts keep their identity, so that selectors do not trigger a
 * render.
 */
export function applyDelta(view: View, delta: ViewDelta): View {
  return {
    nowUs: delta.nowUs,
    run: section(view.run, delta.run),
    quorum: section(view.quorum, delta.quorum),
    metadata: section(view.metadata, delta.metadata),
    topics: section(view.topics, delta.topics),
    partitions: rows(view.partitions, delta.partitions, ROW_KEYS.partitions),
    brokers: rows(view.brokers, delta.brokers, ROW_KEYS.machines),
    producers: rows(view.producers, delta.producers, ROW_KEYS.machines),
    consumers: rows(view.consumers, delta.consumers, ROW_KEYS.machines),
    groups: rows(view.groups, delta.groups, ROW_KEYS.groups),
    admins: section(view.admins, delta.admins),
    links: section(view.links, delta.links),
    messages: rows(view.messages, delta.messages, ROW_KEYS.messages),
    unseenMessageCount: delta.unseenMessageCount ?? view.unseenMessageCount,
    events: grown(view.events, delta.events),
    invariants: section(view.invariants, delta.invariants),
    lostRecordCount: delta.lostRecordCount ?? view.lostRecordCount,
    hasLostToOldBug: delta.hasLostToOldBug ?? view.hasLostToOldBug,
    losses: section(view.losses, delta.losses),
    configs: section(view.configs, delta.configs),
  };
}

function section<T>(previous: T, next: T | undefined): T {
  return next === undefined ? previous : share(previous, next);
}

function rows<Row>(
  previous: readonly Row[],
  delta: Rows<Row> | undefined,
  keyOf: (row: Row) => RowKey,
): readonly Row[] {
  if (delta === undefined) return previous;
  const known = new Map(previous.map((row) => [keyOf(row), row]));
  for (const row of delta.whole) known.set(keyOf(row), share(known.get(keyOf(row)), row));
  for (const [key, patch] of delta.patches)
    known.set(key, patched(required(known.get(key), 'the row that a patch was made from'), patch));
  const order = delta.order ?? previous.map(keyOf);
  const next: Row[] = [];
  for (const key of order) {
    const row = known.get(key);
    if (row !== undefined) next.push(row);
  }
  const same = next.length === previous.length && next.every((row, i) => row === previous[i]);
  return same ? previous : next;
}

function grown<T>(previous: readonly T[], delta: Grown<T> | undefined): readonly T[] {
  if (delta === undefined || (delta.keep === previous.length && delta.added.length === 0)) return previous;
  return [...previous.slice(0, delta.keep), ...delta.added];
}

/** Returns a delta that turns `EMPTY_VIEW` into `view`. */
export function wholeView(view: View): ViewDelta {
  return {
    ...view,
    partitions: wholeRows(view.partitions, ROW_KEYS.partitions),
    brokers: wholeRows(view.brokers, ROW_KEYS.machines),
    producers: wholeRows(view.producers, ROW_KEYS.machines),
    consumers: wholeRows(view.consumers, ROW_KEYS.machines),
    groups: wholeRows(view.groups, ROW_KEYS.groups),
    messages: wholeRows(view.messages, ROW_KEYS.messages),
    events: { keep: 0, added: view.events },
  };
}

function wholeRows<Row>(all: readonly Row[], keyOf: (row: Row) => RowKey): Rows<Row> {
  return { order: all.map(keyOf), whole: all, patches: [] };
}
