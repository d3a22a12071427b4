import { pluralize } from '../../projection/words-en.ts';

/** English strings for the stage of the first lessons. */
export const plainLogEn = {
  log: 'Log',
  inKafka: 'in Kafka',
  onBroker: (brokerId: number) => `on broker ${brokerId}`,
  cluster: 'Cluster',
  sent: 'Sent in this order',
  offset: 'offset',
  end: 'end of the log',
  yours: 'your record',
  older: (count: number) => `${count} older`,
  position: (offset: number) => `Position ${offset}`,
  stoppedAt: (offset: number) => `Resumes at ${offset}`,
  connecting: 'Connecting…',
  newTopic: 'New topic',
  partitionCount: 'Partitions',
  create: 'Create',
  headlines: {
    rejected: (error: string) => `Kafka answered with ${error}.`,
    empty: 'The log is empty.',
    sending: 'Your message is on its way to Kafka.',
    first: 'Your message is the first record in the log.',
    stored: (offset: number) => `Your message is in the log at offset ${offset}.`,
    reading: (name: string) => `${name} is reading the log.`,
    notReading: (name: string, lag: number) => `${name} is not reading. Its lag is ${pluralize(lag, 'record')}.`,
    records: (count: number) => `The log holds ${pluralize(count, 'record')}.`,
    topics: (topics: number, partitions: number) =>
      `Kafka stores ${pluralize(topics, 'topic')} in ${pluralize(partitions, 'partition')}.`,
  },
};
