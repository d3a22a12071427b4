import { conditionOf } from '../../diagnosis/condition.ts';
import { diagnose, hasFailedLog, replicationFactorOf, type Diagnosis } from '../../diagnosis/diagnose.ts';
import { hasGivenUp } from '../../diagnosis/repair.ts';
import { knownIsrOf } from '../../diagnosis/known-isr.ts';
import { offsetsPartitionOf } from '../../groups/offsets-partition.ts';
import { brokerById, isCut, shownPartitions } from '../../lookup.ts';
import { memoize } from '../../memoize.ts';
import { partitionOf } from '../../narration/event-subject.ts';
import type { EventView, PartitionKey, PartitionView, View } from '../../view.ts';
import { reachesController } from '../../diagnosis/reachability.ts';
import { isSlow } from '../../configs/link-speed.ts';
import { nameOf, namesOf, type Action } from './action-story.ts';

/** The user's partitions, by what is wrong with them and by what is about to change. */
export interface PartitionStates extends Readonly<Record<Diagnosis['kind'], readonly PartitionKey[]>> {
  /** These will get a leader without further action. */
  readonly electing: readonly PartitionKey[];
  /** The metadata of these still relies on a broker that is no longer live. */
  readonly outdated: readonly PartitionKey[];
  /** These have a follower in the ISR that cannot fetch. */
  readonly shrinking: readonly PartitionKey[];
  /** The leaders of these have yet to learn that the controller has removed a follower from the ISR. */
  readonly shrunk: readonly PartitionKey[];
  /** These have a follower that can catch up and is not yet in the leader's ISR. */
  readonly expanding: readonly PartitionKey[];
}

export function partitionStatesOf(view: View): PartitionStates {
  return partitionStates(conditionOf(view));
}

/** Like `partitionStatesOf`, for a view that `conditionOf` has returned. */
export const partitionStates = memoize((view: View): PartitionStates => {
  const rows = shownPartitions(view.partitions, null)
    .filter(({ leader }) => leader !== null)
    .map((partition) => ({ partition, diagnosis: diagnose(partition, view) }));
  const isLive = (id: number | null): boolean => view.metadata.liveBrokers.includes(id ?? -1);
  const keys = (holds: (diagnosis: Diagnosis, partition: PartitionView) => boolean): PartitionKey[] =>
    rows.filter(({ diagnosis, partition }) => holds(diagnosis, partition)).map(({ partition }) => partition.key);
  return {
    unavailable: keys(({ kind }) => kind === 'unavailable'),
    belowMinIsr: keys(({ kind }) => kind === 'belowMinIsr'),
    stalled: keys(({ kind }) => kind === 'stalled'),
    underReplicated: keys((diagnosis, partition) => isWritable(diagnosis) && lacksReplicas(view, partition)),
    healthy: keys((diagnosis, partition) => isWritable(diagnosis) && !lacksReplicas(view, partition)),
    outdated: keys((_, { leader, isr }) => (isLive(leader) ? !isr.every(isLive) : leader !== -1 && isr.some(isLive))),
    shrunk: keys(
      (diagnosis, partition) =>
        diagnosis.kind !== 'unavailable' &&
        diagnosis.isrBlockedBy === null &&
        knownIsrOf(view, partition).some((id) => !partition.isr.includes(id)),
    ),
    electing: keys(
      (diagnosis) =>
        diagnosis.kind === 'unavailable' && ['notification', 'sessionExpiry', 'election'].includes(diagnosis.awaits),
    ),
    shrinking: keys(
      (diagnosis) =>
        diagnosis.kind !== 'unavailable' && diagnosis.isrBlockedBy === null && diagnosis.stalledFollowers.length > 0,
    ),
    expanding: keys(
      (diagnosis, partition) =>
        diagnosis.kind !== 'unavailable' && diagnosis.isrBlockedBy === null && hasReturningFollower(view, partition),
    ),
  };
});

function isWritable({ kind }: Diagnosis): boolean {
  return kind === 'healthy' || kind === 'underReplicated';
}

function lacksReplicas(view: View, partition: PartitionView): boolean {
  return knownIsrOf(view, partition).length < replicationFactorOf(partition);
}

