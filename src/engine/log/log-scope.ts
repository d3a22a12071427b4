import type { StepContext } from '../kernel/machine-contract.ts';
import type { DiskEffect } from '../kernel/system.ts';

/**
 * The part of a step's scope that log functions need. A broker passes its own scope, so that log and broker effects
 * stay in one order.
 */
export interface LogScope {
  readonly context: Pick<StepContext, 'nowMs' | 'draw' | 'allocate' | 'codecs'>;
  readonly effects: { push(effect: DiskEffect): unknown };
}

/** The owner of all log flushes and their `diskDone` inputs. */
export const LOG_OWNER = 'log';

/** The operation id of a flush whose completion is ignored. */
export const UNAWAITED_OPERATION = 0;
