/**
 * Memoizes a function that joins two names. The same few names are built for every packet and sample, and each new
 * string would have to be flattened and hashed for its map lookup.
 */
export function joinedNames(
  join: (first: string, second: string) => string,
): (first: string, second: string) => string {
  const known = new Map<string, Map<string, string>>();
  return (first, second) => {
    let names = known.get(first);
    if (names === undefined) known.set(first, (names = new Map<string, string>()));
    let name = names.get(second);
    if (name === undefined) names.set(second, (name = join(first, second)));
    return name;
  };
}

/** Returns the name of a counter that is kept for each API, such as `requests.Produce`. */
export const apiCounterName = joinedNames((counter, api) => `${counter}.${api}`);
