import { expect, test, type Locator, type Page } from '@playwright/test';
import { centreOf, dragOver } from './drag.ts';
import { chooseFromMore, chooseMenuItem, openPaused, playhead, resize, runPaletteAction } from './page-actions.ts';
import { healthy, largeCluster } from './scenes.ts';

/** Tests dragging, zooming and painting on the stage. */

const broker = (page: Page, id: number): Locator => page.getByRole('button', { name: new RegExp(`^Broker ${id}, `) });
const cable = (page: Page, state: string): Locator =>
  page.getByRole('button', { name: `Network link Broker 1 – Broker 2: ${state}` });

test('links can be slowed, cut and restored by menu, pointer and keyboard', async ({ page }) => {
  await openPaused(page, healthy());

  await test.step('slows down and restores one link or all links of a machine', async () => {
    const slow = page.locator('.stage [data-host^=b]').filter({ hasText: 'slow link' });
    await page.getByRole('button', { name: /^Network link Broker 1 – Broker 3/ }).press('Enter');
    await page.getByRole('menuitem', { name: /^Add network delay/ }).click();
    await expect(slow).toHaveCount(2);
    await runPaletteAction(page, 'b1 b3 remove network delay');
    await expect(slow).toHaveCount(0);
    await chooseMenuItem(page, 'Menu of Broker 2', /^Network/, /^Add delay to all links/);
    await expect(slow).toHaveCount(3);
    await chooseMenuItem(page, 'Menu of Broker 2', /^Remove all delays/);
    await expect(slow).toHaveCount(0);
  });

  await test.step('cuts and heals a link by dragging between brokers, and still opens the menu on a click', async () => {
    await dragOver(page, broker(page, 1), broker(page, 2));
    await expect(page.getByText('Cut the link Broker 1 – Broker 2')).toBeVisible();
    await page.mouse.up();
    await expect(cable(page, 'cut')).toBeVisible();
    await expect(page.getByRole('menu')).toBeHidden();
    await dragOver(page, broker(page, 2), broker(page, 1));
    await expect(page.getByText('Restore the link Broker 2 – Broker 1')).toBeVisible();
    await page.mouse.up();
    await expect(cable(page, 'connected')).toBeVisible();
    await broker(page, 1).click();
    await expect(page.getByRole('menu')).toBeVisible();
    await page.keyboard.press('Escape');
  });

  await test.step('cuts a link with M, Tab and Enter, and cancels with Escape', async () => {
    await broker(page, 1).focus();
    await page.keyboard.press('m');
    const hint = page.locator('.carry [role="status"]');
    await expect(hint).toHaveText(/Tab to another machine/);
    for (let presses = 0; presses < 20 && !(await hint.innerText()).includes('Broker 2'); presses++)
      await page.keyboard.press('Tab');
    await expect(hint).toHaveText('Cut the link Broker 1 – Broker 2');
    await page.keyboard.press('Enter');
    await expect(cable(page, 'cut')).toBeVisible();
    await broker(page, 1).focus();
    await page.keyboard.press('m');
    await page.keyboard.press('Escape');
    await expect(hint).toBeHidden();
  });

  await test.step('a dragged link follows the pointer on a shrunk and an enlarged stage', async () => {
    await resize(page, 568, 300);
    await expect(page.locator('.stage-fit')).toHaveAttribute('data-scale', /^0/);
    await expectLinkUnderPointer(page);
    await runPaletteAction(page, 'projector');
    await expect(page.locator('html')).toHaveAttribute('data-projector', 'true');
    await resize(page, 1280, 720);
    await expectLinkUnderPointer(page);
  });
});

/** Asserts that a link dragged to broker 3 ends under the pointer on a scaled stage. */
async function expectLinkUnderPointer(page: Page): Promise<void> {
  const at = await centreOf(broker(page, 3));
  await dragOver(page, broker(page, 1), broker(page, 3));
  const distance = async (): Promise<number> => {
    const hand = await centreOf(page.locator('.carry circle').last());
    return Math.hypot(hand.x - at.x, hand.y - at.y);
  };
  await expect.poll(distance).toBeLessThan(3);
  await page.mouse.up();
}

