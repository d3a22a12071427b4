/**
 * The cases in which a check may fail because a fault has destroyed data. A run that stays within what Kafka promises to
 * survive needs none of them.
 */
const LOST_DATA = [
  // A permitted unclean election has discarded records, or deposed a leader that still acknowledges them.
  'unclean-election',
  // A replica lacks records after a power cut, a corrupt page or a replaced disk.
  'lost-on-disk',
  // A power cut has shortened a segment and kept a later one, so the offsets below the gap's end are not compared.
  'segment-gap',
  // A leader has continued its epoch with a shorter log, which its followers cannot detect.
  'rewritten-epoch',
  // A leader has lacked committed records, so offsets, groups, producers or transactions may have gone back.
  'lost-commits',
  // The run truncates by the rules before KIP-101, KIP-279 or KIP-320.
  'legacy-truncation',
  // Raft and ZooKeeper assume that flushed data stays, but a voter's files were corrupted or replaced.
  'lost-metadata',
  // An injected error told a producer that a batch was not written, although an earlier attempt was. As in Kafka, it then
  // reuses the sequence numbers, or sends the later batches again in a new epoch (TransactionManager.handleFailedBatch).
  'injected-error',
] as const;

/** The cases in which Kafka itself departs from a check, or the trace cannot decide it, although no data was lost. */
const OTHERS = [
  // Compaction, retention or DeleteRecords has changed the offsets.
  'cleaned-offsets',
  // A client's event may belong to an earlier topic of the same name.
  'recreated-topic',
  // In ZooKeeper mode, a leader stops waiting for a replica that a reassignment removes before it leaves the ISR, or
  // proposes one that a cancellation has just deleted.
  'removed-replica',
  // A broker was deposed while it loaded a group.
  'deposed-coordinator',
  // A newly started ZooKeeper-mode coordinator may have skipped a marker for a partition that its metadata lacked.
  'skipped-marker',
  // A transaction coordinator loaded records above the high watermark, as Kafka's does, and its successor lacks them.
  'uncommitted-state',
  // A broker no longer remembered a retried batch, so the producer sent it again in a new epoch.
  'forgotten-retry',
  // A batch that the producer reported as failed was committed.
  'failed-but-written',
  // A commit completed after its member had lost the partition or moved back in it.
  'late-commit',
  // A broker keeps the log of a deleted topic, and rejects its successor with INCONSISTENT_TOPIC_ID.
  'stale-topic-id',
  // The log started inside a batch and within a follower's diverged records, so that follower cannot append the batch.
  'hidden-divergence',
  // Two silent brokers kept a client from requesting metadata from a third (NetworkClient.leastLoadedNode).
  'starved-metadata',
  // The cluster recovered only with an operator's restart, election or repeated reassignment, which Kafka needs too.
  'operator-needed',
] as const;

export const EXEMPTIONS = [...LOST_DATA, ...OTHERS] as const;

export type Exemption = (typeof EXEMPTIONS)[number];

export function isForLostData(exemption: Exemption): boolean {
  return LOST_DATA.some((one) => one === exemption);
}

/**
 * Counts the first exemption whose condition holds, and returns whether there was one. Call it only when a check would
 * otherwise fail, or is about to forget what it expects.
 */
export function exempt(
  { exemptions }: { readonly exemptions: Map<Exemption, number> },
  conditions: Readonly<Partial<Record<Exemption, boolean>>>,
): boolean {
  const name = (Object.keys(conditions) as Exemption[]).find((one) => conditions[one] === true);
  if (name !== undefined) exemptions.set(name, (exemptions.get(name) ?? 0) + 1);
  return name !== undefined;
}
