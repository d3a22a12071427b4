import { hasConsumer } from '../../engine/client/application/application-spec.ts';
import type { Offset } from '../../engine/kernel/units.ts';
import { isValidOrder, orderIdOf } from '../../engine/protocol/database-messages.ts';
import type { Violation } from '../../lessons/code/check-result.ts';
import { isOvertaken } from '../../lessons/code/guarantee.ts';
import type { CodeExercise, Place, Rule } from '../../lessons/format/code-exercise.ts';
import type { ApplicationsView, ExecutionView } from '../../projection/applications-view.ts';
import type { LaneLog, LaneRecord } from '../../projection/focus/lanes-view.ts';
import { laneOf } from '../../projection/lanes/lane.ts';
import type { EventView, View } from '../../projection/view.ts';

/** Something that the run has done to an order so far. Some rules allow a duplicate. */
export interface Finding extends Violation {
  readonly isAllowed: boolean;
}

export interface Scene {
  readonly exercise: CodeExercise;
  readonly view: View;
  /** The logs of the exercise's topics. */
  readonly logs: readonly LaneLog[];
  /** The orders of the table `orders` and of the shop at the start. */
  readonly initialOrders: readonly string[];
  /** The place that the check has stopped waiting for. Every order that is not there is missing. */
  readonly judgedPlace?: Place;
}

/** The orders in a place. */
interface Contents {
  /** The orders that count, in their order. */
  readonly stored: readonly string[];
  /** The orders that may still come to count, or null if the place cannot be read completely. */
  readonly pending: readonly string[] | null;
}

const NO_APPLICATIONS: ApplicationsView = {
  instances: [],
  tables: { bills: [], orders: [], outbox: [] },
  uncommitted: [],
  arriving: [],
};

/** Returns what is certain at the displayed time, with the broken rules first. */
export function findingsOf(scene: Scene): readonly Finding[] {
  return scene.exercise.guarantee
    .flatMap((rule) => findingsOfRule(scene, rule))
    .sort((a, b) => Number(a.isAllowed) - Number(b.isAllowed));
}

export function isSamePlace(a: Place, b: Place): boolean {
  return 'table' in a ? 'table' in b && a.table === b.table : 'topic' in b && a.topic === b.topic;
}

/** Counts the different orders that a place holds or is missing. */
export function orderCount(stored: readonly string[], findings: readonly Finding[], place: Place): number {
  const missing = findings.filter((one) => one.kind === 'missing' && isSamePlace(one.place, place));
  return new Set([...stored, ...missing.map(({ order }) => order)].map(orderIdOf)).size;
}

function findingsOfRule(scene: Scene, rule: Rule): readonly Finding[] {
  const place: Place = 'table' in rule ? { table: rule.table } : { topic: rule.topic };
  const { stored, pending } = contentsOf(scene, place);
  const ids = stored.map(orderIdOf);
  const absent = (order: string): boolean => pending !== null && !has([...stored, ...pending], order);
  const orders: Readonly<Record<Exclude<Violation['kind'], 'uncommitted'>, readonly string[]>> = {
    missing: dueOrders(scene, rule).filter((order) => belongs(rule, order) && absent(order)),
    unexpected: stored.filter((order) => !belongs(rule, order) || isNeverStored(scene, rule, order)),
    reordered: rule.inOrder === true ? reorderedIn(stored, inputOf(scene)) : [],
    duplicate: stored.filter((order, i) => ids.indexOf(orderIdOf(order)) < i),
  };
  return (['missing', 'unexpected', 'reordered', 'duplicate'] as const).flatMap((kind) =>
    [...new Set(orders[kind])].map((order) => ({
      kind,
      place,
      order,
      isAllowed: kind === 'duplicate' && allowsRepeats(scene.view, rule),
    })),
  );
}

function allowsRepeats({ applications, events }: View, { times, repeatsAfterCrash }: Rule): boolean {
  if (times === 'atLeastOnce') return true;
  const isCrash = ({ host, event: { type } }: EventView): boolean =>
    (type === 'CrashedAtLine' || type === 'ProcessKilled') &&
    applications?.instances.some((one) => one.host === host) === true;
  return repeatsAfterCrash === true && events.some(isCrash);
}

function has(orders: readonly string[], order: string): boolean {
  return orders.some((one) => orderIdOf(one) === orderIdOf(order));
}

function belongs({ orders }: Rule, order: string): boolean {
  return orders === 'valid' || orders === 'invalid' ? isValidOrder(order) === (orders === 'valid') : true;
}

function reorderedIn(stored: readonly string[], input: readonly string[]): readonly string[] {
  const inputIds = input.map(orderIdOf);
  const ranks = stored.map((order) => inputIds.indexOf(orderIdOf(order)));
  return stored.filter((_, i) => ranks[i] !== -1 && isOvertaken(ranks, i));
}

function inputOf(scene: Scene): readonly string[] {
  const { application } = scene.exercise;
  return hasConsumer(application) ? contentsOf(scene, { topic: application.topic }).stored : scene.initialOrders;
}

