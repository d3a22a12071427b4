import type { Features } from '../protocol/features.ts';
import type { Ghosts } from './invariant.ts';
import { wasCut } from './lost-tails.ts';
import type { ShadowBatch } from './shadow-logs.ts';

/**
 * Rules under which Kafka itself lost committed records and let logs differ: cuts to the high watermark (KIP-101), epochs compared only once (KIP-279),
 * or with a leader that nobody finds out to be none (KIP-320). What they explain is a loss, and no breach.
 */
export function goesByOlderRules({ truncation, fencesLeaderEpochs }: Features): boolean {
  return !fencesLeaderEpochs || truncation === 'highWatermark' || truncation === 'epochEnd';
}

/** Whether a broker lacks the batch because it cut its log by such a rule, or because logs had parted by one before. */
export function lostToOlderRule(ghosts: Ghosts, key: string, brokerId: number, batch: ShadowBatch): boolean {
  return (
    goesByOlderRules(ghosts.features) && (ghosts.diverged.has(key) || wasCut(ghosts.lostTails, key, brokerId, batch))
  );
}
