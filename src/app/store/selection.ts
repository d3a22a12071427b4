import type { ConfigSubject } from '../../projection/configs/config-rows.ts';
import type { View } from '../../projection/view.ts';
import type { InspectorTab, Selected } from '../../scenario/links/view-state.ts';
import { showTab } from './panels.ts';
import { setUiState, type PlaygroundStore } from './playground-store.ts';

/** Selects a thing, or with null nothing. An open Inspector follows it. A selected partition also gets the focus. */
export function select(store: PlaygroundStore, selected: Selected | null): void {
  setUiState(store, {
    selected,
    request: null,
    ...(selected?.kind === 'partition' ? { chosenPartition: selected.key } : {}),
  });
}

/** Selects a thing, or with null the whole cluster, and opens a tab of the Inspector for it. */
export function inspect(store: PlaygroundStore, selected: Selected | null, tab: InspectorTab = 'overview'): void {
  select(store, selected);
  showTab(store, tab, selected === null ? { request: { selected, about: 'cluster' } } : {});
}

/** Selects a thing, or with null the whole cluster, and opens one of its configs for editing. */
export function inspectConfig(store: PlaygroundStore, selected: Selected | null, config: string): void {
  select(store, selected);
  showTab(store, 'configs', { request: { selected, config, ...(selected === null ? { about: 'cluster' } : {}) } });
}

/** Returns the thing whose Configs tab lists a subject's configs. */
export function ownerOfConfigs({ brokers }: Pick<View, 'brokers'>, subject: ConfigSubject): Selected | null {
  if (subject.kind === 'cluster') return null;
  if (subject.kind === 'topic') return subject;
  const host =
    subject.kind === 'client' ? subject.name : brokers.find((row) => row.brokerId === subject.brokerId)?.host;
  return host === undefined ? null : { kind: 'machine', host };
}
