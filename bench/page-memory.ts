import type { Browser, CDPSession, Page } from '@playwright/test';
import { button, runPaletteAction, waitForMachines, openPanel } from '../e2e/page-actions.ts';
import { formatNumber, type Measurement } from './measure.ts';
import { bytesOf, workerHeaps } from './worker-heaps.ts';

/** Before the first sample, code is still being compiled and the history is filling up. */
const MINUTES = { first: 10, last: 30 } as const;
const TABS = ['Events', 'Metrics', 'Configs', 'Flow', 'Overview'] as const;

/** Sizes in bytes, except `nodes` and `listeners`, which are counts. */
type MemorySample = Readonly<Record<'page' | 'brokers' | 'history' | 'others' | 'nodes' | 'listeners', number>>;

/**
 * Measures retained memory after 10 and 30 minutes of the default scenario. Every five minutes it opens all panels, and
 * kills and restarts a broker. At 1× this takes 30 real minutes.
 */
export async function measureMemory(
  browser: Browser,
  { url, speed }: { readonly url: string; readonly speed: '1×' | '10×' },
  print: (text: string) => void,
): Promise<Measurement[]> {
  const page = await (await browser.newContext({ viewport: { width: 1440, height: 900 } })).newPage();
  await page.goto(url);
  await waitForMachines(page);
  await page.locator('.timing-menu').click();
  await page.getByRole('menuitemradio', { name: speed, exact: true }).click();
  const devtools = await page.context().newCDPSession(page);
  const held: MemorySample[] = [];
  for (let minute = 0; minute < MINUTES.last; minute += 5) {
    await play(page, minute);
    if (minute + 5 >= MINUTES.first) held.push(await heldBy(browser, devtools));
  }
  await page.context().close();
  for (const part of ['page', 'brokers', 'history', 'others'] as const)
    print(
      `memory at ${speed}: ${part}, ${held.map((one) => formatNumber(one[part] / 2 ** 20)).join(', ')} MiB, each five minutes from the tenth`,
    );
  const [first, last] = [held[0], held.at(-1)];
  if (first === undefined || last === undefined) throw new Error('nothing was measured');
  const flat = (name: string, part: keyof MemorySample): Measurement => ({
    name,
    value: (100 * last[part]) / first[part],
    unit: '%',
  });
  const growth = (name: string, part: keyof MemorySample): Measurement => ({
    name,
    value: (last[part] - first[part]) / 2 ** 20,
    unit: 'MiB',
  });
  return [
    { name: 'page: memory after 30 minutes', value: last.page / 2 ** 20, unit: 'MiB' },
    flat('page: of what it had after 10', 'page'),
    flat('page: the same of its nodes', 'nodes'),
    flat('page: the same of its listeners', 'listeners'),
    flat('page: the same of the Workers of the run, of ZooKeeper and of the clients', 'others'),
    growth('page: what three brokers take more for the records of those 20 minutes', 'brokers'),
    growth('page: what the history takes more for them', 'history'),
  ];
}

/** Plays five minutes, starting at `minute`. */
async function play(page: Page, minute: number): Promise<void> {
  const until = (wanted: number): Promise<unknown> =>
    page.waitForFunction(
      (least) => Number(document.querySelector('.timeline .clock')?.textContent.split(':')[0]) >= least,
      wanted,
      {
        timeout: 600_000,
        polling: 500,
      },
    );
  await until(minute + 1);
  await runPaletteAction(page, 'kill broker 2');
  await button(page, 'Restart broker 2').waitFor();
  for (const name of TABS) {
    await openPanel(page, name);
    await page.waitForTimeout(500);
  }
  await runPaletteAction(page, 'start broker 2');
  await button(page, 'Kill broker 2').waitFor();
  await until(minute + 5);
}

async function heldBy(browser: Browser, devtools: CDPSession): Promise<MemorySample> {
  await devtools.send('HeapProfiler.collectGarbage');
  const page = bytesOf(await devtools.send('Runtime.getHeapUsage'));
  const { nodes, jsEventListeners } = await devtools.send('Memory.getDOMCounters');
  const workers = await workerHeaps(browser);
  const sum = (names: RegExp): number =>
    [...workers].reduce((bytes, [name, heap]) => bytes + (names.test(name) ? heap : 0), 0);
  const [brokers, history] = [sum(/^machine b\d/), sum(/^history/)];
  if (brokers === 0 || history === 0)
    throw new Error(`expected brokers and a history among the Workers: ${[...workers.keys()].join(', ')}`);
  return { page, brokers, history, others: sum(/./) - brokers - history, nodes, listeners: jsEventListeners };
}
