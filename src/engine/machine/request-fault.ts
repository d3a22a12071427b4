import type { HostName, InstantUs, Offset, PartitionId, Uuid } from '../kernel/units.ts';
import type { ErrorName } from '../protocol/errors.ts';

export const FAULT_ACTIONS = ['dropRequest', 'dropResponse', 'delayRequest', 'delayResponse', 'error'] as const;

interface FaultEffect {
  readonly api: string;
  readonly action: (typeof FAULT_ACTIONS)[number];
  readonly delayMs: number;
}

/** A fault that waits on a client's machine for the next `count` matching messages. */
export interface RequestFault extends FaultEffect {
  readonly error: ErrorName | null;
  readonly topic: { readonly name: string; readonly id: Uuid | undefined } | null;
  readonly count: number;
  readonly connection: number | null;
  readonly correlationId: number | null;
}

export interface RequestFaults {
  /** The faults in the order of their injection. A message triggers only the first one that it matches. */
  readonly pending: readonly RequestFault[];
  /** The sockets that have a delayed response, behind which later packets wait. */
  readonly delays: readonly { readonly socket: number; readonly untilUs: InstantUs }[];
}

/** A batch that a Produce response acknowledges. Depending on its version, it has the topic's name or id. */
export interface AcknowledgedBatch {
  readonly name: string;
  readonly topicId: Uuid;
  readonly partition: PartitionId;
  readonly baseOffset: Offset;
}

export type RequestFaultTrace = FaultEffect & { readonly error: string | null } & (
    | { readonly type: 'FaultInjected'; readonly forTopic: string | null; readonly count: number }
    | { readonly type: 'FaultTriggered'; readonly peer: HostName; readonly acknowledged: readonly AcknowledgedBatch[] }
  );
