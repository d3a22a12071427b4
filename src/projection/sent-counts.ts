import type { InstantUs } from '../engine/kernel/units.ts';
import type { Packet } from '../engine/machine/contract.ts';
import { shownMessageOf } from './messages.ts';
import { SENT_BUCKET_US, type ListDelta } from './view.ts';

/** Counts the drawn messages that a branch sent in each `SENT_BUCKET_US` interval since time zero. */
export class SentCounts {
  private readonly counts: number[];
  /** The buckets before this index have not changed since the last delta. */
  private publishedUntil = 0;

  constructor(counts: number[] = []) {
    this.counts = counts;
  }

  count(packets: readonly Packet[]): void {
    const { counts } = this;
    for (const packet of packets) {
      if (shownMessageOf(packet) === null) continue;
      const range = Math.floor(packet.sentUs / SENT_BUCKET_US);
      while (counts.length <= range) counts.push(0);
      counts[range] = (counts[range] ?? 0) + 1;
      if (range < this.publishedUntil) this.publishedUntil = range;
    }
  }

  /** Returns the counts for a new branch, keeping the buckets that were complete at `atUs`. */
  fork(atUs: InstantUs): SentCounts {
    return new SentCounts(this.counts.slice(0, Math.floor(atUs / SENT_BUCKET_US)));
  }

  /** Returns the changes since the last call. */
  takeDelta(): ListDelta<number> {
    const keep = this.publishedUntil;
    this.publishedUntil = this.counts.length;
    return { keep, added: this.counts.slice(keep) };
  }

  /** Makes the next delta include all buckets. */
  resend(): void {
    this.publishedUntil = 0;
  }
}
