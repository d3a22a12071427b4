import { expect, test } from 'vitest';
import { CLASS_MINUTES, CLASS_PLAN } from './class-plan.ts';
import { COURSE } from './course/course.ts';

const IN_ORDER = COURSE.flatMap(({ lessons }) => lessons.map(({ id }) => id));

test('the class plan lists unique course lessons in order and fills the class time', () => {
  const places = CLASS_PLAN.map(({ lesson }) => IN_ORDER.indexOf(lesson));
  expect(places).not.toContain(-1);
  expect(places).toEqual([...new Set(places)].toSorted((a, b) => a - b));
  expect(CLASS_PLAN.reduce((sum, { minutes }) => sum + minutes, 0)).toBe(CLASS_MINUTES);
});
