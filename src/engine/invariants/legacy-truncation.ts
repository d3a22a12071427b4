import type { Features } from '../protocol/features.ts';
import type { CheckerState } from './invariant.ts';
import { wasTruncated } from './lost-tails.ts';
import type { ShadowBatch } from './shadow-logs.ts';

/**
 * Returns whether the run uses legacy rules under which Kafka lost committed records: truncating to the high watermark
 * (before KIP-101), comparing epochs only once (before KIP-279) or not fencing leaders (before KIP-320). Their effects
 * count as losses rather than violations.
 */
export function usesLegacyTruncation({ truncation, fencesLeaderEpochs }: Features): boolean {
  return !fencesLeaderEpochs || truncation === 'highWatermark' || truncation === 'epochEnd';
}

/** Returns whether a broker lacks the batch because of legacy truncation or an earlier divergence caused by it. */
export function lostToLegacyTruncation(
  checkerState: CheckerState,
  key: string,
  brokerId: number,
  batch: ShadowBatch,
): boolean {
  return (
    usesLegacyTruncation(checkerState.features) &&
    (checkerState.diverged.has(key) || wasTruncated(checkerState.lostTails, key, brokerId, batch))
  );
}
