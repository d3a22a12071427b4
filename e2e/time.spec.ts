import { expect, test, type Page } from '@playwright/test';
import {
  runPaletteAction,
  chooseMenuItem,
  readPartitionState,
  openPaused,
  playhead,
  sharedLink,
} from './page-actions.ts';

/** Tests seeking to the past and branching from it. */

const slider = (page: Page) => page.getByRole('slider', { name: 'Displayed time' });
const clock = (page: Page): Promise<string> => playhead(page).innerText();
const press = (page: Page, name: string): Promise<void> => page.getByRole('button', { name, exact: true }).click();

/** Clicks a button that seeks, and waits until the new time is shown. */
async function step(page: Page, button: string): Promise<void> {
  const from = await clock(page);
  await press(page, button);
  await expect(playhead(page)).not.toHaveText(from);
}

/** Steps back to the exact time of an event that the Events panel lists. */
async function stepBackTo(page: Page, event: RegExp): Promise<void> {
  const at = await page
    .locator('.event-moment')
    .filter({ hasText: event })
    .first()
    .locator('.mono')
    .first()
    .innerText();
  while ((await clock(page)) > at) await step(page, 'Back to the previous event');
  await expect(playhead(page)).toHaveText(at);
}

test('seeks by dragging the timeline, steps between events, and returns to the present', async ({ page }) => {
  await openPaused(page, 'first-look?t=24s');
  const present = await readPartitionState(page);
  const line = await slider(page).boundingBox();
  if (line === null) throw new Error('a timeline expected');
  await page.mouse.move(line.x + line.width * 0.55, line.y + 34);
  await page.mouse.down();
  await page.mouse.move(line.x + line.width * 0.2, line.y + 34, { steps: 8 });
  await page.mouse.up();
  await expect(page.getByText('You are viewing the past.')).toBeVisible();
  await expect(page.getByText('There is no topic yet. Create one.')).toBeVisible();
  await page.getByRole('button', { name: 'Run to the next event' }).click();
  await expect(page.getByText(/Broker 1 became the controller/)).toBeVisible();
  const atElection = await clock(page);
  await expect(slider(page)).toHaveAttribute('aria-valuetext', atElection);
  await page.getByRole('button', { name: 'Run to the next event' }).click();
  await expect.poll(() => clock(page)).not.toBe(atElection);
  await slider(page).press('Shift+ArrowLeft');
  await expect.poll(() => clock(page)).toBe(atElection);
  await page.getByRole('combobox').selectOption({ label: '0.1×' });
  await page.getByRole('button', { name: 'Replay' }).click();
  await page.locator('.past-bar').getByRole('button', { name: 'Pause' }).click();
  await expect(page.getByText('You are viewing the past.')).toBeVisible();
  await runPaletteAction(page, 'time replay');
  await expect(page.getByText('Replaying the past.')).toBeVisible();
  await page.getByRole('button', { name: /^Back to the present/ }).click();
  await expect(page.getByText('Replaying the past.')).toBeHidden();
  await expect(page.getByText('You are viewing the past.')).toBeHidden();
  await expect(playhead(page)).toHaveText('00:24.000');
  await expect.poll(() => readPartitionState(page)).toEqual(present);
});

test(
  'creates a branch from the past, compares it, undoes and redoes it, and keeps it after a reload',
  { tag: '@journey' },
  async ({ page }) => {
    test.setTimeout(240_000);
    await openPaused(page, 'first-look?do=24s:killProcess(b1)&t=40s');
    await expect.poll(async () => (await readPartitionState(page)).leader).toBe(2);
    while ((await clock(page)) >= '00:24.000') await step(page, 'Back to the previous event');
    await chooseMenuItem(page, 'Menu of Broker 3', /^Kill/);
    await expect(page.getByRole('button', { name: /^Broker 3, killed/ })).toBeVisible({ timeout: 30_000 });
    await expect(page.getByRole('button', { name: /^Broker 1, running/ })).toBeVisible();

    await page.getByRole('button', { name: '2 branches' }).click();
    await page.getByRole('dialog').getByRole('button', { name: 'Compare' }).click();
    const other = page.getByRole('region', { name: 'the original run' });
    await expect(other.getByText(/^Broker 3: killed here, running there/)).toBeVisible({ timeout: 30_000 });
    const markedCards = page.getByRole('group', { name: 'Cluster' }).getByText('≠').locator('xpath=../..');
    // The card is marked on both stages.
    await expect(markedCards.filter({ hasText: 'Broker 3' })).toHaveCount(2);
    await other.getByRole('button', { name: 'Stop comparing' }).click();
    await expect(markedCards).toHaveCount(0);

    await page.getByRole('button', { name: 'Undo' }).click();
    await expect(page.getByRole('button', { name: /^Broker 3, running/ })).toBeVisible({ timeout: 30_000 });
    await page.getByRole('button', { name: 'Redo' }).click();
    await expect(page.getByRole('button', { name: /^Broker 3, killed/ })).toBeVisible({ timeout: 30_000 });
    // Until the branch's machines have started, a reload would resume the previous state.
    await expect(page.getByRole('button', { name: '2 branches' })).toBeEnabled({ timeout: 30_000 });

    await page.reload();
    await page.getByRole('button', { name: '2 branches' }).click({ timeout: 60_000 });
    await page.getByRole('dialog').getByRole('button', { name: 'Switch' }).click();
    await expect.poll(async () => (await readPartitionState(page)).leader, { timeout: 60_000 }).toBe(2);
  },
);

