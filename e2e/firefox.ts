import { launch, type Browser, type Page } from 'puppeteer-core';
import { findFirefox } from '../scripts/firefox.mjs';
import { playReference, validateInThreadRun, validateLiveRun } from './hosts-checks.ts';
import { HOST_SEEDS, type HostReport } from '../src/testing/host-runs.ts';
import type { LiveReport } from './hosts-page.ts';
import type * as HostsPage from './hosts-page.ts';
import { startHostsServer } from './hosts-server.ts';

/**
 * `npm run test:firefox`: the rules of the storage port and the runs of all hosts, in Firefox. Each rule set and each
 * run in each host is one test; the last line is `N passed, N failed`, the exit status 0 only when none failed.
 */
declare const highwaterHosts: typeof HostsPage;

const PROTOCOL_TIMEOUT_MS = 120_000;

const executablePath = await findFirefox();
if (executablePath === null) process.exitCode = 1;
else process.exitCode = (await runTests(executablePath)) === 0 ? 0 : 1;

function startFirefox(path: string): Promise<Browser> {
  return launch({
    browser: 'firefox',
    executablePath: path,
    headless: true,
    protocolTimeout: PROTOCOL_TIMEOUT_MS,
  });
}

/** Runs every test and returns the number of failures. */
async function runTests(path: string): Promise<number> {
  const browser = await startFirefox(path);
  const totals = { passed: 0, failed: 0 };
  const check = async (title: string, work: () => Promise<string | null>): Promise<void> => {
    const wrong = await work().catch((error: unknown) => (error instanceof Error ? error.message : String(error)));
    totals[wrong === null ? 'passed' : 'failed'] += 1;
    printLine(wrong === null ? `ok      ${title}` : `FAILED  ${title}\n        ${wrong}`);
  };
  printLine(await browser.version());
  const server = await startHostsServer();
  try {
    const page = await browser.newPage();
    await page.goto(server.address);
    await page.waitForFunction(() => typeof highwaterHosts !== 'undefined');
    await check('IndexedDB keeps every rule of the device port', () => storageRules(page));
    for (const reference of HOST_SEEDS.map(playReference)) {
      const { run } = reference;
      // Return JSON text, because WebDriver BiDi serialises a repeated object only once.
      await check(`seed ${run.seed} in one thread`, async () => {
        const report = await page.evaluate(
          (one) => JSON.stringify(highwaterHosts.playInPage(one, { cuts: 3, digests: true })),
          run,
        );
        return validateInThreadRun(reference, JSON.parse(report) as HostReport);
      });
      await check(`seed ${run.seed} by Workers`, async () => {
        const report = await page.evaluate(async (one) => JSON.stringify(await highwaterHosts.playLive(one, 4)), run);
        return validateLiveRun(reference, JSON.parse(report) as LiveReport);
      });
    }
  } finally {
    server.close();
    await browser.close();
  }
  printLine(`${totals.passed} passed, ${totals.failed} failed`);
  return totals.failed;
}

async function storageRules(page: Page): Promise<string | null> {
  const { count, failures } = await page.evaluate(() => highwaterHosts.runDiskCases());
  return count === 0 ? 'no rule was tried' : (failures[0] ?? null);
}

function printLine(line: string): void {
  process.stdout.write(`${line}\n`);
}
