import { expect, test, type Locator, type Page } from '@playwright/test';
import type { DialogName } from '../src/app/store/menus-and-dialogs.ts';
import type { Selected } from '../src/scenario/links/view-state.ts';
import type { Dictionary } from '../src/ui/i18n/en.ts';
import { en, ko } from './bundled.ts';
import { findings } from './axe-findings.ts';
import { clippedTexts } from './clipped-texts.ts';
import { installTestFonts } from './fonts.ts';
import { layoutProblems } from './layout-problems.ts';
import { LOADED_SELECTORS, openPaused, resize, runPaletteAction, type TabName } from './page-actions.ts';
import { DEFAULT_CLUSTER, failover } from './scenes.ts';
import { IS_SWEEP } from './sweep.ts';
import { waitForFrames } from './wait-for-frames.ts';

/** Checks the Inspector and every dialog for clipped text, accessibility and use at 200% zoom. */

/** The palette query for each dialog. */
const DIALOGS: Readonly<Record<Exclude<DialogName, 'palette' | 'breakIt' | 'handIn' | 'learners' | 'onCall'>, string>> =
  {
    createTopic: 'Add a topic…',
    addProducer: 'Add a producer…',
    addConsumer: 'Add a consumer…',
    newCluster: en.runs.newCluster,
    recentRuns: en.runs.title,
    lessons: 'Lessons',
    teaching: en.lessons.own,
    writeLesson: en.lessons.write,
    topicSettings: 'Topic settings',
    deleteRecords: 'Delete records',
    reassign: 'Reassign replicas',
    electLeader: 'Elect a leader',
    addPartitions: 'Add partitions',
    deleteTopic: 'Delete the topic',
    resetOffsets: 'Reset offsets',
    quota: 'Quota…',
    branches: en.time.branches,
    glossary: 'Glossary',
    shortcuts: 'Keyboard',
    share: 'Share',
    save: 'Save or export',
    gif: 'Export an animated GIF',
    open: 'Open a file',
    corruptPage: 'Corrupt a page',
  };

/** A laptop, a phone, and the desktop at 200% zoom. */
const SIZES = [
  [1366, 650],
  [390, 844],
  [720, 450],
] as const;

const TABS = Object.keys(LOADED_SELECTORS) as TabName[];
const machine = (host: string): Selected => ({ kind: 'machine', host });

/** Waits for a part of the page to load, and checks it at the current size. */
async function checkPart(page: Page, holder: string, loaded: string, name: string): Promise<void> {
  await page.waitForFunction((wanted) => document.querySelector(wanted) !== null, `${holder} :is(${loaded})`);
  await waitForFrames(page, 2);
  const width = page.viewportSize()?.width;
  const problems = width === 720 ? await layoutProblems(page.locator(holder)) : await clippedTexts(page);
  const violations = width === 1366 ? await findings(page, holder) : [];
  expect.soft([...problems, ...violations], `${name} at ${width}`).toEqual([]);
}

/** Clicks in the page, because hundreds of pointer clicks would take minutes. */
async function clickAll(controls: Locator): Promise<void> {
  await controls.evaluateAll((all: HTMLElement[]) => {
    for (const one of all) one.click();
  });
}

/** Checks tabs of the thing that the Inspector shows, with all sections unfolded. */
async function checkTabs(page: Page, { panel }: Dictionary, name: string, tabs: readonly TabName[]): Promise<void> {
  const side = page.locator('.side');
  for (const tab of tabs) {
    const id = tab.toLowerCase() as Lowercase<TabName>;
    await clickAll(side.locator('.inspector-tabs [role=tab]', { hasText: panel.tabs[id === 'logs' ? 'events' : id] }));
    await clickAll(side.locator('.events-or-logs [role=radio]', { hasText: panel.tabs[id] }));
    await side.locator(`[data-tab=${id}] > *`).first().waitFor();
    await clickAll(side.locator('.fold > h3 > [aria-expanded=false]'));
    await checkPart(page, '.side', LOADED_SELECTORS[tab], `${tab} of ${name}`);
  }
}

type Inspection = readonly [subject: Selected | null, tabs: readonly TabName[]];

async function checkInspector(page: Page, words: Dictionary, inspections: readonly Inspection[]): Promise<void> {
  for (const [width, height] of SIZES) {
    await resize(page, width, height);
    for (const [subject, tabs] of inspections) {
      await page.locator('.side .subject-picker select').selectOption(JSON.stringify(subject));
      await checkTabs(page, words, JSON.stringify(subject), tabs);
    }
  }
}

/** Events, Logs and Flow have the same parts for every thing, so only the cluster and a partition show them. */
const KRAFT_INSPECTIONS: readonly Inspection[] = [
  [null, TABS],
  [{ kind: 'partition', key: 'orders-0' }, TABS],
  [{ kind: 'topic', topic: 'orders' }, ['Overview']],
  [{ kind: 'quorum' }, ['Overview', 'Metrics']],
  [machine('c101'), ['Overview']],
  [machine('b2'), ['Overview', 'Configs', 'Metrics']],
  [machine('producer-1'), ['Overview', 'Configs', 'Metrics']],
  [machine('consumer-1'), ['Overview', 'Configs']],
  [{ kind: 'group', group: 'billing' }, ['Overview', 'Metrics']],
];

/** Checks a link or a message, which the Inspector's list does not offer. */
async function checkSelection(page: Page, name: string, loaded: string): Promise<void> {
  for (const [width, height] of SIZES) {
    await resize(page, width, height);
    await checkPart(page, '.side', loaded, name);
  }
}

/** Checks the expanded flow, one of its messages, and Files. */
async function checkFlowAndFiles(page: Page): Promise<void> {
  await resize(page, 1366, 650);
  await page.keyboard.press('f');
  const list = page.locator('.flow [role=listbox]');
  await checkPart(page, '.main', LOADED_SELECTORS.Flow, 'the flow');
  await list.press('ArrowUp');
  await list.press('Enter');
  await checkSelection(page, 'a message', '[role=treeitem]');
  await runPaletteAction(page, 'broker 2 show its files');
  for (const [width, height] of [[1366, 900], ...SIZES] as const) {
    await resize(page, width, height);
    await checkPart(page, '.files-panel', '.meaning-row, .hex-cells', 'Files');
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

const LOOKS = [
  ['en', 'light'],
  ['ko', 'dark'],
] as const;

for (const [language, theme] of IS_SWEEP ? LOOKS : LOOKS.slice(0, 1))
  test(
    `the Inspector and every dialog are unclipped, accessible and reachable (${language}, ${theme})`,
    { tag: '@sweep' },
    async ({ page }) => {
      await openPaused(
        page,
        `${failover(DEFAULT_CLUSTER)}&select=b2,b3&inspector=overview`,
        `lang=${language}&theme=${theme}`,
      );
      await checkSelection(page, 'a link', LOADED_SELECTORS.Overview);
      await checkInspector(page, { en, ko }[language], KRAFT_INSPECTIONS);
      await checkDialogs(page);
      await checkFlowAndFiles(page);
    },
  );

test(
  'the Inspector is unclipped, accessible and reachable in ZooKeeper mode',
  { tag: '@sweep-only' },
  async ({ page }) => {
    await openPaused(page, `${failover('first-look?mode=zookeeper')}&inspector=overview`);
    await checkInspector(page, en, [
      [{ kind: 'quorum' }, ['Overview']],
      [machine('zk1'), ['Overview']],
      [machine('b2'), ['Overview']],
    ]);
  },
);
