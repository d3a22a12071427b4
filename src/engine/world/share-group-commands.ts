import { LIMITS } from '../kernel/limits.ts';
import { GROUP, TOPIC } from './command-fields.ts';
import { field } from './fields.ts';

const { described, optional, choice, table, integer } = field;
const group = described(GROUP, 'The id of the share group.');

/** The part of `COMMANDS` that manages share groups. `deleteGroup` and `alterConfig` also apply to them. */
export const SHARE_GROUP_COMMANDS = {
  describeShareGroup: {
    target: 'admin',
    summary: 'Describes a share group.',
    fields: {
      group,
      report: described(optional(choice('offsets', 'members', 'state')), 'What to show. The default is `offsets`.'),
      verbose: described(optional(field.boolean()), 'Adds the epochs.'),
    },
  },
  alterShareGroupOffsets: {
    target: 'admin',
    summary: 'Sets the start offsets of a share group that has no members, and forgets its deliveries.',
    fields: {
      group,
      topic: TOPIC,
      offsets: described(table(integer(0), LIMITS.partitions), 'The new start offset for each partition number.'),
    },
  },
  deleteShareGroupOffsets: {
    target: 'admin',
    summary: 'Deletes the state of a share group that has no members, for one topic.',
    fields: { group, topic: TOPIC },
  },
} as const;
