import { expect, test, type Page } from '@playwright/test';
import { ARTICLES, figuresOf, type Article } from '../src/manual/figures.test-support.ts';
import { clippedTexts } from './clipped-texts.ts';
import { installTestFonts } from './fonts.ts';
import { manualPicture } from './manual-picture.ts';
import { holdMachines, loadPage } from './page-actions.ts';
import { waitForFrames } from './wait-for-frames.ts';

/** The pictures that the articles show where their figures do not run. */

/** These are the widths of a figure in help.css, on a laptop and on a phone of 390 pixels. */
const WIDTHS = { laptop: 860, phone: 358 };

/** The controls of each figure that has any, by the start of their names. Its paragraph names them all. */
const CONTROLS: Readonly<Record<string, readonly string[]>> = {
  'replication-fetch': ['Send'],
  'replication-failover': ['Restart', 'Kill', 'Kill'],
  'fast-requests': ['Load'],
  'fast-batches': ['batch.size', 'linger.ms'],
  'fast-page-cache': ['Kill', 'Power off'],
  'fast-four-brokers': ['Load'],
};

/** Returns the classes of the parts that have to be scrolled. */
function scrolledParts(page: Page): Promise<string[]> {
  return page
    .locator('.main *')
    .evaluateAll((all) =>
      all
        .filter((one) => /auto|scroll/.test(getComputedStyle(one).overflowY) && one.scrollHeight > one.clientHeight + 1)
        .map(({ className }) => String(className)),
    );
}

for (const language of process.env['HIGHWATER_RETAKE'] === undefined ? ['en'] : ['en', 'ko'])
  for (const article of Object.keys(ARTICLES) as Article[])
    test(
      `each figure of ${article} fits its frame, with only its own controls (${language})`,
      { tag: '@sweep-only' },
      async ({ page }) => {
        test.slow();
        await installTestFonts(page);
        await holdMachines(page);
        for (const [name, { search, searchParams, hash }] of figuresOf(article, language)) {
          const picture = `${ARTICLES[article]}-${name}`;
          const [height = 0, phoneHeight = 0] = searchParams.get('heights')?.split(',').map(Number) ?? [];
          await page.setViewportSize({ width: WIDTHS.laptop, height });
          await loadPage(page, `/${search}&paused&theme=light&lang=${language}${hash}`);
          await expect(
            page.locator('.stage-frame[aria-busy=false] [data-drawing]:not([aria-busy=true])'),
          ).toBeVisible();
          await waitForFrames(page, 30);
          await manualPicture(page.locator('.embed'), `figures/${picture}-${language}`);
          expect.soft(await scrolledParts(page), picture).toEqual([]);
          const clippedRecords = (await clippedTexts(page)).filter((text) => text.startsWith('log-cell'));
          expect.soft(clippedRecords, picture).toEqual([]);
          if (language === 'en') {
            const controls = page.locator('.main :is(.btn:not(:disabled, .icon), .control-pill, .load-slider):visible');
            const expected = (CONTROLS[picture] ?? []).map((start) => new RegExp(`^${start}`));
            await expect.soft(controls, picture).toHaveText(expected, { timeout: 1000 });
          }
          await page.setViewportSize({ width: WIDTHS.phone, height: phoneHeight });
          await waitForFrames(page, 10);
          expect.soft(await scrolledParts(page), `${picture} on a phone`).toEqual([]);
        }
      },
    );
