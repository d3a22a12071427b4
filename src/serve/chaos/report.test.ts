import { expect, test } from 'vitest';
import type { AnomalyKind } from './anomaly.ts';
import type { ClientFault, GroupFault, ServerFault } from './applied-fault.ts';
import type { ChaosResult } from './chaos-result.ts';
import type { ClientOutcome } from './client-outcomes.ts';
import type { Finding } from './findings.ts';
import { reportOf } from './report.ts';
import { sentBatch } from './sent-batch.test-support.ts';
import { exitStatusOf } from './verdict.ts';

const PRODUCER = { role: 'writeLeader', name: 'shop' } as const;
const LEADER_KILL: ServerFault = {
  type: 'server',
  kind: 'kill',
  machine: 'b1',
  brokerId: 1,
  use: PRODUCER,
  fromUs: 1e6,
  untilUs: 3e6,
  fragileTopics: [],
};
const COMMAND_KILL: ClientFault = {
  type: 'client',
  kind: 'killAfter',
  api: 'Produce',
  clientId: 'shop',
  connection: 1,
  correlationId: 1,
  fromUs: 4e6,
};
const CLIENT: ClientOutcome = {
  clientId: 'shop',
  acknowledgedCount: 2,
  hasFetched: false,
  hasTransactions: false,
  abortCount: 0,
  groupIds: new Set(),
  errors: new Map(),
  lost: [],
};
const IDEMPOTENT = { producer: { id: 7, epoch: 0 } };

/** Returns the result of an idempotent producer that got two records through a leader's failure, with some changes. */
function resultWith(changes: Partial<ChaosResult>): ChaosResult {
  return {
    seed: 1,
    restarts: 0,
    status: 0,
    endUs: 9e6,
    stopReason: null,
    faults: [LEADER_KILL],
    clients: [CLIENT],
    earlyDisconnects: [],
    stalls: [],
    batches: [sentBatch(0, IDEMPOTENT), sentBatch(1, IDEMPOTENT)],
    checkedRecordLimit: null,
    unreadableBatchCount: 0,
    findings: [],
    violations: [],
    survivors: [PRODUCER],
    untested: [],
    untestable: [],
    obstacle: null,
    ...changes,
  };
}

function finding(kind: AnomalyKind): Finding {
  const cases = [{ fault: null, error: null, partition: 'orders-0', fromOffset: 0, count: 3 }];
  return { kind, clientId: 'shop', acks: -1, isIdempotent: true, cases };
}

function move(partitions: readonly string[]): GroupFault {
  return {
    type: 'group',
    kind: 'movePartitions',
    groupId: 'billing',
    fromUs: 4e6,
    untilUs: 5e6,
    hasAddedMember: true,
    evictedClientId: null,
    movedPartitions: new Set(partitions),
  };
}

const textOf = (changes: Partial<ChaosResult>): string => reportOf(resultWith(changes)).join('\n');
const inTransaction = (index: number, outcome: 'open' | 'committed' | 'aborted') =>
  sentBatch(index, { ...IDEMPOTENT, transaction: { outcome, isConfirmed: outcome !== 'open' } });

test.each<[run: string, changes: Partial<ChaosResult>, claims: string]>([
  ['a producer', {}, ' Of 2 records, none was lost, duplicated or reordered in the log.'],
  ['no producer', { batches: [] }, ''],
  [
    'only transactions',
    { batches: [inTransaction(0, 'committed'), inTransaction(1, 'aborted')] },
    ' Of 1 record in committed transactions, none was lost or duplicated in the log.',
  ],
  [
    'acks=0',
    { batches: [sentBatch(0, { acks: 0, error: null })] },
    ' Of 1 record with acks=0, none was missing or duplicated in the log. See the warnings.',
  ],
  [
    'repeats',
    { findings: [finding('repeated')] },
    ' Of 2 records, none was lost or reordered in the log. See the warnings.',
  ],
  [
    'resent keys',
    { findings: [finding('resentKey')] },
    ' Of 2 records, none was lost or reordered in the log. See the warnings.',
  ],
])('the pass of a run with %s claims only the record checks that applied and held', (_, changes, claims) => {
  expect(reportOf(resultWith(changes))[0]).toBe(
    `Chaos verdict: PASSED. The command succeeded through 1 fault. Producer "shop" continued after a leader's failure.${claims}`,
  );
  expect(exitStatusOf(resultWith(changes), { check: true })).toBe(0);
});

