/**
 * Joins two names, each pair once. The same few are asked for with every packet and sample, and a text that was just joined has to be copied and
 * hashed before a map can look it up.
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
