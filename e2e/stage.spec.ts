import { expect, test, type Locator, type Page } from '@playwright/test';
import {
  chooseFromMore,
  runPaletteAction,
  readPartitionState,
  openPaused,
  setSpeed,
  switchLanguage,
  nextFrames,
} from './page-actions.ts';
import { HEALTHY, LARGE_CLUSTER, clusterLink, FAILOVER, ZOMBIE } from './scenes.ts';

/** Tests dragging, zooming and the minimap on the stage, and that no text overlaps. */

async function openScene(page: Page, scene: string): Promise<void> {
  page.on('pageerror', (error) => {
    throw error;
  });
  await openPaused(page, scene);
  await expect(page.getByRole('button', { name: /^Broker 1, / })).toBeVisible();
}

async function centreOf(thing: Locator): Promise<{ x: number; y: number }> {
  const box = await thing.boundingBox();
  if (box === null) throw new Error('expected it to be seen');
  return { x: box.x + box.width / 2, y: box.y + box.height / 2 };
}

/** Starts a drag at the centre of one element and moves it over the centre of another, without releasing. */
async function dragOver(page: Page, from: Locator, over: Locator): Promise<void> {
  const [start, end] = [await centreOf(from), await centreOf(over)];
  await page.mouse.move(start.x, start.y);
  await page.mouse.down();
  await page.mouse.move((start.x + end.x) / 2, (start.y + end.y) / 2, { steps: 3 });
  await page.mouse.move(end.x, end.y, { steps: 3 });
}

const broker = (page: Page, id: number): Locator => page.getByRole('button', { name: new RegExp(`^Broker ${id}, `) });
const cable = (page: Page, state: string): Locator =>
  page.getByRole('button', { name: `Network link Broker 1 – Broker 2: ${state}` });

test(
  'cuts and heals a link by dragging between brokers, and still opens the menu on a click',
  { tag: '@journey' },
  async ({ page }) => {
    await openScene(page, HEALTHY);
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
  },
);

test("draws a cut link's label above the packets and keeps it on the link when zoomed", async ({ page }) => {
  await openScene(page, HEALTHY);
  await broker(page, 1).click();
  await page.getByRole('menuitem', { name: /^Network/ }).click();
  await page.getByRole('menuitem', { name: 'Cut link to broker 3' }).click();
  // With this, a click reaches only what is drawn above the packets.
  await page.locator('.sprites').evaluate((layer) => layer.style.setProperty('pointer-events', 'auto'));
  await page.getByText('b1 ↔ b3', { exact: true }).click();
  await expect(page.getByRole('menuitem', { name: /^Restore the link/ })).toBeVisible();
  await page.keyboard.press('Escape');
  await page.getByRole('group', { name: 'Cluster' }).press('+');
  await expect(page.locator('.cable-labels .world')).toHaveAttribute('transform', /scale\(1\.5\)/);
  await runPaletteAction(page, 'zoom in');
  await expect(page.locator('.cable-labels .world')).toHaveAttribute('transform', /scale\(2\.25\)/);
});