/** Reads a table, or a topic as a `read_committed` consumer sees it. */
export function contentsOf({ view, logs }: Pick<Scene, 'view' | 'logs'>, place: Place): Contents {
  if ('table' in place) {
    const { tables, uncommitted, arriving } = view.applications ?? NO_APPLICATIONS;
    return {
      stored: tables[place.table].map(({ order }) => order),
      pending: [...uncommitted, ...arriving]
        .filter(({ op, table }) => op === 'insert' && table === place.table)
        .map(({ order }) => order),
    };
  }
  const lanes = view.partitions.filter(({ topic }) => topic === place.topic).map((one) => laneOf(view, one));
  const parts = lanes.map(({ key, highWatermark, lastStableOffset, logEndOffset, problem }) => {
    const log = logs.find((one) => one.key === key);
    const records = (log?.records ?? []).filter(isLive);
    const counts = ({ offset, transaction }: LaneRecord): boolean =>
      offset < (lastStableOffset ?? highWatermark) && transaction?.state !== 'open';
    const [first] = log?.windows ?? [];
    return {
      stored: valuesOf(records.filter(counts)),
      pending: valuesOf(records.filter((record) => !counts(record))),
      isComplete: first?.from === 0 && first.end >= logEndOffset && problem !== 'noLeader' && problem !== 'unavailable',
    };
  });
  return {
    stored: parts.flatMap(({ stored }) => stored),
    pending: parts.every(({ isComplete }) => isComplete) ? parts.flatMap(({ pending }) => pending) : null,
  };
}

function isLive({ control, transaction }: LaneRecord): boolean {
  return control === null && transaction?.state !== 'aborted';
}

function valuesOf(records: readonly LaneRecord[]): readonly string[] {
  return records.flatMap(({ value }) => value ?? []);
}

/** Returns the orders that the application has left behind: it does not hold them, and will not get them again. */
function dueOrders(scene: Scene, rule: Rule): readonly string[] {
  const { exercise, view, judgedPlace } = scene;
  const { instances, tables } = view.applications ?? NO_APPLICATIONS;
  const all = rule.orders === 'stored' ? tables.orders.map(({ order }) => order) : inputOf(scene);
  if (judgedPlace !== undefined && isSamePlace(rule, judgedPlace)) return all;
  if (instances.length === 0 || hasOrphanedRequest(view)) return [];
  const isLeft = (order: string): boolean => !isHeld(view, order);
  if (hasConsumer(exercise.application)) return passedOrders(scene).filter(isLeft);
  if (instances.every(({ status }) => status === 'finished')) return all;
  // A program that reads the table can send its orders at any later time.
  if (rule.orders !== 'stored' || instances.some(({ spec }) => spec.program.includes('forStoredOrders'))) return [];
  return all.filter(isLeft);
}

/** Returns the committed offset of the application's group in a partition, or null before its first commit. */
export function committedOffsetIn({ applications, groups }: View, key: string): Offset | null {
  const group = groups.find(({ groupId }) => groupId === applications?.instances[0]?.spec.group);
  return group?.offsets.find((one) => one.key === key)?.committedOffset ?? null;
}

/** Returns the input's orders that are below the committed offset and below every instance's position. */
function passedOrders({ view, logs }: Scene): readonly string[] {
  const positions = (view.applications?.instances ?? []).flatMap(({ execution }) => execution?.positions ?? []);
  return logs.flatMap(({ key, records }) => {
    const own = positions.filter((one) => one.key === key).map(({ offset }) => offset);
    const end = Math.min(committedOffsetIn(view, key) ?? 0, ...own);
    return valuesOf(records.filter((record) => isLive(record) && record.offset < end));
  });
}

function isHeld({ applications }: View, order: string): boolean {
  const { instances, tables, uncommitted, arriving } = applications ?? NO_APPLICATIONS;
  const inDatabase = [...tables.outbox, ...uncommitted, ...arriving].map((row) => row.order);
  return has([...inDatabase, ...instances.flatMap(({ execution }) => (execution ? ordersIn(execution) : []))], order);
}

function ordersIn({ order, laterOrders, polled, tasks, unsent }: ExecutionView): readonly string[] {
  return [
    ...(order === null ? [] : [order]),
    ...laterOrders,
    ...[...polled, ...tasks, ...unsent].map((one) => one.order),
  ];
}

/** Returns whether a Produce request is on its way for which no instance waits: its process has ended, or it has `acks=0`. */
function hasOrphanedRequest({ applications, messages }: View): boolean {
  return messages.some(({ from, api, sentUs }) => {
    const instance = applications?.instances.find(({ host }) => host === from);
    if (instance === undefined || api !== 'Produce') return false;
    return sentUs <= instance.statusSinceUs || instance.spec.producerConfigs['acks'] === '0';
  });
}

function isNeverStored(scene: Scene, rule: Rule, order: string): boolean {
  if (rule.orders !== 'stored' || has(contentsOf(scene, { table: 'orders' }).stored, order)) return false;
  return !isHeld(scene.view, order) && !hasOrphanedRequest(scene.view);
}
