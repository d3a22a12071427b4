// @vitest-environment dom
import { afterEach, expect, test, vi } from 'vitest';
import { inOneLanguage } from '../../engine/kernel/language.ts';
import { ownLesson, solvedResult } from '../../lessons/own-lesson.test-support.ts';
import { encodeResultLink, RESULT_HEAD } from '../../lessons/results/result-link.ts';
import { packJson } from '../../scenario/links/packed-link.ts';
import { keepVersions, sharedVersions } from './shared-versions.ts';
import { deleteResults, storedResultLinks, storedResults, storeResults } from './stored-results.ts';

const LINK = encodeResultLink(solvedResult);
afterEach(() => localStorage.clear());

test('a damaged or newer result is kept, and spoils no other', () => {
  const unreadable = ['{"cut', RESULT_HEAD + packJson({ ...solvedResult, format: 2 })];
  localStorage.setItem('highwater.results', unreadable.join('\n'));
  storeResults([LINK, LINK]);
  expect(storedResults()).toEqual({ results: [solvedResult], unreadableCount: 2 });
  deleteResults([solvedResult.lesson]);
  expect(storedResultLinks()).toEqual(unreadable);
});

test('a result that could not be stored is saved later, with those of other tabs', () => {
  vi.stubGlobal('localStorage', undefined);
  const isSaved = storeResults([LINK]);
  vi.unstubAllGlobals();
  expect([isSaved, storedResultLinks()]).toEqual([false, [LINK]]);
  localStorage.setItem('highwater.results', 'other tab');
  storeResults([]);
  expect(localStorage.getItem('highwater.results')).toBe(`${LINK}\nother tab`);
});

test('each shared version is kept once', () => {
  const renamed = { ...ownLesson, title: inOneLanguage('Week 2') };
  for (const [ms, lesson] of [ownLesson, renamed, renamed].entries()) keepVersions([lesson], ms);
  expect(sharedVersions(ownLesson.id)).toEqual([
    { lesson: renamed, sharedMs: 1 },
    { lesson: ownLesson, sharedMs: 0 },
  ]);
});
