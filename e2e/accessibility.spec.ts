import { expect, test, type Page } from '@playwright/test';
import { findings } from './axe-findings.ts';
import { byPalette, choose, DIALOGS_OF_THINGS, openFilledPanel, openMoment, openPanel, openLoading } from './reader.ts';
import { FAILOVER } from './scenes.ts';

/** axe looks at every view for what bars somebody from it. The views are moments of a run that stand still. */

const PANELS = [
  'Lens',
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
  await openMoment(page, FAILOVER, `theme=${theme}`);
}

for (const theme of ['dark', 'light'] as const) {
  test(
    `nothing serious on the wide page, in its panels, menus and dialogs: ${theme}`,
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
      await choose(page, 'Menu of Broker 2', /^Show details/);
      for (const name of PANELS) {
        await openFilledPanel(page, name);
        found[name] = await findings(page, name === 'Files' ? '.lower' : '.side');
      }
      await page.getByRole('button', { name: /^Close Files/ }).click();
      await page.getByRole('button', { name: /^Broker 2, running/ }).press('Enter');
      await expect(page.getByRole('menuitem').first()).toBeVisible();
      found['menu'] = await findings(page, '.menu');
      await page.getByRole('menuitem', { name: /^Cables/ }).click();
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

  test(`nothing serious on a phone: ${theme}`, async ({ browser }) => {
    const context = await browser.newContext({ viewport: { width: 390, height: 844 }, hasTouch: true });
    const page = await context.newPage();
    await openFailover(page, theme);
    const found: Record<string, readonly string[]> = { stage: await findings(page, 'html') };
    const nav = page.getByRole('navigation', { name: 'Parts of the page' });
    for (const [name, filled] of Object.entries({ Lens: 'dl', Events: '.event-moment', Flow: '.flow-bar' })) {
      await nav.getByRole('button', { name }).click();
      await expect(page.locator('.main').locator(filled).first()).toBeVisible();
      found[name] = await findings(page, '.main');
    }
    await nav.getByRole('button', { name: 'More' }).click();
    await expect(page.getByRole('menu')).toBeVisible();
    found['More'] = await findings(page, '.menu-list');
    expect(Object.fromEntries(Object.entries(found).filter(([, list]) => list.length > 0))).toEqual({});
    await context.close();
  });
}

test('the stage is told in words: who leads, who is in sync, what is committed', async ({ page }) => {
  await openFailover(page, 'dark');
  await expect(page.getByRole('status', { name: 'The partition in words' })).toHaveText(
    /orders-0: broker 2 leads in epoch 1\. In sync: 2, 3\. Down: 1\.\s*The log is committed to its end, offset 25\./,
  );
});

/** Looks at a part once `filled` is in it. */
async function expectNothingSerious(
  page: Page,
  { part, filled }: { readonly part: string; readonly filled: string },
): Promise<void> {
  await expect(page.locator(part).locator(filled).first()).toBeAttached({ timeout: 60_000 });
  expect.soft(await findings(page, part), `${part} with ${filled}`).toEqual([]);
}

test('nothing serious in what only a run fills: Why?, a message, the flow, the palette, futures and their comparison', async ({
  page,
}) => {
  await page.emulateMedia({ reducedMotion: 'reduce' });
  await openMoment(page, 'kill-the-leader?t=42s&why=replica:orders-0:1&view=flow');
  await expectNothingSerious(page, { part: '.lower', filled: '[role=option]' });
  await expectNothingSerious(page, { part: '.why-panel', filled: 'li' });
  await page.getByRole('radio', { name: 'Stage' }).click();
  await page.locator('.why-message').first().click();
  await openPanel(page, 'Details');
  await expectNothingSerious(page, { part: '.side', filled: '[role=treeitem]' });
  await page.keyboard.press('Control+k');
  await expectNothingSerious(page, { part: 'dialog', filled: '[role=option]' });
  await page.keyboard.press('Escape');
  await choose(page, 'Menu of Broker 2', /^Kill/);
  await expect(page.getByRole('button', { name: /^Broker 2, killed/ }).first()).toBeVisible();
  await page.locator('.transport').getByRole('button', { name: 'Pause' }).click();
  await page.getByRole('button', { name: '2 futures' }).click();
  await expectNothingSerious(page, { part: 'dialog', filled: 'li' });
  await page.getByRole('button', { name: 'Compare' }).click();
  await expectNothingSerious(page, { part: 'main', filled: 'text=killed here' });
});

test('nothing serious where records are lost: their mark is no button within a button', async ({ page }) => {
  await page.emulateMedia({ reducedMotion: 'reduce' });
  await openMoment(page, 'acks1-loses-data?t=47s');
  await expectNothingSerious(page, { part: 'main', filled: '.lost-mark' });
  await expectNothingSerious(page, { part: '.side', filled: '.lost-mark' });
});

test('nothing serious in the glossary, the sheet of keys, Save and Open, on a projector, while it loads and when it has failed', async ({
  page,
}) => {
  await openFailover(page, 'light');
  for (const wanted of ['glossary', 'keyboard', 'save as a file', 'open a file']) {
    await byPalette(page, wanted);
    await expectNothingSerious(page, { part: 'dialog', filled: 'header' });
    await page.keyboard.press('Escape');
    await expect(page.getByRole('dialog')).toBeHidden();
  }
  await byPalette(page, 'projector');
  await expect(page.locator('html')).toHaveAttribute('data-projector', 'true');
  await expectNothingSerious(page, { part: 'html', filled: '[data-host=b2]' });
  await openLoading(page);
  await expectNothingSerious(page, { part: 'html', filled: '.skeleton' });
  await page.route(/-worker-/, (route) => route.abort());
  await page.reload();
  await expectNothingSerious(page, { part: 'html', filled: '[role=alert]' });
});

test('nothing serious in the dialogs of a partition, a topic and the clients, and in the handout', async ({ page }) => {
  await page.emulateMedia({ reducedMotion: 'reduce' });
  await openMoment(page, 'rebalance?t=50s');
  for (const wanted of [...DIALOGS_OF_THINGS, 'Reset its offsets']) {
    await byPalette(page, wanted);
    await expectNothingSerious(page, { part: 'dialog.modal', filled: 'header' });
    await page.keyboard.press('Escape');
    await expect(page.getByRole('dialog')).toBeHidden();
  }
  await page.goto('/?handout&lang=en');
  await expectNothingSerious(page, { part: 'html', filled: 'tbody th' });
});

test('nothing serious in Korean, in a lesson, on the map of lessons, and embedded', async ({ page }) => {
  await page.emulateMedia({ reducedMotion: 'reduce' });
  await page.goto('/?lang=ko&theme=dark#/1/lesson/high-watermark?seed=7');
  await expect(page.locator('.transport .play')).toBeEnabled({ timeout: 60_000 });
  await expectNothingSerious(page, { part: 'html', filled: '.term[role=button]' });
  await byPalette(page, 'lessons');
  await expectNothingSerious(page, { part: 'dialog', filled: 'li button' });
  await page.setViewportSize({ width: 600, height: 400 });
  await page.goto(`/?embed=minimal&paused&lang=en#/1/${FAILOVER}`);
  await expectNothingSerious(page, { part: 'html', filled: '[aria-label^="Broker 2, running"]' });
});

test('nothing serious in a lesson’s prediction, task and outcome; on a phone the narrator is still read out', async ({
  page,
}) => {
  await page.emulateMedia({ reducedMotion: 'reduce' });
  await page.goto('/?lang=en&theme=light#/1/lesson/what-a-broker-remembers');
  await expect(page.getByText(/Broker 2 was killed/)).toBeVisible({ timeout: 60_000 });
  for (let step = 0; step < 3; step++) await page.keyboard.press('ArrowRight');
  await page.locator('.left-dock').getByRole('radio').last().check();
  await expectNothingSerious(page, { part: '.left-dock', filled: '.lesson-answers .term' });
  await page.getByRole('button', { name: 'Run it' }).click();
  await expectNothingSerious(page, { part: '.left-dock', filled: '.lesson-task' });
  await page.keyboard.press('ArrowRight');
  await expectNothingSerious(page, { part: '.left-dock', filled: '.lesson-verdict' });
  await page.setViewportSize({ width: 390, height: 844 });
  await expect(page.locator('.phone .narrator').getByRole('status')).toHaveText(/\w/);
});

test('with reduced motion the water is at its new level at once, and no style moves', async ({ page }) => {
  await openMoment(page, 'first-look?t=24s');
  const tag = page.locator('[data-host=b1] [data-term=highWatermark]');
  /** Plays until the high watermark changes, and says whether its tag has yet to leave its place then. */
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
  // Found and asked in one go: the run plays, and a mark that has left the page meanwhile has no style at all.
  const moving = await page.evaluate(() =>
    [...document.body.querySelectorAll('*')]
      .filter((one) => getComputedStyle(one).transitionDuration !== '0s' || one.getAnimations().length > 0)
      .map((one) => one.tagName),
  );
  expect(moving).toEqual([]);
});

test('wherever Tab leads on the page, the focus is seen', async ({ page }) => {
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
