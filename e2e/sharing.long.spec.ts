import { readFile } from 'node:fs/promises';
import { expect, test, type Page } from '@playwright/test';
import sharp from 'sharp';
import { findings } from './axe-findings.ts';
import {
  button,
  chooseFromMore,
  openPaused,
  playhead,
  switchLanguage,
  waitForMachines,
  waitUntilRunning,
} from './page-actions.ts';
import { DEFAULT_CLUSTER, healthy } from './scenes.ts';

/** Tests the export and import of links and files. */

async function saved(
  page: Page,
  kind: string,
): Promise<{ readonly name: string; readonly text: string; readonly bytes: Buffer }> {
  const waiting = page.waitForEvent('download');
  await page
    .getByRole('dialog')
    .getByRole('button', { name: `Save as ${kind}`, exact: true })
    .click();
  const download = await waiting;
  const bytes = await readFile(await download.path());
  return { name: download.suggestedFilename(), text: bytes.toString('utf8'), bytes };
}

/** Decodes a PNG in the browser and returns its size and the fraction of pixels that differ from its corner. */
function inspectPng(
  page: Page,
  png: Buffer,
): Promise<{ readonly size: readonly number[]; readonly drawnShare: number }> {
  return page.evaluate(async (base64) => {
    const image = await createImageBitmap(new Blob([Uint8Array.from(atob(base64), (char) => char.charCodeAt(0))]));
    const context = new OffscreenCanvas(image.width, image.height).getContext('2d');
    if (context === null) throw new Error('a canvas expected');
    context.drawImage(image, 0, 0);
    const pixels = new Uint32Array(context.getImageData(0, 0, image.width, image.height).data.buffer);
    return {
      size: [image.width, image.height],
      drawnShare: pixels.filter((pixel) => pixel !== pixels[0]).length / pixels.length,
    };
  }, png.toString('base64'));
}

