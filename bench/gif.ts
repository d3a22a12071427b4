import { stat } from 'node:fs/promises';
import type { Measurement } from './measure.ts';
import { inBrowser, withBuiltPage } from './page.ts';

/** Measures the export of the ten seconds in which a leader is killed and replaced, from the click to the download. */
export function measureGif(): Promise<Measurement[]> {
  return withBuiltPage((executablePath, url) =>
    inBrowser(executablePath, async (browser) => {
      const measurements: Measurement[] = [];
      for (const level of ['replicas', 'cluster']) {
        const page = await browser.newPage();
        await page.goto(`${url}?paused#/1/kill-the-leader?mode=kraft&stage=${level}`);
        await page.waitForTimeout(8000);
        await page.locator('.more-menu').click();
        await page.getByRole('menuitem', { name: 'GIF' }).click();
        await page.getByLabel('From', { exact: true }).fill('26');
        await page.getByLabel('To', { exact: true }).fill('36');
        const download = page.waitForEvent('download', { timeout: 300_000 });
        const startMs = performance.now();
        await page.getByRole('button', { name: 'Save as GIF' }).click();
        const { size } = await stat(await (await download).path());
        measurements.push(
          {
            name: `GIF of a ten-second failover, ${level}: time`,
            value: (performance.now() - startMs) / 1000,
            unit: 's',
          },
          { name: `GIF of a ten-second failover, ${level}: size`, value: size / 1e6, unit: 'MB' },
        );
        await page.close();
      }
      return measurements;
    }),
  );
}
