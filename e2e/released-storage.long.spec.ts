import { readFileSync } from 'node:fs';
import { expect, test, type Page } from '@playwright/test';
import { decodeLink } from './bundled.ts';
import {
  button,
  expectAllInvariantsHold,
  holdMachines,
  loadPage,
  openCourse,
  pause,
  runPaletteAction,
  sharedLink,
  shownTime,
  waitForMachines,
} from './page-actions.ts';

/** The browser storage and the links of a released version must open in every later version. */

interface SavedStore {
  readonly name: string;
  readonly keyPath: string | string[] | null;
  readonly autoIncrement: boolean;
  readonly rows: readonly { readonly key: IDBValidKey; readonly value: unknown }[];
}

interface SavedStorage {
  readonly expect: {
    readonly title: string;
    readonly notBefore: string;
    /** Whether the run was left paused, and so reopens exactly at `notBefore`. */
    readonly paused?: boolean;
    /** Names under Recent runs. */
    readonly runs?: readonly string[];
    readonly commands: readonly string[];
    readonly branch: string;
    readonly futures: number;
    readonly lessonsDone: number;
    readonly settings: { readonly language: string; readonly theme: string };
  };
  readonly localStorage: Readonly<Record<string, string>>;
  readonly indexedDB: readonly {
    readonly name: string;
    readonly version: number;
    readonly stores: readonly SavedStore[];
  }[];
}

interface SavedLink {
  readonly name: string;
  readonly query?: string;
  readonly link: string;
  readonly shows: { readonly language: string; readonly moment?: string; readonly texts: readonly string[] };
}

interface SavedTeaching {
  readonly course: { readonly title: string; readonly own: string[]; readonly size: number; readonly done: number };
  readonly resultLink: { readonly name: string; readonly link: string };
}

const RELEASES = ['c74dcc64', '9c408ad2'];

/** The stored setting Detailed opens Replicas with Details if a run has one partition, and Cluster otherwise. */
const FULLEST_LEVELS: Readonly<Record<string, string>> = {
  'A first look': 'Cluster',
  'Payments on four brokers': 'Cluster',
  'Tuesday’s invoices': 'Cluster',
};

function readReleased(release: string, file: string): string {
  return readFileSync(new URL(`../src/testing/released/${release}/${file}`, import.meta.url), 'utf8');
}

/** Converts a time such as `01:19.000`. */
function millisecondsOf(clock: string): number {
  const [minutes = NaN, seconds = NaN] = clock.split(':').map(Number);
  return Math.round((minutes * 60 + seconds) * 1000);
}

async function expectLevel(page: Page, level = 'a known level'): Promise<void> {
  const tabs = page.getByRole('radiogroup', { name: 'Level' });
  await expect(tabs.getByRole('radio', { checked: true })).toHaveText(level.replace(' with Details', ''));
  await expect(page.getByRole('switch', { name: 'Details', checked: true })).toHaveCount(
    level.endsWith('Details') ? 1 : 0,
  );
}

/** Runs in the page: writes the saved localStorage entries and databases. */
async function restoreStorage(json: string): Promise<void> {
  const revive = (value: unknown): unknown => {
    if (Array.isArray(value)) return value.map(revive);
    if (typeof value !== 'object' || value === null) return value;
    if ('$undefined' in value) return undefined;
    if ('$bytes' in value) return Uint8Array.from(atob(String(value.$bytes)), (letter) => letter.charCodeAt(0));
    return Object.fromEntries(Object.entries(value).map(([key, field]) => [key, revive(field)]));
  };
  const saved = revive(JSON.parse(json)) as SavedStorage;
  for (const [key, text] of Object.entries(saved.localStorage)) localStorage.setItem(key, text);
  for (const { name, version, stores } of saved.indexedDB) {
    const request = indexedDB.open(name, version);
    request.addEventListener('upgradeneeded', () => {
      for (const { name: storeName, keyPath, autoIncrement, rows } of stores) {
        const store = request.result.createObjectStore(storeName, { keyPath, autoIncrement });
        for (const { key, value } of rows) store.put(value, keyPath === null ? key : undefined);
      }
    });
    await new Promise((resolve, reject) => {
      request.addEventListener('success', resolve);
      request.addEventListener('error', () => reject(new Error(`could not restore ${name}`, { cause: request.error })));
    });
    request.result.close();
  }
}

// The saved theme is light, so it must come from storage and not from the browser.
test.use({ colorScheme: 'dark' });

