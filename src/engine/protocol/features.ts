/**
 * Per-run switches for behaviour that differs between Kafka versions or cluster modes (MetadataVersion,
 * inter.broker.protocol.version). They are resolved when the run is created. Code checks a switch, never a version.
 */
export interface Features {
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
}

/**
 * How a follower finds where its log diverges from a new leader's.
 * - `highWatermark`: it truncates to its own high watermark (up to 0.10.2).
 * - `epochEnd`: it requests the leader's end offset for its latest epoch (KIP-101, 0.11).
 * - `commonEpoch`: it repeats that request until it reaches an epoch that both have (KIP-279, 2.0).
 * - `fetch`: the leader reports the divergence in the fetch response (2.7).
 */
export type TruncationRule = 'highWatermark' | 'epochEnd' | 'commonEpoch' | 'fetch';

/** A scenario's overrides. Omitted switches behave as in Kafka 3.9. */
export type FeatureSwitches = Partial<Features>;

export const FEATURES: Features = {
  truncation: 'fetch',
  fencesLeaderEpochs: true,
  isrWriter: 'controller',
  fencesBrokerEpochs: true,
  uncleanByDefault: false,
  holdsBelowMinIsr: true,
  consumerGroupProtocol: false,
};

/**
 * Fills in the defaults. Without leader epoch fencing, truncation defaults to `commonEpoch`, because `fetch` needs
 * epochs in the request.
 */
export function resolveFeatures(switches: FeatureSwitches): Features {
  const asks = switches.fencesLeaderEpochs === false && switches.truncation === undefined;
  return { ...FEATURES, ...switches, ...(asks ? { truncation: 'commonEpoch' } : {}) };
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

/** Returns the switches that differ from Kafka 3.9, in the order of `Features`. */
export function legacySwitches(features: Features): FeatureSwitches {
  return Object.fromEntries(
    Object.entries(features).filter(([name, value]) => value !== FEATURES[name as keyof Features]),
  );
}
