import { required } from '../engine/kernel/assert.ts';
import { applyPatch } from './patch.ts';
import { share } from './share.ts';
import { ROW_KEYS, type ListDelta, type RowKey, type RowsDelta, type View, type ViewDelta } from './view.ts';

/**
 * Returns the view with a delta applied. Unchanged parts keep their identity, so that selectors do not trigger a
 * render.
 */
export function applyDelta(view: View, delta: ViewDelta): View {
  return {
    nowUs: delta.nowUs,
    commands: applySection(view.commands, delta.commands),
    run: applySection(view.run, delta.run),
    quorum: applySection(view.quorum, delta.quorum),
    metadata: applySection(view.metadata, delta.metadata),
    topics: applySection(view.topics, delta.topics),
    partitions: applyRows(view.partitions, delta.partitions, ROW_KEYS.partitions),
    brokers: applyRows(view.brokers, delta.brokers, ROW_KEYS.machines),
    producers: applyRows(view.producers, delta.producers, ROW_KEYS.machines),
    consumers: applyRows(view.consumers, delta.consumers, ROW_KEYS.machines),
    externals: applyRows(view.externals, delta.externals, ROW_KEYS.machines),
    groups: applyRows(view.groups, delta.groups, ROW_KEYS.groups),
    shareGroups: applyRows(view.shareGroups, delta.shareGroups, ROW_KEYS.groups),
    processing: applyRows(view.processing, delta.processing, ROW_KEYS.groups),
    applications: applySection(view.applications, delta.applications),
    machines: applyRows(view.machines, delta.machines, ROW_KEYS.machines),
    admins: applySection(view.admins, delta.admins),
    links: applySection(view.links, delta.links),
    pendingFaults: applySection(view.pendingFaults, delta.pendingFaults),
    zones: applySection(view.zones, delta.zones),
    network: applySection(view.network, delta.network),
    load: applySection(view.load, delta.load),
    crossZoneTraffic: applySection(view.crossZoneTraffic, delta.crossZoneTraffic),
    lostAcknowledgment: applySection(view.lostAcknowledgment, delta.lostAcknowledgment),
    ownRecord: applySection(view.ownRecord, delta.ownRecord),
    messages: applyRows(view.messages, delta.messages, ROW_KEYS.messages),
    unseenMessageCount: delta.unseenMessageCount ?? view.unseenMessageCount,
    events: applyListDelta(view.events, delta.events),
    invariants: applySection(view.invariants, delta.invariants),
    lostRecordCount: delta.lostRecordCount ?? view.lostRecordCount,
    hasLostToOldBug: delta.hasLostToOldBug ?? view.hasLostToOldBug,
    commits: applySection(view.commits, delta.commits),
    losses: applySection(view.losses, delta.losses),
    configs: applySection(view.configs, delta.configs),
  };
}

function applySection<T>(previous: T, next: T | undefined): T {
  return next === undefined ? previous : share(previous, next);
}

function applyRows<Row>(
  previous: readonly Row[],
  delta: RowsDelta<Row> | undefined,
  keyOf: (row: Row) => RowKey,
): readonly Row[] {
  if (delta === undefined) return previous;
  const known = new Map(previous.map((row) => [keyOf(row), row]));
  for (const row of delta.whole) known.set(keyOf(row), share(known.get(keyOf(row)), row));
  for (const [key, patch] of delta.patches)
    known.set(key, applyPatch(required(known.get(key), 'the row that a patch was made from'), patch));
  const order = delta.order ?? previous.map(keyOf);
  const next: Row[] = [];
  for (const key of order) {
    const row = known.get(key);
    if (row !== undefined) next.push(row);
  }
  const same = next.length === previous.length && next.every((row, i) => row === previous[i]);
  return same ? previous : next;
}

function applyListDelta<T>(previous: readonly T[], delta: ListDelta<T> | undefined): readonly T[] {
  if (delta === undefined || (delta.keep === previous.length && delta.added.length === 0)) return previous;
  return [...previous.slice(0, delta.keep), ...delta.added];
}

/** Returns a delta that turns `EMPTY_VIEW` into `view`. */
export function fullViewDelta(view: View): ViewDelta {
  return {
    ...view,
    partitions: fullRowsDelta(view.partitions, ROW_KEYS.partitions),
    brokers: fullRowsDelta(view.brokers, ROW_KEYS.machines),
    producers: fullRowsDelta(view.producers, ROW_KEYS.machines),
    consumers: fullRowsDelta(view.consumers, ROW_KEYS.machines),
    externals: fullRowsDelta(view.externals, ROW_KEYS.machines),
    machines: fullRowsDelta(view.machines, ROW_KEYS.machines),
    groups: fullRowsDelta(view.groups, ROW_KEYS.groups),
    shareGroups: fullRowsDelta(view.shareGroups, ROW_KEYS.groups),
    processing: fullRowsDelta(view.processing, ROW_KEYS.groups),
    messages: fullRowsDelta(view.messages, ROW_KEYS.messages),
    events: { keep: 0, added: view.events },
  };
}

function fullRowsDelta<Row>(all: readonly Row[], keyOf: (row: Row) => RowKey): RowsDelta<Row> {
  return { order: all.map(keyOf), whole: all, patches: [] };
}
