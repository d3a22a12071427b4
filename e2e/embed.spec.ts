import { expect, test } from '@playwright/test';
import { startPageServer, type PageServer } from './page-server.ts';

/** Highwater within a page of another origin (`embedding.html`), 600 by 400 pixels. */

/** The page that embeds a link: the same server by another name is another origin. */
function lessonWith(server: PageServer, link: string): string {
  return `${server.address.replace('localhost', '127.0.0.1')}embedding.html?${encodeURIComponent(server.address + link)}`;
}

test(
  'a page that embeds a moment plays it, hears its time, kills the leader by a message, and seeks back and beyond the edge',
  { tag: '@journey' },
  async ({ page }) => {
    const server = await startPageServer({ beside: 'e2e/embedding.html' });
    try {
      await page.goto(lessonWith(server, '?embed=minimal&lang=en#/1/first-look?select=b1&t=22s'));
      const frame = page.frameLocator('#highwater');
      await expect(frame.getByRole('button', { name: /^Broker 1, running/ })).toBeVisible({ timeout: 60_000 });
      await expect(page.locator('#clock')).toHaveText(/^2[2-9]\.\d s$/);
      // Nothing of the whole page but the stage, what is told, and three controls.
      await expect(frame.getByRole('button', { name: 'Share' })).toHaveCount(0);
      const overflow = await frame
        .locator('body')
        .evaluate((body) => [body.scrollWidth - body.clientWidth, body.scrollHeight - body.clientHeight]);
      expect(overflow).toEqual([0, 0]);
      await page.getByRole('button', { name: 'Kill broker 1' }).click();
      await expect(page.locator('#answer')).toHaveText('done');
      await expect(frame.getByRole('button', { name: /^Broker 1, killed/ })).toBeVisible();
      await frame.getByRole('button', { name: 'Pause' }).click();
      await expect.poll(() => page.evaluate('told.at(-1).playing')).toBe(false);

      const seek = async (atUs: number, standing: string): Promise<void> => {
        await page.evaluate(`say({ type: 'seek', atUs: ${atUs} })`);
        await expect
          .poll(() => page.evaluate('told.at(-1)'), { timeout: 60_000 })
          .toEqual({ highwater: 1, type: 'state', atUs, playing: false, standing });
      };
      const headUs = await page.evaluate<number>('told.at(-1).atUs');
      await seek(21_000_000, 'history');
      await expect(frame.getByRole('button', { name: /^Broker 1, running/ })).toBeVisible();
      await seek(headUs + 15_000_000, 'live');
      await expect(frame.getByRole('button', { name: /^Broker 1, killed/ })).toBeVisible();
    } finally {
      await page.goto('about:blank');
      server.close();
    }
  },
);

test('with another origin named, the page that embeds it is neither heard nor told', async ({ page }) => {
  const server = await startPageServer({ beside: 'e2e/embedding.html' });
  try {
    await page.goto(lessonWith(server, '?embed&lang=en&origin=https://lessons.example'));
    const frame = page.frameLocator('#highwater');
    await expect(frame.getByRole('button', { name: /^Broker 1, running/ })).toBeVisible({ timeout: 60_000 });
    const tank = frame.getByRole('button', { name: /^orders-0: leader/ });
    const rises = async (): Promise<void> => {
      const water = async (): Promise<number> =>
        Number(/high watermark (\d+)/.exec((await tank.getAttribute('aria-label')) ?? '')?.[1]);
      await expect.poll(water, { timeout: 60_000 }).toBeGreaterThan(await water());
    };
    // It runs, and would listen, before the message comes; and runs on after it.
    await rises();
    await page.getByRole('button', { name: 'Kill broker 1' }).click();
    await rises();
    await expect(frame.getByRole('button', { name: 'Play' })).toHaveCount(0);
    await expect(frame.getByRole('button', { name: /^Broker 1, running/ })).toBeVisible();
    expect(await page.evaluate('told')).toEqual([]);
  } finally {
    await page.goto('about:blank');
    server.close();
  }
});