test("steps to a truncation, a rejection and an ISR change, or through one broker's events", async ({ page }) => {
  await openPaused(page, 'acks1-loses-data?t=66s&panel=events');
  await stepBackTo(page, /Broker 1 truncated payments-0/);
  await openPaused(page, 'min-isr-refusal?t=54s&panel=events');
  await stepBackTo(page, /rejected a Produce/);
  await stepBackTo(page, /broker 3 was removed/);
  await chooseMenuItem(page, 'Broker 2, stopped', /^Show details/);
  while ((await clock(page)) >= '00:28.000') await step(page, 'Previous event in Broker 2');
  // Step back past the topic's creation, its election and its consumer, to where the scenario stops this broker.
  await expect(page.getByRole('button', { name: /^orders-0: / })).toHaveCount(0);
  await press(page, 'Next event in Broker 2');
  await expect(playhead(page)).toHaveText('00:28.000');
});

test("skips unrelated events when stepping through a partition's events", async ({ page }) => {
  await openPaused(page, 'first-look?do=24s:killProcess(b1)&do=40s:killProcess(consumer-1)&t=42s');
  await step(page, 'Back to the previous event');
  await expect(playhead(page)).toHaveText('00:40.000');
  await page.getByRole('button', { name: /^Back to the present/ }).click();
  await expect(playhead(page)).toHaveText('00:42.000');
  await step(page, 'Previous event in orders-0');
  await expect(playhead(page)).toHaveText(/^00:3/);
  await expect(page.getByRole('status', { name: 'Narrator' })).toContainText('orders-0');
});

test('gives a branch its own IndexedDB disks with the files from its starting point', async ({ page }) => {
  /** Lists the databases of broker 1 that contain the file written at its first start. */
  const disks = (): Promise<string[]> =>
    page.evaluate(async () => {
      const result = <T>(request: IDBRequest<T>): Promise<T> =>
        new Promise((resolve) => (request.onsuccess = () => resolve(request.result)));
      const found: string[] = [];
      for (const { name = '' } of await indexedDB.databases()) {
        if (!name.endsWith('b1')) continue;
        const database = await result(indexedDB.open(name));
        const files = await result(database.transaction('inodes').objectStore('inodes').getAllKeys());
        database.close();
        if (JSON.stringify(files).includes('meta.properties')) found.push(name);
      }
      return found;
    });
  await openPaused(page, 'first-look?t=24s');
  const before = await disks();
  expect(before).toHaveLength(1);
  await step(page, 'Back to the previous event');
  await press(page, 'Play');
  await press(page, 'Pause');
  await expect(page.getByRole('button', { name: '2 branches' })).toBeEnabled();
  const names = (): Promise<unknown[]> =>
    page.evaluate(async () => (await indexedDB.databases()).map(({ name }) => name));
  await expect.poll(names).not.toContain(before[0]);
  expect(await disks()).toHaveLength(1);
});

