/** The seeds that once failed, with the reason. They stay in the suite as regression tests. */
export const REGRESSION_SEEDS: { readonly [seed: number]: string } = {
  6: 'a broker was still stopping when everything healed, and nobody started it afterwards',
  33: 'a leader lost its tail and went on in the same epoch; a longer follower failed for good',
  50: 'the same, but the followers fitted on: replicas differ in silence below the high watermark',
  77: 'the same with min.insync.replicas out of reach afterwards',
  64: 'a leader started with the marker of a transaction above its high watermark; Kafka then gives the records below it. Also, a coordinator that had just started knew no topic, and completed a commit without its markers',
  139: 'a producer whose batches expired in a commit aborted, and the commit went out before the abort',
  85: 'the same after ZooKeeper had no majority',
  490: 'a topic grew while the static leader of its group was away, and nobody read the new partition',
  234: 'a commit was tried again after a new leader had made the position doubtful, and was taken for one of nothing',
  215: 'a leader asked for the ISR of a deleted topic, did not find the answer, and asked again at once, for ever',
  40: 'a producer was still closing when everything healed, and nobody started it afterwards',
  232: 'a partition whose followers had failed for good took no marker, and the transactional producer could not begin again',
  241: 'one cleaner had removed the records of an aborted transaction, which were taken for the newest of their keys',
  265: 'a producer heard that it was fenced only after everything had healed, and nobody started it anew',
};

/** These seeds were found before producer faults existed, and would be different runs with them. */
export const SEEDS_WITHOUT_PRODUCER_FAULTS: ReadonlySet<number> = new Set([6, 33, 50, 64, 77, 85, 139, 215, 234, 490]);
