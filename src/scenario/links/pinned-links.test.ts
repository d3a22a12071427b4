import { readFileSync } from 'node:fs';
import { describe, expect, test } from 'vitest';
import { lessonOf } from '../../lessons/course/course.ts';
import { decodeLessonLink } from '../../lessons/lesson-link.ts';
import type { Lesson } from '../../lessons/format/lesson.ts';
import { builtInScenario } from '../built-in/built-in-scenarios.ts';
import { decodeLink } from './link.ts';
import type { SharedRun } from './shared-run.ts';

/** Links that pages made, with what they carry; a built-in scenario by its name. Links are added here, never changed. */
interface Pinned {
  readonly link: string;
  readonly run: Omit<SharedRun, 'scenario'> & { readonly scenario: SharedRun['scenario'] | string };
}

const PINNED = JSON.parse(readFileSync(new URL('./pinned-links.json', import.meta.url), 'utf8')) as Pinned[];

/** The same to lessons; one of the course by its id. */
interface PinnedLesson {
  readonly link: string;
  readonly lesson: Lesson | string;
  /** Null: the lesson's own. */
  readonly seed: number | null;
}

const PINNED_LESSONS = JSON.parse(
  readFileSync(new URL('./pinned-lesson-links.json', import.meta.url), 'utf8'),
) as PinnedLesson[];

describe('links made by earlier pages', () => {
  test('there are readable and compressed ones', () => {
    expect(PINNED.filter(({ link }) => link.startsWith('#/1/~')).length).toBeGreaterThan(1);
    expect(PINNED.filter(({ link }) => !link.startsWith('#/1/~')).length).toBeGreaterThan(4);
  });

  test.each(PINNED)('$link', ({ link, run }) => {
    const scenario = typeof run.scenario === 'string' ? builtInScenario(run.scenario) : run.scenario;
    expect(decodeLink(link)).toEqual({ ok: true, run: { ...run, scenario } });
  });

  test.each(PINNED_LESSONS)('$link', ({ link, lesson: carried, seed }) => {
    const lesson = typeof carried === 'string' ? lessonOf(carried) : carried;
    expect(decodeLessonLink(link)).toEqual({ ok: true, lesson, seed: seed ?? lesson?.run.seed });
  });
});
