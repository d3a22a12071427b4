import { expect, test } from '@playwright/test';
import { button, chooseMenuItem, openPlaying, pause } from './page-actions.ts';
import { healthy } from './scenes.ts';

/** Tests what a producer's controls need a browser for: a dropped file, the codecs and their measured times. */

test("a producer replays a dropped file with zstd, and the codecs are compared on the user's text", async ({
  page,
}) => {
  await openPlaying(page, `${healthy()}&select=producer-1&inspector=overview`);
  const panel = page.getByRole('tabpanel');

  await test.step('produces the lines of a dropped file, compressed with zstd', async () => {
    await panel.getByRole('radio', { name: 'zstd' }).click();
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

  await test.step("compares all codecs on the user's text, with exact sizes and measured times", async () => {
    await chooseMenuItem(page, 'Producer', /^compression.type/, /^Compare/);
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
