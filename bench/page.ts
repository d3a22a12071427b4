import { controllersFrameLink } from '../src/testing/controllers-frames.ts';
import { producerFrameLink } from '../src/testing/producer-frames.ts';
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { chromium, type Browser, type Page } from '@playwright/test';
import { build, preview, type PreviewServer } from 'vite';
import { findBrowser } from '../scripts/browser.mjs';
import { CHROMIUM_ARGS } from '../e2e/chromium-args.ts';
import { newPlayer, playUntil } from '../src/runtime/in-process/player.ts';
import { encodeLink } from '../src/scenario/links/link.ts';
import type { SharedRun } from '../src/scenario/links/shared-run.ts';
import { messagesOf } from '../src/projection/messages.ts';
import { launchBare, type BareBrowser } from './bare-browser.ts';
import { largeClusterScenario } from './bench-scenario.ts';
import { median, quantile, formatNumber, type Measurement } from './measure.ts';
import { runOfManyCommands } from './open-link.ts';
import { measureMemory } from './page-memory.ts';
import { TRACE_CATEGORIES, workPerFrameMs } from './work-per-frame.ts';
import { DEFAULT_SETTINGS, newClusterScenario } from '../src/scenario/built-in/new-cluster.ts';

const WATCHED_MS = 12_000;
/** The first seconds compile the page's code, so they count as start-up. */
const SETTLE_MS = 3_000;
/**
 * A shared machine has slow spells of up to a minute. So start-up times and frames are measured in several rounds,
 * minutes apart, and all of them count.
 */
const ROUNDS = 3;
/** Page loads of each kind per round. */
const LOADS_PER_ROUND = 5;
const BRANCHES = 7;
/** Three partitions in Cluster, beside the Inspector. */
const CLUSTER_RUN = '#/1/first-look?stage=cluster&panel=lens';
const DISK_RUN = '#/1/default-cluster?mode=kraft&stage=disk&t=34s';
/** A segment rolls every five seconds. */
const HUNDRED_SEGMENTS_RUN =
  '#/1/default-cluster?mode=kraft&do=24s:alterConfig(topic=orders;set=internal.segment.bytes:460,index.interval.bytes:130)&stage=disk&t=530s';
/** By then all 800 partitions are being written and read. */
const LARGE_CLUSTER_READY_US = 50_000_000;

/** Measures the built page in Chromium: load times, and script time per frame while it plays. */
export function measurePage(print: (text: string) => void): Promise<Measurement[]> {
  return withBuiltPage(async (executablePath, url) => {
    const rounds: Round[] = [];
    for (let i = 0; i < ROUNDS; i++) rounds.push(await takeRound(executablePath, url, print));
    return inBrowser(executablePath, async (browser) => [
      ...loadMeasurements(rounds),
      ...frameMeasurements('page', [await watchFrames(browser, url)]),
      ...frameMeasurements(
        'page, 12 brokers of 200 replicas',
        rounds.map(({ largeCluster }) => largeCluster),
      ),
      largeClusterMessages(),
      await measureInput(browser, url + CLUSTER_RUN, print),
      ...(await measureMemory(browser, { url: url + CLUSTER_RUN, speed: '10×' }, print)),
      await measureBranch(browser, url + CLUSTER_RUN, print),
    ]);
  });
}

/** Measures only a first visit: its load times and its frames. */
export function measureFirstScreen(): Promise<Measurement[]> {
  return withBuiltPage(async (executablePath, url) => [
    ...loadMeasurements([{ ...(await measureColdLoads(executablePath, url)), pastedMs: [] }]).slice(0, 3),
    ...frameMeasurements('page', [await inBrowser(executablePath, (browser) => watchFrames(browser, url))]),
    ...frameMeasurements('12 partitions, 6 consumers', [
      await inBrowser(executablePath, (browser) => watchFrames(browser, url + partitionsLink())),
    ]),
    ...frameMeasurements('Disk', [await inBrowser(executablePath, (browser) => watchFrames(browser, url + DISK_RUN))]),
    ...frameMeasurements('Disk, 100 segments', [
      await inBrowser(executablePath, (browser) => watchFrames(browser, url + HUNDRED_SEGMENTS_RUN)),
    ]),
    ...(await measureCloseUps(executablePath, url)),
  ]);
}

