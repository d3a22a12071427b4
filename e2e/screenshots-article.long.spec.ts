import { readFileSync } from 'node:fs';
import { expect, test } from '@playwright/test';
import { installTestFonts } from './fonts.ts';
import { manualPicture } from './manual-picture.ts';
import { holdMachines, loadPage } from './page-actions.ts';
import { waitForFrames } from './wait-for-frames.ts';

/** The pictures that stand in for the live figures of "How Kafka replicates a record". */

// This is the size of a figure in help.css.
test.use({ viewport: { width: 1200, height: 620 } });

const FIGURE = /images\/(figures\/replication-[a-z-]+)-en\.webp\)\]\(http:.*?\?(.*)\)/g;

for (const language of process.env['HIGHWATER_RETAKE'] === undefined ? ['en'] : ['en', 'ko'])
  test(
    `each figure of the article opens with records on its stage (${language})`,
    { tag: '@sweep-only' },
    async ({ page }) => {
      await installTestFonts(page);
      await holdMachines(page);
      const figures = [...readFileSync('docs/learn/replication.md', 'utf8').matchAll(FIGURE)];
      expect(figures).toHaveLength(7);
      for (const [, name, query] of figures) {
        await loadPage(page, `/?paused&theme=light&lang=${language}&${query}`);
        // A lane has only a folded cell until its records have arrived.
        const keyed = page.locator('.log-cell', { hasText: /#\d/ });
        await expect(page.locator('.record').or(keyed).first()).toBeVisible();
        await waitForFrames(page, 10);
        await manualPicture(page.locator('.embed'), `${name}-${language}`);
      }
    },
  );
