import { expect, type Locator, type Page } from '@playwright/test';
import type { PanelName } from '../src/app/store/playground-store.ts';
import { lightenPage, limitFrameRate } from './lighter-page.ts';
import { switchOn } from './server-switches.ts';
import { waitForFrames } from './wait-for-frames.ts';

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
  await expect(page.getByRole('button', { name: /^Broker 1, running/ })).toBeVisible();
}

function rethrow(error: Error): never {
  throw error;
}

/** Loads an address afresh in a lighter page. An uncaught error in the page fails the test. */
export async function loadPage(page: Page, address: string): Promise<void> {
  page.off('pageerror', rethrow).on('pageerror', rethrow);
  if (page.url() !== 'about:blank') await page.goto('about:blank');
  await lightenPage(page);
  await page.goto(address);
}

/** Opens a link from `scenes.ts` paused, so that the state does not depend on the machine's speed. */
export async function openPaused(page: Page, link: string, query = ''): Promise<void> {
  await loadPage(page, `/?paused&${query}#/1/${link}`);
  await waitForMachines(page);
  await expect(playhead(page)).toHaveText(/[1-9]/);
}

/** Opens a link and plays it at five times the usual speed. */
export async function openPlaying(page: Page, link: string): Promise<void> {
  await openPaused(page, link);
  await setSpeed(page, 5);
  await play(page);
}

/** Keeps the machines' Workers from starting, which almost halves the cost of a page that is only looked at. */
export async function holdMachines(page: Page): Promise<void> {
  await switchOn(page, 'hold-machines');
}

export function button(scope: Page | Locator, name: string): Locator {
  return scope.getByRole('button', { name, exact: true });
}

export async function play(page: Page): Promise<void> {
  await button(page.locator('.transport'), 'Play').click();
}

export async function pause(page: Page): Promise<void> {
  await button(page.locator('.transport'), 'Pause').click();
  await expect(button(page.locator('.transport'), 'Play')).toBeVisible();
}

/** Clicks a button that seeks, and waits until the new time is shown. */
export async function seekWith(page: Page, name: string): Promise<void> {
  const from = await playhead(page).innerText();
  await button(page, name).click();
  await expect(playhead(page)).not.toHaveText(from);
}

/** Waits until the high watermark of the partition in focus has risen. */
export async function expectProgress(page: Page): Promise<void> {
  const highWatermark = async (): Promise<number> => (await readPartitionState(page)).highWatermark;
  await expect.poll(highWatermark).toBeGreaterThanOrEqual(0);
  await expect.poll(highWatermark).toBeGreaterThan(await highWatermark());
}

export function lessonPanel(page: Page): Locator {
  return page.getByRole('complementary', { name: 'Lesson', exact: true });
}

/** Returns the clock, which shows `00:24`, or `00:24.000` while the run is paused in Detailed. */
export function playhead(page: Page): Locator {
  return page.locator('.timeline .clock');
}

/** Sets the playback speed and draws fewer frames, for tests that wait for virtual time to pass. */
export async function setSpeed(page: Page, speed: 1 | 2 | 5 | 10): Promise<void> {
  if ((await page.locator('.app').getAttribute('data-level')) === 'detailed') {
    await page.locator('.speed select').selectOption(String(speed));
  } else {
    await page.locator('.timing-menu').click();
    await page.getByRole('menuitemradio', { name: `${speed}×`, exact: true }).click();
  }
  await page.evaluate(limitFrameRate);
}

/** Runs the first palette action that matches a query. */
export async function runPaletteAction(page: Page, wanted: string): Promise<void> {
  await page.keyboard.press('Control+k');
  await page.getByRole('dialog').getByRole('combobox').fill(wanted);
  await expect(page.getByRole('dialog').getByRole('option').first()).toBeVisible();
  await page.keyboard.press('Enter');
}

/** For each panel, a selector that matches only once its chunk and data have loaded. */
export const LOADED_SELECTORS: Readonly<Record<PanelName, string>> = {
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
  code: '.code-line',
  logs: '.log-line',
  files: '.meaning-row',
  flow: '.flow [role=option]',
};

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

/** Unfolds a chapter or a practice of the open course map. */
export async function unfoldInCourse(page: Page, title: string): Promise<void> {
  const row = page
    .getByRole('dialog')
    .locator('button[aria-expanded]', { has: page.getByText(title, { exact: true }) });
  if ((await row.getAttribute('aria-expanded')) === 'false') await row.click();
}

/** Opens a lesson by its question, through the search of the course map. */
export async function openFromCourse(page: Page, question: string): Promise<void> {
  await openCourse(page);
  const search = page.getByRole('dialog').getByRole('search');
  await search.getByRole('searchbox').fill(question);
  await search.getByRole('button', { name: question }).click();
}

/** Asserts that the header's menu in Detailed reports that all invariants hold. */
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
  const lesson = lessonPanel(page);
  await expect(lesson.getByRole('listitem').first()).toBeVisible();
  while ((await lesson.getByRole('radio').count()) === 0) await lesson.getByRole('button', { name: 'Next' }).click();
}

/** Opens the page while a script is held back, and returns a function that releases the script. */
export async function openWithDelayedScript(page: Page, script: RegExp, address = '/'): Promise<() => void> {
  let release = (): void => undefined;
  const released = new Promise<void>((resolve) => (release = resolve));
  await page.route(script, async (route) => {
    await released;
    await route.continue();
  });
  await page.goto(address);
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

/** Resizes the window and waits until the page has laid out and drawn the change. */
export async function resize(page: Page, width: number, height: number): Promise<void> {
  await page.setViewportSize({ width, height });
  await waitForFrames(page, 3);
}

/** Answers "Not you?" in the open dialog, or else in the lesson, with a learner's name and student number. */
export async function openOwnWork(page: Page, name: string, studentNumber: string): Promise<void> {
  await button(page, 'Not you?').last().click();
  const dialog = page.getByRole('dialog', { name: 'Open your own work' });
  await dialog.getByLabel('Your name').fill(name);
  await dialog.getByLabel('Student number').fill(studentNumber);
  await button(dialog, 'Open my work').click();
}
