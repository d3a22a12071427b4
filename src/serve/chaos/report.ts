import { pluralize } from '../../projection/words-en.ts';
import { decideVerdict } from '../../scenario/verdict.ts';
import { FAILURE_KINDS, type AnomalyKind, type FailureKind } from './anomaly.ts';
import { isKill, movedPartitionCounts, type AppliedFault } from './applied-fault.ts';
import { isLeaderUse, keyOfUse, type BrokerUse } from './broker-use.ts';
import type { ChaosResult } from './chaos-result.ts';
import type { ClientOutcome, EarlyDisconnect } from './client-outcomes.ts';
import { describeFault, describeUse, faultLine, formatSeconds } from './describe-fault.ts';
import { describeEndedClients, describeFailedRecords, describeMissed, describeVerdict } from './describe-verdict.ts';
import { recordCountOf, type Finding, type FindingCase } from './findings.ts';
import { describeFragileTopics } from './obstacles.ts';
import { storedOffset } from './sent-batch.ts';
import { describeStall } from './stalled-consumers.ts';
import { checksOf, type MissedCheck } from './verdict.ts';

const MAX_LISTED = 20;
const MAX_CASES = 5;
/** A client gets these errors while it looks for a new topic or a coordinator, and retries by itself. */
const ROUTINE_ERROR =
  /^Metadata: (LEADER_NOT_AVAILABLE|UNKNOWN_TOPIC_OR_PARTITION)$|: (COORDINATOR_NOT_AVAILABLE|COORDINATOR_LOAD_IN_PROGRESS|NOT_COORDINATOR|CONCURRENT_TRANSACTIONS)$/;
/** More routine errors than this suggest a client that is stuck. */
const MAX_ROUTINE_ERRORS = 50;
const DOUBTS: Readonly<Record<Exclude<AnomalyKind, FailureKind>, string>> = {
  repeated:
    'repeated the key and value of an earlier record in the log. Unless that is intended, the application sends records twice, for example after a timeout, a rebalance or a restart.',
  resentKey:
    'had a key that was sent again with another value, while the producer waited for the first result. Unless those are updates, the application sends records twice after a timeout.',
  ambiguous: 'may be missing or duplicated. Other records have equal contents, so retries cannot be recognized.',
  interrupted: 'had been neither acknowledged nor stored when the command was killed or the check ended.',
  invalid: 'could not be stored, being too large or invalid. Check that the application handles that error.',
};
/** A restarted broker resets the connections from before its failure within this time. */
const RESET_DELAY_US = 1_000_000;
const SAFE_SETTINGS = 'Set acks=all and enable.idempotence=true';

/** Returns the lines of the report, of which the first is the verdict. */
export function reportOf(result: ChaosResult): string[] {
  const { seed, findings, violations, faults, clients } = result;
  const checks = checksOf(result);
  const verdict = decideVerdict(checks);
  const { outcome } = verdict;
  const warnings = [
    ...limited(result.stalls.map(describeStall)),
    ...limited(recordWarnings(result)),
    ...limited(coverageWarnings(result, checks.unchecked)),
    ...limited(settingWarnings(result)),
  ];
  return [
    `Chaos verdict: ${outcome.toUpperCase()}. ${describeVerdict(verdict)}${outcome === 'passed' && warnings.length > 0 ? ' See the warnings.' : ''}`,
    ...section('Findings', [
      ...findings.flatMap(findingLines),
      ...commandLines(result),
      ...earlyDisconnectLines(result),
    ]),
    ...section('Violated invariants', limited(violations.map(({ invariant, detail }) => `${invariant}: ${detail}`))),
    ...section('Not checked', outcome === 'failed' ? limited(checks.unchecked.map(describeMissed)) : []),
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

function isFailure(kind: AnomalyKind): kind is FailureKind {
  return FAILURE_KINDS.some((failure) => failure === kind);
}

function findingLines(finding: Finding): string[] {
  const { kind, clientId, acks, cases } = finding;
  if (!isFailure(kind)) return [];
  return [
    `Producer ${JSON.stringify(clientId)} (acks=${acks === -1 ? 'all' : acks}): ${describeFailedRecords(kind, recordCountOf([finding]))}.`,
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
  if (kind === 'resent')
    return 'Do not send a record or a transaction again while the result of the first is unknown. Let the client library retry, and wait for its result, because a record with a new sequence number counts as a new one.';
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
    faults.findLast((fault) => fault.type === 'group' && fault.movedPartitions.size > 0),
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
      ...(movedPartitionCounts(faults).size > 0
        ? [
            'Fix, if records were skipped when a partition moved: commit only processed records, or finish the queued ones when a partition is revoked.',
          ]
        : []),
      'Fix, if an error ended it: retry a send or a commit that fails during a failover or a rebalance.',
    ]),
  ];
}

