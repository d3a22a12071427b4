import { expect, test, type Page } from '@playwright/test';
import { findings } from './axe-findings.ts';
import {
  brokerThatIs,
  button,
  chooseMenuItem,
  openPanel,
  openPaused,
  pause,
  play,
  playhead,
  seekWith,
  setSpeed,
  sharedLink,
  shownTime,
  waitForMachines,
} from './page-actions.ts';
import { healthy } from './scenes.ts';

/** Tests seeking to the past and branching from it. */

const slider = (page: Page) => page.getByRole('slider', { name: 'Displayed time' });

test('the past can be sought, stepped through and replayed', async ({ page }) => {
  await openPaused(page, healthy());
  const stage = (): Promise<string> => page.getByRole('region', { name: 'Cluster' }).ariaSnapshot();
  const pastBar = page.locator('.past-bar');
  await chooseMenuItem(page, 'Broker 3', /^Kill/);
  await expect(brokerThatIs(page, 3, 'dead')).toBeVisible();
  const [killedAt, live] = [await shownTime(page), await stage()];
  await setSpeed(page, 5);
  await play(page);
  await expect(page.locator('.isr-tab')).toContainText('2 of 3');
  await pause(page);

  await test.step('seeks by dragging the timeline and by keyboard', async () => {
    const line = await slider(page).boundingBox();
    if (line === null) throw new Error('a timeline expected');
    await page.mouse.move(line.x + line.width * 0.55, line.y + line.height / 2);
    await page.mouse.down();
    await page.mouse.move(line.x + line.width * 0.2, line.y + line.height / 2, { steps: 8 });
    await page.mouse.up();
    await expect(pastBar).toBeVisible();
    await slider(page).press('Home');
    await expect(playhead(page)).toHaveText('00:00');
  });

  await test.step('shows a past time exactly as it was live, also after a reload', async () => {
    // Events at startup are less than a millisecond apart, so the clock would not show each step from there.
    await pastBar.getByRole('button', { name: /^Back to the present/ }).click();
    await expect(playhead(page)).not.toHaveText('00:00');
    while ((await shownTime(page)) > killedAt) await seekWith(page, 'Previous event');
    await expect.poll(stage).toBe(live);
    await page.reload();
    await waitForMachines(page);
    await expect.poll(() => shownTime(page)).toBe(killedAt);
    await expect.poll(stage).toBe(live);
  });

  await test.step("steps through one partition's events, replays, and returns to the present", async () => {
    await seekWith(page, 'Next event');
    await openPanel(page, 'Overview', 'orders-0');
    await seekWith(page, 'Previous event in orders-0');
    await setSpeed(page, 0.1);
    await seekWith(page, 'Play');
    await pastBar.getByRole('button', { name: /^Back to the present/ }).click();
    await expect(pastBar).toBeHidden();
    await expect(page.locator('.isr-tab')).toContainText('2 of 3');
  });
});

test('a branch has its own disks, and can be compared, undone, renamed, shared and deleted', async ({ page }) => {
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
  await openPaused(page, healthy());
  const before = await disks();
  expect(before).toHaveLength(1);
  await seekWith(page, 'Previous event');
  await chooseMenuItem(page, 'Broker 3', /^Kill/);
  await expect(brokerThatIs(page, 3, 'dead')).toBeVisible();
  await pause(page);
  await expect(page.getByRole('button', { name: '2 branches' })).toBeEnabled();
  const names = (): Promise<unknown[]> =>
    page.evaluate(async () => (await indexedDB.databases()).map(({ name }) => name));
  await expect.poll(names).not.toContain(before[0]);
  expect(await disks()).toHaveLength(1);

  await test.step('compares it, and undoes and redoes a command', async () => {
    await expect(brokerThatIs(page, 1, 'live')).toBeVisible();

    await page.getByRole('button', { name: '2 branches' }).click();
    await page.getByRole('dialog').getByRole('button', { name: 'Compare' }).click();
    const other = page.getByRole('region', { name: 'the original run' });
    await expect(other.getByText(/^Broker 3: killed here, running there/)).toBeVisible();
    await expect(other.locator('.simple-broker.live[data-host=b3]')).toBeVisible();
    expect(await findings(page, 'main')).toEqual([]);
    await other.getByRole('button', { name: 'Stop comparing' }).click();
    await expect(other).toBeHidden();

    await page.getByRole('button', { name: 'Undo' }).click();
    await expect(brokerThatIs(page, 3, 'live')).toBeVisible();
    await page.getByRole('button', { name: 'Redo' }).click();
    await expect(brokerThatIs(page, 3, 'dead')).toBeVisible();
  });

  await test.step('a reload resumes it with the same trace hash', async () => {
    const timeAndHash = async () => /&t=.*&hash=\w+/.exec(await sharedLink(page))?.[0];
    const shown = await timeAndHash();
    expect(shown).toBeDefined();
    await page.reload();
    await waitForMachines(page);
    await expect(brokerThatIs(page, 3, 'dead')).toBeVisible();
    expect(await timeAndHash()).toBe(shown);
    await expect(page.locator('.banner')).toHaveCount(0);
  });

  await test.step('renames, shares and deletes it', async () => {
    await button(page, '2 branches').click();
    const dialog = page.getByRole('dialog');
    await dialog.getByRole('button', { name: /^Rename: what if/ }).click();
    await dialog.getByRole('textbox', { name: 'Name' }).fill('quiet');
    await page.keyboard.press('Enter');
    await expect(dialog.getByText('quiet')).toBeVisible();
    await button(page, 'Close').click();
    expect(await sharedLink(page)).toContain('branch=quiet@');

    await button(page, '2 branches').click();
    await button(page, 'Switch').click();
    await button(page, '2 branches').click();
    await button(page, 'Delete: quiet').click();
    await expect(dialog.getByRole('listitem')).toHaveText([/^the original run/]);
  });
});
