import { expect, test } from '@playwright/test';
import { controllersFrameLink, diskFrameLink, producerFrameLink } from './bundled.ts';
import { installTestFonts } from './fonts.ts';
import { manualPicture } from './manual-picture.ts';
import { holdMachines, loadPage } from './page-actions.ts';
import { processedTwice } from './scenes.ts';

/** The picture of all levels, which the README and the manual show. */

test.use({ viewport: { width: 1366, height: 650 }, colorScheme: 'light' });

/** The levels in the order of their tabs, each with a part that shows that it is drawn. */
const LEVELS = [
  {
    en: 'Cluster',
    ko: '클러스터',
    part: '.replica-cell',
    link: () => 'bottleneck-new-broker?mode=kraft&script=off&t=20s',
  },
  { en: 'Partitions', ko: '파티션', part: '.log-badge', link: () => processedTwice('hello') },
  {
    en: 'Replicas',
    ko: '복제본',
    part: '.record',
    link: () => 'default-cluster?mode=kraft&do=34s:killProcess(b1)&t=36s',
  },
  { en: 'Disk', ko: '디스크', part: '.disk-scene', link: () => diskFrameLink('lookup') },
  { en: 'Producer', ko: '프로듀서', part: '.producer-scene', link: () => producerFrameLink('compressed') },
  { en: 'Controllers', ko: '컨트롤러', part: '.control-scene', link: () => controllersFrameLink('uncommitted') },
] as const;

const SHEET_STYLE = `
  body { margin: 0; width: 2000px; display: grid; grid-template-columns: 1fr 1fr; gap: 20px; background: white }
  figure { margin: 0; font: 700 34px Inter, 'Noto Sans CJK KR' }
  img { display: block; box-sizing: border-box; width: 100%; margin-top: 6px; border: 2px solid #7d93b3; border-radius: 12px }`;

for (const language of ['en', 'ko'] as const)
  test(`every level is drawn for the manual's picture in ${language}`, { tag: '@sweep-only' }, async ({ page }) => {
    await installTestFonts(page);
    await holdMachines(page);
    const figures: string[] = [];
    for (const level of LEVELS) {
      await loadPage(page, `/?paused&lang=${language}#/1/${level.link()}`);
      await expect(page.locator(`.stage-frame[aria-busy=false] ${level.part}`).first()).toBeVisible();
      const picture = await page.locator('.stage-frame').screenshot({ animations: 'disabled' });
      figures.push(
        `<figure>${level[language]}<img src="data:image/png;base64,${picture.toString('base64')}"></figure>`,
      );
    }
    await page.setViewportSize({ width: 2000, height: 1400 });
    // The page is replaced in place, so that the captions keep its fonts.
    await page.evaluate(
      ([style, html]) => {
        document.head.innerHTML = `<style>${style}</style>`;
        document.body.innerHTML = html;
      },
      [SHEET_STYLE, figures.join('')] as const,
    );
    await manualPicture(page.locator('body'), `levels-${language}`, 1600);
  });
