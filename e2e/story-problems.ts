import type { Page } from '@playwright/test';
import { illegibleTexts } from './illegible-texts.ts';

/** Lists what spoils a frame of the stage: a part of the story that is out of view, an overlap, and a warning. */
export async function storyProblems(page: Page): Promise<string[]> {
  return [...Object.values(await page.evaluate(findProblems)).flat(), ...(await illegibleTexts(page))];
}

/** Lists the stage's cards and texts that cover another, and the messages that cover another or a button. */
export async function stageOverlaps(page: Page): Promise<string[]> {
  return [...(await page.evaluate(findProblems)).overlaps, ...(await illegibleTexts(page))];
}

function findProblems(): Record<'hidden' | 'overlaps' | 'warnings', string[]> {
  const stage = document.querySelector('.stage-frame')?.getBoundingClientRect() ?? new DOMRect();
  type Box = Pick<DOMRect, 'left' | 'top' | 'right' | 'bottom'>;
  const intersection = (a: Box, b: Box): Box => ({
    left: Math.max(a.left, b.left),
    top: Math.max(a.top, b.top),
    right: Math.min(a.right, b.right),
    bottom: Math.min(a.bottom, b.bottom),
  });
  const exceeds = ({ left, top, right, bottom }: Box, size: number): boolean =>
    right - left > size && bottom - top > size;
  /** Returns the area in which an element and its ancestors let its content be seen. */
  const clipOf = (element: Element | null): Box => {
    if (element === null) return { left: -Infinity, top: -Infinity, right: Infinity, bottom: Infinity };
    const outer = clipOf(element.parentElement);
    const clips = element.matches('.tank') || getComputedStyle(element).overflowY !== 'visible';
    return clips ? intersection(outer, element.getBoundingClientRect()) : outer;
  };
  const visibleBox = (element: Element): Box =>
    intersection(clipOf(element.parentElement), element.getBoundingClientRect());
  const all = (selector: string): Element[] => [...document.querySelectorAll(`.stage-frame :is(${selector})`)];
  const nameOf = (element: Element): string => (element.ariaLabel ?? element.textContent).slice(0, 60);
  const overlaps = (some: readonly Element[], others: readonly Element[] = some): string[] =>
    some.flatMap((a, i) =>
      others.slice(others === some ? i + 1 : 0).flatMap((b) => {
        const covers = exceeds(intersection(visibleBox(a), visibleBox(b)), 3) && !a.contains(b) && !b.contains(a);
        return covers ? [`${nameOf(a)} covers ${nameOf(b)}`] : [];
      }),
    );
  const hidden = all('.story-messages > .story-message, .message-trace, .simple-broker, .lane, .replica-cell').filter(
    (element) => {
      const [whole, seen] = [element.getBoundingClientRect(), visibleBox(element)];
      const isCut = whole.height - (seen.bottom - seen.top) > 2 || whole.width - (seen.right - seen.left) > 2;
      return isCut || whole.bottom > stage.bottom + 2;
    },
  );
  /** The middle of each line of text, because the boxes of adjacent lines overlap. */
  const lines = all('*').flatMap((element) => {
    // On a phone, the stage scrolls behind the opaque bar of the current message.
    if (element.closest('.story-messages, .current-message, .sr-only') !== null) return [];
    if (!element.checkVisibility({ visibilityProperty: true, opacityProperty: true })) return [];
    const range = document.createRange();
    const clip = clipOf(element);
    return [...element.childNodes].flatMap((node) => {
      if (!(node instanceof Text) || node.data.trim() === '') return [];
      range.selectNode(node);
      return [...range.getClientRects()].map(({ left, top, right, bottom, width, height }) => {
        const [dx, dy] = height > width && node.length > 3 ? [width / 4, 0] : [0, height / 4];
        return {
          node,
          box: intersection(clip, { left: left + dx, top: top + dy, right: right - dx, bottom: bottom - dy }),
        };
      });
    });
  });
  // A text that ends in an ellipsis has two boxes on one line.
  const coveredTexts = lines.flatMap((a, i) =>
    lines
      .slice(i + 1)
      .flatMap((b) =>
        a.node !== b.node && exceeds(intersection(a.box, b.box), 1) ? `"${a.node.data}" covers "${b.node.data}"` : [],
      ),
  );
  const labels = all('.story-messages > .story-message:not(.covered)');
  const cards = all('.simple-card, .grid-client, .broker-column, .cluster-strip');
  const warnings = [...document.querySelectorAll('[role=alert]:not(dialog:not([open]) *), .notices .notice')];
  return {
    hidden: hidden.map((element) => `${nameOf(element)} is out of view`),
    overlaps: [...overlaps(cards), ...coveredTexts, ...overlaps(labels), ...overlaps(labels, all('.btn'))],
    warnings: warnings.map((one) => `A warning says: ${nameOf(one)}`),
  };
}
