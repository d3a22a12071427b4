import { expect, test, type Locator } from '@playwright/test';
import type { DialogName, PanelName } from '../src/app/store/playground-store.ts';
import { en } from '../src/ui/i18n/en.ts';
import { ko } from '../src/ui/i18n/ko.ts';
import { panelText } from '../src/ui/panels/frame/panel-text.ts';
import { runPaletteAction, ZOOKEEPER_PANELS, openPaused } from './page-actions.ts';
import { FAILOVER } from './scenes.ts';

/** Tests that everything is usable by touch and at 200% zoom. */

test.describe('on a phone', () => {
  test.use({ viewport: { width: 390, height: 844 }, hasTouch: true, isMobile: true });

  test(
    "zooms by pinch, pans or cuts a link by drag, and opens a broker's menu by tap",
    { tag: '@journey' },
    async ({ page, context }) => {
      await openPaused(page, FAILOVER);
      const broker = page.getByRole('button', { name: /^Broker 2, running/ });
      const card = page.locator('[data-host=b2] rect').first();
      const box = (): Promise<DOMRect> => card.evaluate((rect) => rect.getBoundingClientRect().toJSON() as DOMRect);
      const whole = await box();
      const x = whole.x + whole.width / 2;
      let y = whole.y + whole.height / 2;
      const screen = await context.newCDPSession(page);
      /** Moves each finger horizontally between two offsets from the broker's centre. */
      const slide = async (...fingers: readonly (readonly [from: number, to: number])[]): Promise<void> => {
        for (let step = 0; step <= 4; step++) {
          const touchPoints = fingers.map(([from, to], id) => ({ id, x: x + from + ((to - from) * step) / 4, y }));
          await screen.send('Input.dispatchTouchEvent', { type: step === 0 ? 'touchStart' : 'touchMove', touchPoints });
        }
        await screen.send('Input.dispatchTouchEvent', { type: 'touchEnd', touchPoints: [] });
      };
      // The gesture handlers load lazily, after the first render.
      await page.waitForFunction(() => '__zoom' in (document.querySelector('.stage-layers') ?? {}));
      const map = page.getByRole('img', { name: /^Overview of the stage/ });
      await slide([-40, -80], [40, 80]);
      await expect(map).toBeVisible();
      const near = await box();
      expect(near.width / whole.width).toBeCloseTo(2, 1);
      expect(await page.evaluate(() => window.visualViewport?.scale)).toBe(1);
      await slide([0, -100]);
      await expect.poll(async () => Math.round(near.x - (await box()).x)).toBe(100);
      await expect(page.getByRole('menu')).toBeHidden();
      await slide([-100, -30], [100, 30]);
      await expect(map).toBeHidden();

      // None of those gestures cut a link. When not zoomed, one finger drags, here from one broker's header to the
      // next.
      const cable = page.getByRole('button', { name: /^Network link Broker 2 – Broker 3/ });
      await expect(cable).not.toHaveAccessibleName(/cut/);
      y = whole.y + 20;
      await slide([0, whole.width]);
      await expect(cable).toHaveAccessibleName(/cut/);
      await expect(page.getByRole('menu')).toBeHidden();

      await broker.tap();
      await expect(page.getByRole('menu')).toBeInViewport({ ratio: 1 });
      await page.getByRole('menuitem', { name: /^Kill/ }).tap();
      await expect(page.getByRole('button', { name: /^Broker 2, killed/ })).toBeVisible();
    },
  );
});

/**
 * Lists the problems of an element: it overflows the viewport or scrolls sideways, a control's label is clipped, or a
 * control cannot be scrolled under the pointer.
 */
function layoutProblems(part: Locator): Promise<readonly string[]> {
  return part.evaluate((whole) => {
    const { left, top, right, bottom, height } = whole.getBoundingClientRect();
    const lost =
      left < 0 || top < 0 || right > window.innerWidth + 1 || bottom > window.innerHeight + 1
        ? ['leaves the window']
        : [];
    if (height < 100) lost.push('has no room');
    if (whole.scrollWidth > whole.clientWidth + 1) lost.push('is wider than its room');
    const all = [...whole.querySelectorAll<HTMLElement>('button, input, select, textarea, summary, a[href]')];
    // Check only the ends of a long list.
    for (const control of all.filter(
      (one, i) => (i < 20 || i >= all.length - 10) && one.checkVisibility() && one.clientWidth > 1,
    )) {
      const name = control.ariaLabel ?? (control.textContent || control.outerHTML).slice(0, 60);
      control.scrollIntoView({ block: 'center', inline: 'nearest', behavior: 'instant' });
      if (!control.isConnected) continue;
      const [box = new DOMRect()] = control.getClientRects();
      const hit = document.elementFromPoint(box.x + box.width / 2, box.y + box.height / 2);
      if (!control.contains(hit) && !control.matches(':disabled')) lost.push(`${name} is out of reach`);
      if (control.matches('.btn') && control.scrollWidth > control.clientWidth + 1) lost.push(`${name} is cut off`);
    }
    for (const text of whole.querySelectorAll<HTMLElement>('p, li, dd, dt, th, td, h2, h3, h4, label, legend')) {
      const { overflowX, textOverflow } = getComputedStyle(text);
      const isClipped = overflowX === 'hidden' && textOverflow === 'clip' && text.scrollWidth > text.clientWidth + 1;
      if (text.clientWidth > 1 && isClipped) lost.push(`${text.textContent.slice(0, 60)} is cut off`);
    }
    // A script can scroll an element with hidden overflow, but a user cannot.
    for (const one of [whole, ...whole.querySelectorAll('*')])
      if (one.scrollTop > 0 && getComputedStyle(one).overflowY === 'hidden')
        lost.push(`${one.className} does not scroll`);
    return lost;
  });
}

