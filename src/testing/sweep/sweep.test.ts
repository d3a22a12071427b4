import { writeFileSync } from 'node:fs';
import * as fc from 'fast-check';
import { expect, onTestFinished, test, vi } from 'vitest';
import { temporaryPath } from '../temporary-path.ts';
import { testFilesWith } from '../test-files.ts';
import { kindOfDetail, sweepReport } from './report.ts';
import { playSeeds } from './seed-pool.ts';

test('the pool continues after a seed that fails, one that exits and one that hangs', async () => {
  vi.useFakeTimers({ toFake: ['setTimeout', 'clearTimeout'] });
  onTestFinished(() => void vi.useRealTimers());
  const program = temporaryPath('worker.mjs');
  writeFileSync(
    program,
    `process.on('message', (seed) => {
      if (seed === 2) process.exit(7);
      if (seed !== 3) process.send({ labels: [], failure: seed === 1 ? { kind: 'wrong' } : null });
    });`,
  );
  const seeds = [1, 2, 3, 4];
  const kinds: unknown[] = [];
  await playSeeds(
    { program, nodeOptions: [], processCount: 1, seedTimeoutMs: 1000 },
    () => seeds.shift() ?? null,
    (seed, { failure }) => {
      kinds.push(failure?.kind);
      if (seed === 2) setImmediate(() => vi.advanceTimersByTime(1000));
    },
  );
  expect(kinds).toEqual(['wrong', 'the process exits', 'the seed does not end', undefined]);
});

test('the report groups failures that differ only in numbers, and keeps the command of each', () => {
  const details = ['orders-0 has no leader', 'orders-1 has ISR 1 of 1 2', 'orders-0 has ISR 2 3 of 1 2 3; no writes'];
  const failures = details.map((detail, seed) => ({ kind: kindOfDetail(detail), detail, replay: `seed ${seed}` }));
  expect(sweepReport([{ summary: [], passed: 5, failures }]).filter(Boolean)).toEqual([
    'FAILED 2 × orders-N has ISR N of N',
    `  seed 1\n    ${details[1]}`,
    `  seed 2\n    ${details[2]}`,
    'FAILED 1 × orders-N has no leader',
    `  seed 0\n    ${details[0]}`,
    '5 passed, 3 failed',
  ]);
});

test('a test file is found by the text of its helper', () => {
  const files = testFilesWith(/^export function playChapter/m);
  expect(files).toContain('src/lessons/course/first-steps/chapters.long.test.ts');
  expect(files.filter((path) => !path.startsWith('src/lessons/course/'))).toEqual([]);
});

test('a property without a seed of its own draws the same values every time', async () => {
  expect(await fc.sample(fc.integer(), { numRuns: 20 })).toEqual(await fc.sample(fc.integer(), { numRuns: 20 }));
});
