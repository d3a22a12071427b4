import { expect, type Locator, type Page } from '@playwright/test';
import type { PanelName } from '../src/app/store/playground-store.ts';

/** Helpers that read and operate the page as a user would. */

/** Reads the leader, epoch, ISR and high watermark of orders-0 from the page. Missing numbers are -1. */
export async function readPartitionState(
  page: Page,
): Promise<{ leader: number; epoch: number; isr: string; highWatermark: number }> {
  // Text that does not fit is truncated, but complete in its label.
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
  const highWatermark = /HW \/ LEO (\d+) \//.exec(panel);
  return {
    leader: Number(metadata?.[1] ?? -1),
    epoch: Number(metadata?.[2] ?? -1),
    isr: metadata?.[3]?.replaceAll(',', ' ') ?? '',
    highWatermark: Number(highWatermark?.[1] ?? -1),
  };
}

/** Every machine runs in its Worker. The cluster is seen before that, and a command waits. */
export async function waitForMachines(page: Page): Promise<void> {
  // A locator would poll only twice a second, and almost every test waits here.
  await page.waitForFunction(
    () => document.querySelector('.transport[data-host=workers] .play:enabled') !== null,
    null,
    { polling: 25, timeout: 60_000 },
  );
}

export async function waitUntilRunning(page: Page): Promise<void> {
  await waitForMachines(page);
  await expect(page.getByRole('button', { name: /^Broker 1, running/ })).toBeVisible({ timeout: 60_000 });
}

export async function openPage(page: Page, path = '/'): Promise<void> {
  page.on('pageerror', (error) => {
    throw error;
  });
  await page.goto(path);
  await waitUntilRunning(page);
  await expect.poll(async () => (await readPartitionState(page)).highWatermark, { timeout: 60_000 }).toBeGreaterThan(3);
}

/** Opens a link such as `first-look?t=24s` paused, so that the state does not depend on the machine's speed. */
export async function openPaused(page: Page, link: string, query = ''): Promise<void> {
  await page.goto('about:blank');
  await page.goto(`/?paused${query === '' ? '' : `&${query}`}#/1/${link}`);
  await waitForMachines(page);
  await expect(playhead(page)).toHaveText(/[1-9]/);
}

/** Returns the clock, which shows `00:24`, or `00:24.000` while the run is paused in Detailed. */
export function playhead(page: Page): Locator {
  return page.locator('.timeline .clock');
}

/** Sets the playback speed, for tests that wait for virtual time to pass. */
export async function setSpeed(page: Page, speed: 1 | 2 | 5 | 10): Promise<void> {
  if ((await page.locator('.app').getAttribute('data-level')) === 'detailed') {
    await page.locator('.speed select').selectOption(String(speed));
    return;
  }
  await page.locator('.timing-menu').click();
  await page.getByRole('menuitemradio', { name: `${speed}×`, exact: true }).click();
}

/** Runs the first palette action that matches a query. */
export async function runPaletteAction(page: Page, wanted: string): Promise<void> {
  await page.keyboard.press('Control+k');
  await page.getByRole('dialog').getByRole('combobox').fill(wanted);
  await expect(page.getByRole('dialog').getByRole('option').first()).toBeVisible();
  await page.keyboard.press('Enter');
}

/** The palette queries for the partition, topic and client dialogs. */
export const RESOURCE_DIALOGS = [
  'Reassign replicas',
  'Elect a leader',
  'Delete records',
  'Add partitions',
  'Topic settings',
  'Delete the topic',
  'Add a producer',
  'Add a consumer',
  'Corrupt a page',
] as const;

/** For each panel, a selector that matches only once its chunk and data have loaded. */
const LOADED_SELECTORS: Readonly<Record<PanelName, string>> = {
  lens: '.lens',
  events: '.event-moment',
  clients: '.follow-offset',
  znodes: '[role=treeitem]',
  metadata: '.metadata-record',
  metrics: '.chart',
  details: 'h3',
  configs: '.config',
  controller: '.why-ask',
  states: 'svg text',
  files: '.meaning-row',
  flow: '.flow [role=option]',
};

