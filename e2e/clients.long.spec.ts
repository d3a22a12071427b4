import { expect, test, type Locator } from '@playwright/test';
import { button, chooseMenuItem, expectAllInvariantsHold, openPanel, openPlaying, pause } from './page-actions.ts';
import { healthy } from './scenes.ts';

/** Tests producers, consumers and consumer groups through the UI. */

function pick(panel: Locator, config: string, name: string): Locator {
  return panel.getByRole('radiogroup', { name: config }).getByRole('radio', { name, exact: true });
}

/** Moves a slider to the given step and checks its text. */
async function slideTo(panel: Locator, name: string, step: number, text: string): Promise<void> {
  const slider = panel.getByRole('slider', { name, exact: true });
  await slider.fill(String(step));
  await expect(slider).toHaveAttribute('aria-valuetext', text);
}

test('the Clients panel follows records and changes a producer', async ({ page }) => {
  await openPlaying(page, `${healthy()}&panel=clients&focus=orders-0`);
  const panel = page.getByRole('tabpanel');

  await test.step('follows a manually sent record from the accumulator to the consumer', async () => {
    await expect(panel.getByRole('listitem', { name: /^orders-0: \d+ records waiting/ })).toBeVisible();
    await panel.getByRole('textbox', { name: 'Message' }).fill('follow me');
    await panel.getByText('Key, headers and partition').click();
    await panel.getByRole('combobox', { name: 'Partition' }).selectOption('1');
    await panel.getByRole('button', { name: 'Send', exact: true }).click();
    await expect(panel.getByText('read by consumer-1')).toBeVisible();
    await expect(panel.getByRole('heading', { name: /“follow me” → orders-1 @ \d+/ })).toBeVisible();
  });

  await test.step('applies settings, even if the user selects another client immediately', async () => {
    await pick(panel, 'enable.idempotence', 'false').click();
    await expect(panel.getByRole('heading', { name: 'not idempotent' })).toBeVisible();
    await slideTo(panel, 'batch.size', 2, '1000 B');
    await panel.getByRole('slider', { name: 'linger.ms' }).press('End');
    await panel.getByRole('radio', { name: 'consumer-1' }).click();
    await panel.getByRole('radio', { name: 'producer-1' }).click();
    await expect(panel.getByRole('slider', { name: 'linger.ms' })).toHaveAttribute('aria-valuetext', '5000 ms');
    await expect(panel.getByTitle(/B of 1000 B$/).first()).toBeAttached();
  });

  await test.step('produces the lines of a dropped file, compressed with zstd', async () => {
    await pick(panel, 'compression.type', 'zstd').click();
    const dataTransfer = await page.evaluateHandle(() => {
      const transfer = new DataTransfer();
      transfer.items.add(new File(['파일 하나\r\n파일 둘\r\n파일 셋\r\n'], 'lines.txt'));
      return transfer;
    });
    await panel.getByRole('textbox', { name: 'Lines to replay' }).dispatchEvent('drop', { dataTransfer });
    await button(panel, 'Replay lines').click();
    await button(page, 'Terminal').click();
    const terminal = page.getByRole('region', { name: 'Terminal' });
    await terminal.getByRole('textbox').fill('kafka-console-consumer --topic orders --from-beginning | grep 파일');
    await page.keyboard.press('Enter');
    for (const line of ['파일 하나', '파일 둘', '파일 셋']) await expect(terminal.getByRole('log')).toContainText(line);
    await page.keyboard.press('Escape');
    await pause(page);
  });

  await test.step('charts metrics under their JMX names and reads values by keyboard', async () => {
    await openPanel(page, 'Metrics');
    const messages = panel.getByRole('slider', { name: 'MessagesInPerSec' });
    await expect(messages).toHaveAttribute('aria-valuetext', /^b1 \d[\d.]*, b2 \d[\d.]*, b3 \d/);
    await messages.press('ArrowLeft');
    await expect(messages).toHaveAttribute('aria-valuetext', /^\d\d:\d\d\.\d: b1 /);
  });

  await test.step("compares all codecs on the user's text, with exact sizes and measured times", async () => {
    await page.getByRole('button', { name: 'Add a producer' }).click();
    await page.getByRole('button', { name: /Compare all codecs/ }).click();
    const dialog = page.getByRole('dialog', { name: 'Compare codecs' });
    await dialog.getByLabel('Your text').fill('the same line again and again\n'.repeat(200));
    await dialog.getByLabel('Records per batch').fill('200');
    await dialog.getByRole('button', { name: 'Compare', exact: true }).click();
    for (const codec of ['gzip', 'snappy', 'lz4', 'zstd']) {
      const cells = dialog.getByRole('row', { name: new RegExp(`^${codec}`) }).getByRole('cell');
      const ratio = /^([\d.]+)×$/.exec(await cells.nth(1).innerText());
      expect(Number(ratio?.[1])).toBeGreaterThan(5);
      await expect(cells.nth(2)).toHaveText(/\d ms/);
    }
    await expect(dialog.getByText(/200 records in 1 batches/)).toBeVisible();
  });
});

test('a new consumer group takes every partition, and can be paused, reconfigured, reset and removed', async ({
  page,
}) => {
  await openPlaying(page, healthy());
  await page.getByRole('button', { name: 'Add a consumer' }).click();
  const dialog = page.getByRole('dialog');
  await dialog.getByLabel('Consumer group').fill('readers');
  await dialog.getByRole('button', { name: 'Add', exact: true }).click();
  await expect(dialog).toBeHidden();
  await openPanel(page, 'Clients');
  const panel = page.getByRole('tabpanel');
  await panel.getByRole('radio', { name: 'readers' }).click();
  const member = panel.getByRole('list', { name: 'Members' }).getByRole('listitem');
  await expect(member.getByText(/^orders-\d/)).toHaveCount(3);
  await expect(panel.getByRole('img', { name: /^A rebalance/ })).toBeVisible();

  // Only records that the group has processed can be repeated after the reset.
  const count = async (name: string): Promise<number> =>
    Number(await panel.locator('.delivery div', { hasText: name }).locator('dd').innerText());
  await expect.poll(() => count('processed')).toBeGreaterThan(20);

  await button(panel, 'roundrobin').click();
  await expect(panel.getByRole('button', { name: 'roundrobin', pressed: true })).toBeVisible();

  await button(panel, 'Reset offsets…').click();
  await dialog.getByRole('button', { name: /^Stop its/ }).click();
  await expect(dialog.getByRole('button', { name: /^Stop its/ })).toBeHidden();
  await button(dialog, 'Reset').click();
  await expect.poll(() => count('repeated')).toBeGreaterThan(20);

  await panel.getByRole('button', { name: 'Pause consumer-2' }).click();
  await expect(member.getByText(/^paused/)).toBeVisible();
  const lag = async (): Promise<number> =>
    Number(await panel.locator('.facts div', { hasText: 'Lag' }).locator('dd').innerText());
  const atPause = await lag();
  await expect.poll(lag).toBeGreaterThan(atPause + 3);

  await chooseMenuItem(page, 'consumer consumer-2', /^Remove/);
  await expect(page.getByRole('button', { name: 'consumer consumer-2' })).toHaveCount(0);
  await expectAllInvariantsHold(page);
});
