import { field } from './fields.ts';

export const RACK = field.text(1, 60);

export const ZONE_ACTIONS = ['powerOff', 'start', 'isolate', 'reconnect'] as const;
export type ZoneAction = (typeof ZONE_ACTIONS)[number];

/** The entry of `COMMANDS` for zones. */
export const ZONE = {
  target: 'zone',
  summary: 'Acts at once on every machine with one `rack`, clients included.',
  fields: {
    rack: field.described(RACK, 'The name of the zone.'),
    action: field.described(
      field.choice(...ZONE_ACTIONS),
      '`start` starts whatever is down. `isolate` cuts the links to all machines outside the zone, and `reconnect` restores them.',
    ),
  },
} as const;
