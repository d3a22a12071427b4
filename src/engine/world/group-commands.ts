import { LIMITS } from '../kernel/limits.ts';
import { GROUP, TOPIC } from './command-fields.ts';
import { field } from './fields.ts';

const { described, optional, choice, table, integer } = field;
const group = described(GROUP, 'The id of the share group.');

/** The commands that exist only for share groups. */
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

/** The part of `COMMANDS` that manages consumer groups and share groups. `alterConfig` also applies to them. */
export const GROUP_COMMANDS = {
  describeConsumerGroup: {
    target: 'admin',
    summary: "Requests a consumer group's state, members and committed offsets from its coordinator.",
    fields: { group: GROUP },
  },
  deleteGroup: {
    target: 'admin',
    summary: 'Deletes a group that has no members, together with its offsets.',
    fields: { group: GROUP },
  },
  ...SHARE_GROUP_COMMANDS,
} as const;