test('shows a past time exactly as it was live, also after a reload', async ({ page }) => {
  await openPaused(page, 'first-look?t=24s&panel=events');
  await chooseMenuItem(page, 'Menu of Broker 3', /^Kill/);
  await expect(page.getByRole('button', { name: /^Broker 3, killed/ })).toBeVisible();
  const stage = (): Promise<string> => page.getByRole('group', { name: 'Cluster' }).ariaSnapshot();
  const live = await stage();
  const lookBack = async (): Promise<void> => {
    await expect.poll(stage).not.toBe(live);
    await slider(page).press('Home');
    await expect(playhead(page)).toHaveText('00:00.000');
    await slider(page).press('PageUp');
    await expect(playhead(page)).not.toHaveText('00:00.000');
    while ((await clock(page)) < '00:24.000') await step(page, 'Run to the next event');
    await expect.poll(stage).toBe(live);
  };
  await press(page, 'Play');
  await expect.poll(async () => (await clock(page)) >= '00:26').toBe(true);
  await lookBack();
  // The run was playing before the reload, so it plays on past the time on the button.
  const back = page.getByRole('button', { name: /^Back to the present/ });
  const leftAt = /\d\d:\d\d/.exec(await back.innerText())?.[0];
  await back.click();
  await expect.poll(async () => leftAt !== undefined && (await clock(page)) > `${leftAt}.999`).toBe(true);
  await page.reload();
  await expect(page.locator('.transport .play')).toBeEnabled({ timeout: 60_000 });
  await lookBack();
});

test('starts a branch on Play in the past, which can be renamed, shared and deleted', async ({ page, context }) => {
  await openPaused(page, 'first-look?t=24s');
  await step(page, 'Back to the previous event');
  await press(page, 'Play');
  await press(page, 'Pause');
  await press(page, '2 branches');
  const dialog = page.getByRole('dialog');
  await dialog.getByRole('button', { name: /^Rename: what if/ }).click();
  await dialog.getByRole('textbox', { name: 'Name' }).fill('quiet');
  await page.keyboard.press('Enter');
  await expect(dialog.getByText('quiet')).toBeVisible();
  await press(page, 'Close');
  await chooseMenuItem(page, 'Menu of Broker 2', /^Show details/);
  const link = await sharedLink(page);
  const other = await context.newPage();
  await other.goto(link);
  await expect(other.getByText(/Branch “quiet”, created at/)).toBeVisible({ timeout: 60_000 });
  await expect(other.getByRole('group', { name: 'Events of Broker 2' })).toBeVisible();
  await other.close();

  await press(page, '2 branches');
  await press(page, 'Switch');
  await press(page, '2 branches');
  await press(page, 'Delete: quiet');
  await expect(dialog.getByRole('listitem')).toHaveText([/^the original run/]);
});

test('drops the commands but keeps the chosen seed when the run restarts', async ({ page }) => {
  await openPaused(page, 'first-look?seed=7&do=1s:killProcess(b2)&t=2s');
  await press(page, 'Restart run');
  await expect(page.getByRole('button', { name: /^Broker 2, running/ })).toBeVisible({ timeout: 60_000 });
  await press(page, 'Pause');
  await chooseMenuItem(page, 'Menu of Broker 2', /^Kill/);
  await expect(page.getByRole('button', { name: /^Broker 2, killed/ })).toBeVisible();
  await runPaletteAction(page, 'restart run');
  await expect(page.getByRole('button', { name: /^Broker 2, running/ })).toBeVisible({ timeout: 60_000 });
  expect(await sharedLink(page)).toContain('first-look?seed=7&');
});

test('shows the same state far back in a long run as a link to that time', async ({ page }) => {
  const run = 'first-look?do=300s:killProcess(b2)';
  const stage = (): Promise<string> => page.getByRole('group', { name: 'Cluster' }).ariaSnapshot();
  await openPaused(page, `${run}&t=1200s`);
  await expect(playhead(page)).toHaveText('20:00.000');
  // Zoom out until the timeline shows an hour.
  for (let i = 0; i < 5; i++) await press(page, 'Show more time');
  const line = await slider(page).boundingBox();
  if (line === null) throw new Error('a timeline expected');
  const seen: { moment: string; stage: string }[] = [];
  for (const [share, minutes, broker] of [
    [0.065, /^0[1-3]:/, /^Broker 2, running/],
    [0.18, /^(0[7-9]|1[0-3]):/, /^Broker 2, killed/],
  ] as const) {
    await page.mouse.click(line.x + line.width * share, line.y + 34);
    await expect(playhead(page)).toHaveText(minutes);
    await expect(page.getByRole('button', { name: broker })).toBeVisible();
    const moment = /[?&](t=\w[\w.]*)/.exec(await sharedLink(page))?.[1] ?? '';
    seen.push({ moment, stage: await stage() });
  }
  for (const one of seen) {
    await openPaused(page, `${run}&${one.moment}`);
    await expect.poll(stage).toBe(one.stage);
  }
});
