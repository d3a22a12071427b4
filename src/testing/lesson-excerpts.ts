import { required } from '../engine/kernel/assert.ts';
import { solve } from '../lessons/check-guided.ts';
import type { Lesson } from '../lessons/format/lesson.ts';
import { resolveLesson } from '../lessons/resolve-lesson.ts';
import { citedNames } from '../lessons/shown-code.ts';
import { excerptOf } from '../projection/clients/client-excerpt.ts';
import type { Listing } from '../projection/clients/consumer-listing.ts';
import { EvaluatedRun } from '../runtime/expressions/evaluated-run.ts';

/** Plays a lesson, and yields the Code panel's listings at the opening, and then after the solution. */
export function* lessonExcerpts(lesson: Lesson): Generator<readonly Listing[], undefined> {
  const run = resolveLesson(lesson, lesson.run.seed);
  if (!run.ok) throw new Error(`${lesson.id} does not open: ${run.reason}`);
  const player = EvaluatedRun.start(run.value.scenario, lesson.run.seed, run.value.openedUs);
  const read = (): Listing[] =>
    (lesson.showsCode ?? []).map((host) =>
      required(excerptOf(player.view(), host, citedNames(lesson)) ?? undefined, `the client ${host}`),
    );
  yield read();
  solve(lesson, player);
  yield read();
}
