import { ELLIPSIS, fitName, fitText, type Measure, type TextStyle } from './text-measure.ts';

/**
 * Truncates a name so that it stays distinct from the other `names`, keeping all or part of the word that differs. If
 * even that does not fit, it uses the name's index with a reserved prefix.
 */
export function fitDistinctName(
  name: string,
  names: readonly string[],
  style: TextStyle,
  space: { readonly width: number; readonly measure: Measure },
): string {
  const ambiguousWith = (shown: string): readonly string[] =>
    names.filter((other) => other !== name && canBeReadAs(shown, other));
  const plain = fitName(name, style, space);
  const ambiguous = plain === name ? [] : ambiguousWith(plain);
  if (ambiguous.length === 0) return plain;
  const headAnd = (from: number, tail: string): string =>
    fitText(name.slice(0, from) + ELLIPSIS, style, { ...space, width: space.width - space.measure(tail, style) }) +
    tail;
  const end = /-[^-]{1,6}$/.exec(name)?.[0] ?? '';
  const tries = [...new Set(ambiguous.map((other) => firstDifference(name, other)))].flatMap((at) => {
    const start = name.slice(0, at).search(/[^-._]*$/);
    const word = /^.[^-._]*/.exec(name.slice(start))?.[0] ?? '';
    const retained = [
      name.slice(start),
      ...[word, name.slice(at, at + 1)].flatMap((part) => [part + ELLIPSIS + end, part + ELLIPSIS]),
    ];
    return retained.map((tail) => (start === 0 && tail.startsWith(word) ? tail : headAnd(start, tail)));
  });
  const fits = (shown: string): boolean => space.measure(shown, style) <= space.width;
  const number = `#${names.indexOf(name) + 1}`;
  return (
    tries.find((shown) => fits(shown) && canBeReadAs(shown, name) && ambiguousWith(shown).length === 0) ??
    [headAnd(name.length, number)].find(fits) ??
    number
  );
}

/** Returns whether the truncated text could stand for the name or its suffix. */
function canBeReadAs(shown: string, name: string): boolean {
  return matchesTruncated(shown, name) || matchesTruncated(shown, name.replace(/.*-/, ''));
}

/** Matches a name against truncated text, treating each ellipsis as a wildcard. */
function matchesTruncated(shown: string, name: string): boolean {
  const [head = '', ...rest] = shown.split(ELLIPSIS);
  const tail = rest.pop();
  if (tail === undefined) return name === head;
  const between = name.slice(head.length, name.length - tail.length);
  return name.startsWith(head) && name.endsWith(tail) && rest.every((part) => between.includes(part));
}

/** Returns the index of the first difference, or the last index if `name` is a prefix of `other`. */
function firstDifference(name: string, other: string): number {
  let at = 0;
  while (at < name.length - 1 && name[at] === other[at]) at++;
  return at;
}
