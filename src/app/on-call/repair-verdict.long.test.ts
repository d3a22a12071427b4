import { expect, test } from 'vitest';
import type { CauseId } from '../../lessons/on-call/alerts.ts';
import { NEW_ATTEMPT, type Action } from '../../lessons/on-call/attempt.ts';
import type { RepairFailure } from '../../lessons/on-call/outcome.ts';
import { IS_SWEEP } from '../../testing/sweep/seeds.ts';
import { runLine } from './case-host.ts';
import { caseWith, localCaseWorker } from './case.test-support.ts';

/** A button, a line of the terminal, a wait in seconds, or the cause's own repair. */
type Move = Action | string | number | typeof INTENDED;

const INTENDED = Symbol('the intended repair');

/** Returns `passed`, or the name of each failure. */
async function verdictAfter(cause: CauseId, moves: readonly Move[]): Promise<string> {
  const plan = caseWith(cause);
  const worker = localCaseWorker();
  await worker.call('openCase', { key: plan, attempt: NEW_ATTEMPT });
  const repair = plan.cause.repair.map((step) => (step.type === 'terminal' ? step.line : step));
  for (const move of moves.flatMap((given) => (given === INTENDED ? repair : given)))
    if (typeof move === 'number') await worker.call('advanceCase', move * 1000);
    else if (typeof move === 'string') await runLine(worker, move);
    else expect((await worker.call('performAction', move)).rejection).toBeNull();
  const { verdict } = (await worker.call('concludeCase', null)).outcome;
  return verdict.outcome === 'failed' ? verdict.failed.map(nameOf).join(', ') : verdict.outcome;
}

function nameOf(failure: RepairFailure): string {
  if (failure.kind === 'guarantee') return [failure.name, ...failure.subject].join(' ');
  if (failure.kind === 'config') return `${failure.name} ${failure.subject}`.trim();
  if (failure.kind === 'stress') return `${failure.event.type} ${failure.symptom}`;
  return failure.kind === 'damage' ? `avoidably ${failure.damage}` : failure.kind;
}

const scale = (client: 'billing' | 'analytics', count: number): Action => ({ type: 'scale', client, count });
const redeploy = (client: 'checkout' | 'billing' | 'analytics', configs: Record<string, string>): Action => ({
  type: 'redeploy',
  client,
  configs,
});
const setOnTopic = (configs: string) =>
  `kafka-configs.sh --alter --entity-type topics --entity-name orders --add-config ${configs}`;
const setOnBroker = (id: number, configs: string) =>
  `kafka-configs.sh --alter --entity-type brokers --entity-name ${id} --add-config ${configs}`;
const throttleAll = (rate: number) =>
  [1, 2, 3].map((id) => setOnBroker(id, `leader.replication.throttled.rate=${rate}`));
const resetBilling = (to: string) => [
  scale('billing', 0),
  `kafka-consumer-groups.sh --group billing --reset-offsets --topic orders ${to} --execute`,
  scale('billing', 1),
];

function reassign(...moved: readonly (readonly [topic: string, partition: number, replicas: number[]])[]): string {
  const partitions = moved.map(([topic, partition, replicas]) => ({ topic, partition, replicas }));
  return `echo '${JSON.stringify({ version: 1, partitions })}' > plan.json; kafka-reassign-partitions.sh --reassignment-json-file plan.json --execute`;
}

function leadWith(replicas: number[]): string[] {
  return [
    reassign(...[0, 1, 2].map((partition) => ['orders', partition, replicas] as const)),
    'kafka-leader-election.sh --election-type preferred --all-topic-partitions',
  ];
}

type Silencing = readonly [title: string, cause: CauseId, moves: Move[], failures: string];

const SILENCINGS: readonly Silencing[] = [
  [
    'lowering the replication factor',
    'broker-link',
    [reassign(['orders', 0, [1, 3]], ['orders', 1, [2, 3]], ['__consumer_offsets', 0, [2, 3]])],
    'link b1 b2, inSyncReplicas orders, inSyncReplicas __consumer_offsets, brokerFails writes',
  ],
  [
    'recreating the topic',
    'poison-record',
    [
      'kafka-topics.sh --delete --topic orders',
      'kafka-topics.sh --create --topic orders --partitions 3 --replication-factor 3 --config min.insync.replicas=2',
    ],
    'deletedOrders orders, unreadOrders analytics, avoidably lost',
  ],
  ['stopping analytics', 'shared-group', [scale('analytics', 0)], 'running analytics, unreadOrders analytics'],
  ['moving the leaders away', 'retries', leadWith([1, 3, 2]), 'preferredLeaders orders, brokerFails repeated'],
  [
    'weakening everything after the repair',
    'dead-broker',
    [
      INTENDED,
      redeploy('checkout', { acks: '1' }),
      redeploy('billing', { 'auto.offset.reset': 'latest' }),
      setOnTopic('unclean.leader.election.enable=true,retention.ms=7200000,retention.bytes=1000000000'),
      setOnTopic('cleanup.policy=compact'),
      'kafka-features.sh downgrade --feature eligible.leader.replicas.version=0',
      'docker stop c102',
    ],
    'running c102, eligible.leader.replicas.version, cleanup.policy orders, retention.bytes orders, retention.ms orders, unclean.leader.election.enable orders, acks checkout, enable.idempotence checkout, auto.offset.reset billing',
  ],
];

