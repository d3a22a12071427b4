import assert from 'node:assert/strict';
import type { Browser, Page } from 'puppeteer-core';
import { build } from 'vite';
import { findCutTexts } from './cut-texts.ts';
import { drawnSize, isEnlarged } from './drawn-size.ts';
import { startPageServer } from './page-server.ts';

/** Firefox's "Zoom text only" at 200 %. */
export const TEXT_ZOOM = { 'ui.textScaleFactor': 200, 'browser.display.os-zoom-behavior': 2 };

/** Builds the page and reads it in a Firefox with those settings; throws what is wrong. */
export async function assertReadableWithTextZoom(browser: Browser): Promise<void> {
  await build({ logLevel: 'error' });
  const server = await startPageServer({});
  try {
    for (const language of ['en', 'ko']) {
      const page = await browser.newPage();
      await page.setViewport({ width: 1440, height: 900 });
      await page.goto(`${server.address}?fixture=failover&lang=${language}`);
      await read(page);
      await page.close();
    }
    await readOnWall(await browser.newPage(), server.address);
  } finally {
    server.close();
  }
}

async function read(page: Page): Promise<void> {
  // The gestures come with a script of their own, after the first picture.
  await page.waitForFunction(() => '__zoom' in (document.querySelector('.stage-layers') ?? {}), { polling: 100 });
  // The compiler of this script wraps the functions that it sends there.
  await page.evaluate('globalThis.__name = (named) => named');
  for (const text of ['.narrator-line', '[data-host=b2] text']) {
    const pixels = await page.evaluate(drawnSize, text);
    assert.ok(isEnlarged(pixels, 2), `${text} has ${pixels} px`);
  }
  const [x, y] = await headOf(page, 'b2');
  await page.mouse.click(x, y);
  await page.waitForFunction(() => document.activeElement?.closest('[role=menu]'), { polling: 100 });
  const menu = await page.$eval('[role=menu]', (element) => element.getBoundingClientRect().toJSON() as DOMRect);
  assert.ok(
    Math.abs(menu.x - Math.min(x, 1440 - menu.width)) < 12 && menu.top >= 0 && menu.bottom <= 900,
    'the menu is not at the pointer, within the window',
  );
  assert.deepEqual(await page.evaluate(findCutTexts), []);
  await page.keyboard.press('Escape');

  await page.mouse.move(x, y);
  await page.mouse.down();
  await page.mouse.move(...(await headOf(page, 'b3')), { steps: 3 });
  await page.mouse.up();
  await page.waitForFunction(
    () =>
      [...document.querySelectorAll('svg [aria-label]')].some((one) => /2 – \S+ 3.*(cut|끊)/.test(one.ariaLabel ?? '')),
    {
      polling: 100,
    },
  );
}

/** Projector mode has zooms of its own. */
async function readOnWall(page: Page, address: string): Promise<void> {
  await page.setViewport({ width: 1920, height: 1200 });
  await page.goto(`${address}?fixture=failover&projector`);
  await page.waitForFunction(() => document.querySelector('.stage-frame') !== null, { polling: 100 });
  const sizes = await page.$$eval('body, .app, .top, .time, .stage-frame', (parts) =>
    parts.map((part) => parseFloat(getComputedStyle(part).fontSize)),
  );
  assert.deepEqual(new Set(sizes), new Set([13]));
}

function headOf(page: Page, host: string): Promise<[number, number]> {
  return page.$eval(`[data-host=${host}] text`, (title): [number, number] => {
    const { x, y, width, height } = title.getBoundingClientRect();
    return [x + width / 2, y + height / 2];
  });
}
