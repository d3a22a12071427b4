import { expect, test, type Page } from '@playwright/test';
import { findings } from './axe-findings.ts';
import {
  runPaletteAction,
  chooseMenuItem,
  RESOURCE_DIALOGS,
  openLoadedPanel,
  openPaused,
  openPanel,
  openLoading,
} from './page-actions.ts';
import { FAILOVER } from './scenes.ts';

/** Runs axe on every view. Each view is a paused run at a fixed time. */

const PANELS = [
  'Partition',
  'Events',
  'Clients',
  'Znodes',
  'Metrics',
  'Details',
  'Configs',
  'Controller',
  'States',
  'Files',
] as const;

async function openFailover(page: Page, theme: string): Promise<void> {
  await page.emulateMedia({ reducedMotion: 'reduce' });
  await openPaused(page, FAILOVER, `theme=${theme}`);
}

for (const theme of ['dark', 'light'] as const) {
  test(
    `has no serious violations on the desktop page, its panels, menus and dialogs: ${theme}`,
    { tag: theme === 'dark' ? ['@journey'] : [] },
    async ({ page }) => {
      await page.setViewportSize({ width: 1440, height: 900 });
      await openFailover(page, theme);
      const found: Record<string, readonly string[]> = { page: await findings(page, 'html') };
      const side = page.getByRole('complementary', { name: 'Inspector' });
      await side.getByRole('button', { name: 'More' }).click();
      await expect(page.getByRole('menu')).toBeVisible();
      found['More'] = await findings(page, '.menu-list');
      await page.keyboard.press('Escape');
      await chooseMenuItem(page, 'Menu of Broker 2', /^Show details/);
      for (const name of PANELS) {
        await openLoadedPanel(page, name);
        found[name] = await findings(page, name === 'Files' ? '.lower' : '.side');
      }
      await page.getByRole('button', { name: /^Close Files/ }).click();
      await page.getByRole('button', { name: /^Broker 2, running/ }).press('Enter');
      await expect(page.getByRole('menuitem').first()).toBeVisible();
      found['menu'] = await findings(page, '.menu');
      await page.getByRole('menuitem', { name: /^Network/ }).click();
      found['submenu'] = await findings(page, '.menu');
      await page.keyboard.press('Escape');
      await page.getByRole('menuitem', { name: /^Terms/ }).click();
      found['terms'] = await findings(page, '.menu');
      await page.keyboard.press('Escape');
      await page.keyboard.press('Escape');
      for (const name of ['Add a topic', 'Add a broker', 'Scenarios', 'Share']) {
        await page.getByRole('button', { name, exact: true }).click();
        await expect(page.getByRole('dialog')).toBeVisible();
        found[name] = await findings(page, 'dialog');
        await page.keyboard.press('Escape');
        await expect(page.getByRole('dialog')).toBeHidden();
      }
      expect(Object.fromEntries(Object.entries(found).filter(([, list]) => list.length > 0))).toEqual({});
    },
  );

  test(`has no serious violations on a phone: ${theme}`, async ({ browser }) => {
    const context = await browser.newContext({ viewport: { width: 390, height: 844 }, hasTouch: true });
    const page = await context.newPage();
    await openFailover(page, theme);
    const found: Record<string, readonly string[]> = { stage: await findings(page, 'html') };
    const nav = page.getByRole('navigation', { name: 'Page sections' });
    for (const [name, filled] of Object.entries({ Partition: 'dl', Events: '.event-moment', Flow: '.flow-bar' })) {
      await nav.getByRole('button', { name }).click();
      await expect(page.locator('.main').locator(filled).first()).toBeVisible();
      found[name] = await findings(page, '.main');
    }
    await nav.getByRole('button', { name: 'Panels' }).click();
    await expect(page.getByRole('menu')).toBeVisible();
    found['More'] = await findings(page, '.menu-list');
    expect(Object.fromEntries(Object.entries(found).filter(([, list]) => list.length > 0))).toEqual({});
    await context.close();
  });
}

