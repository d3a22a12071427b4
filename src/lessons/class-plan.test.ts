import { expect, test } from 'vitest';
import { CLASS_PLAN } from './class-plan.ts';
import { FIRST_STEPS } from './course/paths.ts';

test('the class plan lists unique lessons of First steps in order and takes 50 minutes', () => {
  const places = CLASS_PLAN.map(({ lesson }) => FIRST_STEPS.lessonIds.indexOf(lesson));
  expect(places).not.toContain(-1);
  expect(places).toEqual([...new Set(places)].toSorted((a, b) => a - b));
  expect(CLASS_PLAN.reduce((sum, { minutes }) => sum + minutes, 0)).toBe(50);
});
