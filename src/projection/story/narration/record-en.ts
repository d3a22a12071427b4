import { listWithAnd } from '../../words-en.ts';

/** English strings for what becomes of the user's record. A headline is shown for two or three seconds, so it is short. */
export const recordEn = {
  sent: 'The producer sends your record to the leader.',
  sentDetail: {
    0: 'It travels in a Produce request. With acks=0, the producer expects no response.',
    1: 'It travels in a Produce request. With acks=1, the producer waits only for the leader.',
    all: 'It travels in a Produce request. With acks=all, the producer waits for every in-sync replica.',
  },
  appended: 'The leader has your record, not yet committed.',
  appendedDetail: {
    0: 'With acks=0, the producer is not told. A follower’s next Fetch tells the leader which records it has.',
    1: 'With acks=1, the leader acknowledges it at once. A follower’s next Fetch tells the leader which records it has.',
    all: 'With acks=all, the Produce request waits. A follower’s next Fetch tells the leader which records it has.',
  },
  committed: 'Your record is committed.',
  committedAfterRetry: 'Your record is committed, after a retry.',
  committedByIsr: 'Every in-sync replica has it, so consumers may read it.',
  committedAlone: 'The leader has no in-sync follower to wait for.',
  committedDetail: {
    0: 'With acks=0, the producer never learns that it arrived.',
    1: 'With acks=1, the acknowledgment did not wait for the commit.',
    all: 'With acks=all, the acknowledgment waits for the commit too.',
  },
  stored: (partition: number, offset: number) => `Your record goes to partition ${partition}, offset ${offset}.`,
  storedDetail: 'It is appended at the end of the log. A consumer gets committed records in the response to its Fetch.',
  read: (host: string) => `${host} has fetched your record.`,
  readDetail: 'Reading does not remove it from the log, so other groups can read it too.',
  survived: 'Your record survived the change of leader.',
  survivedDetail: {
    committed: (id: number) => `It was already committed, and broker ${id} had it when it took over.`,
    fetched: (id: number) =>
      `It was not committed yet, but broker ${id} had already been sent it in a Fetch response. Otherwise the new leader would lack it.`,
    appended: (id: number) => `Broker ${id} appended it, and still had it when it became the leader again.`,
  },
  duplicated: (count: number) => `Your record is stored ${count === 2 ? 'twice' : `${count} times`}.`,
  duplicatedDetail: (offsets: readonly number[]) =>
    `The producer had no acknowledgment, so it sent the record again. It is at offsets ${listWithAnd(offsets)}.`,
  failed: 'The producer gave up on your record.',
  failedDetail: (error: string) => `The application gets ${error}.`,
  notRetried: 'Only the application can send the record again.',
  storedAnyway: (offset: number) => `The record was stored all the same, at offset ${offset}.`,
  lostUnnoticed: 'Your record was lost, and the producer does not know.',
  neverAppended: 'No leader appended it. With acks=0, the producer expects no response, so it does not send it again.',
  lostAcknowledged: 'Your record was lost after its acknowledgment.',
  tookOverWithout: (id: number, leader: number) =>
    `Broker ${id} appended it, but broker ${leader} took over without it.`,
  restartedWithout: (id: number) => `Broker ${id} appended it, but came back without it.`,
  notSentAgain: {
    0: 'With acks=0, the producer expects no response, so it does not send it again.',
    1: 'With acks=1, the acknowledgment did not wait for a follower, and the producer does not send it again.',
    all: 'The producer has its acknowledgment, so it does not send it again.',
  },
  lostWithProducer: 'Your record was lost with its producer.',
  lostWithProducerDetail: 'The producer stopped before it had an acknowledgment, and its buffer is only in memory.',
  deleted: 'Your record has been deleted from the log.',
};
