import type { Release } from '../kernel/release.ts';

/**
 * Per-run switches for behaviour that differs between Kafka versions or cluster modes (MetadataVersion,
 * inter.broker.protocol.version). They are resolved when the run is created. Code checks a switch, never a version.
 */
export interface Features {
  /** Selects the tables of API versions and config definitions. Behaviour is selected by the other fields. */
  readonly release: Release;
  readonly truncation: TruncationRule;
  /** Requests carry the sender's leader epoch and are rejected on a mismatch (KIP-320, 2.1). */
  readonly fencesLeaderEpochs: boolean;
  /** Which component writes a leader's ISR change to ZooKeeper. Since KIP-497 (2.7) it is the controller. */
  readonly isrWriter: 'controller' | 'leader';
  /** Broker registrations have epochs, and requests for an older epoch are rejected (KIP-380, 2.2). */
  readonly fencesBrokerEpochs: boolean;
  /** The default of `unclean.leader.election.enable`: true before 0.11. */
  readonly uncleanByDefault: boolean;
  /**
   * The high watermark does not advance while the ISR is smaller than `min.insync.replicas`, capped at the replica
   * count (3.7).
   */
  readonly holdsBelowMinIsr: boolean;
  /**
   * Groups may use the consumer protocol (KIP-848, `group.protocol=consumer`). Kafka 3.9 supports it only in KRaft
   * mode.
   */
  readonly consumerGroupProtocol: boolean;
  /** The controller tracks replicas that left the ISR but have every committed record, and may elect them (KIP-966). */
  readonly eligibleLeaderReplicas: boolean;
  /**
   * Kafka's `transaction.version`. With version 2 (KIP-890), every transaction ends with a new producer epoch, and
   * brokers add partitions to a transaction when they receive its records.
   */
  readonly transactionVersion: 0 | 2;
  /** The order of the ISR that a leader proposes, which is that of the set type in the release's code. */
  readonly isrOrder: 'scalaSet' | 'ascending';
  /** A consumer does not fetch from a broker while it still has buffered records from it (KAFKA-17182). */
  readonly skipsBufferedNodes: boolean;
  /** A producer calls a `partitioner.class` again when a record needs a new batch (KAFKA-9965, up to 3.9). */
  readonly repartitionsOnNewBatch: boolean;
  /** A producer halves a batch that is still too large after a split, instead of sending it again (KAFKA-8350). */
  readonly halvesSplitBatches: boolean;
  /**
   * A producer classifies the errors of transactions as in KIP-1050. An expired transactional id is fatal, and a
   * retriable error that ends a transaction becomes a TransactionAbortableException.
   */
  readonly classifiesTransactionErrors: boolean;
  /** Clients follow `metadata.recovery.strategy` when they can reach no broker that they know (KIP-899, KIP-1102). */
  readonly rebootstraps: boolean;
}

/**
 * How a follower finds where its log diverges from a new leader's.
 * - `highWatermark`: it truncates to its own high watermark (up to 0.10.2).
 * - `epochEnd`: it requests the leader's end offset for its latest epoch (KIP-101, 0.11).
 * - `commonEpoch`: it repeats that request until it reaches an epoch that both have (KIP-279, 2.0).
 * - `fetch`: the leader reports the divergence in the fetch response (2.7).
 */
export type TruncationRule = 'highWatermark' | 'epochEnd' | 'commonEpoch' | 'fetch';

/** A scenario's overrides. Omitted switches have the default of the cluster's release. */
export type FeatureSwitches = Partial<
  Omit<
    Features,
    | 'release'
    | 'isrOrder'
    | 'skipsBufferedNodes'
    | 'transactionVersion'
    | 'rebootstraps'
    | 'repartitionsOnNewBatch'
    | 'halvesSplitBatches'
    | 'classifiesTransactionErrors'
  >
>;

/** The defaults of Kafka 3.9 in ZooKeeper mode. */
export const FEATURES: Features = {
  release: '3.9',
  truncation: 'fetch',
  fencesLeaderEpochs: true,
  isrWriter: 'controller',
  fencesBrokerEpochs: true,
  uncleanByDefault: false,
  holdsBelowMinIsr: true,
  consumerGroupProtocol: false,
  eligibleLeaderReplicas: false,
  transactionVersion: 0,
  isrOrder: 'scalaSet',
  skipsBufferedNodes: false,
  repartitionsOnNewBatch: true,
  halvesSplitBatches: false,
  classifiesTransactionErrors: false,
  rebootstraps: false,
};

/** The defaults of Kafka 4.4, which has only KRaft mode. */
export const KRAFT_FEATURES: Features = {
  ...FEATURES,
  release: '4.4',
  consumerGroupProtocol: true,
  eligibleLeaderReplicas: true,
  transactionVersion: 2,
  isrOrder: 'ascending',
  skipsBufferedNodes: true,
  repartitionsOnNewBatch: false,
  halvesSplitBatches: true,
  classifiesTransactionErrors: true,
  rebootstraps: true,
};

const DEFAULTS: Readonly<Record<Release, Features>> = { '3.9': FEATURES, '4.4': KRAFT_FEATURES };

/**
 * Fills in the defaults. Without leader epoch fencing, truncation defaults to `commonEpoch`, because `fetch` needs
 * epochs in the request.
 */
export function resolveFeatures(switches: FeatureSwitches, mode: 'zookeeper' | 'kraft' = 'zookeeper'): Features {
  const asks = switches.fencesLeaderEpochs === false && switches.truncation === undefined;
  return {
    ...(mode === 'kraft' ? KRAFT_FEATURES : FEATURES),
    ...switches,
    ...(asks ? { truncation: 'commonEpoch' } : {}),
  };
}

/** Returns the error for an incompatible combination of switches, or null. */
export function validateFeatures(
  switches: FeatureSwitches,
): { readonly name: keyof Features; readonly reason: string } | null {
  const contradicts = switches.fencesLeaderEpochs === false && switches.truncation === 'fetch';
  return contradicts
    ? { name: 'truncation', reason: 'fetch needs fencesLeaderEpochs: an answer compares the epochs that a fetch names' }
    : null;
}

/** Returns the switches that differ from the release's defaults, in the order of `Features`. */
export function legacySwitches(features: Features): FeatureSwitches {
  return Object.fromEntries(
    Object.entries(features).filter(([name, value]) => value !== DEFAULTS[features.release][name as keyof Features]),
  );
}

/** Returns the error for a switch that a mode does not have, or null. */
export function validateModeFeatures(
  switches: FeatureSwitches,
  mode: 'zookeeper' | 'kraft',
): { readonly name: string; readonly reason: string } | null {
  if (mode === 'zookeeper')
    return switches.eligibleLeaderReplicas === true
      ? { name: 'eligibleLeaderReplicas', reason: 'needs "mode": "kraft"' }
      : null;
  const name = Object.keys(legacySwitches(resolveFeatures(switches, mode))).find(
    (one) => one !== 'eligibleLeaderReplicas' && one !== 'consumerGroupProtocol',
  );
  return name === undefined
    ? null
    : { name, reason: 'selects behaviour from before KRaft, and needs "mode": "zookeeper"' };
}