test('describes the leader, ISR and high watermark to screen readers', async ({ page }) => {
  await openFailover(page, 'dark');
  await expect(page.getByRole('status', { name: 'Partition summary' })).toHaveText(
    /orders-0: broker 2 is the leader in leader epoch 1\. In sync: 2, 3\. Down: 1\.\s*All records are committed; the log end offset is 25\./,
  );
});

/** Checks part of the page once an element matching `filled` is in it. */
async function expectNothingSerious(
  page: Page,
  { part, filled }: { readonly part: string; readonly filled: string },
): Promise<void> {
  await expect(page.locator(part).locator(filled).first()).toBeAttached({ timeout: 60_000 });
  expect.soft(await findings(page, part), `${part} with ${filled}`).toEqual([]);
}

test('has no serious violations in Why?, message details, the flow, the palette, branches and their comparison', async ({
  page,
}) => {
  await page.emulateMedia({ reducedMotion: 'reduce' });
  await openPaused(page, 'kill-the-leader?t=42s&why=replica:orders-0:1&view=flow');
  await expectNothingSerious(page, { part: '.lower', filled: '[role=option]' });
  await expectNothingSerious(page, { part: '.why-panel', filled: 'li' });
  await page.getByRole('radio', { name: 'Stage' }).click();
  await page.locator('.why-message').first().click();
  await openPanel(page, 'Details');
  await expectNothingSerious(page, { part: '.side', filled: '[role=treeitem]' });
  await page.keyboard.press('Control+k');
  await expectNothingSerious(page, { part: 'dialog', filled: '[role=option]' });
  await page.keyboard.press('Escape');
  await chooseMenuItem(page, 'Menu of Broker 2', /^Kill/);
  await expect(page.getByRole('button', { name: /^Broker 2, killed/ }).first()).toBeVisible();
  await page.locator('.transport').getByRole('button', { name: 'Pause' }).click();
  await page.getByRole('button', { name: '2 branches' }).click();
  await expectNothingSerious(page, { part: 'dialog', filled: 'li' });
  await page.getByRole('button', { name: 'Compare' }).click();
  await expectNothingSerious(page, { part: 'main', filled: 'text=killed here' });
});

test('has no serious violations, such as nested buttons, when records are lost', async ({ page }) => {
  await page.emulateMedia({ reducedMotion: 'reduce' });
  await openPaused(page, 'acks1-loses-data?t=47s');
  await expectNothingSerious(page, { part: 'main', filled: '.lost-mark' });
  await expectNothingSerious(page, { part: '.side', filled: '.lost-mark' });
});

test('has no serious violations in the glossary, shortcuts, Save, Open, projector mode, and the loading and failed states', async ({
  page,
}) => {
  await openFailover(page, 'light');
  for (const wanted of ['glossary', 'keyboard', 'save as a file', 'open a file']) {
    await runPaletteAction(page, wanted);
    await expectNothingSerious(page, { part: 'dialog', filled: 'header' });
    await page.keyboard.press('Escape');
    await expect(page.getByRole('dialog')).toBeHidden();
  }
  await runPaletteAction(page, 'projector');
  await expect(page.locator('html')).toHaveAttribute('data-projector', 'true');
  await expectNothingSerious(page, { part: 'html', filled: '[data-host=b2]' });
  await openLoading(page);
  await expectNothingSerious(page, { part: 'html', filled: '.skeleton' });
  await page.route(/-worker-/, (route) => route.abort());
  await page.reload();
  await expectNothingSerious(page, { part: 'html', filled: '[role=alert]' });
});

test('has no serious violations in the partition, topic and client dialogs or the handout', async ({ page }) => {
  await page.emulateMedia({ reducedMotion: 'reduce' });
  await openPaused(page, 'rebalance?t=50s');
  for (const wanted of [...RESOURCE_DIALOGS, 'Reset offsets']) {
    await runPaletteAction(page, wanted);
    await expectNothingSerious(page, { part: 'dialog.modal', filled: 'header' });
    await page.keyboard.press('Escape');
    await expect(page.getByRole('dialog')).toBeHidden();
  }
  await page.goto('/?handout&lang=en');
  await expectNothingSerious(page, { part: 'html', filled: 'tbody th' });
});

