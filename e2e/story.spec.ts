import { expect, test, type Locator, type Page } from '@playwright/test';
import { chooseMenuItem, openPaused, setSpeed, waitForMachines } from './page-actions.ts';
import { findings } from './axe-findings.ts';

/** Tests what a class sees: the title and note of a shared link, and the captions of a scenario. */

const banner = (page: Page): Locator => page.getByRole('region', { name: 'About this run' });
const play = (page: Page): Promise<void> => page.getByRole('button', { name: 'Play', exact: true }).click();

test('a scenario shows its captions, pauses at its key event and continues', { tag: '@journey' }, async ({ page }) => {
  await openPaused(page, 'acks1-loses-data');
  await expect(banner(page)).toContainText('The producer waits only for the leader’s acknowledgment');
  await setSpeed(page, 10);
  await play(page);
  await expect(banner(page)).toContainText(/Paused at the key event.*an acknowledged record is lost/);
  expect(await findings(page, '.story')).toEqual([]);
  await banner(page).getByRole('button', { name: 'Continue' }).click();
  await expect(banner(page)).toContainText('it truncates “lost1”');
});

test('the captions end when the user changes the run', async ({ page }) => {
  await openPaused(page, 'kill-the-leader?t=24s');
  await expect(banner(page)).toContainText('It is about to be killed');
  await chooseMenuItem(page, 'Menu of Broker 3', /^Kill/);
  await expect(banner(page)).toHaveCount(0);
});

test(
  'a link opens paused with its title and note, from this moment or from the beginning',
  { tag: '@journey' },
  async ({ page }) => {
    await openPaused(page, 'first-look?do=24s:killProcess(b3)&t=30s');
    await page.getByRole('button', { name: 'Share' }).click();
    const dialog = page.getByRole('dialog');
    const link = dialog.getByRole('textbox', { name: 'Link', exact: true });
    await dialog.getByRole('textbox', { name: 'Title' }).fill('Week <b>3</b>');
    await dialog.getByRole('textbox', { name: 'Note' }).fill('Watch the ISR.');
    await expect(link).toHaveValue(/note=Watch.*hash=/);
    const fromMoment = await link.inputValue();
    await dialog.getByRole('radio', { name: 'From the beginning' }).click();
    const fromBeginning = await link.inputValue();

    await page.goto(fromMoment);
    await expect(banner(page)).toHaveText(/^Week <b>3<\/b>Paused at 0?0:30\. Press Play to continue\.Watch the ISR\.$/);
    await expect(page.getByRole('button', { name: /^Broker 3, killed/ })).toBeVisible();

    await page.goto(fromBeginning);
    await expect(banner(page)).toContainText(/Paused at 0?0:22/);
    await waitForMachines(page);
    await expect(page.getByRole('button', { name: /^Broker 3, running/ })).toBeVisible();
    await play(page);
    await expect(page.getByRole('button', { name: /^Broker 3, killed/ })).toBeVisible();
    await expect(banner(page)).toHaveText('Week <b>3</b>Watch the ISR.');
  },
);
