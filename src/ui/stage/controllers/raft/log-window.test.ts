import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import type { RaftNodeView, RaftView, RecordGroup } from '../../../../projection/quorum/raft-view.ts';
import { levelsUpTo, logWindowOf, tankContentsOf } from './log-window.ts';

/** A node reports only its newest groups. */
const KEPT_GROUPS = 14;

function nodeOf(id: number, sizes: readonly number[], logStartOffset: number, logEndOffset: number): RaftNodeView {
  let offset = 0;
  const groups = sizes
    .map((size) => ({ from: Math.max(offset, logStartOffset), end: Math.min((offset += size), logEndOffset) }))
    .filter(({ from, end }) => from < end)
    .slice(-KEPT_GROUPS) as RecordGroup[];
  return { id, logStartOffset, logEndOffset, groups, divergedFrom: null } as unknown as RaftNodeView;
}

const share = fc.integer({ min: 0, max: 20 }).map((n) => n / 20);

/** The newest log, and others that are prefixes of it and may start from a snapshot. */
const quorums = fc
  .record({
    sizes: fc.array(fc.integer({ min: 1, max: 4 }), { maxLength: 30, size: 'max' }),
    committed: share,
    others: fc.array(fc.tuple(share, fc.option(share)), { maxLength: 4 }),
    levelCount: fc.integer({ min: 4, max: 12 }),
  })
  .map(({ sizes, committed, others, levelCount }) => {
    const end = sizes.reduce((sum, size) => sum + size, 0);
    const highWatermark = Math.round(end * committed);
    const nodes = [
      nodeOf(0, sizes, 0, end),
      ...others.map(([length, snapshot], i) => {
        const own = Math.round(end * length);
        return nodeOf(i + 1, sizes, Math.round(Math.min(own, highWatermark) * (snapshot ?? 0)), own);
      }),
    ];
    const posts = nodes.map(({ id, logEndOffset }) => ({ id, endOffset: logEndOffset }));
    const window = logWindowOf({ nodes, newestId: 0, highWatermark, posts } as unknown as RaftView, levelCount);
    return { nodes, highWatermark, levelCount, window };
  });

test('a tank draws its whole log once, and within its height', async () => {
  await fc.assert(
    fc.property(quorums, ({ nodes, highWatermark, levelCount, window }) => {
      for (const node of nodes) {
        const { summary, rows } = tankContentsOf(node, window, highWatermark);
        const ends = [summary?.end ?? 0, ...rows.map(({ end }) => end)];
        expect(rows.map(({ from }) => from)).toEqual(ends.slice(0, -1));
        expect(ends.at(-1)).toBe(node.logEndOffset);
        expect(rows.filter(({ level }) => level >= levelCount || level < (summary?.levelCount ?? 0))).toEqual([]);
      }
    }),
    { numRuns: 1000 },
  );
});

test('a record is under the line of the high watermark exactly if it is committed', async () => {
  await fc.assert(
    fc.property(quorums, ({ nodes, highWatermark, window }) => {
      const line = levelsUpTo(window, highWatermark);
      for (const node of nodes) {
        const { rows, wetLevels } = tankContentsOf(node, window, highWatermark);
        expect(wetLevels).toBeLessThanOrEqual(line);
        for (const { from, end, level, look } of rows)
          expect([look === 'committed', level < line, from < highWatermark]).toEqual(
            Array(3).fill(end <= highWatermark),
          );
      }
    }),
    { numRuns: 1000 },
  );
});
