import { LIMITS } from '../kernel/limits.ts';
import { FAULT_ACTIONS } from '../machine/request-fault.ts';
import { TOPIC } from './command-fields.ts';
import { field } from './fields.ts';

const { choice, described, integer, optional, text } = field;

/** The entry of `injectFault` in `COMMANDS`. */
export const INJECT_FAULT = {
  target: 'request',
  summary:
    "Drops, delays or fails one client's next matching requests or responses. A drop closes the connection, and with `dropResponse` the request has been handled. An `error` leaves the logs [as it does in Kafka](../test/control.md#injected-errors).",
  fields: {
    api: described(text(1, 60), 'The Kafka API, such as `Produce` or `OffsetCommit`.'),
    action: described(choice(...FAULT_ACTIONS), 'What happens to each matching message.'),
    clientId: described(
      optional(text(0, LIMITS.nameChars)),
      'The `client.id`, or the name of a machine, such as `b2` for the requests that broker 2 sends. It is required if several clients could use the API.',
    ),
    topic: described(
      optional(TOPIC),
      'Matches only messages that name this topic, which must exist. An incremental Fetch names only what has changed.',
    ),
    count: described(optional(integer(1, 1_000_000)), 'The number of messages. The default is 1.'),
    delayMs: described(optional(integer(1, 3_600_000)), 'The delay, for `delayRequest` and `delayResponse`.'),
    error: described(optional(text(1, 60)), 'The Kafka error for `error`, such as `NOT_ENOUGH_REPLICAS`.'),
    connection: described(
      optional(integer(0, 0x7fffffff)),
      'Matches only this connection of a real client, whose machine `clientId` then names. The fault ends with the connection.',
    ),
    correlationId: described(
      optional(integer(-0x80000000, 0x7fffffff)),
      'Matches only messages with this correlation id.',
    ),
  },
} as const;
