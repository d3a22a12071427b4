/**
 * A bounded list of the newest items, oldest first. It may exceed `capacity` by a quarter, so that old items are
 * removed in bulk.
 */
export interface Ring<T> {
  readonly kept: number;
  readonly items: T[];
}

export function newRing<T>(kept: number): Ring<T> {
  return { kept, items: [] };
}

export function remember<T>({ kept, items }: Ring<T>, item: T): void {
  items.push(item);
  if (items.length >= kept * 1.25) items.splice(0, items.length - kept);
}
