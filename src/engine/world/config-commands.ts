import { LIMITS } from '../kernel/limits.ts';
import { BROKER_ID, CONFIGS, GROUP, TOPIC as topic, VALIDATE_ONLY as validateOnly } from './command-fields.ts';
import { field, type Check, type ObjectOf } from './fields.ts';

const { described, text, number, boolean, numberOr, list, nullable, optional } = field;

const configResource = {
  topic: optional(topic),
  broker: described(
    optional(numberOr(BROKER_ID, 'default')),
    'A broker id, or `default` for all brokers. Give one of this, `topic` and `group`.',
  ),
  group: described(optional(GROUP), 'A consumer group, which has configs of its own in KRaft mode.'),
};

const namesOneResource: Check<ObjectOf<typeof configResource>> = (resource) =>
  [resource.topic, resource.broker, resource.group].filter((one) => one !== undefined).length !== 1
    ? { path: '', reason: 'needs either a "topic" or a "broker" (its id, or "default" for all), or else a "group"' }
    : null;

const clientId = optional(nullable(text(1, LIMITS.nameChars)));
/** The range is wider than a positive long, so that Kafka gets to reject the other values. */
const byteRate = optional(nullable(number(-1e19, 1e19)));

/** The part of `COMMANDS` that manages dynamic configs and client quotas. */
export const CONFIG_COMMANDS = {
  alterConfig: {
    target: 'admin',
    summary:
      'Changes the configs of a topic, a group, a broker or all brokers (`default`) with IncrementalAlterConfigs.',
    fields: {
      ...configResource,
      set: described(optional(CONFIGS), 'The new values by config name.'),
      remove: described(
        optional(list(text(0, LIMITS.nameChars), LIMITS.configEntries)),
        'The names of the configs that return to their defaults.',
      ),
      append: described(optional(CONFIGS), 'The items to add to list configs, such as `cleanup.policy`.'),
      subtract: described(optional(CONFIGS), 'The items to remove from list configs.'),
      validateOnly,
    },
    check: namesOneResource,
  },
  describeConfigs: {
    target: 'admin',
    summary: 'Shows the dynamic configs of a topic, group or broker, or every config with `all`.',
    fields: { ...configResource, all: described(optional(boolean()), 'Includes static configs and defaults.') },
    check: namesOneResource,
  },
  alterClientQuotas: {
    target: 'admin',
    summary: 'Limits the bytes per second that clients with one `client.id` may produce to or fetch from each broker.',
    fields: {
      clientId: described(
        clientId,
        'The `client.id`, which for a simulated client is its name unless it has configured another. If it is omitted or null, the command changes the default, which applies to each id that has no quota of its own.',
      ),
      producerByteRate: described(byteRate, 'The new `producer_byte_rate`, a positive integer. Null removes it.'),
      consumerByteRate: described(byteRate, 'The new `consumer_byte_rate`, a positive integer. Null removes it.'),
    },
  },
  describeClientQuotas: {
    target: 'admin',
    summary: 'Lists the client quotas.',
    fields: { clientId: described(clientId, 'Shows only the quotas of this `client.id`, or with null the default.') },
  },
} as const;
