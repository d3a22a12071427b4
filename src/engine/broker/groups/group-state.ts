import { emptyMap, mapGet, type PersistentMap } from '../../kernel/persistent-map.ts';
import type { Group } from './group.ts';
import type { ConfigTexts } from '../../configs/config-def.ts';

/** The groups that this broker coordinates, keyed by id (GroupMetadataManager's cache). */
export interface GroupCoordinatorState {
  readonly groups: PersistentMap<Group>;
  /** The configs that were set for single groups, including those that other brokers coordinate. */
  readonly configs: PersistentMap<ConfigTexts>;
  /** The hosts, such as `/shop-2`, whose members are named by their `client.id` in trace events. */
  readonly realClientHosts: PersistentMap<true>;
  /** Whether the periodic offset expiry check has started, which happens on the first load. */
  readonly expiryScheduled: boolean;
}

export const NEW_GROUP_COORDINATOR: GroupCoordinatorState = {
  groups: emptyMap(),
  configs: emptyMap(),
  realClientHosts: emptyMap(),
  expiryScheduled: false,
};

export function groupOverrides({ configs }: GroupCoordinatorState, groupId: string): ConfigTexts {
  return mapGet(configs, groupId) ?? {};
}
