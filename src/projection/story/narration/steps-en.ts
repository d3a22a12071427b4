import { pluralize } from '../../words-en.ts';
import { brokers } from './situation-en.ts';

/** English strings for the steps of a record and of a failover, and for the events that the narrator words differently. */
export const stepsEn = {
  record: {
    sent: 'The producer sends your record to the partition’s leader.',
    sentDetail: {
      0: 'It travels in a Produce request. With acks=0, the producer expects no response.',
      1: 'It travels in a Produce request. With acks=1, the producer waits only for the leader.',
      all: 'It travels in a Produce request. With acks=all, the producer waits for every in-sync replica.',
    },
    appended: 'The leader has your record. It is not committed yet.',
    appendedDetail: {
      0: 'With acks=0, the producer is not told. A follower’s next Fetch tells the leader which records it has.',
      1: 'With acks=1, the leader acknowledges it at once. A follower’s next Fetch tells the leader which records it has.',
      all: 'With acks=all, the Produce request waits. A follower’s next Fetch tells the leader which records it has.',
    },
    committed: 'Every in-sync replica has your record, so it is committed.',
    committedAlone: 'Your record is committed, because the leader has no in-sync follower to wait for.',
    committedDetail: {
      0: 'Consumers read only committed records. With acks=0, the producer never learns that it arrived.',
      1: 'Consumers read only committed records. With acks=1, the acknowledgment did not wait for the commit.',
      all: 'Consumers read only committed records. With acks=all, the acknowledgment waits for the commit too.',
    },
    stored: (partition: number, offset: number) =>
      `Your record goes to the end of partition ${partition}, at offset ${offset}.`,
    storedDetail: 'A consumer gets committed records in the response to its Fetch.',
    read: (host: string) => `${host} has fetched your record.`,
    readDetail: 'Reading does not remove it from the log, so other groups can read it too.',
  },
  foundLeader: (producer: string, id: number) => `${producer} finds the new leader, broker ${id}.`,
  foundLeaderDetail: {
    waiting: 'It asked a broker for metadata, and now sends its records there.',
    yours: 'It asked a broker for metadata, and sends your unacknowledged record there.',
  },
  truncated: (id: number, count: number) =>
    `Broker ${id} is back, and has truncated ${pluralize(count, 'record')} that the leader does not have.`,
  truncatedDetail: (offset: number) =>
    `Its log diverged from the leader’s at offset ${offset}. From there it fetches the leader’s records.`,
  asksToAdd: (id: number) => `Broker ${id} has caught up, so the leader asks to add it to the ISR.`,
  asksToRemove: (ids: readonly number[]) =>
    `The leader has waited for replica.lag.time.max.ms, and asks to remove ${brokers(ids)} from the ISR.`,
  machine: (host: string, brokerId: number | null, controllerId: number | null) =>
    brokerId !== null ? `Broker ${brokerId}` : controllerId !== null ? `Controller ${controllerId}` : host,
  stopped: (name: string) => `${name} has stopped.`,
  crashed: (name: string) => `${name} stopped with an error.`,
  compacted: (key: string) => `The log cleaner compacted ${key}.`,
  compactedDetail: 'In the closed segments it keeps the latest record of each key. Offsets do not change.',
};
