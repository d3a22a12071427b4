import { partitionsByKey } from '../../projection/look-up.ts';
import { remember } from '../../projection/remember.ts';
import {
  EMPTY_VIEW,
  type BrokerOutline,
  type BrokerView,
  type EventView,
  type PartitionView,
  type View,
} from '../../projection/view.ts';
import type { PlaygroundState } from './playground-store.ts';

/** Selectors build nothing: each gives something that already is in the state, so equal news causes no work. */

export function focusKey(state: PlaygroundState): string | null {
  const { partitions } = state.view;
  const chosen = state.look.chosenPartition;
  if (chosen !== null && partitions.some((partition) => partition.key === chosen)) return chosen;
  return partitions.find((partition) => !partition.topic.startsWith('__'))?.key ?? partitions[0]?.key ?? null;
}

export function focusPartition(state: PlaygroundState): PartitionView | null {
  const key = focusKey(state);
  return (key === null ? undefined : partitionsByKey(state.view.partitions).get(key)) ?? null;
}

/** No picture has come of the run that is being opened. */
export function hasNoPicture({ phase, view }: Pick<PlaygroundState, 'phase' | 'view'>): boolean {
  return phase === 'loading' && view === EMPTY_VIEW;
}

/** False in the first picture after a long replay: whether invariants hold and records were lost is said a moment later. */
export function isChecked({ view }: Pick<PlaygroundState, 'view'>): boolean {
  return view.invariants.length > 0;
}

/** Time goes on by itself: in the present, or while the past is watched again. */
export function playsOn({ phase }: Pick<PlaygroundState, 'phase'>): boolean {
  return phase === 'playing' || phase === 'replaying';
}

/** Beside a crowd that plays at 1× or faster, the clock shows whole seconds and the lens what is so at each. */
export function goesBySeconds(state: Pick<PlaygroundState, 'phase' | 'look' | 'status'>): boolean {
  return state.look.isCrowd && playsOn(state) && (state.status?.speed ?? 1) >= 1;
}

export function brokerByHost(view: View, host: string): BrokerView | null {
  return view.brokers.find((broker) => broker.host === host) ?? null;
}

const outlinesOf = remember((_run: View['run'], brokers: readonly BrokerView[]): readonly BrokerOutline[] =>
  brokers.map(({ host, brokerId, rack, process }) => ({ host, brokerId, rack, process })),
);

/** The same list for as long as no broker comes, goes, starts or ends. */
export function brokerOutlines({ view }: Pick<PlaygroundState, 'view'>): readonly BrokerOutline[] {
  return outlinesOf(view.run, view.brokers);
}

/** True when at least one direction of the cable between two machines is cut. */
export function isCut(links: View['links'], a: string, b: string): boolean {
  return links.some((link) => link.cut !== 'no' && ((link.a === a && link.b === b) || (link.a === b && link.b === a)));
}

export function linkBetween(view: View, a: string, b: string): View['links'][number] | null {
  return view.links.find((link) => (link.a === a && link.b === b) || (link.a === b && link.b === a)) ?? null;
}

/** What Kafka said to a command; null before it did. */
export function answerTo(events: readonly EventView[], commandId: number): EventView | null {
  for (let i = events.length - 1; i >= 0; i--) {
    const told = events[i];
    if (
      told !== undefined &&
      (told.event.type === 'CommandDone' || told.event.type === 'CommandRefused') &&
      told.event.commandId === commandId
    )
      return told;
  }
  return null;
}
