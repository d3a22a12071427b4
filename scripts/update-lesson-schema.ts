import { writeJson } from './write-json.ts';
import { lessonSchema } from '../src/lessons/lesson-schema.ts';

/** Regenerates the published JSON Schema of lessons from the lesson parser. */
await writeJson('public/lesson.schema.json', JSON.stringify(lessonSchema()));
