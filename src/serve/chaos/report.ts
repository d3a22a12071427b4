import { pluralize } from '../../projection/words-en.ts';
import { isKill, type AppliedFault } from './applied-fault.ts';
import type { ClientOutcome } from './client-outcomes.ts';
import { describeFault, describeUse, faultLine, formatSeconds } from './describe-fault.ts';
import type { Finding, FindingCase } from './findings.ts';
import { describeFragileTopics } from './obstacles.ts';
import { describeFailures, isFailure, recordCountOf, verdictOf, type ChaosResult } from './verdict.ts';

const MAX_LISTED = 20;
const MAX_CASES = 5;
/** A client gets these errors while it looks for a new topic or a coordinator, and retries by itself. */
const ROUTINE_ERROR =
  /^Metadata: (LEADER_NOT_AVAILABLE|UNKNOWN_TOPIC_OR_PARTITION)$|: (COORDINATOR_NOT_AVAILABLE|COORDINATOR_LOAD_IN_PROGRESS|NOT_COORDINATOR|CONCURRENT_TRANSACTIONS)$/;
/** More routine errors than this suggest a client that is stuck. */
const MAX_ROUTINE_ERRORS = 50;
const DOUBTS: Partial<Record<Finding['kind'], string>> = {
  ambiguous: 'may be missing or duplicated. Other records have equal contents, so retries cannot be recognized.',
  interrupted: 'had been neither acknowledged nor stored when the command was killed or the check ended.',
  invalid: 'could not be stored, being too large or invalid. Check that the application handles that error.',
};
const SAFE_SETTINGS = 'Set acks=all and enable.idempotence=true';

/** Returns the lines of the report, of which the first is the verdict. */
export function reportOf(result: ChaosResult): string[] {
  const { seed, findings, violations, faults, clients } = result;
  const { outcome, reason } = verdictOf(result);
  const warnings = [...limited(coverageWarnings(result, reason)), ...limited(settingWarnings(result))];
  return [
    `Chaos verdict: ${outcome.toUpperCase()}. ${reason}${outcome === 'passed' && warnings.length > 0 ? ' See the warnings.' : ''}`,
    ...section('Findings', [...findings.filter(isFailure).flatMap(findingLines), ...commandLines(result)]),
    ...section('Violated invariants', limited(violations.map(({ invariant, detail }) => `${invariant}: ${detail}`))),
    ...section('Warnings', warnings),
    ...section('Only the application can check', applicationChecks(result)),
    ...section(`Faults of seed ${seed}`, limited(faults.map(faultLine), 2 * MAX_LISTED)),
    ...section('Clients and their errors, apart from routine ones', limited(clients.flatMap(clientLine))),
  ];
}

function section(title: string, lines: readonly string[]): string[] {
  return lines.length === 0 ? [] : ['', `${title}:`, ...indented(lines)];
}

function indented(lines: readonly string[]): string[] {
  return lines.map((line) => `  ${line}`);
}

function limited(lines: readonly string[], max = MAX_LISTED): string[] {
  return [...lines.slice(0, max), ...(lines.length > max ? [`and ${lines.length - max} more`] : [])];
}

function withTime(fault: AppliedFault): string {
  return `${describeFault(fault)} at ${formatSeconds(fault.fromUs)}`;
}

function findingLines(finding: Finding): string[] {
  const { clientId, acks, cases } = finding;
  return [
    `Producer ${JSON.stringify(clientId)} (acks=${acks === -1 ? 'all' : acks}): ${describeFailures([finding]).join()}.`,
    ...indented([...limited(cases.map(caseLine), MAX_CASES), `Fix: ${fixFor(finding)}`]),
  ];
}

function caseLine({ count, partition, fromOffset, fault, error }: FindingCase): string {
  const place = fromOffset === null ? partition : `${partition} from offset ${fromOffset}`;
  const cause = fault === null ? 'with no chaos fault as the direct cause' : `after ${withTime(fault)}`;
  return `${pluralize(count, 'record')} of ${place}, ${cause}${error === null ? '' : ` (${error})`}`;
}

function fixFor({ kind, acks, isIdempotent, cases }: Finding): string {
  if (acks === 0) return `${SAFE_SETTINGS}. With acks=0, a producer never learns that a write failed.`;
  if (kind === 'lost')
    return acks === 1
      ? `${SAFE_SETTINGS}. With acks=1, a leader acknowledges records that no follower has.`
      : 'Use 3 replicas with min.insync.replicas=2 and unclean.leader.election.enable=false.';
  if (kind === 'neverStored') {
    if (cases.some(({ error }) => error === 'KAFKA_STORAGE_ERROR'))
      return 'Handle the result of every send. If the memory budget was reached, raise --memory.';
    return cases.some(({ fault }) => fault !== null)
      ? 'Keep retries on, with a delivery timeout that outlasts a failover. Handle the result of every send, and flush before exiting.'
      : 'Remove the cause of the error, and handle the result of every send.';
  }
  if (isIdempotent)
    return 'Let the client library retry, with a longer delivery timeout. A record that is sent with a new sequence number counts as a new one.';
  return kind === 'duplicated'
    ? `${SAFE_SETTINGS}, so that the broker recognizes a retry.`
    : `${SAFE_SETTINGS}, so that no batch can overtake a retry.`;
}

