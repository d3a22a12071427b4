import { expect, test } from 'vitest';
import { highWatermark } from './course/first-steps/high-watermark.ts';
import { growing } from './course/applications/growing-moves-keys.ts';
import { idleConsumer } from './course/first-steps/idle-consumer.ts';
import { FIRST_STEPS, PATHS } from './course/paths.ts';
import { lessonsOn, positionInCourse } from './position-in-course.ts';

test.each(PATHS)('the path $id names only lessons that exist', (path) => {
  expect(lessonsOn(path).map(({ id }) => id)).toEqual(path.lessonIds);
});

test('the next lesson follows the chosen path to its end', () => {
  expect(positionInCourse(idleConsumer, FIRST_STEPS)).toMatchObject({ number: 4, next: { id: 'three-replicas' } });
  expect(positionInCourse(highWatermark, FIRST_STEPS)?.next).toBeNull();
});

test('a lesson that is not on the chosen path continues with the course', () => {
  expect(positionInCourse(growing, FIRST_STEPS)).toMatchObject({ path: null, next: { id: 'how-many-partitions' } });
});
