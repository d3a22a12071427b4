import { expect, test, type Page } from '@playwright/test';
import { findings } from './axe-findings.ts';
import { button, chooseLevel, openPaused, pause, play, setSpeed } from './page-actions.ts';
import { healthy } from './scenes.ts';

async function run(page: Page, line: string): Promise<void> {
  await page.getByRole('region', { name: 'Terminal' }).getByRole('textbox').fill(line);
  await page.keyboard.press('Enter');
}

test('the terminal creates a topic, and runs a producer and a consumer until Ctrl-C', async ({ page }) => {
  await openPaused(page, healthy());
  await setSpeed(page, 5);
  await page.getByRole('button', { name: 'Terminal' }).click();
  const terminal = page.getByRole('region', { name: 'Terminal' });
  const output = terminal.getByRole('log', { name: 'Output' });
  const command = terminal.getByRole('textbox', { name: 'Command', exact: true });
  await expect(command).toBeFocused();
  await page.keyboard.type('kafka-top');
  await page.keyboard.press('Tab');
  await page.keyboard.type('--create --topic news');
  await page.keyboard.press('Enter');
  await button(terminal, 'Play').click();
  await expect(output).toContainText('Created topic news.');
  await command.press('ArrowUp');
  await expect(command).toHaveValue('kafka-topics --create --topic news');
  await run(page, '$ bin/kafka-console-consumer.sh --topic news --from-beginning --bootstrap-server localhost:9092');
  await terminal.getByRole('button', { name: 'New session' }).click();
  await run(page, 'kafka-console-producer --topic news');
  await run(page, 'hello there');
  await expect(terminal.getByRole('tab', { name: /kafka-console-producer running · 1 record/ })).toBeVisible();
  await page.keyboard.press('Control+c');
  await run(page, 'kafka-dump-log --files news-0/00000000000000000000.log --print-data-log');
  await expect(output).toContainText('payload: hello there');
  await terminal.getByRole('tab', { name: /kafka-console-consumer running/ }).click();
  await expect(output).toContainText('hello there');
  await chooseLevel(page, 'Cluster');
  await expect(page.getByRole('region', { name: 'Cluster' })).toContainText('console-consumer');
  await pause(page);
  expect(await findings(page, '.terminal')).toEqual([]);
  await play(page);
  await terminal.getByRole('textbox').press('Control+c');
  await expect(output).toContainText('Processed a total of 1 messages');
  await page.keyboard.press('Escape');
  await expect(terminal).toBeHidden();
  await expect(page.getByRole('button', { name: 'Terminal' })).toBeFocused();
});

test('the terminal runs a loop into kcat, and a performance test in slow motion', async ({ page }) => {
  await openPaused(page, healthy());
  await setSpeed(page, 5);
  await page.getByRole('button', { name: 'Terminal' }).click();
  const terminal = page.getByRole('region', { name: 'Terminal' });
  const output = terminal.getByRole('log', { name: 'Output' });
  await run(page, 'kafka-topics --create --topic load --replication-factor 3');
  await button(terminal, 'Play').click();
  for (const line of ['for n in {1..3}', 'do echo "k:count $n"', 'done | kcat -P -t load -K:']) await run(page, line);
  await run(page, String.raw`kcat -C -t load -e -f '%o=%s\n'`);
  await expect(output).toContainText('at offset 3: exiting');
  await expect(output).toContainText('2=count 3');
  await run(page, 'kafka-producer-perf-test --topic load --num-records 3000 --record-size 1024 --throughput -1');
  await expect(output).toContainText('3000 records sent');
  await run(page, 'kafka-get-offsets --topic load');
  await expect(output).toContainText('load:0:3003');
});