/** The entries of `LOADED_SELECTORS` for the panels of ZooKeeper mode, in which the scenes run. */
export const ZOOKEEPER_PANELS = Object.fromEntries(
  Object.entries(LOADED_SELECTORS).filter(([panel]) => panel !== 'metadata'),
);

/** Opens a panel and waits for its content. */
export async function openLoadedPanel(
  page: Page,
  name: Capitalize<Exclude<PanelName, 'flow' | 'lens'>> | 'Partition',
): Promise<void> {
  await openPanel(page, name);
  const panel = page.getByRole(name === 'Files' ? 'region' : 'tabpanel', { name });
  await expect(
    panel.locator(LOADED_SELECTORS[name === 'Partition' ? 'lens' : (name.toLowerCase() as PanelName)]).first(),
  ).toBeVisible();
}

/** Opens a panel from its tab or from the More menu. */
export async function openPanel(page: Page, name: string): Promise<void> {
  const side = page.getByRole('complementary', { name: 'Inspector' });
  const inRow = side.getByRole('tab', { name }).or(side.getByRole('button', { name, exact: true }));
  const more = side.getByRole('button', { name: 'More' });
  await expect(inRow.or(more).first()).toBeVisible();
  if (await inRow.isVisible()) return inRow.click();
  await more.click();
  await page.getByRole('menuitemradio', { name }).click();
}

/** Opens a machine's menu and clicks the given items in order. */
export async function chooseMenuItem(page: Page, machine: string, ...items: readonly RegExp[]): Promise<void> {
  await page.getByRole('button', { name: machine }).click();
  for (const name of items) await page.getByRole('menuitem', { name }).click();
}

/** Opens the header's menu and clicks an item. */
export async function chooseFromMore(page: Page, name: string | RegExp): Promise<void> {
  await page.locator('.more-menu').click();
  await page.getByRole('menuitem', { name }).or(page.getByRole('menuitemradio', { name })).click();
}

/** Opens the list of lessons from the header of the wide layout. */
export async function openCourse(page: Page): Promise<void> {
  await page.getByRole('button', { name: 'Course', exact: true }).click();
}

/** Restarts the run in slow motion or real time. */
export async function chooseTiming(page: Page, name: 'Slow motion' | 'Real time'): Promise<void> {
  await page.getByRole('button', { name: /^Timing:/ }).click();
  await page.getByRole('menuitemradio', { name }).click();
}

/** Asserts that the header's menu reports that all invariants hold. */
export async function expectAllInvariantsHold(page: Page): Promise<void> {
  await page.locator('.more-menu').click();
  await expect(page.getByRole('menuitem', { name: /invariants hold/ })).toHaveText(/^([1-9]\d*) of \1 /);
  await page.locator('.more-menu').click();
  await expect(page.getByRole('menu')).toBeHidden();
}

/** Returns the link that the Share dialog copies. */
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

/** Advances the open lesson to its prediction step. */
export async function toPrediction(page: Page): Promise<void> {
  const lesson = page.getByRole('complementary', { name: 'Lesson', exact: true });
  await expect(lesson.getByRole('listitem').first()).toBeVisible({ timeout: 60_000 });
  while ((await lesson.getByRole('radio').count()) === 0) await lesson.getByRole('button', { name: 'Next' }).click();
}

/** Opens the page while a script is held back, and returns a function that releases the script. */
export async function openWithDelayedScript(page: Page, script: RegExp): Promise<() => void> {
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
  await runPaletteAction(page, language === 'ko' ? '한국어' : 'English');
  await expect(page.locator('html')).toHaveAttribute('lang', language);
}

/** Waits until the page has laid out and drawn a change of the window's size. */
export async function nextFrames(page: Page): Promise<void> {
  await page.evaluate(async () => {
    for (let frame = 0; frame < 3; frame++) await new Promise(requestAnimationFrame);
  });
}