/** Explains the failure of a client that takes a connection's early end for a sign of wrong security settings. */
function earlyDisconnectLines({ status, earlyDisconnects, faults }: ChaosResult): string[] {
  if (status === null || status === 0) return [];
  const causes = earlyDisconnects.map((disconnect) => faults.findLast((fault) => hasCaused(fault, disconnect)));
  const lines = faults.flatMap((fault) => {
    const ended = earlyDisconnects.filter((_, i) => causes[i] === fault);
    const clientIds = [
      ...new Set(ended.flatMap(({ clientId }) => (clientId === null ? [] : JSON.stringify(clientId)))),
    ];
    const owners = clientIds.length === 0 ? '' : ` of ${limited(clientIds, MAX_CASES).join(', ')}`;
    return ended.length === 0 ? [] : `${pluralize(ended.length, 'connection')}${owners}, after ${withTime(fault)}`;
  });
  if (lines.length === 0) return [];
  const count = causes.filter((fault) => fault !== undefined).length;
  return [
    `Faults ended ${pluralize(count, 'connection')} before the first response. A client may report that as missing TLS or SASL, and not retry:`,
    ...indented([
      ...limited(lines),
      'Fix, if such an error ended the command: retry it. With franz-go, set kgo.AlwaysRetryEOF().',
    ]),
  ];
}

function hasCaused(fault: AppliedFault, { connection, brokerId, atUs }: EarlyDisconnect): boolean {
  if (fault.type === 'group' || fault.fromUs > atUs) return false;
  if (fault.type === 'client') return fault.connection === connection && fault.kind.startsWith('drop');
  return fault.brokerId === brokerId && (fault.untilUs === null || atUs <= fault.untilUs + RESET_DELAY_US);
}

/** Warns about the records that may or may not be a bug, which only the application's author can know. */
function recordWarnings({ findings, clients, batches, faults }: ChaosResult): string[] {
  const warnings = findings.flatMap((finding) =>
    isFailure(finding.kind)
      ? []
      : `${pluralize(recordCountOf([finding]), 'record')} of ${JSON.stringify(finding.clientId)} ${DOUBTS[finding.kind]}`,
  );
  for (const { clientId, abortCount } of clients)
    if (abortCount > 0)
      warnings.push(`Producer ${JSON.stringify(clientId)} aborted ${pluralize(abortCount, 'transaction')}.`);
  const killCount = faults.filter(isKill).length;
  const uncommitted = batches.filter(
    (batch) =>
      batch.transaction?.outcome === 'open' && batch.restartCount === killCount && storedOffset(batch) !== null,
  );
  for (const clientId of new Set(uncommitted.map((batch) => batch.clientId)))
    warnings.push(`Producer ${JSON.stringify(clientId)} left a transaction open, so its records were not committed.`);
  return warnings;
}

/** Warns about what was not tested, and about faults that went beyond what the settings tolerate. */
function coverageWarnings(result: ChaosResult, unchecked: readonly MissedCheck[]): string[] {
  const { faults, obstacle, untested, restarts, clients } = result;
  const warnings = faults.flatMap((fault) =>
    fault.type === 'server' && fault.fragileTopics.length > 0
      ? `A fault exceeded what the settings tolerate. After ${withTime(fault)}, a new or changed topic came to depend on it: ${describeFragileTopics(fault.fragileTopics)}`
      : [],
  );
  if (obstacle !== null && !unchecked.some((check) => 'obstacle' in check)) warnings.push(obstacle);
  const ended = endedClients(result);
  if (ended.size > 0) warnings.push(describeEndedClients([...ended.values()]));
  const spared = untested.filter((use) => !ended.has(keyOfUse(use)));
  if (spared.length > 0)
    warnings.push(`No server fault was aimed at ${limited(spared.map(describeUse), MAX_CASES).join(', ')}.`);
  const killCount = faults.filter(isKill).length;
  if (killCount > 0 && killCount < restarts)
    warnings.push(`The command ended after ${killCount} of ${pluralize(restarts, 'restart')}.`);
  const moved = movedPartitionCounts(faults);
  for (const groupId of new Set(clients.flatMap(({ groupIds }) => [...groupIds])))
    if (!moved.has(groupId))
      warnings.push(
        `No partition of group ${JSON.stringify(groupId)} was moved, so work that is dropped in a rebalance would not show. Keep its members running for longer.`,
      );
  return warnings;
}

/**
 * Returns the producers and consumers that did not work on after a leader's failure although others did, by `keyOfUse`.
 * One that only writes a test's input looks the same as one that an error has ended.
 */
function endedClients({ survivors, untested, faults }: ChaosResult): ReadonlyMap<string, BrokerUse> {
  const aimedAt = faults.flatMap((fault) => (fault.type === 'server' ? (fault.use ?? []) : []));
  const uses = survivors.length === 0 ? [] : [...untested, ...aimedAt].filter(isLeaderUse);
  const ended = new Map(uses.map((use) => [keyOfUse(use), use]));
  for (const survivor of survivors) ended.delete(keyOfUse(survivor));
  return ended;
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
  if (batches.length > 0)
    checks.push(
      'that every record was sent. A send that fails inside the client never reaches a broker.',
      'that no record was sent again with another value, such as a new send time. It counts as a new record.',
    );
  if (batches.length > 0 && wasKilled) checks.push('whether it may send a record again after a restart.');
  if (hasTransactions)
    checks.push('that the work of an aborted transaction was done again, and that of a committed one was not.');
  if (clients.some(({ hasFetched }) => hasFetched)) {
    const hint = wasKilled ? '' : ' A commit before processing shows only after a crash: use --chaos-restarts 2.';
    checks.push(`that every record was consumed and processed, and a repeated one did no harm.${hint}`);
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
