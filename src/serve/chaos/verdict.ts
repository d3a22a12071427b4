import { required } from '../../engine/kernel/assert.ts';
import { decideVerdict, type Checks, type Verdict } from '../../scenario/verdict.ts';
import { FAILURE_KINDS, type AnomalyKind, type FailureKind } from './anomaly.ts';
import { isKill, movedPartitionCounts } from './applied-fault.ts';
import { isLeaderUse, type BrokerUse } from './broker-use.ts';
import type { ChaosResult } from './chaos-result.ts';
import { recordCountOf } from './findings.ts';
import { isStored, type SentBatch } from './sent-batch.ts';

/** The way in which records were sent, which decides what can be checked about them. */
export type RecordScope = 'acknowledged' | 'withoutAcks' | 'transactional';

export type RecordCheck = 'lost' | 'missing' | 'duplicated' | 'reordered';

export type PassedCheck =
  | { readonly kind: 'command'; readonly faultCount: number }
  | { readonly kind: 'failover'; readonly survivors: readonly BrokerUse[] }
  | { readonly kind: 'partitionMoves'; readonly groupId: string; readonly count: number }
  | { readonly kind: 'restarts'; readonly count: number }
  | {
      readonly kind: 'records';
      readonly scope: RecordScope;
      readonly count: number;
      readonly checks: readonly RecordCheck[];
    };

export type FailedCheck =
  | { readonly kind: 'records'; readonly anomaly: FailureKind; readonly count: number }
  | { readonly kind: 'invariants' }
  | { readonly kind: 'command'; readonly status: number };

export type MissedCheck =
  | { readonly kind: 'noClient' | 'noRecords' | 'endedBeforeFault' | 'endedDuringFault' }
  | { readonly kind: 'noExpendableLeader'; readonly obstacle: string }
  | { readonly kind: 'exemptLeader'; readonly use: BrokerUse; readonly obstacle: string }
  | { readonly kind: 'weakAcksUntested'; readonly clientId: string }
  | { readonly kind: 'noRestart' | 'interrupted' | 'nothingStored' | 'ambiguousRetries' }
  | { readonly kind: 'clusterStopped'; readonly reason: string }
  | { readonly kind: 'recordLimit' | 'unreadableBatches'; readonly count: number };

export type ChaosVerdict = Verdict<PassedCheck, FailedCheck, MissedCheck>;

/** With acks=0 there is no retry that could be overtaken, and an aborted transaction may be redone in any order. */
const RECORD_CHECKS: Readonly<Record<RecordScope, readonly RecordCheck[]>> = {
  acknowledged: ['lost', 'duplicated', 'reordered'],
  withoutAcks: ['missing', 'duplicated'],
  transactional: ['lost', 'duplicated'],
};

/** The anomalies that keep a check from holding. A repeat may be intended, but it is a duplicate in the log. */
const CONTRADICTIONS: Readonly<Record<RecordCheck, readonly AnomalyKind[]>> = {
  lost: ['lost', 'neverStored', 'ambiguous'],
  missing: ['neverStored'],
  duplicated: ['duplicated', 'resent', 'repeated', 'resentKey', 'ambiguous'],
  reordered: ['reordered'],
};

export function checksOf(result: ChaosResult): Checks<PassedCheck, FailedCheck, MissedCheck> {
  return {
    checked: [...survivedFaults(result), ...recordChecks(result)],
    failed: failedChecks(result),
    unchecked: [...missedFailovers(result), ...missedObservations(result)],
  };
}

/** Returns the exit status for a command that succeeded. Without `--check`, only a loss or a violation makes it 1. */
export function exitStatusOf(result: ChaosResult, { check = false }: { readonly check?: boolean }): number {
  if (check) return decideVerdict(checksOf(result)).outcome === 'passed' ? 0 : 1;
  return result.violations.length > 0 || result.findings.some(({ kind }) => kind === 'lost') ? 1 : 0;
}

