import type { Page } from '@playwright/test';

/**
 * Returns the HTML texts that are clipped. Text that can be scrolled into view, and text only for screen readers, do
 * not count.
 */
export function clippedTexts(page: Page): Promise<string[]> {
  return page.evaluate(findClippedTexts);
}

/** The in-page part of the check, usable from any browser driver. */
function findClippedTexts(): string[] {
  const isClippedBy = (
    box: HTMLElement | null,
    lines: readonly DOMRect[],
    axes: readonly ('overflowX' | 'overflowY')[],
  ): boolean => {
    if (box === null || box === document.body) return false;
    const style = getComputedStyle(box);
    const { left, right, top, bottom } = box.getBoundingClientRect();
    const isBeyond = {
      overflowX: lines.some((line) => line.left < left - 0.5 || line.right > right + 0.5),
      // A line box is taller than its glyphs.
      overflowY: lines.some((line) => line.top + line.height / 4 < top || line.bottom - line.height / 4 > bottom),
    };
    if (axes.some((axis) => /hidden|clip/.test(style[axis]) && isBeyond[axis]))
      return Math.min(right - left, bottom - top) > box.currentCSSZoom + 0.1;
    const fixed = axes.filter((axis) => !/auto|scroll/.test(style[axis]));
    return isClippedBy(box.parentElement, lines, fixed);
  };
  const cut = new Set<string>();
  const texts = document.createTreeWalker(document.body, NodeFilter.SHOW_TEXT);
  const range = document.createRange();
  for (let text = texts.nextNode(); text !== null; text = texts.nextNode()) {
    const owner = text.parentElement;
    if (
      !(owner instanceof HTMLElement) ||
      text.textContent?.trim() === '' ||
      !owner.checkVisibility({ visibilityProperty: true })
    )
      continue;
    range.selectNodeContents(text);
    if (isClippedBy(owner, [...range.getClientRects()], ['overflowX', 'overflowY']))
      cut.add(`${owner.closest('[class]')?.className}: ${text.textContent}`);
  }
  return [...cut];
}
