import { expect, test, type Page } from '@playwright/test';
import type { DialogName } from '../src/app/store/menus-and-dialogs.ts';
import type { PanelName } from '../src/app/store/playground-store.ts';
import type { Dictionary } from '../src/ui/i18n/en.ts';
import { en, ko, panelText } from './bundled.ts';
import { findings } from './axe-findings.ts';
import { clippedTexts } from './clipped-texts.ts';
import { installTestFonts } from './fonts.ts';
import { layoutProblems } from './layout-problems.ts';
import { LOADED_SELECTORS, openPaused, resize, runPaletteAction } from './page-actions.ts';
import { DEFAULT_CLUSTER, failover } from './scenes.ts';
import { waitForFrames } from './wait-for-frames.ts';

/** Opens every panel and dialog, and checks it for clipped text, accessibility and use at 200% zoom. */

type Press = readonly [selector: string, text: string];

/**
 * Clicks those of the named buttons that exist, and waits for `filled` to be laid out. It runs in the page, because
 * hundreds of pointer clicks would take minutes.
 */
async function press(page: Page, presses: readonly Press[], filled: string): Promise<void> {
  await page.evaluate(async (all) => {
    for (const [selector, text] of all) {
      const target = [...document.querySelectorAll<HTMLElement>(selector)].find((one) =>
        [one.textContent, one.ariaLabel].includes(text),
      );
      if (target === undefined) continue;
      target.click();
      // A menu opens in the frame after its button was pressed.
      await new Promise(requestAnimationFrame);
    }
  }, presses);
  await page.waitForFunction((wanted) => document.querySelector(wanted) !== null, filled);
  await waitForFrames(page, 1);
}

/** Returns the clicks that open a panel and dock it at a position. */
function clicksToDock(
  { panels }: Dictionary,
  name: string,
  dock: keyof Dictionary['panels']['docks'],
): readonly Press[] {
  return [
    ['.tabs button', panels.more],
    ['.nav button', panels.list],
    [':is(.tabs, .nav) button, .menu-item', name],
    ['.tabs [aria-expanded=true]', panels.more],
    ['.nav [aria-expanded=true]', panels.list],
    ['button', panels.dock(name)],
    ['.menu-item', panels.docks[dock]],
  ];
}

/** The palette query for each dialog. */
const DIALOGS: Readonly<Record<Exclude<DialogName, 'palette' | 'breakIt' | 'handIn' | 'learners' | 'onCall'>, string>> =
  {
    createTopic: 'Add a topic',
    addProducer: 'Add a producer',
    addConsumer: 'Add a consumer',
    newCluster: en.runs.newCluster,
    recentRuns: en.runs.title,
    lessons: 'Lessons',
    teaching: en.lessons.own,
    writeLesson: en.lessons.write,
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
    gif: 'Export an animated GIF',
    open: 'Open a file',
    corruptPage: 'Corrupt a page',
  };

/** The window sizes and dock positions, each with the panel's container. 720 by 450 is the desktop at 200% zoom. */
const PLACES = [
  [1440, 900, 'right', '.side'],
  [1440, 900, 'below', '.lower:not(.full)'],
  [1440, 900, 'full', '.lower.full'],
  [390, 844, 'full', '.main'],
  [720, 450, 'full', '.main'],
] as const;

const ZOOKEEPER_PANELS: readonly PanelName[] = ['znodes', 'controller'];
const KRAFT_PANELS = (Object.keys(LOADED_SELECTORS) as PanelName[]).filter(
  (panel) => !ZOOKEEPER_PANELS.includes(panel),
);

async function checkPanels(page: Page, words: Dictionary, panels: readonly PanelName[]): Promise<void> {
  for (const [width, height, dock, holder] of PLACES) {
    await resize(page, width, height);
    for (const panel of panels) {
      await press(
        page,
        clicksToDock(words, panelText(words, panel), dock),
        `${holder} :is(${LOADED_SELECTORS[panel]})`,
      );
      const problems =
        width === 720 ? await layoutProblems(page.locator('.main, .phone-panel').last()) : await clippedTexts(page);
      const violations = dock === 'right' ? await findings(page, holder) : [];
      expect.soft([...problems, ...violations], `${panel} in ${holder} at ${width}`).toEqual([]);
    }
  }
}

async function checkDialogs(page: Page): Promise<void> {
  await resize(page, 720, 450);
  await page.keyboard.press('Control+k');
  await expect(page.getByRole('dialog').getByRole('option').first()).toBeInViewport({ ratio: 1 });
  expect
    .soft([...(await layoutProblems(page.locator('.palette-box'))), ...(await findings(page, 'dialog'))], 'palette')
    .toEqual([]);
  await page.keyboard.press('Escape');
  const dialog = page.locator('dialog.modal');
  const titles = new Set<string>();
  for (const wanted of Object.values(DIALOGS)) {
    await runPaletteAction(page, wanted);
    titles.add(await dialog.locator('h2').first().innerText());
    expect.soft([...(await findings(page, 'dialog.modal')), ...(await layoutProblems(dialog))], wanted).toEqual([]);
    await page.keyboard.press('Escape');
    await expect(dialog).toBeHidden();
  }
  expect([...titles]).toHaveLength(Object.keys(DIALOGS).length);
}

test.beforeEach(({ page }) => installTestFonts(page));

for (const [language, theme] of [
  ['en', 'light'],
  ['ko', 'dark'],
] as const)
  test(`every panel and dialog is unclipped, accessible and reachable (${language}, ${theme})`, async ({ page }) => {
    await openPaused(page, `${failover(DEFAULT_CLUSTER)}&select=b2`, `lang=${language}&theme=${theme}`);
    await checkPanels(page, { en, ko }[language], KRAFT_PANELS);
    await checkDialogs(page);
  });

test('the panels of ZooKeeper mode are unclipped, accessible and reachable', async ({ page }) => {
  await openPaused(page, failover('first-look?mode=zookeeper'));
  await checkPanels(page, en, ZOOKEEPER_PANELS);
});
