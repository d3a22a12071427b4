const MARK_WIDTH = 14;
const LABEL_GAP = 10;
/** A label may reach this far into the padding of its card. */
const OVERHANG = 10;
const MIN_FIRST_X = 16;
const MIN_SPACE_FOR_NUMBER = 40;

/**
 * Places the labels of one or two marks, which are in the order of their offsets. A label stands on the outer side of
 * its mark if there is room, and otherwise on the inner side. Marks at one place stand side by side.
 * Returns null if the labels do not fit.
 */
export function placeMarkLabels<Mark extends { readonly x: number; readonly width: number }>(
  marks: readonly Mark[],
  width: number,
): readonly (Mark & { readonly labelX: number })[] | null {
  const overlap = Math.max(0, MARK_WIDTH - ((marks[1]?.x ?? Infinity) - (marks[0]?.x ?? 0)));
  const [firstX = 0, secondX = Infinity] = marks.map((mark, i) => mark.x + overlap * (i - 0.5));
  // Close marks at the start of the lane move right, to leave room for a number before them.
  const leftX = secondX - firstX < MIN_SPACE_FOR_NUMBER ? Math.max(firstX, MIN_FIRST_X) : firstX;
  const [first, second] = marks.map((mark, i) => ({
    ...mark,
    x: i === 0 ? leftX : Math.max(secondX, leftX + MARK_WIDTH),
  }));
  if (first === undefined) return [];
  const before = (x: number, mark: Mark): number => x - LABEL_GAP - mark.width;
  if (second === undefined)
    return [{ ...first, labelX: before(first.x, first) >= 0 ? before(first.x, first) : first.x + LABEL_GAP }];
  const [outerLeft, outerRight] = [before(first.x, first), second.x + LABEL_GAP];
  const [innerLeft, innerRight] = [first.x + LABEL_GAP, before(second.x, second)];
  const choices = [
    [outerLeft, outerRight],
    [outerLeft, innerRight],
    [innerLeft, outerRight],
    [innerLeft, innerRight],
  ] as const;
  const isFree = (x: number, mark: Mark): boolean =>
    x >= -OVERHANG &&
    x + mark.width <= width + OVERHANG &&
    [first, second].every((one) => one.x + MARK_WIDTH / 2 <= x || one.x - MARK_WIDTH / 2 >= x + mark.width);
  const [left, right] =
    choices.find(([a, b]) => isFree(a, first) && isFree(b, second) && (a + first.width < b || b + second.width < a)) ??
    [];
  if (left === undefined || right === undefined) return null;
  return [
    { ...first, labelX: left },
    { ...second, labelX: right },
  ];
}
