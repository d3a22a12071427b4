/** The seeds that once failed, with the reason. They stay in the suite as regression tests. */
export const REGRESSION_SEEDS: { readonly [seed: number]: string } = {
  6: 'a broker was still stopping when the faults were healed, and was never restarted',
  33: 'a leader lost its log tail and continued in the same epoch, so a follower with a longer log failed permanently',
  50: 'a leader lost its log tail and continued in the same epoch, so replicas silently diverged below the high watermark',
  77: 'a leader lost its log tail and continued in the same epoch, and min.insync.replicas could no longer be met',
  64: 'a new leader had a transaction marker above its high watermark, and a coordinator without metadata completed a commit without markers',
  139: 'a producer whose batches expired during a commit sent the commit before its abort',
  85: 'a leader lost its log tail and continued in the same epoch after ZooKeeper had lost its quorum',
  490: 'partitions were added while the static group leader was down, and the new partition was never consumed',
  234: 'a commit that was retried while the position awaited validation was treated as empty',
  215: 'a leader retried AlterPartition for a deleted topic in an endless loop',
  40: 'a producer was still closing when the faults were healed, and was never restarted',
  232: 'a partition whose followers had failed permanently accepted no marker, which blocked the transactional producer',
  241: 'the check counted aborted records, which one cleaner had already removed, as the latest for their keys',
  265: 'a producer learned that it was fenced only after the faults were healed, and was never restarted',
};

export const KRAFT_REGRESSION_SEEDS: { readonly [seed: number]: string } = {
  8: 'the checker forgot a power cut when the broker registered, before it had recovered its logs',
  14: 'a restarted controller emptied a metadata log that continued its latest snapshot',
  15: 'a heartbeat that failed after its coordinator had been replaced stayed in flight forever',
  22: 'a change of min.insync.replicas cleared the ELR of an offline partition, and nobody elected a leader',
  97: 'the checker kept the ELR of a deleted topic',
  176: 'a power cut during a shutdown left the clean shutdown file beside logs that were not flushed yet',
  288: 'the healing ended while a controlled shutdown was still waiting for the quorum',
};

/** These seeds were found before producer faults existed, and would be different runs with them. */
export const SEEDS_WITHOUT_PRODUCER_FAULTS: ReadonlySet<number> = new Set([6, 33, 50, 64, 77, 85, 139, 215, 234, 490]);
