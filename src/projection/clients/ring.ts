/**
 * A bounded list of the newest items, oldest first. It may exceed `capacity` by a quarter, so that old items are
 * removed in bulk.
 */
export interface Ring<T> {
  readonly kept: number;
  readonly items: T[];
}

export function newRing<T>(capacity: number): Ring<T> {
  return { kept: capacity, items: [] };
}

export function pushToRing<T>({ kept: capacity, items }: Ring<T>, item: T): void {
  items.push(item);
  if (items.length >= capacity * 1.25) items.splice(0, items.length - capacity);
}