test('a large cluster is drawn as bars', async ({ page }) => {
  await openPaused(page, largeCluster());

  await test.step('zooms from bars to tanks with the wheel, shows the minimap, and resets with 0', async () => {
    const tank = page.getByRole('button', { name: /^orders-0: .*high watermark/ });
    const map = page.getByRole('img', { name: /^Overview of the stage/ });
    await expect(tank).toHaveCount(0);
    await expect(map).toBeHidden();
    const { x, y } = await centreOf(broker(page, 2));
    await page.mouse.move(x, y);
    for (let turn = 0; turn < 2; turn++) await page.mouse.wheel(0, -300);
    await expect(tank).not.toHaveCount(0);
    await expect(broker(page, 2)).toBeInViewport({ ratio: 0.9 });
    await expect(broker(page, 12)).not.toBeInViewport();
    const box = await map.boundingBox();
    if (box === null) throw new Error('expected a map');
    await page.mouse.click(box.x + box.width - 12, box.y + box.height * 0.75);
    await expect(broker(page, 12)).toBeInViewport();
    await page.getByRole('group', { name: 'Cluster' }).focus();
    await page.keyboard.press('0');
    await expect(map).toBeHidden();
    await expect(tank).toHaveCount(0);
  });

  await test.step('bars that were repainted one by one are those of a stage that is painted whole', async () => {
    await expect(page.locator(BARS)).toHaveCount(1);
    await maxPixelDifference(page, 'keep');
    await page.getByRole('button', { name: 'Play', exact: true }).click();
    // All bars of one card change at once, followed by a few on other cards.
    await runPaletteAction(page, 'kill broker 2');
    await expect(page.getByRole('button', { name: /^Broker 2, (?!running)/ })).toBeVisible();
    await expect(playhead(page)).not.toHaveText(await playhead(page).innerText());
    await page.getByRole('button', { name: 'Pause', exact: true }).click();
    await expect(page.locator(BARS)).toHaveCount(1);
    expect(await maxPixelDifference(page, 'keep')).toBeGreaterThan(100);
    // The last view arrives a few frames after the pause.
    await expect.poll(() => maxPixelDifference(page, 'keep'), { intervals: [500] }).toBe(0);
    const switchTheme = (): Promise<void> => chooseFromMore(page, /^(Light|Dark) theme/);
    await switchTheme();
    await expect.poll(() => maxPixelDifference(page, 'compare')).toBeGreaterThan(100);
    await switchTheme();
    await expect.poll(() => maxPixelDifference(page, 'compare')).toBeLessThanOrEqual(ROUNDING);
  });
});

const BARS = '.sprites[aria-hidden] canvas';
/**
 * The tolerance per colour channel, out of 255. Clipping changes edge blending by up to 17; a missed bar differs by
 * 249.
 */
const ROUNDING = 32;

/** Returns the largest channel difference between the bars' pixels and the last saved ones. */
function maxPixelDifference(page: Page, then: 'keep' | 'compare'): Promise<number> {
  return page.locator(BARS).evaluate((canvas: HTMLCanvasElement, keeps) => {
    const keeper: Window & { kept?: Uint8ClampedArray } = window;
    const ground = new OffscreenCanvas(canvas.width, canvas.height).getContext('2d');
    if (ground === null) throw new Error('expected a canvas');
    ground.fillRect(0, 0, canvas.width, canvas.height);
    ground.drawImage(canvas, 0, 0);
    const { data } = ground.getImageData(0, 0, canvas.width, canvas.height);
    let greatest = 0;
    for (const [i, value] of data.entries()) greatest = Math.max(greatest, Math.abs(value - (keeper.kept?.[i] ?? 0)));
    if (keeps) keeper.kept = data;
    return greatest;
  }, then === 'keep');
}