/** Other views in the panel area, keyed by their palette query. */
const IN_PANELS = { 'Lines to replay': '.own-lines', 'Why this controller': '.why-panel li' };

/** The palette query for each of the other dialogs. */
const DIALOGS: Readonly<Record<Exclude<DialogName, 'palette' | 'breakIt'>, string>> = {
  createTopic: 'Add a topic',
  addProducer: 'Add a producer',
  addConsumer: 'Add a consumer',
  addBroker: 'Add a broker',
  scenarios: 'Scenarios',
  newCluster: en.runs.newCluster,
  recentRuns: en.runs.title,
  lessons: 'Lessons',
  writeLesson: en.lessons.own,
  topicSettings: 'Topic settings',
  deleteRecords: 'Delete records',
  compareCodecs: en.codecs.title,
  reassign: 'Reassign replicas',
  electLeader: 'Elect a leader',
  addPartitions: 'Add partitions',
  deleteTopic: 'Delete the topic',
  resetOffsets: 'Reset offsets',
  branches: en.time.branches,
  glossary: 'Glossary',
  shortcuts: 'Keyboard',
  share: 'Share',
  save: 'Save as a file',
  open: 'Open a file',
  corruptPage: 'Corrupt a page',
};

test.describe('at 200% zoom', () => {
  // A 1440 by 900 window then has half as many CSS pixels each way.
  test.use({ viewport: { width: 720, height: 450 }, contextOptions: { reducedMotion: 'reduce' } });

  for (const [language, words] of Object.entries({ en, ko }))
    test(`keeps every panel and dialog unclipped and reachable (${language})`, async ({ page }) => {
      await openPaused(page, 'rebalance?t=50s&select=b1', `lang=${language}`);
      await page.keyboard.press('Control+k');
      await expect(page.getByRole('dialog').getByRole('option').first()).toBeInViewport({ ratio: 1 });
      expect.soft(await layoutProblems(page.locator('.palette-box')), 'palette').toEqual([]);
      await page.keyboard.press('Escape');
      const titles = new Set<string>();
      for (const wanted of Object.values(DIALOGS)) {
        await runPaletteAction(page, wanted);
        expect.soft(await layoutProblems(page.locator('dialog.modal')), wanted).toEqual([]);
        titles.add(await page.locator('dialog.modal h2').first().innerText());
        await page.keyboard.press('Escape');
        await expect(page.getByRole('dialog')).toBeHidden();
      }
      expect([...titles]).toHaveLength(Object.keys(DIALOGS).length);

      const nav = page.getByRole('navigation', { name: words.phone.nav });
      const expectWhole = async (name: string, filled: string): Promise<void> => {
        await expect(page.locator('.main').locator(filled).first()).toBeAttached();
        expect.soft(await layoutProblems(page.locator('.main, .phone-panel, .why-panel').last()), name).toEqual([]);
      };
      // The file that opens at this time is empty.
      for (const [panel, filled] of Object.entries({ ...ZOOKEEPER_PANELS, files: '.file-tree' })) {
        const name = panelText(words, panel as PanelName);
        const isInRow = await nav.getByRole('button', { name }).isVisible();
        await nav.getByRole('button', { name: isInRow ? name : words.panels.list }).click();
        if (!isInRow) await page.getByRole('menuitemradio', { name }).click();
        await expectWhole(panel, filled);
      }
      for (const [wanted, filled] of Object.entries(IN_PANELS)) {
        await runPaletteAction(page, wanted);
        await expectWhole(wanted, filled);
      }
      await page.locator('.why-message').first().click();
      await runPaletteAction(page, 'Panels Details');
      await expectWhole('a message', '[role=treeitem]');
    });
});
