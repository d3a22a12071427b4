import { isObject } from '../../scenario/format/schema.ts';
import { lessonJson } from '../format/lesson-json.ts';
import type { Lesson } from '../format/lesson.ts';
import { finishedLesson } from './edit-task.ts';
import type { LocalizedText } from '../../engine/kernel/language.ts';

/** A lesson file allows no empty text, so this stands for one that is not written yet. */
const PLACEHOLDER = '…';

export function isUnwritten({ en }: LocalizedText): boolean {
  return ['', PLACEHOLDER].includes(en.trim());
}

/** Formats a draft as a file that opens again, even if texts are missing. */
export function draftText(draft: Lesson): string {
  const lesson = finishedLesson(draft);
  const filled = (_: string, value: unknown): unknown =>
    isObject(value) && value['en'] === '' ? { ...value, en: PLACEHOLDER } : value;
  return `${JSON.stringify(lessonJson({ ...lesson, script: lesson.script ?? [] }), filled, 2)}\n`;
}
