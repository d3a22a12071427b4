import { expect, test } from 'vitest';
import { IS_SWEEP, seedCount } from '../testing/sweep/seeds.ts';
import { PREDICTION_LESSONS } from './course/course.ts';
import { playWithDetours } from './detours.test-support.ts';
import { inMode } from './modes.ts';
import { FIRST_STEPS_CHAPTERS } from './course/first-steps/chapters.ts';

const SEED_COUNT = Number(process.env['HIGHWATER_DETOUR_SEEDS'] ?? seedCount({ ci: 1, sweep: 2 }));
/** Odd seeds run in KRaft mode and even ones with ZooKeeper, where the lesson has both. */
const SEEDS = Array.from({ length: SEED_COUNT }, (_, i) => i + 1);
const BEGINNERS_LESSONS = FIRST_STEPS_CHAPTERS.flatMap(({ lessons }) => lessons);
const LESSONS = PREDICTION_LESSONS.filter((lesson) => IS_SWEEP || BEGINNERS_LESSONS.includes(lesson));

test.each(LESSONS.flatMap((lesson) => SEEDS.map((seed) => [lesson.id, seed, lesson] as const)))(
  '%s can be finished after the detours of seed %i, or offers a rewind after which it can',
  (_, seed, lesson) => {
    expect(playWithDetours(inMode(lesson, seed % 2 === 1 ? 'kraft' : 'zookeeper'), seed)).toEqual([]);
  },
);
