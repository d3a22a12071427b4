import { writeFileSync } from 'node:fs';
import { format, resolveConfig } from 'prettier';
import { lessonSchema } from '../src/lessons/lesson-schema.ts';

/** Regenerates the published JSON Schema of lessons from the lesson parser. */
const file = 'public/lesson.schema.json';

writeFileSync(file, await format(JSON.stringify(lessonSchema()), { ...(await resolveConfig(file)), parser: 'json' }));
