const MAX_LISTED = 12;

export type Items = readonly (string | number)[];

export function list(items: Items): string {
  const distinct = [...new Set(items)];
  const shown = distinct
    .slice(0, MAX_LISTED)
    .map((item) => String(item).slice(0, 120))
    .join(', ');
  return distinct.length > MAX_LISTED ? `${shown}, … (+${distinct.length - MAX_LISTED})` : shown;
}

export function idList(ids: readonly number[]): string {
  return ids.length > 60 ? `${ids.slice(0, 3).join(', ')}, …, ${ids.at(-1)}` : ids.join(', ');
}
