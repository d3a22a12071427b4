import { expect, test } from '@playwright/test';
import { button, chooseMenuItem, openPlaying, pause } from './page-actions.ts';
import { healthy } from './scenes.ts';

/** Tests what a producer's controls need a browser for: a dropped file, and the codecs with the widths of their bars. */

test("a producer replays a dropped file with zstd, and the codecs are compared on the user's text", async ({
  page,
}) => {
  await openPlaying(page, `${healthy()}&select=producer-1&inspector=overview`);
  const panel = page.getByRole('tabpanel');

  await test.step('produces the lines of a dropped file, compressed with zstd', async () => {
    await chooseMenuItem(page, 'Producer', /^compression.type/, /^zstd/);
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

  await test.step("compares all codecs on the user's text, with bars to scale", async () => {
    await chooseMenuItem(page, 'Producer', /^compression.type/, /^Compare/);
    const comparison = page.getByRole('region', { name: 'Comparison of the codecs' });
    await comparison.getByRole('radio', { name: 'Your text' }).click();
    await comparison.getByRole('textbox').fill('the same line again and again\n'.repeat(200));
    await expect(comparison.getByRole('columnheader', { name: 'All your lines 200 records' })).toBeVisible();
    for (const codec of ['gzip', 'snappy', 'lz4', 'zstd']) {
      const cell = comparison.locator(`[data-codec=${codec}] td`).nth(1);
      const percent = parseInt(await cell.locator('.codec-share').innerText());
      expect(percent).toBeLessThan(30);
      const widthOf = async (part: string): Promise<number> => (await cell.locator(part).boundingBox())?.width ?? NaN;
      const drawnPercent = async (): Promise<number> =>
        (100 * ((await widthOf('.batch-header')) + (await widthOf('.batch-body')))) / (await widthOf('.plain-size'));
      await expect.poll(async () => Math.abs((await drawnPercent()) - percent)).toBeLessThan(1);
    }
  });
});