function survivedFaults({ status, faults, survivors }: ChaosResult): PassedCheck[] {
  if (status !== 0) return [];
  const checks: PassedCheck[] = [{ kind: 'command', faultCount: faults.length }];
  if (survivors.length > 0) checks.push({ kind: 'failover', survivors });
  for (const [groupId, count] of movedPartitionCounts(faults)) checks.push({ kind: 'partitionMoves', groupId, count });
  const killCount = faults.filter(isKill).length;
  if (killCount > 0) checks.push({ kind: 'restarts', count: killCount });
  return checks;
}

function recordChecks({ batches, findings }: ChaosResult): PassedCheck[] {
  const stored = batches.filter(isStored);
  const holds = (check: RecordCheck): boolean => !findings.some(({ kind }) => CONTRADICTIONS[check].includes(kind));
  return (Object.keys(RECORD_CHECKS) as RecordScope[]).flatMap((scope): PassedCheck[] => {
    const inScope = stored.filter((batch) => scopeOf(batch) === scope);
    const count = inScope.reduce((sum, { contents }) => sum + contents.length, 0);
    const checks = RECORD_CHECKS[scope].filter(holds);
    return count > 0 && checks.length > 0 ? [{ kind: 'records', scope, count, checks }] : [];
  });
}

function scopeOf({ transaction, acks }: SentBatch): RecordScope {
  if (transaction !== null) return 'transactional';
  return acks === 0 ? 'withoutAcks' : 'acknowledged';
}

function failedChecks({ findings, violations, status }: ChaosResult): FailedCheck[] {
  const failed: FailedCheck[] = [];
  for (const anomaly of FAILURE_KINDS) {
    const count = recordCountOf(findings.filter(({ kind }) => kind === anomaly));
    if (count > 0) failed.push({ kind: 'records', anomaly, count });
  }
  if (violations.length > 0) failed.push({ kind: 'invariants' });
  if (status !== null && status !== 0) failed.push({ kind: 'command', status });
  return failed;
}

/**
 * Returns why the faults did not test the leaders in use. One client that gets through a leader's failure is enough,
 * because tests often have others that only write their input or read their output.
 */
function missedFailovers(result: ChaosResult): MissedCheck[] {
  const { survivors, untested, untestable, obstacle } = result;
  const exempt = untestable.find(isLeaderUse);
  if (exempt !== undefined)
    return [{ kind: 'exemptLeader', use: exempt, obstacle: required(obstacle, 'an obstacle for an exempt broker') }];
  if (survivors.length === 0) return [whyNoFailover(result)];
  // Such a producer is known to be at risk, and only the failure of its own leader would show the loss.
  return untested.filter((use) => use.hasWeakAcks).map(({ name }) => ({ kind: 'weakAcksUntested', clientId: name }));
}

function whyNoFailover({ faults, clients, untested, obstacle }: ChaosResult): MissedCheck {
  if (faults.some((fault) => fault.type === 'server' && isLeaderUse(fault.use))) return { kind: 'endedDuringFault' };
  if (clients.length === 0) return { kind: 'noClient' };
  if (!untested.some(isLeaderUse)) return { kind: 'noRecords' };
  return obstacle === null ? { kind: 'endedBeforeFault' } : { kind: 'noExpendableLeader', obstacle };
}

function missedObservations(result: ChaosResult): MissedCheck[] {
  const { status, stopReason, findings, restarts, faults, batches, checkedRecordLimit, unreadableBatchCount } = result;
  const missed: MissedCheck[] = [];
  if (status === null) missed.push({ kind: 'interrupted' });
  if (stopReason !== null) missed.push({ kind: 'clusterStopped', reason: stopReason });
  if (restarts > 0 && !faults.some(isKill)) missed.push({ kind: 'noRestart' });
  if (batches.length > 0 && !batches.some(isStored)) missed.push({ kind: 'nothingStored' });
  if (checkedRecordLimit !== null) missed.push({ kind: 'recordLimit', count: checkedRecordLimit });
  if (unreadableBatchCount > 0) missed.push({ kind: 'unreadableBatches', count: unreadableBatchCount });
  if (findings.some(({ kind }) => kind === 'ambiguous')) missed.push({ kind: 'ambiguousRetries' });
  return missed;
}
