/** The keys that lead to a part of a JSON value. */
export type Path = readonly string[];

/** Splits a place such as `task.hints[0]`. */
export function pathOf(place: string): Path {
  return place.match(/\w+/g) ?? [];
}

/** Returns a copy of a value in which one part is replaced. */
export function updateAt<T>(value: T, [key, ...rest]: Path, update: (part: unknown) => unknown): T {
  if (key === undefined) return update(value) as T;
  const part = updateAt((value as Readonly<Record<string, unknown>>)[key], rest, update);
  return (Array.isArray(value) ? value.with(Number(key), part) : { ...value, [key]: part }) as T;
}

/** Lists the strings, numbers, booleans and nulls in a value. */
export function leavesOf(
  value: unknown,
  path: Path = [],
): readonly { readonly path: Path; readonly value: string | number | boolean | null }[] {
  return typeof value === 'object' && value !== null
    ? Object.entries(value).flatMap(([key, part]) => leavesOf(part, [...path, key]))
    : [{ path, value: value as string | number | boolean | null }];
}
