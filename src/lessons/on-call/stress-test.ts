import { required } from '../../engine/kernel/assert.ts';
import { brokerHost } from '../../engine/metadata/hosts.ts';
import { programAt } from '../../engine/world/client-machines.ts';
import { clusterImage } from '../../engine/world/cluster-image.ts';
import type { PartitionImage } from '../../engine/metadata/cluster-image.ts';
import type { OnCallRun } from './on-call-run.ts';
import { DAMAGE_KINDS, type DamageKind } from './order-ledger.ts';
import { PARTITIONS, SHOP } from './shop.ts';

/** An ordinary event, which the shop survives after the intended repair of every cause. */
export type StressEvent =
  | { readonly type: 'brokerLeads' | 'brokerFails' | 'brokerReturns'; readonly brokerId: number }
  | { readonly type: 'burst' };

/** Damaged orders, or else what stood still: the writes of checkout, the commits of billing, or replication. */
export type Symptom = DamageKind | 'writes' | 'commits' | 'replication';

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
  ...SHOP.brokers.flatMap(({ brokerId }) =>
    (['brokerLeads', 'brokerFails', 'brokerReturns'] as const).map((type) => ({ type, brokerId })),
  ),
  { type: 'burst' },
];

/** A reassignment that only changes the order of the replicas is complete by then. */
const REASSIGNMENT_MS = 1000;
/** A failover takes about 10 seconds, and the ledger needs 5 more to notice a missing order. */
const SETTLE_MS = 20_000;
const OBSERVE_MS = 20_000;
const MAX_CATCH_UP_MS = 120_000;
const BURST = { recordsPerSecond: 120, durationMs: 2000 };

/**
 * Makes each broker the leader of all orders, kills it and starts it again, and then sends a burst of orders. This shows a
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
    case 'brokerLeads':
      moveLeadersTo(run, event.brokerId);
      return observeFailover(run);
    case 'brokerFails':
      run.issue({ type: 'killProcess', machine: brokerHost(event.brokerId) });
      return observeFailover(run);
    case 'brokerReturns': {
      const isInSync = (): boolean =>
        clusterImage(run.world).partitions.every(({ isr, replicas }) => isr.length === replicas.length);
      run.issue({ type: 'start', machine: brokerHost(event.brokerId) });
      run.runUntil(run.nowMs + MAX_CATCH_UP_MS, isInSync);
      return isInSync() ? null : 'replication';
    }
    case 'burst': {
      const before = { ...run.monitor.ledger.totals };
      sendBurst(run);
      run.runUntil(run.nowMs + SETTLE_MS + OBSERVE_MS);
      return DAMAGE_KINDS.find((kind) => run.monitor.ledger.totals[kind] > before[kind]) ?? null;
    }
  }
}

/**
 * Returns what is wrong once the clients have had time to find the new leaders. Until then, only a failed order counts:
 * whether a change of leader loses or repeats one depends on acks and idempotence, which are compared separately.
 */
function observeFailover(run: OnCallRun): Symptom | null {
  const { ledger } = run.monitor;
  const { failed } = ledger.totals;
  run.runUntil(run.nowMs + SETTLE_MS);
  const settledMs = run.nowMs;
  const before = { ...ledger.totals, failed };
  const committedBefore = ledger.committedCount;
  run.runUntil(settledMs + OBSERVE_MS);
  const damage = DAMAGE_KINDS.find((kind) => ledger.totals[kind] > before[kind]);
  if (damage !== undefined) return damage;
  if (ledger.unsent.countBefore(settledMs) > 0) return 'writes';
  return ledger.committedCount > committedBefore ? null : 'commits';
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
  for (const { topic, partition } of partitions)
    run.issue({ type: 'electLeaders', electionType: 'PREFERRED', topic, partition });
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
}
