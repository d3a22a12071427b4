import { writeFileSync } from 'node:fs';
import { fileURLToPath } from 'node:url';
import { format, resolveConfig } from 'prettier';
import { checkLesson, seedsOf } from '../lessons/check-lesson.ts';
import { ALL_LESSONS } from '../lessons/course/course.ts';
import { lessonSchema } from '../lessons/parse-lesson.ts';
import { digestOf, notFoundTrue } from './found-true.ts';

/** `npm run lessons`: plays each lesson that changed on five seeds, and records that all it says is true. One that lies is named by place, and left out of the record. */
const RECORD = fileURLToPath(new URL('../lessons/found-true.json', import.meta.url));
/** Written anew from the parser each time. */
const SCHEMA = fileURLToPath(new URL('../../public/lesson.schema.json', import.meta.url));

function renew(): number {
  const changed = new Set(notFoundTrue());
  const lying = new Set<string>();
  for (const lesson of ALL_LESSONS.filter(({ id }) => changed.has(id))) {
    const problems = seedsOf(lesson, 5).flatMap((seed) =>
      checkLesson(lesson, seed).problems.map((problem) => ({ seed, ...problem })),
    );
    process.stdout.write(`${lesson.id}: ${problems.length === 0 ? 'true' : 'NOT TRUE'}\n`);
    for (const { seed, place, reason } of problems) process.stdout.write(`  seed ${seed}, ${place}: ${reason}\n`);
    if (problems.length > 0) lying.add(lesson.id);
  }
  const foundTrue = ALL_LESSONS.filter(({ id }) => !lying.has(id));
  writeFileSync(
    RECORD,
    `${JSON.stringify(Object.fromEntries(foundTrue.map((lesson) => [lesson.id, digestOf(lesson)])), null, 2)}\n`,
  );
  return lying.size === 0 ? 0 : 1;
}

writeFileSync(
  SCHEMA,
  await format(JSON.stringify(lessonSchema()), { ...(await resolveConfig(SCHEMA)), parser: 'json' }),
);
process.exitCode = renew();
