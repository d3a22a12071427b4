import { expect, test } from '@playwright/test';
import { byPalette, openMoment, openPage, sharedLink } from './reader.ts';

test(
  'the message flow tells who told whom what; Enter opens a message to its fields and bytes, and a link leads back to it',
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
    await expect(panel.getByText('CorrelationId is marked')).toBeVisible();
    await expect(panel.getByRole('slider', { name: 'Bytes' })).toBeVisible();
    const told = await field.innerText();

    const link = await sharedLink(page);
    expect(link).toContain('view=flow');
    const context = await browser.newContext();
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

test('on a phone those who are silent have no column, and the narrator below is cut nowhere', async ({ page }) => {
  await page.setViewportSize({ width: 390, height: 844 });
  await openMoment(page, 'first-look?t=24s&view=flow');
  await expect(page.locator('.flow-heads rect')).toHaveCount(5);
  await expect(page.locator('.flow-heads')).not.toContainText(/…|admin/);
  await openMoment(page, 'one-consumer-too-many?t=50s');
  await expect(page.locator('.narrator-line')).toContainText('consumer-4 none.');
  const isCut = (element: Element): boolean => element.scrollHeight > element.clientHeight + 4;
  expect(await page.locator('.narrator-line').evaluate(isCut)).toBe(false);
});

test('a line falls by the time that its message takes: over a slow cable it is steeper', async ({ page }) => {
  const drops = (): Promise<number[]> =>
    page
      .locator('.flow-hit')
      .evaluateAll((paths: SVGPathElement[]) =>
        paths.map((path) => path.getPointAtLength(path.getTotalLength()).y - path.getPointAtLength(0).y),
      );
  const steepest = async (run: string): Promise<number> => {
    await openMoment(page, `first-look?${run}t=27s&view=flow`);
    await expect.poll(async () => (await drops()).length).toBeGreaterThan(5);
    const all = await drops();
    expect(Math.min(...all)).toBeGreaterThan(0);
    return Math.max(...all);
  };
  const usual = await steepest('');
  expect(await steepest('do=22s:slowLink(from=b1;to=b2;latencyMs=1200)&')).toBeGreaterThan(2 * usual);
});

test('the word of an event lies over the line of the present and its packets; the lens says what a dead leader may have committed', async ({
  page,
}) => {
  await openMoment(page, 'first-look?t=24s&view=flow');
  await byPalette(page, 'kill broker 1');
  const word = page.locator('.flow-drawing text', { hasText: /^killed$/ });
  await expect(word).toBeVisible();
  expect(
    await word.evaluate(
      (text) => document.querySelector('.flow-now')?.compareDocumentPosition(text) === Node.DOCUMENT_POSITION_FOLLOWING,
    ),
  ).toBe(true);
  await expect(page.locator('.sec.lens')).toContainText('consumers may have read that far');
});

test('the palette folds and unfolds all fields of a message, and the size of a lit field can be read', async ({
  page,
}) => {
  await openMoment(page, 'first-look?t=24s&view=flow');
  const list = page.getByRole('listbox', { name: /messages, oldest first/ });
  await expect(list.getByRole('option').first()).toBeAttached();
  for (const key of ['ArrowUp', 'Enter']) await list.press(key);
  await page.getByRole('treeitem', { name: /CorrelationId/ }).click();
  // axe does not judge a text of one letter.
  await expect(page.locator('.meaning-row.lit small')).toHaveCSS(
    'color',
    await page.locator('.meaning-row.lit b').evaluate((name) => getComputedStyle(name).color),
  );
  await byPalette(page, 'details expand all');
  await expect(page.locator('.message [aria-level="3"]').first()).toBeAttached();
  await byPalette(page, 'details collapse all');
  await expect(page.locator('.message [aria-level="2"]')).toHaveCount(0);
});
