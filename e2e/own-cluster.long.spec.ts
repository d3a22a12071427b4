import { readFileSync } from 'node:fs';
import { expect, test } from '@playwright/test';
import { findings } from './axe-findings.ts';
import { button, loadPage, setSpeed, waitForMachines } from './page-actions.ts';

test.use({ viewport: { width: 1366, height: 650 } });

test('the drill finds that a dropped Compose file stops commits, and its row plays that failure', async ({ page }) => {
  await loadPage(page, './');
  await waitForMachines(page);
  const compose = readFileSync('src/testing/cases/import/compose.yml', 'utf8').replaceAll(
    'KAFKA_MIN_INSYNC_REPLICAS: 2',
    'KAFKA_OFFSETS_TOPIC_REPLICATION_FACTOR: 1',
  );
  const dataTransfer = await page.evaluateHandle((text) => {
    const transfer = new DataTransfer();
    transfer.items.add(new File([text], 'compose.yml'));
    return transfer;
  }, compose);
  await page.dispatchEvent('body', 'drop', { dataTransfer });
  await button(page.getByRole('dialog'), 'Open').click();
  await expect(page.getByRole('main')).toContainText('events');
  await button(page, 'Try to break it').click();
  await page.getByRole('radio', { name: 'Failure drill' }).click();
  await button(page, 'Start drill').click();
  const verdict = page.getByRole('heading', { name: /survives none of 4 failures, whether the assumed topic events/ });
  await expect(verdict).toBeVisible();
  await expect(page.getByText(/acks=all \(assumed\)/)).toBeVisible();
  expect(await findings(page, 'main')).toEqual([]);
  const row = page.getByRole('rowgroup').filter({ hasText: /is killed.*offsets of group .* has its only replica/ });
  await row.getByRole('button').click();
  await waitForMachines(page);
  await setSpeed(page, 5);
  await expect(page.getByText('Group app cannot commit offsets.').first()).toBeVisible();
  await button(page, 'Try to break it').click();
  await expect(verdict).toBeVisible();
});
