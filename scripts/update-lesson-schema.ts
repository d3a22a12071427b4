import { writeFileSync } from 'node:fs';
import { fileURLToPath } from 'node:url';
import { format, resolveConfig } from 'prettier';
import { lessonSchema } from '../src/lessons/lesson-schema.ts';

/** Regenerates the published JSON Schema of lessons from the lesson parser. */
const file = fileURLToPath(new URL('../public/lesson.schema.json', import.meta.url));

writeFileSync(file, await format(JSON.stringify(lessonSchema()), { ...(await resolveConfig(file)), parser: 'json' }));
