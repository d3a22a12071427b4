import { ANY_PARTITION, BROKER_ID, TOPIC } from './command-fields.ts';
import { field } from './fields.ts';

const broker = field.described(BROKER_ID, 'The broker to ask.');

/** The admin commands that ask one broker about its own state. */
export const BROKER_QUERIES = {
  listApiVersions: { target: 'admin', summary: 'Lists the APIs of a broker with their versions.', fields: { broker } },
  listTransactions: {
    target: 'admin',
    summary: 'Lists the transactional ids that a broker coordinates.',
    fields: { broker },
  },
  listGroups: {
    target: 'admin',
    summary: 'Lists the groups that a broker coordinates, with their states, types and protocols.',
    fields: { broker },
  },
  describeLogDirs: {
    target: 'admin',
    summary: "Lists a broker's log directories, with their errors and the sizes of their replicas.",
    fields: { broker },
  },
  listShareGroups: {
    target: 'admin',
    summary: 'Lists the share groups that a broker coordinates, with their states.',
    fields: { broker },
  },
  describeTransaction: {
    target: 'admin',
    summary: 'Describes a transactional id that a broker coordinates.',
    fields: { broker, transactionalId: field.described(field.text(1, 1000), 'The transactional id.') },
  },
  describeProducers: {
    target: 'admin',
    summary: "Lists the producers that a broker's replica of a partition remembers.",
    fields: { broker, topic: TOPIC, partition: ANY_PARTITION },
  },
  fetchRecords: {
    target: 'admin',
    summary:
      'Sends one Fetch to a broker, as a consumer would, and shows the offsets that it returns. A follower answers too (KIP-392).',
    fields: {
      broker,
      topic: TOPIC,
      partition: ANY_PARTITION,
      offset: field.described(field.integer(0), 'The first offset to read.'),
    },
  },
} as const;
