import { expect, test } from '@playwright/test';
import { runPaletteAction, openPaused, openPage, sharedLink } from './page-actions.ts';

test(
  'lists messages in the flow, opens one with Enter to show its fields and bytes, and links back to it',
  { tag: '@journey' },
  async ({ page, browser }) => {
    test.setTimeout(240_000);
    await openPage(page);
    await page.getByRole('radio', { name: 'Flow' }).click();
    const list = page.getByRole('listbox', { name: /messages, oldest first/ });
    await expect(list.getByRole('option', { name: /^Fetch \d+, Broker \d to Broker \d/ }).first()).toBeAttached({
      timeout: 60_000,
    });
    await page.getByRole('button', { name: 'Pause' }).click();

    await list.focus();
    await list.press('ArrowUp');
    await list.press('Enter');
    const panel = page.getByRole('tabpanel');
    const field = panel.getByRole('treeitem', { name: /CorrelationId/ });
    await field.click({ timeout: 60_000 });
    await expect(panel.getByText('CorrelationId is highlighted')).toBeVisible();
    await expect(panel.getByRole('slider', { name: 'Bytes' })).toBeVisible();
    const told = await field.innerText();

    const link = await sharedLink(page);
    expect(link).toContain('view=flow');
    const context = await browser.newContext({ storageState: await page.context().storageState() });
    const other = await context.newPage();
    await other.goto(link);
    await expect(other.getByRole('radio', { name: 'Flow' })).toBeChecked({ timeout: 60_000 });
    await expect(other.getByRole('treeitem', { name: /CorrelationId/ })).toHaveText(told.replace(/\s+/g, ' '), {
      timeout: 60_000,
      useInnerText: true,
    });
    await context.close();
  },
);

test('omits columns without messages on a phone, and does not clip the narrator', async ({ page }) => {
  await page.setViewportSize({ width: 390, height: 844 });
  await openPaused(page, 'first-look?t=24s&view=flow');
  await expect(page.locator('.flow-heads rect')).toHaveCount(5);
  await expect(page.locator('.flow-heads')).not.toContainText(/…|admin/);
  await openPaused(page, 'one-consumer-too-many?t=50s');
  await expect(page.locator('.narrator-line')).toContainText('consumer-4 has no partitions.');
  const isCut = (element: Element): boolean => element.scrollHeight > element.clientHeight + 4;
  expect(await page.locator('.narrator-line').evaluate(isCut)).toBe(false);
});

test("slopes a message's line by its latency, so a slow link is steeper", async ({ page }) => {
  const drops = (): Promise<number[]> =>
    page
      .locator('.flow-hit')
      .evaluateAll((paths: SVGPathElement[]) =>
        paths.map((path) => path.getPointAtLength(path.getTotalLength()).y - path.getPointAtLength(0).y),
      );
  const steepest = async (run: string): Promise<number> => {
    await openPaused(page, `first-look?${run}t=27s&view=flow`);
    await expect.poll(async () => (await drops()).length).toBeGreaterThan(5);
    const all = await drops();
    expect(Math.min(...all)).toBeGreaterThan(0);
    return Math.max(...all);
  };
  const usual = await steepest('');
  expect(await steepest('do=22s:slowLink(from=b1;to=b2;latencyMs=1200)&')).toBeGreaterThan(2 * usual);
});

test('draws event labels above the current-time line, and shows what a dead leader may have committed', async ({
  page,
}) => {
  await openPaused(page, 'first-look?t=24s&view=flow');
  await runPaletteAction(page, 'kill broker 1');
  const word = page.locator('.flow-drawing text', { hasText: /^killed$/ });
  await expect(word).toBeVisible();
  expect(
    await word.evaluate(
      (text) => document.querySelector('.flow-now')?.compareDocumentPosition(text) === Node.DOCUMENT_POSITION_FOLLOWING,
    ),
  ).toBe(true);
  await expect(page.locator('.sec.lens')).toContainText('consumers may have read that far');
});

test("collapses and expands all message fields from the palette, and keeps a highlighted field's size legible", async ({
  page,
}) => {
  await openPaused(page, 'first-look?t=24s&view=flow');
  const list = page.getByRole('listbox', { name: /messages, oldest first/ });
  await expect(list.getByRole('option').first()).toBeAttached();
  for (const key of ['ArrowUp', 'Enter']) await list.press(key);
  await page.getByRole('treeitem', { name: /CorrelationId/ }).click();
  // axe does not check the contrast of single-character text.
  await expect(page.locator('.meaning-row.lit small')).toHaveCSS(
    'color',
    await page.locator('.meaning-row.lit b').evaluate((name) => getComputedStyle(name).color),
  );
  await runPaletteAction(page, 'details expand all');
  await expect(page.locator('.message [aria-level="3"]').first()).toBeAttached();
  await runPaletteAction(page, 'details collapse all');
  await expect(page.locator('.message [aria-level="2"]')).toHaveCount(0);
});
