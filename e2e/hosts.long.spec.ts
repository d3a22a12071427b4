import { expect, test, type Page } from '@playwright/test';
import { CI_HOST_SEEDS, describeHostDivergence, HOST_SEEDS, playHostRun, wideRun } from './bundled.ts';
import { playReference, validateInThreadRun, validateLiveRun } from './hosts-checks.ts';
import { startHostsServer, type HostsServer } from './hosts-server.ts';
import type * as HostsPage from './hosts-page.ts';
import { IS_SWEEP } from './sweep.ts';

/** A run must give the same hashes at every sync point in Node, in a page's thread, and in Workers with IndexedDB. */

declare const highwaterHosts: typeof HostsPage;

let server: HostsServer;

test.beforeAll(async () => {
  server = await startHostsServer();
});
test.afterAll(() => server.close());

async function open(page: Page): Promise<void> {
  await page.goto(server.address);
  await page.waitForFunction(() => typeof highwaterHosts !== 'undefined');
}

for (const seed of IS_SWEEP ? HOST_SEEDS : CI_HOST_SEEDS)
  test(`seed ${seed} has the same hashes in Node, in the page and in Workers`, { tag: '@sweep' }, async ({ page }) => {
    await open(page);
    const reference = playReference(seed);
    const inPage = await page.evaluate(
      (run) => highwaterHosts.playInPage(run, { cuts: 3, digests: true }),
      reference.run,
    );
    expect(validateInThreadRun(reference, inPage)).toBeNull();
    expect(
      validateLiveRun(reference, await page.evaluate((run) => highwaterHosts.playLive(run, 4), reference.run)),
    ).toBeNull();
  });

test("matches Node's hashes with twelve brokers, each with its own Worker and database", async ({ page }) => {
  await open(page);
  const run = wideRun();
  const report = await page.evaluate((wide) => highwaterHosts.playLive(wide, 4), run);
  expect(report.failures).toEqual([]);
  expect(report.taken).toBe(run.commands.length);
  expect(describeHostDivergence(run, playHostRun(run), report)).toBeNull();
  // Speed is not asserted here. The benchmark measures it on an idle machine.
  const { brokers, controllers = [], producers, consumers, processors = [] } = run.scenario.cluster;
  const adminAndAddedBroker = 2;
  expect(report.workersStarted).toBe(
    [brokers, controllers, producers, consumers, processors].flat().length + adminAndAddedBroker,
  );
});
