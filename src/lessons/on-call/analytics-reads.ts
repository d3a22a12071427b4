import type { TraceEvent } from '../../projection/view.ts';

/** Analytics fetches in large batches, so it reads an order up to this long after billing. */
const MAX_DELAY_MS = 60_000;

/** Follows what analytics reads. No alert watches it, but it needs every order once, as billing does. */
export class AnalyticsReads {
  /** The number of records that it has read a second time. */
  rereadCount = 0;
  readonly #orders = new Set<string>();
  /** The offset after the highest one that it has read, by partition. */
  readonly #endOffsets = new Map<number, number>();

  consumed({ partition, baseOffset, nextOffset, values }: Extract<TraceEvent, { type: 'RecordsConsumed' }>): void {
    const endOffset = this.#endOffsets.get(partition) ?? 0;
    const orders = values.map((value) => value.trimEnd());
    // An order that is stored twice has two offsets, and a topic that was created again has other orders at the old ones.
    this.rereadCount += orders.filter((order, i) => baseOffset + i < endOffset && this.#orders.has(order)).length;
    this.#endOffsets.set(partition, Math.max(endOffset, nextOffset));
    for (const order of orders) this.#orders.add(order);
  }

  /** Returns how many billed orders it should have read by now, but has not. The map has the time of each bill. */
  countUnread(billed: ReadonlyMap<string, number>, nowMs: number): number {
    return [...billed].filter(([order, atMs]) => atMs < nowMs - MAX_DELAY_MS && !this.#orders.has(order)).length;
  }
}
