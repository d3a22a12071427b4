import type { InvariantViolation } from '../../engine/invariants/invariant.ts';
import type { InstantUs } from '../../engine/kernel/units.ts';
import type { AppliedFault } from './applied-fault.ts';
import type { BrokerUse } from './broker-use.ts';
import type { ClientOutcome, EarlyDisconnect } from './client-outcomes.ts';
import type { Finding } from './findings.ts';
import type { SentBatch } from './sent-batch.ts';
import type { FailedOffsetFetch } from './stalled-consumers.ts';

/** What chaos did and observed in one run. */
export interface ChaosResult {
  readonly seed: number;
  /** The number of restarts that were requested. */
  readonly restarts: number;
  /** The command's exit status, or null if a signal interrupted it. */
  readonly status: number | null;
  readonly endUs: InstantUs;
  /** Why the cluster stopped before the command ended, or null. */
  readonly stopReason: string | null;
  readonly faults: readonly AppliedFault[];
  readonly clients: readonly ClientOutcome[];
  readonly earlyDisconnects: readonly EarlyDisconnect[];
  /** The requests that a member of a group did not retry in time. */
  readonly stalls: readonly FailedOffsetFetch[];
  readonly batches: readonly SentBatch[];
  /** The number of records in `batches` if later ones were left out, or null. */
  readonly checkedRecordLimit: number | null;
  /** The number of corrupt batches, which `batches` lacks. */
  readonly unreadableBatchCount: number;
  readonly findings: readonly Finding[];
  readonly violations: readonly InvariantViolation[];
  /** The producers and consumers that worked on after a leader's failure. */
  readonly survivors: readonly BrokerUse[];
  /** The leaders and coordinators in use at which no fault was aimed. */
  readonly untested: readonly (BrokerUse & { readonly hasWeakAcks: boolean })[];
  /** Those of them whose brokers the settings exempt from faults. */
  readonly untestable: readonly BrokerUse[];
  readonly obstacle: string | null;
}
