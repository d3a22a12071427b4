import { expect, type Locator, type Page } from '@playwright/test';
import type { PanelName } from '../src/app/store/playground-store.ts';

/** How a test reads the page and presses what is on it, as a reader would. */

/** What ZooKeeper says of orders-0, and its high watermark in the lens, as a reader sees them; -1 where there is none. */
export async function lens(page: Page): Promise<{ leader: number; epoch: number; isr: string; highWatermark: number }> {
  // What does not fit is cut with an ellipsis and stands whole in the label.
  const stage = await page
    .getByRole('group', { name: 'Cluster' })
    .evaluate(
      (group) =>
        [...group.querySelectorAll('title, [aria-label]')]
          .map((element) => element.getAttribute('aria-label') ?? element.textContent)
          .join('\n') + (group.textContent ?? ''),
    );
  const metadata = /leader (\d+), epoch (\d+), ISR ([\d,]*\d)/.exec(stage);
  const panel = (await page.getByRole('tabpanel').innerText()).replace(/\s+/g, ' ');
  const highWatermark = /HW \/ end (\d+) \//.exec(panel);
  return {
    leader: Number(metadata?.[1] ?? -1),
    epoch: Number(metadata?.[2] ?? -1),
    isr: metadata?.[3]?.replaceAll(',', ' ') ?? '',
    highWatermark: Number(highWatermark?.[1] ?? -1),
  };
}

/** Every machine runs in its Worker. The cluster is seen before that, and a command waits. */
export async function hasMachines(page: Page): Promise<void> {
  // A locator would look only twice a second, and nearly every test waits here.
  await page.waitForFunction(
    () => document.querySelector('.transport[data-host=workers] .play:enabled') !== null,
    null,
    { polling: 25, timeout: 60_000 },
  );
}

export async function runs(page: Page): Promise<void> {
  await hasMachines(page);
  await expect(page.getByRole('button', { name: /^Broker 1, running/ })).toBeVisible({ timeout: 60_000 });
}

export async function openPage(page: Page, path = '/'): Promise<void> {
  page.on('pageerror', (error) => {
    throw error;
  });
  await page.goto(path);
  await runs(page);
  await expect.poll(async () => (await lens(page)).highWatermark, { timeout: 60_000 }).toBeGreaterThan(3);
}

/** Opens a moment (`first-look?t=24s`) that stands still: it is the same however fast the machine is. */
export async function openMoment(page: Page, link: string, query = ''): Promise<void> {
  await page.goto('about:blank');
  await page.goto(`/?paused${query === '' ? '' : `&${query}`}#/1/${link}`);
  await hasMachines(page);
  await expect(playhead(page)).toHaveText(/[1-9]/);
}

/** Says the moment that is shown: `00:24.000`. */
export function playhead(page: Page): Locator {
  return page.locator('.playhead');
}

/** For a test that waits for virtual seconds to pass, and for what stays true after them. */
export async function setSpeed(page: Page, speed: 1 | 2 | 5 | 10): Promise<void> {
  await page.locator('.speed select').selectOption(String(speed));
}

/** Does the first action that the palette finds for some words. */
export async function byPalette(page: Page, wanted: string): Promise<void> {
  await page.keyboard.press('Control+k');
  await page.getByRole('dialog').getByRole('combobox').fill(wanted);
  await expect(page.getByRole('dialog').getByRole('option').first()).toBeVisible();
  await page.keyboard.press('Enter');
}

/** By what the palette finds the dialogs of a partition, a topic and the clients. */
export const DIALOGS_OF_THINGS = [
  'Move its replicas',
  'Elect its leader',
  'Delete records',
  'More partitions',
  'Topic settings',
  'Delete the topic',
  'Add a producer',
  'Add a consumer',
  'Send a record',
  'Corrupt a page',
] as const;

/** What a panel has only once its script and its answer have come. */
export const FILLED: Readonly<Record<PanelName, string>> = {
  lens: '.lens',
  events: '.event-moment',
  clients: '.follow-offset',
  znodes: '[role=treeitem]',
  metrics: '.chart',
  details: 'h3',
  configs: '.config',
  controller: '.why-ask',
  states: 'svg text',
  files: '.meaning-row',
  flow: '.flow [role=option]',
};

