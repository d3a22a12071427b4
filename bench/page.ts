import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { chromium, type Browser, type Page } from '@playwright/test';
import { build, preview, type PreviewServer } from 'vite';
import { findBrowser } from '../.ci/browser.mjs';
import { CHROMIUM_ARGS } from '../e2e/chromium-args.ts';
import { encodeLink } from '../src/playground/sharing/link.ts';
import type { SharedRun } from '../src/playground/sharing/shared-run.ts';
import { launchBare, type BareBrowser } from './bare-browser.ts';
import { crowdScenario } from './bench-scenario.ts';
import { median, quantile, shown, type Line } from './measure.ts';
import { runOfManyCommands } from './open-link.ts';
import { TRACE_CATEGORIES, workPerFrameMs } from './work-per-frame.ts';

const WATCHED_MS = 12_000;
/** The first seconds compile the page's code; they are told with the start. */
const SETTLE_MS = 3_000;
const OPENINGS = 7;
/** All 800 partitions are written and read by then. */
const CROWD_STANDS_US = 50_000_000;

/** The built page in Chromium, its default scene playing on the live engine: how long until a picture, how much script a frame. */
export async function measurePage(say: (text: string) => void): Promise<Line[]> {
  const executablePath = await findBrowser();
  if (executablePath === null) throw new Error('no browser to measure the page in');
  const outDir = mkdtempSync(join(tmpdir(), 'highwater-bench-'));
  let server: PreviewServer | null = null;
  let bare: BareBrowser | null = null;
  let browser: Browser | null = null;
  try {
    await build({ logLevel: 'error', build: { outDir, emptyOutDir: true } });
    server = await preview({ logLevel: 'error', build: { outDir }, preview: { host: 'localhost', port: 0 } });
    const url = server.resolvedUrls?.local[0];
    if (url === undefined) throw new Error('the built page is not served');
    bare = launchBare(executablePath);
    const start = await measureStart(bare, url, say);
    await bare.close();
    bare = null;
    browser = await chromium.launch({ executablePath, args: CHROMIUM_ARGS });
    return [
      ...start,
      await measurePastedLink(browser, url, say),
      ...(await measureFrames(browser, { url, scene: 'page', limits: { script: 6 }, say })),
      ...(await measureFrames(browser, { url: url + crowdLink(), scene: 'page, 12 brokers of 200 replicas', limits: { all: 4 }, say })),
      await measureInput(browser, url, say),
      ...(await measureMemory(browser, url, say)),
      await measureBranch(browser, url, say),
    ];
  } finally {
    await bare?.close();
    await browser?.close();
    await server?.close();
    rmSync(outDir, { recursive: true, force: true });
  }
}

function linkOf(run: SharedRun): string {
  const encoded = encodeLink(run);
  if (!encoded.ok) throw new Error(encoded.reason);
  return encoded.link;
}

function crowdLink(): string {
  return linkOf({ ...runOfManyCommands(), scenario: crowdScenario(), commands: [], momentUs: CROWD_STANDS_US });
}

/** Notes when the cluster is first seen and when it can be played, closer than the test driver looks. Text, since the page forbids code made of it. */
const WATCH_START = `(function look() {
  const seen = (window.seen ??= {});
  const now = performance.now();
  if (document.querySelector('[aria-label^="Broker 1, running"]') !== null) seen.picture ??= now;
  if (document.querySelector('.pill-long') !== null) seen.checked ??= now;
  const play = document.querySelector('.transport .play');
  if (seen.checked !== undefined && play !== null && !play.disabled) seen.live ??= now;
  if (seen.live === undefined) setTimeout(look, 8);
})()`;

interface Seen {
  /** ms since the page was asked for. */
  readonly picture: number;
  /** Its invariants are shown. */
  readonly checked: number;
  readonly live: number;
}

const WHEN_LIVE = `(async () => {
  while (window.seen?.live === undefined) await new Promise((later) => setTimeout(later, 200));
  return window.seen;
})()`;

/** Opens an address in fresh profiles: nothing cached, no run left behind. */
async function measureOpenings(browser: BareBrowser, address: string): Promise<readonly Seen[]> {
  const openings: Seen[] = [];
  for (let i = 0; i < OPENINGS; i++) openings.push(await browser.visit<Seen>(address, { before: WATCH_START, asked: WHEN_LIVE }));
  return openings;
}