export function hasReturningFollower(view: View, partition: PartitionView): boolean {
  const { key, leader, replicas } = partition;
  const leading = brokerById(view, leader);
  const isr = knownIsrOf(view, partition);
  return replicas.some((id) => {
    const follower = brokerById(view, id);
    if (leading === undefined || follower?.process !== 'running' || isr.includes(id)) return false;
    const link = { from: follower.host, to: leading.host };
    const isLinked = !isCut(view.links, link.from, link.to) && !isSlow(view, link);
    return (
      isLinked && !hasFailedLog(follower, key) && !hasGivenUp(partition, view, id) && reachesController(view, follower)
    );
  });
}

/** Returns the machine that an event made the controller. */
function electedControllerOf({ host, event }: EventView): string | null {
  return event.type === 'ControllerElected' || event.type === 'ControllerActivated' ? host : null;
}

/** Returns the machine that is the controller according to the metadata. */
function controllerHostOf(view: View): string | null {
  const id = view.metadata.controller;
  const row =
    view.run.mode === 'kraft' ? view.quorum.servers.find(({ serverId }) => serverId === id) : brokerById(view, id);
  return row?.host ?? null;
}

/** Returns the machine that was the controller just before the action. */
export function controllerBefore({ view, atUs }: Pick<Action, 'view' | 'atUs'>): string | null {
  const election = view.events.findLast((entry) => entry.atUs < atUs && electedControllerOf(entry) !== null);
  return election?.host ?? null;
}

/** Returns the controller, if it has been elected since the action. */
export function newControllerOf({ view, events }: Pick<Action, 'view' | 'events'>): string | null {
  const elected = events.findLast((entry) => electedControllerOf(entry) !== null)?.host;
  return elected !== undefined && elected === controllerHostOf(view) ? elected : null;
}

/**
 * Returns one sentence for each kind of thing that has changed since an action, or is still wrong. It leaves out what
 * the narrator has said already: the new controller, or a sentence that would name only one partition.
 */
export function effectsOf(
  action: Pick<Action, 'view' | 'events' | 'strings'>,
  mentioned: { readonly controller?: true; readonly key?: PartitionKey | undefined } = {},
): readonly string[] {
  const { view, events } = action;
  const { effects } = action.strings;
  const states = partitionStatesOf(view);
  const elected = new Set(
    events
      .filter(({ event }) => event.type === 'LeaderElected' && event.leader >= 0 && event.strategy !== 'newPartition')
      .map(partitionOf),
  );
  const working = [...states.healthy, ...states.underReplicated, ...states.stalled, ...states.belowMinIsr];
  const about = (keys: readonly PartitionKey[], sentence: (keys: readonly PartitionKey[]) => string): string[] =>
    keys.some((key) => key !== mentioned.key) ? [sentence(keys)] : [];
  const controller = mentioned.controller === true ? null : newControllerOf(action);
  const movedGroups = view.groups
    .filter(
      ({ groupId, coordinator }) => coordinator !== null && elected.has(offsetsPartitionOf(view, groupId)?.key ?? ''),
    )
    .map(({ groupId }) => groupId);
  return [
    ...powerLosses(action),
    ...(controller === null ? [] : [effects.controller(nameOf(action, controller))]),
    ...about(working.filter((key) => elected.has(key)).sort(), effects.elected),
    ...about(states.unavailable, effects.unavailable),
    ...about(states.belowMinIsr, effects.belowMinIsr),
    ...about(states.stalled, effects.stalled),
    ...about(states.underReplicated, effects.underReplicated),
    ...(movedGroups.length === 0 ? [] : [effects.coordinators(movedGroups)]),
  ];
}

function powerLosses(action: Pick<Action, 'view' | 'events' | 'strings'>): readonly string[] {
  const { effects } = action.strings;
  const losses = action.events.flatMap(({ host, event }) =>
    event.type === 'PoweredOff' && event.lostBytes > 0 && action.view.brokers.some((row) => row.host === host)
      ? { host, isTorn: event.tornFiles.length > 0 }
      : [],
  );
  if (losses.length === 0) return [];
  const names = namesOf(
    action,
    losses.map(({ host }) => host),
  );
  return [effects.unflushed(names), ...(losses.some(({ isTorn }) => isTorn) ? [effects.torn] : [])];
}
