import { expect, test } from 'vitest';
import { LANGUAGES } from '../../engine/kernel/language.ts';
import { lessonOf } from '../../lessons/course/course.ts';
import { FIRST_STEPS_CHAPTERS } from '../../lessons/course/first-steps/chapters.ts';
import { CONCEPTS, CONTROLS } from '../../lessons/format/concepts.ts';
import { inMode } from '../../lessons/modes.ts';
import { textsOf } from '../../lessons/texts.ts';
import { renderTemplate } from '../../runtime/expressions/template.ts';
import { markTerms } from '../glossary/mark-terms.ts';
import { TERM_IDS } from '../i18n/terms.ts';

const PATH = FIRST_STEPS_CHAPTERS.flatMap(({ lessons, taskId }) => lessons.concat(lessonOf(taskId ?? '') ?? [])).map(
  (one) => inMode(one, 'kraft'),
);

test('each lesson of First steps assumes exactly what the lessons before it teach', () => {
  const taught: string[] = [];
  for (const lesson of PATH) {
    expect(lesson.assumes?.toSorted(), lesson.id).toEqual(taught.toSorted());
    taught.push(...textsOf(lesson).flatMap(({ teaches = [] }) => teaches));
  }
  expect(taught.toSorted()).toEqual(CONCEPTS.toSorted());
});

test('every concept but the controls has an entry in the glossary', () => {
  expect(CONCEPTS.filter((one) => !TERM_IDS.some((id) => id === one)).toSorted()).toEqual(CONTROLS.toSorted());
});

test.each(PATH)('$id uses a glossary term only once it has been taught', (lesson) => {
  const taught = new Set<string>(lesson.assumes);
  // The map lists a lesson by its question, which may name its subject.
  const texts = textsOf(lesson).filter(({ place }) => place !== 'question');
  const early = texts.flatMap(({ place, words, teaches = [] }) => {
    for (const concept of teaches) taught.add(concept);
    return LANGUAGES.flatMap((language) =>
      markTerms(
        language,
        renderTemplate(words[language], language, () => 0),
      ).flatMap(({ term, text }) => (term === null || taught.has(term) ? [] : `${place}: ${text} (${term})`)),
    );
  });
  expect(early).toEqual([]);
});
