const MARK_WIDTH = 14;
const LABEL_GAP = 10;
/** A label that stands beyond the other one gets an arrow towards its own mark. */
const ARROW_WIDTH = 16;

/**
 * Places the labels of one or two marks, which are in the order of their offsets. A label stands on the outer side of
 * its mark if there is room, and never right beside the other mark alone. Marks at one place stand side by side.
 * Returns null if the labels do not fit.
 */
export function placeMarkLabels<Mark extends { readonly x: number; readonly width: number }>(
  marks: readonly Mark[],
  width: number,
): readonly (Mark & { readonly labelX: number; readonly arrowX: number | null })[] | null {
  const overlap = Math.max(0, MARK_WIDTH - ((marks[1]?.x ?? Infinity) - (marks[0]?.x ?? 0)));
  const [first, second] = marks.map((mark, i) => ({ ...mark, x: mark.x + overlap * (i - 0.5) }));
  if (first === undefined) return [];
  const before = (x: number, mark: Mark): number => x - LABEL_GAP - mark.width;
  if (second === undefined)
    return [
      { ...first, arrowX: null, labelX: before(first.x, first) >= 0 ? before(first.x, first) : first.x + LABEL_GAP },
    ];
  const [outerLeft, outerRight] = [before(first.x, first), second.x + LABEL_GAP];
  const [innerLeft, innerRight] = [first.x + LABEL_GAP, before(second.x, second)];
  const choices = [
    [outerLeft, outerRight],
    [outerLeft, innerRight],
    [innerLeft, outerRight],
    [innerLeft, innerRight],
    [outerLeft, before(outerLeft, second) - ARROW_WIDTH],
    [outerRight + second.width + LABEL_GAP + ARROW_WIDTH, outerRight],
  ] as const;
  const isFree = (x: number, mark: Mark): boolean =>
    x >= 0 &&
    x + mark.width <= width &&
    [first, second].every((one) => one.x + MARK_WIDTH / 2 <= x || one.x - MARK_WIDTH / 2 >= x + mark.width);
  const [left, right] =
    choices.find(([a, b]) => isFree(a, first) && isFree(b, second) && (a + first.width < b || b + second.width < a)) ??
    [];
  if (left === undefined || right === undefined) return null;
  return [
    { ...first, labelX: left, arrowX: left > second.x ? left - ARROW_WIDTH / 2 : null },
    { ...second, labelX: right, arrowX: right < first.x ? right + second.width + ARROW_WIDTH / 2 : null },
  ];
}
