import { required } from '../../engine/kernel/assert.ts';
import { brokerHost } from '../../engine/metadata/hosts.ts';
import { programAt } from '../../engine/world/client-machines.ts';
import { clusterImage } from '../../engine/world/cluster-image.ts';
import type { PartitionImage } from '../../engine/metadata/cluster-image.ts';
import { leadersOf, runningBrokers } from '../../projection/leaders.ts';
import type { OnCallRun } from './on-call-run.ts';
import { DAMAGE_KINDS, type DamageKind, type ImpactKind } from './order-ledger.ts';
import { PARTITIONS, SHOP } from './shop.ts';

/** An ordinary event, which the shop survives after the intended repair of every cause. */
export type StressEvent =
  | { readonly type: 'brokerLeads' | 'brokerFails' | 'brokerReturns'; readonly brokerId: number }
  | { readonly type: 'usualTraffic' }
  | { readonly type: 'burst' };

/** Damaged or delayed orders, or else what stood still: the writes of checkout, the commits of billing, or replication. */
export type Symptom = ImpactKind | 'writes' | 'commits' | 'replication';

export interface StressFailure {
  readonly kind: 'stress';
  readonly event: StressEvent;
  readonly symptom: Symptom;
  /** The partition of orders with the smallest ISR at the end, which shows the failure best. */
  readonly partition: string;
  readonly fromMs: number;
  readonly untilMs: number;
}

const EVENTS: readonly StressEvent[] = [
  { type: 'usualTraffic' },
  ...SHOP.brokers.flatMap(({ brokerId }) =>
    (['brokerLeads', 'brokerFails', 'brokerReturns'] as const).map((type) => ({ type, brokerId })),
  ),
  { type: 'burst' },
];

/** A reassignment that only changes the order of the replicas is complete by then. */
const REASSIGNMENT_MS = 1000;
/** A failover takes about 10 seconds, and the ledger needs 5 more to notice a missing order. */
const FAILOVER_MS = 20_000;
/** Billing may reach an order that the failover has duplicated this much later. */
const MAX_FAILOVER_BACKLOG_MS = 60_000;
const OBSERVE_MS = 20_000;
const MAX_CATCH_UP_MS = 120_000;
/** Billing may start with a small backlog, and with little spare capacity it needs minutes for that. */
const MAX_BACKLOG_MS = 240_000;
const BURST = { recordsPerSecond: 120, durationMs: 2000, flushMs: 5000 };

/**
 * Watches the usual traffic, makes each broker the leader of all orders, kills and restarts it, and sends a burst. This shows a
 * fault that a repair has only hidden. Returns the first event that the shop does not survive, at which the run stops.
 */
export function runStressTest(run: OnCallRun): StressFailure | null {
  for (const event of EVENTS) {
    const fromMs = run.nowMs;
    const symptom = play(run, event);
    if (symptom === null) continue;
    const [weakest] = partitionsOfOrders(run).toSorted((a, b) => a.isr.length - b.isr.length);
    return { kind: 'stress', event, symptom, partition: weakest?.key ?? PARTITIONS[0], fromMs, untilMs: run.nowMs };
  }
  return null;
}

function play(run: OnCallRun, event: StressEvent): Symptom | null {
  switch (event.type) {
    case 'usualTraffic':
      return observeDelays(run);
    case 'brokerLeads':
      moveLeadersTo(run, event.brokerId);
      return observeFailover(run);
    case 'brokerFails':
      run.issue({ type: 'killProcess', machine: brokerHost(event.brokerId) });
      return observeFailover(run);
    case 'brokerReturns':
      run.issue({ type: 'start', machine: brokerHost(event.brokerId) });
      return observeCatchUp(run);
    case 'burst':
      electPreferredLeaders(run);
      awaitFailover(run);
      return observeBurst(run);
  }
}

/** Plays something, and returns the worst kind of damage that was done meanwhile. */
function damageDuring({ monitor: { ledger } }: OnCallRun, meanwhile: () => void): DamageKind | null {
  const before = { ...ledger.totals };
  meanwhile();
  return DAMAGE_KINDS.find((kind) => ledger.totals[kind] > before[kind]) ?? null;
}

/** Waits for an interval in which no order is delayed. */
function observeDelays(run: OnCallRun): Symptom | null {
  const delayedCount = (): number => run.monitor.impactAt(run.nowMs).delayed;
  const untilMs = run.nowMs + MAX_BACKLOG_MS;
  while (run.nowMs < untilMs) {
    const before = delayedCount();
    run.runUntil(run.nowMs + OBSERVE_MS);
    if (delayedCount() <= before) return null;
  }
  return 'delayed';
}

