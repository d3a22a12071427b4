import { expect, type Locator, type Page } from '@playwright/test';
import { lightenPage, limitFrameRate } from './lighter-page.ts';
import { switchOn } from './server-switches.ts';
import { waitForFrames } from './wait-for-frames.ts';

/** Helpers that read and operate the page as a user would. */

/** Reads the partition that Replicas shows. The ISR, such as `1 2`, omits dead followers. Missing numbers are -1. */
export function readPartitionState(page: Page): Promise<{ leader: number; isr: string; highWatermark: number }> {
  return page.locator('.simple-stage').evaluate((stage) => {
    const brokersWith = (chip: string): string[] =>
      [...stage.querySelectorAll(`.simple-broker:has(.role-chip${chip})`)]
        .map((card) => card.getAttribute('data-host')?.slice(1) ?? '')
        .toSorted();
    const watermark = [...stage.querySelectorAll('.watermark text')].at(-1)?.textContent ?? '';
    return {
      leader: Number(brokersWith(':is(.leader, .down-leader)')[0] ?? -1),
      isr: brokersWith(':not(.out, .stale)').join(' '),
      highWatermark: Number(/\d+/.exec(watermark.replaceAll(',', ''))?.[0] ?? -1),
    };
  });
}

/** Returns a broker's card in Replicas, or its column in Cluster. */
export function brokerCard(page: Page, brokerId: number): Locator {
  return page.getByRole('region', { name: `Broker ${brokerId}`, exact: true });
}

/** Matches a broker's card in Replicas while it is drawn in a state. */
export function brokerThatIs(page: Page, brokerId: number, state: 'live' | 'dead' | 'starting'): Locator {
  return page.locator(`.simple-broker.${state}[data-host=b${brokerId}]`).first();
}

/** Chooses a level by its tab, or a close-up in the last tab's menu. */
export async function chooseLevel(
  page: Page,
  name: 'Cluster' | 'Partitions' | 'Replicas' | 'Disk' | 'Producer' | 'Controllers',
): Promise<void> {
  const tabs = page.getByRole('radiogroup', { name: 'Level' });
  const tab = tabs.getByRole('radio', { name });
  if (name === 'Disk' || name === 'Producer' || name === 'Controllers') {
    await tabs.getByRole('radio').last().click();
    await page.getByRole('menuitemradio', { name }).click();
  } else await tab.click();
  await expect(tab).toBeChecked();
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

/** Waits for the machines, and until Replicas shows that broker 1 runs. */
export async function waitUntilRunning(page: Page): Promise<void> {
  await waitForMachines(page);
  await expect(brokerThatIs(page, 1, 'live')).toBeVisible();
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

/** Returns the playhead's position on the timeline. */
export async function shownTime(page: Page): Promise<number> {
  return Number(await page.locator('.timeline [role=slider]').getAttribute('aria-valuenow'));
}

/** Clicks a button that seeks, and waits until the new time is shown. The clock alone has only whole seconds. */
export async function seekWith(page: Page, name: string): Promise<void> {
  const from = await shownTime(page);
  await button(page, name).click();
  await expect.poll(() => shownTime(page)).not.toBe(from);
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

/** Returns the clock, which shows a time such as `00:24`. */
export function playhead(page: Page): Locator {
  return page.locator('.timeline .clock');
}

/** Sets the playback speed and draws fewer frames, for tests that wait for virtual time to pass. */
export async function setSpeed(page: Page, speed: 0.1 | 1 | 2 | 5 | 10): Promise<void> {
  await page.locator('.timing-menu').click();
  await page.getByRole('menuitemradio', { name: `${speed}×`, exact: true }).click();
  await expect(page.getByRole('menu')).toBeHidden();
  await page.evaluate(limitFrameRate);
}

/** Runs the first palette action that matches a query. */
export async function runPaletteAction(page: Page, wanted: string): Promise<void> {
  await page.keyboard.press('Control+k');
  await page.getByRole('dialog').getByRole('combobox').fill(wanted);
  await expect(page.getByRole('dialog').getByRole('option').first()).toBeVisible();
  await page.keyboard.press('Enter');
}

export function inspector(page: Page): Locator {
  return page.getByRole('complementary', { name: 'Inspector' });
}

/** For each tab of the Inspector, a selector that matches only once its chunk and data have loaded. */
export const LOADED_SELECTORS = {
  Overview: '.stack, .sec',
  Configs: '.config',
  Metrics: '.chart',
  Events: '.event-moment',
  Logs: '.log-line',
  Flow: '.flow [role=option]',
} as const;

export type TabName = keyof typeof LOADED_SELECTORS;

/** Opens a tab of the Inspector. The subject is a choice of its heading's list, such as `Broker 1` or `orders-0`. */
export async function openPanel(page: Page, name: TabName, subject?: string): Promise<void> {
  const side = inspector(page);
  if (!(await side.getByRole('tablist').isVisible())) {
    const opener = page.locator('.inspector-button');
    // The first screen has no button for the Inspector.
    await ((await opener.isVisible()) ? opener.click() : page.keyboard.press('i'));
  }
  if (subject !== undefined) {
    const list = side.getByRole('combobox', { name: 'Choose what to inspect' });
    const choice = list.locator('option:not([hidden])').getByText(subject, { exact: true });
    await list.selectOption(await choice.first().getAttribute('value'));
  }
  await side.getByRole('tab', { name: name === 'Logs' ? 'Events' : name }).click();
  if (name === 'Events' || name === 'Logs') await side.getByRole('radio', { name, exact: true }).click();
}

/** Opens a tab of the Inspector and waits for its content. */
export async function openLoadedPanel(page: Page, name: TabName, subject?: string): Promise<void> {
  await openPanel(page, name, subject);
  await expect(inspector(page).getByRole('tabpanel').locator(LOADED_SELECTORS[name]).first()).toBeVisible();
}

/** Unfolds a section of the Inspector's Overview. */
export async function unfold(page: Page, title: string | RegExp): Promise<void> {
  const heading = inspector(page).locator('.fold > h3').getByRole('button', { name: title });
  if ((await heading.getAttribute('aria-expanded')) === 'false') await heading.click();
}

/** Opens a menu from a button such as `Broker 1`, and clicks the given items in order. */
export async function chooseMenuItem(page: Page, opener: string | RegExp, ...items: readonly RegExp[]): Promise<void> {
  const named = page.getByRole('button', { name: opener, exact: true });
  await named.and(page.locator('[aria-haspopup]')).click();
  for (const name of items)
    await page.getByRole('menuitem', { name }).or(page.getByRole('menuitemradio', { name })).last().click();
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

/** Asserts that the Inspector reports that all invariants hold, and closes it. */
export async function expectAllInvariantsHold(page: Page): Promise<void> {
  await openPanel(page, 'Overview', 'Whole cluster');
  await expect(inspector(page).getByRole('button', { name: /^Invariants/ })).toHaveText(/[1-9]\d* checks pass/);
  await button(page, 'Close the Inspector').click();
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

/** Opens a link and leaves the page waiting for its run. */
export async function openLoading(page: Page): Promise<void> {
  await page.route(/\/assets\/history-worker-/, (route) => route.fulfill({ contentType: 'text/javascript', body: '' }));
  await page.goto('/#/1/first-look');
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
