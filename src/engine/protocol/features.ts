/**
 * What Kafka did otherwise before 3.9, or does in other clusters than these, as switches of a run (MetadataVersion, inter.broker.protocol.version). They are resolved once, when the run
 * is created; code asks for the behaviour, never for a version.
 */
export interface Features {
  readonly truncation: TruncationRule;
  /** Requests name the leader epoch that their sender knows, and another one is refused (KIP-320, 2.1). */
  readonly fencesLeaderEpochs: boolean;
  /** Who writes an ISR that a leader wants changed: since KIP-497 (2.7) the controller, on request. */
  readonly isrWriter: 'controller' | 'leader';
  /** Registrations are told apart by their epochs, and requests for an earlier one are refused (KIP-380, 2.2). */
  readonly fencesBrokerEpochs: boolean;
  /** The default of `unclean.leader.election.enable`: true before 0.11. */
  readonly uncleanByDefault: boolean;
  /** The high watermark stands while the ISR is smaller than `min.insync.replicas`, which counts as the number of replicas at most (3.7). */
  readonly holdsBelowMinIsr: boolean;
  /** Groups may use the next generation protocol (KIP-848, `group.protocol=consumer`). Brokers of 3.9 have it in KRaft clusters only. */
  readonly consumerGroupProtocol: boolean;
}

/**
 * How a follower finds where its log parts from that of a new leader. `highWatermark`: not at all, it cuts to its own high watermark (up to 0.10.2).
 * `epochEnd`: it asks where its latest epoch ends there (KIP-101, 0.11). `commonEpoch`: and asks again until both know the epoch (KIP-279, 2.0).
 * `fetch`: the leader says so in its answer to a fetch (2.7).
 */
export type TruncationRule = 'highWatermark' | 'epochEnd' | 'commonEpoch' | 'fetch';

/** What a scenario says of them; what it leaves out is as in 3.9. */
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

/** An answer to a fetch can only say where logs part to a follower that names its epochs: without these it has to ask. */
export function resolveFeatures(switches: FeatureSwitches): Features {
  const asks = switches.fencesLeaderEpochs === false && switches.truncation === undefined;
  return { ...FEATURES, ...switches, ...(asks ? { truncation: 'commonEpoch' } : {}) };
}

/** Why these switches cannot be together, or null. */
export function featureProblem(
  switches: FeatureSwitches,
): { readonly name: keyof Features; readonly reason: string } | null {
  const contradicts = switches.fencesLeaderEpochs === false && switches.truncation === 'fetch';
  return contradicts
    ? { name: 'truncation', reason: 'fetch needs fencesLeaderEpochs: an answer compares the epochs that a fetch names' }
    : null;
}

/** The switches that make a run differ from 3.9, in the order of `Features`. */
export function oldBehaviours(features: Features): FeatureSwitches {
  return Object.fromEntries(
    Object.entries(features).filter(([name, value]) => value !== FEATURES[name as keyof Features]),
  );
}
