import type { LogState } from '../../engine/log/log-state.ts';
import type { ReceivedRequest, TrafficObserver } from '../gateway/traffic.ts';

const MAX_ENTRIES = 100_000;

/** The lowest offset from which each client id has fetched each partition. It shows where auto.offset.reset has put it. */
export class FetchStarts implements TrafficObserver {
  private readonly offsets = new Map<string, number>();

  received({ frame }: ReceivedRequest): void {
    if (frame.api !== 'Fetch') return;
    for (const { topic, topicId, partitions } of frame.body.topics)
      for (const { partition, fetchOffset } of partitions) {
        const key = `${topic || topicId} ${partition} ${frame.clientId}`;
        if (this.offsets.has(key) || this.offsets.size < MAX_ENTRIES)
          this.offsets.set(key, Math.min(fetchOffset, this.offsets.get(key) ?? Infinity));
      }
  }

  /** Returns whether a client began to read a log at its present high watermark, and so has nothing to commit. */
  beganAtEnd(clientId: string, { topic, topicId, partition, highWatermark }: LogState): boolean {
    const starts = [topic, topicId].map((name) => this.offsets.get(`${name} ${partition} ${clientId}`) ?? Infinity);
    return Math.min(...starts) === highWatermark;
  }
}
