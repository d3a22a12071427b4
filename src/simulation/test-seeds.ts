import { expect, test } from 'vitest';
import type { TraceRecord } from '../engine/machine/contract.ts';
import { playSeed, type SeedReport } from './play-seed.ts';
import { PAYER } from './producers.ts';
import { STORIES } from './regression-seeds.ts';

/** The tests of some seeds. They are in several files because a file is played by one thread. */
export function demandSeeds(from: number, to: number): void {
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
    for (const producer of ['all', 'other', PAYER]) {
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

/** Nothing when all is well; else what is wrong, how to play it again, and the last lines of the trace. */
export function complaintOf(report: SeedReport): string {
  if (report.problems.length === 0) return '';
  const story = STORIES[report.seed];
  return [
    `seed ${report.seed}${story === undefined ? '' : ` (once: ${story})`}:`,
    ...report.problems.map((problem) => `  ${problem}`),
    `play it again: npm run -s highwater -- seed ${report.seed}`,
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
    expect(complaintOf(report)).toBe('');
    // The history packs records as JSON, and a trace is saved so.
    const records = [...lastOfKind.values()];
    expect(JSON.parse(JSON.stringify(records))).toEqual(records);
  });
}
