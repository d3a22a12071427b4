import { chromium } from '@playwright/test';
import { build } from 'vite';
import { findBrowser } from '../scripts/browser.mjs';
import { CHROMIUM_ARGS } from '../e2e/chromium-args.ts';
import { median, formatNumber, type Measurement } from './measure.ts';
import type * as StorageInPage from './storage-in-page.ts';

declare const highwaterBench: typeof StorageInPage;

const ROUNDS = 5;

/**
 * Measures the device store's write speed in Chromium, relative to plain IndexedDB puts of the same bytes in the same
 * transactions.
 */
export async function measureStorageInBrowser(print: (text: string) => void): Promise<Measurement[]> {
  const executablePath = await findBrowser();
  if (executablePath === null) throw new Error('no browser to measure IndexedDB in');
  const script = await bundle();
  const browser = await chromium.launch({ executablePath, args: CHROMIUM_ARGS });
  try {
    const page = await (await browser.newContext()).newPage();
    await page.route('**/bench', (route) =>
      route.fulfill({ contentType: 'text/html', body: '<!doctype html><title>Bench</title>' }),
    );
    await page.goto('http://localhost/bench');
    await page.addScriptTag({ content: script });
    const report = await page.evaluate((rounds) => highwaterBench.measureStorage(rounds), ROUNDS);
    const percents = report.rounds.map(({ keptMs, rawMs }) => (rawMs / keptMs) * 100);
    const keptMs = median(report.rounds.map((round) => round.keptMs));
    const mebibytes = report.sizeBytes / 1_048_576;
    print(
      `log: ${formatNumber(mebibytes)} MiB of a broker's device in ${report.transactionCount} transactions: ${formatNumber(keptMs)} ms, ${formatNumber((mebibytes * 1000) / keptMs)} MiB/s; of plain puts' speed ${percents.map(formatNumber).join(', ')} %`,
    );
    const recoveries = await page.evaluate((rounds) => highwaterBench.measureRecovery(rounds), ROUNDS);
    const ratios = recoveries.map(({ rawMs, recoveredMs }) => recoveredMs / rawMs);
    print(
      `log: reading 64 MiB raw took ${recoveries.map(({ rawMs }) => formatNumber(rawMs)).join(', ')} ms, recovering it ${recoveries.map(({ recoveredMs }) => formatNumber(recoveredMs)).join(', ')}`,
    );
    return [
      {
        name: "log: produce path to IndexedDB, of plain puts' speed",
        value: median(percents),
        unit: '%',
      },
      { name: 'log: recovery of 64 MiB, times reading it raw', value: median(ratios), unit: 'x' },
    ];
  } finally {
    await browser.close();
  }
}

async function bundle(): Promise<string> {
  const built = await build({
    configFile: false,
    logLevel: 'silent',
    build: {
      write: false,
      minify: false,
      target: 'es2024',
      lib: { entry: 'bench/storage-in-page.ts', formats: ['iife'], name: 'highwaterBench' },
      rolldownOptions: { output: { topLevelVar: false } },
    },
  });
  let script = '';
  for (const output of Array.isArray(built) ? built : [built]) {
    if (!('output' in output)) continue;
    for (const chunk of output.output) if (chunk.type === 'chunk') script += chunk.code;
  }
  return script;
}
