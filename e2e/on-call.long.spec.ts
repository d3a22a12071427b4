import { expect, test, type Page } from '@playwright/test';
import { findings } from './axe-findings.ts';
import { decodeResultLink } from './bundled.ts';
import { button, loadPage, openCourse, unfoldInCourse } from './page-actions.ts';

/** Solves on-call cases through the UI. */

test.use({ viewport: { width: 1366, height: 650 } });

async function openCase(page: Page, address: string): Promise<void> {
  await loadPage(page, `/#/1/lesson/on-call-${address}`);
  await expect(page.locator('.case-chart')).toHaveCount(4);
}

async function submit(page: Page, ...choices: readonly string[]): Promise<void> {
  const dialog = page.getByRole('dialog');
  for (const [i, choice] of choices.entries()) await dialog.getByRole('combobox').nth(i).selectOption(choice);
  await dialog.locator('[type=submit]').click();
  await expect(dialog).toHaveCount(0);
}

test('finds a cut link after a harmful restart, and reads the debrief', async ({ page }) => {
  test.slow();
  await openCase(page, 'under-replicated');

  await test.step('the charts, the logs and the terminal show the evidence', async () => {
    await page.getByRole('slider', { name: 'UnderReplicatedPartitions' }).click({ position: { x: 90, y: 20 } });
    await expect(page.locator('.log-lines .marked')).toContainText('14:01:');
    await expect(page.locator('.log-lines .marked')).toBeInViewport();
    await page.locator('.terminal input').fill('kafka-topics.sh --describe --under-replicated-partitions');
    await page.keyboard.press('Enter');
    await expect(page.getByRole('log')).toContainText('Isr: 1,3');
    await page.getByRole('radio', { name: 'Broker 2' }).click();
    await page.getByRole('button', { name: /Connection to b1:9092/ }).click();
    await expect(page.getByText('kafka.server.ReplicaFetcherThread')).toBeVisible();
    expect(await findings(page, '.app')).toEqual([]);
  });

  await test.step('an action and the answer survive a reload', async () => {
    await page.getByRole('button', { name: 'Restart a machine' }).click();
    await submit(page, 'Broker 3');
    await button(page, 'Name the cause').click();
    await page.getByLabel('A link is cut').check();
    await submit(page, 'Broker 2', 'Broker 1');
    await page.reload();
    await expect(page.locator('.case-actions')).toContainText(/Restarted broker 3.*Your answer: A link is cut/);
    await button(page, 'Wait 1 min').click();
    await expect(page.locator('.case-clock')).toHaveText(/^14:05:1/);
  });

  await test.step('the repair opens the debrief, whose entries move the stage', async () => {
    await page.getByRole('button', { name: 'Have a link checked' }).click();
    await submit(page, 'Broker 1', 'Broker 2');
    await button(page, 'Finish').click();
    await expect(page.getByRole('heading', { name: 'The network link between brokers 1 and 2 was cut' })).toBeFocused();
    await page
      .getByRole('button', { name: /This made it worse Restarted broker 3\. \d+ more orders were delayed/ })
      .click({ timeout: 120_000 });
    await expect(page.locator('.case-clock')).toHaveText(/^14:03:1/);
    await expect(page.locator('.main')).toContainText('NOT_ENOUGH_REPLICAS');
    await expect(page.getByText('This fixed it')).toBeVisible();
    await expect(page.locator('.debrief')).toContainText(/You repaired the shop.*No alert returned/);
    expect(await findings(page, '.app')).toEqual([]);
    await button(page, 'Logs').first().click();
    await expect(page.getByRole('dialog', { name: 'Logs at 14:03:01' })).toContainText('Disconnecting from node 2');
    await page.keyboard.press('Escape');
  });

  await test.step('the result has the attempt, and the course counts the cause', async () => {
    await button(page, 'Hand in').click();
    const link = await page.getByRole('dialog').locator('[readonly]').inputValue();
    expect(decodeResultLink(new URL(link).hash)).toMatchObject({
      value: { attempt: { isOver: true, diagnosis: { name: 'cutLink' } } },
    });
    await page.keyboard.press('Escape');
    await button(page, 'Another case').click();
    await expect(page.getByText('On call, case 2')).toBeVisible();
    await expect(page).toHaveURL(/on-call-under-replicated\?seed=2$/);
    await openCourse(page);
    await unfoldInCourse(page, 'On call');
    await expect(page.getByRole('dialog').getByText('1 of 4 causes solved')).toBeVisible();
  });
});

test('reads the same for different causes, apart from figures, charts and logs', async ({ page }) => {
  const readings = [];
  const popup = page.locator('dialog, [role=menu]');
  for (const seed of [2, 3]) {
    await openCase(page, `failing-sends?seed=${seed}`);
    await page.getByRole('searchbox').fill('nothing has this');
    await expect(page.getByText('No line matches.')).toBeVisible();
    await expect(page).toHaveTitle(/^Sends from checkout/);
    const texts = [await page.title(), page.url(), await page.locator('body').ariaSnapshot()];
    for (const opener of await page
      .locator('.case-buttons button, .case-foot .pri, .case-runbook-button, .share, .more-menu')
      .all()) {
      await opener.click();
      texts.push(await popup.ariaSnapshot());
      await page.keyboard.press('Escape');
      await expect(popup).toHaveCount(0);
    }
    await page.keyboard.press('Control+k');
    texts.push(await page.getByRole('dialog').ariaSnapshot());
    readings.push(texts.join('\n').replaceAll(/[\d.]+/g, '0'));
  }
  expect(readings[0]).toBe(readings[1]);
  expect(readings[0]).toMatch(/option ".*Roll back a client/);
  expect(readings[0]).not.toMatch(/Why\?|Events|Inspect|Details|Kill/);
});

test('on a phone, has four tabs, and giving up opens the debrief', async ({ page }) => {
  await page.setViewportSize({ width: 390, height: 800 });
  await openCase(page, 'failing-sends?seed=2');
  await page.getByRole('radio', { name: 'Logs' }).click();
  await expect(page.getByText('not present in metadata')).toBeInViewport();
  await button(page, 'Hint').click();
  await expect(page.getByText('Read the exception in the log of checkout.')).toBeInViewport();
  await button(page, 'Name the cause').click();
  await button(page, 'Give up').click();
  await expect(page.locator('.debrief')).toContainText('You did not name the cause');
  await expect(page.getByText('0 of 3 causes solved')).toBeVisible();
  await button(page, 'Try again').click();
  await expect(page.locator('.case-alert')).toContainText('firing since');
});
