import { defineConfig } from '@playwright/test';
import { CHROMIUM_ARGS } from './e2e/chromium-args.ts';

const port = Number(process.env['HIGHWATER_PORT'] ?? 4183);
const executablePath = process.env['HIGHWATER_BROWSER'] ?? '/usr/bin/chromium';
const isRetaking = process.env['HIGHWATER_RETAKE'] !== undefined;

/** A person's journeys through the built page, in a real browser. */
export default defineConfig({
  testDir: 'e2e',
  testMatch: '**/*.spec.ts',
  timeout: 120_000,
  expect: {
    timeout: 20_000,
    // What another machine's text edges differ by. A whole label fits into that, so pictures are taken anew for much less.
    toHaveScreenshot: { maxDiffPixelRatio: isRetaking ? 0.00005 : 0.003, threshold: 0.2, animations: 'disabled' },
  },
  snapshotPathTemplate: '{testDir}/screenshots/{arg}{ext}',
  workers: 1,
  forbidOnly: true,
  retries: 0,
  outputDir: 'test-results',
  use: {
    baseURL: `http://localhost:${port}/`,
    // Whoever comes for the first time is greeted; a test of that begins without this.
    storageState: {
      cookies: [],
      origins: [{ origin: `http://localhost:${port}`, localStorage: [{ name: 'highwater.greeted', value: '1' }] }],
    },
    // What the page keeps for offline would answer in place of a test's routes, and takes time; the tests of that allow it.
    serviceWorkers: 'block',
    actionTimeout: 30_000,
    viewport: { width: 1440, height: 900 },
    // Filming a page that moves takes as much as running it; `--trace on` does, for the test one is after.
    trace: { mode: 'retain-on-failure', screenshots: false, snapshots: false },
    screenshot: 'only-on-failure',
    launchOptions: { executablePath, args: CHROMIUM_ARGS },
  },
  webServer: {
    command: `node node_modules/vite/bin/vite.js preview --host localhost --port ${port} --strictPort`,
    url: `http://localhost:${port}/`,
    reuseExistingServer: false,
    timeout: 60_000,
  },
});
