import { chromium, type Browser } from '@playwright/test';
import { findBrowser } from '../scripts/browser.mjs';
import { CHROMIUM_ARGS } from '../e2e/chromium-args.ts';
import type * as HostsPage from '../e2e/hosts-page.ts';
import { startHostsServer } from '../e2e/hosts-server.ts';
import { wideRun } from '../src/testing/host-runs.ts';
import { median, formatNumber, type Measurement } from './measure.ts';

declare const highwaterHosts: typeof HostsPage;

const REPETITIONS = 3;

/**
 * Measures twelve brokers in Chromium at full speed, each with a Worker and IndexedDB. A result above 1 is faster than
 * real time.
 */
export async function measureLiveHost(print: (text: string) => void): Promise<Measurement[]> {
  const executablePath = await findBrowser();
  if (executablePath === null) throw new Error('no browser to measure the live host in');
  const server = await startHostsServer();
  let browser: Browser | null = null;
  try {
    browser = await chromium.launch({ executablePath, args: CHROMIUM_ARGS });
    const page = await browser.newPage();
    await page.goto(server.address);
    await page.waitForFunction(() => typeof highwaterHosts !== 'undefined');
    const run = wideRun();
    const virtualMs = (run.marksUs.at(-1) ?? 0) / 1000;
    const speeds: number[] = [];
    for (let i = 0; i < REPETITIONS; i++) {
      const report = await page.evaluate((wide) => highwaterHosts.playLive(wide, 4), run);
      if (report.failures.length > 0) throw new Error(`the live host failed: ${JSON.stringify(report.failures)}`);
      speeds.push(virtualMs / report.wallMs);
    }
    print(`live host: ${speeds.map(formatNumber).join(' ')} virtual s/s by the clock on the wall`);
    return [
      {
        name: 'live host, twelve brokers over IndexedDB: virtual seconds a second',
        value: median(speeds),
        unit: 's/s',
      },
    ];
  } finally {
    await browser?.close();
    server.close();
  }
}