async function measureStart(browser: BareBrowser, url: string, say: (text: string) => void): Promise<Line[]> {
  const openings = await measureOpenings(browser, url);
  const [pictures, lives] = [openings.map((seen) => seen.picture), openings.map((seen) => seen.live)];
  say(`page: a picture of the cluster after ${pictures.map(shown).join(', ')} ms, the cluster runs after ${lives.map(shown).join(', ')} ms`);
  const linked = await measureOpenings(browser, url + linkOf(runOfManyCommands()));
  const moments = linked.map((seen) => seen.picture);
  say(`page: a link of 200 commands shows its moment, 10 virtual minutes in, after ${moments.map(shown).join(', ')} ms`);
  return [
    { name: 'page: from opening it to a picture of the cluster', value: median(pictures), unit: 'ms', limit: { below: 1000 } },
    { name: 'page: from opening it to the running cluster', value: median(lives), unit: 'ms', limit: { below: 1000 } },
    { name: 'page: from opening a link of 200 commands to its moment at 10 virtual minutes', value: median(moments), unit: 'ms', limit: { below: 1000 } },
    { name: 'page: the same until the invariants of its past are checked', value: median(linked.map((seen) => seen.checked)), unit: 'ms' },
    { name: 'page: the same until its machines can go on from there', value: median(linked.map((seen) => seen.live)), unit: 'ms' },
  ];
}

async function openPage(page: Page, url: string): Promise<void> {
  await page.goto(url);
  await page.locator('.transport .play:enabled').waitFor({ timeout: 60_000 });
}

/** Presses Open, and answers when the clock shows the link's moment. Text, as `WATCH_START`. */
const OPEN_PASTED = `(async () => {
  const startMs = performance.now();
  document.querySelector('dialog button[type=submit]').click();
  while (!document.querySelector('.playhead span')?.textContent.startsWith('10:0')) await new Promise(requestAnimationFrame);
  await new Promise((drawn) => setTimeout(drawn));
  return performance.now() - startMs;
})()`;

/** The long link once more, given to a page that is open: its history Worker has played a few seconds of another run. */
async function measurePastedLink(browser: Browser, url: string, say: (text: string) => void): Promise<Line> {
  const taken: number[] = [];
  for (let i = 0; i < OPENINGS; i++) {
    const page = await (await browser.newContext({ viewport: { width: 1440, height: 900 } })).newPage();
    await openPage(page, url);
    await page.getByRole('button', { name: 'Pause', exact: true }).click();
    await page.getByRole('button', { name: 'Scenarios' }).click();
    await page.getByRole('button', { name: /described cluster/ }).click();
    await page
      .getByRole('dialog')
      .getByRole('textbox')
      .fill(url + linkOf(runOfManyCommands()));
    await page.waitForTimeout(SETTLE_MS);
    taken.push(await page.evaluate<number>(OPEN_PASTED));
    await page.context().close();
  }
  say(`page: the same link, pasted into an open page, shows its moment after ${taken.map(shown).join(', ')} ms`);
  return { name: 'page: from pasting that link into an open page to its moment', value: median(taken), unit: 'ms', limit: { below: 1000 } };
}

/** From pressing play in the past until the machines of the new branch, with disks of their own, have moved on. */
async function measureBranch(browser: Browser, url: string, say: (text: string) => void): Promise<Line> {
  const page = await (await browser.newContext()).newPage();
  await openPage(page, url);
  await page.waitForTimeout(SETTLE_MS);
  const taken: number[] = [];
  for (let i = 0; i < OPENINGS; i++) {
    await page.getByRole('slider', { name: 'The moment that is shown' }).press('ArrowLeft');
    await page.getByText('This is the past.').waitFor();
    // The clock has yet to go back, which is not to be taken for the branch.
    await page.waitForTimeout(500);
    taken.push(
      await page.evaluate(async () => {
        const startMs = performance.now();
        document.querySelector<HTMLButtonElement>('.transport .play')?.click();
        const clock = document.querySelector('.playhead span');
        // The clock stands while the branch begins.
        const before = clock?.textContent;
        while (clock?.textContent === before) await new Promise(requestAnimationFrame);
        return performance.now() - startMs;
      }),
    );
    await page.waitForTimeout(1000);
  }
  await page.context().close();
  say(`page: a branch ran after ${taken.map(shown).join(', ')} ms`);
  return { name: 'page: from play in the past to the running machines of a branch', value: median(taken), unit: 'ms', limit: { below: 1000 } };
}