test.each<[run: string, changes: Partial<ChaosResult>, reason: string]>([
  ['passed the record limit', { checkedRecordLimit: 2_000_000 }, 'Beyond the first 2000000 records'],
  ['sent a corrupt batch', { unreadableBatchCount: 1 }, 'The records of 1 corrupt batch could not be checked.'],
  [
    'committed none of its records',
    { batches: [inTransaction(0, 'aborted'), inTransaction(1, 'open')] },
    'No record could be checked',
  ],
  ['ended during its only fault', { survivors: [] }, 'A leader failed, but no client'],
  ['ended before a requested restart', { restarts: 2 }, 'The command ended before chaos could restart it.'],
  ['stopped the cluster', { stopReason: 'The cluster has been stopped.' }, 'The cluster has been stopped.'],
  ['had retries that cannot be recognized', { findings: [finding('ambiguous')] }, 'Sends failed'],
  [
    'had an untested producer with acks=1',
    { untested: [{ role: 'writeLeader', name: 'audit', hasWeakAcks: true }] },
    'Producer "audit" does not use acks=all',
  ],
])('a run that %s is inconclusive', (_, changes, reason) => {
  const result = resultWith(changes);
  expect(reportOf(result)[0]).toContain(`Chaos verdict: INCONCLUSIVE. ${reason}`);
  expect([exitStatusOf(result, {}), exitStatusOf(result, { check: true })]).toEqual([0, 1]);
});

test.each<[run: string, changes: Partial<ChaosResult>, report: RegExp]>([
  ['repeats', { findings: [finding('repeated')] }, /3 records of "shop" repeated the key and value/],
  [
    'an open transaction',
    { batches: [inTransaction(0, 'committed'), inTransaction(1, 'open')] },
    /"shop" left a transaction open/,
  ],
  [
    'fewer restarts than requested',
    { restarts: 3, faults: [LEADER_KILL, COMMAND_KILL] },
    /recovered from 1 restart\.[^]*ended after 1 of 3 restarts/,
  ],
  [
    'an untested producer with acks=all',
    { untested: [{ role: 'writeLeader', name: 'seed', hasWeakAcks: false }] },
    /Producer "seed" did not write or read after a leader's failure/,
  ],
  [
    'a producer that ended when its leader failed',
    { survivors: [{ role: 'readLeader', name: 'billing-1' }] },
    /Producer "shop" did not write or read after a leader's failure/,
  ],
  [
    'an untested coordinator',
    { untested: [{ role: 'groupCoordinator', name: 'billing', hasWeakAcks: false }] },
    /No server fault was aimed at the coordinator of the group "billing"/,
  ],
  [
    'a group in which nothing moved',
    { clients: [{ ...CLIENT, groupIds: new Set(['billing']) }], faults: [LEADER_KILL, move([])] },
    /No partition of group "billing" was moved/,
  ],
])('a run with %s passes with a warning', (_, changes, report) => {
  expect(textOf(changes)).toMatch(/^Chaos verdict: PASSED\..* See the warnings\.\n/);
  expect(textOf(changes)).toMatch(report);
});

test('a pass counts the partitions of all moves, and does not warn about their group', () => {
  const faults = [LEADER_KILL, move(['orders-0']), move([]), move(['orders-0', 'orders-1'])];
  const text = textOf({ clients: [{ ...CLIENT, groupIds: new Set(['billing']) }], faults });
  expect(text).toContain('Group "billing" had 3 partition moves.');
  expect(text).not.toContain('Warnings');
});

test('resent records fail the run, which changes the status only with --check', () => {
  const result = resultWith({ findings: [finding('resent')] });
  expect(reportOf(result).join('\n')).toMatch(
    /FAILED. 3 records were duplicated by the application[^]*Fix: Do not send/,
  );
  expect([exitStatusOf(result, {}), exitStatusOf(result, { check: true })]).toEqual([0, 1]);
});

test('the report of a failed run also lists what was not checked', () => {
  expect(textOf({ status: 1, checkedRecordLimit: 5 })).toMatch(
    /FAILED[^]*Not checked:\n {2}Beyond the first 5 records/,
  );
});

test("only a failed command's report explains the connections that a fault ended before their first response", () => {
  const byFault = { connection: 5, brokerId: 1, clientId: 'job', atUs: 2e6 };
  const earlyDisconnects = [byFault, { ...byFault, brokerId: 2 }, { ...byFault, atUs: 8e6 }];
  expect(textOf({ status: 1, earlyDisconnects })).toMatch(
    /Faults ended 1 connection before[^]*1 connection of "job", after b1 was killed[^]*kgo.AlwaysRetryEOF\(\)/,
  );
  expect(textOf({ earlyDisconnects })).not.toContain('AlwaysRetryEOF');
});

test('many early disconnects of a later fault do not hide those of an earlier one', () => {
  const first = { connection: 5, brokerId: 1, clientId: 'job', atUs: 2e6 };
  const earlyDisconnects = [first, ...Array.from({ length: 100 }, () => ({ ...first, clientId: null, atUs: 7e6 }))];
  const faults = [LEADER_KILL, { ...LEADER_KILL, fromUs: 6e6, untilUs: 8e6 }];
  expect(textOf({ status: 1, earlyDisconnects, faults })).toMatch(
    /1 connection of "job", after b1 was killed at 1.0 s\n +100 connections, after b1 was killed at 6.0 s/,
  );
});

test.each([0, 1, null])('a stalled consumer is named if the command ends with %s', (status) => {
  const stalls = [{ clientId: 'reader', groupId: 'billing', error: 'NOT_COORDINATOR', atUs: 2e6 }];
  expect(textOf({ status, stalls })).toMatch(
    /Warnings:\n {2}Consumer "reader" of group "billing" got NOT_COORDINATOR .* at 2\.0 s.*subscribe again/,
  );
});
