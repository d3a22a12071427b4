import { listWithAnd, pluralize } from '../../projection/words-en.ts';
import type { FailureKind } from './anomaly.ts';
import type { BrokerUse } from './broker-use.ts';
import { describeUse } from './describe-fault.ts';
import type { ChaosVerdict, FailedCheck, MissedCheck, PassedCheck, RecordScope } from './verdict.ts';

const MAX_NAMED_CLIENTS = 3;
const ALTERNATIVES = new Intl.ListFormat('en-GB', { type: 'disjunction' });

const FAILURES: Readonly<Record<FailureKind, string>> = {
  lost: 'acknowledged and then lost',
  neverStored: 'never stored',
  duplicated: 'duplicated',
  resent: "duplicated by the application's own retry",
  reordered: 'reordered',
};

const SCOPES: Readonly<Record<RecordScope, string>> = {
  acknowledged: '',
  withoutAcks: ' with acks=0',
  transactional: ' in committed transactions',
};

/** Returns a sentence for each check in the list that explains a verdict. */
export function describeVerdict(verdict: ChaosVerdict): string {
  switch (verdict.outcome) {
    case 'passed':
      return verdict.checked.map(describePassed).join(' ');
    case 'failed':
      return verdict.failed.map(describeFailed).join(' ');
    case 'inconclusive':
      return verdict.unchecked.map(describeMissed).join(' ');
  }
}

/** Returns a clause such as `3 records were duplicated`. */
export function describeFailedRecords(anomaly: FailureKind, count: number): string {
  // A request that a closed connection kept from arriving cannot be counted.
  const bound = anomaly === 'neverStored' || anomaly === 'reordered' ? 'at least ' : '';
  return `${bound}${pluralize(count, 'record')} ${count === 1 ? 'was' : 'were'} ${FAILURES[anomaly]}`;
}

/** Returns the warning about producers and consumers that a pass says nothing about. */
export function describeEndedClients(uses: readonly BrokerUse[]): string {
  return capitalize(
    `${listClients(uses)} did not write or read after a leader's failure. Unless that is intended, check that no error ends a client silently.`,
  );
}

function describePassed(check: PassedCheck): string {
  switch (check.kind) {
    case 'command':
      return `The command succeeded through ${pluralize(check.faultCount, 'fault')}.`;
    case 'failover':
      return capitalize(`${listClients(check.survivors)} continued after a leader's failure.`);
    case 'partitionMoves':
      return `Group ${JSON.stringify(check.groupId)} had ${pluralize(check.count, 'partition move')}.`;
    case 'restarts':
      return `The command recovered from ${pluralize(check.count, 'restart')}.`;
    case 'records':
      return `Of ${pluralize(check.count, 'record')}${SCOPES[check.scope]}, none was ${ALTERNATIVES.format(check.checks)} in the log.`;
  }
}

function listClients(uses: readonly BrokerUse[]): string {
  const named = uses
    .slice(0, MAX_NAMED_CLIENTS)
    .map(({ role, name }) => `${role === 'writeLeader' ? 'producer' : 'consumer'} ${JSON.stringify(name)}`);
  const otherCount = uses.length - named.length;
  return listWithAnd(otherCount === 0 ? named : [...named, pluralize(otherCount, 'other client')]);
}

function describeFailed(check: FailedCheck): string {
  switch (check.kind) {
    case 'records':
      return capitalize(`${describeFailedRecords(check.anomaly, check.count)}.`);
    case 'invariants':
      return "The cluster violated one of Kafka's guarantees.";
    case 'command':
      return `The command exited with status ${check.status}.`;
  }
}

export function describeMissed(check: MissedCheck): string {
  switch (check.kind) {
    case 'noClient':
      return 'Nothing was tested, because no client connected. The command must use KAFKA_BOOTSTRAP_SERVERS.';
    case 'noRecords':
      return 'No leader was tested, because no client wrote or read a record.';
    case 'endedBeforeFault':
      return 'No leader was tested, because the clients finished before a fault could hit one. Keep them busy for longer, with all brokers up.';
    case 'endedDuringFault':
      return 'A leader failed, but no client wrote or read its partitions afterwards. Keep the clients busy for longer, and check that no error ends them silently.';
    case 'noExpendableLeader':
      return `No leader was tested. ${check.obstacle}`;
    case 'exemptLeader':
      return `No fault could hit ${describeUse(check.use)}. ${check.obstacle}`;
    case 'weakAcksUntested':
      return `Producer ${JSON.stringify(check.clientId)} does not use acks=all, and finished before a fault could hit its leader. Keep it busy for longer, or set acks=all.`;
    case 'noRestart':
      return 'The command ended before chaos could restart it.';
    case 'interrupted':
      return 'The command was interrupted.';
    case 'nothingStored':
      return 'No record could be checked, because none was stored or, in a transaction, committed.';
    case 'clusterStopped':
      return `${check.reason} Chaos needs it until after the command has ended.`;
    case 'recordLimit':
      return `Beyond the first ${check.count} records, only the loss of acknowledged ones was checked. Send fewer records.`;
    case 'unreadableBatches':
      return `The records of ${check.count} corrupt ${check.count === 1 ? 'batch' : 'batches'} could not be checked.`;
    case 'ambiguousRetries':
      return 'Sends failed, and their retries cannot be distinguished from other records with equal contents. Give each record a unique key or value.';
  }
}

function capitalize(text: string): string {
  return `${text.charAt(0).toUpperCase()}${text.slice(1)}`;
}
