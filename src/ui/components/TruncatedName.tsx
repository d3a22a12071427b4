import { useMemo } from 'react';
import type { View } from '../../projection/view.ts';
import { usePlayground } from '../context/playground-context.tsx';
import { measure } from '../interactions/measure.ts';
import { fitDistinctName } from '../layout/distinct-name.ts';
import type { TextStyle } from '../layout/text-measure.ts';

/** Renders a truncated but distinct name inside an SVG `text`. The full name appears on hover. */
export function TruncatedName({
  name,
  maxWidth: space,
  size,
  bold,
}: Required<Omit<TextStyle, 'mono'>> & { readonly name: string; readonly maxWidth: number }) {
  const kinds = usePlayground(({ view }) => namesByKind(view));
  const shown = useMemo(
    () => fitDistinctName(name, namesLike(name, kinds), { size, bold }, { width: space, measure }),
    [name, space, size, bold, kinds],
  );
  return (
    <>
      {shown}
      <title>{name}</title>
    </>
  );
}

const NAMES = new WeakMap<View, string>();

/** Returns the names of each kind as a JSON string, which stays equal while the rows change every frame. */
function namesByKind(view: View): string {
  const { partitions, producers, consumers, externals } = view;
  const names =
    NAMES.get(view) ??
    JSON.stringify([
      partitions.map((row) => row.key),
      partitions.map((row) => row.topic),
      producers.map((row) => row.name),
      consumers.map((row) => row.name),
      externals.map((row) => row.name),
      consumers.flatMap((row) => row.group ?? []),
    ]);
  NAMES.set(view, names);
  return names;
}

/** Returns all names of the same kind as `name`. */
function namesLike(name: string, kinds: string): readonly string[] {
  return [...new Set((JSON.parse(kinds) as readonly string[][]).filter((names) => names.includes(name)).flat())];
}
