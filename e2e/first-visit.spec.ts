import { expect, test, type Locator, type Page } from '@playwright/test';
import { button, expectAllInvariantsHold, loadPage, setSpeed, waitForMachines } from './page-actions.ts';
import { keepPageUnchanged } from './lighter-page.ts';

/** The first journey of a new user. */

test.use({ contextOptions: { reducedMotion: 'no-preference' } });
test.beforeEach(({ page }) => keepPageUnchanged(page));

const card = (page: Page, name: string): Locator => page.getByRole('region', { name, exact: true });

/** Returns the offset and value of each record that a broker shows. */
function recordsOn(page: Page, brokerId: number): Promise<string[]> {
  return card(page, `Broker ${brokerId}`).locator('.record').allTextContents();
}

test('a message is replicated and read, and no record is lost through a failover and a reload', async ({ page }) => {
  await loadPage(page, '/');
  await waitForMachines(page);
  await expect(page.getByRole('heading', { level: 1 })).toContainText('Apache Kafka');
  await expect(page.getByRole('radio', { name: 'Replicas' })).toBeChecked();
  const controls = page.locator('button, a[href], input, select, textarea, summary, [tabindex]:not([tabindex="-1"])');
  expect.soft((await controls.filter({ visible: true }).allTextContents()).slice(31)).toEqual([]);

  await expect(page.locator('.control-pill')).toContainText('KRaft');
  await page.getByRole('textbox', { name: 'Message' }).fill('hello, <b>Kafka</b>');
  await button(page, 'Send').click();
  await expect(card(page, 'Consumer').locator('.mine')).toContainText('hello, <b>Kafka</b>');
  await button(page, 'Pause').click();
  for (const id of [1, 2, 3])
    await expect(card(page, `Broker ${id}`).locator('.record.mine')).toContainText('hello, <b>');

  await button(page, 'Kill the leader').click();
  await expect(card(page, 'Control plane').getByRole('timer')).toContainText('Session expires in');
  await button(page, 'Play').click();
  await expect(card(page, 'Buffered')).toContainText('order #');
  await setSpeed(page, 10);
  await expect(card(page, 'Broker 2')).toContainText('Leader');
  await button(page, 'Restart broker 1').click();
  await expect(card(page, 'Broker 1')).toContainText(/Follower\s*in sync/);

  await button(page, 'Pause').click();
  await expect(button(page, 'Play')).toBeVisible();
  await page.reload();
  await waitForMachines(page);
  await expect(card(page, 'Your message').locator('.done')).toHaveCount(6);
  await expect(page.locator('body')).not.toContainText(/\blost\b|data loss/i);

  // The producer numbers its orders from 1035. If none is missing or repeated, the message alone shifts their offsets.
  for (const id of [1, 2, 3]) {
    await expect(card(page, `Broker ${id}`).locator('.record.mine')).toContainText('hello, <b>');
    const orders = (await recordsOn(page, id)).filter((row) => row.includes('order #'));
    const rows = orders.map((row) => row.split('order #').map(Number));
    expect(new Set(rows.map(([offset = 0, number = 0]) => number - offset))).toEqual(new Set([1034]));
  }
  await expectAllInvariantsHold(page);
});
