import { expect, test } from '@playwright/test';
import {
  chooseMenuItem,
  expectAllInvariantsHold,
  openPage,
  openPanel,
  setSpeed,
  sharedLink,
  waitUntilRunning,
} from './page-actions.ts';

test(
  'fails over the active controller, shows the metadata log and switches the mode',
  { tag: '@journey' },
  async ({ page }) => {
    await openPage(page, '/?mode=kraft');
    const active = page.getByRole('button', { name: /^c10\d, active$/ });
    const activeHost = async (): Promise<string> => ((await active.getAttribute('aria-label')) ?? '').slice(0, 4);
    const killed = await activeHost();
    await chooseMenuItem(page, `${killed}, active`, /^Kill/);
    await expect(page.getByRole('button', { name: `${killed}, killed` })).toBeVisible();
    await setSpeed(page, 2);
    await expect(active).toBeVisible({ timeout: 60_000 });
    const elected = (await activeHost()).slice(1);
    await expect(page.getByRole('status', { name: 'Narrator' })).toContainText(
      new RegExp(`controller ${elected}`, 'i'),
    );
    await page.getByRole('button', { name: 'Pause' }).click();
    await page.locator('.narrator').getByRole('button', { name: /Why/ }).first().click();
    await expect(page.getByRole('complementary', { name: 'Inspector' })).toContainText(
      new RegExp(`controller ${killed.slice(1)}`, 'i'),
    );

    await openPanel(page, 'Metadata');
    await expect(page.locator('.metadata-record.committed').first()).toContainText(`Controller ${elected} elected`);
    await expect(page.locator('.metadata-log')).not.toContainText('__consumer_offsets');
    await page.getByRole('checkbox', { name: /^Hide NoOpRecords/ }).uncheck();
    await expect(page.locator('.metadata-record').getByText('NoOpRecord').first()).toBeAttached();
    await expectAllInvariantsHold(page);
    expect(await sharedLink(page)).toMatch(/#\/1\/default-cluster\?seed=1&mode=kraft.*killProcess\(c10\d\)/);

    await chooseMenuItem(page, 'Kafka 4.4, KRaft', /^Switch to Kafka 3.9, ZooKeeper/);
    await expect(page.getByRole('button', { name: /^zk1, / })).toBeVisible({ timeout: 60_000 });
    await waitUntilRunning(page);
    await expect(page.getByRole('tabpanel', { name: 'Znodes' })).toBeVisible();
  },
);
