import type { JsonSchema } from '@valibot/to-json-schema';
import { object, optional, text } from '../scenario/format/schema.ts';
import { LESSON_FIELDS } from './parse-lesson.ts';
import { jsonSchemaOf } from '../scenario/format/json-schema.ts';
import { commandParser } from '../scenario/format/parse-command.ts';
import { cueParser } from '../runtime/cues/parse-cues.ts';

/** Returns the lesson format as JSON Schema, for a teacher's editor. Only the parser checks expressions. */
export function lessonSchema(): JsonSchema {
  const lesson = object({ $schema: optional(text({ max: 1000 })), ...LESSON_FIELDS });
  return { title: 'A Highwater lesson', ...jsonSchemaOf(lesson, { command: commandParser, cue: cueParser }) };
}
