import type { ProcessingGuarantee } from '../../engine/world/claim.ts';
import { clusterImage } from '../../engine/world/cluster-image.ts';
import type { World } from '../../engine/world/world-state.ts';
import type { GroupProcessingView } from '../../projection/processing-view.ts';
import { valueAt, type ProcessingViolation } from './processor-output.ts';
import { processorsOf } from '../../projection/world-queries.ts';

/** Finds a record that the page marks as skipped or repeated. A processor may repeat its work, if not its output. */
export function findGroupViolation(
  guarantee: ProcessingGuarantee,
  world: World,
  groups: readonly GroupProcessingView[],
): ProcessingViolation | null {
  const processors = processorsOf(world);
  for (const { groupId: group, partitions } of groups) {
    for (const { key, skipped, repeated } of partitions) {
      const range =
        skipped[0] ??
        (guarantee === 'processed-exactly-once' ? repeated.find(({ client }) => !processors.has(client)) : undefined);
      if (range === undefined) continue;
      const image = clusterImage(world).partitions.find((one) => one.key === key);
      if (image === undefined) continue;
      const place = { topic: image.topic, partition: image.partition, offset: range.from };
      const outcome = skipped.length > 0 ? 'skipped' : 'repeated';
      return { guarantee, outcome, group, ...place, value: valueAt(world, place), output: null };
    }
  }
  return null;
}
