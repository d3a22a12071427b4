import { isMemoryExhausted } from '../../engine/client/producer/accumulator.ts';
import type { ProducerState } from '../../engine/client/producer/producer-state.ts';
import { isCompressing } from '../../engine/client/producer/send-times.ts';

/** Returns what the application's send() waits for. A send() that compresses a record is busy, and does not wait. */
export function sendBlockedOn(state: ProducerState): 'memory' | 'metadata' | null {
  if (state.blocked.length === 0 || isCompressing(state)) return null;
  return isMemoryExhausted({ state }) ? 'memory' : 'metadata';
}
