import { emptyMap, type PersistentMap } from '../../kernel/persistent-map.ts';
import type { Group } from './group.ts';

/** The groups that this broker coordinates, keyed by id (GroupMetadataManager's cache). */
export interface GroupCoordinatorState {
  readonly groups: PersistentMap<Group>;
  /** Whether the periodic offset expiry check has started, which happens on the first load. */
  readonly expiryScheduled: boolean;
}

export const NEW_GROUP_COORDINATOR: GroupCoordinatorState = {
  groups: emptyMap(),
  expiryScheduled: false,
};
