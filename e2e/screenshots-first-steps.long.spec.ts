import { expect, test, type Locator, type Page } from '@playwright/test';
import { installTestFonts } from './fonts.ts';
import { manualPicture } from './manual-picture.ts';
import { button, loadPage, pause, play, setSpeed, switchLanguage, waitForMachines } from './page-actions.ts';

/** Follows docs/learn/first-steps.md up to its last picture. */

test.use({ viewport: { width: 1366, height: 650 }, colorScheme: 'light' });

async function pictureInBothLanguages(page: Page, selector: string, name: string): Promise<void> {
  for (const language of ['ko', 'en'] as const) {
    await switchLanguage(page, language);
    await manualPicture(page.locator(selector), `first-steps-${name}-${language}`);
  }
}

test('a message and a failover look as the manual describes them', { tag: '@sweep-only' }, async ({ page }) => {
  const card = (name: string): Locator => page.getByRole('region', { name, exact: true });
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
  });
});
