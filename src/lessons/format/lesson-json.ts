import { isObject } from '../../scenario/format/schema.ts';
import type { Lesson } from './lesson.ts';
import {
  LANGUAGES,
  LANGUAGE_NAMES,
  type Language,
  type LocalizedText,
  inOneLanguage,
} from '../../engine/kernel/language.ts';

export const NO_TEXT: LocalizedText = inOneLanguage('');

/** The values of the parts that a lesson file may leave out. */
export const EMPTY_PARTS = {
  question: NO_TEXT,
  situation: [],
  prediction: { question: NO_TEXT, answers: [] },
  task: { ...NO_TEXT, goals: [], hints: [] },
  solution: [],
  explanation: [],
  remember: NO_TEXT,
  documentation: [],
} as const satisfies Partial<Lesson>;

export function hasTask({ task }: Lesson): boolean {
  return task.goals.length > 0;
}

export function hasPrediction({ prediction }: Lesson): boolean {
  return prediction.answers.length > 0;
}

/** Returns a lesson as a file holds it: without its empty parts, and with each text of one language written once. */
export function lessonJson(lesson: Lesson): object {
  const empty: Readonly<Record<string, unknown>> = EMPTY_PARTS;
  const parts = Object.entries(lesson).filter(([name, part]) => JSON.stringify(part) !== JSON.stringify(empty[name]));
  return JSON.parse(JSON.stringify(Object.fromEntries(parts), withoutRepeatedText)) as object;
}

function withoutRepeatedText(_: string, value: unknown): unknown {
  if (!isObject(value)) return value;
  const text = value['en'];
  if (typeof text !== 'string' || LANGUAGES.some((language) => value[language] !== text)) return value;
  const rest = Object.entries(value).filter(([key]) => !Object.hasOwn(LANGUAGE_NAMES, key));
  return Object.fromEntries([[languageByAlphabet(text) ?? 'en', text], ...rest]);
}

/** Returns the language of a text, or null if its letters do not tell. */
export function languageByAlphabet(text: string): Language | null {
  return /[가-힣]/.test(text) ? 'ko' : null;
}

/** Formats a lesson as the text of a file. */
export function lessonText(lesson: Lesson): string {
  return `${JSON.stringify(lessonJson(lesson), null, 2)}\n`;
}

/** Returns whether a lesson has any part that a code exercise or an on-call case cannot have. */
export function hasGuidedParts(lesson: Lesson): boolean {
  const lists = [lesson.script ?? [], lesson.situation, lesson.solution, lesson.explanation];
  return hasTask(lesson) || hasPrediction(lesson) || lists.some((part) => part.length > 0);
}

/** Returns JSON that does not depend on the order of any object's fields. */
export function sortedJson(value: unknown): string {
  return JSON.stringify(value, (_, inner: unknown) =>
    isObject(inner) ? Object.entries(inner).sort(([a], [b]) => (a < b ? -1 : 1)) : inner,
  );
}
