import { expect, test, type Page } from '@playwright/test';
import { HOST_SEEDS, describeHostDivergence, playHostRun, wideRun } from '../src/testing/host-runs.ts';
import { playReferences, wrongInThread, wrongLive } from './hosts-checks.ts';
import type * as HostsPage from './hosts-page.ts';
import { startHostsServer, type HostsServer } from './hosts-server.ts';

/** The same runs in Node, in the thread of a page, and by Workers with IndexedDB below: the same hashes at every mark. */

declare const highwaterHosts: typeof HostsPage;

/** Several live runs at a time: each waits for its Workers more than it works. */
const AT_ONCE = 3;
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
    expect(wrongInThread(reference, inPage)).toBeNull();
    expect(
      wrongLive(reference, await page.evaluate((run) => highwaterHosts.playLive(run, 4), reference.run)),
    ).toBeNull();
  }
});

test('runs in the thread of a page, their windows cut anywhere, come to the hashes and the states that Node came to', async ({
  page,
}) => {
  await open(page);
  const references = playReferences();
  expect(references.length).toBeGreaterThanOrEqual(20);
  for (const reference of references) {
    const report = await page.evaluate(
      (run) => highwaterHosts.playInPage(run, { cuts: 3, digests: true }),
      reference.run,
    );
    expect(wrongInThread(reference, report)).toBeNull();
  }
});

test('runs by Workers with IndexedDB below, in frames of any length, come to the hashes that Node came to; who loses power loses its Worker', async ({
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
      expect(wrongLive(reference, report)).toBeNull();
    }
  };
  await Promise.all(Array.from({ length: AT_ONCE }, player));
});

test('twelve brokers, a Worker and a database each, come to the hashes that Node came to', async ({ page }) => {
  test.setTimeout(240_000);
  await open(page);
  const run = wideRun();
  const report = await page.evaluate((wide) => highwaterHosts.playLive(wide, 4), run);
  expect(report.failures).toEqual([]);
  expect(report.taken).toBe(run.commands.length);
  expect(describeHostDivergence(run, playHostRun(run), report)).toBeNull();
  // What a person sees at 1x needs a second a virtual second; how much less it takes is for the bench to say, on a machine that does nothing else.
  const { brokers, zookeeperServers, producers, consumers } = run.scenario.cluster;
  const adminAndAddedBroker = 2;
  expect(report.workersStarted).toBe(
    brokers.length + zookeeperServers + producers.length + consumers.length + adminAndAddedBroker,
  );
});
