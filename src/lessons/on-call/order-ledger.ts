import { parsePartitionName } from '../../engine/kernel/partition-name.ts';
import type { Packet, TraceRecord } from '../../engine/machine/contract.ts';
import type { World } from '../../engine/world/world-state.ts';
import { storedAppendsOf, type Batch } from '../../projection/records/batch.ts';
import { RecordHistory } from '../../projection/records/record-history.ts';
import { AnalyticsReads } from './analytics-reads.ts';
import { clientOf, MALFORMED_ORDER } from './shop.ts';
import { UnsentOrders } from './unsent-orders.ts';

/** The kinds of impact that outweigh any delay, the worst first. */
export const DAMAGE_KINDS = ['lost', 'failed', 'repeated'] as const;

export type DamageKind = (typeof DAMAGE_KINDS)[number];
export type ImpactKind = DamageKind | 'delayed';
export type Impact = Readonly<Record<ImpactKind, number>>;

const DELAYED_AFTER_MS = 5000;

/** An order that checkout counts as sent, and that billing has not processed. */
interface OpenOrder {
  readonly placedMs: number;
  /** This is undefined if no request with the order has reached the network. */
  readonly batch: Batch | undefined;
  readonly indexInBatch: number;
  state: 'waiting' | 'delayed' | 'lost';
}

/** Compares the orders that checkout has sent with those that billing has processed. */
export class OrderLedger {
  /** These counts never fall, even if a lost order is billed after all. `repeated` counts the extra bills. */
  readonly totals = { billed: 0, failed: 0, lost: 0, repeated: 0 };
  readonly unsent = new UnsentOrders();
  readonly analytics = new AnalyticsReads();
  readonly #open = new Map<string, OpenOrder>();
  readonly #billedMs = new Map<string, number>();
  #history: RecordHistory | undefined;
  readonly #committed = new Map<number, number>();
  #billedLateCount = 0;

  sent(world: World, packets: readonly Packet[]): void {
    (this.#history ??= new RecordHistory(world)).sent(world, packets);
  }

  traced(record: TraceRecord, world: World): void {
    const { id, host, event } = record;
    const nowMs = id.atUs / 1000;
    this.#history ??= new RecordHistory(world);
    this.#history.traced(record, world);
    const batch = this.#history.lastAcknowledged;
    if (host === 'checkout' && 'values' in event) this.unsent.complete(event.values);
    if (event.type === 'OffsetsCommitted' && event.groupId === 'billing')
      for (const { partition, offset } of event.offsets.filter(({ topic }) => topic === 'orders'))
        this.#committed.set(partition, offset);
    else if (event.type === 'RecordsFailed' && host === 'checkout') this.totals.failed += event.recordCount;
    else if (event.type === 'RecordProcessed' && clientOf(host) === 'billing') this.#bill(event.value.trimEnd(), nowMs);
    else if (event.type === 'RecordsConsumed' && clientOf(host) === 'analytics') this.analytics.consumed(event);
    else if (event.type === 'RecordsAcknowledged' && host === 'checkout')
      for (const [indexInBatch, value] of event.values.entries()) {
        if (value === MALFORMED_ORDER) continue;
        const placedMs = nowMs - (event.latenciesMs?.[indexInBatch] ?? 0);
        this.#open.set(value.trimEnd(), { placedMs, batch, indexInBatch, state: 'waiting' });
      }
  }

  /** Returns the impact so far. Call it once a second. */
  reconcile(world: World): Impact {
    this.totals.failed += this.unsent.update(world);
    const counts = { waiting: 0, delayed: this.unsent.countBefore(world.nowUs / 1000 - DELAYED_AFTER_MS), lost: 0 };
    for (const [value, order] of this.#open) {
      const billedMs = this.#billedMs.get(value);
      const isLate = (billedMs ?? world.nowUs / 1000) - order.placedMs > DELAYED_AFTER_MS;
      if (billedMs !== undefined) {
        this.#open.delete(value);
        this.#billedLateCount += Number(isLate);
        continue;
      }
      if (isLate && order.state !== 'lost') {
        order.state = this.#isAheadOfGroup(order) ? 'delayed' : 'lost';
        this.totals.lost += Number(order.state === 'lost');
      }
      counts[order.state] += 1;
    }
    const { failed, repeated } = this.totals;
    return { lost: counts.lost, failed: Math.round(failed), repeated, delayed: this.#billedLateCount + counts.delayed };
  }

  committedOffset(partition: number): number {
    return this.#committed.get(partition) ?? 0;
  }

  /** The sum of billing's committed offsets. */
  get committedCount(): number {
    return [...this.#committed.values()].reduce((sum, offset) => sum + offset, 0);
  }

  /** The time at which each order was first billed. */
  get billedOrders(): ReadonlyMap<string, number> {
    return this.#billedMs;
  }

  #bill(value: string, nowMs: number): void {
    this.totals.billed += 1;
    if (this.#billedMs.has(value)) this.totals.repeated += 1;
    else this.#billedMs.set(value, nowMs);
  }

  /** Returns whether a leader of billing's topic has the order at an offset that billing has yet to pass. */
  #isAheadOfGroup({ batch, indexInBatch }: OpenOrder): boolean {
    if (batch === undefined) return false;
    const { topic, partition } = parsePartitionName(batch.key);
    const committed = this.committedOffset(partition);
    return (
      topic === 'orders' && storedAppendsOf(batch).some(({ baseOffset }) => baseOffset + indexInBatch >= committed)
    );
  }
}
