import { validateFeatures, type FeatureSwitches } from '../../engine/protocol/features.ts';
import { refine, flag, object, oneOf, optional, type Parser } from './schema.ts';

/** Parses `cluster.features`, which selects the behaviour of older Kafka versions. */
export const featuresParser: Parser<FeatureSwitches> = refine(
  object({
    truncation: optional(oneOf('highWatermark', 'epochEnd', 'commonEpoch', 'fetch')),
    fencesLeaderEpochs: optional(flag),
    isrWriter: optional(oneOf('controller', 'leader')),
    fencesBrokerEpochs: optional(flag),
    uncleanByDefault: optional(flag),
    holdsBelowMinIsr: optional(flag),
    consumerGroupProtocol: optional(flag),
    eligibleLeaderReplicas: optional(flag),
  }),
  (switches) => {
    const error = validateFeatures(switches);
    return error === null ? null : { path: error.name, reason: error.reason };
  },
);