/** Opens a panel and waits until there is something in it. */
export async function openFilledPanel(page: Page, name: Capitalize<Exclude<PanelName, 'flow'>>): Promise<void> {
  await openPanel(page, name);
  const panel = page.getByRole(name === 'Files' ? 'region' : 'tabpanel', { name });
  await expect(panel.locator(FILLED[name.toLowerCase() as PanelName]).first()).toBeVisible();
}

/** Opens a panel by its name, from the row or from under More. */
export async function openPanel(page: Page, name: string): Promise<void> {
  const side = page.getByRole('complementary', { name: 'Inspector' });
  const inRow = side.getByRole('tab', { name }).or(side.getByRole('button', { name, exact: true }));
  const more = side.getByRole('button', { name: 'More' });
  await expect(inRow.or(more).first()).toBeVisible();
  if (await inRow.isVisible()) return inRow.click();
  await more.click();
  await page.getByRole('menuitemradio', { name }).click();
}

/** Opens a machine's menu and presses an item, or a submenu and then its item. */
export async function choose(page: Page, machine: string, ...items: readonly RegExp[]): Promise<void> {
  await page.getByRole('button', { name: machine }).click();
  for (const name of items) await page.getByRole('menuitem', { name }).click();
}

/** Every invariant that the page counts holds. */
export async function expectAllInvariantsHold(page: Page): Promise<void> {
  await expect(page.getByRole('button', { name: /invariants hold/ })).toHaveText(/(\d+) of \1 /);
}

/** The link that the Share dialog copies. */
export async function sharedLink(page: Page): Promise<string> {
  await page.evaluate(() => {
    const clipboard = { writeText: (text: string) => (Object.assign(window, { copied: text }), Promise.resolve()) };
    Object.defineProperty(navigator, 'clipboard', { value: clipboard, configurable: true });
  });
  await page.getByRole('button', { name: 'Share' }).click();
  const dialog = page.getByRole('dialog');
  await dialog.getByRole('button', { name: 'Copy the link' }).click();
  await expect(dialog.getByRole('button', { name: 'Copied' })).toBeVisible();
  await dialog.getByRole('button', { name: 'Close' }).click();
  return page.evaluate(() => (window as unknown as { copied: string }).copied);
}

/** Reads on in the lesson that is open, until it asks what will happen. */
export async function toPrediction(page: Page): Promise<void> {
  const lesson = page.getByRole('complementary', { name: 'Lessons' });
  await expect(lesson.getByRole('listitem').first()).toBeVisible({ timeout: 60_000 });
  while ((await lesson.getByRole('radio').count()) === 0) await lesson.getByRole('button', { name: 'Next' }).click();
}

/** Opens the page while a script is held back, and returns a function that releases the script. */
export async function openWithout(page: Page, script: RegExp): Promise<() => void> {
  let release = (): void => undefined;
  const released = new Promise<void>((resolve) => (release = resolve));
  await page.route(script, async (route) => {
    await released;
    await route.continue();
  });
  await page.goto('/');
  return release;
}

/** Opens the page and leaves it in its loading state. */
export async function openLoading(page: Page): Promise<void> {
  await page.route(/\/assets\/history-worker-/, (route) => route.fulfill({ contentType: 'text/javascript', body: '' }));
  await page.goto('/');
}

/** Switches between English and Korean without loading the run again. */
export async function switchLanguage(page: Page, language: 'en' | 'ko'): Promise<void> {
  if ((await page.locator('html').getAttribute('lang')) === language) return;
  await byPalette(page, language === 'ko' ? '한국어' : 'English');
  await expect(page.locator('html')).toHaveAttribute('lang', language);
}

/** Waits until the page has laid out and drawn a change of the window's size. */
export async function nextFrames(page: Page): Promise<void> {
  await page.evaluate(async () => {
    for (let frame = 0; frame < 3; frame++) await new Promise(requestAnimationFrame);
  });
}
