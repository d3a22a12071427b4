import { compareStrings } from '../kernel/order.ts';
import { assert } from '../kernel/assert.ts';
import type { ErrorName } from './errors.ts';
import { LIMITS } from '../kernel/limits.ts';

export interface PlacementBroker {
  readonly id: number;
  readonly rack?: string;
}

export interface PlacementRequest {
  readonly brokers: readonly PlacementBroker[];
  readonly partitionCount: number;
  readonly replicationFactor: number;
  /** The index of the first broker. It is also the default of `startShift`. */
  readonly startIndex: number;
  readonly startShift?: number;
  readonly startPartitionId: number;
}

export interface PlacementError {
  readonly error: ErrorName;
  readonly message: string | null;
}

/** Returns whether only some brokers have a rack, in which case Kafka rejects the placement. */
export function hasPartialRacks(brokers: readonly PlacementBroker[]): boolean {
  return brokers.some((broker) => broker.rack !== undefined) && brokers.some((broker) => broker.rack === undefined);
}

/**
 * Returns the error that a client gets if replicas cannot be placed, or null. Partial rack information is an
 * AdminOperationException, which clients see as UNKNOWN_SERVER_ERROR without a message.
 */
export function validatePlacement(
  request: Pick<PlacementRequest, 'brokers' | 'partitionCount' | 'replicationFactor'>,
): PlacementError | null {
  const { brokers, partitionCount, replicationFactor } = request;
  if (partitionCount <= 0)
    return { error: 'INVALID_PARTITIONS', message: 'Number of partitions must be larger than 0.' };
  const excess = partitionLimitError(partitionCount);
  if (excess !== null) return excess;
  if (replicationFactor <= 0)
    return { error: 'INVALID_REPLICATION_FACTOR', message: 'Replication factor must be larger than 0.' };
  if (replicationFactor > brokers.length)
    return {
      error: 'INVALID_REPLICATION_FACTOR',
      message: `Replication factor: ${replicationFactor} larger than available brokers: ${brokers.length}.`,
    };
  return hasPartialRacks(brokers) ? { error: 'UNKNOWN_SERVER_ERROR', message: null } : null;
}

/**
 * Assigns replicas as in ZooKeeper mode (AdminUtils.assignReplicasToBrokers), using racks if the brokers have them. The
 * request must have passed `validatePlacement`. Keys are partition ids, and the first replica is the preferred leader.
 */
export function placeReplicas(request: PlacementRequest): ReadonlyMap<number, readonly number[]> {
  const { brokers, replicationFactor } = request;
  assert(
    replicationFactor >= 1 && replicationFactor <= brokers.length,
    'a replication factor from 1 to the number of brokers',
  );
  assert(!hasPartialRacks(brokers), 'a rack for every broker or for none');
  const withRacks = brokers.every((broker) => broker.rack !== undefined);
  const order = withRacks ? interleaveRacks(brokers) : brokers.slice().sort((a, b) => a.id - b.id);
  const rackCount = withRacks ? new Set(brokers.map((broker) => broker.rack)).size : 1;
  const assignment = new Map<number, readonly number[]>();
  let shift = request.startShift ?? request.startIndex;
  for (let i = 0; i < request.partitionCount; i++) {
    const partition = request.startPartitionId + i;
    if (partition > 0 && partition % order.length === 0) shift += 1;
    const first = (partition + request.startIndex) % order.length;
    assignment.set(
      partition,
      withRacks
        ? rackReplicas(order, { first, shift, rackCount, replicationFactor })
        : plainReplicas(order, { first, shift, rackCount, replicationFactor }),
    );
  }
  return assignment;
}

interface PlacementParams {
  readonly first: number;
  readonly shift: number;
  readonly rackCount: number;
  readonly replicationFactor: number;
}

function plainReplicas(order: readonly PlacementBroker[], place: PlacementParams): number[] {
  const replicas = [idAt(order, place.first)];
  for (let j = 0; j < place.replicationFactor - 1; j++)
    replicas.push(idAt(order, replicaIndex(order.length, place, j)));
  return replicas;
}

/** Returns the broker index of follower candidate `j`. Skipped candidates also count towards `j`. */
function replicaIndex(brokerCount: number, place: PlacementParams, j: number): number {
  return (place.first + 1 + ((place.shift * place.rackCount + j) % (brokerCount - 1))) % brokerCount;
}

function rackReplicas(order: readonly PlacementBroker[], place: PlacementParams): number[] {
  const leader = order[place.first] as PlacementBroker;
  const replicas = [leader.id];
  const racks = new Set([leader.rack]);
  let k = 0;
  while (replicas.length < place.replicationFactor) {
    const broker = order[replicaIndex(order.length, place, k)] as PlacementBroker;
    k += 1;
    const rackTaken = racks.has(broker.rack) && racks.size < place.rackCount;
    if (rackTaken || replicas.includes(broker.id)) continue;
    replicas.push(broker.id);
    racks.add(broker.rack);
  }
  return replicas;
}

function idAt(order: readonly PlacementBroker[], index: number): number {
  return (order[index] as PlacementBroker).id;
}

/**
 * Orders brokers by alternating racks, with racks sorted by name and brokers by id
 * (AdminUtils.getRackAlternatedBrokerList).
 */
function interleaveRacks(brokers: readonly PlacementBroker[]): PlacementBroker[] {
  const racks = [...new Set(brokers.map((broker) => broker.rack ?? ''))].sort(compareStrings);
  const queues = racks.map((rack) => brokers.filter((broker) => broker.rack === rack).sort((a, b) => a.id - b.id));
  const order: PlacementBroker[] = [];
  for (let round = 0; order.length < brokers.length; round++) {
    for (const queue of queues) {
      const broker = queue[round];
      if (broker !== undefined) order.push(broker);
    }
  }
  return order;
}

/** Returns the error for too many partitions, also from `num.partitions` and its like. Kafka has no such limit. */
export function partitionLimitError(
  partitionCount: number,
): { readonly error: 'INVALID_PARTITIONS'; readonly message: string } | null {
  if (partitionCount <= LIMITS.partitions) return null;
  return {
    error: 'INVALID_PARTITIONS',
    message: `Number of partitions: ${partitionCount} is more than Highwater's limit of ${LIMITS.partitions} for a topic.`,
  };
}
