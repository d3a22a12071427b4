import { LIMITS } from '../kernel/limits.ts';
import { BROKER_ID, CLIENT as client, NEW_CLIENT as name } from './command-fields.ts';
import { field } from './fields.ts';

const { described, text, integer, bytes } = field;
const connection = described(integer(1, 2_147_483_647), 'The number that identifies the connection.');

/** The commands through which real clients and the real clock reach a served cluster. */
export const EXTERNAL_CLIENT_COMMANDS = {
  addExternalClient: {
    target: 'external',
    summary: 'Adds a machine that represents the real clients with one `client.id`.',
    fields: { name, clientId: described(text(0, LIMITS.nameChars), 'The `client.id` of the real clients.') },
  },
  externalConnect: {
    target: 'external',
    summary: 'Opens a connection from a real client to a broker. The `connection` number is unique within the run.',
    fields: { client, connection, brokerId: BROKER_ID },
  },
  externalSend: {
    target: 'external',
    summary: 'Sends one complete request, with its length prefix. An invalid request closes the connection.',
    fields: { client, connection, frame: described(bytes(LIMITS.requestBytes), 'The bytes of the request.') },
  },
  externalClose: { target: 'external', summary: "Closes a real client's connection.", fields: { client, connection } },
  stepClock: {
    target: 'external',
    summary:
      "Steps every machine's date, as a served cluster does after its computer has slept. Timers are not affected.",
    fields: {
      offsetMs: described(
        integer(-LIMITS.timestampMs, LIMITS.timestampMs),
        "How far the date is ahead of the scenario's `epochMs` plus the run's time from now on.",
      ),
    },
  },
} as const;
