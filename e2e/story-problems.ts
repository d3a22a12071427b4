/**
 * Runs in the page and lists what spoils a frame of Simple: a part of the story that is out of view, a card that covers
 * another, a message that covers another or a button, and a warning.
 */
export function storyProblems(): string[] {
  const stage = document.querySelector('.stage-frame')?.getBoundingClientRect() ?? new DOMRect();
  /** Returns the part of an element that its scrolling ancestors do not hide. */
  const visibleBox = (element: Element): Pick<DOMRect, 'left' | 'top' | 'right' | 'bottom'> => {
    let { left, top, right, bottom } = element.getBoundingClientRect();
    for (let parent = element.parentElement; parent !== null; parent = parent.parentElement) {
      if (getComputedStyle(parent).overflowY === 'visible') continue;
      const box = parent.getBoundingClientRect();
      [left, top] = [Math.max(left, box.left), Math.max(top, box.top)];
      [right, bottom] = [Math.min(right, box.right), Math.min(bottom, box.bottom)];
    }
    return { left, top, right, bottom };
  };
  const all = (selector: string): Element[] => [...document.querySelectorAll(`.stage-frame :is(${selector})`)];
  const nameOf = (element: Element): string => (element.ariaLabel ?? element.textContent).slice(0, 60);
  const overlaps = (some: readonly Element[], others: readonly Element[] = some): string[] =>
    some.flatMap((a, i) =>
      others.slice(others === some ? i + 1 : 0).flatMap((b) => {
        const [x, y] = [visibleBox(a), visibleBox(b)];
        const width = Math.min(x.right, y.right) - Math.max(x.left, y.left);
        const height = Math.min(x.bottom, y.bottom) - Math.max(x.top, y.top);
        return width > 3 && height > 3 && !a.contains(b) && !b.contains(a) ? [`${nameOf(a)} covers ${nameOf(b)}`] : [];
      }),
    );
  const hidden = all('.story-messages > .story-message, .message-trace, .simple-broker, .lane').filter((element) => {
    const [whole, seen] = [element.getBoundingClientRect(), visibleBox(element)];
    const isCut = whole.height - (seen.bottom - seen.top) > 2 || whole.width - (seen.right - seen.left) > 2;
    return isCut || whole.bottom > stage.bottom + 2;
  });
  const labels = all('.story-messages > .story-message:not(.covered)');
  return [
    ...hidden.map((element) => `${nameOf(element)} is out of view`),
    ...overlaps(all('.simple-card')),
    ...overlaps(labels),
    ...overlaps(labels, all('.btn')),
    ...[...document.querySelectorAll('[role=alert], .notices .notice')].map((one) => `A warning says: ${nameOf(one)}`),
  ];
}
