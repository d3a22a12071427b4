import type { BrokerId } from '../../../engine/kernel/units.ts';
import type { PartitionKey } from '../../view.ts';
import type { PartitionRow, RequestInFlight, SenderView } from '../../producer/sender-view.ts';

/** A row shows this many of its sent batches at most. */
export const MAX_SENT = 8;

/** What is known of a client's batches, either from its state or from its requests. */
export interface BatchSource extends Pick<SenderView, 'inside' | 'identity'> {
  /** The partitions that it sends to, or could. */
  readonly keys: readonly PartitionKey[];
  /** The partition of the followed record, while the client holds that. */
  readonly followedKey: PartitionKey | null;
  /** Oldest first. */
  readonly requests: readonly (RequestInFlight & { readonly brokerId: BrokerId })[];
  readonly rowOf: (key: PartitionKey) => Omit<PartitionRow, 'failure'>;
  /** Whether the next batch that a partition's leader gets is known to have sequence number 0. */
  readonly startsAtZero: (key: PartitionKey) => boolean;
  readonly queuedRecordCountOf: (key: PartitionKey) => number;
}

export const EMPTY_QUEUE = { open: null, closed: [], closedCount: 0, queuedRecordCount: 0, wait: null } as const;
