/** English strings for what becomes of the user's record. */
export const recordEn = {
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
};
