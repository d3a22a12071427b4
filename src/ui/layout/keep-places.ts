/** Who is still there keeps the place, who is new takes the first that is free, so that a list of what comes and goes rests. What finds no place is left out. */
export function keepPlaces(
  places: readonly (number | null)[],
  present: readonly number[],
  placeCount: number,
): readonly (number | null)[] {
  const here = new Set(present);
  const kept = Array.from({ length: placeCount }, (_, i) => {
    const id = places[i] ?? null;
    return id !== null && here.delete(id) ? id : null;
  });
  const coming = [...here];
  return kept.map((id) => id ?? coming.shift() ?? null);
}
