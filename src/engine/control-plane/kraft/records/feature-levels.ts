import type { Features } from '../../../protocol/features.ts';
import { type MetadataRecord, newRecord } from './metadata-record.ts';

export const METADATA_VERSION = 'metadata.version';
export const ELR_VERSION = 'eligible.leader.replicas.version';
export const KRAFT_VERSION = 'kraft.version';

/** The range of levels that Kafka 4.4 supports for each feature (QuorumFeatures). */
export const FEATURE_RANGES: readonly {
  readonly name: string;
  readonly minSupportedVersion: number;
  readonly maxSupportedVersion: number;
}[] = [
  { name: METADATA_VERSION, minSupportedVersion: 7, maxSupportedVersion: 33 },
  { name: ELR_VERSION, minSupportedVersion: 0, maxSupportedVersion: 1 },
  { name: 'group.version', minSupportedVersion: 0, maxSupportedVersion: 1 },
  { name: KRAFT_VERSION, minSupportedVersion: 0, maxSupportedVersion: 1 },
  { name: 'share.version', minSupportedVersion: 0, maxSupportedVersion: 2 },
  { name: 'streams.version', minSupportedVersion: 0, maxSupportedVersion: 1 },
  { name: 'transaction.version', minSupportedVersion: 0, maxSupportedVersion: 2 },
];

/**
 * Returns the feature levels of a new cluster (BootstrapMetadata). Each is the highest, unless the scenario has switched
 * the feature off. `kraft.version` is in a control record instead.
 */
export function bootstrapFeatureRecords(features: Features): readonly MetadataRecord[] {
  const omitted = [
    KRAFT_VERSION,
    ...(features.eligibleLeaderReplicas ? [] : [ELR_VERSION]),
    ...(features.consumerGroupProtocol ? [] : ['group.version']),
  ];
  return FEATURE_RANGES.filter(({ name }) => !omitted.includes(name)).map(({ name, maxSupportedVersion }) =>
    newRecord('FeatureLevelRecord', { name, featureLevel: maxSupportedVersion }),
  );
}
