import { expect, test } from '@playwright/test';
import { openPaused, openPanel, openLoading } from './page-actions.ts';
import { clusterLink, FAILOVER } from './scenes.ts';

/** Tests empty and error states. Storage and Worker failures are in browser-failures.spec.ts. */

test('offers to create a topic if there is none, and counts clients that do not fit', async ({ page }) => {
  await openPaused(page, 'first-look?t=12s');
  await expect(page.getByRole('button', { name: /^Broker 1, running/ })).toBeVisible();
  await expect(page.getByRole('tabpanel')).toHaveText('There is no topic yet. Create one.');
  await expect(page.getByRole('button', { name: 'Add a topic' })).toBeEnabled();
  await openPaused(page, clusterLink({ consumerCount: 16 }));
  const rest = /(\d+) more$/.exec(
    (await page.getByRole('button', { name: 'Add a consumer' }).locator('..').textContent()) ?? '',
  );
  await expect(page.getByRole('button', { name: /^consumer / })).toHaveCount(16 - Number(rest?.[1]));
});

test('searches and filters the event log, and offers a reset if nothing matches', async ({ page }) => {
  await openPaused(page, 'kill-the-leader?t=42s');
  await openPanel(page, 'Events');
  const panel = page.getByRole('tabpanel');
  const lines = panel.getByRole('listitem');
  await expect(lines.nth(8)).toBeVisible();
  const all = await lines.count();
  await panel.getByRole('searchbox').fill('as the leader');
  await expect(lines.filter({ hasNotText: 'lead' })).toHaveCount(0);
  await expect(lines.filter({ hasText: 'orders-1' })).not.toHaveCount(0);
  await panel.getByRole('combobox').last().selectOption('orders-0');
  await expect(lines.filter({ hasNotText: 'orders-0' })).toHaveCount(0);
  await expect(lines).not.toHaveCount(0);
  await panel.getByRole('searchbox').fill('no such word');
  await panel.locator('.empty').getByRole('button').click();
  await expect(lines).toHaveCount(all);
});

test('shows notices after the tab was hidden and when the network is lost', async ({ page, context }) => {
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
  await openPaused(page, FAILOVER);
  await page.getByRole('button', { name: 'Play', exact: true }).click();
  await expect(page.getByRole('button', { name: 'Pause', exact: true })).toBeVisible();
  const hide = (value: boolean): Promise<void> =>
    page.evaluate((is) => (window as unknown as { hide: (is: boolean) => void }).hide(is), value);
  await hide(true);
  await page.clock.fastForward(5000);
  await hide(false);
  await expect(page.getByText(/The cluster was paused while this tab was hidden/)).toBeVisible();
  await context.setOffline(true);
  await expect(page.getByText(/You are offline. The cluster keeps running/)).toBeVisible();
});

test('shows a skeleton while loading, and a message in an unsupported browser', async ({ page }) => {
  await openLoading(page);
  await expect(page.locator('.skeleton rect').nth(4)).toBeVisible();
  await page.addInitScript('delete Array.prototype.toSorted');
  await page.reload();
  await expect(page.getByText(/This browser is too old for Highwater/)).toBeVisible();
});

test('prints the stage and the narration without controls', async ({ page }) => {
  await openPaused(page, FAILOVER);
  await expect(page.getByRole('button', { name: /^Broker 2, running/ })).toBeVisible();
  await page.emulateMedia({ media: 'print' });
  await expect(page.locator('.stage')).toBeVisible();
  await expect(page.locator('.transport')).toBeHidden();
  await expect(page.locator('.share')).toBeHidden();
});

test('prints one sheet with every broker and the narration on any paper size, then restores the page', async ({
  page,
}) => {
  const script = page.waitForResponse(/print-sheet/);
  await page.goto('/?lang=en&theme=dark&paused#/1/kill-the-leader?t=38s');
  await page.evaluate(`import('${(await script).url()}')`);
  await expect(page.locator('.narrator-line')).toContainText('elected broker 2');
  await page.evaluate(`var sheet;
    new MutationObserver(() => (sheet ??= document.querySelector('.print-sheet')?.textContent)).observe(document.body, { childList: true })`);
  const pdf = (await page.pdf({ format: 'A4' })).toString('latin1');
  expect(pdf.match(/\/Type \/Page\b/g)).toHaveLength(1);
  expect(await page.evaluate('sheet')).toMatch(
    /Broker 1.*Broker 2.*Broker 3.*Kill the leader · 00:38.*elected broker 2/s,
  );
  await expect(page.locator('.print-sheet')).toHaveCount(0);
  await expect(page.locator('html')).toHaveAttribute('data-theme', 'dark');
});

test('reports blocked or missing Workers without blaming the engine', async ({ page, browser }) => {
  await page.addInitScript(`window.Worker = function () { throw new DOMException('not here', 'SecurityError'); }`);
  const other = await (await browser.newContext()).newPage();
  await other.route(/-worker-/, (route) => route.abort());
  for (const one of [page, other]) {
    await one.goto('/?lang=en');
    await expect(one.getByRole('alert')).toContainText('Part of Highwater failed to load');
    await expect(one.getByRole('button', { name: 'Reload' })).toBeVisible();
  }
  await other.context().close();
});
