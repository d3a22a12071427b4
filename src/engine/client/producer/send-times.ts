import type { InstantUs } from '../../kernel/units.ts';
import { exactRecordSize } from '../../protocol/record-size.ts';
import { hardwareNsPerByte } from './compression.ts';
import type { ProducerState, Work } from './producer-state.ts';

/** The time that the application's thread has spent in send() since the process started. */
export interface SendTimes {
  /** The CPU time for compression, including all of the record that is being compressed. */
  readonly compressionNs: number;
  /** The time of the finished waits for buffer memory (`bufferpool-wait-time-ns-total`). */
  readonly bufferWaitUs: number;
  /** What the send() of the first blocked record is doing, unless it waits for metadata. */
  readonly current:
    | { readonly type: 'compressing'; readonly sinceUs: InstantUs; readonly untilUs: InstantUs }
    | { readonly type: 'allocating'; readonly sinceUs: InstantUs }
    | null;
}

export const NO_SEND_TIMES: SendTimes = { compressionNs: 0, bufferWaitUs: 0, current: null };

const NS_PER_US = 1000;

/** Returns the total time spent on compression and on waiting for buffer memory up to `nowUs`. */
export function sendTimesAt(
  { sendTimes: { compressionNs, bufferWaitUs, current } }: ProducerState,
  nowUs: InstantUs,
): { readonly compressionUs: number; readonly bufferWaitUs: number } {
  const remainingUs = current?.type === 'compressing' ? Math.max(0, current.untilUs - nowUs) : 0;
  return {
    compressionUs: Math.floor(compressionNs / NS_PER_US) - remainingUs,
    bufferWaitUs: bufferWaitUs + (current?.type === 'allocating' ? nowUs - current.sinceUs : 0),
  };
}

/** Returns whether the application's thread is compressing the first blocked record. */
export function isCompressing({ sendTimes }: ProducerState): boolean {
  return sendTimes.current?.type === 'compressing';
}

/**
 * Starts to compress a record on the application's thread (MemoryRecordsBuilder.append). Returns false if that takes
 * no time, or if the record has been compressed already.
 */
export function startCompression(work: Work, upperBound: number): boolean {
  const nsPerByte = hardwareNsPerByte(work.state);
  const before = work.state.sendTimes;
  if (nsPerByte === undefined || before.current !== null) return false;
  const sizeBytes = exactRecordSize(upperBound, { timestampDelta: 0, offsetDelta: 0 });
  const compressionNs = before.compressionNs + sizeBytes * nsPerByte;
  // Rounding the total lets fractions of a microsecond add up.
  const durationUs = Math.floor(compressionNs / NS_PER_US) - Math.floor(before.compressionNs / NS_PER_US);
  const { nowUs } = work.scope.context;
  work.state.sendTimes = {
    compressionNs,
    bufferWaitUs: before.bufferWaitUs,
    current: durationUs === 0 ? null : { type: 'compressing', sinceUs: nowUs, untilUs: nowUs + durationUs },
  };
  return durationUs > 0;
}

/** Starts to count the time for which send() waits for buffer memory (BufferPool.allocate). */
export function startAllocation(work: Work): void {
  const { compressionNs, bufferWaitUs } = work.state.sendTimes;
  const current = { type: 'allocating', sinceUs: work.scope.context.nowUs } as const;
  work.state.sendTimes = { compressionNs, bufferWaitUs, current };
}

/** Adds the wait of a send() that has returned or failed to the total. */
export function endSend(work: Work): void {
  const { compressionNs, current } = work.state.sendTimes;
  if (current === null) return;
  const { bufferWaitUs } = sendTimesAt(work.state, work.scope.context.nowUs);
  work.state.sendTimes = { compressionNs, bufferWaitUs, current: null };
}