test('has no serious violations in Korean, in a lesson, on the lesson map or when embedded', async ({ page }) => {
  await page.emulateMedia({ reducedMotion: 'reduce' });
  await page.goto('/?lang=ko&theme=dark#/1/lesson/high-watermark?seed=7');
  await expect(page.locator('.transport .play')).toBeEnabled({ timeout: 60_000 });
  await expectNothingSerious(page, { part: 'html', filled: '.term[role=button]' });
  await runPaletteAction(page, 'lessons');
  await expectNothingSerious(page, { part: 'dialog', filled: 'li button' });
  await page.setViewportSize({ width: 600, height: 400 });
  await page.goto(`/?embed=minimal&paused&lang=en#/1/${FAILOVER}`);
  await expectNothingSerious(page, { part: 'html', filled: '[aria-label^="Broker 2, running"]' });
});

test("has no serious violations in a lesson's prediction, task and outcome, and announces the narrator on a phone", async ({
  page,
}) => {
  await page.emulateMedia({ reducedMotion: 'reduce' });
  await page.goto('/?lang=en&theme=light#/1/lesson/what-a-broker-remembers');
  await expect(page.getByText(/Broker 2 was killed/)).toBeVisible({ timeout: 60_000 });
  for (let step = 0; step < 3; step++) await page.keyboard.press('ArrowRight');
  await page.locator('.left-dock').getByRole('radio').last().check();
  await expectNothingSerious(page, { part: '.left-dock', filled: '.lesson-answers .term' });
  await page.getByRole('button', { name: 'Try it' }).click();
  await expectNothingSerious(page, { part: '.left-dock', filled: '.lesson-task' });
  await page.keyboard.press('ArrowRight');
  await expectNothingSerious(page, { part: '.left-dock', filled: '.lesson-verdict' });
  await page.setViewportSize({ width: 390, height: 844 });
  await expect(page.locator('.phone .narrator').getByRole('status')).toHaveText(/\w/);
});

test('does not animate the water or any style with reduced motion', async ({ page }) => {
  await openPaused(page, 'first-look?t=24s');
  const tag = page.locator('[data-host=b1] [data-term=highWatermark]');
  /** Plays until the high watermark changes, and returns whether its tag has not moved yet. */
  const glides = (): Promise<boolean> =>
    tag.evaluate(
      (text) =>
        new Promise<boolean>((resolve) => {
          const place = (): string | null | undefined => text.parentElement?.getAttribute('transform');
          const before = place();
          const watch = new MutationObserver(() => {
            watch.disconnect();
            resolve(place() === before);
          });
          watch.observe(text, { characterData: true, childList: true, subtree: true });
        }),
    );
  await page.emulateMedia({ reducedMotion: 'reduce' });
  const stepped = glides();
  await page.locator('.transport .play').click();
  expect(await stepped).toBe(false);
  // Query and read styles in one call, because the run is playing and a removed element has no style.
  const moving = await page.evaluate(() =>
    [...document.body.querySelectorAll('*')]
      .filter((one) => getComputedStyle(one).transitionDuration !== '0s' || one.getAnimations().length > 0)
      .map((one) => one.tagName),
  );
  expect(moving).toEqual([]);
});

test('shows a visible focus indicator at every Tab stop', async ({ page }) => {
  await openFailover(page, 'dark');
  const stops: { readonly name: string; readonly isSeen: boolean }[] = [];
  while (stops.at(-1)?.name !== 'Speed') {
    await page.keyboard.press('Tab');
    const stop = await page.evaluate(() => {
      const focused = document.activeElement as HTMLElement;
      const look = (): string =>
        [focused, ...focused.querySelectorAll('*')]
          .flatMap((element) => [getComputedStyle(element), getComputedStyle(element, '::after')])
          .map((style) => [style.outlineStyle, style.stroke, style.opacity, style.boxShadow, style.background].join())
          .join();
      const withFocus = look();
      focused.blur();
      const isSeen = look() !== withFocus;
      focused.focus();
      return { name: focused.matches('.speed select') ? 'Speed' : (focused.ariaLabel ?? focused.textContent), isSeen };
    });
    stops.push(stop);
  }
  expect(stops.length).toBeGreaterThan(30);
  expect(stops.filter(({ isSeen }) => !isSeen)).toEqual([]);
});