/** The runs on which a close-up is compared with Replicas. */
const CLOSE_UP_RUNS: readonly (readonly [level: string, run: string, link: (level: string) => string])[] = [
  ['producer', 'slow batches', (level) => producerFrameLink('compressed', 'kraft', level)],
  ['producer', '300 records/s', (level) => producerFrameLink('busy', 'kraft', level)],
  ['controllers', 'KRaft election', (level) => controllersFrameLink('vote', level)],
  ['controllers', 'ZooKeeper election', (level) => controllersFrameLink('race', level)],
];

async function measureCloseUps(executablePath: string, url: string): Promise<Measurement[]> {
  const measurements: Measurement[] = [];
  for (const [closeUp, run, link] of CLOSE_UP_RUNS)
    for (const level of ['replicas', closeUp]) {
      const frames = await inBrowser(executablePath, (browser) => watchFrames(browser, `${url}#/1/${link(level)}`));
      measurements.push(...frameMeasurements(`${level}, ${run}`, [frames]));
    }
  return measurements;
}

/** Measures the page's memory over 30 real minutes at 1×. */
export function soakPage(print: (text: string) => void): Promise<Measurement[]> {
  return withBuiltPage((executablePath, url) =>
    inBrowser(executablePath, (browser) => measureMemory(browser, { url: url + CLUSTER_RUN, speed: '1×' }, print)),
  );
}

export async function withBuiltPage(
  measure: (executablePath: string, url: string, folder: string) => Promise<Measurement[]>,
): Promise<Measurement[]> {
  const executablePath = await findBrowser();
  if (executablePath === null) throw new Error('no browser to measure the page in');
  const outDir = mkdtempSync(join(tmpdir(), 'highwater-bench-'));
  let server: PreviewServer | null = null;
  try {
    await build({ logLevel: 'error', build: { outDir, emptyOutDir: true } });
    server = await preview({ logLevel: 'error', build: { outDir }, preview: { host: 'localhost', port: 0 } });
    const url = server.resolvedUrls?.local[0];
    if (url === undefined) throw new Error('the built page is not served');
    return await measure(executablePath, url, outDir);
  } finally {
    await server?.close();
    rmSync(outDir, { recursive: true, force: true });
  }
}

export async function inBrowser<Result>(
  executablePath: string,
  work: (browser: Browser) => Promise<Result>,
): Promise<Result> {
  const browser = await chromium.launch({ executablePath, args: CHROMIUM_ARGS });
  try {
    return await work(browser);
  } finally {
    await browser.close();
  }
}

interface Round {
  readonly first: readonly LoadTimes[];
  readonly linked: readonly LoadTimes[];
  readonly pastedMs: readonly number[];
  readonly largeCluster: Frames;
}

async function takeRound(executablePath: string, url: string, print: (text: string) => void): Promise<Round> {
  const { first, linked } = await measureColdLoads(executablePath, url);
  const { pastedMs, largeCluster } = await inBrowser(executablePath, async (browser) => ({
    pastedMs: await pasteLink(browser, url),
    largeCluster: await watchFrames(browser, url + largeClusterLink()),
  }));
  const list = (times: readonly number[]): string => `${times.map(formatNumber).join(', ')} ms`;
  print(
    `page: a picture of the cluster after ${list(first.map(({ picture }) => picture))}; it runs after ${list(first.map(({ live }) => live))}`,
  );
  print(
    `page: a link of 200 commands shows its moment after ${list(linked.map(({ picture }) => picture))}; pasted into an open page, after ${list(pastedMs)}`,
  );
  print(
    `page: 12 brokers of 200 replicas, work a frame, p50 and p95: ${list([median(largeCluster.all), quantile(largeCluster.all, 0.95)])}`,
  );
  return { first, linked, pastedMs, largeCluster };
}

export function linkOf(run: SharedRun): string {
  const encoded = encodeLink(run);
  if (!encoded.ok) throw new Error(encoded.reason);
  return encoded.link;
}

