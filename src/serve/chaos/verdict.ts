import type { InvariantViolation } from '../../engine/invariants/invariant.ts';
import type { InstantUs } from '../../engine/kernel/units.ts';
import { pluralize } from '../../projection/words-en.ts';
import { type AppliedFault } from './applied-fault.ts';
import type { ClientOutcome } from './client-outcomes.ts';
import type { Finding } from './findings.ts';
import type { SentBatch } from './sent-batches.ts';
import { type BrokerUse, isLeaderUse } from './broker-use.ts';
import { describeUse } from './describe-fault.ts';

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
  readonly batches: readonly SentBatch[];
  /** The number of records in `batches` if later ones were left out, or null. */
  readonly checkedRecordLimit: number | null;
  readonly findings: readonly Finding[];
  readonly violations: readonly InvariantViolation[];
  /** The leaders and coordinators in use at which no fault was aimed. */
  readonly untested: readonly BrokerUse[];
  /** Those of them whose brokers the settings exempt from faults. */
  readonly untestable: readonly BrokerUse[];
  readonly obstacle: string | null;
}

export interface Verdict {
  readonly outcome: 'passed' | 'failed' | 'inconclusive';
  readonly reason: string;
}

const FAILURES = {
  lost: 'acknowledged and then lost',
  neverStored: 'never stored',
  duplicated: 'duplicated',
  reordered: 'reordered',
} as const;

export function isFailure(finding: Finding): boolean {
  return finding.kind in FAILURES;
}

export function recordCountOf(findings: readonly Finding[]): number {
  return findings.flatMap(({ cases }) => cases).reduce((sum, { count }) => sum + count, 0);
}

/** Returns a clause such as `3 records were duplicated` for each kind of failure among some findings. */
export function describeFailures(findings: readonly Finding[]): string[] {
  return Object.entries(FAILURES).flatMap(([kind, text]) => {
    const count = recordCountOf(findings.filter((finding) => finding.kind === kind));
    // A request that a closed connection kept from arriving cannot be counted.
    const bound = kind === 'neverStored' || kind === 'reordered' ? 'at least ' : '';
    return count === 0 ? [] : [`${bound}${pluralize(count, 'record')} ${count === 1 ? 'was' : 'were'} ${text}`];
  });
}

export function verdictOf(result: ChaosResult): Verdict {
  const { status, findings, violations, faults } = result;
  const failures = [
    ...describeFailures(findings),
    ...(violations.length > 0 ? ["the cluster violated one of Kafka's guarantees"] : []),
    ...(status === null || status === 0 ? [] : [`the command exited with status ${status}`]),
  ];
  if (failures.length > 0)
    return {
      outcome: 'failed',
      reason: failures.map((one) => `${one.charAt(0).toUpperCase()}${one.slice(1)}.`).join(' '),
    };
  const doubt = untestedReason(result) ?? uncheckedReason(result);
  if (doubt !== null) return { outcome: 'inconclusive', reason: doubt };
  return {
    outcome: 'passed',
    reason: `The command succeeded through ${pluralize(faults.length, 'fault')}, and no lost, duplicated or reordered record was found.`,
  };
}

/** Returns why the faults missed the leaders in use, or null if they did not. */
function untestedReason({ faults, clients, untested, untestable, obstacle }: ChaosResult): string | null {
  const exempt = untestable.find(isLeaderUse);
  if (exempt !== undefined) return `No fault could hit ${describeUse(exempt)}. ${obstacle}`;
  if (faults.some((fault) => fault.type === 'server' && isLeaderUse(fault.use))) return null;
  if (clients.length === 0)
    return 'Nothing was tested, because no client connected. The command must use KAFKA_BOOTSTRAP_SERVERS.';
  if (!untested.some(isLeaderUse)) return 'No leader was tested, because no client wrote or read a record.';
  if (obstacle !== null) return `No leader was tested. ${obstacle}`;
  return 'No leader was tested, because the clients finished before a fault could hit one. Keep them busy for longer, with all brokers up.';
}

function uncheckedReason({ status, stopReason, findings }: ChaosResult): string | null {
  if (status === null) return 'The command was interrupted.';
  if (stopReason !== null) return `${stopReason} Chaos needs it until after the command has ended.`;
  if (findings.some(({ kind }) => kind === 'ambiguous'))
    return 'Sends failed, and their retries cannot be distinguished from other records with equal contents. Give each record a unique key or value.';
  return null;
}

/** Returns the exit status for a command that succeeded. Without `--check`, only a loss or a violation makes it 1. */
export function exitStatusOf(result: ChaosResult, { check = false }: { readonly check?: boolean }): number {
  if (check) return verdictOf(result).outcome === 'passed' ? 0 : 1;
  return result.violations.length > 0 || result.findings.some(({ kind }) => kind === 'lost') ? 1 : 0;
}
