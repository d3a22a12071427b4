import { readFileSync } from 'node:fs';
import { expect, test } from '@playwright/test';
import { outOfView } from './out-of-view.ts';
import { button, chooseLevel, loadPage, pause, runPaletteAction, setSpeed, waitForMachines } from './page-actions.ts';

test.use({ viewport: { width: 1366, height: 650 } });

test('a key stays in one lane, and the records of a killed consumer are processed twice', async ({ page }) => {
  const region = (name: string) => page.getByRole('region', { name, exact: true });
  await loadPage(page, '/');
  await waitForMachines(page);
  await chooseLevel(page, 'Partitions');
  await button(page, 'Pause the sample records').click();
  await setSpeed(page, 5);

  for (const partition of [1, 2]) {
    await button(page, 'Add partition').click();
    await expect(region(`Partition ${partition}`)).toContainText('Leader: broker');
  }
  await button(page, 'Remove a partition').click();
  await expect(page.locator('.notices')).toContainText('Kafka cannot remove a partition');

  // The kill then comes before the commit however slow this machine is.
  await button(page, 'Commits every 5 s, after processing').click();
  await page.getByRole('menuitemradio', { name: 'Never commits' }).click();
  await expect(button(page, 'Never commits')).toBeVisible();
  for (const n of [2, 3, 4]) {
    await button(page, 'Add consumer').click();
    await expect(region(`consumer-${n}`)).toBeVisible();
  }
  await expect(region('consumer-4')).toContainText('Idle: no partition');
  await expect(region('consumer-3')).toContainText('Partition 2');

  await page.getByLabel('Key', { exact: true }).fill('paris');
  for (const [offset, value] of ['<b>', 'second'].entries()) {
    await page.getByLabel('Value').fill(value);
    await button(page, 'Send').click();
    await expect(region('Your message')).toContainText(`partition 2, offset ${offset}Processed by consumer-3`);
  }
  await expect(region('Your message')).toContainText('hash("paris") mod 3 = 2');
  await expect(region('Partition 2').locator('.log-cell')).toHaveText(['paris<b>', 'parissecond']);
  expect(await outOfView(page)).toEqual([]);

  await button(page, 'Kill consumer-3').click();
  await expect(region('Partition 2').locator('.log-badge')).toHaveText(['×2', '×2']);
  await expect(region('Coordinator of billing')).toContainText(/consumer-4’s session|3 sessions/);
  await expect(region('consumer-3')).toContainText('Processed offsets 0–1, no commit.');
  await pause(page);

  await runPaletteAction(page, 'Save or export');
  const [download] = await Promise.all([
    page.waitForEvent('download'),
    page.getByRole('button', { name: /SVG/ }).click(),
  ]);
  const svg = readFileSync(await download.path(), 'utf8');
  for (const text of ['>Partition<', '>Group billing<', '>Group coordinator<', '>×2<', '>&lt;b&gt;<'])
    expect(svg).toContain(text);
  expect(svg).not.toMatch(/var\(|class=|foreignObject/);

  await page.reload();
  await expect(region('Partition 2').locator('.log-badge')).toHaveText(['×2', '×2']);
});