function partitionsLink(): string {
  const scenario = newClusterScenario(
    { ...DEFAULT_SETTINGS, partitions: 12, consumers: 6 },
    { title: 'Benchmark', note: '' },
  );
  return linkOf({
    ...runOfManyCommands(),
    scenario,
    commands: [],
    momentUs: LARGE_CLUSTER_READY_US,
    look: { stage: 'partitions' },
  });
}

function largeClusterLink(): string {
  return linkOf({
    ...runOfManyCommands(),
    scenario: largeClusterScenario(),
    commands: [],
    momentUs: LARGE_CLUSTER_READY_US,
    look: { stage: 'cluster' },
  });
}

/** Counts the messages in flight during the measured frames. Runs are deterministic, so this can be done in Node. */
function largeClusterMessages(): Measurement {
  const player = newPlayer(largeClusterScenario(), {});
  const fromMs = LARGE_CLUSTER_READY_US / 1000 + SETTLE_MS;
  const counts = Array.from({ length: WATCHED_MS / 250 }, (_, i) => {
    playUntil(player, fromMs + i * 250);
    const { messages, unseenMessageCount } = messagesOf(player.world);
    return messages.length + unseenMessageCount;
  });
  return {
    name: 'page, 12 brokers of 200 replicas: messages in flight meanwhile',
    value: median(counts),
    unit: '',
  };
}

/**
 * Records when the cluster is first drawn and when it can be played, more precisely than the test driver polls. It is a
 * string because the page's CSP forbids eval.
 */
const WATCH_START = `(function look() {
  const seen = (window.seen ??= {});
  const now = performance.now();
  if (document.querySelector('#loading-screen img:not([hidden])') !== null) seen.still ??= now;
  if (document.querySelector('.record') !== null) seen.picture ??= now;
  const play = document.querySelector('.transport .play');
  if (seen.picture !== undefined && play !== null && !play.disabled) seen.live ??= now;
  if (seen.live !== undefined && document.querySelector('.transport[data-host=workers]') !== null) seen.workersReady ??= now;
  if (seen.workersReady === undefined) setTimeout(look, 8);
})()`;

export interface LoadTimes {
  /** Milliseconds since navigation started. */
  readonly picture: number;
  /** When the loading screen has its still. This is absent if the cluster was drawn first. */
  readonly still?: number;
  readonly live: number;
  /** When every machine runs in its Worker, so that the page responds to a command. */
  readonly workersReady: number;
}

const WHEN_LIVE = `(async () => {
  while (window.seen?.workersReady === undefined) await new Promise((later) => setTimeout(later, 200));
  return window.seen;
})()`;

export function timeFirstVisit(browser: BareBrowser, address: string): Promise<LoadTimes> {
  return browser.visit(address, { before: WATCH_START, asked: WHEN_LIVE });
}

/** Alternately opens the page and the long link, each time in a fresh profile with no cache or stored run. */
async function measureColdLoads(executablePath: string, url: string): Promise<Pick<Round, 'first' | 'linked'>> {
  const browser = launchBare(executablePath);
  const [first, linked]: [LoadTimes[], LoadTimes[]] = [[], []];
  try {
    for (let i = 0; i < LOADS_PER_ROUND; i++) {
      first.push(await timeFirstVisit(browser, url));
      linked.push(await timeFirstVisit(browser, url + linkOf(runOfManyCommands())));
    }
  } finally {
    await browser.close();
  }
  return { first, linked };
}

function loadMeasurements(rounds: readonly Omit<Round, 'largeCluster'>[]): Measurement[] {
  const [first, linked] = [rounds.flatMap((round) => round.first), rounds.flatMap((round) => round.linked)];
  const [pictures, lives, checkpoints] = [
    first.map((seen) => seen.picture),
    first.map((seen) => seen.live),
    linked.map((seen) => seen.picture),
  ];
  const pasted = rounds.flatMap((round) => round.pastedMs);
  return [
    {
      name: 'page: from opening it to a picture of the cluster',
      value: median(pictures),
      unit: 'ms',
    },
    { name: 'page: from opening it to the running cluster', value: median(lives), unit: 'ms' },
    {
      name: 'page: the same until it responds, with a Worker for every machine',
      value: median(first.map((seen) => seen.workersReady)),
      unit: 'ms',
    },
    {
      name: 'page: from opening a link of 200 commands to its moment at 10 virtual minutes',
      value: median(checkpoints),
      unit: 'ms',
    },
    {
      name: 'page: that link until every machine has its Worker',
      value: median(linked.map((seen) => seen.workersReady)),
      unit: 'ms',
    },
    {
      name: 'page: from pasting that link into an open page to its moment',
      value: median(pasted),
      unit: 'ms',
    },
  ];
}