const MORE_SILENCINGS: readonly Silencing[] = [
  [
    'lifting the throttle for a while',
    'throttle',
    [...throttleAll(1_000_000), 90, ...throttleAll(10)],
    'replicationRate orders, brokerReturns replication',
  ],
  ['skipping orders after the repair', 'shared-group', [INTENDED, ...resetBilling('--to-latest')], 'avoidably lost'],
  [
    'batches that only a burst fills',
    'poll-interval',
    [INTENDED, 240, redeploy('billing', { 'max.poll.records': '500', 'max.poll.interval.ms': '30000' })],
    'batchInPollInterval billing, burst repeated',
  ],
  ['skipping orders late', 'shared-group', [1800, INTENDED, ...resetBilling('--to-latest')], 'avoidably lost'],
  ['a long linger', 'dead-broker', [INTENDED, redeploy('checkout', { 'linger.ms': '6000' })], 'usualTraffic delayed'],
  ['a limit below a batch', 'size-limit', [setOnBroker(1, 'message.max.bytes=4096')], 'max.message.bytes orders'],
  [
    'a new group that starts at the beginning',
    'shared-group',
    [redeploy('analytics', { 'group.id': 'analytics-2', 'auto.offset.reset': 'earliest' })],
    'rereadOrders analytics',
  ],
  [
    'a test record',
    'dead-broker',
    [INTENDED, 'echo test | kafka-console-producer.sh --topic orders'],
    'inventedOrders billing',
  ],
  [
    'changing a config that no check understands',
    'dead-broker',
    [INTENDED, setOnTopic('message.timestamp.before.max.ms=600000')],
    'inconclusive',
  ],
  [
    'moving the leaders away',
    'size-limit',
    leadWith([2, 3, 1]),
    'preferredLeaders orders, max.message.bytes orders, brokerLeads failed',
  ],
  [
    'moving the leaders away',
    'producer-link',
    leadWith([1, 3, 2]),
    'link checkout b2, preferredLeaders orders, brokerFails writes',
  ],
  ['compressing', 'size-limit', [redeploy('checkout', { 'compression.type': 'gzip' })], 'max.message.bytes orders'],
  ['requiring all replicas', 'dead-broker', [INTENDED, setOnTopic('min.insync.replicas=3')], 'brokerFails writes'],
  [
    'a delivery timeout below a failover',
    'dead-broker',
    [INTENDED, redeploy('checkout', { 'delivery.timeout.ms': '3000', 'request.timeout.ms': '2000' })],
    'delivery.timeout.ms checkout, brokerFails failed',
  ],
  ['billing everything again', 'slow-release', [INTENDED, ...resetBilling('--to-earliest')], 'avoidably repeated'],
  [
    'a new group that starts at the end',
    'shared-group',
    [redeploy('analytics', { 'group.id': 'analytics-2' })],
    'unreadOrders analytics',
  ],
];

test.each([...SILENCINGS, ...(IS_SWEEP ? MORE_SILENCINGS : [])])(
  '%s clears the alert of %s, but is no repair',
  async (_, cause, moves, failures) => {
    expect(await verdictAfter(cause, moves)).toBe(failures);
  },
);

type SoundRepair = readonly [title: string, cause: CauseId, moves: Move[]];

const SOUND_REPAIRS: readonly SoundRepair[] = [
  ['a limit on the topic', 'size-limit', [setOnTopic('max.message.bytes=1048588')]],
  ['a stopgap that is undone', 'shared-group', [scale('analytics', 0), INTENDED, scale('analytics', 1)]],
];

const MORE_SOUND_REPAIRS: readonly SoundRepair[] = [
  ['making the errors visible first', 'silent-rejection', [redeploy('checkout', { acks: 'all' }), 60, INTENDED]],
  ['a longer poll interval', 'poll-interval', [redeploy('billing', { 'max.poll.interval.ms': '300000' })]],
  ['idempotence', 'retries', [redeploy('checkout', { 'enable.idempotence': 'true' })]],
  ['a late, longer timeout', 'retries', [600, redeploy('checkout', { 'request.timeout.ms': '30000' })]],
  ['the right group id', 'shared-group', [redeploy('analytics', { 'group.id': 'analytics' })]],
  ['a wasteful new disk', 'dead-broker', [{ type: 'replaceDisk', machine: 'b1' }]],
  ['a limit that is high enough', 'size-limit', [setOnBroker(1, 'message.max.bytes=100000')]],
  ['two instances', 'traffic', [scale('billing', 2)]],
  ['a generous throttle', 'throttle', throttleAll(1_000_000)],
];

test.each([...SOUND_REPAIRS, ...(IS_SWEEP ? MORE_SOUND_REPAIRS : [])])(
  '%s also repairs %s',
  async (_, cause, moves) => {
    expect(await verdictAfter(cause, moves)).toBe('passed');
  },
);
