import type { Locator, Page } from '@playwright/test';

export async function centreOf(thing: Locator): Promise<{ x: number; y: number }> {
  const box = await thing.boundingBox();
  if (box === null) throw new Error('expected it to be seen');
  return { x: box.x + box.width / 2, y: box.y + box.height / 2 };
}

/** Starts a drag at the centre of one element and moves it over the centre of another, without releasing. */
export async function dragOver(page: Page, from: Locator, over: Locator): Promise<void> {
  const [start, end] = [await centreOf(from), await centreOf(over)];
  await page.mouse.move(start.x, start.y);
  await page.mouse.down();
  await page.mouse.move((start.x + end.x) / 2, (start.y + end.y) / 2, { steps: 3 });
  await page.mouse.move(end.x, end.y, { steps: 3 });
}
