import { expect, test } from 'vitest';
import { CAUSE_IDS, type CauseId } from '../../lessons/on-call/alerts.ts';
import { NEW_ATTEMPT, type Action } from '../../lessons/on-call/attempt.ts';
import { OnCallRun } from '../../lessons/on-call/on-call-run.ts';
import { distractionsWith } from '../../lessons/on-call/plan-case.ts';
import { awaitRecovery } from '../../lessons/on-call/recovery.ts';
import { CLIENTS, CONTROLLERS, SERVERS } from '../../lessons/on-call/shop.ts';
import type { Command } from '../../engine/world/command.ts';
import { IS_SWEEP } from '../../testing/sweep/seeds.ts';
import { caseWith } from './case.test-support.ts';

function clearsAlerts(cause: CauseId, actions: readonly Action[]): boolean {
  const run = new OnCallRun(caseWith(cause));
  run.open(NEW_ATTEMPT);
  for (const action of actions) expect(run.perform(action)).toBeNull();
  return awaitRecovery(run);
}

function typed(command: Command): Action {
  return { type: 'terminal', line: command.type, command };
}

const RESTARTS: readonly Action[] = [
  ...SERVERS.map((machine) => ({ type: 'restart', machine }) as const),
  ...CLIENTS.map((client) => ({ type: 'redeploy', client, configs: {} }) as const),
];

// CI tries one cause of each alert.
test.each<CauseId>(
  IS_SWEEP ? Object.values(CAUSE_IDS).flat() : ['dead-broker', 'size-limit', 'poison-record', 'retries'],
)('restarting everything clears the alerts only if its cause is the killed broker: %s', (cause) => {
  expect(clearsAlerts(cause, RESTARTS)).toBe(cause === 'dead-broker');
});

test.each<[string, CauseId, Action[]]>([
  ['acks=0', 'size-limit', [{ type: 'redeploy', client: 'checkout', configs: { acks: '0' } }]],
  ['creating the misnamed topic', 'wrong-topic', [typed({ type: 'createTopic', topic: 'staging.orders' })]],
  ['stopping checkout', 'traffic', [typed({ type: 'stopProcess', machine: 'checkout' })]],
  ['stopping billing', 'poll-interval', [{ type: 'scale', client: 'billing', count: 0 }]],
  ['deleting the topic', 'throttle', [typed({ type: 'deleteTopic', topic: 'orders' })]],
  ['killing the other brokers', 'dead-broker', ['b2', 'b3'].map((machine) => typed({ type: 'killProcess', machine }))],
  ['moving the leader by a restart', 'size-limit', [{ type: 'restart', machine: 'b1' }]],
  [
    'a longer delivery timeout',
    'producer-link',
    [{ type: 'redeploy', client: 'checkout', configs: { 'delivery.timeout.ms': '3600000' } }],
  ],
  [
    'blocking send() for an hour',
    'wrong-topic',
    [{ type: 'redeploy', client: 'checkout', configs: { 'max.block.ms': '3600000' } }],
  ],
])('%s does not count as a recovery from %s', (_, cause, actions) => {
  expect(clearsAlerts(cause, actions)).toBe(false);
});

const DISTRACTIONS = new Map(CONTROLLERS.flatMap(distractionsWith).map((one) => [one.text.en, one]));

test.each([...DISTRACTIONS])('without a cause, no alert fires and no order suffers: %s', (_, distraction) => {
  const plan = caseWith('traffic');
  const run = new OnCallRun({ ...plan, cause: { ...plan.cause, changes: [] }, distraction });
  run.runUntil(180_000);
  expect(run.monitor.ledger.totals.billed).toBeGreaterThan(480);
  expect([run.monitor.quietSinceMs, run.monitor.impactAt(run.nowMs)]).toEqual([
    0,
    { lost: 0, failed: 0, repeated: 0, delayed: 0 },
  ]);
});
