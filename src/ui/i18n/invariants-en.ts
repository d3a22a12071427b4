import type { InvariantId } from '../../engine/invariants/invariant.ts';

/** A one-sentence description of each invariant. The exceptions are listed in `engine/invariants/README.md`. */
export const invariantsEn: Readonly<Record<InvariantId, string>> = {
  'one-leader-an-epoch': 'A partition has at most one leader in each leader epoch.',
  'epochs-never-go-back': 'Epochs, and one leader’s high watermark, never go back.',
  'isr-within-replicas': 'An ISR has the leader in it, and only replicas.',
  'committed-prefix': 'Below the high watermark, replicas have the same records.',
  'log-matching': 'Replicas that share a batch share all that came before it.',
  'acknowledged-records': 'What acks=all acknowledged is lost only by a fault that Kafka is known not to survive.',
  'consumers-below-high-watermark': 'Consumers get nothing at or above the high watermark.',
  'groups-outlive-coordinators': 'A group’s new coordinator has every committed offset.',
  'one-owner-a-generation': 'In one generation of a group, no partition has two owners.',
  'delivery-as-configured': 'Consumers process and commit as they are configured to.',
  'consumed-in-order': 'A consumer reads in the order of the log and leaves nothing out.',
  'zookeeper-agreement': 'ZooKeeper’s servers agree on all that is committed.',
  'znodes-keep-their-rules': 'Ephemeral znodes end with their sessions; versions count changes.',
  'sequences-without-gaps': 'An idempotent producer’s sequence numbers have no gap and no repeat.',
  'produced-in-order': 'An idempotent producer’s records keep their order.',
  'read-committed': 'A transaction is all or nothing; read_committed shows none that is open or aborted.',
};

/** Explains why records can be lost while every invariant holds. */
export const allowedLossEn =
  'Records are lost, yet no check fails: Kafka did not promise to keep them. It may lose records with acks=1, after an unclean election, when a power cut comes before they reach the disk, or when the disk corrupts the copy that then leads. A reload of this page cuts the power of every machine.';

/** Explains a loss caused by legacy truncation behaviour. */
export const oldBugLossEn =
  'Records are lost that Kafka had promised to keep. This run plays an older Kafka, whose replicas could cut committed records from their logs: a bug, mended by KIP-101, KIP-279 and KIP-320. No check fails, because the checks expect it under those rules.';
