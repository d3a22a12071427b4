import type { PlaygroundState, PlaygroundStore } from '../../../app/store/playground-store.ts';
import {
  gridProducersOf,
  gridReadersOf,
  type GridProducer,
  type GridReader,
} from '../../../projection/grid/grid-clients.ts';
import type { MarkedCard } from '../../../lessons/target.ts';
import { gridTopics } from './grid-selectors.ts';
import { selectedRow, shownRows } from '../../../app/store/cluster-rows.ts';
import { openSubject } from './open-menu.ts';

const NONE = [] as const;

export function shownProducers(state: PlaygroundState): readonly GridProducer[] {
  return state.uiState.revealed?.producers === false ? NONE : gridProducersOf(gridTopics(state), state.view);
}

export function shownReaders(state: PlaygroundState): readonly GridReader[] {
  return state.uiState.revealed?.consumers === false ? NONE : gridReadersOf(gridTopics(state), state.view);
}

export function isGroup({ kind }: GridReader): boolean {
  return kind !== 'consumer' && kind !== 'external';
}

/** Returns what a reader's card stands for: its group, or its only consumer. */
export function subjectOf(reader: GridReader) {
  return isGroup(reader)
    ? ({ kind: 'group', group: reader.id } as const)
    : ({ kind: 'machine', host: reader.members[0]?.host ?? '' } as const);
}

/** Opens Partitions at a topic of the reader, or the Inspector if it reads none that is shown. */
export function showReader(store: PlaygroundStore, reader: GridReader, from: HTMLElement): void {
  const state = store.getState();
  const row = [selectedRow(state), ...shownRows(state)].find((one) => reader.topics.includes(one?.topic ?? '')) ?? null;
  if (row === null || reader.kind === 'external') return openSubject(store, subjectOf(reader), from);
  openSubject(store, subjectOf(reader), from, {
    level: 'partitions',
    chosenPartition: row.key,
    chosenGroup: reader.id,
  });
}

export function isAtReader(target: MarkedCard, { id, members }: GridReader): boolean {
  if (target.kind === 'group') return target.groupId === id;
  return target.kind === 'machine' && members.some(({ host }) => host === target.host);
}
