import { EVENT_CLASS, type MachineEvent } from '../src/engine/machine/contract.ts';
import { newEventHeap, peekEvent, popEvent, pushEvent, type EventHeap } from '../src/engine/machine/event-heap.ts';

/** Roughly the number of pending events in the benchmark cluster. */
const PENDING_EVENTS = 128;

/**
 * Creates the baseline: an event heap that only pops the earliest event and pushes another. Engine steps are reported
 * as multiples of this cost, so that results are comparable across machines.
 */
export function newBaselineHeap(): EventHeap {
  const heap = newEventHeap();
  for (let i = 0; i < PENDING_EVENTS; i++) pushEvent(heap, eventAt(i * 37, i));
  return heap;
}

export function cycleHeap(heap: EventHeap, eventCount: number): void {
  for (let i = 0; i < eventCount; i++) {
    const event = popEvent(heap);
    if (event === undefined) throw new Error('the heap ran dry');
    pushEvent(heap, eventAt(event.atUs + 1 + ((event.sequence * 7919) % 4093), event.sequence + 1));
  }
  if (peekEvent(heap) === undefined) throw new Error('the heap ran dry');
}

function eventAt(atUs: number, sequence: number): MachineEvent {
  return {
    atUs,
    class: EVENT_CLASS.timer,
    source: sequence % 9,
    sequence,
    input: { type: 'writeBack', boot: sequence },
  };
}
