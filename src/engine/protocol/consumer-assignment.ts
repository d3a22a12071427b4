import { partitionName } from '../kernel/partition-name.ts';
import { consumerProtocolAssignmentCodec } from './generated/consumer-protocol-assignment.ts';
import { decodeOrNull } from './stored-record.ts';

/**
 * Returns the partitions in an assignment, such as `orders-0`. The result is empty if it is not a consumer assignment.
 */
export function assignedPartitions(assignment: Uint8Array): readonly string[] {
  const decoded = assignment.length === 0 ? null : decodeOrNull(consumerProtocolAssignmentCodec, assignment);
  return decoded === null
    ? []
    : decoded.assignedPartitions.flatMap(({ topic, partitions }) =>
        partitions.map((partition) => partitionName(topic, partition)),
      );
}
