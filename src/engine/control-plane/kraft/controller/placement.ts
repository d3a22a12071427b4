import { type MetadataImage, registrationOf, registeredBrokers, resourceConfigs } from '../image/metadata-image.ts';
import type { BrokerId } from '../../../kernel/units.ts';
import { type ApiError, apiError, type ControllerOperation } from './controller-state.ts';
import { assignFields } from '../../../kernel/mutable.ts';
import { BROKER_RESOURCE } from '../../../broker/configs/alter-configs.ts';
import { cordonedPaths } from '../../../broker/contract/log-dirs.ts';
import { partitionLimitError } from '../../../protocol/replica-placement.ts';

/** Returns the error in a replica list that a user gave, or null (validateManualPartitionAssignment). */
export function manualAssignmentError(
  image: MetadataImage,
  replicas: readonly BrokerId[],
  replicationFactor: number | null,
): ApiError | null {
  const invalid = (what: string): ApiError =>
    apiError('INVALID_REPLICA_ASSIGNMENT', `The manual partition assignment includes ${what}.`);
  if (replicas.length === 0) return invalid('an empty replica list');
  const sorted = replicas.slice().sort((a, b) => a - b);
  for (const [i, brokerId] of sorted.entries()) {
    if (registrationOf(image, brokerId) === undefined)
      return invalid(`broker ${brokerId}, but no such broker is registered`);
    if (brokerId === sorted[i - 1]) return invalid(`the broker ${brokerId} more than once`);
  }
  return replicationFactor === null || replicas.length === replicationFactor
    ? null
    : invalid(
        `a partition with ${replicas.length} replica(s), but this is not consistent with previous partitions, which have ${replicationFactor} replica(s)`,
      );
}

/** The brokers of one rack. Each partition starts one broker further into each list. */
interface Rack {
  unfenced: readonly BrokerId[];
  fenced: readonly BrokerId[];
}

/**
 * Places replicas on as many racks as possible, and spreads the leaders over the racks and over their brokers. A fenced
 * broker is used only after the unfenced ones of its rack, and never first (StripedReplicaPlacer).
 */
export function placeStriped(
  operation: ControllerOperation,
  spec: { readonly partitionCount: number; readonly replicationFactor: number },
): readonly (readonly BrokerId[])[] | ApiError {
  const { partitionCount, replicationFactor } = spec;
  const excess = partitionLimitError(partitionCount);
  if (excess !== null) return apiError(excess.error, excess.message);
  const brokers = registeredBrokers(operation.image).filter(
    (broker) => (broker.fenced || !broker.inControlledShutdown) && !isFullyCordoned(operation, broker),
  );
  const unfencedCount = brokers.filter(({ fenced }) => !fenced).length;
  const unable = (reason: string): ApiError =>
    apiError('INVALID_REPLICATION_FACTOR', `Unable to replicate the partition ${replicationFactor} time(s): ${reason}`);
  if (unfencedCount === 0)
    return unable('All brokers are currently fenced, or have all their log directories cordoned.');
  if (replicationFactor > brokers.length)
    return unable(
      `The target replication factor of ${replicationFactor} cannot be reached because only ${brokers.length} broker(s) are registered or some brokers have all their log directories cordoned.`,
    );
  const below = (bound: number): number => operation.scope.context.draw('placement') % Math.max(1, bound);
  const idsIn = (rack: string | null, isFenced: boolean): readonly BrokerId[] => {
    const ids = brokers
      .filter((broker) => broker.rack === rack && broker.fenced === isFenced)
      .map(({ brokerId }) => brokerId);
    return rotated(ids, below(ids.length));
  };
  let racks: readonly Rack[] = [...new Set(brokers.map(({ rack }) => rack))].map((rack) => ({
    unfenced: idsIn(rack, false),
    fenced: idsIn(rack, true),
  }));
  racks = rotated(racks, below(racks.length));
  return Array.from({ length: partitionCount }, (_, partition) => {
    // Shuffling after each round keeps the same brokers from always sharing their partitions.
    if (partition > 0 && partition % unfencedCount === 0)
      racks = shuffled(racks, below).map(({ unfenced, fenced }) => ({
        unfenced: shuffled(unfenced, below),
        fenced: shuffled(fenced, below),
      }));
    const replicas = stripe(racks, replicationFactor);
    racks = rotated(racks, 1);
    return replicas;
  });
}

/**
 * Returns whether all of a broker's log dirs are cordoned. `Simplified:` the controller counts the paths in the broker's
 * config, whereas Kafka's brokers validate them and report them in heartbeats. Manual assignments are not checked.
 */
function isFullyCordoned(
  { image, config }: ControllerOperation,
  broker: { readonly brokerId: BrokerId; readonly logDirs: readonly unknown[] },
): boolean {
  const paths = cordonedPaths({
    ...config.config.texts,
    ...resourceConfigs(image, BROKER_RESOURCE, String(broker.brokerId)),
  });
  return paths.includes('*') || paths.length >= Math.max(1, broker.logDirs.length);
}

/** Takes one broker from each rack in turn, starting with the first rack that has an unfenced broker. */
function stripe(racks: readonly Rack[], replicationFactor: number): readonly BrokerId[] {
  const ordered = rotated(
    racks,
    racks.findIndex(({ unfenced }) => unfenced.length > 0),
  );
  const replicas: BrokerId[] = [];
  for (let depth = 0; replicas.length < replicationFactor; depth++)
    for (const { unfenced, fenced } of ordered) replicas.push(...[...unfenced, ...fenced].slice(depth, depth + 1));
  for (const rack of ordered.slice(0, replicationFactor))
    assignFields(rack, { unfenced: rotated(rack.unfenced, 1), fenced: rotated(rack.fenced, 1) });
  return replicas.slice(0, replicationFactor);
}

function rotated<T>(items: readonly T[], count: number): readonly T[] {
  return [...items.slice(count), ...items.slice(0, count)];
}

function shuffled<T>(items: readonly T[], below: (bound: number) => number): readonly T[] {
  const remaining = items.slice();
  return items.flatMap(() => remaining.splice(below(remaining.length), 1));
}
