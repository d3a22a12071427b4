import { expect, test } from '@playwright/test';
import { choose, openMoment, openPanel, runs, hasMachines, openLoading } from './reader.ts';
import { clusterLink, FAILOVER } from './scenes.ts';

/** States that people forget. What a browser does to storage and Workers is in bad-host.spec.ts. */

test.describe('somebody who was never here', () => {
  test.use({ storageState: { cookies: [], origins: [] } });

  test('is told three things where the narrator speaks, and never again', async ({ page }) => {
    await page.goto('/?lang=en');
    await expect(page.getByText(/^Records land in the tanks dry/)).toBeVisible();
    await page.getByRole('button', { name: 'Next', exact: true }).click();
    await page.getByRole('button', { name: 'Next', exact: true }).click();
    await page.getByRole('button', { name: 'Got it' }).click();
    await expect(page.locator('.narrator .standing')).toBeVisible();
    await page.reload();
    await hasMachines(page);
    await expect(page.locator('.narrator .standing')).toBeVisible();
    await expect(page.getByRole('button', { name: 'Next', exact: true })).toBeHidden();
  });

  test('is told the moment of a link, and what comes of a first command', async ({ page }) => {
    const line = page.getByRole('status', { name: 'Narrator' });
    await page.goto('/?lang=en');
    await runs(page);
    await expect(line).toContainText('Records land in the tanks dry');
    const region = await line.elementHandle();
    await choose(page, 'Menu of Broker 2', /^Kill/);
    await expect(line).toContainText(/broker 2/i);
    expect(await region.evaluate((element) => element.isConnected)).toBe(true);
    await page.evaluate(() => localStorage.removeItem('highwater.greeted'));
    await openMoment(page, 'kill-the-leader?t=42s');
    await expect(line).toContainText(/broker \d/i);
  });
});

test('without a topic the page says so, and offers one; with too many clients it counts the rest', async ({ page }) => {
  await openMoment(page, 'first-look?t=12s');
  await expect(page.getByRole('button', { name: /^Broker 1, running/ })).toBeVisible();
  await expect(page.getByRole('tabpanel')).toHaveText('There is no topic yet. Create one.');
  await expect(page.getByRole('button', { name: 'Add a topic' })).toBeEnabled();
  await openMoment(page, clusterLink({ consumerCount: 16 }));
  const rest = /(\d+) more$/.exec(
    (await page.getByRole('button', { name: 'Add a consumer' }).locator('..').textContent()) ?? '',
  );
  await expect(page.getByRole('button', { name: /^consumer / })).toHaveCount(16 - Number(rest?.[1]));
});

test('the log is searched and filtered; where nothing is left it says so, and shows all again', async ({ page }) => {
  await openMoment(page, 'kill-the-leader?t=42s');
  await openPanel(page, 'Events');
  const panel = page.getByRole('tabpanel');
  const lines = panel.getByRole('listitem');
  await expect(lines.nth(8)).toBeVisible();
  const all = await lines.count();
  await panel.getByRole('searchbox').fill('to lead');
  await expect(lines.filter({ hasNotText: 'lead' })).toHaveCount(0);
  await expect(lines.filter({ hasText: 'orders-1' })).not.toHaveCount(0);
  await panel.getByRole('combobox').last().selectOption('orders-0');
  await expect(lines.filter({ hasNotText: 'orders-0' })).toHaveCount(0);
  await expect(lines).not.toHaveCount(0);
  await panel.getByRole('searchbox').fill('no such word');
  await panel.locator('.empty').getByRole('button').click();
  await expect(lines).toHaveCount(all);
});

test('a hidden tab says on return that the cluster stood still; a lost network, that it goes on', async ({
  page,
  context,
}) => {
  await page.addInitScript(() => {
    const hidden = { value: false };
    Object.defineProperty(document, 'hidden', { get: () => hidden.value });
    Object.assign(window, {
      hide: (value: boolean) => {
        hidden.value = value;
        document.dispatchEvent(new Event('visibilitychange'));
      },
    });
  });
  await page.clock.install();
  await openMoment(page, FAILOVER);
  await page.getByRole('button', { name: 'Play', exact: true }).click();
  await expect(page.getByRole('button', { name: 'Pause', exact: true })).toBeVisible();
  const hide = (value: boolean): Promise<void> =>
    page.evaluate((is) => (window as unknown as { hide: (is: boolean) => void }).hide(is), value);
  await hide(true);
  await page.clock.fastForward(5000);
  await hide(false);
  await expect(page.getByText(/While this tab was hidden, the cluster stood still/)).toBeVisible();
  await context.setOffline(true);
  await expect(page.getByText(/There is no network now. The cluster goes on/)).toBeVisible();
});

test('where the stage will stand its outline stands first, and a browser that is too old is told so', async ({
  page,
}) => {
  await openLoading(page);
  await expect(page.locator('.skeleton rect').nth(4)).toBeVisible();
  await page.addInitScript('delete Array.prototype.toSorted');
  await page.reload();
  await expect(page.getByText(/This browser is too old for Highwater/)).toBeVisible();
});

test('on paper stand the stage and what is told, without what can be pressed', async ({ page }) => {
  await openMoment(page, FAILOVER);
  await expect(page.getByRole('button', { name: /^Broker 2, running/ })).toBeVisible();
  await page.emulateMedia({ media: 'print' });
  await expect(page.locator('.stage')).toBeVisible();
  await expect(page.locator('.transport')).toBeHidden();
  await expect(page.locator('.share')).toBeHidden();
});

test('what is printed is one sheet with every broker and what is told, whatever the paper; then the page is as before', async ({
  page,
}) => {
  const script = page.waitForResponse(/print-sheet/);
  await page.goto('/?lang=en&theme=dark&paused#/1/kill-the-leader?t=38s');
  await page.evaluate(`import('${(await script).url()}')`);
  await expect(page.locator('.narrator-line')).toContainText('chose broker 2');
  await page.evaluate(`var sheet;
    new MutationObserver(() => (sheet ??= document.querySelector('.print-sheet')?.textContent)).observe(document.body, { childList: true })`);
  const pdf = (await page.pdf({ format: 'A4' })).toString('latin1');
  expect(pdf.match(/\/Type \/Page\b/g)).toHaveLength(1);
  expect(await page.evaluate('sheet')).toMatch(
    /Broker 1.*Broker 2.*Broker 3.*Kill the leader · 00:38.*chose broker 2/s,
  );
  await expect(page.locator('.print-sheet')).toHaveCount(0);
  await expect(page.locator('html')).toHaveAttribute('data-theme', 'dark');
});

test('where Workers are refused, or do not come, the page says so and blames no engine', async ({ page, browser }) => {
  await page.addInitScript(`window.Worker = function () { throw new DOMException('not here', 'SecurityError'); }`);
  const other = await (await browser.newContext()).newPage();
  await other.route(/-worker-/, (route) => route.abort());
  for (const one of [page, other]) {
    await one.goto('/?lang=en');
    await expect(one.getByRole('alert')).toContainText('A part of Highwater did not load');
    await expect(one.getByRole('button', { name: 'Reload' })).toBeVisible();
  }
  await other.context().close();
});
