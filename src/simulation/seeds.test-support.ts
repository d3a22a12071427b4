import { expect, test } from 'vitest';
import type { TraceRecord } from '../engine/machine/contract.ts';
import { playSeed, type SeedReport } from './play-seed.ts';
import { TRANSACTIONAL_PRODUCER } from './producers.ts';
import { REGRESSION_SEEDS, KRAFT_REGRESSION_SEEDS } from './regression-seeds.ts';

/** Registers the tests for a range of seeds. The ranges are in separate files so that they run in parallel. */
export function testSeeds(from: number, to: number): void {
  const reports: SeedReport[] = [];
  testEachSeed(seedRange(from, to), (report) => reports.push(report));

  test(`seeds ${from} to ${to} make every kind of trouble, and at most one in ten ends in what Kafka cannot heal`, () => {
    const kinds = new Set(reports.flatMap((report) => report.commands.map((command) => command.type)));
    expect([...kinds]).toEqual(
      expect.arrayContaining([
        'addBroker',
        'alterConfig',
        'alterPartitionReassignments',
        'createPartitions',
        'createTopic',
        'cutLink',
        'deleteTopic',
        'electLeaders',
        'failDisk',
        'healLink',
        'killProcess',
        'pauseProcess',
        'powerOff',
        'resumeProcess',
        'slowLink',
        'start',
        'stopProcess',
      ]),
    );
    const commands = reports.flatMap((report) => report.commands);
    for (const producer of ['all', 'other', TRANSACTIONAL_PRODUCER]) {
      expect(commands).toContainEqual({ type: 'killProcess', machine: producer });
      expect(commands).toContainEqual(expect.objectContaining({ type: 'cutLink', to: producer }));
    }
    expect(reports.filter((report) => report.remade).length).toBeGreaterThanOrEqual(reports.length / 5);
    expect(reports.flatMap(({ copied }) => copied.counted).length).toBeGreaterThan(20);
    expect(reports.flatMap(({ copied }) => copied.aborted).length).toBeGreaterThan(10);
    expect(Math.min(...reports.map((report) => report.commands.length))).toBeGreaterThanOrEqual(3);
    expect(reports.filter((report) => report.rewritten.length > 0).length).toBeLessThanOrEqual(reports.length / 10);
  });
}

/** Returns a failure message with the replay command and the last trace lines, or an empty string on success. */
export function failureMessage(report: SeedReport): string {
  if (report.problems.length === 0) return '';
  const history = (report.mode === 'kraft' ? KRAFT_REGRESSION_SEEDS : REGRESSION_SEEDS)[report.seed];
  return [
    `seed ${report.seed}${history === undefined ? '' : ` (once: ${history})`}:`,
    ...report.problems.map((error) => `  ${error}`),
    `play it again: npm run -s highwater -- seed ${report.seed} --mode ${report.mode}`,
    ...report.lastLines,
  ].join('\n');
}

export function seedRange(from: number, to: number): readonly number[] {
  return Array.from({ length: to - from + 1 }, (_, i) => from + i);
}

/** Defines one test for each seed, and passes each report to `onReport`. */
export function testEachSeed(seeds: readonly number[], onReport: (report: SeedReport) => void): void {
  test.each(seeds)('seed %i: trouble heals, and nothing that was promised is lost without a named fault', (seed) => {
    const lastOfKind = new Map<string, TraceRecord>();
    const report = playSeed(seed, { onTrace: (record) => lastOfKind.set(record.event.type, record) });
    onReport(report);
    expect(failureMessage(report)).toBe('');
    // Trace records must survive JSON, which the history and saved traces use.
    const records = [...lastOfKind.values()];
    expect(JSON.parse(JSON.stringify(records))).toEqual(records);
  });
}