async function openPage(page: Page, url: string): Promise<void> {
  await page.goto(url);
  await page.locator('.transport[data-host=workers] .play:enabled').waitFor({ timeout: 60_000 });
}

/**
 * Clicks Open and resolves when the clock shows the link's time. It is a string for the same reason as `WATCH_START`.
 */
const OPEN_PASTED = `(async () => {
  const startMs = performance.now();
  document.querySelector('dialog button[type=submit]').click();
  while (!document.querySelector('.timeline .clock')?.textContent.startsWith('10:0')) await new Promise(requestAnimationFrame);
  await new Promise((drawn) => setTimeout(drawn));
  return performance.now() - startMs;
})()`;

/** Measures opening the long link in a page whose history Worker is already warm from another run. */
async function pasteLink(browser: Browser, url: string): Promise<number[]> {
  const taken: number[] = [];
  for (let i = 0; i < LOADS_PER_ROUND; i++) {
    const page = await (await browser.newContext({ viewport: { width: 1440, height: 900 } })).newPage();
    await openPage(page, url);
    await page.getByRole('button', { name: 'Pause', exact: true }).click();
    await page.getByRole('button', { name: 'Course', exact: true }).click();
    await page.getByRole('button', { name: /cluster description/ }).click();
    await page
      .getByRole('dialog')
      .getByRole('textbox')
      .fill(url + linkOf(runOfManyCommands()));
    await page.waitForTimeout(SETTLE_MS);
    taken.push(await page.evaluate<number>(OPEN_PASTED));
    await page.context().close();
  }
  return taken;
}

/** Measures the time from sending a message in the past until the new branch's machines, with their own disks, advance. */
async function measureBranch(browser: Browser, url: string, print: (text: string) => void): Promise<Measurement> {
  const page = await (await browser.newContext()).newPage();
  await openPage(page, url);
  await page.waitForTimeout(SETTLE_MS);
  const taken: number[] = [];
  for (let i = 0; i < BRANCHES; i++) {
    await page.getByRole('slider', { name: 'Displayed time' }).press('ArrowLeft');
    await page.getByText('You are viewing the past.').waitFor();
    // Wait for the clock to go back, so that this is not mistaken for the branch starting.
    await page.waitForTimeout(500);
    taken.push(
      await page.evaluate(async () => {
        const startMs = performance.now();
        document.querySelector<HTMLButtonElement>('.simple-producer [type=submit]')?.click();
        // The bar stays while the branch starts.
        while (document.querySelector('.past-bar') !== null) await new Promise(requestAnimationFrame);
        return performance.now() - startMs;
      }),
    );
    await page.waitForTimeout(1000);
  }
  await page.context().close();
  print(`page: a branch ran after ${taken.map(formatNumber).join(', ')} ms`);
  return {
    name: 'page: from play in the past to the running machines of a branch',
    value: median(taken),
    unit: 'ms',
  };
}

