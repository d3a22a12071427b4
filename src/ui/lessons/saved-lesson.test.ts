import { afterEach, expect, test, vi } from 'vitest';
import { hasSavedLesson, saveOpenLesson } from './saved-lesson.ts';

afterEach(() => vi.unstubAllGlobals());

test.each([
  { search: '', isUsed: true },
  { search: '?embed=minimal', isUsed: false },
])('only the full page resumes or removes the saved lesson: %j', ({ search, isUsed }) => {
  let saved: string | null = '{}';
  vi.stubGlobal('window', { location: { search } });
  vi.stubGlobal('sessionStorage', { getItem: () => saved, removeItem: () => (saved = null) });
  expect(hasSavedLesson()).toBe(isUsed);
  saveOpenLesson(null);
  expect(saved).toBe(isUsed ? null : '{}');
});