/** From a press to the picture that answers it, as the browser tells it, while the cluster plays. */
async function measureInput(browser: Browser, url: string, say: (text: string) => void): Promise<Line> {
  const page = await (await browser.newContext({ viewport: { width: 1440, height: 900 } })).newPage();
  await openPage(page, url);
  await page.waitForTimeout(SETTLE_MS);
  await page.evaluate(() => {
    // A press is several events; it takes as long as the longest of them.
    const taken = new Map<unknown, number>();
    Object.assign(window, { taken });
    new PerformanceObserver((list) => {
      for (const entry of list.getEntries())
        if ('interactionId' in entry && entry.interactionId !== 0)
          taken.set(entry.interactionId, Math.max(entry.duration, taken.get(entry.interactionId) ?? 0));
    }).observe({ type: 'event', durationThreshold: 16 } as PerformanceObserverInit);
  });
  for (let round = 0; round < PRESS_ROUNDS; round++) {
    for (const name of [/^Broker 2, /, /^orders-1: /, /^orders-0: /]) {
      await page.getByRole('button', { name }).first().click({ position: UPPER_END });
      await page.waitForTimeout(150);
      await page.keyboard.press('Escape');
      await page.waitForTimeout(150);
    }
    for (const name of ['Events', 'Clients', 'Lens']) {
      await page.getByRole('tab', { name }).click();
      await page.waitForTimeout(200);
    }
  }
  const taken = await page.evaluate(() => Array.from((window as unknown as { taken: Map<unknown, number> }).taken.values()));
  await page.context().close();
  const presses = PRESS_ROUNDS * 9;
  // What took less than a frame is not told.
  const all = [...taken, ...Array.from({ length: Math.max(0, presses - taken.length) }, () => 8)];
  say(`page: a press is answered after ${shown(median(all))} ms, p95 ${shown(quantile(all, 0.95))} ms, of ${all.length}`);
  return { name: 'page: from a press to its picture, p95', value: quantile(all, 0.95), unit: 'ms', limit: { below: 100 } };
}

const PRESS_ROUNDS = 8;
/** The water of a tank reaches far below what is seen of it. */
const UPPER_END = { x: 10, y: 40 };

/** What the page itself holds after 10 and after 30 virtual minutes, its garbage collected. The run's history is kept in a Worker of its own. */
async function measureMemory(browser: Browser, url: string, say: (text: string) => void): Promise<Line[]> {
  const page = await (await browser.newContext()).newPage();
  await openPage(page, url);
  await page.getByRole('combobox', { name: 'Speed' }).selectOption({ label: '10×' });
  const devtools = await page.context().newCDPSession(page);
  const held: number[] = [];
  for (const minutes of [10, 20, 30]) {
    await page.waitForFunction((atLeast) => Number(document.querySelector('.playhead span')?.textContent?.split(':')[0]) >= atLeast, minutes, {
      timeout: 600_000,
    });
    await devtools.send('HeapProfiler.collectGarbage');
    const { usedSize } = await devtools.send('Runtime.getHeapUsage');
    held.push(usedSize / 2 ** 20);
  }
  await page.context().close();
  say(`page: ${held.map(shown).join(', ')} MiB after 10, 20 and 30 virtual minutes`);
  const [first = Number.NaN, , last = Number.NaN] = held;
  return [
    { name: 'page: memory after 30 virtual minutes', value: last, unit: 'MiB' },
    { name: 'page: of what it had after 10', value: (100 * last) / first, unit: '%', limit: { below: 110 } },
  ];
}

interface Watched {
  readonly url: string;
  readonly scene: string;
  /** Milliseconds a frame at p95: of script, and of all work with style, layout and paint. */
  readonly limits: { readonly script?: number; readonly all?: number };
  readonly say: (text: string) => void;
}

function below(limit: number | undefined): Pick<Line, 'limit'> {
  return limit === undefined ? {} : { limit: { below: limit } };
}

async function measureFrames(browser: Browser, { url, scene, limits, say }: Watched): Promise<Line[]> {
  const page = await (await browser.newContext({ viewport: { width: 1440, height: 900 } })).newPage();
  await openPage(page, url);
  const play = page.getByRole('button', { name: 'Play', exact: true });
  if (await play.isVisible()) await play.click();
  await page.waitForTimeout(SETTLE_MS);
  await browser.startTracing(page, { categories: TRACE_CATEGORIES });
  await page.waitForTimeout(WATCHED_MS);
  const trace = (await browser.stopTracing()).toString('utf8');
  const [frames, whole] = [workPerFrameMs(trace, 'script'), workPerFrameMs(trace, 'all')];
  await page.context().close();
  if (frames.length < 100) throw new Error(`only ${frames.length} frames in ${WATCHED_MS} ms`);
  const [p50, p95, p99] = [0.5, 0.95, 0.99].map((fraction) => quantile(frames, fraction));
  say(
    `${scene}: ${frames.length} frames in ${shown(WATCHED_MS / 1000)} s; main-thread script a frame p50 ${shown(p50 ?? 0)}, p95 ${shown(p95 ?? 0)}, p99 ${shown(p99 ?? 0)} ms`,
  );
  return [
    { name: `${scene}: frames a second`, value: (frames.length * 1000) / WATCHED_MS, unit: '' },
    { name: `${scene}: main-thread script a frame, p50`, value: p50 ?? Number.NaN, unit: 'ms' },
    { name: `${scene}: main-thread script a frame, p95`, value: p95 ?? Number.NaN, unit: 'ms', ...below(limits.script) },
    { name: `${scene}: main-thread script a frame, p99`, value: p99 ?? Number.NaN, unit: 'ms' },
    { name: `${scene}: all main-thread work a frame, p50`, value: median(whole), unit: 'ms' },
    { name: `${scene}: all main-thread work a frame, p95`, value: quantile(whole, 0.95), unit: 'ms', ...below(limits.all) },
  ];
}