test('a run can be printed, exported and imported', async ({ page }) => {
  const printScript = page.waitForResponse(/print-sheet/);
  await openPaused(page, DEFAULT_CLUSTER, 'theme=dark');

  await test.step('prints one sheet with every broker, then restores the page', async () => {
    await page.evaluate(`import('${(await printScript).url()}')`);
    await page.evaluate(`var sheet;
    new MutationObserver(() => (sheet ??= document.querySelector('.print-sheet')?.textContent)).observe(document.body, { childList: true })`);
    const pdf = (await page.pdf({ format: 'A4' })).toString('latin1');
    expect(pdf.match(/\/Type \/Page\b/g)).toHaveLength(1);
    expect(await page.evaluate('sheet')).toMatch(/Broker 1.*Broker 2.*Broker 3.*Default cluster/s);
    await expect(page.locator('.print-sheet')).toHaveCount(0);
    await expect(page.locator('html')).toHaveAttribute('data-theme', 'dark');
  });

  await test.step('exports a scenario, trace, image and docker-compose file, and plays the scenario when it is dropped on the page', async () => {
    await page.getByRole('button', { name: 'Share' }).click();
    await page.getByRole('button', { name: 'Save as a file…' }).click();
    const scenario = await saved(page, 'JSON');
    expect(JSON.parse(scenario.text)).toMatchObject({ format: 1, name: 'default-cluster' });
    const trace = await saved(page, 'JSON Lines');
    expect(
      trace.text
        .trimEnd()
        .split('\n')
        .map((line) => (JSON.parse(line) as { event: { type: string } }).event.type),
    ).toContain('BecameLeader');
    expect((await saved(page, 'YAML')).text).toContain('--replica-assignment 1:2:3');
    const picture = await saved(page, 'SVG');
    // The SVG is self-contained, with no variables, classes or URLs.
    expect(picture.text).not.toMatch(/var\(| class=| style=|https?:\/\/(?!www\.w3\.org)|<script/);
    expect(picture.text).toMatch(/>Broker 1<[\s\S]*>Leader</);
    const png = await saved(page, 'PNG');
    expect([png.name, png.bytes.toString('hex', 0, 8)]).toEqual(['default-cluster.png', '89504e470d0a1a0a']);
    const { size, drawnShare } = await inspectPng(page, png.bytes);
    expect(size).toEqual(
      ['width', 'height'].map((side) =>
        Math.floor(2 * Number(new RegExp(`<svg[^>]* ${side}="([\\d.]+)"`).exec(picture.text)?.[1])),
      ),
    );
    expect(drawnShare).toBeGreaterThan(0.1);
    await page.getByRole('dialog').getByRole('button', { name: 'Close' }).click();

    const dropped = await page.evaluateHandle(
      ([name, text]) => {
        const transfer = new DataTransfer();
        transfer.items.add(new File([text ?? ''], name ?? ''));
        return transfer;
      },
      [
        'mine.json',
        scenario.text.replace('"default-cluster"', '"mine"').replace('"Default cluster"', '"Mine <b>own</b>"'),
      ] as const,
    );
    await page.dispatchEvent('body', 'drop', { dataTransfer: dropped });
    await expect(page.getByRole('dialog').getByRole('heading', { name: 'Mine <b>own</b>' })).toBeVisible();
    await page.getByRole('dialog').getByRole('button', { name: 'Open', exact: true }).click();
    await expect(page.getByRole('banner').getByText('Mine <b>own</b>')).toBeVisible();
    await expect(button(page, 'Kill broker 1')).toBeVisible();
  });
});

test('a link restores the panel and language, warns of another trace hash, and is rejected if it is malformed', async ({
  page,
}) => {
  await openPaused(page, `${healthy()}&panel=metadata&lang=ko&v=1&hash=0123456789abcdef`);
  await expect(page.locator('.metadata-record').first()).toBeVisible();
  await expect(page.locator('html')).toHaveAttribute('lang', 'ko');
  await expect(page.locator('.story-warning')).toBeVisible();
  expect(await findings(page, '.story')).toEqual([]);
  await switchLanguage(page, 'en');
  await page.evaluate(() => (location.hash = '#/1/no-such-scenario'));
  const refusal = page.getByRole('alert');
  await expect(refusal).toContainText('no-such-scenario');
  await refusal.getByRole('button', { name: /^Back/ }).click();
  await expect(refusal).toBeHidden();
  await waitUntilRunning(page);
});

test('a range exports as a GIF with its caption and moving messages, and leaves the run as it was', async ({
  page,
}) => {
  await openPaused(page, 'kill-the-leader?mode=kraft', 'theme=dark');
  await waitForMachines(page);
  const pageState = async () => [page.url(), page.workers().length, await playhead(page).innerText()];
  const before = await pageState();
  await chooseFromMore(page, /GIF/);
  const dialog = page.getByRole('dialog');

  await test.step('Cancel stops the export of the story', async () => {
    await button(dialog, 'Save as GIF').click();
    await expect(dialog.getByRole('progressbar')).not.toHaveAttribute('value', '0');
    await button(dialog, 'Cancel').click();
    await expect(page.locator('.gif-scene')).toHaveCount(0);
    await expect(dialog.getByRole('alert')).toHaveCount(0);
  });

  await dialog.getByLabel('To', { exact: true }).fill('21');
  await expect(button(dialog, 'Save as GIF')).toBeDisabled();
  await dialog.getByLabel('To', { exact: true }).fill('00:23');
  for (const name of ['1×', 'Light']) await dialog.getByRole('radio', { name }).click();
  const { name, bytes } = await saved(page, 'GIF');
  expect(name).toBe('kill-the-leader.gif');
  const delay = [...Array.from({ length: 10 }, () => 100), 2100];
  expect(await sharp(bytes).metadata()).toMatchObject({ width: 1280, height: 720, loop: 0, delay });
  const strips = (top: number, height: number): Promise<Buffer[]> =>
    Promise.all(
      delay.map((_, i) => sharp(bytes, { page: i }).extract({ left: 0, top, width: 1280, height }).raw().toBuffer()),
    );
  for (const caption of await strips(0, 80)) {
    expect(caption.toString('hex', 0, 3)).toBe('f7fafd');
    expect(caption.filter((channel) => channel < 100).length).toBeGreaterThan(3000);
  }
  // Messages travel above the tanks, although this browser prefers reduced motion.
  expect(new Set((await strips(100, 130)).map((strip) => strip.toString('base64'))).size).toBeGreaterThan(8);
  await page.keyboard.press('Escape');
  await expect.poll(pageState).toEqual(before);
});