/**
 * Returns what is wrong once the clients have found the new leaders, and billing has caught up. Until then, only a failed
 * order counts: whether a change of leader loses or repeats one depends on acks and idempotence, which are
 * compared separately.
 */
function observeFailover(run: OnCallRun): Symptom | null {
  const { ledger } = run.monitor;
  const failedBefore = ledger.totals.failed;
  awaitFailover(run);
  if (ledger.totals.failed > failedBefore) return 'failed';
  const [settledMs, committedBefore] = [run.nowMs, ledger.committedCount];
  const damage = damageDuring(run, () => run.runUntil(settledMs + OBSERVE_MS));
  if (damage !== null) return damage;
  if (ledger.unsent.countBefore(settledMs) > 0) return 'writes';
  return ledger.committedCount > committedBefore ? null : 'commits';
}

function awaitFailover(run: OnCallRun): void {
  run.runUntil(run.nowMs + FAILOVER_MS);
  run.runUntil(run.nowMs + MAX_FAILOVER_BACKLOG_MS, commitOfCurrentOrders(run));
}

function observeCatchUp(run: OnCallRun): Symptom | null {
  const isInSync = (): boolean =>
    clusterImage(run.world).partitions.every(({ isr, replicas }) => isr.length === replicas.length);
  run.runUntil(run.nowMs + MAX_CATCH_UP_MS, isInSync);
  return isInSync() ? null : 'replication';
}

/** Waits until billing has committed the burst. Until then, it may yet leave its group and bill a batch again. */
function observeBurst(run: OnCallRun): Symptom | null {
  const damageWhileSending = damageDuring(run, () => sendBurst(run));
  const isCommitted = commitOfCurrentOrders(run);
  const damage = damageWhileSending ?? damageDuring(run, () => run.runUntil(run.nowMs + MAX_BACKLOG_MS, isCommitted));
  return damage ?? (isCommitted() ? null : 'delayed');
}

/** Returns a test of whether billing has committed the orders that the leaders have now. */
function commitOfCurrentOrders(run: OnCallRun): () => boolean {
  const leaders = leadersOf(runningBrokers(run.world));
  const ends = partitionsOfOrders(run).map(({ key, partition }) => ({
    partition,
    offset: leaders.get(key)?.log.logEndOffset ?? 0,
  }));
  return () => ends.every(({ partition, offset }) => run.monitor.ledger.committedOffset(partition) >= offset);
}

function partitionsOfOrders({ world }: OnCallRun): readonly PartitionImage[] {
  return clusterImage(world).partitions.filter(({ topic }) => topic === 'orders');
}

function moveLeadersTo(run: OnCallRun, brokerId: number): void {
  const partitions = partitionsOfOrders(run).filter(({ replicas }) => replicas.includes(brokerId));
  for (const one of partitions) {
    const { topic, partition } = one;
    run.issue({ type: 'alterPartitionReassignments', topic, partition, replicas: replicasLedBy(one, brokerId) });
  }
  run.runUntil(run.nowMs + REASSIGNMENT_MS);
  electPreferredLeaders(run);
}

/** Otherwise, the controller's periodic check would change leaders at a time when no order may be lost or repeated. */
function electPreferredLeaders(run: OnCallRun): void {
  for (const { topic, partition, leader, replicas } of clusterImage(run.world).partitions)
    if (leader !== replicas[0]) run.issue({ type: 'electLeaders', electionType: 'PREFERRED', topic, partition });
}

/** Rotates the replicas, so that the failure of each broker hands the partition to a different one. */
function replicasLedBy({ replicas }: PartitionImage, brokerId: number): readonly number[] {
  const ascending = replicas.toSorted((a, b) => a - b);
  const first = ascending.indexOf(brokerId);
  return [...ascending.slice(first), ...ascending.slice(0, first)];
}

function sendBurst(run: OnCallRun): void {
  const program = programAt(run.world, 'checkout');
  const usual = required(program?.kind === 'producer' ? program.config.workload : null, 'the workload of checkout');
  const setRate = ({ recordsPerSecond }: { readonly recordsPerSecond: number }): void =>
    run.issue({ type: 'alterProducer', client: 'checkout', workload: { recordsPerSecond } });
  setRate(BURST);
  run.runUntil(run.nowMs + BURST.durationMs);
  setRate(usual);
  run.runUntil(run.nowMs + BURST.flushMs);
}
