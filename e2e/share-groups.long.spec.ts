import { expect, test } from '@playwright/test';
import { findings } from './axe-findings.ts';
import { button, chooseLevel, loadPage, pause, setSpeed, sharedLink, waitForMachines } from './page-actions.ts';

test.use({ viewport: { width: 1366, height: 650 } });

test('a share group archives a poison record after five deliveries, which Why? lists in its link', async ({ page }) => {
  await loadPage(page, '/');
  await waitForMachines(page);
  await chooseLevel(page, 'Partitions');
  await button(page, 'Pause the sample records').click();
  await setSpeed(page, 5);
  await button(page, 'Add group').click();
  await page.getByRole('menuitem', { name: /^Share group/ }).click();
  const group = page.getByRole('region', { name: 'Share group packing' });
  await expect(group).toContainText('3 members');
  await button(page, 'Add consumer').click();
  await expect(group).toContainText('4 members');

  await button(page, 'Send a poison record').click();
  await expect(group).toContainText('1 archived');
  await pause(page);
  await expect(page.getByRole('region', { name: /^Deliveries of offset/ }).getByRole('listitem')).toHaveCount(5);
  expect(await findings(page, '.partitions-stage')).toEqual([]);
  await button(page, 'Hide the deliveries').click();
  await expect(page.getByRole('region', { name: /^Deliveries of offset/ })).toBeHidden();

  const link = await sharedLink(page);
  await page.goto('about:blank');
  await loadPage(page, link);
  await page.getByRole('button', { name: /Archived delivery limit delivery 5/ }).click();
  await expect(page.getByRole('region', { name: 'Why?' })).toContainText(
    /share\.delivery\.count\.limit.*delivery 5.*delivery 1/,
  );
});
