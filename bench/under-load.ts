import type { Browser, Page } from '@playwright/test';
import { waitForMachines } from '../e2e/page-actions.ts';
import type { Scenario } from '../src/engine/world/scenario.ts';
import type { Level } from '../src/scenario/links/view-state.ts';
import { heaviestLessonScenario } from './bench-scenario.ts';
import { bottleneckScenarios } from './bottleneck-scenarios.ts';
import type { Measurement } from './measure.ts';
import { runOfManyCommands } from './open-link.ts';
import { inBrowser, linkOf, withBuiltPage } from './page.ts';
import { threadTimer, type ThreadTimes } from './thread-times.ts';
import { workerHeaps } from './worker-heaps.ts';

const WARM_UP_MS = 6000;
const WATCHED_MS = 10_000;
const LESSON_OPENS_MS = 75_000;

interface LoadedRun {
  readonly name: string;
  readonly link: string;
}

/** Measures runs with hardware in the built page. It needs Linux, for the CPU time of each thread. */
export function measureUnderLoad(): Promise<Measurement[]> {
  return withBuiltPage(async (executablePath, url) => {
    const lines: Measurement[] = [];
    for (const run of loadedRuns())
      lines.push(...(await inBrowser(executablePath, (browser) => watchRun(browser, url, run))));
    return lines;
  });
}

/** Returns each bottleneck scenario after its last change, and the heaviest lesson at four levels. */
function loadedRuns(): LoadedRun[] {
  return [
    ...bottleneckScenarios().map((scenario) => ({
      name: scenario.name,
      link: linkTo(scenario, scenario.untilMs, 'cluster'),
    })),
    ...(['cluster', 'replicas', 'disk', 'producer'] as const).map((level) => ({
      name: `lesson in ${level}`,
      link: linkTo(heaviestLessonScenario(), LESSON_OPENS_MS, level),
    })),
  ];
}

function linkTo(scenario: Scenario, atMs: number, stage: Level): string {
  const momentUs = Math.ceil(atMs) * 1000;
  return `?paused${linkOf({ ...runOfManyCommands(), scenario, script: 'played', commands: [], momentUs, look: { stage } })}`;
}

/** Opens a run, and plays it at Auto's pace. */
async function watchRun(browser: Browser, url: string, { name, link }: LoadedRun): Promise<Measurement[]> {
  const page = await openDrawn(browser, url + link);
  const readTimes = await threadTimer(browser);
  const opened = await readTimes();
  const warmUp = await playFor(page, WARM_UP_MS);
  const [bytesBefore, before] = [await workerBytes(browser), await readTimes()];
  const { endSeconds, wallSeconds, frameCount } = await playFor(page, WATCHED_MS);
  const [after, bytesAfter] = [await readTimes(), await workerBytes(browser)];
  const seconds = endSeconds - warmUp.endSeconds;
  const cpu = (thread: keyof ThreadTimes): Measurement => ({
    name: `${name}: CPU for a virtual second, ${thread}`,
    value: (after[thread] - before[thread]) / seconds,
    unit: 'ms',
  });
  return [
    { name: `${name}: history's CPU until it is drawn`, value: opened.history, unit: 'ms' },
    ...(['history', 'conductorAndMachines', 'page', 'rest'] as const).map(cpu),
    {
      name: `${name}: Workers' growth in a virtual second`,
      value: (bytesAfter - bytesBefore) / seconds / 1e6,
      unit: 'MB',
    },
    { name: `${name}: virtual seconds a second`, value: seconds / wallSeconds, unit: '' },
    { name: `${name}: frames a second`, value: frameCount / wallSeconds, unit: '' },
  ];
}

async function openDrawn(browser: Browser, address: string): Promise<Page> {
  const page = await (await browser.newContext({ viewport: { width: 1366, height: 650 } })).newPage();
  await page.goto(address);
  await waitForMachines(page);
  await page.locator('.stage-frame[aria-busy=true]').waitFor({ state: 'detached', timeout: 60_000 });
  return page;
}

async function workerBytes(browser: Browser): Promise<number> {
  return [...(await workerHeaps(browser)).values()].reduce((sum, bytes) => sum + bytes, 0);
}

/** Plays and pauses again, because only a paused timeline shows the exact time. */
async function playFor(page: Page, lengthMs: number) {
  await page.getByRole('button', { name: 'Play', exact: true }).waitFor();
  const played = await page.locator('.transport .play').evaluate(async (button: HTMLElement, ms) => {
    const fromMs = performance.now();
    let frameCount = 0;
    button.click();
    while ((await new Promise<number>((resolve) => requestAnimationFrame(resolve))) < fromMs + ms) frameCount += 1;
    button.click();
    return { frameCount, wallSeconds: (performance.now() - fromMs) / 1000 };
  }, lengthMs);
  return { ...played, endSeconds: await settledSeconds(page) };
}

/** The page can still be drawing what the machines did before the pause. */
async function settledSeconds(page: Page): Promise<number> {
  const read = async (): Promise<number> => Number(await page.locator('.scrubber').getAttribute('aria-valuenow'));
  await page.getByRole('button', { name: 'Play', exact: true }).waitFor();
  const atMs = await read();
  await page.waitForTimeout(700);
  return atMs === (await read()) ? atMs / 1000 : settledSeconds(page);
}
