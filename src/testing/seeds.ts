import { expect, test } from 'vitest';
import { playSeed, type SeedReport } from './play-seed.ts';

/** Seeds that once failed, and why: they stay. */
export const STORIES: { readonly [seed: number]: string } = {
  6: 'a broker was still stopping when everything healed, and nobody started it afterwards',
  33: 'a leader lost its tail and went on in the same epoch; a longer follower failed for good',
  50: 'the same, but the followers fitted on: replicas differ in silence below the high watermark',
  77: 'the same with min.insync.replicas out of reach afterwards',
  64: 'a leader started with the marker of a transaction above its high watermark; Kafka then gives the records below it',
  139: 'a producer whose batches expired in a commit aborted, and the commit went out before the abort',
  85: 'the same after ZooKeeper had no majority',
  490: 'a topic grew while the static leader of its group was away, and nobody read the new partition',
  234: 'a commit was tried again after a new leader had made the position doubtful, and was taken for one of nothing',
  215: 'a leader asked for the ISR of a deleted topic, did not find the answer, and asked again at once, for ever',
};

/** The tests of some seeds. They are in several files because a file is played by one thread. */
export function demandSeeds(from: number, to: number): void {
  const reports: SeedReport[] = [];
  test.each(Array.from({ length: to - from + 1 }, (_, i) => from + i))(
    '[R1] seed %i: trouble heals, and nothing that was promised is lost without a named fault',
    (seed) => {
      const report = playSeed(seed);
      reports.push(report);
      expect(complaintOf(report)).toBe('');
    },
  );

  test(`[R2] seeds ${from} to ${to} make every kind of trouble, and at most one in ten ends in what Kafka cannot heal`, () => {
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
    expect(reports.filter((report) => report.remade).length).toBeGreaterThanOrEqual(reports.length / 5);
    expect(reports.flatMap(({ copied }) => copied.counted).length).toBeGreaterThan(20);
    expect(reports.flatMap(({ copied }) => copied.aborted).length).toBeGreaterThan(10);
    expect(Math.min(...reports.map((report) => report.commands.length))).toBeGreaterThanOrEqual(3);
    expect(reports.filter((report) => report.rewritten.length > 0).length).toBeLessThanOrEqual(reports.length / 10);
  });
}

/** One seed beyond those that are always played, for its story. */
export function demandSeed(seed: number): void {
  test(`[R1] seed ${seed}: ${STORIES[seed]}`, () => expect(complaintOf(playSeed(seed))).toBe(''));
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
