import { required } from '../../engine/kernel/assert.ts';
import type { Program } from '../../engine/client/application/statements.ts';
import { lessonOf } from '../course/course.ts';
import type { Code } from '../format/code-exercise.ts';
import type { ResolvedLesson } from '../lesson-run.ts';
import { resolveLesson } from '../resolve-lesson.ts';

const runs = new Map<string, ResolvedLesson>();

/** Returns a built-in exercise with its run. */
export function openExercise(id: string, seed?: number) {
  const key = `${id} ${seed}`;
  const lesson = required(lessonOf(id), id);
  if (!runs.has(key)) {
    const resolved = resolveLesson(lesson, seed ?? lesson.run.seed);
    if (resolved.ok) runs.set(key, resolved.value);
  }
  return { lesson, exercise: required(lesson.code, 'an exercise'), run: required(runs.get(key), 'a run') };
}

/** Returns the program for statement names that are separated by spaces. */
export function programOf(names: string): Program {
  return names.split(/\s+/).filter((name) => name !== '') as unknown as Program;
}

export function codeOf(names: string, configs: Code['configs'] = {}): Code {
  return { program: programOf(names), configs };
}
