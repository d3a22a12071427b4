import {
  BROKER_ID,
  CLIENT as client,
  CONSUMER_SPEC,
  NEW_CLIENT as name,
  PROCESSOR_SPEC,
  PRODUCER_SPEC,
  SHARE_CONSUMER_SPEC,
} from './command-fields.ts';
import { field } from './fields.ts';
import { RACK } from './zone-spec.ts';
import { APPLICATION_SPEC } from './application-fields.ts';

const { described, optional } = field;
const rack = described(optional(RACK), "The zone of the client's machine. It does not set `client.rack`.");
const realTime = described(
  optional(field.boolean()),
  'Lifts slow motion from all network links and disk writes until the client is removed, so that it can measure performance.',
);

/** The part of `COMMANDS` that adds and removes machines. */
export const TOPOLOGY_COMMANDS = {
  addBroker: {
    target: 'topology',
    summary: 'Adds a broker and starts it.',
    fields: { brokerId: BROKER_ID, rack: described(optional(RACK), 'The value of `broker.rack`.') },
  },
  addProducer: {
    target: 'topology',
    summary: 'Adds a producer on a machine of its own.',
    fields: { name, config: described(PRODUCER_SPEC, "The producer's configs and workload."), rack, realTime },
  },
  addConsumer: {
    target: 'topology',
    summary: 'Adds a consumer on a machine of its own.',
    fields: {
      name,
      config: described(CONSUMER_SPEC, "The consumer's configs and the behaviour of its application."),
      rack,
      realTime,
    },
  },
  addProcessor: {
    target: 'topology',
    summary:
      'Adds an application that reads one topic and writes another. The commands for consumers also apply to it.',
    fields: { name, config: described(PROCESSOR_SPEC, "The processor's topics, configs and behaviour."), rack },
  },
  addShareConsumer: {
    target: 'topology',
    summary:
      'Adds a member of a share group, which needs KRaft mode. `alterConsumer`, `pauseConsumer` and `resumeConsumer` also apply to it.',
    fields: {
      name,
      config: described(SHARE_CONSUMER_SPEC, "The share consumer's configs and the behaviour of its application."),
      rack,
    },
  },
  addApplication: {
    target: 'topology',
    summary: 'Adds a Java application that runs a program of statements. The cluster needs a `database`.',
    fields: { name, config: described(APPLICATION_SPEC, "The application's program, topics and configs."), rack },
  },
  removeClient: {
    target: 'topology',
    summary: 'Closes a simulated client and removes its machine. An unresponsive client is killed.',
    fields: { client },
  },
} as const;
