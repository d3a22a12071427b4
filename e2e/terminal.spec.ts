import { expect, test, type Page } from '@playwright/test';
import { findings } from './axe-findings.ts';
import { openPage } from './page-actions.ts';

/** Tests the terminal below the timeline. */

const SLOW = { timeout: 60_000 };

async function run(page: Page, line: string): Promise<void> {
  await page.getByRole('region', { name: 'Terminal' }).getByRole('textbox').fill(line);
  await page.keyboard.press('Enter');
}

test('runs a producer and a consumer in two sessions until Ctrl-C', { tag: '@journey' }, async ({ page }) => {
  await openPage(page);
  await page.getByRole('button', { name: 'Terminal' }).click();
  const terminal = page.getByRole('region', { name: 'Terminal' });
  const output = terminal.getByRole('log', { name: 'Output' });
  const command = terminal.getByRole('textbox', { name: 'Command', exact: true });
  await expect(command).toBeFocused();
  await page.keyboard.type('kafka-top');
  await page.keyboard.press('Tab');
  await page.keyboard.type('--create --topic news');
  await page.keyboard.press('Enter');
  await expect(output).toContainText('Created topic news.', SLOW);
  await page.keyboard.press('ArrowUp');
  await expect(command).toHaveValue('kafka-topics --create --topic news');
  await run(page, '$ bin/kafka-console-consumer.sh --topic news --from-beginning --bootstrap-server localhost:9092');
  await terminal.getByRole('button', { name: 'New session' }).click();
  await run(page, 'kafka-console-producer --topic news');
  await run(page, 'hello there');
  await expect(terminal.getByRole('tab', { name: /kafka-console-producer running · 1 record/ })).toBeVisible(SLOW);
  await page.keyboard.press('Control+c');
  await run(page, 'zookeeper-shell zk1:2181 ls /brokers/ids | tail -1');
  await expect(output).toContainText('[1, 2, 3]', SLOW);
  await run(page, 'kafka-dump-log --files news-0/00000000000000000000.log --print-data-log');
  await expect(output).toContainText('payload: hello there');
  await terminal.getByRole('tab', { name: /kafka-console-consumer running/ }).click();
  await expect(output).toContainText('hello there', SLOW);
  await expect(page.locator('[data-host=console-consumer]')).toBeVisible();
  expect(await findings(page, '.terminal')).toEqual([]);
  await page.keyboard.press('Control+c');
  await expect(output).toContainText('Processed a total of 1 messages');
  await page.keyboard.press('Escape');
  await expect(terminal).toBeHidden();
  await expect(page.getByRole('button', { name: 'Terminal' })).toBeFocused();
});

test('undoes a command of the terminal, and offers Play while the run is paused', async ({ page }) => {
  await openPage(page);
  await page.getByRole('button', { name: 'Terminal' }).click();
  const terminal = page.getByRole('region', { name: 'Terminal' });
  await run(page, 'kafka-topics --create --topic news');
  await expect(terminal.getByRole('log')).toContainText('Created topic news.', SLOW);
  await page.keyboard.press('Escape');
  await page.keyboard.press('Control+z');
  await page.getByRole('button', { name: 'Terminal' }).click();
  await run(page, 'kafka-topics --list');
  await terminal.getByRole('button', { name: 'Play' }).click();
  await expect(terminal.getByText('orders', { exact: true })).toBeVisible(SLOW);
  await expect(terminal.getByText('news', { exact: true })).toBeHidden();
});
