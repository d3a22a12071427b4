import { inOneLanguage } from '../../scenario/format/localized.ts';
import { isObject } from '../../scenario/format/schema.ts';
import type { Lesson, LocalizedText } from './lesson.ts';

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
  const { en, ko, ...rest } = value;
  return typeof en === 'string' && en === ko ? { [/[가-힣]/.test(en) ? 'ko' : 'en']: en, ...rest } : value;
}

/** Formats a lesson as the text of a file. */
export function lessonText(lesson: Lesson): string {
  return `${JSON.stringify(lessonJson(lesson), null, 2)}\n`;
}
