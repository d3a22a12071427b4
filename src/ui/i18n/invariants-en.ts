import type { InvariantId } from '../../engine/invariants/invariant.ts';

/** A one-sentence description of each invariant. The exceptions are listed in `engine/invariants/README.md`. */
export const invariantsEn: Readonly<Record<InvariantId, string>> = {
  'one-leader-an-epoch': 'A partition has at most one leader in each leader epoch.',
  'epochs-never-go-back': 'Epochs, and a leader’s high watermark, never decrease.',
  'isr-within-replicas': 'The ISR contains the leader and only assigned replicas.',
  'committed-prefix': 'Below the high watermark, replicas have the same records.',
  'log-matching': 'Replicas that share a batch also share every earlier batch.',
  'acknowledged-records':
    'Records acknowledged with acks=all are lost only in failures that Kafka is known not to survive.',
  'consumers-below-high-watermark': 'Consumers never read at or above the high watermark.',
  'groups-outlive-coordinators': 'A group’s new coordinator has every committed offset.',
  'one-owner-a-generation': 'In one generation of a group, no partition has two owners.',
  'delivery-as-configured': 'Consumers process and commit as they are configured to.',
  'consumed-in-order': 'A consumer reads in log order and skips nothing.',
  'one-holder-a-record': 'A leader gives a record to one member of a share group at a time.',
  'acknowledged-not-redelivered': 'A share group does not get a record again once its acknowledgment was confirmed.',
  'share-start-skips-nothing': 'A share group’s start offset passes only acknowledged or archived records.',
  'zookeeper-agreement': 'ZooKeeper servers agree on every committed transaction.',
  'znodes-keep-their-rules': 'Ephemeral znodes end with their sessions; versions count changes.',
  'one-quorum-leader-an-epoch': 'Each epoch of the controller quorum has at most one leader.',
  'metadata-log-matching': 'Metadata logs that share a record agree on everything before it.',
  'committed-metadata-survives': 'Every later quorum leader has each committed metadata record.',
  'equal-metadata-images': 'All nodes have the same metadata at the same offset.',
  'elr-has-committed-records': 'An eligible leader replica has every committed record, unless its disk lost data.',
  'sequences-without-gaps': 'An idempotent producer’s sequence numbers have no gaps or duplicates.',
  'produced-in-order': 'An idempotent producer’s records keep their order.',
  'written-once': 'An idempotent producer’s record is in the log once.',
  'isr-has-committed-records': 'A replica joins the ISR, and stays in it, only with every committed record.',
  'unclean-only-if-allowed': 'An unclean leader election happens only where it is enabled or requested.',
  'acks-need-min-isr': 'acks=all is never acknowledged while the ISR is smaller than min.insync.replicas.',
  'stale-controllers-rejected': 'A broker rejects a controller epoch lower than one it has seen.',
  'read-committed': 'Transactions are atomic; read_committed consumers never see open or aborted ones.',
};

/** Explains why records can be lost while every invariant holds. */
export const allowedLossEn =
  'Records were lost, but no check failed, because Kafka does not guarantee them in this case. Kafka can lose records with acks=1, after an unclean leader election, when the power fails before they reach the disk, or when a corrupt replica becomes the leader.';

/** Explains a loss caused by legacy truncation behaviour. */
export const oldBugLossEn =
  'Records were lost that Kafka had guaranteed. This run simulates an older Kafka, whose replicas could truncate committed records. KIP-101, KIP-279 and KIP-320 fixed that bug. No check failed, because the checks expect the loss in that version.';
