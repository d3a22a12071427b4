import { expect, test } from 'vitest';
import { newPlayer, playUntil, type Player } from '../runtime/in-process/player.ts';
import { killTheLeader } from '../scenario/built-in/kill-the-leader.ts';
import { applyDelta } from './apply-delta.ts';
import { diffViews } from './diff-view.ts';
import { projectView } from './cluster/project.ts';
import { divergence } from './replica-rows.ts';
import { memoize } from './memoize.ts';
import { EMPTY_VIEW, type ReplicaView, type View } from './view.ts';

const viewOf = ({ world, checker }: Player): View =>
  projectView({ world, checkerState: checker.checkerState, events: [] });

test('returns the cached result while all arguments are identical', () => {
  let requested = 0;
  const sum = memoize((key: { readonly n: number }, more: number) => ({ value: key.n + more, nth: ++requested }));
  const key = { n: 1 };
  expect(sum(key, 1)).toBe(sum(key, 1));
  expect(sum(key, 2)).toEqual({ value: 3, nth: 2 });
  expect(sum({ n: 1 }, 2)).toEqual({ value: 3, nth: 3 });
});

test('builds the same view from per-frame deltas as from a single projection', () => {
  const watched = newPlayer(killTheLeader);
  let [entry, shown] = [EMPTY_VIEW, EMPTY_VIEW];
  for (const untilMs of [20_000, 45_000]) {
    for (let ms = untilMs - 2000; ms <= untilMs; ms += 100) {
      playUntil(watched, ms);
      const view = viewOf(watched);
      shown = applyDelta(shown, structuredClone(diffViews(entry, view)));
      entry = view;
    }
    const fresh = newPlayer(killTheLeader);
    playUntil(fresh, untilMs);
    expect(shown).toEqual(viewOf(fresh));
  }
});

test('keeps the identity of rows whose machines did not change', () => {
  const player = newPlayer(killTheLeader);
  playUntil(player, 20_000);
  const { brokers, producers, partitions } = viewOf(player);
  const again = viewOf(player);
  brokers.forEach((broker, i) => expect(again.brokers[i]).toBe(broker));
  producers.forEach((producer, i) => expect(again.producers[i]).toBe(producer));
  expect(again.partitions).toBe(partitions);
});

test('finds where replicas diverge from their leader epochs alone', () => {
  const log = (logEndOffset: number, ...epochs: readonly (readonly [number, number])[]): ReplicaView =>
    ({
      logStartOffset: 0,
      logEndOffset,
      holes: { count: 0 },
      epochs: epochs.map(([epoch, startOffset]) => ({ epoch, startOffset })),
    }) as unknown as ReplicaView;
  expect(divergence(log(10, [0, 0]), log(20, [0, 0]))).toBeNull();
  expect(divergence(log(10, [0, 0]), log(20, [0, 0], [1, 7]))).toBe(7);
  expect(divergence(log(10, [0, 0], [1, 8]), log(20, [0, 0], [2, 5]))).toBe(5);
  expect(divergence(log(10, [0, 0]), log(8, [0, 0], [1, 8]))).toBe(8);
  expect(divergence(log(10, [0, 0]), log(8, [0, 0]))).toBeNull();
  const late = log(10, [0, 0], [1, 8]);
  expect(divergence(late, log(20, [0, 0], [1, 6]))).toBe(6);
  expect(divergence({ ...late, holes: { count: 2, newest: [] } }, log(20, [0, 0], [1, 6]))).toBeNull();
});
