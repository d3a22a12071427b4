import { required } from '../engine/kernel/assert.ts';
import { runWithCode, startingCode } from '../lessons/code/exercise-code.ts';
import { codeExercises } from '../lessons/course/code/chapter.ts';
import type { Code, CodeExercise } from '../lessons/format/code-exercise.ts';
import type { Lesson } from '../lessons/format/lesson.ts';
import type { ResolvedLesson } from '../lessons/lesson-run.ts';
import { resolveLesson } from '../lessons/resolve-lesson.ts';
import type { InstanceView } from '../projection/applications-view.ts';
import { readLaneLog } from '../projection/focus/lane-log.ts';
import type { LaneLog } from '../projection/focus/lanes-view.ts';
import { brokerRunner, logParts, logSource } from '../projection/focus/replica-log.ts';
import { laneOf } from '../projection/lanes/lane.ts';
import { createWhyRun, type WhyRun } from './why-run.ts';

interface OpenedExercise {
  readonly lesson: Lesson;
  readonly exercise: CodeExercise;
  readonly resolved: ResolvedLesson;
}

const opened = new Map<string, OpenedExercise>();

/** Returns a built-in code exercise with its run at the opening. */
export function openedExercise(id: string): OpenedExercise {
  const known = opened.get(id);
  if (known !== undefined) return known;
  const lesson = required(
    codeExercises.lessons.find((one) => one.id === id),
    'a built-in exercise',
  );
  const resolved = resolveLesson(lesson, lesson.run.seed);
  if (!resolved.ok) throw new Error(resolved.reason);
  opened.set(id, { lesson, exercise: required(lesson.code, 'its code'), resolved: resolved.value });
  return openedExercise(id);
}

export interface ExerciseRun extends WhyRun, OpenedExercise {
  /** Returns the application's first instance. */
  instance(): InstanceView;
  logs(): readonly LaneLog[];
}

/** Plays an exercise to just after its opening, with the code that `choose` returns. */
export function exerciseRun(id: string, choose: (exercise: CodeExercise) => Code = startingCode): ExerciseRun {
  const parts = openedExercise(id);
  const { scenario, seed, openedUs } = runWithCode(parts.resolved, parts.exercise, choose(parts.exercise));
  const run = createWhyRun({ ...scenario, seed });
  run.playTo(openedUs / 1000 + 1);
  const logs = (): readonly LaneLog[] => {
    const view = run.view();
    return view.partitions.flatMap((partition) => {
      const { key, source, topic } = laneOf(view, partition);
      const runner = source === null || topic.startsWith('__') ? undefined : brokerRunner(run.world, source);
      if (source === null || runner === undefined) return [];
      const log = logParts(runner, logSource(runner, key), key);
      return readLaneLog(log, { key, brokerId: source, around: [] }, { codecs: run.world.codecs, mine: null });
    });
  };
  return { ...run, ...parts, logs, instance: () => required(run.view().applications?.instances[0], 'an instance') };
}
