import type { ControllerChannel } from '../controller-client/controller-channel.ts';
import type { EpochMs } from '../../kernel/units.ts';

/**
 * Issues producer ids from a block allocated by the controller, and requests the next block at 90%
 * (RPCProducerIdManager).
 */
export interface ProducerIdManager {
  readonly channel: ControllerChannel;
  readonly current: ProducerIdBlock | null;
  readonly next: ProducerIdBlock | null;
  /** The earliest time to retry after an error. */
  readonly retryAtMs: EpochMs;
}

export interface ProducerIdBlock {
  readonly firstId: number;
  readonly size: number;
  /** The number of ids issued so far. */
  readonly claimed: number;
}
