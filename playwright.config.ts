import { defineConfig } from '@playwright/test';
import { CHROMIUM_ARGS } from './e2e/chromium-args.ts';

const port = Number(process.env['HIGHWATER_PORT'] ?? 4183);
const executablePath = process.env['HIGHWATER_BROWSER'] ?? '/usr/bin/chromium';
const isRetaking = process.env['HIGHWATER_RETAKE'] !== undefined;

/** The browser tests run against the built page. */
export default defineConfig({
  testDir: 'e2e',
  testMatch: '**/*.spec.ts',
  timeout: 120_000,
  expect: {
    timeout: 20_000,
    // The tolerance covers font rendering on other machines. A label fits within it, so updates use a much smaller one.
    toHaveScreenshot: { maxDiffPixelRatio: isRetaking ? 0.00005 : 0.003, threshold: 0.2, animations: 'disabled' },
  },
  snapshotPathTemplate: '{testDir}/screenshots/{arg}{ext}',
  workers: 1,
  forbidOnly: true,
  retries: 0,
  outputDir: 'test-results',
  use: {
    baseURL: `http://localhost:${port}/`,
    // Most tests are about Detailed in ZooKeeper mode. The tests of Simple and of the first visit start without this state.
    storageState: {
      cookies: [],
      origins: [
        {
          origin: `http://localhost:${port}`,
          localStorage: [{ name: 'highwater.preferences', value: '{"level":"detailed","mode":"zookeeper"}' }],
        },
      ],
    },
    // The service worker would bypass the routes of a test. The offline tests enable it.
    serviceWorkers: 'block',
    actionTimeout: 30_000,
    viewport: { width: 1440, height: 900 },
    // Recording an animated page doubles the cost of a test. Use `--trace on` to record the one that you are debugging.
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
