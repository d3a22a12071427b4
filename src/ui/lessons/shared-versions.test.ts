// @vitest-environment dom
import { expect, test, vi } from 'vitest';
import { inOneLanguage } from '../../engine/kernel/language.ts';
import { ownLesson } from '../../lessons/own-lesson.test-support.ts';
import { keepVersions, sharedVersions } from './shared-versions.ts';

test('a damaged version is kept, and one that could not be stored is saved later with those of other tabs', () => {
  vi.stubGlobal('localStorage', undefined);
  const isSaved = keepVersions([ownLesson], 0);
  vi.unstubAllGlobals();
  expect([isSaved, sharedVersions()]).toEqual([false, [{ lesson: ownLesson, sharedMs: 0 }]]);
  localStorage.setItem('highwater.shared-versions', '{"cut');
  keepVersions([ownLesson], 1);
  expect(localStorage.getItem('highwater.shared-versions')).toMatch(/^\{"format":1.*\n\{"cut$/);
});

test('each shared version is kept once', () => {
  const renamed = { ...ownLesson, title: inOneLanguage('Week 2') };
  for (const [ms, lesson] of [ownLesson, renamed, renamed].entries()) keepVersions([lesson], ms);
  expect(sharedVersions(ownLesson.id)).toEqual([
    { lesson: renamed, sharedMs: 1 },
    { lesson: ownLesson, sharedMs: 0 },
  ]);
});
