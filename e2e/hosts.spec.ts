import { expect, test, type Page } from '@playwright/test';
import { HOST_SEEDS, describeHostDivergence, playHostRun, wideRun } from '../src/testing/host-runs.ts';
import { playReferences, validateInThreadRun, validateLiveRun } from './hosts-checks.ts';
import type * as HostsPage from './hosts-page.ts';
import { startHostsServer, type HostsServer } from './hosts-server.ts';

/** A run must give the same hashes at every sync point in Node, in a page's thread, and in Workers with IndexedDB. */

declare const highwaterHosts: typeof HostsPage;

/** Live runs mostly wait for their Workers, so several run concurrently. */
const CONCURRENCY = 3;
let server: HostsServer;

test.beforeAll(async () => {
  server = await startHostsServer();
});
test.afterAll(() => server.close());

async function open(page: Page): Promise<void> {
  await page.goto(server.address);
  await page.waitForFunction(() => typeof highwaterHosts !== 'undefined');
}

test('three runs have the same hashes in Node, in the page and in Workers', { tag: '@journey' }, async ({ page }) => {
  await open(page);
  for (const reference of playReferences(HOST_SEEDS.slice(0, 3))) {
    const inPage = await page.evaluate(
      (run) => highwaterHosts.playInPage(run, { cuts: 3, digests: true }),
      reference.run,
    );
    expect(validateInThreadRun(reference, inPage)).toBeNull();
    expect(
      validateLiveRun(reference, await page.evaluate((run) => highwaterHosts.playLive(run, 4), reference.run)),
    ).toBeNull();
  }
});

test("matches Node's hashes and states in a page's thread with random window boundaries", async ({ page }) => {
  await open(page);
  const references = playReferences();
  expect(references.length).toBeGreaterThanOrEqual(20);
  for (const reference of references) {
    const report = await page.evaluate(
      (run) => highwaterHosts.playInPage(run, { cuts: 3, digests: true }),
      reference.run,
    );
    expect(validateInThreadRun(reference, report)).toBeNull();
  }
});

test("matches Node's hashes in Workers with IndexedDB and random frame lengths, and terminates the Worker on a power cut", async ({
  page,
}) => {
  test.setTimeout(240_000);
  await open(page);
  const references = playReferences();
  expect(references.length).toBeGreaterThanOrEqual(20);
  const waiting = references.slice();
  const player = async (): Promise<void> => {
    for (let reference = waiting.shift(); reference !== undefined; reference = waiting.shift()) {
      const report = await page.evaluate((run) => highwaterHosts.playLive(run, 4), reference.run);
      expect(validateLiveRun(reference, report)).toBeNull();
    }
  };
  await Promise.all(Array.from({ length: CONCURRENCY }, player));
});

test("matches Node's hashes with twelve brokers, each with its own Worker and database", async ({ page }) => {
  test.setTimeout(240_000);
  await open(page);
  const run = wideRun();
  const report = await page.evaluate((wide) => highwaterHosts.playLive(wide, 4), run);
  expect(report.failures).toEqual([]);
  expect(report.taken).toBe(run.commands.length);
  expect(describeHostDivergence(run, playHostRun(run), report)).toBeNull();
  // Speed is not asserted here. The benchmark measures it on an idle machine.
  const { brokers, zookeeperServers = 3, producers, consumers } = run.scenario.cluster;
  const adminAndAddedBroker = 2;
  expect(report.workersStarted).toBe(
    brokers.length + zookeeperServers + producers.length + consumers.length + adminAndAddedBroker,
  );
});
