import { execFileSync } from 'node:child_process';
import { once } from 'node:events';
import { writeFileSync } from 'node:fs';
import { createServer, type Server } from 'node:http';
import type { AddressInfo } from 'node:net';
import { expect, test } from '@playwright/test';
import sirv from 'sirv';
import { lessonJson, ownLesson } from './bundled.ts';
import { COMMAND } from './command.ts';
import { button, lessonPanel, loadPage, waitForMachines } from './page-actions.ts';

const highwater = (...args: string[]) => execFileSync(process.execPath, [COMMAND, ...args], { encoding: 'utf8' });
const publish = (...files: string[]) => highwater('site', test.info().outputPath('host', 'class'), ...files);

/** The address of a folder that `highwater site` wrote, on a plain static host. */
let site = '';
let server: Server;

test.beforeEach(async () => {
  publish();
  server = createServer(sirv(test.info().outputPath('host'), { dev: true }));
  await once(server.listen(0, '127.0.0.1'), 'listening');
  site = `http://127.0.0.1:${(server.address() as AddressInfo).port}/class/`;
});
test.afterEach(async ({ page }) => {
  // A page whose server closes first fails to fetch its chunks.
  await page.close();
  server.close().closeAllConnections();
});
test.use({ viewport: { width: 1366, height: 650 } });

test(
  'a short link opens a hosted lesson, and only from the folder of the page',
  { tag: '@sweep-only' },
  async ({ page }) => {
    const file = test.info().outputPath('host', '퀴즈.json');
    writeFileSync(file, JSON.stringify(lessonJson(ownLesson)));
    await page.goto(`${site}#/1/file/..%2F퀴즈`);
    await expect(page.getByRole('alert')).toContainText('without a folder or a host');
    await page.goto(`${site}?projector#/1/file/퀴즈`);
    await expect(page.getByRole('alert')).toContainText('퀴즈.json is not in the folder of this page');
    await expect(page.getByRole('alert')).not.toContainText('invalid');
    publish(file);
    await page.reload();
    await button(page, 'QR code').click();
    await expect(page.getByRole('img', { name: 'QR code' })).toBeInViewport({ ratio: 1 });
    await page.getByRole('checkbox', { name: 'Embed code' }).check();
    await expect(page.locator('dialog textarea')).toHaveValue(
      /embed=minimal#\/1\/file\/퀴즈" width="900" height="600".*clipboard-write/,
    );
  },
);

test(
  'a hosted course shows its QR code on a projector, and its lesson is still open after a reload',
  { tag: '@sweep-only' },
  async ({ page }) => {
    const file = test.info().outputPath('term.json');
    writeFileSync(file, JSON.stringify({ format: 1, title: 'Term', lessons: [lessonJson(ownLesson)] }));
    publish(file);
    await loadPage(page, `${site}?paused&projector#/1/file/term`);
    await expect(page.getByRole('img', { name: 'QR code' })).toBeInViewport({ ratio: 1 });
    await page.locator('.course-continue button').click();
    const heading = lessonPanel(page).getByRole('heading', { name: ownLesson.title.en });
    await expect(heading).toBeVisible();
    await waitForMachines(page);
    await page.reload();
    await expect(heading).toBeVisible();
  },
);
