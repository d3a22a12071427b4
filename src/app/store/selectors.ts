import { partitionsByKey } from '../../projection/lookup.ts';
import { memoize } from '../../projection/memoize.ts';
import {
  EMPTY_VIEW,
  type BrokerOutline,
  type BrokerView,
  type EventView,
  type PartitionView,
  type View,
} from '../../projection/view.ts';
import type { PlaygroundState } from './playground-store.ts';

/**
 * Returns the focused partition's key. Selectors return values that already exist in the state, so unchanged data
 * causes no render.
 */

export function focusKey(state: PlaygroundState): string | null {
  const { partitions, externals, losses } = state.view;
  // Real clients use many topics, and the one that lost their records matters most.
  const chosen = state.uiState.chosenPartition ?? (externals.length > 0 ? (losses[0]?.key ?? null) : null);
  if (chosen !== null && partitions.some((partition) => partition.key === chosen)) return chosen;
  return partitions.find((partition) => !partition.topic.startsWith('__'))?.key ?? null;
}

export function focusPartition(state: PlaygroundState): PartitionView | null {
  const key = focusKey(state);
  return (key === null ? undefined : partitionsByKey(state.view.partitions).get(key)) ?? null;
}

/** Returns whether the run is still waiting for its first view. */
export function isAwaitingFirstView({ phase, view }: Pick<PlaygroundState, 'phase' | 'view'>): boolean {
  return phase === 'loading' && view === EMPTY_VIEW;
}

/** Returns whether the view has invariant results. They arrive after the first view of a long replay. */
export function waitForInvariants({ view }: Pick<PlaygroundState, 'view'>): boolean {
  return view.invariants.length > 0;
}

/** Returns whether time is advancing, either live or in a replay. */
export function isTimeAdvancing({ phase }: Pick<PlaygroundState, 'phase'>): boolean {
  return phase === 'playing' || phase === 'replaying';
}

export function brokerByHost(view: View, host: string): BrokerView | null {
  return view.brokers.find((broker) => broker.host === host) ?? null;
}

const outlinesOf = memoize((_run: View['run'], brokers: readonly BrokerView[]): readonly BrokerOutline[] =>
  brokers.map(({ host, brokerId, rack, process }) => ({ host, brokerId, rack, process })),
);

/** Returns a memoised list that changes only when a broker is added, removed, started or stopped. */
export function brokerOutlines({ view }: Pick<PlaygroundState, 'view'>): readonly BrokerOutline[] {
  return outlinesOf(view.run, view.brokers);
}

export function linkBetween(view: View, a: string, b: string): View['links'][number] | null {
  return view.links.find((link) => (link.a === a && link.b === b) || (link.a === b && link.b === a)) ?? null;
}

/** Returns the event with Kafka's response to a command, or null if there is none yet. */
export function findCommandResult(events: readonly EventView[], commandId: number): EventView | null {
  for (let i = events.length - 1; i >= 0; i--) {
    const candidate = events[i];
    if (
      candidate !== undefined &&
      (candidate.event.type === 'CommandDone' || candidate.event.type === 'CommandRefused') &&
      candidate.event.commandId === commandId
    )
      return candidate;
  }
  return null;
}

export function showsPartitions({ uiState }: Pick<PlaygroundState, 'uiState'>): boolean {
  return uiState.level === 'partitions';
}

/** Returns whether the stage draws the cluster's container network, which takes the place of Partitions and Replicas. */
export function showsNetwork({ uiState, view }: PlaygroundState): boolean {
  return uiState.level !== 'cluster' && view.network !== null;
}

/** Returns whether this is the screen of a first visit, which keeps most controls back until the user has done something. */
export function isFirstScreen(state: PlaygroundState): boolean {
  const { uiState, time } = state;
  const isUntouched = time.userCommands.length === 0 && time.branches.length <= 1;
  return isDefaultCluster(state) && isUntouched && !uiState.isLevelChosen && !uiState.showsDetails;
}

/** Returns whether the run is the one that a first visit opens, outside a lesson. */
export function isDefaultCluster({ view, uiState }: Pick<PlaygroundState, 'view' | 'uiState'>): boolean {
  return view.run.scenario === 'default-cluster' && uiState.lesson === null;
}

/** Returns whether the open run stays in Recent runs when another one is opened. */
export function isRunStored({ status }: PlaygroundState): boolean {
  return status?.storage !== 'memory';
}

export function isBreakItOpen({ uiState }: PlaygroundState): boolean {
  return uiState.dialog === 'breakIt';
}

/** Returns whether a code exercise shows its input and output in place of the stage. */
export function showsExerciseResults({ uiState: { exercise } }: PlaygroundState): boolean {
  return exercise !== null && !exercise.showsStage;
}

/** Returns the time from which the timeline counts. A code exercise counts from its application's start. */
export function clockStartUs({ uiState: { exercise } }: PlaygroundState): number {
  return exercise?.startUs ?? 0;
}

/** Returns whether an on-call case is open and unsolved, so that the page offers nothing of its own run. */
export function isInvestigating({ uiState }: PlaygroundState): boolean {
  return uiState.onCall === 'investigation';
}

/** Returns the concepts that the page may show, or null for all. Only a lesson for beginners hides any. */
export function taughtConcepts(state: PlaygroundState): readonly string[] | null {
  return state.uiState.revealed?.taught ?? null;
}

export function isTaught(state: PlaygroundState, concept: string): boolean {
  return taughtConcepts(state)?.includes(concept) ?? true;
}

/** Returns whether this is an embed that shows only the parts that its URL names. Unlike a lesson, it never adds any. */
export function isFigure({ uiState }: PlaygroundState): boolean {
  return uiState.isBareEmbed && uiState.revealed !== null;
}

/** Returns whether the stage draws plain logs in place of its levels, as it does until groups are taught. */
export function showsPlainLogs(state: PlaygroundState): boolean {
  return !isTaught(state, 'consumerGroup');
}
