import type { MachineEvent } from './contract.ts';

/**
 * A mutable binary heap of a machine's pending events, ordered by time, class, source and sequence. Checkpoints copy
 * it.
 */
export interface EventHeap {
  readonly items: MachineEvent[];
}

export function newEventHeap(items: readonly MachineEvent[] = []): EventHeap {
  return { items: items.slice() };
}

export function before(a: MachineEvent, b: MachineEvent): boolean {
  if (a.atUs !== b.atUs) return a.atUs < b.atUs;
  if (a.class !== b.class) return a.class < b.class;
  if (a.source !== b.source) return a.source < b.source;
  return a.sequence < b.sequence;
}

export function pushEvent(heap: EventHeap, event: MachineEvent): void {
  const items = heap.items;
  let at = items.length;
  items.push(event);
  while (at > 0) {
    const parent = (at - 1) >> 1;
    const above = items[parent];
    if (above === undefined || !before(event, above)) break;
    items[at] = above;
    at = parent;
  }
  items[at] = event;
}

export function peekEvent(heap: EventHeap): MachineEvent | undefined {
  return heap.items[0];
}

export function popEvent(heap: EventHeap): MachineEvent | undefined {
  const items = heap.items;
  const first = items[0];
  const last = items.pop();
  if (first === undefined || last === undefined || items.length === 0) return first;
  siftDown(items, last);
  return first;
}

/** Places `event` at the root and sifts it down. */
function siftDown(items: MachineEvent[], event: MachineEvent): void {
  const length = items.length;
  let at = 0;
  for (;;) {
    let child = 2 * at + 1;
    if (child >= length) break;
    const left = items[child] as MachineEvent;
    const right = items[child + 1];
    let min = left;
    if (right !== undefined && before(right, left)) {
      min = right;
      child += 1;
    }
    if (!before(min, event)) break;
    items[at] = min;
    at = child;
  }
  items[at] = event;
}
