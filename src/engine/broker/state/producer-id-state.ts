import type { ControllerChannel } from '../controller-client/controller-channel.ts';
import type { EpochMs } from '../../kernel/units.ts';

/** RPCProducerIdManager: ids from a block that the controller gave to this broker; the next block is asked for at nine tenths. */
export interface ProducerIdManager {
  readonly channel: ControllerChannel;
  readonly current: ProducerIdBlock | null;
  readonly next: ProducerIdBlock | null;
  /** After a refusal no new try before this. */
  readonly retryAtMs: EpochMs;
}

export interface ProducerIdBlock {
  readonly firstId: number;
  readonly size: number;
  /** Ids handed out so far. */
  readonly claimed: number;
}