for (const release of RELEASES) {
  test(`storage of release ${release} opens with its runs, branches, lessons and settings`, async ({ page }) => {
    const saved = readReleased(release, 'storage.json');
    const { expect: expected, localStorage: stored } = JSON.parse(saved) as SavedStorage;
    const asksForDetailed = stored['highwater.preferences']?.includes('"detailed"') === true;
    await page.route('**/empty', (route) => route.fulfill({ contentType: 'text/html', body: '' }));
    await page.goto('/empty');
    await page.unrouteAll();
    await page.evaluate(restoreStorage, saved);
    await loadPage(page, '/');
    await waitForMachines(page);
    if (expected.paused === true) await expect.poll(() => shownTime(page)).toBe(millisecondsOf(expected.notBefore));
    else await pause(page);
    await expectLevel(page, asksForDetailed ? FULLEST_LEVELS[expected.title] : 'Replicas');

    await expect(page.getByRole('banner')).toContainText(expected.title);
    // The engine version has risen since that release, which is the only thing to report.
    await expect(page.locator('.banner')).toHaveText([/^Another version of Highwater stored this run/]);
    await expect(page.locator('html')).toHaveAttribute('lang', expected.settings.language);
    await expect(page.locator('html')).toHaveAttribute('data-theme', expected.settings.theme);
    expect(await shownTime(page)).toBeGreaterThanOrEqual(millisecondsOf(expected.notBefore));
    await expectAllInvariantsHold(page);

    const link = decodeLink(new URL(await sharedLink(page)).hash);
    if (!link.ok) throw new Error(link.reason);
    for (const word of expected.commands) expect(JSON.stringify(link.run.commands)).toContain(word);

    await page.getByRole('button', { name: `${expected.futures} branches` }).click();
    await expect(page.getByRole('dialog')).toContainText(expected.branch);
    await page.keyboard.press('Escape');
    await openCourse(page);
    const progress = page.getByRole('dialog').getByText(/^\d+ of \d+ lessons$/);
    await expect(progress).toHaveCount(3);
    const counts = (await progress.allInnerTexts()).map((text) => Number.parseInt(text, 10));
    expect(counts.reduce((sum, count) => sum + count)).toBe(expected.lessonsDone);
    await page.keyboard.press('Escape');

    for (const name of expected.runs ?? []) {
      await runPaletteAction(page, 'Recent runs');
      await button(page, `Open: ${name}`).click();
      await expect(page.getByRole('dialog')).toBeHidden();
      await runPaletteAction(page, 'Recent runs');
      await expect(page.getByRole('listitem').filter({ hasText: name })).toContainText('Open now');
      await page.keyboard.press('Escape');
      await waitForMachines(page);
      await expectLevel(page, FULLEST_LEVELS[name]);
      await expectAllInvariantsHold(page);
    }

    await holdMachines(page);
    await loadPage(page, '/?paused#/1/default-cluster');
    await expectLevel(page, asksForDetailed ? 'Replicas with Details' : 'Replicas');
  });

  const { links } = JSON.parse(readReleased(release, 'links.json')) as { links: readonly SavedLink[] };
  // `src/ui/app/links.long.test.ts` opens the other links.
  for (const { query = '', link, shows } of links.filter(({ name }) => name === 'embed'))
    test(`the embed of release ${release} opens at its time with its texts`, async ({ page }) => {
      await holdMachines(page);
      await loadPage(page, `/${query}${link}`);
      await expect(page.getByRole('button', { name: /^(Play|재생)$/ })).toBeEnabled();
      await expect(page.locator('html')).toHaveAttribute('lang', shows.language);
      if (shows.moment !== undefined) await expect(page.locator('body')).toContainText(shows.moment.slice(0, 5));
      for (const text of shows.texts)
        await expect(page.getByText(text).filter({ visible: true }).first()).toBeVisible();
      await expect(page.getByRole('alert')).toHaveCount(0);
    });
}

test('the drafts, course and progress of release cb820da6 are listed, and its result link verifies', async ({
  page,
}) => {
  const { localStorage: stored } = JSON.parse(readReleased('cb820da6', 'local-storage.json')) as SavedStorage;
  const { course, resultLink } = JSON.parse(readReleased('cb820da6', 'teaching.json')) as SavedTeaching;
  await page.addInitScript((entries) => Object.assign(localStorage, entries), stored);
  await holdMachines(page);
  await loadPage(page, `/?paused${resultLink.link}`);
  const dialog = page.getByRole('dialog');
  await dialog.getByRole('button', { name: /^Verify/ }).click();
  await expect(dialog.locator('tbody tr')).toHaveText([new RegExp(`${resultLink.name}reached`)]);
  await dialog.getByRole('radio', { name: 'Course link' }).click();
  await expect(page.getByLabel('Course title')).toHaveValue(course.title);
  await expect(dialog.getByRole('listitem')).toContainText(course.own);
  await page.keyboard.press('Escape');
  await openCourse(page);
  await expect(dialog.getByRole('button', { name: course.title }).first()).toContainText(
    `${course.done} of ${course.size} done`,
  );
});
