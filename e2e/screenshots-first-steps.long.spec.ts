import { expect, test, type Locator, type Page } from '@playwright/test';
import { installTestFonts } from './fonts.ts';
import { manualPicture } from './manual-picture.ts';
import {
  button,
  lessonPanel,
  loadPage,
  pause,
  play,
  setSpeed,
  switchLanguage,
  waitForMachines,
} from './page-actions.ts';

/** Follows docs/learn/first-steps.md and takes its pictures. */

test.use({ viewport: { width: 1366, height: 650 }, colorScheme: 'light' });

async function pictureInBothLanguages(page: Page, selector: string, name: string): Promise<void> {
  for (const language of ['ko', 'en'] as const) {
    await switchLanguage(page, language);
    await manualPicture(page.locator(selector), `first-steps-${name}-${language}`);
  }
}

test('the first ten minutes go as the manual describes them', async ({ page }) => {
  const card = (name: string): Locator => page.getByRole('region', { name, exact: true });
  const timeline = page.getByRole('slider', { name: 'Displayed time' });
  const displayedMs = async (): Promise<number> => Number(await timeline.getAttribute('aria-valuenow'));
  await installTestFonts(page);
  await loadPage(page, '/?paused');
  await waitForMachines(page);

  await test.step('send a message', async () => {
    await expect(card('Broker 1')).toContainText('Leader');
    await page.getByRole('textbox', { name: 'Message' }).fill('hello');
    await setSpeed(page, 1);
    await button(page, 'Send').click();
    await expect(card('Your message').locator('.done')).toHaveCount(6);
    await pause(page);
    await pictureInBothLanguages(page, '.simple-stage', 'message');
  });

  const killedAtMs = await displayedMs();
  await test.step('kill the leader and ask why', async () => {
    await button(page, 'Kill the leader').click();
    await expect(card('Control plane').getByRole('timer')).toContainText('Session expires in');
    await setSpeed(page, 2);
    await play(page);
    await expect(card('Buffered')).toContainText('order #');
    await expect(button(page, 'Next: restart broker 1')).toBeVisible();
    await pause(page);
    await expect(card('Broker 2')).toContainText('Leader');
    await button(page.locator('.narrator'), 'Why?').click();
    await expect(page.locator('.why-step').last()).toContainText('Broker 1 was killed');
    await pictureInBothLanguages(page, '.why-panel ol', 'why');
    await button(page, 'Close the explanation').click();
  });

  await test.step('restart the broker', async () => {
    await button(page, 'Next: restart broker 1').click();
    await setSpeed(page, 5);
    await play(page);
    await expect(card('Broker 1')).toContainText(/Follower\s*in sync/);
    await expect(button(page, 'Run preferred leader election')).toBeVisible();
    await pause(page);
  });

  await test.step('rewind and kill a follower instead', async () => {
    for (let fromMs = await displayedMs(); fromMs >= killedAtMs; fromMs = await displayedMs()) {
      await timeline.press('PageDown');
      await expect.poll(displayedMs).toBeLessThan(fromMs);
    }
    await expect(page.getByRole('button', { name: 'Back to the present' })).toBeVisible();
    await button(page, 'Kill broker 3').click();
    await expect(button(page, 'Next: restart broker 3')).toBeVisible();
    await expect(card('Broker 1')).toContainText('takes writes');
    await button(page, '2 branches').click();
    await expect(button(page.getByRole('dialog'), 'Switch')).toBeVisible();
    await page.keyboard.press('Escape');
  });

  await button(page, 'Start the course').click();
  await expect(lessonPanel(page)).toContainText('Your first message');
});