test('cuts a link with M, Tab and Enter, and cancels with Escape', async ({ page }) => {
  await openScene(page, HEALTHY);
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

test('reassigns a partition that is dragged to a new broker', async ({ page }) => {
  test.setTimeout(180_000);
  await page.setViewportSize({ width: 1440, height: 900 });
  await openPaused(page, 'first-look?seed=1&do=4s:addBroker(brokerId=4)&t=24s');
  await expect(broker(page, 4)).toHaveAccessibleName(/^Broker 4, running/, { timeout: 60_000 });
  const replica = page.locator('[data-host="b3"]').getByRole('button', { name: /^orders-0: / });
  await dragOver(page, replica, broker(page, 4));
  await expect(page.getByText('Move orders-0 from Broker 3 to Broker 4')).toBeVisible();
  await page.mouse.up();
  await setSpeed(page, 10);
  await page.getByRole('button', { name: 'Play', exact: true }).click();
  await expect.poll(async () => (await readPartitionState(page)).isr, { timeout: 90_000 }).toBe('1 2 4');
});

test('zooms from bars to tanks with the wheel, shows the minimap, and resets with 0', async ({ page }) => {
  await openScene(page, LARGE_CLUSTER);
  const tank = page.getByRole('button', { name: /^orders-0: / });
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

test('bars that were repainted one by one are those of a stage that is painted whole', async ({ page }) => {
  await openPaused(page, clusterLink({ partitionCount: 102, atSeconds: 50 }));
  await expect(page.locator(BARS)).toHaveCount(1);
  await maxPixelDifference(page, 'keep');
  await page.getByRole('button', { name: 'Play', exact: true }).click();
  await expect(page.locator('.timeline .clock')).toHaveText(/^(00:5[1-9]|01:)/);
  // All bars of one card change at once, followed by a few on other cards.
  await runPaletteAction(page, 'kill broker 2');
  await expect(page.getByRole('button', { name: /^Broker 2, (?!running)/ })).toBeVisible();
  await expect(page.locator('.timeline .clock')).toHaveText(/^(00:5[4-9]|01:)/);
  await page.getByRole('button', { name: 'Pause', exact: true }).click();
  await expect(page.locator(BARS)).toHaveCount(1);
  expect(await maxPixelDifference(page, 'keep')).toBeGreaterThan(100);
  // The last view arrives a few frames after the pause.
  await expect.poll(() => maxPixelDifference(page, 'keep'), { intervals: [500] }).toBe(0);
  const switchTheme = (): Promise<void> => chooseFromMore(page, /^(Light|Dark) theme/);
  await switchTheme();
  await expect.poll(() => maxPixelDifference(page, 'compare')).toBeGreaterThan(100);
  await switchTheme();
  await expect.poll(() => maxPixelDifference(page, 'compare'), { timeout: 5000 }).toBeLessThanOrEqual(ROUNDING);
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

const SCENES = {
  failover: { link: FAILOVER, languages: ['en', 'ko', 'en', 'ko'] },
  zombie: { link: ZOMBIE, languages: ['ko', 'en', 'ko', 'en'] },
  'six brokers': {
    link: clusterLink({ brokerCount: 6, zookeeperCount: 5, partitionCount: 18, consumerCount: 3 }),
    languages: ['ko', 'en', 'en', 'ko'],
  },
  'twelve brokers': { link: LARGE_CLUSTER, languages: ['en', 'en', 'ko', 'ko'] },
} as const;
const SIZES = [
  { width: 1440, height: 900 },
  { width: 1280, height: 720 },
  { width: 1024, height: 768 },
  { width: 390, height: 844 },
] as const;
for (const [name, { link, languages }] of Object.entries(SCENES))
  test(`no text on the stage overlaps another or is clipped at any window size: ${name}`, async ({ page }) => {
    await openPaused(page, link);
    for (const [i, size] of SIZES.entries()) {
      await page.setViewportSize(size);
      await switchLanguage(page, languages[i] ?? 'en');
      await nextFrames(page);
      await expect(page.locator('svg.stage text').first()).toBeVisible();
      await expect.poll(() => page.evaluate(textOverlaps), { message: `at ${size.width}`, timeout: 5000 }).toEqual([]);
    }
  });

test('truncates no name of the default scenario at 1280 by 720, and frames consumer groups', async ({ page }) => {
  await page.setViewportSize({ width: 1280, height: 720 });
  await openPaused(page, 'first-look?t=24s');
  const cut = page.locator('svg.stage text', { hasText: '…' });
  await expect(page.locator('svg.stage')).toContainText('admin client');
  await expect(cut).toHaveCount(0);
  await switchLanguage(page, 'ko');
  await expect(page.locator('svg.stage')).toContainText('관리 클라이언트');
  await expect(cut).toHaveCount(0);
  await switchLanguage(page, 'en');
  await openPaused(page, 'rebalance?t=50s');
  // The caption takes the space of two consumers.
  await page.getByRole('region', { name: 'About this run' }).getByRole('button').click();
  // Click the name, because a glossary term in the centre would take the click.
  await page
    .getByRole('button', { name: 'group cooperative: rebalancing, gen 1' })
    .click({ position: { x: 20, y: 8 } });
  await expect(page.getByRole('tabpanel', { name: 'Clients' })).toContainText('coop-3');
  await expect(page.getByRole('button', { name: /^consumer (eager|coop)-/ })).toHaveCount(6);
  expect(await page.evaluate(textOverlaps)).toEqual([]);
});

test(
  "keeps a broker's menu short, and enters and leaves its submenus by keyboard",
  { tag: '@journey' },
  async ({ page }) => {
    await openScene(page, HEALTHY);
    await broker(page, 1).press('Enter');
    const item = (name: RegExp): Locator => page.getByRole('menuitem', { name });
    const press = async (...keys: readonly string[]): Promise<void> => {
      for (const key of keys) await page.keyboard.press(key);
    };
    await expect(item(/^Why/)).toBeFocused();
    await expect(item(/./)).toHaveCount(11);
    await press('End', 'ArrowUp', 'ArrowUp', 'ArrowUp', 'ArrowUp', 'ArrowRight', 'ArrowDown');
    await expect(item(/^Fill the disk/)).toBeFocused();
    await press('ArrowLeft');
    await expect(item(/^Disk/)).toBeFocused();
    await press('ArrowDown', 'Enter', 'Escape');
    await expect(item(/^Network/)).toBeFocused();
    await press('ArrowRight', 'ArrowRight', 'ArrowRight', 'ArrowRight', 'ArrowRight', 'ArrowLeft', 'Enter');
    await expect(cable(page, 'cut')).toBeVisible();
    await expect(broker(page, 1)).toBeFocused();
  },
);

test("enlarges the stage's text in projector mode, also beside a lesson, and maps the pointer correctly", async ({
  page,
}) => {
  await page.setViewportSize({ width: 1280, height: 720 });
  const nameWidth = async (): Promise<number> =>
    (await page.locator('svg.stage').getByText('Broker 2', { exact: true }).boundingBox())?.width ?? 0;
  await openScene(page, HEALTHY);
  const usual = await nameWidth();
  await openPaused(page, HEALTHY, 'projector');
  expect(await nameWidth()).toBeGreaterThan(usual * 1.2);
  await expect(page.locator('svg.stage')).toHaveAttribute('data-form', 'wide');
  expect(await page.evaluate(textOverlaps)).toEqual([]);
  const at = await expectLinkUnderPointer(page);
  await page.mouse.wheel(0, -200);
  await expect(page.locator('.stage-layers')).toHaveClass(/zoomed/);
  expect(Math.abs((await centreOf(broker(page, 3))).x - at.x)).toBeLessThan(20);
  await page.goto('/?lang=en&projector#/1/lesson/high-watermark?seed=7');
  await expect(page.getByText(/so every write goes to it first/)).toBeVisible({ timeout: 60_000 });
  await page.getByRole('radio', { name: 'Detailed' }).click();
  await expect(page.locator('svg.stage')).toHaveAttribute('data-form', 'wide');
  expect(await nameWidth()).toBeGreaterThan(usual * 1.08);
});

test('scales down the stage with all its clients on a small phone in landscape, and maps the pointer correctly', async ({
  page,
}) => {
  await page.setViewportSize({ width: 568, height: 300 });
  await openScene(page, HEALTHY);
  await expect(page.locator('.stage-fit')).toHaveAttribute('data-scale', /^0/);
  await expect(page.getByRole('button', { name: /^consumer consumer-1/ })).toBeInViewport({ ratio: 0.9999 });
  expect(await page.evaluate(textOverlaps)).toEqual([]);
  await expectLinkUnderPointer(page);
  await page.mouse.wheel(0, -200);
  expect((await page.locator('.stage-map').boundingBox())?.width).toBeLessThan(100);
});

/** Asserts that a link dragged to broker 3 ends under the pointer on a scaled stage, and returns that position. */
async function expectLinkUnderPointer(page: Page): Promise<{ readonly x: number; readonly y: number }> {
  const at = await centreOf(broker(page, 3));
  await dragOver(page, broker(page, 1), broker(page, 3));
  const distance = async (): Promise<number> => {
    const hand = await centreOf(page.locator('.carry circle').last());
    return Math.hypot(hand.x - at.x, hand.y - at.y);
  };
  await expect.poll(distance).toBeLessThan(3);
  await page.mouse.up();
  return at;
}

/**
 * Runs in the page and lists overlapping texts and texts outside the stage. It allows for glyphs being shorter than
 * their line boxes.
 */
function textOverlaps(): string[] {
  const stage = document.querySelector('svg.stage')?.getBoundingClientRect() ?? new DOMRect();
  const texts = [...document.querySelectorAll<SVGTextElement>('.stage-layers text')]
    .map((element) => {
      const { left, right, top, height } = element.getBoundingClientRect();
      const text = [...element.childNodes]
        .filter((node) => node.nodeType === Node.TEXT_NODE)
        .map((node) => node.textContent);
      return {
        text: text.join(''),
        left: left + 0.5,
        right: right - 0.5,
        top: top + height * 0.22,
        bottom: top + height * 0.8,
      };
    })
    .filter((box) => box.right > box.left);
  const faults = texts
    .filter(
      (box) => box.left < stage.left || box.right > stage.right || box.top < stage.top || box.bottom > stage.bottom,
    )
    .map((box) => `${box.text} is clipped`);
  texts.forEach((a, i) => {
    for (const b of texts.slice(i + 1))
      if (a.left < b.right && b.left < a.right && a.top < b.bottom && b.top < a.bottom)
        faults.push(`${a.text} and ${b.text}`);
  });
  return faults;
}

test('shows whole seconds while a large cluster plays, and milliseconds when paused', async ({ page }) => {
  await openScene(page, LARGE_CLUSTER);
  const clock = page.locator('.timeline .clock');
  await page.getByRole('button', { name: 'Play', exact: true }).click();
  await expect(clock).toHaveText(/^\d\d:\d\d$/);
  await page.getByRole('button', { name: 'Pause', exact: true }).click();
  await expect(clock).toHaveText(/^\d\d:\d\d\.\d{3}$/);
});
