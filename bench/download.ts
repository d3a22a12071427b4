import { execFileSync } from 'node:child_process';
import { readdirSync, readFileSync, statSync } from 'node:fs';
import type { ServerResponse } from 'node:http';
import { join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { gzipSync } from 'node:zlib';
import { startPageServer, type PageServer } from '../e2e/page-server.ts';
import { withCommit } from './against-commit.ts';
import { launchBare } from './bare-browser.ts';
import { median, type Measurement } from './measure.ts';
import { timeFirstVisit, withBuiltPage, type LoadTimes } from './page.ts';
import { NOT_CACHED } from '../src/offline/precache.ts';

const BYTES_PER_MS = 5_000_000 / 8 / 1000;
const ROUND_TRIP_MS = 20;
const PIECE_BYTES = 16_384;
const VISITS = 7;

const MOMENTS: Readonly<Record<string, (times: LoadTimes) => number>> = {
  'first picture': ({ still, picture }) => still ?? picture,
  'the cluster is drawn': ({ picture }) => picture,
  'the page responds': ({ workersReady }) => workersReady,
};

/** Compares a first visit over a 5 Mbit/s link, and the size for offline use, with those of an earlier commit. */
export function measureDownload(commit: string): Promise<Measurement[]> {
  return withCommit(commit, (folder) => {
    execFileSync('npm', ['run', '-s', 'build'], { cwd: folder, stdio: 'pipe' });
    return withBuiltPage((executablePath, _, current) =>
      compareSites(executablePath, { [commit]: join(folder, 'dist'), current }),
    );
  });
}

async function compareSites(executablePath: string, roots: Readonly<Record<string, string>>): Promise<Measurement[]> {
  const sites = await Promise.all(
    Object.entries(roots).map(async ([name, root]) => ({
      name,
      root,
      server: await startSlowServer(root),
      visits: [] as LoadTimes[],
    })),
  );
  const browser = launchBare(executablePath);
  try {
    // The first visit is a warm-up, in which the server compresses the files.
    for (let i = 0; i <= VISITS; i++)
      for (const { server, visits } of sites) visits.push(await timeFirstVisit(browser, server.address));
  } finally {
    await browser.close();
    for (const { server } of sites) server.close();
  }
  return sites.flatMap(({ name, root, visits }) => [
    ...Object.entries(MOMENTS).map(([moment, timeOf]) => ({
      name: `${name}: ${moment} at 5 Mbit/s`,
      value: median(visits.slice(1).map(timeOf)),
      unit: 'ms',
    })),
    { name: `${name}: cached for offline use, gzipped`, value: gzippedBytesIn(root) / 1000, unit: 'kB' },
  ]);
}

/** Serves gzipped files to the page and its Workers over one shared slow link. */
function startSlowServer(root: string): Promise<PageServer> {
  const compressed = new Map<string | undefined, Buffer>();
  let busyUntilMs = 0;
  const send = async (response: ServerResponse, body: string | Buffer): Promise<void> => {
    const bytes = compressed.get(response.req.url) ?? gzipSync(body);
    compressed.set(response.req.url, bytes);
    await sleep(ROUND_TRIP_MS);
    for (let start = 0; start < bytes.length && !response.destroyed; start += PIECE_BYTES) {
      const piece = bytes.subarray(start, start + PIECE_BYTES);
      busyUntilMs = Math.max(busyUntilMs, performance.now()) + piece.length / BYTES_PER_MS;
      await sleep(busyUntilMs - performance.now());
      response.write(piece);
    }
    response.end();
  };
  const headers = { 'content-encoding': 'gzip', 'cache-control': 'max-age=600' };
  return startPageServer({ root, headers, send: (response, body) => void send(response, body) });
}

function gzippedBytesIn(root: string): number {
  return readdirSync(root, { recursive: true, encoding: 'utf8' })
    .filter((path) => !NOT_CACHED.test(path))
    .map((path) => join(root, path))
    .filter((path) => statSync(path).isFile())
    .reduce((sum, path) => sum + gzipSync(readFileSync(path)).length, 0);
}
