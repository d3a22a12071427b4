import type { InstantUs } from '../engine/kernel/units.ts';
import type { Packet } from '../engine/machine/contract.ts';
import { shownMessageOf } from './messages.ts';
import { SENT_STRETCH_US, type Grown } from './view.ts';

/** How many messages a line of commands sent in each stretch of `SENT_STRETCH_US` since virtual zero; of those that the stage would show. */
export class SentCounts {
  private readonly counts: number[];
  /** Nothing before this stretch has changed since it was told. */
  private toldUntil = 0;

  constructor(counts: number[] = []) {
    this.counts = counts;
  }

  count(packets: readonly Packet[]): void {
    const { counts } = this;
    for (const packet of packets) {
      if (shownMessageOf(packet) === null) continue;
      const stretch = Math.floor(packet.sentUs / SENT_STRETCH_US);
      while (counts.length <= stretch) counts.push(0);
      counts[stretch] = (counts[stretch] ?? 0) + 1;
      if (stretch < this.toldUntil) this.toldUntil = stretch;
    }
  }

  /** For a line that parts from this one: the stretches that were over by then. */
  fork(atUs: InstantUs): SentCounts {
    return new SentCounts(this.counts.slice(0, Math.floor(atUs / SENT_STRETCH_US)));
  }

  /** What has changed since the last call. */
  news(): Grown<number> {
    const keep = this.toldUntil;
    this.toldUntil = this.counts.length;
    return { keep, added: this.counts.slice(keep) };
  }

  /** The next news are all there is. */
  tellAnew(): void {
    this.toldUntil = 0;
  }
}