/** Measures the latency from input to the next paint during playback, using the Event Timing API. */
async function measureInput(browser: Browser, url: string, print: (text: string) => void): Promise<Measurement> {
  const page = await (await browser.newContext({ viewport: { width: 1440, height: 900 } })).newPage();
  await openPage(page, url);
  await page.waitForTimeout(SETTLE_MS);
  await page.evaluate(() => {
    // One interaction has several events. Its latency is that of the longest.
    const taken = new Map<unknown, number>();
    Object.assign(window, { taken });
    new PerformanceObserver((list) => {
      for (const entry of list.getEntries())
        if ('interactionId' in entry && entry.interactionId !== 0)
          taken.set(entry.interactionId, Math.max(entry.duration, taken.get(entry.interactionId) ?? 0));
    }).observe({ type: 'event', durationThreshold: 16 } as PerformanceObserverInit);
  });
  for (let round = 0; round < PRESS_ROUNDS; round++) {
    for (const selector of PRESSED) {
      await page.locator(selector).first().click();
      await page.waitForTimeout(150);
      // Without an open menu, Escape would close the Inspector. Shift keeps the number of presses the same.
      await page.keyboard.press(selector === PRESSED[0] ? 'Escape' : 'Shift');
      await page.waitForTimeout(150);
    }
    for (const name of ['Events', 'Metrics', 'Overview']) {
      await page.getByRole('tab', { name }).click();
      await page.waitForTimeout(200);
    }
  }
  const taken = await page.evaluate(() =>
    Array.from((window as unknown as { taken: Map<unknown, number> }).taken.values()),
  );
  await page.context().close();
  if (taken.length === 0) throw new Error('the browser told of no press');
  const presses = PRESS_ROUNDS * 9;
  // The browser does not report interactions shorter than a frame.
  const all = [...taken, ...Array.from({ length: Math.max(0, presses - taken.length) }, () => 8)];
  print(
    `page: a press is answered after ${formatNumber(median(all))} ms, p95 ${formatNumber(quantile(all, 0.95))} ms, of ${all.length}`,
  );
  return {
    name: 'page: from a press to its picture, p95',
    value: quantile(all, 0.95),
    unit: 'ms',
  };
}

const PRESS_ROUNDS = 8;
/** The first opens a broker's menu, and the others select a row. */
const PRESSED = ['[data-broker=b2] .column-name', '[data-replica^="orders-1 "]', '[data-replica^="orders-0 "]'];

interface Frames {
  /** Milliseconds per frame: of script, and of all work including style, layout and paint. */
  readonly script: readonly number[];
  readonly all: readonly number[];
  /** The virtual time that passed, to the second. It guards against measuring a stalled run, whose frames are cheap. */
  readonly playedMs: number;
}

async function watchFrames(browser: Browser, url: string): Promise<Frames> {
  const page = await (await browser.newContext({ viewport: { width: 1440, height: 900 } })).newPage();
  await openPage(page, url);
  const play = page.getByRole('button', { name: 'Play', exact: true });
  if (await play.isVisible()) await play.click();
  await page.waitForTimeout(SETTLE_MS);
  const virtualMs = async (): Promise<number> => Number(await page.locator('.scrubber').getAttribute('aria-valuenow'));
  const fromMs = await virtualMs();
  await browser.startTracing(page, { categories: TRACE_CATEGORIES });
  await page.waitForTimeout(WATCHED_MS);
  const playedMs = (await virtualMs()) - fromMs;
  const trace = (await browser.stopTracing()).toString('utf8');
  await page.context().close();
  const frames = { script: workPerFrameMs(trace, 'script'), all: workPerFrameMs(trace, 'all'), playedMs };
  if (frames.all.length < 100) throw new Error(`only ${frames.all.length} frames in ${WATCHED_MS} ms`);
  return frames;
}

function frameMeasurements(scene: string, watched: readonly Frames[]): Measurement[] {
  const [script, all] = [watched.flatMap((frames) => frames.script), watched.flatMap((frames) => frames.all)];
  return [
    { name: `${scene}: frames a second`, value: (all.length * 1000) / (WATCHED_MS * watched.length), unit: '' },
    { name: `${scene}: main-thread script a frame, p50`, value: median(script), unit: 'ms' },
    {
      name: `${scene}: main-thread script a frame, p95`,
      value: quantile(script, 0.95),
      unit: 'ms',
    },
    { name: `${scene}: main-thread script a frame, p99`, value: quantile(script, 0.99), unit: 'ms' },
    { name: `${scene}: all main-thread work a frame, p50`, value: median(all), unit: 'ms' },
    {
      name: `${scene}: all main-thread work a frame, p95`,
      value: quantile(all, 0.95),
      unit: 'ms',
    },
    { name: `${scene}: all main-thread work a frame, p99`, value: quantile(all, 0.99), unit: 'ms' },
    {
      name: `${scene}: virtual seconds a second meanwhile, to within 0.1`,
      value: median(watched.map(({ playedMs }) => playedMs / WATCHED_MS)),
      unit: '',
    },
  ];
}
