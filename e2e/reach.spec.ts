import { expect, test, type Locator } from '@playwright/test';
import { byPalette, DIALOGS_OF_THINGS } from './reader.ts';

/** All is within reach of who has only fingers, or needs large text. */

test.describe('on a phone', () => {
  test.use({ viewport: { width: 390, height: 844 }, hasTouch: true, isMobile: true });

  test('two fingers zoom the stage, one drags it, and a tap opens a broker’s menu and acts', async ({ page, context }) => {
    await page.goto('/?fixture=failover&lang=en');
    const broker = page.getByRole('button', { name: /^Broker 2, running/ });
    const card = page.locator('[data-host=b2] rect').first();
    const box = (): Promise<DOMRect> => card.evaluate((rect) => rect.getBoundingClientRect().toJSON() as DOMRect);
    const whole = await box();
    const [x, y] = [whole.x + whole.width / 2, whole.y + whole.height / 2];
    const screen = await context.newCDPSession(page);
    /** Each finger goes sideways, from and to so far beside the broker's middle. */
    const slide = async (...fingers: readonly (readonly [from: number, to: number])[]): Promise<void> => {
      for (let step = 0; step <= 4; step++) {
        const touchPoints = fingers.map(([from, to], id) => ({ id, x: x + from + ((to - from) * step) / 4, y }));
        await screen.send('Input.dispatchTouchEvent', { type: step === 0 ? 'touchStart' : 'touchMove', touchPoints });
      }
      await screen.send('Input.dispatchTouchEvent', { type: 'touchEnd', touchPoints: [] });
    };
    // The gestures come with a script of their own, after the first picture.
    await page.waitForFunction(() => '__zoom' in (document.querySelector('.stage-layers') ?? {}));
    const map = page.getByRole('img', { name: /^The whole stage/ });
    await slide([-40, -80], [40, 80]);
    await expect(map).toBeVisible();
    const near = await box();
    expect(near.width / whole.width).toBeCloseTo(2, 1);
    expect(await page.evaluate(() => window.visualViewport?.scale)).toBe(1);
    await slide([0, -100]);
    await expect.poll(async () => Math.round(near.x - (await box()).x)).toBe(100);
    await expect(page.getByRole('menu')).toBeHidden();
    await slide([-100, -30], [100, 30]);
    await expect(map).toBeHidden();

    await broker.tap();
    await expect(page.getByRole('menu')).toBeInViewport({ ratio: 1 });
    await page.getByRole('menuitem', { name: /^Kill/ }).tap();
    await expect(page.getByRole('button', { name: /^Broker 2, killed/ })).toBeVisible();
  });
});

/** What is lost of a part: it leaves the window or must be scrolled sideways, a control's words are cut off, or no scrolling brings a control under the pointer. */
function losses(part: Locator): Promise<readonly string[]> {
  return part.evaluate((whole) => {
    const { left, top, right, bottom, height } = whole.getBoundingClientRect();
    const lost = left < 0 || top < 0 || right > window.innerWidth + 1 || bottom > window.innerHeight + 1 ? ['leaves the window'] : [];
    if (height < 100) lost.push('has no room');
    if (whole.scrollWidth > whole.clientWidth + 1) lost.push('is wider than its room');
    const all = [...whole.querySelectorAll<HTMLElement>('button, input, select, textarea, summary, a[href]')];
    // A long list is judged by its ends.
    for (const control of all.filter((one, i) => (i < 20 || i >= all.length - 10) && one.checkVisibility() && one.clientWidth > 1)) {
      const name = control.ariaLabel ?? (control.textContent || control.outerHTML).slice(0, 60);
      control.scrollIntoView({ block: 'center', inline: 'nearest', behavior: 'instant' });
      if (!control.isConnected) continue;
      const [box = new DOMRect()] = control.getClientRects();
      const hit = document.elementFromPoint(box.x + box.width / 2, box.y + box.height / 2);
      if (!control.contains(hit) && !control.matches(':disabled')) lost.push(`${name} is out of reach`);
      if (control.matches('.btn') && control.scrollWidth > control.clientWidth + 1) lost.push(`${name} is cut off`);
    }
    // A script can scroll what hides its overflow; a person cannot.
    for (const one of [whole, ...whole.querySelectorAll('*')])
      if (one.scrollTop > 0 && getComputedStyle(one).overflowY === 'hidden') lost.push(`${one.className} does not scroll`);
    return lost;
  });
}

test.describe('with text at 200 %', () => {
  // A window of 1440 by 900 has room for half as many pixels then.
  test.use({ viewport: { width: 720, height: 450 }, contextOptions: { reducedMotion: 'reduce' } });

  test('nothing of a panel or a dialog is cut off or out of reach', async ({ page }) => {
    await page.goto('/?fixture=failover&lang=en');
    const nav = page.getByRole('navigation', { name: 'Parts of the page' });
    const inRow = { Lens: 'dl', Events: '.event-moment', Flow: '.flow-bar' };
    const underMore = {
      Clients: 'h3',
      Znodes: '[role=treeitem]',
      Metrics: '.chart',
      Configs: 'text=/\\.ms/',
      Controller: '.why-ask',
      States: 'svg text',
      Files: 'text=Meaning',
    };
    for (const [name, filled] of Object.entries({ ...inRow, ...underMore })) {
      await nav.getByRole('button', { name: name in inRow ? name : 'More' }).click();
      if (name in underMore) await nav.getByRole('menuitemradio', { name }).click();
      await expect(page.locator('.main').locator(filled).first()).toBeAttached();
      expect.soft(await losses(page.locator('.main, .phone-panel').last()), name).toEqual([]);
    }
    await nav.getByRole('button', { name: 'Stage' }).click();
    for (const wanted of [...DIALOGS_OF_THINGS, 'Add a topic', 'Add a broker', 'Scenarios', 'Lessons', 'Glossary', 'Keyboard', 'Share', 'Open a file']) {
      await byPalette(page, wanted);
      expect.soft(await losses(page.locator('dialog.modal')), wanted).toEqual([]);
      await page.keyboard.press('Escape');
      await expect(page.getByRole('dialog')).toBeHidden();
    }
  });
});
