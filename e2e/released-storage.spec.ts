import { readFileSync } from 'node:fs';
import { expect, test } from '@playwright/test';
import { decodeLink } from '../src/scenario/links/link.ts';
import { expectAllInvariantsHold, waitForMachines, playhead, sharedLink, openCourse } from './page-actions.ts';
import { ENGINE_VERSION } from '../src/scenario/engine-version.ts';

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

const SAVED = readFileSync(new URL('../src/testing/released/c74dcc64/storage.json', import.meta.url), 'utf8');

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

test(
  'storage of release c74dcc64 opens with its run, branches, lessons and settings',
  { tag: '@journey' },
  async ({ page }) => {
    const { expect: expected } = JSON.parse(SAVED) as SavedStorage;
    await page.route('**/empty', (route) => route.fulfill({ contentType: 'text/html', body: '' }));
    await page.goto('/empty');
    await page.evaluate(restoreStorage, SAVED);
    await page.goto('/');
    await waitForMachines(page);
    await page.getByRole('button', { name: 'Pause', exact: true }).click();

    await expect(page.getByRole('banner')).toContainText(expected.title);
    // The engine version has risen since that release, which is the only thing to report.
    await expect(page.locator('.banner')).toHaveText([/^Another version of Highwater stored this run/]);
    await expect(page.locator('html')).toHaveAttribute('lang', expected.settings.language);
    await expect(page.locator('html')).toHaveAttribute('data-theme', expected.settings.theme);
    expect((await playhead(page).innerText()) >= expected.notBefore).toBe(true);
    await expectAllInvariantsHold(page);

    const link = decodeLink(new URL(await sharedLink(page)).hash);
    if (!link.ok) throw new Error(link.reason);
    for (const word of expected.commands) expect(JSON.stringify(link.run.commands)).toContain(word);

    await page.getByRole('radio', { name: 'Detailed' }).click();
    await page.getByRole('button', { name: `${expected.futures} branches` }).click();
    await expect(page.getByRole('dialog')).toContainText(expected.branch);
    await page.keyboard.press('Escape');
    await openCourse(page);
    await expect(page.getByRole('dialog')).toContainText(new RegExp(`${expected.lessonsDone} of \\d+ done`));
  },
);

const { links } = JSON.parse(
  readFileSync(new URL('../src/testing/released/c74dcc64/links.json', import.meta.url), 'utf8'),
) as {
  links: readonly {
    name: string;
    query?: string;
    link: string;
    shows: { language: string; moment?: string; engineVersion: number; texts: readonly string[] };
  }[];
};

for (const { name, query = '', link, shows } of links) {
  test(`the link "${name}" of release c74dcc64 opens at its time with its texts`, async ({ page }) => {
    await page.goto(`/${query}${link}`);
    await expect(page.getByRole('button', { name: /^(Play|재생)$/ })).toBeEnabled();
    await expect(page.locator('html')).toHaveAttribute('lang', shows.language);
    if (shows.moment !== undefined) await expect(playhead(page)).toContainText(shows.moment.slice(0, 5));
    // The title of a built-in lesson is the page's own wording, which may change.
    for (const text of name === 'lesson' ? [] : shows.texts)
      await expect(page.getByText(text).filter({ visible: true }).first()).toBeVisible();
    if (shows.engineVersion === ENGINE_VERSION) await expect(page.locator('.story-warning')).toHaveCount(0);
    await expect(page.getByRole('alert')).toHaveCount(0);
  });
}
