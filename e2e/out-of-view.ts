import type { Page } from '@playwright/test';

/** Lists the goals, buttons and parts of the stage that need scrolling, or that stick out of their card. */
export function outOfView(page: Page): Promise<string[]> {
  return page.evaluate(() => {
    const parts = document.querySelectorAll(
      '.lesson-goals li, :is(.lesson-actions, .lesson-foot, .top, .time, .simple-stage, .partitions-stage, .cluster-stage) button, .grid-client, .simple-card, .simple-card :is(p, .role > span)',
    );
    return [...parts].flatMap((part) => {
      const box = part.getBoundingClientRect();
      const frames = [
        '.simple-card',
        '.simple-stage',
        '.partitions-stage',
        '.cluster-stage',
        '[data-scrolls]',
        '.lesson-body',
        '.left-dock',
        'body',
      ].flatMap((selector) => part.closest(selector)?.getBoundingClientRect() ?? []);
      const isOutside = frames.some(
        ({ left, top, right, bottom }) =>
          Math.max(left - box.left, top - box.top, box.right - right, box.bottom - bottom) > 1,
      );
      return box.width > 0 && isOutside ? [`${part.className}: ${part.textContent.slice(0, 40)}`] : [];
    });
  });
}
