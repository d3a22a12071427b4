import { readFileSync } from 'node:fs';
import { describe, expect, test } from 'vitest';
import { lessonOf } from '../../lessons/course/course.ts';
import { decodeLessonLink } from '../../lessons/lesson-link.ts';
import type { Lesson } from '../../lessons/format/lesson.ts';
import { builtInScenario } from '../built-in/built-in-scenarios.ts';
import { decodeLink } from './link.ts';
import type { SharedRun } from './shared-run.ts';

/**
 * A link made by an earlier version and its content, with built-in scenarios given by name. Add entries but never
 * change them.
 */
interface Pinned {
  readonly link: string;
  readonly run: Omit<SharedRun, 'scenario'> & { readonly scenario: SharedRun['scenario'] | string };
}

const PINNED = JSON.parse(readFileSync(new URL('./pinned-links.json', import.meta.url), 'utf8')) as Pinned[];

/** A pinned lesson link, with built-in lessons given by id. */
interface PinnedLesson {
  readonly link: string;
  readonly lesson: Lesson | string;
  /** Null means the lesson's own seed. */
  readonly seed: number | null;
}

const PINNED_LESSONS = JSON.parse(
  readFileSync(new URL('./pinned-lesson-links.json', import.meta.url), 'utf8'),
) as PinnedLesson[];

describe('links made by earlier versions', () => {
  test('include readable and compressed links', () => {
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
