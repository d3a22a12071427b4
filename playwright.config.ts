import { defineConfig } from '@playwright/test';
import { CHROMIUM_ARGS } from './e2e/chromium-args.ts';

const port = Number(process.env['HIGHWATER_PORT'] ?? 4183);
const executablePath = process.env['HIGHWATER_BROWSER'] ?? '/usr/bin/chromium';
const isRetaking = process.env['HIGHWATER_RETAKE'] !== undefined;

/** The browser tests run against the built page. */
export default defineConfig({
  testDir: 'e2e',
  projects: [
    { name: 'quick', testIgnore: '**/*.long.spec.ts' },
    { name: 'screenshots', testMatch: '**/screenshots.long.spec.ts' },
    { name: 'long', testMatch: '**/*.long.spec.ts', testIgnore: '**/screenshots.long.spec.ts' },
  ],
  timeout: 240_000,
  expect: {
    timeout: 60_000,
    // The tolerance covers font rendering on other machines. A label fits within it, so updates use a much smaller one.
    toHaveScreenshot: { maxDiffPixelRatio: isRetaking ? 0.00005 : 0.003, threshold: 0.2, animations: 'disabled' },
  },
  snapshotPathTemplate: '{testDir}/screenshots/{arg}{ext}',
  // One test often waits for a frame or for virtual time, which leaves room for a second one even on two cores.
  workers: 2,
  fullyParallel: true,
  forbidOnly: true,
  retries: 0,
  outputDir: 'test-results',
  use: {
    baseURL: `http://localhost:${port}/`,
    // The service worker would bypass the routes of a test. The offline tests enable it.
    serviceWorkers: 'block',
    // Animation is a large part of the cost of a playing run. The first visit and the idle tests keep it.
    contextOptions: { reducedMotion: 'reduce' },
    actionTimeout: 60_000,
    viewport: { width: 1440, height: 900 },
    screenshot: 'only-on-failure',
    launchOptions: { executablePath, args: CHROMIUM_ARGS },
  },
  webServer: {
    command: `node --import tsx e2e/test-server.ts ${port}`,
    url: `http://localhost:${port}/`,
    reuseExistingServer: false,
    timeout: 60_000,
  },
});
