import type { TraceRecord } from '../../engine/machine/contract.ts';
import type { World } from '../../engine/world/world-state.ts';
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
  readonly batchCrc: number;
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
  /** Where each batch was last appended. With acks=0 the producer never learns that. */
  readonly #batches = new Map<number, { readonly partition: number; readonly baseOffset: number }>();
  readonly #committed = new Map<number, number>();
  #billedLateCount = 0;

  traced({ id, host, event }: TraceRecord): void {
    const nowMs = id.atUs / 1000;
    if (host === 'checkout' && 'values' in event) this.unsent.complete(event.values);
    if (event.type === 'RecordsAppended' && event.role === 'leader' && event.topic === 'orders')
      this.#batches.set(event.sentCrc, { partition: event.partition, baseOffset: event.baseOffset });
    else if (event.type === 'OffsetsCommitted' && event.groupId === 'billing')
      for (const { partition, offset } of event.offsets.filter(({ topic }) => topic === 'orders'))
        this.#committed.set(partition, offset);
    else if (event.type === 'RecordsFailed' && host === 'checkout') this.totals.failed += event.recordCount;
    else if (event.type === 'RecordProcessed' && clientOf(host) === 'billing') this.#bill(event.value.trimEnd(), nowMs);
    else if (event.type === 'RecordsConsumed' && clientOf(host) === 'analytics') this.analytics.consumed(event);
    else if (event.type === 'RecordsAcknowledged' && host === 'checkout')
      for (const [indexInBatch, value] of event.values.entries()) {
        if (value === MALFORMED_ORDER) continue;
        const placedMs = nowMs - (event.latenciesMs?.[indexInBatch] ?? 0);
        this.#open.set(value.trimEnd(), { placedMs, batchCrc: event.sentCrc, indexInBatch, state: 'waiting' });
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

  #isAheadOfGroup({ batchCrc, indexInBatch }: OpenOrder): boolean {
    const batch = this.#batches.get(batchCrc);
    return batch !== undefined && batch.baseOffset + indexInBatch >= this.committedOffset(batch.partition);
  }
}