/** Says which faults may have made the command fail. Its own output has the cause. */
function commandLines({ status, endUs, faults, clients }: ChaosResult): string[] {
  if (status === null || status === 0) return [];
  const exit = `The command exited with status ${status} at ${formatSeconds(endUs)}`;
  if (faults.length === 0) return [`${exit}, before any fault. Try it without --chaos.`];
  const suspects = new Set([
    faults.findLast((fault) => fault.type === 'server'),
    faults.at(-1),
    ...faults.filter(isKill),
  ]);
  const kills = clients.some(({ hasFetched }) => hasFetched) ? faults.filter(isKill) : [];
  return [
    `${exit}. Its own output should say why. The likeliest faults:`,
    ...indented([
      ...limited(faults.filter((fault) => suspects.has(fault)).map(withTime), MAX_CASES),
      ...(kills.length > 0
        ? [
            'Fix, if records were skipped: commit offsets only after processing.',
            'Fix, if records were processed twice: make processing idempotent, or use transactions.',
          ]
        : []),
      'Fix, if an error ended it: retry a send or a commit that fails during a failover or a rebalance.',
    ]),
  ];
}

/** Warns about what was not tested, and about faults that went beyond what the settings tolerate. */
function coverageWarnings(result: ChaosResult, verdict: string): string[] {
  const { faults, obstacle, untested, restarts, checkedRecordLimit, findings } = result;
  const warnings = faults.flatMap((fault) =>
    fault.type === 'server' && fault.fragileTopics.length > 0
      ? `A fault exceeded what the settings tolerate. After ${withTime(fault)}, a new or changed topic came to depend on it: ${describeFragileTopics(fault.fragileTopics)}`
      : [],
  );
  if (obstacle !== null && !verdict.includes(obstacle)) warnings.push(obstacle);
  if (untested.length > 0)
    warnings.push(`No server fault was aimed at ${limited(untested.map(describeUse), MAX_CASES).join(', ')}.`);
  const killCount = faults.filter(isKill).length;
  if (killCount < restarts) warnings.push(`The command ended after ${killCount} of ${pluralize(restarts, 'restart')}.`);
  if (checkedRecordLimit !== null)
    warnings.push(`Beyond the first ${checkedRecordLimit} records, only the loss of acknowledged ones was checked.`);
  for (const finding of findings) {
    const doubt = DOUBTS[finding.kind];
    if (doubt !== undefined)
      warnings.push(`${pluralize(recordCountOf([finding]), 'record')} of ${JSON.stringify(finding.clientId)} ${doubt}`);
  }
  for (const { clientId, abortCount } of result.clients)
    if (abortCount > 0)
      warnings.push(`Producer ${JSON.stringify(clientId)} aborted ${pluralize(abortCount, 'transaction')}.`);
  return warnings;
}

function settingWarnings({ batches }: ChaosResult): string[] {
  const warnings = new Set<string>();
  for (const { clientId, acks, producer } of batches) {
    const subject = `Producer ${JSON.stringify(clientId)}`;
    if (acks === 0) warnings.add(`${subject} uses acks=0, so records can be lost without any error.`);
    if (acks === 1) warnings.add(`${subject} uses acks=1, so a leader's failure can lose acknowledged records.`);
    if (acks !== 0 && producer === null)
      warnings.add(`${subject} does not use idempotence, so a retry can duplicate or reorder records.`);
  }
  return [...warnings];
}

function applicationChecks({ clients, batches, faults }: ChaosResult): string[] {
  const checks: string[] = [];
  const hasTransactions = clients.some((client) => client.hasTransactions);
  const wasKilled = faults.some(isKill);
  if (batches.length > 0 || hasTransactions)
    checks.push('that every record was sent. A send that fails inside the client never reaches a broker.');
  if (batches.length > 0 && wasKilled) checks.push('whether it may send a record again after a restart.');
  if (hasTransactions)
    checks.push('that the work of an aborted transaction was done again, and that of a committed one was not.');
  if (clients.some(({ hasFetched }) => hasFetched)) {
    const hint = wasKilled ? '' : ' A commit before processing shows only after a crash: use --chaos-restarts 2.';
    checks.push(`that each consumed record was processed, and a repeated one did no harm.${hint}`);
  }
  return checks;
}

function clientLine({ clientId, acknowledgedCount, errors }: ClientOutcome): string[] {
  const parts = [
    ...(acknowledgedCount === 0 ? [] : [`${pluralize(acknowledgedCount, 'record')} acknowledged`]),
    ...[...errors]
      .filter(([what, count]) => count > MAX_ROUTINE_ERRORS || !ROUTINE_ERROR.test(what))
      .map(([what, count]) => `${count} x ${what}`),
  ];
  return parts.length === 0 ? [] : [`${JSON.stringify(clientId)}: ${parts.join('; ')}`];
}
