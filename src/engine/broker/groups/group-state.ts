import { emptyMap, type PersistentMap } from '../../kernel/persistent-map.ts';
import type { Group } from './group.ts';
import type { ConsumerGroup } from './consumer-group.ts';

/** GroupMetadataManager's cache: groups that this broker coordinates, by id. */
export interface GroupCoordinatorState {
  readonly groups: PersistentMap<Group>;
  /** Those of the next generation protocol (KIP-848), by id. Their offsets are kept with `groups`. */
  readonly consumerGroups: PersistentMap<ConsumerGroup>;
  /** Offsets are looked through for old ones from the first group on. */
  readonly expiryScheduled: boolean;
}

export const NEW_GROUP_COORDINATOR: GroupCoordinatorState = {
  groups: emptyMap(),
  consumerGroups: emptyMap(),
  expiryScheduled: false,
};
