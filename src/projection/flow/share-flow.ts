import { share } from '../share.ts';
import type { FlowView } from './flow-view.ts';

/**
 * Returns `next` with unchanged messages, markers, ranges and waits replaced by the previous objects, matched by key
 * instead of position.
 */
export function shareFlow(before: FlowView | null, next: FlowView): FlowView {
  if (before === null) return next;
  const { messages, marks, ranges, waits } = next;
  return {
    ...share(before, { ...next, messages: [], marks: [], ranges: [], waits: [] }),
    messages: shareItems(before.messages, messages, ({ id }) => id),
    marks: shareItems(before.marks, marks, ({ key }) => key),
    ranges: shareItems(before.ranges, ranges, ({ fromUs }) => fromUs),
    waits: shareItems(before.waits, waits, ({ id }) => id),
  };
}

function shareItems<Item>(
  before: readonly Item[],
  next: readonly Item[],
  keyOf: (item: Item) => string | number,
): readonly Item[] {
  const known = new Map(before.map((item) => [keyOf(item), item]));
  const shared = next.map((item) => share(known.get(keyOf(item)), item));
  return shared.length === before.length && shared.every((item, i) => item === before[i]) ? before : shared;
}
