/**
 * Assigns items to stable slots. Existing items keep theirs, new ones take the first free slot, and any excess is
 * omitted.
 */
export function assignStableSlots(
  places: readonly (number | null)[],
  present: readonly number[],
  placeCount: number,
): readonly (number | null)[] {
  const here = new Set(present);
  const retained = Array.from({ length: placeCount }, (_, i) => {
    const id = places[i] ?? null;
    return id !== null && here.delete(id) ? id : null;
  });
  const coming = [...here];
  return retained.map((id) => id ?? coming.shift() ?? null);
}
